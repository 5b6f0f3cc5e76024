package dev.viewstamped.internal.feature.event;

import java.util.concurrent.atomic.AtomicReferenceArray;

import dev.viewstamped.internal.service.execution.ChangeListener.Change;
import org.jspecify.annotations.Nullable;

/**
 * Bounded ring buffer of recent changes to replicated maps, from which listeners are fed.
 * One thread adds, and never waits; any number of others read, each at a position of its
 * own, and find out if what they wanted was dropped. Positions are numbers without gaps,
 * but for one wherever changes are unknown.
 */
final class ChangeRing {

	/** What all have read is kept for as long only, unless others may ask for it. */
	private static final int MOST_READ = 1 << 12;

	/** Changes that all have read also hold their deserialized objects. */
	private static final int MAX_BYTES_PER_READ_BYTES = 8;

	private final AtomicReferenceArray<@Nullable ChangeRecord> slots;

	private final long maxBytes;

	private final Signal news = new Signal();

	private volatile long begin;

	private volatile long end;

	private volatile long droppedNumber;

	private volatile long gap = -1;

	private volatile long read;

	private volatile boolean shared;

	private long bytes;

	/**
	 * Create an empty ring.
	 * @param size the largest number of changes, a power of two
	 * @param maxBytes how much their keys and values may have; the latest change is kept
	 * in any case
	 */
	ChangeRing(int size, long maxBytes) {
		this.slots = new AtomicReferenceArray<>(size);
		this.maxBytes = maxBytes;
	}

	/**
	 * Add a change, and drop the oldest ones if there is no room.
	 */
	void add(Change<?, ?> change) {
		long position = this.end;
		ChangeRecord added = new ChangeRecord(change);
		this.bytes += change.bytes();
		while (this.begin < position
				&& (this.bytes > this.maxBytes || position - this.begin == this.slots.length() || isFirstObsolete())) {
			dropFirst();
		}
		this.slots.set(slot(position), added);
		this.end = position + 1;
		this.news.raise();
	}

	/**
	 * Whoever is told of each change has read some. Kept, they would be copied by one
	 * garbage collection after the other.
	 * @param position the first one that somebody has yet to read
	 */
	void read(long position) {
		this.read = position;
	}

	/**
	 * Set whether clients read too, whose positions are not known.
	 */
	void share(boolean withClients) {
		if (this.shared != withClients) {
			this.shared = withClients;
		}
	}

	/**
	 * Drop all changes, as others are unknown. Nothing if there were none since the last
	 * time.
	 * @param opNumber position in the log up to which anything may have changed
	 */
	void restart(long opNumber) {
		if (this.begin == this.end && this.gap == this.end - 1 && this.droppedNumber == opNumber) {
			return;
		}
		while (this.begin < this.end) {
			dropFirst();
		}
		this.droppedNumber = opNumber;
		this.gap = this.end;
		this.begin = this.end + 1;
		this.end = this.begin;
		this.news.raise();
	}

	private boolean isFirstObsolete() {
		return !this.shared && (this.begin < this.read - MOST_READ
				|| (this.begin < this.read && this.bytes > this.maxBytes / MAX_BYTES_PER_READ_BYTES));
	}

	private void dropFirst() {
		long first = this.begin;
		ChangeRecord dropped = this.slots.get(slot(first));
		if (dropped != null) {
			this.bytes -= dropped.change().bytes();
			this.droppedNumber = dropped.change().opNumber();
		}
		// Before the slot has anything else
		this.begin = first + 1;
		this.slots.set(slot(first), null);
	}

	/**
	 * What is at a position before the {@link #end()}.
	 * @return the change; {@code null} if it was dropped, and whatever is before
	 * {@link #begin()}
	 */
	@Nullable ChangeRecord get(long position) {
		ChangeRecord found = this.slots.get(slot(position));
		return (position >= this.begin) ? found : null;
	}

	/**
	 * Position of the oldest change that is kept.
	 */
	long begin() {
		return this.begin;
	}

	/**
	 * Position of the next change.
	 */
	long end() {
		return this.end;
	}

	/**
	 * Whether only unknown changes are between a position and the {@link #begin()}: then
	 * nobody was too slow.
	 */
	boolean isAtGap(long position) {
		return position == this.gap;
	}

	/**
	 * Position in the log up to which changes were dropped. To be asked after
	 * {@link #begin()}.
	 */
	long droppedNumber() {
		return this.droppedNumber;
	}

	/**
	 * Raised when there is something to read.
	 */
	Signal news() {
		return this.news;
	}

	private int slot(long position) {
		return (int) position & (this.slots.length() - 1);
	}

}
