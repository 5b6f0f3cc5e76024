package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

/**
 * What a replica has written at its latest confirmed check of the arbiter.
 *
 * @param token identifies the group's line in that arbiter
 * @param stamp a fresh value, which exceeds all that the line has held before
 */
public record ArbiterCheck(UUID token, long stamp) {
}
