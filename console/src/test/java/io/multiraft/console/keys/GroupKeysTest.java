package io.multiraft.console.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.multiraft.console.FakeCluster;
import io.multiraft.console.http.CallException;
import io.multiraft.console.source.ClusterSource;
import io.multiraft.console.source.GroupRef;
import io.multiraft.console.source.KnownNode;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GroupKeysTest {
  private static final byte[] ALL = {};

  private FakeCluster cluster;
  private GroupKeys keys;

  @BeforeEach
  void start() throws Exception {
    cluster = new FakeCluster(1);
    keys =
        new GroupKeys(
            cluster.source(),
            new GroupRef(1, "uid", "default", "team-a"),
            List.of(new KnownNode(1, "node-1", "")));
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** All parts of a listing, each entry as its key and the number of keys in a folder. */
  private List<String> list(String prefix) throws Exception {
    List<String> names = new ArrayList<>();
    byte[] from = {};
    do {
      Listing part = keys.list(bytes(prefix), from);
      for (Listing.Entry entry : part.entries()) {
        String key = new String(Bytes.decode(entry.key()), StandardCharsets.UTF_8);
        names.add(entry.keys() > 0 ? key + " " + entry.keys() : key);
      }
      from = Bytes.decode(part.next());
    } while (from.length > 0);
    return names;
  }

  @Test
  void listsFoldersWithoutReadingThem() throws Exception {
    for (int i = 0; i < 1_000; i++) {
      cluster.put("/registry/pods/default/web-%03d".formatted(i), bytes("x"));
    }
    cluster.put("/registry/services/web", bytes("x"));
    cluster.put("greeting", bytes("hello"));
    cluster.put("zoo/", bytes("x"));
    assertThat(list("")).containsExactly("/registry/ 1001", "greeting", "zoo/ 1");
    assertThat(list("/registry/")).containsExactly("/registry/pods/ 1000", "/registry/services/ 1");
    assertThat(list("/registry/pods/default/")).hasSize(1_000).doesNotHaveDuplicates();
    assertThat(list("zoo/")).containsExactly("zoo/");
    assertThat(list("none")).isEmpty();
  }

  @Test
  void listsManyFoldersInParts() throws Exception {
    for (int i = 0; i < 450; i++) {
      cluster.put("f%03d/a".formatted(i), bytes("x"));
      cluster.put("f%03d/b".formatted(i), bytes("x"));
    }
    assertThat(keys.list(ALL, ALL).entries()).hasSize(200);
    assertThat(list("")).hasSize(450).doesNotHaveDuplicates().allMatch(one -> one.endsWith("/ 2"));
  }

  @Test
  void usesTheNextNodeIfThereIsNoWayToTheFirst() throws Exception {
    KnownNode gone = new KnownNode(2, "node-2", "has no pod");
    ClusterSource source =
        (ClusterSource)
            Proxy.newProxyInstance(
                ClusterSource.class.getClassLoader(),
                new Class<?>[] {ClusterSource.class},
                (proxy, method, arguments) -> {
                  if (gone.equals(arguments[0])) {
                    throw new IOException("has no pod");
                  }
                  return method.invoke(cluster.source(), arguments);
                });
    cluster.put("a", bytes("1"));
    GroupRef group = new GroupRef(1, "uid", "default", "team-a");
    List<KnownNode> nodes = List.of(gone, new KnownNode(1, "node-1", ""));
    assertThat(new GroupKeys(source, group, nodes).get(bytes("a"))).isPresent();
  }

  @Test
  void writesOnlyWhatNobodyElseHasChanged() throws Exception {
    keys.put(bytes("a"), bytes("1"), 0);
    StoredKey seen = keys.get(bytes("a")).orElseThrow();
    assertThat(Bytes.decode(seen.value())).isEqualTo(bytes("1"));
    cluster.put("a", bytes("2"));
    assertThatThrownBy(() -> keys.put(bytes("a"), bytes("3"), seen.modRevision()))
        .isInstanceOfSatisfying(CallException.class, e -> assertThat(e.status()).isEqualTo(409));
    assertThatThrownBy(() -> keys.put(bytes("a"), bytes("3"), 0)).hasMessageContaining("exists");
    assertThatThrownBy(() -> keys.delete(bytes("a"), seen.modRevision()))
        .hasMessageContaining("changed or deleted");
    keys.delete(bytes("a"), keys.get(bytes("a")).orElseThrow().modRevision());
    assertThat(keys.get(bytes("a"))).isEmpty();
  }
}
