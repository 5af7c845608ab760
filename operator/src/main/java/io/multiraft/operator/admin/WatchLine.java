package io.multiraft.operator.admin;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Optional;

/** One line of the stream {@code GET /v1/groups?watch=true} (docs/admin-api.md). */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type", defaultImpl = Void.class)
@JsonSubTypes({
  @JsonSubTypes.Type(value = WatchLine.Start.class, name = "start"),
  @JsonSubTypes.Type(value = WatchLine.Changed.class, name = "group"),
  @JsonSubTypes.Type(value = WatchLine.Removed.class, name = "removed"),
  @JsonSubTypes.Type(value = WatchLine.Synced.class, name = "synced"),
  @JsonSubTypes.Type(value = WatchLine.KeepAlive.class, name = "keepalive")
})
public sealed interface WatchLine {

  /** The first line: who answers. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Start(
      int nodeId,
      String name,
      String incarnation,
      long bootNumber,
      long sequence,
      long highestGroupIdSeen)
      implements WatchLine {}

  /** A group as it is now. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Changed(long sequence, GroupDocument group) implements WatchLine {}

  /** A group that is gone. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Removed(long sequence, int groupId, String uid) implements WatchLine {}

  /** The list that began the stream is complete. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Synced(long sequence) implements WatchLine {}

  /** The node lives, whether or not anything happened. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record KeepAlive(
      long sequence, boolean drained, boolean lowOnSpace, List<RefusedNode> refusedNodes)
      implements WatchLine {
    public KeepAlive {
      refusedNodes = refusedNodes == null ? List.of() : List.copyOf(refusedNodes);
    }
  }

  /**
   * Reads a line.
   *
   * @return empty for a type that this version does not know, which is skipped
   * @throws JsonProcessingException when the line is not what the contract says
   */
  static Optional<WatchLine> parse(ObjectMapper json, String line) throws JsonProcessingException {
    return Optional.ofNullable(json.readValue(line, WatchLine.class));
  }
}
