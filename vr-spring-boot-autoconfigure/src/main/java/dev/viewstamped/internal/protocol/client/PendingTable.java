package dev.viewstamped.internal.protocol.client;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import dev.viewstamped.CommandRejectedException;

/**
 * A client's table of outstanding requests by number, which retransmits them and fails
 * those that time out. The entries are in a ring by their numbers, without boxing or
 * hashing, because numbers that are pending together lie close to each other.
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

	/**
	 * Create an empty table.
	 * @param maxPending number of entries beyond which {@link #submit} rejects others
	 * @param routing the routing
	 * @param backoff when to send again
	 */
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
	 * Give an entry the next free number and send it.
	 * @param pending the entry, which fails at once if there are too many
	 * @param now the time
	 */
	void submit(T pending, long now) {
		if (this.size >= this.maxPending) {
			pending.completion()
				.failed(new CommandRejectedException("The client is busy: " + this.size
						+ " requests are already pending, which is the limit. The request was not sent. Try again later",
						true));
			return;
		}
		ensureRoomFor(this.size + 1);
		long number = this.lastNumber + 1;
		while (at(number) != null) {
			number++;
		}
		pending.number(number);
		put(pending);
		transmit(pending, now);
	}

	/**
	 * Make room, so that there are at least twice as many slots as given.
	 * @param entries the number of entries
	 */
	void ensureRoomFor(int entries) {
		int capacity = this.slots.length;
		while (capacity < 2L * entries) {
			capacity <<= 1;
		}
		if (capacity > this.slots.length) {
			// Numbers that differ in their low bits still do when more bits count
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
	 * End what is past its deadline, and send again what was not answered.
	 * @param now the time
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

	/**
	 * Send everything again at the next tick: another replica is the primary now.
	 * @param now the time
	 */
	void sendAgain(long now) {
		forEach((pending) -> pending.redirect(now));
	}

	void failAll(String why, long now) {
		removeAll().forEach((pending) -> fail(pending, why, now));
	}

	/**
	 * Remove everything.
	 * @return the entries, in the order of their numbers
	 */
	List<T> removeAll() {
		List<T> all = new ArrayList<>(this.size);
		forEach(all::add);
		all.forEach(this::remove);
		return all;
	}

	/**
	 * Do something with each entry, in the order of their numbers. What is added
	 * meanwhile may be left out.
	 * @param action what to do
	 */
	void forEach(Consumer<T> action) {
		long first = this.lastNumber + 1;
		for (int i = 0; this.size > 0 && i < this.slots.length; i++) {
			T pending = at(first + i);
			if (pending != null) {
				action.accept(pending);
			}
		}
	}

	@SuppressWarnings("unchecked")
	private @Nullable T at(long number) {
		return (T) this.slots[(int) number & (this.slots.length - 1)];
	}

	private static void fail(PendingOperation<?> pending, String why, long now) {
		pending.completion().failed(pending.end(why, now));
	}

}
