package io.multiraft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class ConnectionReadsTest {
  private final Queue<Runnable> thread = new ArrayDeque<>();
  private final List<String> done = new ArrayList<>();
  private final GroupEndpoint busy = new InMemoryGroup(7, "busy").endpoint();
  private final GroupEndpoint quiet = new InMemoryGroup(8, "quiet").endpoint();

  /** Each read takes a whole turn. */
  private final GroupExecutors groups =
      new GroupExecutors(thread::add, 1, () -> done.size() * GroupExecutors.SLICE_NANOS);

  private ConnectionReads connect() {
    return new ConnectionReads(groups, 1);
  }

  private void read(ConnectionReads connection, GroupEndpoint group, String... names) {
    for (String name : names) {
      connection.execute(new ConnectionReads.Read(group, () -> done.add(name)));
    }
  }

  private List<String> work() {
    while (!thread.isEmpty()) {
      thread.remove().run();
    }
    return done;
  }

  @Test
  void groupsTakeTurnsAndSoDoTheirConnections() {
    read(connect(), busy, "a1", "a2", "a3");
    read(connect(), busy, "b1");
    read(connect(), busy, "c1");
    read(connect(), quiet, "q1", "q2");

    assertThat(work()).containsExactly("a1", "q1", "b1", "q2", "c1", "a2", "a3");
  }

  @Test
  void connectionsThatOnlyForwardCountAsOneGroup() {
    connect().execute(() -> done.add("f1"));
    connect().execute(() -> done.add("f2"));
    read(connect(), quiet, "q1");

    assertThat(work()).containsExactly("f1", "q1", "f2");
  }

  @Test
  void otherTasksUseTheTurnsOfTheLastGroup() {
    ConnectionReads first = connect();
    read(first, busy, "a1");
    work().clear();

    read(connect(), busy, "b1");
    first.execute(() -> done.add("a1 again"));
    read(connect(), quiet, "q1");

    assertThat(work()).containsExactly("b1", "q1", "a1 again");
  }
}
