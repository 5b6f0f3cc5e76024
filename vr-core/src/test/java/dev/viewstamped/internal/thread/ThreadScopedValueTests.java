package dev.viewstamped.internal.thread;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ThreadScopedValue}.
 */
class ThreadScopedValueTests {

	private final ThreadScopedValue<String> value = new ThreadScopedValue<>();

	@Test
	void bindingsNestAndEndWithTheirOperation() {
		String seen = this.value.call("outer",
				() -> this.value.call("inner", this.value::get) + " " + this.value.get());
		assertThat(seen).isEqualTo("inner outer");
		assertThat(this.value.get()).isNull();
	}

	@Test
	void subtaskDoesNotInheritTheValue() throws Exception {
		Object seen = this.value.call("outer", () -> inSubtask(() -> Optional.ofNullable(this.value.get())));
		assertThat(seen).isEqualTo(Optional.empty());
	}

	/**
	 * Uses reflection, because this API is a preview, which an application may enable.
	 */
	private static Object inSubtask(Callable<?> task) throws Exception {
		Class<?> type = Class.forName("java.util.concurrent.StructuredTaskScope");
		try (AutoCloseable scope = (AutoCloseable) type.getMethod("open").invoke(null)) {
			Supplier<?> subtask = (Supplier<?>) type.getMethod("fork", Callable.class).invoke(scope, task);
			type.getMethod("join").invoke(scope);
			return subtask.get();
		}
	}

}
