/** How long a node takes to get the snapshots of all its groups. */
package io.multiraft.bench.catchup;
