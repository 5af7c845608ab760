package io.multiraft.bench.load;

/** What a load consists of. */
public enum Request {
  /** Writes a value; answered once it is durable on a majority. */
  PUT,

  /** Reads a value, linearizably. */
  GET,
  /** Like a get, for a prefix of up to ten keys. Only through etcd's API. */
  LIST,
  /** Like a put, in a transaction that compares the key first. Only through etcd's API. */
  TXN
}
