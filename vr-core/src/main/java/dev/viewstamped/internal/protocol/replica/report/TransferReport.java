package dev.viewstamped.internal.protocol.replica.report;

/**
 * Report on the progress of fetching a checkpoint from another member.
 *
 * @param opNumber the last op-number that the checkpoint covers
 * @param source the ID of the member that serves the pages
 * @param progress the estimated fraction of the checkpoint that is available locally,
 * from 0 to 1
 * @param bytes the number of page bytes received
 * @param pages the number of pages, or parts of large pages, received
 */
public record TransferReport(long opNumber, int source, double progress, long bytes, long pages) {

}
