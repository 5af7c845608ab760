package io.multiraft.node.etcd.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.etcd.jetcd.api.CompactionRequest;
import io.multiraft.node.FreePorts;
import io.multiraft.node.GroupOptions;
import io.multiraft.node.LauncherConfig;
import io.multiraft.node.NodeConfig;
import io.multiraft.node.PortService;
import io.multiraft.node.RaftLauncher;
import io.multiraft.node.RaftMember;
import io.multiraft.node.etcd.RandomRequests;
import io.multiraft.node.etcd.RealEtcd;
import io.multiraft.node.etcd.gateway.Findings.Answers;
import io.multiraft.node.etcd.gateway.GatewayRoutes.Route;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends the same requests as JSON to a real etcd and to a node: random ones, then at least one for
 * each method. The table in {@code docs/etcd.md} must say what was found.
 */
class EtcdComparisonIT {
  private static final int RANDOM_REQUESTS = 300 * Integer.getInteger("multiraft.effort", 1);
  private static final Path PAGE = Path.of("../docs/etcd.md");
  private static final String BEGIN = "<!-- from EtcdComparisonIT -->\n";

  private static final String NO_MEMBERS = "refused: change the [RaftGroup](groups.md)";

  /** The difference for the manual, for each method with one. */
  private static final Map<String, String> DIFFERENCES =
      Map.of(
          "Cluster/MemberList",
          "with addresses inside Kubernetes. Clients outside, or without a certificate of one"
              + " group, must not synchronize their endpoints from them; most do not by default",
          "Cluster/MemberAdd",
          NO_MEMBERS,
          "Cluster/MemberRemove",
          NO_MEMBERS,
          "Cluster/MemberUpdate",
          NO_MEMBERS,
          "Cluster/MemberPromote",
          NO_MEMBERS,
          "Maintenance/HashKV",
          "with a hash that can be compared between the members of a group, but not with etcd",
          "Maintenance/Downgrade",
          "refused");

  private static final Map<String, String> PATHS =
      Map.of(
          "PutRequest", "kv/put",
          "RangeRequest", "kv/range",
          "DeleteRangeRequest", "kv/deleterange",
          "TxnRequest", "kv/txn",
          "CompactionRequest", "kv/compaction",
          "LeaseGrantRequest", "lease/grant",
          "LeaseRevokeRequest", "lease/revoke",
          "LeaseTimeToLiveRequest", "lease/timetolive");

  /**
   * Who calls ({@code ann:}), how many lines of a stream to read, the path and the request. Text in
   * single quotes is sent in base64; {@code $revision} and {@code $leader} are from the last answer
   * that has them.
   */
  private static final Pattern CALL = Pattern.compile("(?:(\\w+): )?(?:(\\d+) )?(\\S+) +(.*)");

  private static final Pattern TEXT = Pattern.compile("'([^']*)'");

