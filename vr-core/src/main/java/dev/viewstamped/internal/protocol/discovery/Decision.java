package dev.viewstamped.internal.protocol.discovery;

import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.replica.port.Condition;

/**
 * What an instance does after a {@link Round}. All decisions but {@link Yield} and
 * {@link Resume} end its current incarnation, if it has one.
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
	 * Start a group from the state that this process has retained.
	 */
	record Continue() implements Decision {
	}

	/**
	 * Stop the replica, and keep its state.
	 */
	record Yield(Condition.Yielded condition) implements Decision {
	}

	/**
	 * Run the replica again that has yielded.
	 */
	record Resume() implements Decision {
	}

}
