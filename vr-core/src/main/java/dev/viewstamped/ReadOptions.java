package dev.viewstamped;

import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * The consistency of a query or read: linearizable, lease-based, causal or stale.
 *
 * @param consistency the consistency level
 * @param token for a causal read, the token of the state that must be visible
 */
public record ReadOptions(Consistency consistency, @Nullable String token) {

	/**
	 * The consistency levels for reads.
	 */
	public enum Consistency {

		/**
		 * The read sees every command that was acknowledged before it started. A quorum
		 * confirms the read.
		 */
		LINEARIZABLE,

		/**
		 * The read is linearizable provided that clocks advance at nearly the same rate.
		 * It needs no quorum while the primary holds a lease, which requires
		 * {@code vr.reads.lease}.
		 */
		LEASE,

		/**
		 * The read sees the state that a token identifies, or a later one.
		 */
		CAUSAL,

		/**
		 * The read sees whatever the responding replica has applied, which may be out of
		 * date.
		 */
		STALE

	}

	public ReadOptions {
		Objects.requireNonNull(consistency, "'consistency' must not be null");
	}

	/**
	 * Return options for a read that sees every command acknowledged before the read
	 * started.
	 * @return the options
	 */
	public static ReadOptions linearizable() {
		return new ReadOptions(Consistency.LINEARIZABLE, null);
	}

	/**
	 * Return options for a read that relies on the primary's lease (VR Revisited §6.3.1).
	 * If leases are disabled, the read falls back to a linearizable read.
	 * @return the options
	 */
	public static ReadOptions lease() {
		return new ReadOptions(Consistency.LEASE, null);
	}

	/**
	 * Return options for a read that sees the state identified by the given token, or a
	 * later one (VR Revisited §6.3.2). The query fails with an
	 * {@link IllegalArgumentException} if the token is malformed or belongs to another
	 * group.
	 * @param token the token from an earlier {@link CommandResult} or {@link QueryResult}
	 * @return the options
	 */
	public static ReadOptions causalAfter(String token) {
		return new ReadOptions(Consistency.CAUSAL, Objects.requireNonNull(token, "'token' must not be null"));
	}

	/**
	 * Return options for a read that sees whatever the responding replica has applied,
	 * which may be out of date.
	 * @return the options
	 */
	public static ReadOptions stale() {
		return new ReadOptions(Consistency.STALE, null);
	}

}
