package io.multiraft.bench;

import java.nio.file.Path;
import java.util.Optional;

/**
 * How every server of a run is started.
 *
 * @param javaOptions such as those that record a profile; mostly empty
 * @param cpus the cores that each may use, as under a pod's CPU limit; 0 for all
 * @param cgroups where the cgroups are mounted that enforce this
 * @param tls empty for plain text
 */
record ServerOptions(String javaOptions, double cpus, Path cgroups, Optional<Tls> tls) {

  ServerOptions(String javaOptions, double cpus, Optional<Tls> tls) {
    this(javaOptions, cpus, Path.of("/sys/fs/cgroup"), tls);
  }
}
