package io.multiraft.plugin;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.multiraft.plugin.OutputDocuments.GroupRef;
import io.multiraft.plugin.OutputDocuments.KeptGroup;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The groups that the nodes of a cluster keep without a RaftGroup, ordered by id. */
record RetainedGroups(List<RetainedGroup> all) {
  /** Maximum length of {@code spec.discardedGroups} of a RaftCluster. */
  static final int MAX_DISCARDED = 100;

  /** Prefix of the uid of a group that is kept without its RaftGroup. */
  private static final String RETAINED = "retained:";

  /** The same if its deletionPolicy did not ask for that. */
  private static final String ORPHANED = RETAINED + "orphaned:";

  @JsonIgnoreProperties(ignoreUnknown = true)
  record GroupList(List<RetainedGroup> groups) {}

  /**
   * A group as a node lists it.
   *
   * @param uid of its RaftGroup, after the prefix of a retained group
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record RetainedGroup(int groupId, String uid, String name, String namespace) {
    boolean isOrphaned() {
      return uid.startsWith(ORPHANED);
    }

    private String resourceUid() {
      String mark = isOrphaned() ? ORPHANED : uid.startsWith(RETAINED) ? RETAINED : "";
      return uid.substring(mark.length());
    }

    private boolean isNamedBy(JsonNode entry) {
      return entry.path("groupId").asInt() == groupId
          && entry.path("uid").asText().equals(resourceUid());
    }

    KeptGroup document() {
      return new KeptGroup(new GroupRef(namespace, name, resourceUid(), groupId), !isOrphaned());
    }

    String path() {
      return namespace + "/" + name;
    }
  }

  /** Whether a node's uid of a group says that it has no RaftGroup. */
  static boolean isKept(String uid) {
    return uid != null && uid.startsWith(RETAINED);
  }

  /**
   * Selects the groups without a RaftGroup.
   *
   * @param shown all groups on the nodes
   * @param namespace empty for all namespaces
   * @param withRetained whether to include groups whose deletionPolicy is Retain
   */
  static RetainedGroups of(
      Collection<RetainedGroup> shown, Optional<String> namespace, boolean withRetained) {
    TreeMap<Integer, RetainedGroup> byId = new TreeMap<>();
    shown.stream()
        .filter(one -> isKept(one.uid()) && (withRetained || one.isOrphaned()))
        .filter(one -> namespace.isEmpty() || namespace.get().equals(one.namespace()))
        .forEach(one -> byId.put(one.groupId(), one));
    return new RetainedGroups(List.copyOf(byId.values()));
  }

  /**
   * Returns the entries of {@code spec.discardedGroups} that name none of these groups.
   *
   * @param named all entries
   */
  static List<JsonNode> entriesOfOthers(
      Iterable<JsonNode> named, Collection<RetainedGroup> groups) {
    List<JsonNode> others = new ArrayList<>();
    for (JsonNode entry : named) {
      if (groups.stream().noneMatch(one -> one.isNamedBy(entry))) {
        others.add(entry);
      }
    }
    return others;
  }

  /**
   * Returns the groups that {@code spec.discardedGroups} names already, and as many others as fit.
   *
   * @param named the entries that are there already
   */
  List<RetainedGroup> nextBatch(List<JsonNode> named) {
    int room = MAX_DISCARDED - named.size();
    List<RetainedGroup> batch = new ArrayList<>();
    for (RetainedGroup one : all) {
      if (named.stream().anyMatch(one::isNamedBy)) {
        batch.add(one);
      } else if (room > 0) {
        batch.add(one);
        room--;
      }
    }
    if (batch.isEmpty() && !all.isEmpty()) {
      throw new CommandFailure(
          "spec.discardedGroups of the RaftCluster is full of other groups. Try again when the"
              + " operator has deleted them.");
    }
    return batch;
  }

  RetainedGroups without(Collection<RetainedGroup> others) {
    Set<RetainedGroup> excluded = Set.copyOf(others);
    return new RetainedGroups(all.stream().filter(one -> !excluded.contains(one)).toList());
  }

  /**
   * Returns a merge patch that adds these groups to {@code spec.discardedGroups}.
   *
   * @param resourceVersion of the RaftCluster; the patch conflicts with any other
   * @param named the entries that are there already, which stay
   */
  static String patch(String resourceVersion, List<JsonNode> named, List<RetainedGroup> batch) {
    ObjectNode patch = new ObjectMapper().createObjectNode();
    patch.putObject("metadata").put("resourceVersion", resourceVersion);
    ArrayNode entries = patch.putObject("spec").putArray("discardedGroups").addAll(named);
    for (RetainedGroup one : batch) {
      if (named.stream().noneMatch(one::isNamedBy)) {
        entries.addObject().put("groupId", one.groupId()).put("uid", one.resourceUid());
      }
    }
    return patch.toString();
  }
}
