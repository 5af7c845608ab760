package io.multiraft.operator.cluster.model;

import java.util.List;

/** Lists for people. */
public final class GroupLists {
  private static final int SHOWN = 3;

  private GroupLists() {}

  /** Names one group unambiguously: retained and former groups may share a name with others. */
  public static String withId(String name, Integer groupId) {
    return name + " with id " + groupId;
  }

  /** A few of many groups. */
  public static String abbreviate(List<String> groups) {
    int shown = Math.min(groups.size(), SHOWN);
    String list = String.join(", ", groups.subList(0, shown));
    return groups.size() == shown
        ? list
        : list + " and " + (groups.size() - shown) + " more groups";
  }
}
