/**
 * Support classes shared by a replica's transactions, slot moves and group directory.
 */
@NullMarked
package dev.viewstamped.internal.shard.member;

import org.jspecify.annotations.NullMarked;
