/**
 * Runs the transactions and slot moves of {@code internal.shard} on real connections and
 * threads. {@link dev.viewstamped.internal.partitioning.Partitioning} is the entry point.
 */
@NullMarked
package dev.viewstamped.internal.partitioning;

import org.jspecify.annotations.NullMarked;
