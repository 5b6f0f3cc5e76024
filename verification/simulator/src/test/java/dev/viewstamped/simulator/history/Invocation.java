package dev.viewstamped.simulator.history;

import dev.viewstamped.ReadOptions.Consistency;
import org.jspecify.annotations.Nullable;

/**
 * A client call and its outcome.
 */
public final class Invocation {

	private final String text;

	private final @Nullable Consistency consistency;

	private final long afterOpNumber;

	private final int client;

	private final SeenOpNumbers before;

	private Outcome outcome = Outcome.PENDING;

	private long committedAt;

	/**
	 * Create a call.
	 * @param client the client number
	 * @param text the command or query
	 * @param consistency the read consistency, or {@code null} for a command
	 * @param afterOpNumber for a causal read, the op-number that must be visible
	 * @param before the op-numbers that had been observed when the call was made
	 */
	Invocation(int client, String text, @Nullable Consistency consistency, long afterOpNumber, SeenOpNumbers before) {
		this.client = client;
		this.text = text;
		this.consistency = consistency;
		this.afterOpNumber = afterOpNumber;
		this.before = before;
	}

	int client() {
		return this.client;
	}

	public String text() {
		return this.text;
	}

	@Nullable Consistency consistency() {
		return this.consistency;
	}

	public long afterOpNumber() {
		return this.afterOpNumber;
	}

	/**
	 * Return the op-numbers that had been observed when the call was made.
	 * @return a snapshot taken at that time
	 */
	SeenOpNumbers before() {
		return this.before;
	}

	public Outcome outcome() {
		return this.outcome;
	}

	public void complete(Outcome outcome) {
		this.outcome = outcome;
	}

	/**
	 * Return the op-number at which the command was committed.
	 * @return the op-number, or 0 if it has not been committed
	 */
	public long committedAt() {
		return this.committedAt;
	}

	public void committed(long opNumber) {
		this.committedAt = opNumber;
	}

	@Override
	public String toString() {
		return ((this.consistency != null) ? this.consistency + " read" : "command") + " '" + this.text + "' ("
				+ this.outcome + ")";
	}

	/**
	 * The outcome of a call, as known to its client.
	 */
	public enum Outcome {

		PENDING, OK, DID_NOT_HAPPEN, UNKNOWN

	}

}
