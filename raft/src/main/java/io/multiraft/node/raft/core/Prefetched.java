package io.multiraft.node.raft.core;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a field whose object every write to its group uses. An event loop with many busy groups
 * loads these into the processor's caches together, which changes only its speed. It may keep an
 * object after the field has changed, so mark no field whose former values hold much memory.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface Prefetched {}
