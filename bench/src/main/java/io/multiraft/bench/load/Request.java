package io.multiraft.bench.load;

/** What a load consists of. */
public enum Request {
  /** Writes a value; answered once it is durable on a majority. */
  PUT,

  /** Reads a value, linearizably. */
  GET,

  /** Like a get, for a prefix of up to ten keys. This and the following need etcd's API. */
  LIST,

  /** Like a put, in a transaction that compares the key first. */
  TXN,

  /** Gets, and a put in place of every tenth. */
  MIXED,

  /** Puts to one group. The latencies are those of another client's rare puts to a second group. */
  NEIGHBOUR,

  /** A put, until a watch has its event. */
  EVENT,

  /** A put, until 100 watches have its event. */
  FAN_OUT,

  /** Opens a stream with a watch, and cancels it. */
  WATCH,

  /** Renews a lease, in a stream of its own. */
  RENEW,

  /** Takes and releases a lock that all clients share. */
  LOCK;

  /** Whether it adds to the history of keys. */
  public boolean changesKeys() {
    return switch (this) {
      case PUT, TXN, MIXED, NEIGHBOUR, EVENT, FAN_OUT, LOCK -> true;
      case GET, LIST, WATCH, RENEW -> false;
    };
  }
}