  private static final String CALLS =
      """
      kv/put {"key":'s/a',"value":'3'}
      kv/put {"key":'s/b',"value":'1'}
      kv/put {"key":'s/c',"value":'2'}
      kv/range {"key":'s/',"range_end":'s0',"sort_target":"VALUE","sort_order":"DESCEND"}
      kv/range {"key":'s/',"range_end":'s0',"sort_target":"CREATE","sort_order":"ASCEND"}
      kv/range {"key":'s/',"range_end":'s0',"sort_target":"MOD","sort_order":"DESCEND"}
      lease/grant {"ID":"77","TTL":"600"}
      kv/put {"key":'s/l',"lease":"77"}
      kv/txn {"compare":[{"key":'s/l',"target":"LEASE","lease":"77"}],"success":[{"request_range":{"key":'s/l'}}]}
      kv/compaction {"revision":"$revision","physical":true}
      kv/put {"key":'s/a',"value":'4'}
      2 watch {"create_request":{"key":'s/',"range_end":'s0',"start_revision":"$revision","prev_kv":true}}
      2 watch {"create_request":{"key":'n',"progress_notify":true,"filters":["NOPUT","NODELETE"],"watch_id":"7","fragment":true}} {"cancel_request":{"watch_id":"7"}}
      2 watch {"create_request":{"key":'n'}} {"progress_request":{}}
      2 watch {"create_request":{"key":'n',"start_revision":"1"}}
      lease/keepalive {"ID":"77"}
      lease/keepalive {"ID":"12345"}
      lease/timetolive {"ID":"77","keys":true}
      lease/leases {}
      lease/revoke {"ID":"77"}
      lease/revoke {"ID":"77"}
      lease/grant {"ID":"78","TTL":"600"}
      lock/lock {"name":'lock',"lease":"78"}
      lock/unlock {"key":'lock/4e'}
      election/leader {"name":'e'}
      election/campaign {"name":'e',"lease":"78","value":'ann'}
      election/proclaim {"leader":$leader,"value":'bob'}
      election/leader {"name":'e'}
      1 election/observe {"name":'e'}
      election/resign {"leader":$leader}
      election/proclaim {"leader":$leader,"value":'bob'}
      cluster/member/list {"linearizable":true}
      cluster/member/add {"peerURLs":["no URL"],"isLearner":true}
      cluster/member/remove {"ID":"1"}
      cluster/member/update {"ID":"1","peerURLs":["http://127.0.0.1:1"]}
      cluster/member/promote {"ID":"1"}
      maintenance/status {}
      maintenance/defragment {}
      maintenance/hash {}
      maintenance/hashkv {"revision":"$revision"}
      maintenance/snapshot {}
      maintenance/transfer-leadership {"targetID":"99"}
      maintenance/downgrade {"action":"VALIDATE","version":"3.5"}
      maintenance/alarm {"action":"ACTIVATE","memberID":"1","alarm":"NOSPACE"}
      maintenance/alarm {"action":"ACTIVATE","memberID":"1","alarm":"NOSPACE"}
      maintenance/alarm {}
      kv/put {"key":'s/a'}
      maintenance/alarm {"action":"DEACTIVATE","memberID":"1","alarm":"NOSPACE"}
      auth/status {}
      auth/authenticate {"name":"root","password":"secret"}
      auth/user/add {"name":"root","password":"secret"}
      auth/user/add {"name":"ann","password":"secret"}
      auth/user/add {"name":"ann","password":"secret"}
      auth/user/add {"name":"bob","options":{"no_password":true},"hashedPassword":"eA=="}
      auth/role/add {"name":"reader"}
      auth/role/add {"name":"unused"}
      auth/role/grant {"name":"reader","perm":{"permType":"READWRITE","key":'s/',"range_end":'s0'}}
      auth/role/grant {"name":"reader","perm":{"permType":"READ","key":'t'}}
      auth/role/get {"role":"reader"}
      auth/role/revoke {"role":"reader","key":'s/',"range_end":'s0'}
      auth/role/list {}
      auth/role/delete {"role":"unused"}
      auth/role/get {"role":"unused"}
      auth/user/grant {"user":"root","role":"root"}
      auth/user/grant {"user":"ann","role":"reader"}
      auth/user/grant {"user":"bob","role":"reader"}
      auth/user/revoke {"name":"bob","role":"reader"}
      auth/user/get {"name":"ann"}
      auth/user/list {}
      auth/user/delete {"name":"bob"}
      auth/user/changepw {"name":"ann","password":"other","hashedPassword":"eA=="}
      auth/enable {}
      kv/range {"key":'t'}
      auth/authenticate {"name":"ann","password":"secret"}
      auth/authenticate {"name":"ann","password":"other"}
      auth/authenticate {"name":"root","password":"secret"}
      ann: kv/range {"key":'t'}
      ann: kv/put {"key":'t'}
      ann: 1 watch {"create_request":{"key":'u'}}
      1 watch {"create_request":{"key":'t'}}
      ann: lease/leases {}
      ann: maintenance/status {}
      ann: auth/user/list {}
      root: auth/status {}
      root: auth/disable {}
      """;

  private final long seed = Long.getLong("multiraft.seed", System.nanoTime());
  private final Random random = new Random(seed);
  private final Findings findings = new Findings();
  private final List<String> differences = new ArrayList<>();
  private EtcdJson real;
  private EtcdJson ours;
  private String revision = "1";
  private String leader = "{}";

