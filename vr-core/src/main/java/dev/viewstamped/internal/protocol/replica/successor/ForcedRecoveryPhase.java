package dev.viewstamped.internal.protocol.replica.successor;

import dev.viewstamped.internal.protocol.replica.report.Successor;

/**
 * The phases of a {@link ForcedRecoveryAttempt}, in their order. An attempt that needs no
 * election goes from {@link Preparing} straight to {@link Building}. Each phase before
 * {@link Built} can lead to {@link Ended} instead.
 */
public sealed interface ForcedRecoveryPhase {

	/**
	 * Return whether the survivor still consents to another replica's recovery.
	 */
	default boolean mayConsent() {
		return this instanceof Preparing || this instanceof Voting;
	}

	/**
	 * Return whether the survivor ignores its old group.
	 */
	default boolean hasLeftGroup() {
		return this instanceof Building || this instanceof Built;
	}

	/** A phase in which votes count, even late ones. */
	sealed interface Electing extends ForcedRecoveryPhase {

		SuccessorElection election();

	}

	/** The survivor takes the first inventory, or reads its damaged disk. */
	record Preparing() implements ForcedRecoveryPhase {
	}

	/** The survivor repeats its proposal until all have voted or the time is up. */
	record Voting(SuccessorElection election, long deadlineNanos, long nextSendNanos) implements Electing {
	}

	/** The survivor checks that no instance and no vote has changed. */
	record Confirming(SuccessorElection election) implements Electing {
	}

	/** The survivor has captured its log, and applies it in the background. */
	record Building() implements ForcedRecoveryPhase {
	}

	/** The next incarnation can start the new group. */
	record Built(Successor successor) implements ForcedRecoveryPhase {
	}

	/** The attempt was refused, or another one has replaced it. */
	record Ended() implements ForcedRecoveryPhase {
	}

}
