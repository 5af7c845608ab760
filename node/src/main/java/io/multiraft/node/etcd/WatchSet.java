package io.multiraft.node.etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KeyValue;
import io.multiraft.node.kv.KeyRange;
import io.multiraft.node.kv.KeySet;
import io.multiraft.node.kv.RangeIndex;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Watches of a stream at the same position in the history, indexed by key. */
final class WatchSet implements KeySet {
  private final RangeIndex<Watch> index = new RangeIndex<>();
  private final Map<Watch, RangeIndex.Entry<Watch>> entries = new HashMap<>();

  void add(Watch watch) {
    entries.put(watch, index.add(watch.range, watch));
  }

  void remove(Watch watch) {
    RangeIndex.Entry<Watch> entry = entries.remove(watch);
    if (entry != null) {
      index.remove(entry);
    }
  }

  @Override
  public boolean contains(ByteString key) {
    return !index.forEachAt(key, watch -> false);
  }

  @Override
  public Iterable<KeyRange> ranges() {
    return () -> entries.keySet().stream().map(watch -> watch.range).iterator();
  }

  /**
   * Finds the watches for each change. Stops after {@code maxMatches}, but never within a revision.
   *
   * @return the last revision that was matched, {@code upTo} if all were
   */
  long match(
      List<KeyValue> changes, long upTo, int maxMatches, Map<Watch, List<KeyValue>> matches) {
    int found = 0;
    long revision = 0;
    for (KeyValue change : changes) {
      if (change.getModRevision() != revision && found >= maxMatches) {
        return revision;
      }
      revision = change.getModRevision();
      found += match(change, matches);
    }
    return upTo;
  }

  private int match(KeyValue change, Map<Watch, List<KeyValue>> matches) {
    int[] found = new int[1];
    index.forEachAt(
        change.getKey(),
        watch -> {
          if (watch.wants(change)) {
            matches.computeIfAbsent(watch, ignored -> new ArrayList<>()).add(change);
            found[0]++;
          }
          return true;
        });
    return found[0];
  }

  static Map<Watch, List<KeyValue>> newMatches() {
    return new LinkedHashMap<>();
  }
}
