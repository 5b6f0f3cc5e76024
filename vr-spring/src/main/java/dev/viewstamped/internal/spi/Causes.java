package dev.viewstamped.internal.spi;

import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * Searches the cause chain of an exception, as Spring MVC and Spring Security do.
 */
public final class Causes {

	/** Guards against cycles in the chain. */
	private static final int MAX_CAUSES = 20;

	private Causes() {
	}

	/**
	 * Return the first result that is not {@code null}, starting with the exception
	 * itself.
	 */
	public static <T> @Nullable T first(Throwable failure, Function<Throwable, @Nullable T> finder) {
		Throwable current = failure;
		for (int i = 0; current != null && i < MAX_CAUSES; i++) {
			T found = finder.apply(current);
			if (found != null) {
				return found;
			}
			current = current.getCause();
		}
		return null;
	}

}
