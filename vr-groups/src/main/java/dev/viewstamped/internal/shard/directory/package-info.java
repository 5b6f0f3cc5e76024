/**
 * Maintains the list of shards.
 */
@NullMarked
package dev.viewstamped.internal.shard.directory;

import org.jspecify.annotations.NullMarked;
