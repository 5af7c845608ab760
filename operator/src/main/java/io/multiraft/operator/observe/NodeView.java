package io.multiraft.operator.observe;

import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.admin.NodeAddress;
import io.multiraft.operator.admin.RefusedNode;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * What is known about one node, fed by its stream. Readers on any thread see each group's latest
 * document; only the owning {@link PodStream} writes.
 */
public final class NodeView {
  /** How far the view can be trusted. */
  public enum Contact {
    /** Nothing heard yet since the operator began to look; too early to say that it is gone. */
    CONNECTING,
    /** Complete and at most one keep-alive old. */
    SYNCED,
    /** The stream broke moments ago; what was seen is still the best knowledge. */
    RECONNECTING,
    /** No answer for longer than a restart of the connection takes. */
    LOST
  }

  /** Who answered last. */
  public record Identity(int nodeId, String incarnation, long bootNumber, String address) {}

  private final PodTarget target;
  private final Map<Integer, GroupDocument> groups = new ConcurrentHashMap<>();

  /** Group ids by {@code <namespace>/<name>}: a name may have former groups, too. */
  private final Map<String, Set<Integer>> idsByName = new ConcurrentHashMap<>();

  private volatile Contact contact = Contact.CONNECTING;
  private volatile Identity identity;
  private volatile long highestGroupIdSeen;
  private volatile boolean drained;
  private volatile boolean lowOnSpace;
  private volatile List<RefusedNode> refusedNodes = List.of();
  private volatile String lastFailure = "no answer yet";

  NodeView(PodTarget target) {
    this.target = target;
  }

  public String podName() {
    return target.podName();
  }

  public NodeAddress address() {
    return target.address();
  }

  public Contact contact() {
    return contact;
  }

  /** Whether the list of groups is complete and current enough to act on. */
  public boolean isSynced() {
    return contact == Contact.SYNCED;
  }

  /** Whether the node is believed to be there: synced, or reconnecting for moments. */
  public boolean isPresent() {
    return contact == Contact.SYNCED || contact == Contact.RECONNECTING;
  }

  /** Empty until the node answered once. */
  public Optional<Identity> identity() {
    return Optional.ofNullable(identity);
  }

  /** Tells one start of the node's process from another; empty until the node answered once. */
  public String boot() {
    return identity().map(known -> known.incarnation() + "/" + known.bootNumber()).orElse("");
  }

  /** Whether the node was told to lead nothing, as of its last keep-alive. */
  public boolean isDrained() {
    return drained;
  }

  /** Whether the node's disk is nearly full, as of its last keep-alive. */
  public boolean isLowOnSpace() {
    return lowOnSpace;
  }

  /** Whether this node does not talk to the other, whose disk is an old copy. */
  public boolean refuses(NodeView other) {
    return other
        .identity()
        .filter(
            one ->
                refusedNodes.stream()
                    .anyMatch(
                        refused ->
                            refused.nodeId() == one.nodeId()
                                && refused.incarnation().equals(one.incarnation())))
        .isPresent();
  }

  /** The pods whose nodes others refuse, as they said last. */
  public static Set<String> refused(List<NodeView> views) {
    List<NodeView> refusing =
        views.stream().filter(view -> view.isPresent() && !view.refusedNodes.isEmpty()).toList();
    return refusing.isEmpty() // as a rule, and each look at a group asks
        ? Set.of()
        : views.stream()
            .filter(view -> refusing.stream().anyMatch(other -> other.refuses(view)))
            .map(NodeView::podName)
            .collect(Collectors.toCollection(TreeSet::new));
  }

  public long highestGroupIdSeen() {
    return highestGroupIdSeen;
  }

  /** Why there is no contact, for people. */
  public String lastFailure() {
    return lastFailure;
  }

  public Optional<GroupDocument> group(int groupId) {
    return Optional.ofNullable(groups.get(groupId));
  }

  /** All of it as it is now. */
  public NodeSnapshot snapshot() {
    int nodeId = identity().map(Identity::nodeId).orElse(0);
    return new NodeSnapshot(podName(), nodeId, contact, groups);
  }

  public Collection<GroupDocument> groups() {
    return groups.values();
  }

  /**
   * Those of one name, found without a look at all others: each new group asks whether there was
   * one before.
   */
  public List<GroupDocument> groups(String namespace, String name) {
    return idsByName.getOrDefault(namespace + "/" + name, Set.of()).stream()
        .flatMap(id -> group(id).stream())
        .filter(found -> found.name().equals(name) && found.namespace().equals(namespace))
        .toList();
  }

  void setContact(Contact newContact) {
    contact = newContact;
  }

  void setIdentity(Identity newIdentity) {
    identity = newIdentity;
  }

  void setDrained(boolean now) {
    drained = now;
  }

  void setLowOnSpace(boolean now) {
    lowOnSpace = now;
  }

  /** Returns whether that is news. */
  boolean setRefusedNodes(List<RefusedNode> now) {
    boolean changed = !refusedNodes.equals(now);
    refusedNodes = now;
    return changed;
  }

  void raiseHighestGroupIdSeen(long seen) {
    if (seen > highestGroupIdSeen) {
      highestGroupIdSeen = seen;
    }
  }

  void resetHighestGroupIdSeen(long seen) {
    highestGroupIdSeen = seen;
  }

  void setLastFailure(String failure) {
    lastFailure = failure;
  }

  /** Returns what was there before, or null. */
  GroupDocument put(GroupDocument group) {
    idsByName.compute(
        fullName(group),
        (name, ids) -> {
          Set<Integer> all = ids == null ? ConcurrentHashMap.newKeySet() : ids;
          all.add(group.groupId());
          return all;
        });
    GroupDocument before = groups.put(group.groupId(), group);
    if (before != null && !fullName(before).equals(fullName(group))) {
      forgetName(before);
    }
    return before;
  }

  /** Returns what was there, or null. */
  GroupDocument remove(int groupId) {
    GroupDocument before = groups.remove(groupId);
    if (before != null) {
      forgetName(before);
    }
    return before;
  }

  /** These are all that there are. */
  void replaceGroups(Map<Integer, GroupDocument> all) {
    all.values().forEach(this::put);
    List.copyOf(groups.keySet()).stream().filter(id -> !all.containsKey(id)).forEach(this::remove);
  }

  private void forgetName(GroupDocument group) {
    idsByName.computeIfPresent(
        fullName(group),
        (name, ids) -> {
          ids.remove(group.groupId());
          return ids.isEmpty() ? null : ids;
        });
  }

  private static String fullName(GroupDocument group) {
    return group.namespace() + "/" + group.name();
  }
}
