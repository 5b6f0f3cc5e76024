package dev.viewstamped.internal.protocol.model;

/**
 * The point at which a group that is restored from a backup starts. Every founding member
 * builds the same first checkpoint from these values and from its own copy of the backup.
 *
 * @param backup the checkpoint in the backup
 * @param opNumber the op-number of the founding checkpoint
 * @param timestampNanos its replicated time, in nanoseconds since the Unix epoch
 */
public record Founding(CheckpointId backup, long opNumber, long timestampNanos) {

}
