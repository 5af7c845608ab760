package io.multiraft.local.forward;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.multiraft.crds.RaftGroup;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/** Keeps a forwarder for each existing RaftGroup. */
public final class GroupForwarders implements AutoCloseable {
  private static final int FIRST_PORT = 23_790;
  private static final int LAST_PORT = 25_789;

  private final EventLoopGroup loops =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final Map<String, GroupForwarder> forwarders = new TreeMap<>();
  private final Function<RaftGroup, List<InetSocketAddress>> nodes;
  private final Consumer<String> messages;
  private final PortRange ports;
  private final SharedIndexInformer<RaftGroup> groups;

  /**
   * @param nodes returns the ready nodes of a group's cluster
   * @param messages for the user: the port of each group, and that ports have run out
   */
  public GroupForwarders(
      KubernetesClient client,
      Function<RaftGroup, List<InetSocketAddress>> nodes,
      Consumer<String> messages) {
    this.nodes = nodes;
    this.messages = messages;
    this.ports = new PortRange(FIRST_PORT, LAST_PORT, messages);
    this.groups = client.resources(RaftGroup.class).inAnyNamespace().inform(new Groups());
  }

  /** The port of a group, if it has one yet. */
  public OptionalInt port(String namespace, String name) {
    synchronized (forwarders) {
      GroupForwarder forwarder = forwarders.get(namespace + "/" + name);
      return forwarder == null
          ? OptionalInt.empty()
          : OptionalInt.of(forwarder.address().getPort());
    }
  }

  @Override
  public void close() {
    groups.close();
    synchronized (forwarders) {
      forwarders.values().forEach(GroupForwarder::close);
      forwarders.clear();
    }
    loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }

  private static String key(RaftGroup group) {
    return group.getMetadata().getNamespace() + "/" + group.getMetadata().getName();
  }

  private void open(RaftGroup group) {
    synchronized (forwarders) {
      if (forwarders.containsKey(key(group))) {
        return;
      }
      Optional<GroupForwarder> opened = ports.bind(port -> listen(group, port));
      if (opened.isPresent()) {
        forwarders.put(key(group), opened.get());
        messages.accept(
            "group %s serves etcd clients on 127.0.0.1:%d"
                .formatted(key(group), opened.get().address().getPort()));
      }
    }
  }

  private GroupForwarder listen(RaftGroup group, int port) throws IOException {
    String authority = group.getMetadata().getName() + "." + group.getMetadata().getNamespace();
    return new GroupForwarder(
        loops, new InetSocketAddress("127.0.0.1", port), authority, () -> nodes.apply(group));
  }

  private void close(RaftGroup group) {
    synchronized (forwarders) {
      GroupForwarder forwarder = forwarders.remove(key(group));
      if (forwarder != null) {
        ports.release(forwarder.address().getPort());
        forwarder.close();
      }
    }
  }

  private final class Groups implements ResourceEventHandler<RaftGroup> {
    @Override
    public void onAdd(RaftGroup group) {
      open(group);
    }

    @Override
    public void onUpdate(RaftGroup was, RaftGroup group) {
      open(group);
    }

    @Override
    public void onDelete(RaftGroup group, boolean unknown) {
      close(group);
    }
  }
}
