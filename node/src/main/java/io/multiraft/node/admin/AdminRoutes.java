package io.multiraft.node.admin;

import io.multiraft.node.etcd.gateway.JsonGateway;
import io.multiraft.node.group.AddResult;
import io.multiraft.node.group.RefusedException;
import io.multiraft.node.group.manager.GroupManager;
import io.multiraft.node.group.manager.GroupRestore;
import io.multiraft.node.port.shared.IncompleteMessages;
import io.multiraft.node.port.shared.PortMetrics;
import io.multiraft.node.port.tls.Identity;
import io.multiraft.node.runtime.Probes;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpRequest;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Routes requests of the admin API, probes and metrics. Thread-safe. */
public final class AdminRoutes {
  private static final String BEARER = "Bearer ";

  /**
   * What is served besides the probes.
   *
   * @param management the API under {@code /v1}
   * @param metrics returns all metrics in Prometheus' text format, for {@code /metrics}
   * @param openMetrics whether metrics need no client certificate
   * @param etcd etcd's API over HTTP, and its other endpoints ({@link EtcdHttp})
   * @param localReadsOpen whether GET requests from this machine need no token
   * @param releases asked before a group gets clients by name; empty without etcd's API
   */
  public record Services(
      boolean management,
      Optional<Supplier<String>> metrics,
      boolean openMetrics,
      Optional<Supplier<JsonGateway>> etcd,
      boolean localReadsOpen,
      Optional<ReleaseCheck> releases) {}

  private final NodeInfo node;
  private final GroupManager groups;
  private final TokenFile token;
  private final Probes probes;
  private final PortMetrics metrics;
  private final int maxRequestSeconds;
  private final Services services;
  private final Executor worker;
  private final GroupLookup lookup;
  private final AddRoutes add;
  private final MemberRoutes members;
  private final StateRoutes state;
  private final ClientRoutes clients;
  private final long startedNanos = System.nanoTime();

  /**
   * Creates the routes of a node.
   *
   * @param maxRequestSeconds how long receiving a request may take
   * @param offered what is served besides the probes
   * @param worker runs everything but probes, since large responses would block an event loop
   */
  public AdminRoutes(
      NodeInfo node,
      GroupManager groups,
      TokenFile token,
      Probes probes,
      PortMetrics metrics,
      int maxRequestSeconds,
      Services offered,
      Executor worker) {
    this.node = node;
    this.groups = groups;
    this.token = token;
    this.probes = probes;
    this.metrics = metrics;
    this.maxRequestSeconds = maxRequestSeconds;
    this.services = offered;
    this.worker = worker;
    this.lookup = new GroupLookup(groups);
    this.add = new AddRoutes(groups, lookup);
    this.members = new MemberRoutes(lookup);
    this.state = new StateRoutes(groups, lookup);
    this.clients = new ClientRoutes(lookup, offered.releases());
  }

  /** Sets up the pipeline of an HTTP/1.1 connection. */
  public void install(ChannelPipeline pipeline) {
    AdminHandler.install(pipeline, this, metrics, maxRequestSeconds);
  }

  /** Returns etcd's API if the request is for it. It checks its callers by itself. */
  Optional<JsonGateway> etcd(HttpRequest request) {
    return services.etcd().filter(served -> JsonGateway.serves(request)).map(Supplier::get);
  }

  /** Returns the limit of request bodies that are read for clients without the token. */
  Optional<IncompleteMessages> bodyLimit() {
    return services.etcd().map(etcd -> etcd.get().incompleteRequests());
  }

  boolean isWatch(AdminRequest request) {
    return services.management()
        && request.is("GET", "v1", "groups")
        && request.parameter("watch").map(Boolean::parseBoolean).orElse(false);
  }

  GroupWatch watch(AdminRequest request) {
    authorize(request);
    Optional<String> since = request.parameter("since");
    long cursor = since.map(text -> AdminRequest.longNumber("since", text)).orElse(-1L);
    if (since.isPresent() && !groups.feed().knows(cursor)) {
      throw new ProblemException(
          410,
          "cursor-too-old",
          "change " + cursor + " is no longer available; retry without since");
    }
    return new GroupWatch(node, groups, cursor);
  }

  /** Starts {@code PUT /v1/groups/{id}/backup}. */
  GroupRestore restore(AdminRequest request, String group) {
    authorize(request.authorization(), request.identity());
    return state.restore(request, group);
  }

  /** Returns the reply to a completed restoration. */
  Reply restoreReply(AddResult result) {
    return add.added(result);
  }

  /** Answers a request; the reply's body is encoded. */
  CompletionStage<Reply> answer(AdminRequest request) {
    if (request.is("GET", "livez")) {
      return completed(probe(probes.whyNotAlive()));
    }
    if (request.is("GET", "readyz")) {
      return completed(probe(probes.whyNotReady()));
    }
    if (services.etcd().isPresent()) {
      Optional<Reply> asEtcd = EtcdHttp.answer(request, probes);
      if (asEtcd.isPresent()) {
        return completed(asEtcd.get());
      }
    }
    return CompletableFuture.supplyAsync(() -> route(request), worker)
        .thenCompose(reply -> reply)
        .thenApplyAsync(Reply::encoded, worker);
  }

