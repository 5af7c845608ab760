package io.multiraft.node.process;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.DiskSpaceMetrics;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Metrics of the process in which a node runs. Programs that embed a node and have a registry of
 * their own measure their process themselves.
 */
final class ProcessMetrics implements AutoCloseable {
  private static final Path STATUS = Path.of("/proc/self/status"); // only on Linux

  private final JvmGcMetrics garbageCollections = new JvmGcMetrics();

  ProcessMetrics(MeterRegistry registry, Path dataDirectory) {
    new JvmMemoryMetrics().bindTo(registry);
    new JvmThreadMetrics().bindTo(registry);
    garbageCollections.bindTo(registry);
    // Micrometer's names, which earlier releases used, beside those of the node
    new DiskSpaceMetrics(dataDirectory.toFile()).bindTo(registry);
    if (Files.isReadable(STATUS)) {
      // Prometheus' usual name, which `etcdctl check datascale` needs
      Gauge.builder("process.resident.memory", ProcessMetrics::residentBytes)
          .description("The memory that the process has resident")
          .baseUnit("bytes")
          .register(registry);
    }
  }

  private static double residentBytes() {
    try {
      return Files.readAllLines(STATUS, StandardCharsets.ISO_8859_1).stream()
          .filter(line -> line.startsWith("VmRSS:"))
          .mapToDouble(kibibytes -> 1024.0 * Long.parseLong(kibibytes.replaceAll("\\D", "")))
          .findFirst()
          .orElse(Double.NaN);
    } catch (IOException e) {
      return Double.NaN;
    }
  }

  @Override
  public void close() {
    garbageCollections.close();
  }
}
