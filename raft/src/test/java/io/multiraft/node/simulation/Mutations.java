package io.multiraft.node.simulation;

import io.multiraft.node.raft.core.LonelyLeaders;
import io.multiraft.node.raft.core.LostLogs;
import java.util.List;
import java.util.Map;

/** Deliberate bugs that the simulations must find. */
final class Mutations {
  /** Bugs found with few seeds, tried in every build. */
  static final List<Mutation> FOUND_SOON =
      List.of(
          new Mutation(
              "entries of an earlier term are committed by counting",
              "raft/core/Leadership",
              "if (index <= state.commitIndex() || state.log().term(index) != state.term()) {",
              "if (index <= state.commitIndex()) {",
              LonelyLeaders.class),
          new Mutation(
              "acknowledgements of a NuRaft server that has lost its log still count",
              "raft/core/Replication",
              "Progress again = newProgress(fromServerId);",
              "Progress again = peer;",
              LostLogs.class),
          new Mutation(
              "votes are not written",
              "log/StagedWrite",
              "EntryCodec.putHardState(body.buffer(), groupId, hardState);",
              "EntryCodec.putHardState(body.buffer(), groupId, new HardState(hardState.term(),"
                  + " HardState.NO_VOTE, hardState.commitIndex()));"),
          new Mutation(
              "the log is not synced",
              "log/segment/SegmentWriter",
              "    file.sync();\n    durableOffset = endOffset();",
              "    durableOffset = endOffset();"),
          new Mutation(
              "a read is served before its index is applied",
              "group/replica/ReadIndexQueue",
              "if (read.readIndex() <= appliedIndex) {",
              "if (read.readIndex() <= appliedIndex + 1_000_000) {"));

