package io.multiraft.operator.cluster.objects;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraintBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.multiraft.crds.ClusterTls;
import io.multiraft.operator.cluster.model.ClusterSettings;
import io.multiraft.operator.kubernetes.Names;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the StatefulSet of a cluster's nodes.
 *
 * <p>Every field that the API server would default is written out, and nothing here depends on the
 * operator's own version: the same settings give the same pod template in every release, so that an
 * upgrade of the operator restarts no node. A golden test holds the template.
 */
public final class NodeStatefulSet {
  private static final String RETAIN = "Retain";
  private static final long USER = 65_532L;
  private static final String DATA_DIRECTORY = "/var/lib/multiraft";
  private static final String TOKEN_DIRECTORY = "/etc/multiraft/token";
  private static final String TLS_DIRECTORY = "/etc/multiraft/tls";
  private static final int OWNER_AND_GROUP_READ = 0440;
  private static final long TERMINATION_GRACE_SECONDS = 30L;
  private static final int SHUTDOWN_TIMEOUT_MILLIS = 20_000;

  /** Recovery of a large log may take long; ten minutes, then the node is started again. */
  private static final int STARTUP_PROBES = 300;

  /** The replicas that the operator has set, which scaling by hand does not change. */
  private static final String NODES_ANNOTATION = "multiraft.io/nodes";

  private NodeStatefulSet() {}

  /**
   * The whole StatefulSet. Whoever deletes it or scales it by hand loses no volume: what becomes of
   * them is up to the RaftCluster.
   */
  public static StatefulSet build(ClusterSettings settings) {
    return new StatefulSetBuilder()
        .withMetadata(settings.metadata(settings.name()))
        .withNewSpec()
        .withReplicas(settings.replicas())
        .withServiceName(settings.nodesServiceName())
        .withPodManagementPolicy("Parallel")
        .withMinReadySeconds(0)
        .withRevisionHistoryLimit(10)
        .withNewUpdateStrategy()
        .withType("OnDelete")
        .endUpdateStrategy()
        .withNewPersistentVolumeClaimRetentionPolicy()
        .withWhenDeleted(RETAIN)
        .withWhenScaled(RETAIN)
        .endPersistentVolumeClaimRetentionPolicy()
        .withNewSelector()
        .withMatchLabels(Names.selector(settings.name()))
        .endSelector()
        .withTemplate(template(settings))
        .withVolumeClaimTemplates(claim(settings))
        .endSpec()
        .build();
  }

  /** Notes its replicas for {@link #nodes}. */
  static void noteReplicas(StatefulSet set) {
    set.getMetadata()
        .getAnnotations()
        .put(NODES_ANNOTATION, set.getSpec().getReplicas().toString());
  }

  /** How many nodes it has. Those that somebody has scaled away by hand may still have members. */
  public static int nodes(StatefulSet set) {
    String noted = set.getMetadata().getAnnotations().getOrDefault(NODES_ANNOTATION, "");
    return Math.max(
        Optional.ofNullable(set.getSpec().getReplicas()).orElse(0),
        noted.matches("[0-9]{1,4}") ? Integer.parseInt(noted) : 0);
  }

  /** What its nodes run. */
  public static String image(StatefulSet set) {
    return set.getSpec().getTemplate().getSpec().getContainers().get(0).getImage();
  }

  /** Whether CPU or memory is set aside for its nodes, or limited. */
  public static boolean hasResources(StatefulSet set) {
    ResourceRequirements resources =
        set.getSpec().getTemplate().getSpec().getContainers().get(0).getResources();
    return resources != null
        && !(resources.getRequests().isEmpty() && resources.getLimits().isEmpty());
  }

