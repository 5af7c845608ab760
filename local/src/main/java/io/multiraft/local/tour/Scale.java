package io.multiraft.local.tour;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.multiraft.local.binaries.Binaries;
import io.multiraft.local.process.Children;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command line of {@code bin/scale}. */
@Command(
    name = "scale",
    sortOptions = false,
    mixinStandardHelpOptions = true,
    description =
        "Measures the cost of many RaftGroups, with a real Kubernetes API server, the operator and"
            + " three nodes as processes.")
public final class Scale implements Callable<Integer> {
  private static final int EXIT_FAILED = 1;

  @Option(
      names = "--groups",
      defaultValue = "1000",
      description = "Number of groups. Default: ${DEFAULT-VALUE}")
  private int groups;

  @Option(names = "--services", description = "Gives each group a Service of its own.")
  private boolean services;

  @Option(
      names = "--idle-seconds",
      defaultValue = "30",
      description = "How long to measure the idle groups. Default: ${DEFAULT-VALUE}")
  private int idleSeconds;

  @Option(
      names = "--operator-mebibytes",
      defaultValue = "512",
      description =
          "Memory limit of the operator's container. Default: ${DEFAULT-VALUE}, as in the chart")
  private int operatorMebibytes;

  @Option(
      names = "--operator-options",
      defaultValue = "",
      description = "Additional JVM options for the operator, such as those of a profiler.")
  private String operatorOptions;

  @Option(names = "--repository", hidden = true, required = true)
  private Path repository;

  private final Console console = new Console(System.out);

  /** Exits with 0, with 1 if a step failed, or with 2 if the arguments are wrong. */
  public static void main(String[] arguments) {
    System.exit(new CommandLine(new Scale()).execute(arguments));
  }

  @Override
  public Integer call() throws InterruptedException {
    Path directory = repository.resolve("target/scale").toAbsolutePath().normalize();
    try (StateDirectory state = StateDirectory.lock(directory)) {
      Children children = new Children(state.run());
      state.clear();
      System.setProperty("multiraft.local.log", directory.resolve("logs/scale.log").toString());
      LocalSystem system =
          new LocalSystem(repository, state.path(), children, operatorJavaOptions());
      Runtime.getRuntime().addShutdownHook(new Thread(system::close, "stopping"));
      try {
        system.startControlPlane(
            new Binaries(System.getenv(), repository.resolve("local/kube"), console::detail)
                .obtain());
        system.startKubelet();
        Tour tour = new Tour(system, console, repository.resolve("examples"));
        tour.installResources();
        tour.startOperator();
        String cluster = tour.makeCluster();
        new ScaleMeasurement(system, children, console, cluster, services)
            .measure(groups, Duration.ofSeconds(idleSeconds));
        return 0;
      } finally {
        system.close();
      }
    } catch (StepFailed | IOException | KubernetesClientException e) {
      console.step("FAILED: " + e.getMessage());
      console.plain("Logs: " + directory.resolve("logs"));
      return EXIT_FAILED;
    }
  }

  /** The options of the operator's image, for a container with this memory limit. */
  private String operatorJavaOptions() {
    return "-XX:MaxRAM=%dm -XX:MaxRAMPercentage=60 -XX:+ExitOnOutOfMemoryError -XX:TieredStopAtLevel=1 %s"
        .formatted(operatorMebibytes, operatorOptions);
  }
}