  /** Bugs that need more seeds, or are like others. */
  static final List<Mutation> FOUND_LATER =
      List.of(
          new Mutation(
              "messages that must wait for the disk leave at once",
              "group/replica/MessageSender",
              "if (lastPersistSequence <= durableSequence) {",
              "if (lastPersistSequence <= Long.MAX_VALUE) {"),
          new Mutation(
              "entries for a follower are read on the event loop",
              "raft/core/Appends",
              ".cachedEntries(",
              ".entries("),
          new Mutation(
              "entries to apply are read on the event loop",
              "group/apply/BatchApplier",
              ".cachedEntries(",
              ".entries("),
          new Mutation(
              "a read that the log has overtaken is used",
              "group/replica/LogReadResult",
              "if (read.isStale()) {",
              "if (read == null) {"),
          new Mutation(
              "a removed group can be created again",
              "group/manager/Tombstones",
              "if (groups.contains(spec.groupId())) {",
              "if (groups.contains(spec.groupId()) && spec.groupId() < 0) {"),
          new Mutation(
              "a write of unknown outcome is proposed again",
              "group/replica/ForwardedProposal",
              "if (surelyNotSent) {",
              "if (surelyNotSent || !surelyNotSent) {"),
          new Mutation(
              "a forwarded write is repeated whenever the leader changes",
              "group/replica/UnansweredForwards",
              "log.term(Math.min(forward.lowestIndex, core.commitIndex()))",
              "log.term(core.commitIndex())"),
          new Mutation(
              "a forwarded write is not recognized in the log",
              "group/replica/UnansweredForwards",
              "command.payloadCrc(), endpoint",
              "~command.payloadCrc(), endpoint"),
          new Mutation(
              "a member continues with an empty disk",
              "group/manager/GroupAdmission",
              "if (!named.equals(self)) {",
              "if (named.nodeId() != self.nodeId()) {"),
          new Mutation(
              "a read is confirmed by answers to older requests",
              "raft/core/ReadIndexRounds",
              "batches.getFirst().firstCorrelation <= correlationAckedByQuorum) {",
              "batches.getFirst().firstCorrelation <= correlationAckedByQuorum + 1_000_000) {"),
          new Mutation(
              "a state machine is read while it is being restored",
              "group/apply/CurrentStateMachine",
              "    if (restoring) {\n      throw",
              "    if (restoring && ref == null) {\n      throw"),
          new Mutation(
              "a state on disk is not synced before the log is shortened",
              "group/apply/DiskState",
              "      machine.sync();\n      record(new Position(index, commandIndex));",
              "      record(new Position(index, commandIndex));",
              StatesOnDisk.class),
          new Mutation(
              "a state on disk gets ahead of the log on disk",
              "group/replica/AppliedState",
              "awaitsSync ? core.durableIndex() : index",
              "index",
              StatesOnDisk.class),
          new Mutation(
              "writes that were held back count as such for ever",
              "group/replica/Proposer",
              "? pending.bytes() : 0);",
              "? pending.bytes() : heldBackBytes);",
              Bursts.class),
          new Mutation(
              "entries that found no room on their connection count as acknowledged",
              "raft/core/Progress",
              "nextIndex = Math.max(inFlight.previousIndex(unsent), matchIndex) + 1;",
              "matchIndex = nextIndex - 1;",
              Bursts.class),
          new Mutation(
              "writes to a member that stops wait for ever",
              "group/replica/Proposer",
              "    queue.stop(why);",
              ""),
          new Mutation(
              "the nonces of boots are not compared",
              "group/quiesce/StaleDiskGuard",
              "|| last.nonce() != known.bootNonce()) {",
              "|| last.nonce() == Boot.UNKNOWN_NONCE) {"),
          new Mutation(
              "lost log since a boot is not noticed",
              "group/quiesce/StaleDiskGuard",
              "if (next != null && next.logOffset() < known.logOffset()) {",
              "if (next != null && next.logOffset() < 0) {"),
          new Mutation(
              "a removal is reported before it is synced",
              "group/manager/ReplicaRemover",
              "    log.submit(batch);\n    return buried;",
              "    log.submit(batch);\n    buried.complete(null);\n    return buried;"),
          new Mutation(
              "a candidate with a shorter log gets votes",
              "raft/core/Election",
              "return lastLogTerm > ownTerm\n",
              "return lastLogTerm >= 0 || lastLogTerm > ownTerm\n"),
          new Mutation(
              "a follower appends after an entry that does not match",
              "raft/core/FollowerLog",
              "return index <= log.lastIndex() && log.term(index) == term;",
              "return index <= log.lastIndex();"),
          new Mutation(
              "a follower commits entries that it does not have from this leader",
              "raft/core/FollowerLog",
              "long commitIndex = Math.min(leaderCommit, coveredIndex);",
              "long commitIndex = Math.min(leaderCommit, log.lastIndex());"),
          new Mutation(
              "a snapshot of a former owner is sent",
              "group/snapshot/SnapshotSender",
              "if (!found.uid().equals(group.uid())) {",
              "if (found.uid().isEmpty()) {"),
          new Mutation(
              "a late request truncates acknowledged entries",
              "raft/core/FollowerLog",
              "boolean same = index <= log.lastIndex() && log.term(index) =="
                  + " entries.get(known).term();",
              "boolean same = false;"),
          new Mutation(
              "a vote is given twice",
              "raft/core/Election",
              "&& (state.votedFor() == HardState.NO_VOTE || state.votedFor() == fromServerId)",
              "&& (state.votedFor() >= HardState.NO_VOTE || state.votedFor() == fromServerId)"),
          new Mutation(
              "an unknown outcome is reported as a failure",
              "group/replica/ProposalQueue",
              ".fail(Reason.UNKNOWN_OUTCOME, \"timed out; the write may still be committed\");",
              ".fail(Reason.NOT_LEADER, \"timed out; the write may still be committed\");"),
          new Mutation(
              "a peer whose hello was lost is taken for a NuRaft server",
              "port/shared/RequestWriter",
              "if (mistakenForNuRaft) {",
              "if (mistakenForNuRaft && channel == null) {"));

  /**
   * Where the search for a rare bug begins, to save minutes: the seed that last found it. After a
   * change of the nodes it may take hundreds of seeds again, as from any other.
   */
  static final Map<String, Integer> FIRST_SEEDS =
      Map.of(
          "a read that the log has overtaken is used", 727,
          "a read is confirmed by answers to older requests", 671,
          "a peer whose hello was lost is taken for a NuRaft server", 111,
          "a state machine is read while it is being restored", 100);

  private Mutations() {}
}
