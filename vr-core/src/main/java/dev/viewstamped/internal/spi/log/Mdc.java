package dev.viewstamped.internal.spi.log;

import java.lang.reflect.Method;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The mapped diagnostic context of SLF4J, which holds the trace ID of a log line. Commons
 * Logging has no API for it, and SLF4J may be absent.
 */
final class Mdc {

	private static final @Nullable Method COPY = find("getCopyOfContextMap");

	private static final @Nullable Method SET = find("setContextMap", Map.class);

	private Mdc() {
	}

	private static @Nullable Method find(String name, Class<?>... parameters) {
		try {
			return Class.forName("org.slf4j.MDC").getMethod(name, parameters);
		}
		catch (ReflectiveOperationException _) {
			return null;
		}
	}

	static Map<?, ?> copy() {
		return (invoke(COPY) instanceof Map<?, ?> context) ? context : Map.of();
	}

	static void set(Map<?, ?> context) {
		invoke(SET, context);
	}

	private static @Nullable Object invoke(@Nullable Method method, Object... arguments) {
		try {
			return (method != null) ? method.invoke(null, arguments) : null;
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException("SLF4J failed in " + method, ex);
		}
	}

}
