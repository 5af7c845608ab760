package io.multiraft.console.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.console.source.ClusterSource;
import io.multiraft.console.source.GroupEvent;
import io.multiraft.console.source.GroupRef;
import io.multiraft.console.source.KnownGroup;
import io.multiraft.console.source.KnownNode;
import io.multiraft.console.source.Restoration;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterModelTest {
  /** Knows a group before its nodes, and may ask none of them. */
  private static final class WithoutRights implements ClusterSource {
    @Override
    public String id() {
      return "demo.default";
    }

    @Override
    public void start(Listener listener) {
      GroupRef group = new GroupRef(7, "uid-a", "default", "team-a");
      listener.group(new KnownGroup(group, "demo-0", 3, "", List.of("demo-0"), List.of()));
      listener.nodes(List.of(new KnownNode(1, "demo-0", "")));
    }

    @Override
    public HttpURLConnection admin(KnownNode node, String path) throws IOException {
      throw new IOException("forbidden");
    }

    @Override
    public HttpURLConnection etcd(KnownNode node, GroupRef group, String path) throws IOException {
      throw new IOException("forbidden");
    }

    @Override
    public List<GroupEvent> events(GroupRef group) {
      return List.of();
    }

    @Override
    public Restoration restoration() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
  }

  @Test
  void showsTheMembersOfAGroupThatWasKnownBeforeItsNodes() {
    try (ClusterModel model = new ClusterModel(new WithoutRights())) {
      model.enter();
      GroupView view = model.locate("7").orElseThrow().view();
      assertThat(view.leader()).isEqualTo(1);
      assertThat(view.members()).extracting(GroupView.Member::node).containsExactly(1);
    }
  }
}
