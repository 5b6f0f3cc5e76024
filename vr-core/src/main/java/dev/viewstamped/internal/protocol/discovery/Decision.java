package dev.viewstamped.internal.protocol.discovery;

import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.replica.port.Condition;

/**
 * The action that an instance takes after a {@link Round} of discovery. All but
 * {@link Yield} and {@link Resume} end its current incarnation, if it has one.
 */
public sealed interface Decision {

	/**
	 * Run no replica, and report why.
	 */
	record Wait(Condition.Discovering condition) implements Decision {
	}

	/**
	 * Ask the replicas at the given addresses for admission.
	 */
	record Join(UUID groupId, List<String> seeds) implements Decision {
	}

	/**
	 * Run the bootstrap protocol as one of the founders, with a new process ID.
	 */
	record Form(Configuration founders, int memberId, boolean provisional) implements Decision {
	}

	/**
	 * Start a new group from the state that an earlier incarnation left in memory.
	 */
	record Continue() implements Decision {
	}

	/**
	 * Stop the replica but keep its state, because the application has formed two groups
	 * and the other one takes precedence.
	 */
	record Yield(Condition.Yielded condition) implements Decision {
	}

	/**
	 * Resume a replica that had stopped in favor of another group.
	 */
	record Resume() implements Decision {
	}

}
