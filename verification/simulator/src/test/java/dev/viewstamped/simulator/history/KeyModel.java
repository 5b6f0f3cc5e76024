package dev.viewstamped.simulator.history;

/**
 * A functional model of one key of {@code RecordingStateMachine}. It is implemented
 * independently, so that the linearizability search does not rely on the code that it
 * checks. The state is the result of {@code get key}.
 */
final class KeyModel {

	static final String INITIAL = "none";

	private static final int MAX_CHARACTERS = 40;

	private KeyModel() {
	}

	/**
	 * Apply one operation.
	 * @param state the current state
	 * @param operation a command or query on the key
	 * @return the new state and the result
	 */
	static Step apply(String state, String operation) {
		String[] words = operation.split(" ");
		String argument = words[words.length - 1];
		return switch (words[0]) {
			case "get" -> new Step(state, state);
			case "put" -> written(state, argument);
			case "append" -> written(state, state.equals(INITIAL) ? argument : tail(text(state) + "+" + argument));
			case "change" -> (version(state) == Long.parseLong(words[2])) ? written(state, argument)
					: new Step(state, state + " -> unchanged");
			// The service rejects any other command
			default -> new Step(state, "refused");
		};
	}

	/**
	 * Return the state from which a result was computed. Every result starts with that
	 * state.
	 * @param result the result of an operation
	 * @return the state before the operation
	 */
	static String before(String result) {
		int arrow = result.indexOf(" -> ");
		return (arrow >= 0) ? result.substring(0, arrow) : result;
	}

	/**
	 * Return how many times the key has been written. Every write increments the version,
	 * and only writes change the state.
	 */
	static long version(String state) {
		return state.equals(INITIAL) ? 0 : Long.parseLong(state.substring(0, state.indexOf(':')));
	}

	/**
	 * Return the key that an operation accesses.
	 * @param operation a command or query
	 */
	static String keyOf(String operation) {
		return operation.split(" ")[1];
	}

	private static Step written(String state, String text) {
		String after = (version(state) + 1) + ":" + text;
		return new Step(after, state + " -> " + after);
	}

	private static String text(String state) {
		return state.substring(state.indexOf(':') + 1);
	}

	private static String tail(String text) {
		return text.substring(Math.max(0, text.length() - MAX_CHARACTERS));
	}

	/**
	 * The effect of an operation.
	 *
	 * @param state the state after the operation
	 * @param result the result of the operation
	 */
	record Step(String state, String result) {

	}

}
