package io.multiraft.operator.it;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.multiraft.operator.admin.AddGroupRequest;
import io.multiraft.operator.admin.AdminApi;
import io.multiraft.operator.admin.AdminException;
import io.multiraft.operator.admin.ClientsRequest;
import io.multiraft.operator.admin.GroupResult;
import io.multiraft.operator.admin.LogEnd;
import io.multiraft.operator.admin.MemberChange;
import io.multiraft.operator.admin.NodeAddress;
import io.multiraft.operator.admin.NodeDocument;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Counts an operator's changing calls, to the API server and to nodes alike, and kills it at one of
 * them: from then on no changing call leaves. Killed before the answer, the call never arrives;
 * killed after, it takes effect and its answer is lost.
 */
final class Faults implements Interceptor {
  private static final Set<String> CHANGING = Set.of("POST", "PUT", "PATCH", "DELETE");

  /** A header that tells, when the answer comes, which call it answers. */
  private static final String NUMBER = "X-Test-Call";

  private final Predicate<String> isLast;
  private final Supplier<Faults> next;
  private int killAt;
  private final boolean afterTheAnswer;
  private final List<String> calls = new ArrayList<>();
  private final List<String> forbidden = new ArrayList<>();
  private volatile boolean dead;
  private Map<String, CompletableFuture<Void>> held = Map.of();
  private final AtomicReference<Runnable> beforeNextCall = new AtomicReference<>();

  /**
   * @param killAt number of the call to die at, from 1; 0 never
   */
  Faults(int killAt, boolean afterTheAnswer) {
    this(killAt, call -> false, afterTheAnswer, Faults::none);
  }

  private Faults(
      int killAt, Predicate<String> isLast, boolean afterTheAnswer, Supplier<Faults> next) {
    this.killAt = killAt;
    this.isLast = isLast;
    this.afterTheAnswer = afterTheAnswer;
    this.next = next;
  }

  /** The first call that begins with these words takes effect, and its answer is lost. */
  static Faults answerLost(String call) {
    AtomicBoolean seen = new AtomicBoolean();
    return new Faults(0, any -> any.startsWith(call) && !seen.getAndSet(true), true, Faults::none);
  }

  /**
   * Kills one operator after the other, each at its first call of a kind at which none died yet.
   *
   * @param kinds gets the kinds of these calls
   */
  static Faults atEachKind(Set<String> kinds) {
    return new Faults(
        0, call -> kinds.add(kind(call)), kinds.size() % 2 == 1, () -> atEachKind(kinds));
  }

  /** The call without the namespace and the address of the node. */
  private static String kind(String call) {
    return call.replaceAll("/test-\\d+/|[0-9.:]+$", " ");
  }

  /** Requests to the API server whose path ends like this wait until they are released. */
  static Faults holding(String path, CompletableFuture<Void> released) {
    Faults faults = none();
    faults.held = Map.of(path, released);
    return faults;
  }

  static Faults none() {
    return new Faults(0, false);
  }

  /** What the operator meets that takes over. */
  Faults next() {
    return next.get();
  }

  /** Runs once on the operator's thread, before its next changing call to the API server. */
  void beforeNextCall(Runnable action) {
    beforeNextCall.set(action);
  }

  boolean isDead() {
    return dead;
  }

  /** What was called, in order. */
  synchronized List<String> calls() {
    return List.copyOf(calls);
  }

  /** What the API server refused because the operator has no right to it. */
  synchronized List<String> forbidden() {
    return List.copyOf(forbidden);
  }

  private synchronized void refused(HttpRequest request) {
    forbidden.add(request.method() + " " + request.uri());
  }

  private synchronized int leaving(String what) {
    if (dead) {
      throw new IllegalStateException("the operator is dead");
    }
    calls.add(what);
    int number = calls.size();
    boolean last = isLast.test(what);
    // It must not slip out while an earlier one waits for its answer: it may never be made again.
    boolean diesAtOnce = last && killAt != 0;
    if (last) {
      killAt = number;
    }
    if (diesAtOnce || (number == killAt && !afterTheAnswer)) {
      dead = true;
      throw new IllegalStateException("the operator dies before call " + number + ": " + what);
    }
    return number;
  }

  private synchronized void answered(int number) {
    if (number == killAt) {
      dead = true;
      throw new IllegalStateException("the operator dies after call " + number);
    }
  }

