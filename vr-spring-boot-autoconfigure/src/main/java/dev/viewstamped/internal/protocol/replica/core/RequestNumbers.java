package dev.viewstamped.internal.protocol.replica.core;

/**
 * Replica-side set of one session's in-flight request numbers, for duplicate detection. A
 * hash table without chains: the numbers that are in it lie close together, so the table
 * grows until each has a slot of its own. A number can have a mark.
 */
final class RequestNumbers {

	private static final int INITIAL_SLOTS = 8;

	/** Number n is in slot n modulo the length; negative if it is marked; 0 for none. */
	private long[] slots = new long[INITIAL_SLOTS];

	private long acknowledged;

	/**
	 * Whether the client has said that it is finished with a request.
	 */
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
	 * Add a number with a mark, which may take the place of another number if the table
	 * would grow beyond a bound: for whom marks are all that matters.
	 */
	void addMarked(long requestNumber, int mostSlots) {
		while (this.slots.length < mostSlots && this.slots[slot(requestNumber)] != 0 && !contains(requestNumber)) {
			grow();
		}
		this.slots[slot(requestNumber)] = -requestNumber;
	}

	/**
	 * Add a number without a mark.
	 */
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
	 * The client is finished with all requests up to a number.
	 */
	void acknowledge(long requestNumber) {
		// Clients choose numbers, up to the largest there is: sums of them overflow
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