  private CompletionStage<Reply> route(AdminRequest request) {
    if (services.metrics().isPresent() && request.is("GET", "metrics")) {
      if (!services.openMetrics()) {
        requireManager(request.identity());
      }
      return completed(Reply.text(200, services.metrics().get().get()));
    }
    if (!services.management() || !request.path().get(0).equals("v1")) {
      throw notFound(request);
    }
    authorize(request);
    if (request.path().size() > 1 && request.path().get(1).equals("groups")) {
      return routeGroups(request);
    }
    if (request.is("GET", "v1", "node")) {
      return completed(Reply.json(200, nodeDocument()));
    }
    if (request.is("GET", "v1", "usage")) {
      long uptimeMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNanos);
      return completed(Reply.json(200, UsageDocument.of(node, uptimeMillis, groups.usage())));
    }
    if (request.is("PUT", "v1", "drain") || request.is("DELETE", "v1", "drain")) {
      groups.setDraining(request.method().equals("PUT"));
      return completed(Reply.json(200, nodeDocument()));
    }
    throw notFound(request);
  }

  private CompletionStage<Reply> routeGroups(AdminRequest request) {
    if (request.is("GET", "v1", "groups")) {
      long sequence = groups.feed().sequence();
      List<Documents.Group> all =
          groups.statuses().stream().map(status -> Documents.Group.of(status, true)).toList();
      return completed(Reply.json(200, new Documents.GroupList(sequence, all)));
    }
    if (request.is("PUT", "v1", "groups")) {
      return add.addMany(request);
    }
    if (request.is("GET", "v1", "groups", "*")) {
      return completed(Reply.json(200, lookup.document(request.groupId())));
    }
    if (request.is("PUT", "v1", "groups", "*")) {
      return add.addOne(request);
    }
    if (request.is("DELETE", "v1", "groups", "*")) {
      return remove(request);
    }
    if (request.is("POST", "v1", "groups", "*", "leader")) {
      return members.transfer(request);
    }
    if (request.is("POST", "v1", "groups", "*", "snapshot")) {
      return state.snapshot(request);
    }
    if (request.is("GET", "v1", "groups", "*", "backup")) {
      return state.backup(request);
    }
    if (request.is("POST", "v1", "groups", "*", "owner")) {
      return state.owner(request);
    }
    if (request.is("POST", "v1", "groups", "*", "survivor")) {
      return state.survivor(request);
    }
    if (request.is("POST", "v1", "groups", "*", "quota")) {
      return state.quota(request);
    }
    if (request.is("POST", "v1", "groups", "*", "clients")) {
      return clients.set(request);
    }
    if (request.is("POST", "v1", "groups", "*", "members")) {
      return members.change(request);
    }
    if (request.is("DELETE", "v1", "groups", "*", "members", "*")) {
      return members.remove(request);
    }
    throw notFound(request);
  }

  private CompletionStage<Reply> remove(AdminRequest request) {
    String uid = request.requiredParameter("uid");
    OptionalInt serverId =
        request
            .parameter("serverId")
            .map(text -> OptionalInt.of(AdminRequest.number("serverId", text)))
            .orElse(OptionalInt.empty());
    return groups.remove(request.groupId(), uid, serverId).thenApply(removed -> Reply.noContent());
  }

  private Documents.Node nodeDocument() {
    return new Documents.Node(
        node.self().nodeId(),
        node.name(),
        node.self().incarnation().toString(),
        node.bootNumber(),
        node.version(),
        node.address(),
        groups.highestGroupIdSeen(),
        groups.countHeld(),
        groups.countLeaders(),
        groups.draining(),
        groups.isLowOnSpace(),
        Documents.GROUP_FIELDS,
        Documents.RefusedPeer.of(groups.refusedNodes()));
  }

  private void authorize(AdminRequest request) {
    boolean open =
        services.localReadsOpen()
            && request.local()
            && request.method().equals("GET")
            && request.identity().mayManage();
    if (!open) {
      authorize(request.authorization(), request.identity());
    }
  }

  /**
   * Requires the token or an administrator's certificate. With TLS, the token is accepted only with
   * a client certificate.
   */
  void authorize(String authorization, Identity identity) {
    if (!services.management()) {
      throw new ProblemException(404, "no-such-call", "this node does not serve the admin API");
    }
    requireManager(identity);
    if (identity.isAdmin()) {
      return;
    }
    boolean allowed =
        authorization != null
            && authorization.startsWith(BEARER)
            && token.matches(authorization.substring(BEARER.length()).trim());
    if (!allowed) {
      throw new ProblemException(
          401,
          "unauthorized",
          services.localReadsOpen()
              ? "this server was started without a token, so it allows only GET requests from its own machine"
              : "send the cluster's token: 'Authorization: Bearer <token>'");
    }
  }

  private static void requireManager(Identity identity) {
    if (!identity.mayManage()) {
      throw new ProblemException(
          403,
          "forbidden",
          identity
              .whyNoClient()
              .orElse("client certificates of groups give no access to the node"));
    }
  }

  private static Reply probe(Optional<String> why) {
    return why.map(reason -> Reply.text(503, reason + "\n")).orElse(Reply.text(200, "ok\n"));
  }

  private static ProblemException notFound(AdminRequest request) {
    return new ProblemException(
        404,
        "no-such-call",
        "unknown route: %s /%s".formatted(request.method(), String.join("/", request.path())));
  }

  private static CompletionStage<Reply> completed(Reply reply) {
    return CompletableFuture.completedFuture(reply);
  }

  /** Maps a refusal to a problem document. */
  static Problem problemOf(RefusedException refused) {
    return Problem.of(409, refused.refusal().code(), refused.getMessage());
  }
}
