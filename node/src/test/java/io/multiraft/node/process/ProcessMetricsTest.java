package io.multiraft.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ProcessMetricsTest {
  @Test
  @EnabledOnOs(OS.LINUX)
  void showsResidentMemoryAsEtcdctlReadsIt(@TempDir Path data) {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    new ProcessMetrics(registry, data).close();

    String name = "process_resident_memory_bytes ";
    assertThat(registry.scrape().lines().filter(line -> line.startsWith(name)))
        .map(line -> Double.valueOf(line.substring(name.length())))
        .singleElement()
        .matches(bytes -> bytes > 10 << 20, "above 10 MiB");
  }
}
