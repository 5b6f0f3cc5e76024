package dev.viewstamped.simulator.workload;

import org.jspecify.annotations.Nullable;

/**
 * Two digests of a state, maintained incrementally as it changes.
 */
public final class StateDigest {

	private long history = 1;

	private long contents;

	/**
	 * Return the digest of all commands that produced the state, in order.
	 */
	public long history() {
		return this.history;
	}

	/**
	 * Return the order-independent digest of all keys and values.
	 */
	public long contents() {
		return this.contents;
	}

	void setHistory(long newHistory) {
		this.history = newHistory;
	}

	/**
	 * Add an executed command to the history digest.
	 * @param opNumber the op-number of its log entry
	 * @param timestampNanos the replicated timestamp of the entry
	 * @param command the command
	 * @param reply the reply to the client
	 */
	public void executed(long opNumber, long timestampNanos, String command, String reply) {
		long mixed = this.history;
		mixed = mix(mixed, opNumber);
		mixed = mix(mixed, timestampNanos);
		mixed = mix(mixed, command.hashCode());
		this.history = mix(mixed, reply.hashCode());
	}

	/**
	 * Update the contents digest for a changed value.
	 * @param key the key
	 * @param before the old value, or {@code null}
	 * @param after the new value
	 */
	public void changed(String key, @Nullable Object before, Object after) {
		if (before != null) {
			this.contents -= mix(key.hashCode(), before.hashCode());
		}
		this.contents += mix(key.hashCode(), after.hashCode());
	}

	private static long mix(long digest, long value) {
		long mixed = (digest ^ value) * 0x9E3779B97F4A7C15L;
		return mixed ^ (mixed >>> 31);
	}

}
