package dev.viewstamped;

/**
 * Decides how much the long tests do, so that the default build stays near ten minutes.
 * They do everything with {@code -Dthorough}, and if {@code -Dtest} selects them.
 */
public final class Thoroughness {

	private Thoroughness() {
	}

	public static boolean isThorough() {
		return Boolean.getBoolean("thorough") || System.getProperty("test") != null;
	}

	/**
	 * Return how many random runs to make.
	 * @param thorough the number in a thorough build
	 * @return that number, or a fifth of it
	 */
	public static int runs(int thorough) {
		return isThorough() ? thorough : thorough / 5;
	}

}
