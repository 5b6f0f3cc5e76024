/**
 * Transactions across shards, after Oki and Liskov (1988).
 */
@NullMarked
package dev.viewstamped.internal.shard.transaction;

import org.jspecify.annotations.NullMarked;
