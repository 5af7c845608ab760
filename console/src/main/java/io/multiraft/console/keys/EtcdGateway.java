package io.multiraft.console.keys;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import io.multiraft.console.http.JsonCalls;
import io.multiraft.console.source.ClusterSource;
import io.multiraft.console.source.GroupRef;
import io.multiraft.console.source.KnownNode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;

/** etcd's JSON gateway of one group, on the first of its nodes that answers. */
final class EtcdGateway {
  private final ClusterSource source;
  private final GroupRef group;
  private final List<KnownNode> nodes;

  /**
   * @param nodes to try, one after the other
   */
  EtcdGateway(ClusterSource source, GroupRef group, List<KnownNode> nodes) {
    this.source = source;
    this.group = group;
    this.nodes = nodes;
  }

  /** A key as the gateway describes it; fields that are 0 or empty are missing there. */
  record KeyValue(
      String key,
      @JsonProperty("create_revision") long createRevision,
      @JsonProperty("mod_revision") long modRevision,
      long version,
      String value,
      long lease) {
    byte[] keyBytes() {
      return Bytes.decode(key);
    }
  }

  record Header(long revision) {}

  record Range(Header header, List<KeyValue> kvs, boolean more, long count) {
    Range {
      kvs = kvs == null ? List.of() : kvs;
    }
  }

  Range range(Map<String, Object> request) throws IOException {
    return call("/v3/kv/range", request, Range.class);
  }

  JsonNode transaction(Map<String, Object> request) throws IOException {
    return call("/v3/kv/txn", request, JsonNode.class);
  }

  /** Writes are not repeated on another node unless the first could not be reached at all. */
  private <T> T call(String path, Object request, Class<T> answer) throws IOException {
    IOException first = new IOException("no node of the group is known");
    for (KnownNode node : nodes) {
      HttpURLConnection connection;
      try {
        connection = source.etcd(node, group, path);
      } catch (IOException e) { // no pod or no tunnel; nothing was sent
        first = e;
        continue;
      }
      try {
        return JsonCalls.call(connection, "POST", request, answer);
      } catch (java.net.ConnectException | java.net.NoRouteToHostException e) {
        first = e;
      }
    }
    throw first;
  }

  /** Prepares a stream of changes. */
  HttpURLConnection watch() throws IOException {
    if (nodes.isEmpty()) {
      throw new IOException("no node of the group is known");
    }
    return source.etcd(nodes.get(0), group, "/v3/watch");
  }
}
