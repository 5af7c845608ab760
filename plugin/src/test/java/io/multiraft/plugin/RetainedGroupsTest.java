package io.multiraft.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.multiraft.plugin.RetainedGroups.RetainedGroup;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RetainedGroupsTest {
  private static final List<RetainedGroup> SHOWN =
      List.of(
          new RetainedGroup(1, "live", "a", "one"),
          new RetainedGroup(2, "retained:orphaned:u2", "a", "one"),
          new RetainedGroup(2, "retained:orphaned:u2", "a", "one"),
          new RetainedGroup(3, "retained:u3", "b", "one"),
          new RetainedGroup(4, "retained:orphaned:u4", "a", "two"));

  private static List<Integer> ids(String namespace, boolean withRetained) {
    return RetainedGroups.of(SHOWN, Optional.ofNullable(namespace), withRetained).all().stream()
        .map(RetainedGroup::groupId)
        .toList();
  }

  @Test
  void selectsOrphanedGroupsAndRetainedOnesOnRequest() {
    assertThat(ids(null, false)).containsExactly(2, 4);
    assertThat(ids("one", false)).containsExactly(2);
    assertThat(ids(null, true)).containsExactly(2, 3, 4);
  }

  @Test
  void splitsGroupsIntoBatchesThatFitTheRaftCluster() {
    RetainedGroups groups =
        new RetainedGroups(
            IntStream.rangeClosed(1, 250)
                .mapToObj(id -> new RetainedGroup(id, "retained:orphaned:u", "a", "one"))
                .toList());
    assertThat(groups.nextBatch(List.of())).isEqualTo(groups.all().subList(0, 100));
    assertThat(groups.nextBatch(entries(1_000, 20))).hasSize(80);
    assertThat(groups.without(groups.all().subList(0, 200)).nextBatch(List.of())).hasSize(50);
    assertThatThrownBy(() -> groups.nextBatch(entries(1_000, 100)))
        .isInstanceOf(CommandFailure.class);
    assertThat(groups.nextBatch(entries(101, 100)))
        .as("another run has named them")
        .isEqualTo(groups.all().subList(100, 200));
  }

  private static List<JsonNode> entries(int firstId, int count) {
    ObjectMapper json = new ObjectMapper();
    return IntStream.range(firstId, firstId + count)
        .<JsonNode>mapToObj(id -> json.createObjectNode().put("groupId", id).put("uid", "u"))
        .toList();
  }

  /** An interrupted command has left its entries behind. */
  @Test
  void findsEntriesOfGroupsThatNoNodeShows() throws Exception {
    var named =
        new ObjectMapper()
            .readTree(
                "[{\"groupId\":2,\"uid\":\"u2\"},{\"groupId\":3,\"uid\":\"u3\"},"
                    + "{\"groupId\":4,\"uid\":\"former\"},{\"groupId\":9,\"uid\":\"deleted\"}]");
    assertThat(RetainedGroups.entriesOfOthers(named, SHOWN))
        .containsExactly(named.get(2), named.get(3));
  }

  @Test
  void patchNamesEachGroupOnceByTheUidOfItsRaftGroup() throws Exception {
    var named =
        new ObjectMapper()
            .readTree("[{\"groupId\":9,\"uid\":\"mine\"},{\"groupId\":2,\"uid\":\"u2\"}]");
    assertThat(RetainedGroups.patch("5", List.of(named.get(0), named.get(1)), SHOWN.subList(2, 4)))
        .isEqualTo(
            "{\"metadata\":{\"resourceVersion\":\"5\"},"
                + "\"spec\":{\"discardedGroups\":[{\"groupId\":9,\"uid\":\"mine\"},"
                + "{\"groupId\":2,\"uid\":\"u2\"},{\"groupId\":3,\"uid\":\"u3\"}]}}");
  }
}
