package dev.viewstamped.internal.handler.execution;

import org.jspecify.annotations.Nullable;

/**
 * A committed change to a replicated map entry, serialized for client-only applications.
 *
 * @param map the name of the map
 * @param opNumber the log position of the command
 * @param key the key
 * @param before the old value, or {@code null} if there was none
 * @param after the new value, or {@code null} if the entry was removed
 */
public record EncodedChange(String map, long opNumber, byte[] key, byte @Nullable [] before, byte @Nullable [] after) {

}
