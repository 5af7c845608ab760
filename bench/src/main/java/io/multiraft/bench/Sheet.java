package io.multiraft.bench;

import static io.multiraft.bench.SystemKind.ETCD;
import static io.multiraft.bench.SystemKind.FORWARDED;
import static io.multiraft.bench.SystemKind.JRAFT;
import static io.multiraft.bench.SystemKind.LIBRARY;
import static io.multiraft.bench.SystemKind.MULTIRAFT;
import static io.multiraft.bench.SystemKind.RATIS;
import static io.multiraft.bench.SystemKind.SINGLE;

import io.multiraft.bench.load.Request;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * One piece of work.
 *
 * @param outstanding requests under way at any time, spread evenly over the groups
 * @param watches open meanwhile, each in a stream of its own, of keys that nobody writes
 * @param valueBytes other than {@link #USUAL_VALUE_BYTES} only for etcd's API
 * @param hasOwnClients whether each outstanding request has a client with its own connections
 * @param systems that do it
 */
record Sheet(
    String name,
    Request request,
    int groups,
    int outstanding,
    int watches,
    int valueBytes,
    boolean hasOwnClients,
    Set<SystemKind> systems) {
  /** Asked through the same client, so they are compared with each other. */
  static final Set<SystemKind> ETCD_API = Set.of(MULTIRAFT, FORWARDED, ETCD);

  private static final Set<SystemKind> EVERY =
      Set.of(MULTIRAFT, FORWARDED, ETCD, LIBRARY, SINGLE, JRAFT, RATIS);

  private static final int USUAL_VALUE_BYTES = 256;

  static final List<Sheet> ALL =
      List.of(
          new Sheet("one-1", Request.PUT, 1, 1, EVERY),
          new Sheet("one-64", Request.PUT, 1, 64, EVERY),
          new Sheet("one-512", Request.PUT, 1, 512, EVERY),
          new Sheet("one-1024", Request.PUT, 1, 1_024, Set.of(LIBRARY, SINGLE)),
          new Sheet("gets-1", Request.GET, 1, 1, ETCD_API),
          new Sheet("gets-64", Request.GET, 1, 64, ETCD_API),
          new Sheet("gets-512", Request.GET, 1, 512, ETCD_API),
          new Sheet("lists-64", Request.LIST, 1, 64, ETCD_API),
          new Sheet("txns-1", Request.TXN, 1, 1, ETCD_API),
          new Sheet("txns-64", Request.TXN, 1, 64, ETCD_API),
          new Sheet("mixed-4", Request.MIXED, 1, 4, ETCD_API),
          new Sheet("mixed-64", Request.MIXED, 1, 64, ETCD_API),
          new Sheet("watches-64", Request.PUT, 1, 64, 2_000, USUAL_VALUE_BYTES, false, ETCD_API),
          new Sheet("clients-512", Request.PUT, 1, 512, 0, USUAL_VALUE_BYTES, true, ETCD_API),
          new Sheet("clients-gets-512", Request.GET, 1, 512, 0, USUAL_VALUE_BYTES, true, ETCD_API),
          new Sheet("puts-8k", Request.PUT, 1, 64, 0, 8 << 10, false, ETCD_API),
          new Sheet("puts-128k", Request.PUT, 1, 16, 0, 128 << 10, false, ETCD_API),
          new Sheet("puts-1m", Request.PUT, 1, 8, 0, 1 << 20, false, ETCD_API),
          new Sheet("gets-128k", Request.GET, 1, 16, 0, 128 << 10, false, ETCD_API),
          new Sheet("events-1", Request.EVENT, 1, 1, ETCD_API),
          new Sheet("events-64", Request.EVENT, 1, 64, ETCD_API),
          new Sheet("fan-out-1", Request.FAN_OUT, 1, 1, ETCD_API),
          new Sheet("new-watches-64", Request.WATCH, 1, 64, ETCD_API),
          new Sheet("renewals-1", Request.RENEW, 1, 1, ETCD_API),
          new Sheet("renewals-64", Request.RENEW, 1, 64, ETCD_API),
          new Sheet("locks-1", Request.LOCK, 1, 1, ETCD_API),
          new Sheet("locks-16", Request.LOCK, 1, 16, ETCD_API),
          new Sheet("neighbour-1", Request.NEIGHBOUR, 2, 1, ETCD_API),
          new Sheet("neighbour-512", Request.NEIGHBOUR, 2, 512, ETCD_API),
          new Sheet("neighbour-8k", Request.NEIGHBOUR, 2, 512, 0, 8 << 10, false, ETCD_API),
          new Sheet("neighbour-128k", Request.NEIGHBOUR, 2, 64, 0, 128 << 10, false, ETCD_API),
          new Sheet(
              "neighbour-thousand", Request.NEIGHBOUR, 1_000, 1_024, 0, 8 << 10, false, ETCD_API),
          new Sheet("hundred-512", Request.PUT, 100, 512, Set.of(LIBRARY, JRAFT)),
          new Sheet("thousand-1024", Request.PUT, 1_000, 1_024, Set.of(MULTIRAFT, LIBRARY)));

  Sheet(String name, Request request, int groups, int outstanding, Set<SystemKind> systems) {
    this(name, request, groups, outstanding, 0, USUAL_VALUE_BYTES, false, systems);
  }

  /** The sheets with these names; without any, those of a whole run. */
  static List<Sheet> chosen(List<String> names) {
    return names.isEmpty()
        ? ALL.stream().filter(Sheet::isPartOfWholeRun).map(Sheet::inWholeRun).toList()
        : ALL.stream().filter(sheet -> names.contains(sheet.name)).toList();
  }

  /**
   * This sheet without what a whole run has no time for: with many groups, nodes that serve etcd's
   * API need over a minute to warm up, and SOFAJRaft as long to start.
   */
  private Sheet inWholeRun() {
    Set<SystemKind> quick = EnumSet.copyOf(systems);
    if (groups > 1) {
      quick.retainAll(Set.of(LIBRARY));
    }
    return new Sheet(name, request, groups, outstanding, watches, valueBytes, hasOwnClients, quick);
  }

  private boolean isPartOfWholeRun() {
    return !hasLargeValues()
        && !hasOwnClients
        && Set.of(Request.PUT, Request.GET, Request.LIST, Request.TXN).contains(request);
  }

  /** Whether new servers can begin with it at once: one group, and nothing to set up. */
  boolean suitsNewServers() {
    return systems.containsAll(ETCD_API)
        && groups == 1
        && watches == 0
        && !hasLargeValues()
        && !hasOwnClients;
  }

  private boolean hasLargeValues() {
    return valueBytes > USUAL_VALUE_BYTES;
  }

  /** Whether it can be compared with the {@link Floor}. */
  boolean isSingleWrite() {
    return request == Request.PUT && outstanding == 1;
  }

  /** The same work for one group. */
  Sheet withOneGroup() {
    return ALL.stream()
        .filter(one -> one.groups == 1 && one.request == request && one.outstanding == outstanding)
        .findFirst()
        .orElseThrow();
  }

  /** Such as {@code puts, 100 groups, 512 outstanding}. */
  String title() {
    return String.format(
        Locale.ROOT,
        "%s, %,d %s, %,d %s%s%s",
        switch (request) {
          case PUT -> "puts";
          case GET -> "gets";
          case LIST -> "lists of ten keys";
          case TXN -> "transactions";
          case MIXED -> "nine gets to one put";
          case NEIGHBOUR -> "puts, and latency of a quiet neighbour";
          case EVENT -> "puts with their event";
          case FAN_OUT -> "puts with events for 100 watches";
          case WATCH -> "new watches";
          case RENEW -> "lease renewals";
          case LOCK -> "lock and unlock";
        },
        groups,
        groups == 1 ? "group" : "groups",
        outstanding,
        hasOwnClients ? "clients" : "outstanding",
        watches == 0 ? "" : String.format(Locale.ROOT, ", %,d idle watches", watches),
        hasLargeValues()
            ? String.format(Locale.ROOT, ", values of %,d KiB", valueBytes >> 10)
            : "");
  }
}
