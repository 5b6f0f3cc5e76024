package dev.viewstamped.internal.protocol.replica.session;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import org.jspecify.annotations.Nullable;

/**
 * Immutable copy of one client's session and its cached replies, for a checkpoint.
 *
 * @param client the client ID
 * @param opened the viewstamp of the entry that opened the session
 * @param maxResultBytes the maximum size of a cached result
 * @param maxTotalBytes the size up to which its results may fill the client table
 * @param low the request number up to which the client has finished with all requests
 * @param lastOpNumber the op-number of the client's last entry
 * @param lastTimestampNanos the replicated time of that entry
 * @param ring the replies, in any order; must not be modified
 */
record SessionSnapshot(UUID client, Viewstamp opened, int maxResultBytes, long maxTotalBytes, long low,
		long lastOpNumber, long lastTimestampNanos, @Nullable CachedReply[] ring) {

	List<CachedReply> replies() {
		List<CachedReply> replies = new ArrayList<>();
		for (CachedReply reply : this.ring) {
			if (reply != null) {
				replies.add(reply);
			}
		}
		replies.sort(Comparator.comparingLong(CachedReply::requestNumber));
		return replies;
	}

}
