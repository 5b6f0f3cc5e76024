package dev.viewstamped.internal.protocol.state;

/**
 * Tells a replica about a command or query before the {@link StateMachine} executes it.
 * All methods are called on the replica's event loop, and must not modify the call.
 */
@FunctionalInterface
public interface CallClassifier {

	/**
	 * Return whether the service has a handler for a command. Called before the command
	 * is appended to the log.
	 */
	boolean hasCommandHandler(byte[] command);

	/**
	 * Return whether the service has a handler for a query.
	 * @return {@code false} if {@link StateMachine#answer} would only report that there
	 * is no handler
	 */
	default boolean hasQueryHandler(byte[] query) {
		return true;
	}

	/**
	 * Return whether this release can use the applied state.
	 * @return {@code false} if it rejects calls that another release may serve
	 */
	default boolean canUseState() {
		return true;
	}

	/**
	 * Return whether the service can decode every part of a command that it has a handler
	 * for.
	 * @return {@code false} if the command has properties or constants that a later
	 * release introduced
	 */
	default boolean canDecodeFully(byte[] command) {
		return true;
	}

	/**
	 * Return the name of a command or query. An overloaded replica shares its time
	 * equally among names, so calls with one name should cost about the same.
	 */
	default String nameOf(byte[] call) {
		return "call";
	}

	/**
	 * Return a command's share of the time of an overloaded primary, as a multiple of the
	 * usual share.
	 */
	default int weightOf(String commandName) {
		return 1;
	}

	/**
	 * Return whether a command releases a resource, such as a lock, that other callers
	 * wait for. Load shedding never drops such commands.
	 */
	default boolean isEssential(String commandName) {
		return false;
	}

	/**
	 * Return whether a command must be sent to the standbys at once. Standbys normally
	 * receive log entries in delayed batches.
	 */
	default boolean isUrgent(String commandName) {
		return false;
	}

}
