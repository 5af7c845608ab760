package io.multiraft.operator.group.model;

import io.multiraft.crds.Adoption;
import io.multiraft.crds.RaftGroup;
import io.multiraft.operator.admin.GroupDocument;
import java.util.Optional;

/** Which groups on nodes belong to a RaftGroup. Pure. */
public final class GroupOwnership {
  private GroupOwnership() {}

  /** Whether a RaftGroup is to take over what a node shows. */
  public static boolean adopts(RaftGroup group, GroupDocument found) {
    Adoption adopt = group.getSpec().adopt();
    return adopt != null
        && adopt.groupId() == found.groupId()
        && (found.resourceUid().equals(adopt.uid())
            || found.uid().equals(group.getMetadata().getUid()));
  }

  /** Whether what a node shows is the RaftGroup's own, or is about to be. */
  public static boolean owns(RaftGroup group, GroupDocument found) {
    return adopts(group, found)
        || (found.resourceUid().equals(group.getMetadata().getUid())
            && GroupPlan.of(group).filter(plan -> plan.groupId() != found.groupId()).isEmpty());
  }

  /**
   * The uid that a node knows the leader's group by. A failed member cannot change its owner, so it
   * keeps its uid when the group is retained or adopted.
   *
   * @param found what the node has under the group's id
   */
  public static String uidOnNode(Optional<GroupDocument> found, GroupDocument leader) {
    return found
        .filter(GroupDocument::isFailed)
        .filter(one -> one.name().equals(leader.name()))
        .filter(one -> one.namespace().equals(leader.namespace()))
        .orElse(leader)
        .uid();
  }
}
