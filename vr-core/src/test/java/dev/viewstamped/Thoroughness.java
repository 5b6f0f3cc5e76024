package dev.viewstamped;

import java.util.List;

/**
 * Decides how much the long tests do, so that the default build stays near six minutes.
 * They do everything with {@code -Dthorough}, and if {@code -Dtest} selects them. Tests
 * with the tag {@code thorough} run only then.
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
	 * @return that number, or a tenth of it
	 */
	public static int runs(int thorough) {
		return isThorough() ? thorough : thorough / 10;
	}

	/**
	 * Return the values of {@code vr.storage.mode} in which to run a long test.
	 * @return both modes in a thorough build, and otherwise the one that runs more code
	 */
	public static List<String> storageModes() {
		return isThorough() ? List.of("memory", "durable") : List.of("durable");
	}

}
