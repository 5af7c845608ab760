package io.multiraft.operator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.multiraft.crds.RaftGroup;
import io.multiraft.operator.observe.NodeObserver;
import io.multiraft.operator.observe.Views;
import java.util.List;
import org.junit.jupiter.api.Test;

class PreconditionPhaseTest {
  @Test
  void aGroupWaitsUntilThePodsOfItsClusterAreKnownEvenIfThereAreNone() {
    RaftGroup group =
        Serialization.unmarshal(
            "metadata: {namespace: default, name: team-a}\nspec: {clusterRef: {name: demo}}",
            RaftGroup.class);
    try (NodeObserver observer = Views.observer(null, "token")) {
      PreconditionPhase phase = new PreconditionPhase(null, null, observer::follows);
      GroupContext early = new GroupContext(group, group, null);
      phase.awaitPods(early);
      assertThat(early.hasEnded()).isTrue();

      observer.track(early.clusterKey(), List.of());
      GroupContext later = new GroupContext(group, group, null);
      phase.awaitPods(later);
      assertThat(later.hasEnded()).isFalse();
    }
  }
}
