/**
 * The records of the log and their encoding. To add a kind of record, start with {@code
 * LifecycleRecord} or {@code HousekeepingRecord} and follow the compiler and {@code
 * EveryRecordTest}. State that must outlive its segment is written again by {@code
 * NodeState.toRecords} or {@code GroupLogState.toRecord}.
 */
package io.multiraft.node.log.record;
