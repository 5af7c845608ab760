/**
 * The command {@code multiraft-node train}: a cluster in one process, under load, from which Java
 * writes an AOT cache.
 */
package io.multiraft.node.train;
