package dev.viewstamped.internal.protocol.replica.port;

/**
 * Settings for checkpoints (§5.1), log retention and page transfer. The first three
 * should be the same on all members, so that they take checkpoints at the same op-numbers
 * and can compare them. While the settings differ, fewer checkpoints are compared.
 *
 * @param intervalOps the number of entries after which a checkpoint is due (O in the
 * paper)
 * @param intervalBytes the number of command bytes after which a checkpoint is due early
 * @param intervalNanos the minimum replicated time between two checkpoints
 * @param retainedEntries the number of entries to retain beyond those that the two latest
 * checkpoints need
 * @param retainedBytes the maximum memory for those extra entries
 * @param maxLogBytes the maximum memory for the whole log. From two thirds of this limit,
 * no due checkpoint is skipped. At the limit, commands are refused while a checkpoint is
 * being taken. A witness that keeps only the log drops committed entries at this limit.
 * @param maxPageBytes the maximum number of page bytes in one message
 */
public record CheckpointOptions(int intervalOps, long intervalBytes, long intervalNanos, int retainedEntries,
		long retainedBytes, long maxLogBytes, int maxPageBytes) {

}
