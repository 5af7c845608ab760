package io.multiraft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.StatusException;
import io.multiraft.node.raft.ServerConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Group selection: by connection, then metadata, then authority. */
class GroupRouterTest {
  private static final String STOPPED = "UNAVAILABLE: etcdserver: server stopped";

  private final List<InMemoryGroup> groups =
      new ArrayList<>(
          List.of(
              new InMemoryGroup(7, "team-a"),
              new InMemoryGroup(8, "team-b"),
              new InMemoryGroup(9, "kept", "retained:u")));

  private final GroupRouter chooser =
      new GroupRouter(EtcdPort.resolver(groups), EtcdPort.CONFIG, EtcdPort.NO_OTHER_NODES);

  @ParameterizedTest
  @CsvSource({
    // bound, metadata, authority, outcome
    ",, team-a.default, 7",
    ",, team-a.default:2379, 7",
    ",, team-b.default.svc.cluster.local:2379, 8",
    ",, TEAM-A, 7",
    ",, team-a:2379, 7",
    ",, team-a.other, NOT_FOUND",
    ",, team-a.localhost:2379, 7",
    ",, team-b.default.localhost:2379, 8",
    ",, nobody.localhost:2379, NOT_FOUND",
    "team-a.localhost,, 127.0.0.1:1, NOT_FOUND",
    "team-a.default,, team-a.localhost:1, 7",
    ",, localhost:2379, NOT_FOUND",
    ",, 127.0.0.1:2379, INVALID_ARGUMENT",
    ",, [::1]:2379, INVALID_ARGUMENT",
    ",,, INVALID_ARGUMENT",
    ", team-b, team-a, 8",
    ", team-b.default, 127.0.0.1:1, 8",
    ", 7, 127.0.0.1:1, 7",
    ", 10, team-a, NOT_FOUND",
    ",, kept, FAILED_PRECONDITION",
    ", 9, team-a, FAILED_PRECONDITION",
    "kept.default,, localhost, FAILED_PRECONDITION",
    ", 4294967296, team-a, NOT_FOUND",
    ", team-b.default.svc, team-a, NOT_FOUND",
    "team-a.default,, 127.0.0.1:1, 7",
    "team-a.default,, localhost:2379, 7",
    "team-a.default, team-a, team-a.default, 7",
    "team-a.default, 7, localhost, 7",
    "team-a.default, team-b, localhost, PERMISSION_DENIED",
    "team-a.default, 8, localhost, PERMISSION_DENIED",
    "team-a.default, nobody, localhost, PERMISSION_DENIED",
    "team-a.default,, team-b.default, PERMISSION_DENIED",
    "gone.default,, team-a.default, NOT_FOUND",
  })
  void chooses(String bound, String metadata, String authority, String outcome) {
    chooses(chooser, bound, metadata, authority, outcome);
  }

  private static void chooses(
      GroupRouter from, String bound, String metadata, String authority, String outcome) {
    String chosen;
    try {
      chosen =
          Integer.toString(
              from.selectGroup(
                      Optional.ofNullable(bound),
                      Optional.ofNullable(metadata),
                      Optional.ofNullable(authority))
                  .server()
                  .groupId());
    } catch (StatusException e) {
      chosen = e.getStatus().getCode().name();
      assertThat(e.getStatus().getDescription()).contains("group");
    }
    assertThat(chosen).isEqualTo(outcome);
  }

  @ParameterizedTest
  @CsvSource({
    // bound, metadata, authority, outcome
    ",, 127.0.0.1:2379, 7",
    ",, [::1]:2379, 7",
    ",,, 7",
    ",, localhost:2379, 7",
    ",, localhost, 7",
    ",, Node-1.Example:2379, 7",
    ",, node-1.elsewhere:2379, NOT_FOUND",
    ",, team-b:2379, 8",
    ",, team-c:2379, NOT_FOUND",
    ",, team-b.other:2379, NOT_FOUND",
    ", team-b, 127.0.0.1:2379, 8",
    ", team-c, 127.0.0.1:2379, NOT_FOUND",
    "team-b.default,, 127.0.0.1:2379, 8",
    "team-b.default, team-a, 127.0.0.1:2379, PERMISSION_DENIED",
    "gone.default,, 127.0.0.1:2379, NOT_FOUND",
  })
  void theDefaultGroupServesOnlyRequestsThatNameNone(
      String bound, String metadata, String authority, String outcome) {
    DefaultGroup teamA = new DefaultGroup("team-a", Set.of("node-1.example"));
    GroupRouter withDefault =
        new GroupRouter(
            EtcdPort.resolver(groups),
            EtcdPort.CONFIG.withDefaultGroup(teamA),
            EtcdPort.NO_OTHER_NODES);
    chooses(withDefault, bound, metadata, authority, outcome);
  }

