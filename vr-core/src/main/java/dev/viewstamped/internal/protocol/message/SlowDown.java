package dev.viewstamped.internal.protocol.message;

/**
 * A replica's request that the primary pace its commands, because the log after the last
 * checkpoint that it fetched was gone by the time it had that checkpoint. It repeats the
 * request while it fetches another. Not in the paper.
 *
 * @param header the fetching replica
 * @param fetchNanos how long fetching a checkpoint takes
 */
public record SlowDown(Header header, long fetchNanos) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
