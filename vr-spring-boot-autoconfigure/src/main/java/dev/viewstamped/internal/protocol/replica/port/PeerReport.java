package dev.viewstamped.internal.protocol.replica.port;

import dev.viewstamped.internal.protocol.model.Build;

/**
 * Report on another member, as this replica sees it.
 *
 * @param memberId the member
 * @param lag ops that the member has not acknowledged; -1 if unknown, as it is anywhere
 * but at the primary
 * @param roundTripNanos time from a ping to its answer; -1 before the first answer
 * @param silentNanos time since the member was last heard; -1 if it never was
 * @param stopping whether it said last that its application is about to stop
 * @param clockAheadNanos how far its wall clock is ahead of those of a quorum, negative
 * if it is behind; 0 if that is little, or unknown
 * @param build what it runs, as it said last
 */
public record PeerReport(int memberId, long lag, long roundTripNanos, long silentNanos, boolean stopping,
		long clockAheadNanos, Build build) {

}
