package io.multiraft.plugin;

import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Finds resources by the names that users type, and lists the existing ones if there is none. */
final class Selection {
  private static final int MAX_NAMES = 8;

  /** Kinds as kubectl accepts and prints them before a name. */
  private static final Pattern KIND =
      Pattern.compile(
          "(rg|rgrp|raftgroups?|rcl|raftclusters?|po|pods?|nodes?)(\\..+)?/",
          Pattern.CASE_INSENSITIVE);

  private Selection() {}

  /** Finds a group by {@code name} or {@code rg/name}. */
  static Resources.Group group(Resources resources, String name) {
    return find("RaftGroup", name, resources.groups(), Resources.Group::name);
  }

  /** Finds a cluster by {@code name} or {@code rcl/name}. */
  static Resources.Cluster cluster(Resources resources, String name) {
    return find("RaftCluster", name, resources.clusters(), Resources.Cluster::name);
  }

  /** Finds the clusters of this name in all namespaces that were read; at least one. */
  static List<Resources.Cluster> clusters(Resources resources, String name) {
    String found = cluster(resources, name).name();
    return resources.clusters().stream().filter(one -> one.name().equals(found)).toList();
  }

  /** Finds a node by {@code name} or {@code pod/name}. */
  static Resources.Pod node(Resources resources, String name) {
    return find("Node", name, resources.pods(), Resources.Pod::name);
  }

  private static <T> T find(
      String what, String written, Collection<T> all, Function<T, String> nameOf) {
    int start = written.lastIndexOf('/') + 1;
    if (start > 0 && !KIND.matcher(written.substring(0, start)).matches()) {
      throw new CommandFailure(
          "%s is not the name of a %s. To choose a namespace, use -n.".formatted(written, what));
    }
    String name = written.substring(start);
    return all.stream()
        .filter(one -> nameOf.apply(one).equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new CommandFailure(
                    missing(what, name, all.stream().map(nameOf).sorted().toList())));
  }

  private static String missing(String what, String name, List<String> there) {
    if (there.isEmpty()) {
      return "%s %s not found, and there are no others. Is this the right namespace (-n)?"
          .formatted(what, name);
    }
    return "%s %s not found. Available: %s".formatted(what, name, abbreviate(there));
  }

  /** A number with the singular or plural of what is counted. */
  static String count(long number, String one, String more) {
    return number == 1 ? "1 " + one : "%,d %s".formatted(number, more);
  }

  /** Joins the first names and counts the others. */
  static String abbreviate(List<String> names) {
    if (names.size() <= MAX_NAMES) {
      return String.join(", ", names);
    }
    return "%s and %d more"
        .formatted(String.join(", ", names.subList(0, MAX_NAMES)), names.size() - MAX_NAMES);
  }
}