  /** The pod template alone. */
  static PodTemplateSpec template(ClusterSettings settings) {
    return new PodTemplateSpecBuilder()
        .withNewMetadata()
        .withLabels(Names.labels(settings.name()))
        .endMetadata()
        .withNewSpec()
        .withServiceAccountName(settings.name())
        .withServiceAccount(settings.name())
        .withAutomountServiceAccountToken(false)
        .withEnableServiceLinks(false)
        .withRestartPolicy("Always")
        .withDnsPolicy("ClusterFirst")
        .withSchedulerName("default-scheduler")
        .withTerminationGracePeriodSeconds(TERMINATION_GRACE_SECONDS)
        .withNewSecurityContext()
        .withRunAsNonRoot(true)
        .withRunAsUser(USER)
        .withRunAsGroup(USER)
        .withFsGroup(USER)
        .withFsGroupChangePolicy("OnRootMismatch")
        .withNewSeccompProfile()
        .withType("RuntimeDefault")
        .endSeccompProfile()
        .endSecurityContext()
        .withTopologySpreadConstraints(
            spread(settings, "topology.kubernetes.io/zone"),
            spread(settings, "kubernetes.io/hostname"))
        .withContainers(container(settings))
        .withVolumes(volumes(settings))
        .endSpec()
        .build();
  }

  private static TopologySpreadConstraint spread(ClusterSettings settings, String topologyKey) {
    return new TopologySpreadConstraintBuilder()
        .withMaxSkew(1)
        .withTopologyKey(topologyKey)
        .withWhenUnsatisfiable("ScheduleAnyway")
        .withNewLabelSelector()
        .withMatchLabels(Names.selector(settings.name()))
        .endLabelSelector()
        .build();
  }

  private static Container container(ClusterSettings settings) {
    return new ContainerBuilder()
        .withName(Names.CONTAINER)
        .withImage(settings.node().image())
        .withImagePullPolicy("IfNotPresent")
        .withTerminationMessagePath("/dev/termination-log")
        .withTerminationMessagePolicy("FallbackToLogsOnError")
        .addNewPort()
        .withName(Names.PORT_NAME)
        .withContainerPort(settings.node().port())
        .withProtocol("TCP")
        .endPort()
        .withEnv(environment(settings))
        .withResources(settings.node().resources())
        .withNewSecurityContext()
        .withAllowPrivilegeEscalation(false)
        .withPrivileged(false)
        .withReadOnlyRootFilesystem(true)
        .withNewCapabilities()
        .withDrop("ALL")
        .endCapabilities()
        .endSecurityContext()
        .withStartupProbe(probe("/livez", settings.node().port(), 2, 5, STARTUP_PROBES))
        .withLivenessProbe(probe("/livez", settings.node().port(), 10, 5, 3))
        .withReadinessProbe(probe("/readyz", settings.node().port(), 2, 2, 2))
        .withVolumeMounts(mounts(settings))
        .build();
  }

  private static List<VolumeMount> mounts(ClusterSettings settings) {
    List<VolumeMount> mounts =
        new ArrayList<>(
            List.of(
                mount(Names.DATA_VOLUME, DATA_DIRECTORY, false),
                mount("token", TOKEN_DIRECTORY, true),
                mount("tmp", "/tmp", false)));
    if (hasTls(settings)) {
      mounts.add(mount("tls", TLS_DIRECTORY, true));
    }
    return mounts;
  }

  private static boolean hasTls(ClusterSettings settings) {
    return settings.tls().mode() != ClusterTls.Mode.Disabled;
  }

  /** The probes stay plain HTTP: nodes with TLS answer those, and nothing else, without it. */
  private static List<EnvVar> security(ClusterSettings settings) {
    if (!hasTls(settings)) {
      return List.of(value("MULTIRAFT_PLAINTEXT_PEERS", "true"));
    }
    String own = settings.tls().mode() == ClusterTls.Mode.Operator ? "$(POD_NAME)" : "tls";
    return List.of(
        value("MULTIRAFT_CLUSTER_NAME", settings.name() + "." + settings.namespace()),
        value("MULTIRAFT_TLS_CA", TLS_DIRECTORY + "/ca.crt"),
        value("MULTIRAFT_TLS_CERT", TLS_DIRECTORY + "/" + own + ".crt"),
        value("MULTIRAFT_TLS_KEY", TLS_DIRECTORY + "/" + own + ".key"),
        // Prometheus has no certificate of each cluster.
        value("MULTIRAFT_OPEN_METRICS", "true"));
  }

