package dev.viewstamped.internal.protocol.replica.core;

/**
 * Replica-side set of one session's in-flight request numbers, used to detect duplicates.
 * This is a hash table without chaining. The numbers are close together, so the table
 * simply grows until each number has its own slot. A number is marked if a backup sends
 * the reply to that request.
 */
final class RequestNumbers {

	private static final int INITIAL_SLOTS = 8;

	/**
	 * Request number n is stored at index n modulo the length, and is negated if a backup
	 * sends the reply. An empty slot holds 0.
	 */
	private long[] slots = new long[INITIAL_SLOTS];

	private long acknowledged;

	boolean isAcknowledged(long requestNumber) {
		return requestNumber <= this.acknowledged;
	}

	boolean contains(long requestNumber) {
		return Math.abs(this.slots[slot(requestNumber)]) == requestNumber;
	}

	boolean isMarked(long requestNumber) {
		return this.slots[slot(requestNumber)] == -requestNumber;
	}

	void unmark(long requestNumber) {
		if (contains(requestNumber)) {
			this.slots[slot(requestNumber)] = requestNumber;
		}
	}

	/**
	 * Add the number of a request that a backup replies to. Once the table has {@code
	 * maxSlots} slots, this may overwrite another number, so the table can then no longer
	 * be used to detect duplicates.
	 */
	void addMarked(long requestNumber, int maxSlots) {
		while (this.slots.length < maxSlots && this.slots[slot(requestNumber)] != 0 && !contains(requestNumber)) {
			grow();
		}
		this.slots[slot(requestNumber)] = -requestNumber;
	}

	void add(long requestNumber) {
		while (this.slots[slot(requestNumber)] != 0 && !contains(requestNumber)) {
			grow();
		}
		this.slots[slot(requestNumber)] = requestNumber;
	}

	void remove(long requestNumber) {
		if (contains(requestNumber)) {
			this.slots[slot(requestNumber)] = 0;
		}
	}

	/**
	 * Record that the client has finished with all requests up to the given number.
	 */
	void acknowledge(long requestNumber) {
		// Clients may choose numbers up to Long.MAX_VALUE, so an addition could overflow
		if (requestNumber - this.acknowledged <= this.slots.length) {
			while (this.acknowledged < requestNumber) {
				remove(++this.acknowledged);
			}
			return;
		}
		this.acknowledged = requestNumber;
		for (int i = 0; i < this.slots.length; i++) {
			if (isAcknowledged(Math.abs(this.slots[i]))) {
				this.slots[i] = 0;
			}
		}
	}

	private void grow() {
		long[] before = this.slots;
		this.slots = new long[2 * before.length];
		for (long number : before) {
			if (number != 0) {
				this.slots[slot(Math.abs(number))] = number;
			}
		}
	}

	private int slot(long requestNumber) {
		return (int) (requestNumber & (this.slots.length - 1));
	}

}
