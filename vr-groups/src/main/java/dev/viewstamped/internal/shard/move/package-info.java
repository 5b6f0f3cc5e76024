/**
 * Moves slots from one shard to another.
 */
@NullMarked
package dev.viewstamped.internal.shard.move;

import org.jspecify.annotations.NullMarked;
