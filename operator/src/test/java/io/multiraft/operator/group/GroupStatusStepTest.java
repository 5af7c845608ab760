package io.multiraft.operator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.multiraft.crds.RaftGroup;
import io.multiraft.crds.RaftGroupStatus;
import io.multiraft.operator.fake.FakeApiServer;
import io.multiraft.operator.group.model.GroupAssessment;
import io.multiraft.operator.group.model.GroupName;
import io.multiraft.operator.group.model.GroupPlan;
import io.multiraft.operator.group.model.WaitQueue;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.status.ConditionType;
import io.multiraft.operator.status.Finding;
import io.multiraft.operator.status.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GroupStatusStepTest {
  /** The list may be from an earlier group of the manifest, whose members had the same ids. */
  @ParameterizedTest
  @CsvSource({"'', true", "', adopt: {groupId: 7, uid: former}', false"})
  void aStatusThatIsMadeAgainIgnoresMembersThatWereDeclaredLostBefore(
      String adopt, boolean isIgnored) throws Exception {
    RaftGroup group =
        Serialization.unmarshal(
            """
            apiVersion: multiraft.io/v1alpha1
            kind: RaftGroup
            metadata: {namespace: default, name: team-a, uid: own}
            spec: {clusterRef: {name: demo}, lostMembers: [2, 3]%s}
            """
                .formatted(adopt),
            RaftGroup.class);
    try (FakeApiServer api = new FakeApiServer((method, body) -> Serialization.asJson(group))) {
      new GroupStatusStep(
              api.client(), Duration.ZERO, new WriteLimiter(name -> {}, System::nanoTime))
          .writeFound(group, new GroupPlan(7, List.of()), "team-a:2379");
      assertThat(api.asked()).hasSize(1);
      assertThat(api.asked().get(0).contains("ignoredLostMembers")).isEqualTo(isIgnored);
    }
  }

  @Test
  void groupsOverTheLimitAreWokenInOrder() throws Exception {
    List<String> woken = new ArrayList<>();
    WriteLimiter limiter = exhaustedLimiter(woken);
    GroupAssessment assessment =
        GroupAssessment.of(List.of(), List.of(), true, new GroupAssessment.Wanted(3, 0));
    GroupPlan plan = new GroupPlan(7, List.of());
    try (FakeApiServer api = new FakeApiServer((method, body) -> body)) {
      GroupStatusStep step = new GroupStatusStep(api.client(), Duration.ZERO, limiter);
      for (int i = 0; i < 90; i++) { // some ask twice
        assertThat(
                step.writeAssessment(
                        group(i % 60), plan, assessment, "a:2379", Optional.empty(), List.of())
                    .again())
            .contains(WaitQueue.RECHECK_AFTER);
      }
      step.forget(group(1));
    }
    limiter.wakeWaiting();
    assertThat(woken).hasSize(50).startsWith("g0", "g2").endsWith("g50");
    limiter.wakeWaiting();
    assertThat(woken).hasSize(59).doesNotHaveDuplicates();
  }

  /** One change of a RaftCluster changes the status of all its groups. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void groupsAreBlockedWithinTheLimit(boolean byUnrecognizedValue) throws Exception {
    List<String> woken = new ArrayList<>();
    WriteLimiter limiter = new WriteLimiter(group -> woken.add(group.name()), () -> 0);
    try (FakeApiServer api = new FakeApiServer((method, body) -> Serialization.asJson(group(0)))) {
      GroupStatusStep step = new GroupStatusStep(api.client(), Duration.ZERO, limiter);
      for (int i = 0; i < WriteLimiter.MAX_PER_SECOND + 2; i++) {
        if (byUnrecognizedValue) {
          step.writeUnrecognized(group(i), List.of("spec.tls.mode of RaftCluster default/demo"));
        } else {
          step.writeBlocked(group(i), Reason.CLUSTER_DELETING, "demo is being deleted", true);
        }
      }
      assertThat(api.asked()).hasSize(WriteLimiter.MAX_PER_SECOND);
    }
    limiter.wakeWaiting();
    assertThat(woken).containsExactly("g50", "g51");
  }

  @Test
  void planIsWrittenOverTheLimitAndEndsTheWait() throws Exception {
    List<String> woken = new ArrayList<>();
    WriteLimiter limiter = exhaustedLimiter(woken);
    try (FakeApiServer api = new FakeApiServer((method, body) -> Serialization.asJson(group(0)))) {
      GroupStatusStep step = new GroupStatusStep(api.client(), Duration.ZERO, limiter);
      step.writeBlocked(group(0), Reason.CLUSTER_NOT_FOUND, "demo does not exist", true);
      assertThat(api.asked()).isEmpty();

      assertThat(step.writePlan(group(0), new GroupPlan(7, List.of()), null, "a:2379").written())
          .isPresent();
    }
    limiter.wakeWaiting();
    assertThat(woken).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"'', true", "'members: [{node: demo-0, serverId: 1}]', false"})
  void onlyTheFirstReadyIsWrittenOverTheLimit(String status, boolean isWritten) throws Exception {
    RaftGroup group = group(0);
    group.setStatus(Serialization.unmarshal("groupId: 7\n" + status, RaftGroupStatus.class));
    List<Finding> findings = List.of(Finding.yes(ConditionType.READY, Reason.NO_PROBLEMS));
    GroupAssessment ready =
        new GroupAssessment(Optional.empty(), 3, 3, List.of(), null, true, false, findings);
    try (FakeApiServer api = new FakeApiServer((method, body) -> Serialization.asJson(group))) {
      new GroupStatusStep(api.client(), Duration.ZERO, exhaustedLimiter(new ArrayList<>()))
          .writeAssessment(
              group, new GroupPlan(7, List.of()), ready, "a:2379", Optional.empty(), List.of());

      assertThat(api.asked()).hasSize(isWritten ? 1 : 0);
    }
  }

  private static WriteLimiter exhaustedLimiter(List<String> woken) {
    WriteLimiter limiter = new WriteLimiter(group -> woken.add(group.name()), () -> 0);
    for (int i = 0; i < WriteLimiter.MAX_PER_SECOND; i++) {
      limiter.tryAcquire(new ClusterKey("default", "demo"), new GroupName("default", "other"));
    }
    return limiter;
  }

  private static RaftGroup group(int number) {
    return Serialization.unmarshal(
        """
        metadata: {namespace: default, name: g%1$d, uid: u%1$d, generation: 1}
        spec: {clusterRef: {name: demo}}
        """
            .formatted(number),
        RaftGroup.class);
  }

  @Test
  void manyWaitingGroupsOfOneClusterDoNotHoldUpAnother() {
    List<String> woken = new ArrayList<>();
    WriteLimiter limiter = new WriteLimiter(group -> woken.add(group.name()), () -> 0);
    for (int i = 0; i < 1_000; i++) {
      limiter.tryAcquire(new ClusterKey("default", "large"), new GroupName("default", "g" + i));
    }
    limiter.tryAcquire(new ClusterKey("default", "small"), new GroupName("default", "single"));
    limiter.wakeWaiting();
    assertThat(woken).hasSize(WriteLimiter.MAX_PER_SECOND).startsWith("g50", "single", "g51");
  }
}
