package io.multiraft.operator.group.model;

import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.observe.NodeView;
import java.util.List;
import java.util.Optional;

/**
 * What one node shows of one group id, and how far that can be trusted.
 *
 * @param identity empty while the node has never answered
 * @param lastResort whether the node is drained, or its disk is nearly full
 * @param group whatever is there under the id, whosever it is
 */
public record ObservedReplica(
    String podName,
    NodeView.Contact contact,
    Optional<NodeView.Identity> identity,
    boolean lastResort,
    Optional<GroupDocument> group) {

  /** Of every node that is followed. */
  public static List<ObservedReplica> of(List<NodeView> views, int groupId) {
    return views.stream()
        .map(
            view ->
                new ObservedReplica(
                    view.podName(),
                    view.contact(),
                    view.identity(),
                    view.isDrained() || view.isLowOnSpace(),
                    view.group(groupId)))
        .toList();
  }

  /**
   * What is there of the group with this uid. No other group has its id, so what has lost its uid
   * is of this one, too.
   */
  public Optional<GroupDocument> group(String uid) {
    return group.filter(
        found -> found.uid().equals(uid) || (found.isNameless() && found.uid().isEmpty()));
  }

  /** The same on a node that is to be avoided. */
  public ObservedReplica asLastResort() {
    return new ObservedReplica(podName, contact, identity, true, group);
  }

  /** Whether this is complete and current enough to act on. */
  public boolean isSynced() {
    return contact == NodeView.Contact.SYNCED;
  }

  /** Whether the node is believed to be there. */
  public boolean isPresent() {
    return isSynced() || contact == NodeView.Contact.RECONNECTING;
  }
}