  @Test
  void defaultGroupCanBeCreatedLater() throws Exception {
    GroupRouter withDefault =
        new GroupRouter(
            EtcdPort.resolver(groups),
            EtcdPort.CONFIG.withDefaultGroup(new DefaultGroup("later", Set.of())),
            EtcdPort.NO_OTHER_NODES);
    chooses(withDefault, null, null, "127.0.0.1:2379", "NOT_FOUND");
    groups.add(new InMemoryGroup(10, "later"));
    chooses(withDefault, null, null, "127.0.0.1:2379", "10");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Team A", "a.b.c", "http://a"})
  void validatesDefaultGroup(String text) {
    assertThatThrownBy(() -> new DefaultGroup(text, Set.of()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("<group>.<namespace>");
  }

  /** Otherwise each name would take an entry in the cache. */
  @Test
  void doesNotSearchForInvalidNames() {
    assertThatThrownBy(() -> choose("a".repeat(253))).isInstanceOf(GroupNotHereException.class);
    assertThatThrownBy(() -> choose("a".repeat(8_000)))
        .isInstanceOf(StatusException.class)
        .isNotInstanceOf(GroupNotHereException.class)
        .hasMessageContaining("NOT_FOUND");
  }

  /** Metadata and host names would not help. */
  @Test
  void saysWhatBindsAConnectionToAMissingGroup() {
    assertThatThrownBy(
            () ->
                chooser.selectGroup(
                    Optional.of("a.example.org"), Optional.empty(), Optional.empty()))
        .hasMessageContaining("PROXY header")
        .hasMessageNotContaining("multiraft-group");
  }

  private void choose(String metadata) throws StatusException {
    chooser.selectGroup(Optional.empty(), Optional.of(metadata), Optional.empty());
  }

  /** etcd's clients do not retry after NOT_FOUND. */
  @ParameterizedTest
  @ValueSource(strings = {"team-a", "team-a.default", "7"})
  void returnsUnavailableForMovedGroup(String name) throws Exception {
    choose("team-a");
    InMemoryGroup moved = groups.remove(0);
    assertThatThrownBy(() -> choose(name)).hasMessage(STOPPED);
    assertThatThrownBy(() -> choose("nobody")).hasMessageStartingWith("NOT_FOUND");
    groups.add(moved);
    choose(name);
    moved.failed = true;
    assertThatThrownBy(() -> choose(name)).as("its member has failed").hasMessage(STOPPED);
  }

  @ParameterizedTest
  @CsvSource({
    "team-c.localhost:2379, team-c.default",
    "Team-C.LOCALHOST., team-c.default",
    "team-c.other.localhost:2379, team-c.other",
    "team-a.localhost.svc:2379, team-a.localhost",
  })
  void searchesOtherNodesForGroupOfHost(String authority, String group) {
    assertThatThrownBy(() -> chooseByHost(authority))
        .isInstanceOfSatisfying(
            GroupNotHereException.class, e -> assertThat(e.group()).isEqualTo(group));
  }

  @Test
  void returnsUnavailableForMovedGroupAtLocalhost() throws Exception {
    chooseByHost("team-a.localhost:2379");
    groups.remove(0);
    assertThatThrownBy(() -> chooseByHost("team-a.localhost:2379")).hasMessage(STOPPED);
  }

  private void chooseByHost(String authority) throws StatusException {
    chooser.selectGroup(Optional.empty(), Optional.empty(), Optional.of(authority));
  }

  @Test
  void returnsUnavailableAtAMemberThatWasRemoved() {
    groups.get(0).members = List.of(ServerConfig.voter(2, "127.0.0.1:2379", ""));
    GroupRouter removed =
        new GroupRouter(EtcdPort.resolver(groups), EtcdPort.CONFIG, EtcdPort.NO_OTHER_NODES);
    assertThatThrownBy(
            () -> removed.selectGroup(Optional.empty(), Optional.of("team-a"), Optional.empty()))
        .isInstanceOf(GroupNotHereException.class)
        .hasMessage(STOPPED);
  }

  /** Failed members are not in the table of groups after a restart. */
  @Test
  void returnsUnavailableForGroupFailedAtStart() {
    groups.get(0).failed = true;
    GroupRouter restarted =
        new GroupRouter(EtcdPort.resolver(groups), EtcdPort.CONFIG, EtcdPort.NO_OTHER_NODES);
    groups.remove(0);
    assertThatThrownBy(
            () -> restarted.selectGroup(Optional.empty(), Optional.of("team-a"), Optional.empty()))
        .hasMessage(STOPPED);
  }
}
