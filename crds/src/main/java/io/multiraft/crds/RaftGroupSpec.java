package io.multiraft.crds;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/**
 * What a user asks of a group. Absent parts are filled with the same defaults that the API server
 * fills in, so nothing here is null but {@code adopt}, {@code restoreFrom}, {@code recovery} and a
 * forgotten {@code clusterRef}, which the API server refuses.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value =
        "has(self.adopt) == has(oldSelf.adopt) && (!has(self.adopt) || self.adopt == oldSelf.adopt)",
    message =
        "spec.adopt cannot be changed, added or removed: it says where the group came from. Make a new RaftGroup"
            + " instead",
    fieldPath = ".adopt")
@ValidationRule(
    value =
        "(has(self.restoreFrom) == has(oldSelf.restoreFrom) && (!has(self.restoreFrom) || self.restoreFrom =="
            + " oldSelf.restoreFrom)) || (has(self.restoreFrom) ? has(self.restoreFrom.ifAvailable) &&"
            + " self.restoreFrom.ifAvailable : has(oldSelf.restoreFrom.ifAvailable) && oldSelf.restoreFrom.ifAvailable)",
    message =
        "spec.restoreFrom cannot be changed, added or removed, but for one with ifAvailable: true, which is for the next"
            + " time: a group begins with a backup or does not. Make a new RaftGroup instead",
    fieldPath = ".restoreFrom")
@ValidationRule(
    value = "!has(self.restoreFrom) || !has(self.adopt)",
    message =
        "spec.restoreFrom and spec.adopt exclude each other: a group that is adopted has its data already")
@ValidationRule(
    value = "!has(self.recovery) || !has(self.lostMembers) || size(self.lostMembers) == 0",
    message =
        "spec.recovery takes the place of spec.lostMembers: remove spec.lostMembers, and name the lost members in"
            + " spec.recovery.lostMembers")
@JsonIgnoreProperties(ignoreUnknown = true)
public record RaftGroupSpec(
    @JsonPropertyDescription("The RaftCluster whose nodes host the group. Cannot be changed.")
        @Required
        @ValidationRule(
            value = "self == oldSelf",
            message =
                "spec.clusterRef cannot be changed: the group's data lives on the nodes of its cluster. Make a new"
                    + " RaftGroup instead")
        ClusterRef clusterRef,
    @JsonPropertyDescription(
            "Number of voting members: 1, 3, 5 or 7, each on another node. With three, one "
                + "may fail; with five, two.")
        @Default("3")
        @ValidationRule(
            value = "self in [1, 3, 5, 7]",
            message =
                "spec.voters must be 1, 3, 5 or 7: an even number needs one more member and survives no more failures")
        Integer voters,
    @JsonPropertyDescription(
            "Number of further members, at most 16, that replicate everything but do not "
                + "vote.")
        @Default("0")
        @Min(0)
        @Max(16)
        Integer learners,
    @JsonPropertyDescription(
            "Maximum size of the group's keys, values and their history, which each of its "
                + "nodes holds in memory. Beyond it writes fail with etcd's NOSPACE.")
        @Default("2147483648")
        @Min(1048576)
        Long quotaBytes,
    @JsonPropertyDescription("Where members are placed, and which one leads.") @Default("{}")
        GroupPlacement placement,
    @JsonPropertyDescription("A Service for this group alone.") @Default("{}") GroupService service,
    @JsonPropertyDescription(
            "When the RaftGroup is deleted, Delete deletes its data too; Retain keeps it on"
                + " the nodes, closed to clients.")
        @Default("Delete")
        @JsonFormat(with = JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE)
        DeletionPolicy deletionPolicy,
    @JsonPropertyDescription("Pauses the operator for this group. The group keeps running.")
        @Default("false")
        Boolean paused,
    @JsonPropertyDescription(
            "Takes over a group of the same name that was retained without its RaftGroup, with "
                + "its data. Cannot be changed.")
        Adoption adopt,
    @JsonPropertyDescription(
            "Backup or etcd snapshot that the group starts from. Cannot be changed, except to "
                + "one with ifAvailable: true, for when the RaftGroup is created again.")
        RestoreSource restoreFrom,
    @JsonPropertyDescription(
            "Older form of recovery.lostMembers. Ignored if it was set before the group was"
                + " created.")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @Size(max = 16)
        List<Integer> lostMembers,
    @JsonPropertyDescription(
            "Dangerous, and only for a group that has lost its majority (QuorumLost): "
                + "continues without members that are permanently lost.")
        GroupRecovery recovery,
    @JsonPropertyDescription(
            "Programs with a Secret of their own. One that is removed from the list is refused by "
                + "all nodes within seconds. The Secret <group>-client is there in any case.")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @Size(max = 100)
        List<GroupClient> clients) {
  /** As in etcd. */
  private static final long DEFAULT_QUOTA_BYTES = 2L << 30;

  /** Fills in the defaults. */
  public RaftGroupSpec {
    voters = voters == null ? 3 : voters;
    learners = learners == null ? 0 : learners;
    quotaBytes = quotaBytes == null ? DEFAULT_QUOTA_BYTES : quotaBytes;
    placement = placement == null ? new GroupPlacement(null, null) : placement;
    service = service == null ? new GroupService(null, null, null) : service;
    deletionPolicy = deletionPolicy == null ? DeletionPolicy.Delete : deletionPolicy;
    paused = paused != null && paused;
    lostMembers = lostMembers == null ? List.of() : List.copyOf(lostMembers);
    clients = clients == null ? List.of() : List.copyOf(clients);
  }

  /** Without {@code recovery} and {@code clients}. */
  public RaftGroupSpec(
      ClusterRef clusterRef,
      Integer voters,
      Integer learners,
      Long quotaBytes,
      GroupPlacement placement,
      GroupService service,
      DeletionPolicy deletionPolicy,
      Boolean paused,
      Adoption adopt,
      RestoreSource restoreFrom,
      List<Integer> lostMembers) {
    this(
        clusterRef,
        voters,
        learners,
        quotaBytes,
        placement,
        service,
        deletionPolicy,
        paused,
        adopt,
        restoreFrom,
        lostMembers,
        null,
        null);
  }

  /** What becomes of a group's data; constants are spelled as the API spells them. */
  public enum DeletionPolicy {
    /** The group and its data are removed from all nodes. */
    Delete,
    /** The group's members stay on their nodes and refuse clients. */
    Retain,
    /** A value that only a later version knows; the operator leaves such a resource alone. */
    @JsonEnumDefaultValue
    Unrecognized
  }
}
