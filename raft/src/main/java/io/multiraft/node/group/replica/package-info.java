/**
 * One replica of a group, driven by its event loop. {@code Replica} connects the parts, {@code
 * ReplicaRequests} receives requests, {@code ReadyHandler} carries out what the Raft core decides.
 * Once the log has made entries durable, {@code Replica.durable} tells the core, and {@code
 * MessageSender} sends the acknowledgements that waited for it. The client gets its answer in
 * {@code ProposalQueue.applied}.
 */
package io.multiraft.node.group.replica;
