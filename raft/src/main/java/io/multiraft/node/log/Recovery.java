package io.multiraft.node.log;

import io.multiraft.node.log.file.DurableFiles;
import io.multiraft.node.log.file.FileLayer;
import io.multiraft.node.log.file.LogDamagedException;
import io.multiraft.node.log.file.NodeIdentity;
import io.multiraft.node.log.file.SegmentName;
import io.multiraft.node.log.record.EncodedBatch;
import io.multiraft.node.log.record.HousekeepingRecord.GroupIndex;
import io.multiraft.node.log.record.HousekeepingRecord.Purged;
import io.multiraft.node.log.record.LifecycleRecord.GroupFailed;
import io.multiraft.node.log.segment.BlockHeader;
import io.multiraft.node.log.segment.BlockReader;
import io.multiraft.node.log.segment.CorruptRange;
import io.multiraft.node.log.segment.LogTail;
import io.multiraft.node.log.segment.Segment;
import io.multiraft.node.log.segment.SegmentFiles;
import io.multiraft.node.log.segment.SegmentWriter;
import io.multiraft.node.log.segment.Segments;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Recovers the log before the node answers anything (docs/storage.md, "Recovery"). First everything
 * is read and verified without changing a byte. Then the end of the log that is not proven to be
 * durable is copied into a new, synced segment, which replaces it with one rename; so a crash
 * leaves either the old end or the new one. Groups that damage may affect fail; if it is unknown
 * which these are, the node does not start.
 */
final class Recovery {
  private final Segments segments;
  private final FileLayer files;
  private final NodeIdentity owner;
  private final Replay replay;
  private final SegmentWriter tail;
  private final List<GroupFailed> failedGroups = new ArrayList<>();
  private boolean removalsLost;

  /** The end of the last damage that may have had records of removed groups; -1 if none. */
  private long removalsDamagedTo = -1;

  /** The highest group id whose removal may have been lost. */
  private int removalsLostTo = RecoveredState.NO_GROUP;

  private Recovery(Segments segments, NodeIdentity owner, Replay replay, SegmentWriter tail) {
    this.segments = segments;
    this.files = segments.files();
    this.owner = owner;
    this.replay = replay;
    this.tail = tail;
  }

  /**
   * Recovers the log and leaves {@code tail} at the end of the newest segment.
   *
   * @return the end of the log
   */
  static long run(Segments segments, NodeIdentity owner, Replay replay, SegmentWriter tail)
      throws IOException {
    return new Recovery(segments, owner, replay, tail).run();
  }

  private long run() throws IOException {
    DurableFiles.deleteLeftovers(files, segments.directory());
    SegmentFiles found = SegmentFiles.load(segments, owner);
    if (found.isEmpty() && owner.hasLog()) {
      Path first = segments.directory().resolve(SegmentName.of(1));
      throw new LogDamagedException(
          first,
          0,
          "all segments are missing, but this node had a log: restore them, or "
              + LogDamagedException.START_EMPTY);
    }
    if (found.isEmpty()) {
      tail.create(1, 0, 0);
      replay.state().startSegment(tail.publish().header().baseOffset());
      return tail.endOffset();
    }
    List<Segment> valid = found.valid();
    Segment last = valid.get(valid.size() - 1);
    try (BlockReader lastReader = new BlockReader(files, last)) {
      LogTail end = LogTail.find(lastReader);
      requireEndOfLastStart(last, end.validOffset());
      for (int i = 0; i + 1 < valid.size(); i++) {
        replaySegment(found, valid.get(i), valid.get(i + 1));
      }
      replay.replayBlocks(
          lastReader,
          last.header().baseOffset(),
          end.provenOffset(),
          range -> markDamaged(found, range));
      copyTail(lastReader, end);
    }
    long endOffset = tail.endOffset();
    replayCopied();
    checkBeginning(found);
    removalsLost = replay.removalsRestatedAt() < removalsDamagedTo;
    if (removalsLost) {
      replay.removalsLost(removalsLostTo);
    }
    failedGroups.addAll(replay.failIncomplete());
    recordFailures();
    deletePurged();
    return endOffset;
  }

  /** What a start has recovered was synced, so a shorter log is not a torn write. */
  private void requireEndOfLastStart(Segment last, long endOffset) {
    if (!owner.boots().isEmpty() && endOffset < owner.boots().get(0).logOffset()) {
      throw new LogDamagedException(
          last.file(),
          last.filePosition(endOffset),
          "the log is shorter than at the last start: restore the newest segment, or "
              + LogDamagedException.START_EMPTY);
    }
  }

  /** Replays a segment up to the base of the next one, or to its end if the next one is missing. */
  private void replaySegment(SegmentFiles found, Segment segment, Segment next) throws IOException {
    try (BlockReader reader = new BlockReader(files, segment)) {
      boolean follows = next.header().sequence() == segment.header().sequence() + 1;
      long base = segment.header().baseOffset();
      long nextBase = next.header().baseOffset();
      long end = follows ? nextBase : Math.min(reader.endOffset(), nextBase);
      boolean[] missingEnd = {false};
      replay.replayBlocks(
          reader,
          base,
          end,
          range -> {
            if (follows || range.toOffset() < end) {
              markDamaged(found, range);
            } else {
              missingEnd[0] = true;
              markDamaged(found, found.missingAfter(segment, range.fromOffset(), nextBase));
            }
          });
      if (!follows && !missingEnd[0]) {
        markDamaged(found, found.missingAfter(segment, end, nextBase));
      }
    }
    segments.add(segment);
  }

