/**
 * The state that shards store about each other, and the messages that they exchange.
 */
@NullMarked
package dev.viewstamped.internal.shard.model;

import org.jspecify.annotations.NullMarked;
