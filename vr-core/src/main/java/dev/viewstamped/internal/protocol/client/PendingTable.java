package dev.viewstamped.internal.protocol.client;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import dev.viewstamped.CommandRejectedException;
import org.jspecify.annotations.Nullable;

/**
 * A client's table of outstanding requests, which retransmits them and fails those that
 * time out. Pending request numbers lie close together, so the entries are stored in a
 * ring indexed by number, without boxing or hashing.
 *
 * @param <T> the type of the entries
 */
class PendingTable<T extends PendingOperation<?>> {

	private static final int INITIAL_CAPACITY = 64;

	private final int maxPending;

	private final Routing routing;

	private final Backoff backoff;

	private @Nullable PendingOperation<?>[] slots = new PendingOperation<?>[INITIAL_CAPACITY];

	private int size;

	private long lastNumber;

	PendingTable(int maxPending, Routing routing, Backoff backoff) {
		this.maxPending = maxPending;
		this.routing = routing;
		this.backoff = backoff;
	}

	int size() {
		return this.size;
	}

	@Nullable T get(long number) {
		T pending = at(number);
		return (pending != null && pending.number() == number) ? pending : null;
	}

	/**
	 * Assign the next free number to an entry and send it.
	 * @param pending the entry, which fails immediately if the table is full
	 */
	void submit(T pending, long now) {
		if (this.size >= this.maxPending + reserve(pending)) {
			pending.completion()
				.failed(new CommandRejectedException("The client is busy: " + this.size
						+ " requests are already pending, which is the limit. The request was not sent. Try again later",
						true));
			return;
		}
		ensureCapacity(this.size + 1);
		long number = this.lastNumber + 1;
		while (at(number) != null) {
			number++;
		}
		pending.number(number);
		put(pending);
		transmit(pending, now);
	}

	/**
	 * Return by how many entries the table may exceed its size limit to admit the given
	 * request.
	 */
	int reserve(T pending) {
		return 0;
	}

	/**
	 * Grow the ring to at least twice the given number of entries.
	 */
	void ensureCapacity(int entries) {
		int capacity = this.slots.length;
		while (capacity < 2L * entries) {
			capacity <<= 1;
		}
		if (capacity > this.slots.length) {
			// No collisions are possible: numbers that differ in their low bits still
			// differ under a wider mask
			@Nullable PendingOperation<?>[] old = this.slots;
			this.slots = new PendingOperation<?>[capacity];
			for (PendingOperation<?> pending : old) {
				if (pending != null) {
					this.slots[(int) pending.number() & (capacity - 1)] = pending;
				}
			}
		}
	}

	void put(T pending) {
		int slot = (int) pending.number() & (this.slots.length - 1);
		if (this.slots[slot] != null) {
			throw new IllegalStateException("The slot for request " + pending.number() + " is already in use");
		}
		this.slots[slot] = pending;
		this.size++;
		this.lastNumber = pending.number();
	}

	void remove(T pending) {
		int slot = (int) pending.number() & (this.slots.length - 1);
		if (this.slots[slot] == pending) {
			this.slots[slot] = null;
			this.size--;
		}
	}

	boolean transmit(T pending, long now) {
		return pending.transmit(this.routing, this.backoff, now);
	}

	/**
	 * Fail the entries that are past their deadline, and retransmit those that are due
	 * for a retry.
	 */
	void tick(long now) {
		List<T> expired = new ArrayList<>(0);
		forEach((pending) -> {
			if (pending.isExpired(now)) {
				remove(pending);
				expired.add(pending);
			}
			else if (pending.isRetryDue(now)) {
				transmit(pending, now);
			}
		});
		expired.forEach((pending) -> fail(pending, "Timed out", now));
	}

	long nanosUntilDue(long now) {
		long[] due = { Long.MAX_VALUE };
		forEach((pending) -> due[0] = Math.min(due[0], pending.nanosUntilDue(now)));
		return due[0];
	}

	/**
	 * Retransmit all entries at the next tick, because the primary has changed.
	 */
	void retransmit(long now) {
		forEach((pending) -> pending.redirect(now));
	}

	void failAll(String reason, long now) {
		removeAll().forEach((pending) -> fail(pending, reason, now));
	}

	List<T> removeAll() {
		List<T> all = new ArrayList<>(this.size);
		forEach(all::add);
		all.forEach(this::remove);
		return all;
	}

	/**
	 * Perform an action for each entry, ordered by number. Entries added during the
	 * iteration may be skipped.
	 */
	void forEach(Consumer<T> action) {
		// Scan backwards from the latest request number until all entries are found, to
		// avoid visiting the whole ring, which is mostly empty
		int span = 0;
		for (int found = 0; found < this.size && span < this.slots.length; span++) {
			found += (at(this.lastNumber - span) != null) ? 1 : 0;
		}
		long last = this.lastNumber;
		for (long number = last - span + 1; number <= last; number++) {
			T pending = at(number);
			if (pending != null) {
				action.accept(pending);
			}
		}
	}

	@SuppressWarnings("unchecked")
	private @Nullable T at(long number) {
		return (T) this.slots[(int) number & (this.slots.length - 1)];
	}

	private static void fail(PendingOperation<?> pending, String reason, long now) {
		pending.completion().failed(pending.toException(reason, now));
	}

}