  @Test
  void manualSaysWhatDiffersFromEtcd(@TempDir Path directory) throws Exception {
    InetSocketAddress address = new InetSocketAddress("127.0.0.1", FreePorts.next());
    LauncherConfig config =
        LauncherConfig.of(
                NodeConfig.builder(directory.resolve("node"), 1, address).plaintextPeers().build())
            .withServices(PortService.ETCD);
    try (RealEtcd etcd = new RealEtcd(directory);
        RaftLauncher launcher = RaftLauncher.initSharedPort(config)) {
      launcher
          .addGroup(
              1,
              launcher.keyValueStores(),
              List.of(RaftMember.of(1, "127.0.0.1:" + address.getPort())),
              GroupOptions.of(1))
          .get(60, TimeUnit.SECONDS)
          .readBarrier()
          .get(60, TimeUnit.SECONDS);
      real = new EtcdJson(etcd.clientPort);
      ours = new EtcdJson(address.getPort());
      Awaitility.await()
          .atMost(60, TimeUnit.SECONDS)
          .ignoreExceptions()
          .until(() -> real.send("", "kv/range", "{\"key\":\"YQ==\"}", 0) != null);
      compareRandomRequests();
      CALLS.lines().forEach(this::compare);
    }
    assertThat(findings.exceptions().keySet())
        .as(String.join("\n", differences))
        .isEqualTo(DIFFERENCES.keySet());
    assertThat(findings.fieldsNotCompared()).isEmpty();
    String page = Files.readString(PAGE);
    assertThat(page.substring(page.indexOf(BEGIN) + BEGIN.length()))
        .startsWith(findings.table(DIFFERENCES));
  }

  private void compareRandomRequests() throws Exception {
    RandomRequests requests = new RandomRequests(random);
    for (int i = 0; i < RANDOM_REQUESTS; i++) {
      Message request = requests.next();
      JsonFormat.Printer printer = JsonFormat.printer().omittingInsignificantWhitespace();
      // etcd accepts both spellings of a field's name
      String body =
          (random.nextBoolean() ? printer.preservingProtoFieldNames() : printer).print(request);
      String path = PATHS.get(request.getDescriptorForType().getName());
      JsonNode expected = real.send("", path, body, 0);
      assertThat(ours.send("", path, body, 0))
          .as("seed %d, request %d: %s %s", seed, i, path, body)
          .isEqualTo(expected);
      note(path, body, Answers.EQUAL);
      requests.wasAnswered(expected.at("/0/header/revision").asLong(requests.revision()));
      if (request instanceof CompactionRequest compaction
          && !expected.at("/0/header").isMissingNode()) {
        requests.wasCompacted(compaction.getRevision());
      }
    }
  }

  private void compare(String call) {
    Matcher parts = CALL.matcher(call);
    assertThat(parts.matches()).as(call).isTrue();
    String user = parts.group(1) == null ? "" : parts.group(1);
    int lines = parts.group(2) == null ? 0 : Integer.parseInt(parts.group(2));
    String path = parts.group(3);
    String body =
        TEXT.matcher(parts.group(4).replace("$revision", revision).replace("$leader", leader))
            .replaceAll(text -> "\"" + base64(text.group(1)) + "\"");
    try {
      JsonNode expected = real.send(user, path, body, lines);
      JsonNode actual = ours.send(user, path, body, lines);
      Answers answers =
          actual.equals(expected)
              ? Answers.EQUAL
              : actual.at("/0/code").asInt() == 12 ? Answers.REFUSED : Answers.DIFFERENT;
      if (answers != Answers.EQUAL) {
        differences.add("%s%n  etcd: %s%n  ours: %s".formatted(call, expected, actual));
      }
      note(path, body, answers);
      revision = expected.at("/0/header/revision").asText(revision);
      leader = expected.at("/0/leader").isObject() ? expected.at("/0/leader").toString() : leader;
    } catch (Exception e) {
      throw new AssertionError(call, e);
    }
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  private void note(String path, String body, Answers answers) throws Exception {
    Route route = GatewayRoutes.find("/v3/" + path).orElseThrow();
    String name = route.method().getFullMethodName();
    for (DynamicMessage request :
        JsonMessages.parse(body.getBytes(StandardCharsets.UTF_8), route.request())) {
      findings.add(name.substring(name.indexOf('.') + 1), request, answers);
    }
  }
}
