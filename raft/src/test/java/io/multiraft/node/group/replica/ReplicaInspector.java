package io.multiraft.node.group.replica;

import io.multiraft.node.RaftServer;
import io.multiraft.node.group.loop.AsyncSemaphore;
import io.multiraft.node.group.loop.Inbox;
import io.multiraft.node.group.loop.ReplicaHandle;
import io.multiraft.node.log.GroupLog;
import io.multiraft.node.log.PinnedSegment;
import io.multiraft.node.log.snapshot.SnapshotStore;
import io.multiraft.node.port.shared.RaftCaller;
import io.multiraft.node.port.shared.Responder;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Gives tests access to private state of replicas. */
public final class ReplicaInspector {
  private static final VarHandle GROUP;
  private static final VarHandle CORE;
  private static final VarHandle CONTEXT;
  private static final VarHandle OLDEST_READ_OFFSET;
  private static final VarHandle WORKING_SET;
  private static final VarHandle OBJECTS;

  static {
    try {
      MethodHandles.Lookup server =
          MethodHandles.privateLookupIn(LocalRaftServer.class, MethodHandles.lookup());
      GROUP = server.findVarHandle(LocalRaftServer.class, "group", ReplicaHandle.class);
      MethodHandles.Lookup inside =
          MethodHandles.privateLookupIn(Replica.class, MethodHandles.lookup());
      CORE = inside.findVarHandle(Replica.class, "core", RaftCore.class);
      CONTEXT = server.findVarHandle(LocalRaftServer.class, "context", ReplicaContext.class);
      OLDEST_READ_OFFSET =
          MethodHandles.privateLookupIn(GroupLog.class, MethodHandles.lookup())
              .findVarHandle(GroupLog.class, "oldestReadOffset", long.class);
      Class<?> workingSet = Inbox.class.getDeclaredField("workingSet").getType();
      OBJECTS =
          MethodHandles.privateLookupIn(workingSet, MethodHandles.lookup())
              .findVarHandle(workingSet, "objects", Object[].class);
      WORKING_SET =
          MethodHandles.privateLookupIn(Inbox.class, MethodHandles.lookup())
              .findVarHandle(Inbox.class, "workingSet", workingSet);
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  private ReplicaInspector() {}

  private static Replica group(RaftServer member) {
    return (Replica) GROUP.get((LocalRaftServer) member);
  }

  /** The member's core; to be looked at only. */
  public static RaftCore core(RaftServer member) {
    return (RaftCore) CORE.get(group(member));
  }

  /** What the member's event loop prefetches; empty if it does not. */
  public static List<Object> workingSet(RaftServer member) {
    Object set = WORKING_SET.get(group(member).inbox());
    return set == null ? List.of() : List.of((Object[]) OBJECTS.get(set));
  }

  /** Whether clients may use the member's group. */
  public static boolean takesClients(RaftServer member) {
    return group(member).clientAccess().get().orElseThrow().takesClients();
  }

  /** What the member's node has refused. */
  public static RefusedProposals refused(RaftServer member) {
    return ((ReplicaContext) CONTEXT.get((LocalRaftServer) member)).events().refused();
  }

  /** What the leaders of the member's node hold back for the sake of other groups. */
  public static long heldBackBytes(RaftServer member) {
    return ((ReplicaContext) CONTEXT.get((LocalRaftServer) member)).heldBackBytes().get();
  }

  /** The snapshots of the member's node. */
  public static SnapshotStore snapshots(RaftServer member) {
    return ((ReplicaContext) CONTEXT.get((LocalRaftServer) member)).snapshots().store();
  }

  /** How many more snapshots the member's node may send now. */
  public static int freeSendPermits(RaftServer member) {
    AsyncSemaphore sending =
        ((ReplicaContext) CONTEXT.get((LocalRaftServer) member)).snapshots().sending();
    int free = 0;
    while (sending.tryAcquire(AsyncSemaphore.SHARES)) {
      free++;
    }
    IntStream.range(0, free).forEach(each -> sending.release());
    return free;
  }

  /** Why the member has failed, empty while it runs. */
  public static Optional<?> failure(RaftServer member) {
    return group(member).lifecycle().failure();
  }

  /** The member's log; to be looked at only. */
  public static GroupLog log(RaftServer member) {
    return (GroupLog) group(member).log();
  }

  /** The node's log has grown too large because of this member, and no snapshot has helped. */
  public static void unpinSegment(RaftServer member) {
    group(member)
        .unpinSegment(
            new PinnedSegment(1, log(member).lastIndex(), 1, PinnedSegment.Remedy.REWRITE));
  }

  /** The node's log has grown too large because of this member's entries up to this one. */
  public static void unpinSegment(RaftServer member, long lastIndex) {
    group(member).unpinSegment(new PinnedSegment(1, lastIndex, 1, PinnedSegment.Remedy.SNAPSHOT));
  }

  /** The same will soon be the case. */
  public static void askForEarlySnapshot(RaftServer member, long lastIndex) {
    group(member)
        .unpinSegment(new PinnedSegment(1, lastIndex, 1, PinnedSegment.Remedy.EARLY_SNAPSHOT));
  }

  /** From where on in the node's log everything is that this member reads; 0 for its start. */
  public static long oldestReadOffset(RaftServer member) {
    return (long) OLDEST_READ_OFFSET.getVolatile(log(member));
  }

  /** Ends what has lasted too long at this time; whether the member still waits for something. */
  public static boolean expire(RaftServer member, long nowNanos) {
    return group(member).expire(nowNanos);
  }

  /** The member gets a request as if it had come over the wire. */
  public static void request(
      RaftServer member, RequestFrame request, RaftCaller caller, Responder responder) {
    group(member).requests().onRequest(request, caller, responder);
  }

  /** The same; completes with the response. */
  public static CompletableFuture<ResponseFrame> request(
      RaftServer member, RequestFrame request, RaftCaller caller) {
    CompletableFuture<ResponseFrame> response = new CompletableFuture<>();
    request(member, request, caller, new Answer(response));
    return response;
  }

  private record Answer(CompletableFuture<ResponseFrame> to) implements Responder {
    @Override
    public void respond(ResponseFrame response) {
      to.complete(response);
    }

    @Override
    public void drop() {
      to.completeExceptionally(new AssertionError("not answered"));
    }
  }
}
