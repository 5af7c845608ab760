package io.multiraft.operator.admin;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;

/**
 * A node's answer to {@code GET /v1/node} (docs/admin-api.md).
 *
 * @param address what the node advertises to its peers, host and port
 * @param groups how many groups it has anything of, those being made or removed too
 * @param highestGroupIdSeen the highest group id its disk has ever held, removed ones too
 * @param groupFields the fields of a group that it takes; null where it does not say so
 * @param refusedNodes those that it does not talk to
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record NodeDocument(
    int nodeId,
    String name,
    String incarnation,
    long bootNumber,
    String version,
    String address,
    long highestGroupIdSeen,
    int groups,
    boolean drained,
    boolean lowOnSpace,
    List<String> groupFields,
    List<RefusedNode> refusedNodes) {
  public NodeDocument {
    refusedNodes = refusedNodes == null ? List.of() : List.copyOf(refusedNodes);
  }
}
