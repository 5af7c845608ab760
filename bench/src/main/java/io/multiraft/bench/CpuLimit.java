package io.multiraft.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A cgroup that limits the CPU time of a process as Kubernetes limits that of a container. */
final class CpuLimit implements AutoCloseable {
  /** The kernel's shortest quota is a millisecond. */
  static final double MIN_CPUS = 0.01;

  private static final long PERIOD_MICROS = 100_000;

  private final Path cgroup;

  private CpuLimit(Path cgroup) {
    this.cgroup = cgroup;
  }

  /** Creates the cgroup, or takes the one that an interrupted run has left. */
  static CpuLimit create(Path cgroups, String name, double cpus) throws IOException {
    boolean isVersion2 = Files.exists(cgroups.resolve("cgroup.controllers"));
    Path cgroup = (isVersion2 ? cgroups : cgroups.resolve("cpu")).resolve(name);
    long quotaMicros = Math.round(cpus * PERIOD_MICROS);
    try {
      if (!Files.isDirectory(cgroup)) {
        Files.createDirectory(cgroup);
      }
      if (isVersion2) {
        Files.writeString(cgroup.resolve("cpu.max"), quotaMicros + " " + PERIOD_MICROS);
      } else {
        Files.writeString(cgroup.resolve("cpu.cfs_period_us"), Long.toString(PERIOD_MICROS));
        Files.writeString(cgroup.resolve("cpu.cfs_quota_us"), Long.toString(quotaMicros));
      }
    } catch (IOException e) {
      throw new IOException("--server-cpus needs root and the cpu controller of cgroups: " + e, e);
    }
    return new CpuLimit(cgroup);
  }

  /** Returns a command that runs this one in the cgroup from its start on, with the same pid. */
  List<String> around(List<String> command) {
    String procs = cgroup.resolve("cgroup.procs").toString();
    List<String> limited =
        new ArrayList<>(List.of("sh", "-c", "echo $$ > \"$0\" && exec \"$@\"", procs));
    limited.addAll(command);
    return limited;
  }

  /** Deletes the cgroup; its process must have ended. */
  @Override
  public void close() throws IOException {
    Files.deleteIfExists(cgroup);
  }
}
