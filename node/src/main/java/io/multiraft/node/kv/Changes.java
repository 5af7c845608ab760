package io.multiraft.node.kv;

import io.etcd.jetcd.api.KeyValue;
import java.util.List;

/**
 * The changes of whole revisions, in order.
 *
 * @param changes a deletion has only the key and its revision
 * @param upToRevision the last revision included
 */
public record Changes(List<KeyValue> changes, long upToRevision) {

  /** Whether a change is a deletion. */
  public static boolean isDeletion(KeyValue change) {
    return KeyHistory.isDeletion(change);
  }
}
