package dev.viewstamped.internal.protocol.replica.port;

/**
 * Callback for a local linearizable or lease read (§6.3): receives an up-to-date snapshot
 * for the caller to query, or a refusal. Either {@code look} or {@code turnedAway} is
 * called, once, on the loop.
 */
public interface StateRead {

	/**
	 * Whether the state may be found on a lease (§6.3.1).
	 * @return {@code true} if it may
	 */
	boolean isOnLease();

	/**
	 * Here is such a state.
	 * @param open the state, to be looked at on any thread
	 */
	void look(ReadableState open);

	/**
	 * The replica has no such state now: its client has to ask for an answer.
	 */
	void turnedAway();

}
