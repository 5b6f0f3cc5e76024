package dev.viewstamped.internal.protocol.replica.port;

/**
 * Settings of checkpoints (§5.1), of the log's length and of the transfer of pages. The
 * first three should be the same at all members, so that they take their checkpoints at
 * the same op-numbers and can compare them. While they differ, less is compared.
 *
 * @param intervalOps entries after which a checkpoint is due: the paper's O
 * @param intervalBytes bytes of commands after which one is due before that
 * @param intervalNanos replicated time that passes at least between two
 * @param keptEntries entries kept beyond what the two latest checkpoints need
 * @param keptBytes memory that these may take
 * @param maxLogBytes memory that the whole log may take: when it has two thirds of that,
 * no checkpoint that is due is left out, and when it has all, no more commands are taken
 * while one is made
 * @param maxPageBytes bytes of pages in one message
 */
public record CheckpointOptions(int intervalOps, long intervalBytes, long intervalNanos, int keptEntries,
		long keptBytes, long maxLogBytes, int maxPageBytes) {

}
