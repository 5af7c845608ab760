package io.multiraft.node.kv;

import com.google.protobuf.ByteString;

/** The keys of some ranges, which may overlap. */
public interface KeySet {
  boolean contains(ByteString key);

  Iterable<KeyRange> ranges();
}
