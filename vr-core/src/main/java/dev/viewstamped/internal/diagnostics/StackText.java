package dev.viewstamped.internal.diagnostics;

import java.util.stream.Stream;

/**
 * Says in one line where a thread waits, for health details, which an operator can read
 * even while the log is blocked.
 */
public final class StackText {

	private StackText() {
	}

	/**
	 * Return the top frame, and the application's method that the library has called.
	 */
	public static String of(StackTraceElement[] stack) {
		String caller = Stream.of(stack)
			.takeWhile((frame) -> !frame.getClassName().startsWith("dev.viewstamped.internal."))
			.filter((frame) -> !frame.getClassName().matches("(java|jdk|sun|org\\.springframework)\\..*"))
			.reduce((_, outer) -> outer)
			.map((frame) -> " within " + frame)
			.orElse("");
		return (stack.length > 0) ? stack[0] + caller : "an unknown place";
	}

}
