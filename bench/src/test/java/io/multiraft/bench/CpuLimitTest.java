package io.multiraft.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A plain directory stands in for the cgroups, which only root may change. */
class CpuLimitTest {
  @TempDir private Path cgroups;

  @Test
  void setsQuotaInVersion1() throws IOException {
    Files.createDirectory(cgroups.resolve("cpu"));

    CpuLimit.create(cgroups, "server", 0.25);

    assertThat(cgroups.resolve("cpu/server/cpu.cfs_quota_us")).hasContent("25000");
    assertThat(cgroups.resolve("cpu/server/cpu.cfs_period_us")).hasContent("100000");
  }

  @Test
  void setsQuotaInVersion2AlsoForCgroupOfInterruptedRun() throws IOException {
    Files.createFile(cgroups.resolve("cgroup.controllers"));
    CpuLimit.create(cgroups, "server", 0.25);

    CpuLimit.create(cgroups, "server", 1.5);

    assertThat(cgroups.resolve("server/cpu.max")).hasContent("150000 100000");
  }

  @Test
  void processJoinsTheCgroupAndKeepsItsArguments() throws Exception {
    Files.createDirectory(cgroups.resolve("cpu"));
    CpuLimit limit = CpuLimit.create(cgroups, "a server", 1);

    Process process =
        new ProcessBuilder(limit.around(List.of("printf", "%s|", "a b", "$0"))).start();

    assertThat(new String(process.getInputStream().readAllBytes(), UTF_8)).isEqualTo("a b|$0|");
    assertThat(cgroups.resolve("cpu/a server/cgroup.procs"))
        .hasContent(Long.toString(process.pid()));
  }

  @Test
  void saysWhatItNeeds() {
    assertThatThrownBy(() -> CpuLimit.create(cgroups, "server", 1))
        .hasMessageContaining("--server-cpus needs root and the cpu controller");
  }
}
