package dev.viewstamped.simulator.search;

import java.util.List;

import dev.viewstamped.internal.protocol.message.Reply;
import org.jspecify.annotations.Nullable;

/**
 * The effect of a step on a replica.
 *
 * @param next the resulting state
 * @param sent the numbers of the messages that the replica sends
 * @param replies its replies to the client
 */
record Transition(LocalState next, int[] sent, List<Reply> replies) {

	boolean changesNothing(LocalState from) {
		return this.next == from && this.sent.length == 0 && this.replies.isEmpty();
	}

	/**
	 * Return whether the replica only sends messages, without changing its state.
	 */
	boolean onlySends(LocalState from) {
		return this.next == from && this.sent.length > 0;
	}

	/** Compare by identity, because an array component has no value equality. */
	@Override
	public boolean equals(@Nullable Object other) {
		return this == other;
	}

	@Override
	public int hashCode() {
		return this.next.number();
	}

}
