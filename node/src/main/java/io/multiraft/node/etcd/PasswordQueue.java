package io.multiraft.node.etcd;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.multiraft.node.etcd.transport.FairExecutor;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * The passwords that wait to be checked or hashed. Logins take turns with new passwords, and those
 * of different groups with each other. Thread-safe.
 */
final class PasswordQueue {
  static final int MAX_LOGINS = 10_000;
  static final int MAX_LOGINS_PER_GROUP = MAX_LOGINS / 2;

  /** Different ones, so that guesses at one user delay the others only for a few seconds. */
  static final int MAX_PASSWORDS_PER_USER = 50;

  /** Few enough that all are hashed before their requests time out. */
  static final int MAX_NEW_PASSWORDS_PER_THREAD = 50;

  /**
   * A password to check.
   *
   * @param hash of the user's password
   * @param digest of the given one, so that the time of a comparison tells nothing about it
   */
  record Login(int groupId, ByteString hash, ByteString digest) {}

  private static final class Check {
    final CompletableFuture<Boolean> result = new CompletableFuture<>();
    int logins;
  }

  private final class Group {
    final Executor turns = new FairExecutor(loginTurns, threadCount);
    final Map<ByteString, Map<Login, Check>> checksByHash = new HashMap<>();
    int logins;
  }

  private final int threadCount;
  private final Executor loginTurns;
  private final Executor newPasswordTurns;
  private final Map<Integer, Group> groups = new HashMap<>();
  private int logins;
  private int newPasswords;

  PasswordQueue(Executor threads, int threadCount) {
    this.threadCount = threadCount;
    this.loginTurns = new FairExecutor(threads, threadCount);
    this.newPasswordTurns = new FairExecutor(threads, threadCount);
  }

  /** Hashes a new password in its turn, or fails with the status for the client. */
  synchronized CompletableFuture<ByteString> hash(Supplier<ByteString> work) {
    if (newPasswords == threadCount * MAX_NEW_PASSWORDS_PER_THREAD) {
      return refusal();
    }
    newPasswords++;
    return CompletableFuture.supplyAsync(work, newPasswordTurns)
        .whenComplete((hash, failure) -> hashed());
  }

  private synchronized void hashed() {
    newPasswords--;
  }

  /**
   * Checks a password in its turn, or fails with the status for the client. Equal logins share one
   * check and its future, as when all replicas of a program start. Not at a limit: a refusal would
   * then tell at no cost that a guess is wrong.
   */
  synchronized CompletableFuture<Boolean> check(Login login, Supplier<Boolean> work) {
    if (isFull(login)) {
      return refusal();
    }
    Group group = groups.computeIfAbsent(login.groupId(), id -> new Group());
    Check check =
        group
            .checksByHash
            .computeIfAbsent(login.hash(), hash -> new HashMap<>())
            .computeIfAbsent(login, first -> new Check());
    logins++;
    group.logins++;
    if (++check.logins == 1) {
      check.result.completeAsync(() -> runCheck(login, work), group.turns);
    }
    return check.result;
  }

  private boolean isFull(Login login) {
    Group group = groups.get(login.groupId());
    return logins == MAX_LOGINS
        || (group != null
            && (group.logins == MAX_LOGINS_PER_GROUP
                || group.checksByHash.getOrDefault(login.hash(), Map.of()).size()
                    == MAX_PASSWORDS_PER_USER));
  }

  private boolean runCheck(Login login, Supplier<Boolean> work) {
    try {
      return work.get();
    } finally {
      remove(login);
    }
  }

  private synchronized void remove(Login login) {
    Group group = groups.get(login.groupId());
    Map<Login, Check> checks = group.checksByHash.get(login.hash());
    int ended = checks.remove(login).logins;
    logins -= ended;
    group.logins -= ended;
    if (checks.isEmpty()) {
      group.checksByHash.remove(login.hash());
    }
    if (group.logins == 0) {
      groups.remove(login.groupId());
    }
  }

  /** With RESOURCE_EXHAUSTED, etcd's Go client ends the watches that it logs in for. */
  private static <T> CompletableFuture<T> refusal() {
    return CompletableFuture.failedFuture(
        Status.UNAVAILABLE
            .withDescription("too many passwords are being checked; try again later")
            .asRuntimeException());
  }
}
