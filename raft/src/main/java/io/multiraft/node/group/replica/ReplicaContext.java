package io.multiraft.node.group.replica;

import io.multiraft.node.group.ChangeFeed;
import io.multiraft.node.group.StateMachineFactory;
import io.multiraft.node.group.loop.WorkerPools;
import io.multiraft.node.group.snapshot.SnapshotResources;
import io.multiraft.node.log.NodeLog;
import io.multiraft.node.raft.NodeRef;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Shared by all replicas of a node.
 *
 * @param self this node
 * @param stateMachines creates the state machines
 * @param limits timeouts and limits of each group
 * @param log the node's log
 * @param nodes the other nodes
 * @param pools run what would block an event loop
 * @param snapshots resources shared by all snapshots
 * @param tailReads shared by all rewrites of log tails
 * @param heldBackBytes pending in all groups that wait for their {@link CommitWindow}
 * @param feed publishes status changes
 * @param events counts what happens to all replicas
 */
public record ReplicaContext(
    NodeRef self,
    StateMachineFactory stateMachines,
    ReplicaLimits limits,
    NodeLog log,
    Peers nodes,
    WorkerPools pools,
    SnapshotResources snapshots,
    TailReads tailReads,
    AtomicLong heldBackBytes,
    ChangeFeed feed,
    ReplicaEvents events) {}
