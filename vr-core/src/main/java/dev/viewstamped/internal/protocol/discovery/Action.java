package dev.viewstamped.internal.protocol.discovery;

import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.replica.report.Condition;

/**
 * The action that an instance takes after a {@link Round} of discovery. {@link Wait},
 * {@link Join}, {@link Form} and {@link Continue} end its current incarnation, if it has
 * one.
 */
public sealed interface Action {

	/**
	 * Change nothing.
	 */
	record CarryOn() implements Action {
	}

	/**
	 * Change nothing yet, because the rule acts only once consecutive rounds have made
	 * the same observation for some time.
	 */
	record Defer(Object observation) implements Action {
	}

	/**
	 * Tell the group that no further instance is starting, so that only its standbys can
	 * take over from this stopping one.
	 */
	record StopLast() implements Action {
	}

	/**
	 * Run no replica, and report why. A replica that has a directory only pauses.
	 */
	record Wait(Condition.Discovering condition) implements Action {
	}

	/**
	 * Ask the replicas at the given addresses for admission.
	 */
	record Join(UUID groupId, List<String> seeds) implements Action {
	}

	/**
	 * Run the bootstrap protocol as one of the founders, with a new process ID.
	 */
	record Form(Configuration founders, int memberId) implements Action {
	}

	/**
	 * Start a new group from the state that an earlier incarnation left in memory.
	 */
	record Continue() implements Action {
	}

	/**
	 * Stop the replica but keep its state, because the application has formed two groups
	 * and the other one takes precedence, or because its directory is a copy.
	 */
	record Yield(Condition.Yielded condition) implements Action {
	}

	/**
	 * Resume a directory's replica, or one that had stopped in favor of another group.
	 */
	record Resume() implements Action {
	}

}
