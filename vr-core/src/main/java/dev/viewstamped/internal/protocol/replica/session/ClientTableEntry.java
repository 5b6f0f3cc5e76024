package dev.viewstamped.internal.protocol.replica.session;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Objects;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.Reply.Outcome;
import dev.viewstamped.internal.protocol.model.Entry;
import org.jspecify.annotations.Nullable;

/**
 * One client's entry in a replica's client table. Caches the replies that the client has
 * not acknowledged, so that retries can be answered.
 */
public final class ClientTableEntry {

	private static final int INITIAL_SLOTS = 8;

	private final UUID client;

	private final Viewstamp opened;

	private final int maxResultBytes;

	private final long maxTotalBytes;

	/**
	 * A ring buffer whose length is a power of two. The reply to request n is in slot n
	 * modulo the length.
	 */
	private @Nullable CachedReply[] replies = new @Nullable CachedReply[INITIAL_SLOTS];

	private long low;

	private long lastOpNumber;

	private long lastTimestampNanos;

	private long replyBytes;

	/** Whether {@link #replies} is shared with a snapshot, and is copied on write. */
	private boolean shared;

	ClientTableEntry(SessionSnapshot snapshot) {
		this.client = snapshot.client();
		this.opened = snapshot.opened();
		this.maxResultBytes = snapshot.maxResultBytes();
		this.maxTotalBytes = snapshot.maxTotalBytes();
		this.low = snapshot.low();
		this.lastOpNumber = snapshot.lastOpNumber();
		this.lastTimestampNanos = snapshot.lastTimestampNanos();
		snapshot.replies().forEach(this::store);
	}

	ClientTableEntry(Entry register, SessionLimits limits) {
		this.client = register.client();
		this.opened = register.viewstamp();
		this.maxResultBytes = limits.maxResultBytes();
		this.maxTotalBytes = limits.maxTotalBytes();
		touch(register);
	}

	public UUID client() {
		return this.client;
	}

	public long session() {
		return this.opened.opNumber();
	}

	public Viewstamp opened() {
		return this.opened;
	}

	int maxResultBytes() {
		return this.maxResultBytes;
	}

	long maxTotalBytes() {
		return this.maxTotalBytes;
	}

	public long lastOpNumber() {
		return this.lastOpNumber;
	}

	public long lastTimestampNanos() {
		return this.lastTimestampNanos;
	}

	/**
	 * Return the highest number of a request that has been executed or finished.
	 */
	public long lastRequestNumber() {
		return Arrays.stream(this.replies)
			.filter(Objects::nonNull)
			.mapToLong(CachedReply::requestNumber)
			.max()
			.orElse(this.low);
	}

	public long replyBytes() {
		return this.replyBytes;
	}

	/**
	 * Return a snapshot of the session. The replies are copied on write.
	 */
	SessionSnapshot snapshot() {
		this.shared = true;
		return new SessionSnapshot(this.client, this.opened, this.maxResultBytes, this.maxTotalBytes, this.low,
				this.lastOpNumber, this.lastTimestampNanos, this.replies);
	}

	void touch(Entry entry) {
		this.lastOpNumber = entry.opNumber();
		this.lastTimestampNanos = entry.timestampNanos();
	}

	/**
	 * Return whether the client has finished with the request.
	 */
	public boolean isFinished(long requestNumber) {
		return requestNumber <= this.low;
	}

	/**
	 * Return whether a request lies beyond the given window of in-flight requests, in
	 * which case the primary refuses it.
	 */
	public boolean isBeyondWindow(int window, long requestNumber, long acknowledged) {
		return requestNumber - Math.max(this.low, acknowledged) > window;
	}

	public @Nullable CachedReply find(long requestNumber) {
		CachedReply reply = this.replies[slot(requestNumber)];
		return (reply != null && reply.requestNumber() == requestNumber) ? reply : null;
	}

	/**
	 * Discard the replies up to the given request number.
	 * @return the number of bytes freed
	 */
	long acknowledge(long acknowledged) {
		if (acknowledged <= this.low) {
			return 0;
		}
		copyIfShared();
		long freed = 0;
		// Loop over a count, because request numbers can reach Long.MAX_VALUE and a loop
		// over them could overflow
		long count = Math.min(acknowledged - this.low, this.replies.length);
		for (long i = 1; i <= count; i++) {
			long n = this.low + i;
			CachedReply reply = find(n);
			if (reply != null) {
				freed += reply.result().length;
				this.replies[slot(n)] = null;
			}
		}
		this.low = acknowledged;
		this.replyBytes -= freed;
		return freed;
	}

	void store(CachedReply reply) {
		while (reply.requestNumber() - this.low > this.replies.length) {
			grow();
		}
		copyIfShared();
		this.replies[slot(reply.requestNumber())] = reply;
		this.replyBytes += reply.result().length;
	}

	/**
	 * Discard the largest result, or the oldest of several. The reply remains, so that
	 * the request is still not executed again.
	 * @return the number of bytes freed
	 */
	long discardLargestResult() {
		CachedReply largest = Arrays.stream(this.replies)
			.filter(Objects::nonNull)
			.min(Comparator.comparingInt((CachedReply reply) -> -reply.result().length)
				.thenComparingLong(CachedReply::requestNumber))
			.orElseThrow();
		store(new CachedReply(largest.requestNumber(), largest.viewstamp(), Outcome.RESULT_DISCARDED, new byte[0]));
		this.replyBytes -= largest.result().length;
		return largest.result().length;
	}

	private void copyIfShared() {
		if (this.shared) {
			this.replies = this.replies.clone();
			this.shared = false;
		}
	}

	private void grow() {
		this.shared = false;
		@Nullable CachedReply[] before = this.replies;
		this.replies = new @Nullable CachedReply[before.length * 2];
		for (CachedReply reply : before) {
			if (reply != null) {
				this.replies[slot(reply.requestNumber())] = reply;
			}
		}
	}

	private int slot(long requestNumber) {
		return (int) (requestNumber & (this.replies.length - 1));
	}

}