  @Override
  public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
    held.forEach(
        (path, released) -> {
          if (request.uri().getPath().endsWith(path)) {
            released.join();
          }
        });
    if (CHANGING.contains(request.method())) {
      Optional.ofNullable(beforeNextCall.getAndSet(null)).ifPresent(Runnable::run);
      int number = leaving(request.method() + " " + request.uri().getPath());
      builder.setHeader(NUMBER, Integer.toString(number));
    }
  }

  @Override
  public void after(
      HttpRequest request,
      HttpResponse<?> response,
      AsyncBody.Consumer<List<ByteBuffer>> consumer) {
    if (response.code() == HttpURLConnection.HTTP_FORBIDDEN) {
      refused(request);
    }
    String number = request.header(NUMBER);
    if (number != null) {
      answered(Integer.parseInt(number));
    }
  }

  /** The same for calls to nodes. */
  AdminApi around(AdminApi real) {
    return new AdminApi() {
      @Override
      public CompletableFuture<NodeDocument> node(NodeAddress address, String token) {
        return real.node(address, token);
      }

      @Override
      public CompletableFuture<List<GroupResult>> addGroups(
          NodeAddress address, String token, List<AddGroupRequest> groups) {
        return counted("node PUT " + address, () -> real.addGroups(address, token, groups));
      }

      @Override
      public CompletableFuture<Void> deleteGroup(
          NodeAddress address, String token, int groupId, String uid) {
        return counted(
            "node DELETE " + address, () -> real.deleteGroup(address, token, groupId, uid));
      }

      @Override
      public CompletableFuture<Void> putGroup(
          NodeAddress address, String token, AddGroupRequest group) {
        return counted("node join " + address, () -> real.putGroup(address, token, group));
      }

      @Override
      public CompletableFuture<Void> changeMembers(
          NodeAddress address, String token, int groupId, MemberChange change) {
        return counted(
            "node " + change.change() + " " + address,
            () -> real.changeMembers(address, token, groupId, change));
      }

      @Override
      public CompletableFuture<Void> changeOwner(
          NodeAddress address, String token, int groupId, String expectedUid, String uid) {
        return counted(
            "node owner " + address,
            () -> real.changeOwner(address, token, groupId, expectedUid, uid));
      }

      @Override
      public CompletableFuture<Void> setQuota(
          NodeAddress address, String token, int groupId, String uid, long quotaBytes) {
        return counted(
            "node quota " + address, () -> real.setQuota(address, token, groupId, uid, quotaBytes));
      }

      @Override
      public CompletableFuture<Void> setClients(
          NodeAddress address, String token, int groupId, ClientsRequest clients) {
        return counted(
            "node clients " + address, () -> real.setClients(address, token, groupId, clients));
      }

      @Override
      public CompletableFuture<Void> transferLeader(
          NodeAddress address, String token, int groupId, String uid, int serverId) {
        return counted(
            "node transfer " + address,
            () -> real.transferLeader(address, token, groupId, uid, serverId));
      }

      @Override
      public CompletableFuture<Boolean> isRemoved(NodeAddress address, String token, int groupId) {
        return real.isRemoved(address, token, groupId);
      }

      @Override
      public CompletableFuture<LogEnd> logEnd(NodeAddress address, String token, int groupId) {
        return real.logEnd(address, token, groupId);
      }

      @Override
      public CompletableFuture<Void> recoverFrom(
          NodeAddress address,
          String token,
          int groupId,
          String uid,
          int serverId,
          long configurationIndex) {
        return counted(
            "node survive " + address,
            () -> real.recoverFrom(address, token, groupId, uid, serverId, configurationIndex));
      }

      @Override
      public CompletableFuture<Void> removeMember(
          NodeAddress address,
          String token,
          int groupId,
          int serverId,
          String uid,
          long configurationIndex) {
        return counted(
            "node remove " + address,
            () -> real.removeMember(address, token, groupId, serverId, uid, configurationIndex));
      }

      @Override
      public CompletableFuture<Void> deleteReplica(
          NodeAddress address, String token, int groupId, String uid, int serverId) {
        return counted(
            "node clean " + address,
            () -> real.deleteReplica(address, token, groupId, uid, serverId));
      }

      @Override
      public CompletableFuture<NodeDocument> drain(NodeAddress address, String token, boolean on) {
        return counted("node drain " + on + " " + address, () -> real.drain(address, token, on));
      }

      @Override
      public CompletableFuture<OpenBackup> backup(
          NodeAddress address, String token, int groupId, String uid) {
        return real.backup(address, token, groupId, uid);
      }

      @Override
      public CompletableFuture<Void> restore(
          NodeAddress address, String token, AddGroupRequest group, InputStream backup) {
        return counted(
            "node restore " + address, () -> real.restore(address, token, group, backup));
      }

      @Override
      public WatchCall watch(
          NodeAddress address, String token, OptionalLong since, Consumer<String> lines) {
        return real.watch(address, token, since, lines);
      }
    };
  }

  private <T> CompletableFuture<T> counted(String what, Supplier<CompletableFuture<T>> call) {
    try {
      int number = leaving(what);
      return call.get()
          .thenApply(
              result -> {
                answered(number);
                return result;
              });
    } catch (IllegalStateException e) {
      return CompletableFuture.failedFuture(new AdminException.Passing(e.getMessage(), e, false));
    }
  }
}
