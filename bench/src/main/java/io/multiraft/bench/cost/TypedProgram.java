package io.multiraft.bench.cost;

import io.multiraft.Codec;
import io.multiraft.Command;
import io.multiraft.Query;
import io.multiraft.RaftGroup;
import io.multiraft.bench.load.Client;
import io.multiraft.bench.load.Registers;
import io.multiraft.node.GroupMember;
import io.multiraft.node.PortService;
import io.multiraft.node.RaftMember;
import io.multiraft.node.RaftNode;
import io.multiraft.node.StateMachineBuilder;
import io.multiraft.node.group.StateMachineFactory;
import java.io.DataInput;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * A program as in the embedding guide: a state machine of {@link StateMachineBuilder}, and requests
 * with {@code exactlyOnce}. Each request is made on a random node.
 */
final class TypedProgram implements Client {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Command<byte[], Void> PUT = Command.of(1, Codec.BYTES, Codec.NOTHING);
  private static final Query<byte[], byte[]> GET = Query.of(1, Codec.BYTES, Codec.BYTES);

  private final List<RaftNode> nodes = new ArrayList<>();

  /** By node, then by group. */
  private final List<List<RaftGroup>> members = new ArrayList<>();

  TypedProgram(Path directory, List<String> addresses, int groups, boolean quick)
      throws IOException {
    StateMachineFactory machines = machines(quick);
    List<RaftMember> all = RaftMember.listOf(addresses.toArray(String[]::new));
    List<List<CompletableFuture<GroupMember>>> added = new ArrayList<>();
    for (int id = 1; id <= addresses.size(); id++) {
      RaftNode node =
          RaftNode.builder(id, directory.resolve("data-" + id), addresses.get(id - 1))
              .plaintextPeers()
              .services(PortService.METRICS)
              .start();
      nodes.add(node);
      added.add(
          IntStream.rangeClosed(1, groups)
              .mapToObj(group -> node.addGroup(group, machines, all))
              .toList());
    }
    for (List<CompletableFuture<GroupMember>> ofNode : added) {
      members.add(ofNode.stream().map(member -> member.join().exactlyOnce(PATIENCE)).toList());
    }
  }

  private static StateMachineFactory machines(boolean quick) {
    StateMachineBuilder<Registers> builder =
        StateMachineBuilder.of(Registers::new)
            .onVoid(PUT, Registers::apply)
            .on(GET, TypedProgram::read)
            .snapshot(
                Codec.of(Registers::writeTo, TypedProgram::restore),
                Registers::copy,
                Registers::addAll);
    return (quick ? builder.quick() : builder).build();
  }

  private static byte[] read(Registers registers, byte[] key) {
    synchronized (registers) { // queries run side by side
      return registers.read(key);
    }
  }

  private static Registers restore(DataInput in) throws IOException {
    Registers registers = new Registers();
    registers.readFrom(in);
    return registers;
  }

  private RaftGroup anyMember(int group) {
    return members.get(ThreadLocalRandom.current().nextInt(members.size())).get(group);
  }

  @Override
  public void awaitLeader(int group) {
    get(group, new byte[0]).join();
  }

  @Override
  public void put(int group, byte[] key, byte[] value, Outcome outcome) {
    anyMember(group)
        .write(PUT, Registers.command(key, value))
        .whenComplete((nothing, failure) -> outcome.done(failure));
  }

  @Override
  public CompletableFuture<Stored> get(int group, byte[] key) {
    return anyMember(group).read(GET, key).thenApply(Registers::stored);
  }

  @Override
  public void close() {
    nodes.forEach(RaftNode::close);
  }
}
