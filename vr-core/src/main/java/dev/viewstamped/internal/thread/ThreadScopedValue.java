package dev.viewstamped.internal.thread;

import org.jspecify.annotations.Nullable;

/**
 * A {@link ScopedValue} that only the thread that has bound it can read. The subtasks of
 * a {@code StructuredTaskScope} inherit plain scoped values, and must not get an object
 * that is not thread-safe.
 *
 * @param <T> the type of the value
 */
public final class ThreadScopedValue<T> {

	private final ScopedValue<Binding<T>> binding = ScopedValue.newInstance();

	private final Binding<T> unbound = new Binding<>(null, null);

	/** Run an operation, during which the calling thread reads the given value. */
	public <R extends @Nullable Object, X extends Throwable> R call(T value, ScopedValue.CallableOp<R, X> operation)
			throws X {
		return ScopedValue.where(this.binding, new Binding<>(Thread.currentThread(), value)).call(operation);
	}

	/** Return the value that the calling thread has bound, if any. */
	public @Nullable T get() {
		Binding<T> current = this.binding.orElse(this.unbound);
		return (current.thread() == Thread.currentThread()) ? current.value() : null;
	}

	private record Binding<T>(@Nullable Thread thread, @Nullable T value) {
	}

}
