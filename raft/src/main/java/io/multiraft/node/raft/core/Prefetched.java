package io.multiraft.node.raft.core;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a field whose object every write to its group uses. An event loop with many busy groups
 * loads these into the processor's caches together, which changes only its speed. It may keep an
 * object after the field has changed, so a group must have its working set forgotten when it
 * replaces one that holds much memory.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface Prefetched {
  /** Whether the object is also used to report that a write is durable, if its owner is. */
  boolean afterSync() default false;
}
