package dev.viewstamped.internal.feature.event;

import java.util.concurrent.atomic.AtomicReferenceArray;

import dev.viewstamped.internal.service.execution.ChangeListener.Change;
import org.jspecify.annotations.Nullable;

/**
 * Bounded ring buffer of recent changes to replicated maps, from which listeners are fed.
 * A single writer adds changes and never blocks. Any number of readers each track their
 * own position, and can detect that a change was dropped. Positions are consecutive,
 * except that one position is skipped to mark each gap of unknown changes.
 */
final class ChangeRing {

	/**
	 * The maximum number of changes to retain after all local listeners have read them,
	 * unless clients may still request them.
	 */
	private static final int MOST_READ = 1 << 12;

	/**
	 * Changes that all listeners have read may use only an eighth of the byte limit,
	 * because they also hold their deserialized objects.
	 */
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
	 * @param size the maximum number of changes, which must be a power of two
	 * @param maxBytes the maximum total size of the keys and values; the latest change is
	 * always retained
	 */
	ChangeRing(int size, long maxBytes) {
		this.slots = new AtomicReferenceArray<>(size);
		this.maxBytes = maxBytes;
	}

	/**
	 * Add a change, dropping the oldest changes if the ring is full.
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
	 * Record how far all local listeners have read, so that those changes can be dropped.
	 * Otherwise the garbage collector would copy them repeatedly.
	 * @param position the first position that at least one listener has not yet read
	 */
	void read(long position) {
		this.read = position;
	}

	/**
	 * Set whether clients also read from the ring. Their positions are not known.
	 */
	void share(boolean withClients) {
		if (this.shared != withClients) {
			this.shared = withClients;
		}
	}

	/**
	 * Drop all changes and record a gap of unknown changes. Does nothing if nothing has
	 * changed since the previous restart.
	 * @param opNumber the op-number up to which anything may have changed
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
		// Advance before modifying the slot, so that readers can detect the drop
		this.begin = first + 1;
		this.slots.set(slot(first), null);
	}

	/**
	 * Return the change at a position before {@link #end()}.
	 * @return the change, or {@code null} if it was dropped or the position is before
	 * {@link #begin()}
	 */
	@Nullable ChangeRecord get(long position) {
		ChangeRecord found = this.slots.get(slot(position));
		return (position >= this.begin) ? found : null;
	}

	/**
	 * Return the position of the oldest retained change.
	 */
	long begin() {
		return this.begin;
	}

	/**
	 * Return the position at which the next change will be added.
	 */
	long end() {
		return this.end;
	}

	/**
	 * Return whether only a gap of unknown changes lies between the position and
	 * {@link #begin()}. If so, the reader did not miss anything by being slow.
	 */
	boolean isAtGap(long position) {
		return position == this.gap;
	}

	/**
	 * Return the op-number up to which changes were dropped. Call this after
	 * {@link #begin()}.
	 */
	long droppedNumber() {
		return this.droppedNumber;
	}

	/**
	 * Return the signal that is raised when there are changes to read.
	 */
	Signal news() {
		return this.news;
	}

	private int slot(long position) {
		return (int) position & (this.slots.length() - 1);
	}

}
