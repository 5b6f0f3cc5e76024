/**
 * Finds the shards that own the partitions of a call, and sends it there.
 */
@NullMarked
package dev.viewstamped.internal.shard.routing;

import org.jspecify.annotations.NullMarked;
