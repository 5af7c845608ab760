package io.multiraft.bench;

/**
 * How every server of a run is started.
 *
 * @param javaOptions such as those that record a profile; mostly empty
 * @param cpus the cores that each may use, as under a pod's CPU limit; 0 for all
 */
record ServerOptions(String javaOptions, double cpus) {}
