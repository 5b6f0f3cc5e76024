/**
 * What the transactions, moves and directory of one replica share.
 */
@NullMarked
package dev.viewstamped.internal.shard.member;

import org.jspecify.annotations.NullMarked;