  private static List<EnvVar> environment(ClusterSettings settings) {
    String advertised =
        "$(POD_NAME)."
            + settings.nodesServiceName()
            + "."
            + settings.namespace()
            + ".svc:"
            + settings.node().port();
    List<EnvVar> variables = new ArrayList<>();
    Collections.addAll(
        variables,
        field("POD_NAME", "metadata.name"),
        field("MULTIRAFT_NAME", "metadata.name"),
        field("MULTIRAFT_ORDINAL", "metadata.labels['" + Names.POD_INDEX_LABEL + "']"),
        value("MULTIRAFT_DATA", DATA_DIRECTORY),
        value("MULTIRAFT_LISTEN", "0.0.0.0:" + settings.node().port()),
        value("MULTIRAFT_ADVERTISE", advertised),
        value("MULTIRAFT_TOKEN_FILE", TOKEN_DIRECTORY + "/" + Names.TOKEN_KEY),
        value("MULTIRAFT_CLUSTER_NAMESPACE", settings.namespace()));
    variables.addAll(security(settings));
    Collections.addAll(
        variables,
        // Who forwards a port to the pod arrives from there, and may say which group it is for.
        value("MULTIRAFT_PROXY_TRUSTED", "127.0.0.0/8"),
        value(
            "MULTIRAFT_ELECTION_TIMEOUT_MILLIS",
            Integer.toString(settings.node().electionTimeoutMillis())),
        value("MULTIRAFT_HEARTBEAT_MILLIS", Integer.toString(settings.node().heartbeatMillis())),
        value("MULTIRAFT_SHUTDOWN_TIMEOUT_MILLIS", Integer.toString(SHUTDOWN_TIMEOUT_MILLIS)));
    return variables;
  }

  private static EnvVar value(String name, String value) {
    return new EnvVarBuilder().withName(name).withValue(value).build();
  }

  private static EnvVar field(String name, String path) {
    return new EnvVarBuilder()
        .withName(name)
        .withNewValueFrom()
        .withNewFieldRef()
        .withApiVersion("v1")
        .withFieldPath(path)
        .endFieldRef()
        .endValueFrom()
        .build();
  }

  private static VolumeMount mount(String volume, String path, boolean readOnly) {
    return new VolumeMountBuilder()
        .withName(volume)
        .withMountPath(path)
        .withReadOnly(readOnly ? Boolean.TRUE : null)
        .build();
  }

  private static Probe probe(
      String path, int port, int periodSeconds, int timeoutSeconds, int failureThreshold) {
    return new ProbeBuilder()
        .withNewHttpGet()
        .withPath(path)
        .withNewPort(port)
        .withScheme("HTTP")
        .endHttpGet()
        .withPeriodSeconds(periodSeconds)
        .withTimeoutSeconds(timeoutSeconds)
        .withFailureThreshold(failureThreshold)
        .withSuccessThreshold(1)
        .build();
  }

  private static List<Volume> volumes(ClusterSettings settings) {
    List<Volume> volumes = new ArrayList<>();
    volumes.add(secretVolume("token", settings.tokenSecretName()));
    volumes.add(temporaryVolume());
    if (hasTls(settings)) {
      volumes.add(secretVolume("tls", settings.tlsSecretName()));
    }
    return volumes;
  }

  private static Volume secretVolume(String name, String secret) {
    return new VolumeBuilder()
        .withName(name)
        .withNewSecret()
        .withSecretName(secret)
        .withDefaultMode(OWNER_AND_GROUP_READ)
        .endSecret()
        .build();
  }

  private static Volume temporaryVolume() {
    return new VolumeBuilder()
        .withName("tmp")
        .withNewEmptyDir()
        .withSizeLimit(new Quantity("64Mi"))
        .endEmptyDir()
        .build();
  }

  private static PersistentVolumeClaim claim(ClusterSettings settings) {
    return new PersistentVolumeClaimBuilder()
        .withNewMetadata()
        .withName(Names.DATA_VOLUME)
        .withLabels(Names.selector(settings.name()))
        .endMetadata()
        .withNewSpec()
        .withAccessModes("ReadWriteOnce")
        .withVolumeMode("Filesystem")
        .withStorageClassName(settings.storage().className())
        .withNewResources()
        .withRequests(Map.of("storage", new Quantity(settings.storage().size())))
        .endResources()
        .endSpec()
        .build();
  }
}
