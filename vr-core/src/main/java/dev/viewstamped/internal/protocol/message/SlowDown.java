package dev.viewstamped.internal.protocol.message;

import org.jspecify.annotations.Nullable;

/**
 * A replica's request that the primary pace its commands, if the log after the checkpoint
 * that it has just fetched is gone. It repeats the request while it waits for another
 * checkpoint, and while it fetches that one. Not in the paper.
 *
 * @param header the fetching replica
 * @param neededOpNumber the first entry that the replica asks for, or {@code null} while
 * it fetches a checkpoint. A primary that has not truncated that entry keeps its pace.
 * @param attemptNanos how long it takes to wait for a checkpoint and to fetch it
 */
public record SlowDown(Header header, @Nullable Long neededOpNumber, long attemptNanos) implements PeerMessage {

	/** For how many view-change timeouts a request holds. */
	public static final int VALID_TIMEOUTS = 3;

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
