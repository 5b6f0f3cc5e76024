package dev.viewstamped.internal.service.execution;

import org.jspecify.annotations.Nullable;

/**
 * A committed change to a replicated map entry, serialized for client-only applications.
 *
 * @param map name of the map
 * @param opNumber position of the command in the log
 * @param key the key
 * @param before the value before, {@code null} if there was none
 * @param after the value after, {@code null} if it was removed
 */
public record EncodedChange(String map, long opNumber, byte[] key, byte @Nullable [] before, byte @Nullable [] after) {

}
