package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.group.manager.GroupManager;
import io.multiraft.node.group.manager.Handover;
import io.multiraft.node.wire.MessageType;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A node hands over more idle groups than it transfers at a time. */
@ExtendWith(SilentLog.class)
class ManyHandoversTest {
  private static final int GROUPS = 600;
  private static final int MAX_IN_FLIGHT = 64;
  private static final int MAX_IN_FLIGHT_IN_HURRY = 512;

  private final ThreeNodes nodes = new ThreeNodes();
  private final GroupManager groups = nodes.nodes.get(1).groups();
  private final AtomicInteger timeoutNows = new AtomicInteger();

  ManyHandoversTest() throws IOException {}

  @BeforeEach
  void leadAllGroups() {
    nodes.leadGroupsOnFirstNode(GROUPS);
    assertThat(groups.countLeaders()).isEqualTo(GROUPS);
    assertThat(groups.countQuiescent()).isEqualTo(GROUPS);
  }

  private void loseTimeoutNows() {
    nodes.dropped =
        frame ->
            frame.type() == MessageType.CUSTOM_NOTIFICATION_REQUEST
                && timeoutNows.incrementAndGet() > 0;
  }

  @Test
  void drainMovesAllLeadersAndSpreadsThem() {
    groups.setDraining(true);
    nodes.idle(10);
    assertThat(groups.countLeaders()).isZero();
    assertThat(nodes.nodes.get(2).groups().countLeaders()).isGreaterThan(GROUPS / 3);
    assertThat(nodes.nodes.get(3).groups().countLeaders()).isGreaterThan(GROUPS / 3);
  }

  @Test
  void drainRepeatsTransfersThatFailed() {
    loseTimeoutNows();
    groups.setDraining(true);
    nodes.idle(20);
    assertThat(groups.countLeaders()).isEqualTo(GROUPS);
    nodes.dropped = frame -> false;
    nodes.idle(100);
    assertThat(groups.countLeaders()).isZero();
  }

  @Test
  void drainLimitsTransfers() {
    loseTimeoutNows();
    groups.setDraining(true);
    nodes.idle(5);
    assertThat(timeoutNows).hasValue(MAX_IN_FLIGHT);
  }

  @Test
  void endOfDrainEndsItsRetries() {
    loseTimeoutNows();
    groups.setDraining(true);
    nodes.idle(20);
    nodes.dropped = frame -> false;
    groups.setDraining(false);
    nodes.idle(100);
    assertThat(groups.countLeaders()).isEqualTo(GROUPS);
  }

  @Test
  void drainedNodeTakesOverOnlyIfNoOtherCan() {
    GroupManager second = nodes.nodes.get(2).groups();
    GroupManager third = nodes.nodes.get(3).groups();
    second.setDraining(true);
    groups.setDraining(true);
    nodes.idle(10);
    assertThat(third.countLeaders()).isEqualTo(GROUPS);

    groups.setDraining(false);
    third.setDraining(true);
    nodes.idle(10);
    assertThat(groups.countLeaders()).isEqualTo(GROUPS);

    groups.setDraining(true);
    nodes.idle(10);
    long term = nodes.leader().status().term();
    nodes.idle(110);
    assertThat(groups.countLeaders()).isZero();
    assertThat(nodes.leader().status().term()).as("not passed on").isEqualTo(term);
  }

  @Test
  void transfersThatEndStartTheNext() {
    groups.beginHandover(Long.MAX_VALUE).transferLeaderships();
    nodes.idle(10);
    assertThat(groups.countLeaders()).isZero();
  }

  @Test
  void limitsTransfersAndRepeatsThemAfterAnElectionTimeout() {
    loseTimeoutNows();
    Handover handover = groups.beginHandover(Long.MAX_VALUE);
    for (int i = 0; i < 5; i++) {
      assertThat(handover.transferLeaderships()).isTrue();
      nodes.idle(1);
    }
    assertThat(timeoutNows).hasValue(MAX_IN_FLIGHT);

    nodes.dropped = frame -> false;
    continueFor(15, handover);
    assertThat(handover.leaderships()).isZero();
  }

  @Test
  void hurriesAfterHalfOfItsTimeAndThenGivesUp() {
    loseTimeoutNows();
    Handover handover = groups.beginHandover(ThreeNodes.ELECTION_NANOS);
    continueFor(5, handover);
    assertThat(timeoutNows).hasValue(MAX_IN_FLIGHT);
    continueFor(3, handover);
    assertThat(timeoutNows).hasValue(MAX_IN_FLIGHT_IN_HURRY);
    assertThat(handover.transferLeaderships()).isTrue();

    nodes.idle(2);
    assertThat(handover.transferLeaderships()).isFalse();
  }

  @Test
  void stopDuringDrainSharesItsLimit() {
    loseTimeoutNows();
    groups.setDraining(true);
    nodes.idle(37); // the first transfers have timed out, and those of other groups run
    assertThat(timeoutNows).hasValue(2 * MAX_IN_FLIGHT);
    groups.beginHandover(Long.MAX_VALUE).transferLeaderships();
    nodes.idle(2);
    assertThat(timeoutNows).hasValue(2 * MAX_IN_FLIGHT);
  }

  @Test
  void stopEndsTheTransfersOfADrain() {
    loseTimeoutNows();
    groups.setDraining(true);
    nodes.idle(5);
    groups.beginHandover(Long.MAX_VALUE);
    nodes.idle(30); // those that ran have timed out
    assertThat(timeoutNows).hasValue(MAX_IN_FLIGHT);
  }

  private void continueFor(int tenths, Handover handover) {
    for (int i = 0; i < tenths; i++) {
      handover.transferLeaderships();
      nodes.idle(1);
    }
  }
}
