package dev.viewstamped;

/**
 * Thrown when a command would leave two entries with the same value in a
 * {@linkplain ReplicatedMap#uniqueIndex unique index}. The command did not take effect.
 * <p>
 * Uniqueness is checked when the handler returns, so a command may swap two values, and
 * only the caller can catch this exception. Spring MVC responds with status 409.
 */
@SuppressWarnings("serial")
public class UniqueIndexViolationException extends RuntimeException {

	private final String map;

	private final String index;

	/**
	 * Create a new exception.
	 * @param map the name of the map
	 * @param index the name of the index
	 * @param message the detail message, which names the keys of both entries
	 */
	public UniqueIndexViolationException(String map, String index, String message) {
		super(message);
		this.map = map;
		this.index = index;
	}

	/**
	 * Return the name of the map.
	 * @return the name
	 */
	public String getMap() {
		return this.map;
	}

	/**
	 * Return the name of the violated index.
	 * @return the name
	 */
	public String getIndex() {
		return this.index;
	}

}
