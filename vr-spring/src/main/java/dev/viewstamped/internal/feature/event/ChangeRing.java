package dev.viewstamped.internal.feature.event;

import java.util.concurrent.atomic.AtomicReferenceArray;

import dev.viewstamped.EventsMissed;
import dev.viewstamped.internal.handler.execution.ChangeListener.Change;
import org.jspecify.annotations.Nullable;

/**
 * Bounded ring buffer of one group's recent changes to replicated maps, from which
 * listeners are fed. A single writer adds changes and never blocks. Any number of readers
 * each track their own position, and can detect that a change was dropped. Positions are
 * consecutive, except that one position is skipped to mark each gap of unknown changes.
 */
final class ChangeRing {

	/**
	 * The maximum number of changes to retain after all local listeners have read them,
	 * unless clients may still request them.
	 */
	private static final int MAX_RETAINED_AFTER_READ = 1 << 12;

	/**
	 * Changes that all listeners have read are dropped once the ring exceeds its byte
	 * limit divided by this. They retain deserialized objects, which the limit omits.
	 */
	private static final int READ_BYTES_DIVISOR = 8;

	private final AtomicReferenceArray<@Nullable ChangeRecord> slots;

	private final int group;

	private volatile long maxBytes;

	private final Signal signal;

	private volatile @Nullable EventsMissed lastMove;

	private volatile long start;

	private volatile long end;

	private volatile long droppedNumber;

	private volatile long gap = -1;

	private volatile long readUpTo;

	private volatile boolean shared;

	private long bytes;

	/**
	 * Create an empty ring.
	 * @param group the number of the group
	 * @param signal raised when there is something to read
	 * @param size the maximum number of changes, which must be a power of two
	 * @param maxBytes the maximum total size of the keys and values; the latest change is
	 * always retained
	 */
	ChangeRing(int group, Signal signal, int size, long maxBytes) {
		this.group = group;
		this.signal = signal;
		this.slots = new AtomicReferenceArray<>(size);
		this.maxBytes = maxBytes;
	}

	int group() {
		return this.group;
	}

	void setMaxBytes(long maxBytes) {
		this.maxBytes = maxBytes;
	}

	/**
	 * Record that slots have moved from this ring's group to another, so that listeners
	 * are told to reload. They may have seen the two groups' changes out of order.
	 * @param opNumber the op-number up to which this group may have changed those slots
	 */
	void slotsMovedAway(long opNumber) {
		this.lastMove = new EventsMissed(opNumber, this.group);
		this.signal.raise();
	}

	/**
	 * Return the event for the latest {@link #slotsMovedAway slot move}, which is a new
	 * object for each move. Read it before {@link #end()}, so that all changes that
	 * precede the move are delivered before the event.
	 */
	@Nullable EventsMissed lastMove() {
		return this.lastMove;
	}

	/**
	 * Add a change, dropping the oldest changes if the ring is full.
	 */
	void add(Change<?, ?> change) {
		long position = this.end;
		ChangeRecord added = new ChangeRecord(change);
		this.bytes += added.bytes();
		while (this.start < position
				&& (this.bytes > this.maxBytes || position - this.start == this.slots.length() || isFirstObsolete())) {
			dropFirst();
		}
		this.slots.setRelease(slot(position), added);
		this.end = position + 1;
		this.signal.raise();
	}

	/**
	 * Record how far all local listeners have read, so that those changes can be dropped
	 * early. Keeping them alive would make garbage collections more expensive.
	 * @param position the first position that at least one listener has not yet read
	 */
	void readUpTo(long position) {
		this.readUpTo = position;
	}

	/**
	 * Set whether remote processes also read from the ring. If so, changes are kept after
	 * the local listeners have read them.
	 */
	void setShared(boolean withClients) {
		if (this.shared != withClients) {
			this.shared = withClients;
		}
	}

	/**
	 * Empty the ring and record a gap, which tells readers that they have missed changes.
	 * Does nothing if the ring already holds only a gap for this op-number.
	 * @param opNumber the op-number up to which anything may have changed
	 */
	void restart(long opNumber) {
		if (this.start == this.end && this.gap == this.end - 1 && this.droppedNumber == opNumber) {
			return;
		}
		while (this.start < this.end) {
			dropFirst();
		}
		this.droppedNumber = opNumber;
		this.gap = this.end;
		this.start = this.end + 1;
		this.end = this.start;
		this.signal.raise();
	}

	private boolean isFirstObsolete() {
		return !this.shared && (this.start < this.readUpTo - MAX_RETAINED_AFTER_READ
				|| (this.start < this.readUpTo && this.bytes > this.maxBytes / READ_BYTES_DIVISOR));
	}

	private void dropFirst() {
		long first = this.start;
		ChangeRecord dropped = this.slots.get(slot(first));
		if (dropped != null) {
			this.bytes -= dropped.bytes();
			this.droppedNumber = dropped.change().opNumber();
		}
		// Advance the start before clearing the array element, so that a concurrent
		// reader can tell that the change was dropped
		this.start = first + 1;
		this.slots.setRelease(slot(first), null);
	}

	/**
	 * Return the change at a position before {@link #end()}.
	 * @return the change, or {@code null} if it was dropped or the position is before
	 * {@link #start()}
	 */
	@Nullable ChangeRecord get(long position) {
		ChangeRecord found = this.slots.get(slot(position));
		return (position >= this.start) ? found : null;
	}

	/**
	 * Return the position of the oldest retained change.
	 */
	long start() {
		return this.start;
	}

	/**
	 * Return the position at which the next change will be added.
	 */
	long end() {
		return this.end;
	}

	/**
	 * Return whether a reader at this position has missed changes because of a
	 * {@link #restart}, whether or not it is slow.
	 */
	boolean isAtGap(long position) {
		return position <= this.gap;
	}

	/**
	 * Return the op-number up to which changes were dropped. Read {@link #start()} first,
	 * so that the result covers every change before that position.
	 */
	long droppedNumber() {
		return this.droppedNumber;
	}

	private int slot(long position) {
		return (int) position & (this.slots.length() - 1);
	}

}
