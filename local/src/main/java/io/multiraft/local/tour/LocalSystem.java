package io.multiraft.local.tour;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.multiraft.crds.ClusterRef;
import io.multiraft.local.binaries.Program;
import io.multiraft.local.control.ControlPlane;
import io.multiraft.local.control.FreePorts;
import io.multiraft.local.forward.GroupForwarders;
import io.multiraft.local.pods.HostsFile;
import io.multiraft.local.pods.LocalKubelet;
import io.multiraft.local.pods.NodeProgram;
import io.multiraft.local.pods.PodAddress;
import io.multiraft.local.process.Child;
import io.multiraft.local.process.Children;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * All parts of the local system: control plane, pods, operator, forwarders. They are started one by
 * one; {@link #close} may be called from any thread and stops those that were started.
 */
final class LocalSystem implements AutoCloseable {
  static final String NODE_IMAGE = "multiraft-node:local";

  private static final String CLUSTER_LABEL = "multiraft.io/cluster";

  /** For a quick start of many processes on one machine, at the expense of peak performance. */
  static final String JAVA_OPTIONS = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx256m";

  private static final long OPERATOR_GRACE_MILLIS = 10_000;

  private final Path repository;
  private final Path state;
  private final Children children;
  private final String operatorJavaOptions;
  private ControlPlane controlPlane;
  private KubernetesClient client;
  private LocalKubelet kubelet;
  private GroupForwarders forwarders;
  private Child operator;
  private int operatorPort;
  private volatile boolean closing;

  /**
   * @param repository the source tree with the built modules
   * @param state directory of this run
   */
  LocalSystem(Path repository, Path state, Children children, String operatorJavaOptions) {
    this.repository = repository;
    this.state = state;
    this.children = children;
    this.operatorJavaOptions = operatorJavaOptions;
  }

  /** Starts etcd, API server and controller manager. */
  void startControlPlane(Map<Program, Path> programs) throws IOException, InterruptedException {
    ControlPlane started =
        ControlPlane.start(
            new ControlPlane.Programs(
                List.of(programs.get(Program.ETCD).toString()),
                List.of(programs.get(Program.KUBE_API_SERVER).toString()),
                List.of(programs.get(Program.KUBE_CONTROLLER_MANAGER).toString())),
            state,
            children);
    synchronized (this) {
      controlPlane = started;
      client = started.client();
    }
  }

  /** Starts to run pods. */
  synchronized void startKubelet() throws IOException {
    NodeProgram program =
        new NodeProgram(
            NODE_IMAGE,
            List.of(repository.resolve("bin/multiraft-node").toString()),
            List.of(JAVA_OPTIONS));
    kubelet =
        new LocalKubelet(client, children, program, new HostsFile(state.resolve("hosts")), state);
  }

  /** Starts the operator as a process; after {@link #stopOperator}, with the same port. */
  synchronized void startOperator() throws IOException {
    if (operatorPort == 0) {
      operatorPort = FreePorts.find(1).get(0);
    }
    Map<String, String> environment = new TreeMap<>(System.getenv());
    environment.put("KUBECONFIG", controlPlane.kubeconfig().toString());
    environment.put("MULTIRAFT_NODE_IMAGE", NODE_IMAGE);
    environment.put("MULTIRAFT_HEALTH_PORT", Integer.toString(operatorPort));
    environment.put(
        "MULTIRAFT_BACKUP_VOLUME", Files.createDirectories(state.resolve("backups")).toString());
    environment.put("JAVA_TOOL_OPTIONS", operatorJavaOptions);
    operator =
        children.start(
            "multiraft-operator",
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-jar",
                operatorJar().toString()),
            environment,
            state.resolve("logs/operator.log"));
  }

  synchronized void stopOperator() {
    if (operator != null) {
      operator.stop(OPERATOR_GRACE_MILLIS);
    }
  }

  private Path operatorJar() throws IOException {
    Path target = repository.resolve("operator/target");
    if (Files.isDirectory(target)) {
      try (DirectoryStream<Path> jars =
          Files.newDirectoryStream(target, "multiraft-operator*.jar")) {
        for (Path jar : jars) {
          return jar;
        }
      }
    }
    throw new IOException("the operator is not built: no jar in " + target);
  }

  /** Starts to forward a local port to each group. */
  synchronized void startForwarders(Consumer<String> messages) {
    forwarders =
        new GroupForwarders(
            client,
            group -> {
              ClusterRef cluster = group.getSpec().clusterRef();
              String own = group.getMetadata().getNamespace();
              return readyNodes(
                  Objects.requireNonNullElse(cluster.namespace(), own), cluster.name());
            },
            messages);
  }

  /** Addresses of the ready nodes of a cluster. */
  List<InetSocketAddress> readyNodes(String namespace, String cluster) {
    return kubelet.readyAddresses(namespace, CLUSTER_LABEL, cluster).stream()
        .map(PodAddress::socketAddress)
        .toList();
  }

  /** Writes the client Secret of a group to {@link #clientFiles}. */
  ClientFiles writeClientFiles(String namespace, String secret, String group) throws IOException {
    return ClientFiles.write(
        client.secrets().inNamespace(namespace).withName(secret).get(), clientFiles(group));
  }

  /** The folder with the certificate files for clients of a group. */
  Path clientFiles(String group) {
    return state.resolve("clients").resolve(group);
  }

  KubernetesClient client() {
    return client;
  }

  ControlPlane controlPlane() {
    return controlPlane;
  }

  LocalKubelet kubelet() {
    return kubelet;
  }

  GroupForwarders forwarders() {
    return forwarders;
  }

  /** Port of the operator's health endpoints on 127.0.0.1. */
  int operatorPort() {
    return operatorPort;
  }

  /** Whether the system is being stopped, so that errors are expected. */
  boolean isClosing() {
    return closing;
  }

  /** An error message if a part has exited that should be running. */
  Optional<String> endedPart() {
    if (closing) {
      return Optional.empty();
    }
    if (operator != null && !operator.isAlive()) {
      return Optional.of("the operator exited; see " + operator.logFile());
    }
    return controlPlane.ended().stream().findFirst().map(name -> name + " exited");
  }

  /** Stops the operator, then the pods, then the control plane that they use. */
  @Override
  public synchronized void close() {
    if (closing) {
      return;
    }
    closing = true;
    if (forwarders != null) {
      forwarders.close();
    }
    stopOperator();
    if (kubelet != null) {
      kubelet.close();
    }
    if (client != null) {
      client.close();
    }
    if (controlPlane != null) {
      controlPlane.stop();
    }
    children.close();
  }
}