  private void markDamaged(SegmentFiles found, CorruptRange range) {
    GroupIndex groupIndex = groupIndexCovering(found.valid(), range);
    replay.markDamaged(Arrays.stream(groupIndex.groupIds()).boxed().toList(), range.damage());
    removalsDamaged(groupIndex, range);
  }

  private void removalsDamaged(GroupIndex groupIndex, CorruptRange range) {
    if (groupIndex.hasRemovedGroups()) {
      removalsDamagedTo = Math.max(removalsDamagedTo, range.toOffset());
      removalsLostTo = Math.max(removalsLostTo, groupIndex.highestGroupIdSeen());
    }
  }

  private GroupIndex groupIndexCovering(List<Segment> valid, CorruptRange range) {
    try {
      Optional<GroupIndex> groupIndex = new GroupIndexes(files, valid).covering(range);
      return groupIndex.orElseThrow(
          () ->
              new LogDamagedException(
                  range.damage().file(),
                  range.damage().offset(),
                  range.damage().reason()
                      + "; the affected groups are unknown, so nothing here can be trusted: "
                      + LogDamagedException.START_EMPTY));
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  /** Segments before the first one must have been purged; otherwise they are lost. */
  private void checkBeginning(SegmentFiles found) {
    Segment first = found.valid().get(0);
    Purged purged = replay.state().purged();
    if (first.header().sequence() > purged.firstSequence()) {
      Path missing = segments.directory().resolve(SegmentName.of(purged.firstSequence()));
      long from = purged.firstOffset();
      markDamagedAtStart(
          found.missing(purged.firstSequence(), missing, from, first.header().baseOffset()));
    }
  }

  /** Groups with later records were replayed as incomplete; now those without any fail too. */
  private void markDamagedAtStart(CorruptRange range) {
    GroupIndex groupIndex =
        groupIndexCovering(segments.inOrder(), range); // the last one was replaced since
    for (int groupId : groupIndex.groupIds()) {
      if (replay.state().groups().get(groupId) == null
          && !replay.state().nodeState().isGone(groupId)) {
        replay.markDamaged(List.of(groupId), range.damage());
      }
    }
    removalsDamaged(groupIndex, range);
  }

  private void copyTail(BlockReader reader, LogTail end) throws IOException {
    Segment last = reader.segment();
    boolean nothingProven = end.provenOffset() == last.header().baseOffset();
    if (nothingProven) {
      // Replace the segment, so that repeated restarts do not accumulate segments.
      tail.create(last.header().sequence(), end.provenOffset(), last.header().previousIdentity());
    } else {
      tail.create(last.header().sequence() + 1, end.provenOffset(), last.header().identity());
      segments.add(last);
    }
    long at = end.provenOffset();
    while (at < end.validOffset()) {
      BlockHeader block = reader.header(at);
      if (block.bodyLength() > 0) {
        tail.startBlock(block.bodyLength(), block.bodyCrc());
        reader.forEachChunk(block, tail::put);
      }
      at = block.endOffset();
    }
    tail.publish();
    if (!nothingProven) {
      truncate(last, end.provenOffset());
    }
  }

  /** Frees the space of the copied blocks and the zeros after them; nothing reads them again. */
  private void truncate(Segment segment, long endOffset) throws IOException {
    try (FileLayer.OpenFile file = files.openForWrite(segment.file())) {
      file.truncate(segment.filePosition(endOffset));
      file.sync();
    }
  }

  private void replayCopied() throws IOException {
    Segment segment = segments.at(tail.endOffset());
    try (BlockReader reader = new BlockReader(files, segment)) {
      replay.replayBlocks(
          reader,
          segment.header().baseOffset(),
          tail.endOffset(),
          range -> {
            throw range.damage();
          });
    }
  }

  /** Failed groups stay failed, even after the damaged segment is deleted. */
  private void recordFailures() throws IOException {
    if (failedGroups.isEmpty() && !removalsLost) {
      return;
    }
    List<StagedWrite> records = new ArrayList<>();
    failedGroups.forEach(group -> records.add(StagedWrite.Lifecycle.of(group)));
    failedGroups.forEach(replay.state().nodeState()::failed);
    if (removalsLost) {
      records.addAll(replay.state().nodeState().toRecords());
    }
    Batch batch = new Batch(Runnable::run).addAll(records);
    EncodedBatch body = batch.encode();
    batch.applyTo(replay.state(), tail.append(body));
    tail.sync();
  }

  /** Deletes segments whose purge was recorded before a crash. */
  private void deletePurged() throws IOException {
    long firstSequence = replay.state().purged().firstSequence();
    for (Segment segment : segments.inOrder()) {
      if (segment.header().sequence() < firstSequence) {
        segments.remove(segment);
        replay.state().removeSegment(segment.header().baseOffset());
      }
    }
    segments.deleteBefore(firstSequence);
  }
}
