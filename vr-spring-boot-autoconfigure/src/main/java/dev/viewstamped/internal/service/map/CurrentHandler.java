package dev.viewstamped.internal.service.map;

import org.jspecify.annotations.Nullable;

/**
 * Thread-local holder of the view of the replicated state that the running command or
 * query handler works on. Threads without a handler are refused: what they would read or
 * change belongs to nobody.
 */
public final class CurrentHandler {

	private final ThreadLocal<@Nullable StateView> current = new ThreadLocal<>();

	/**
	 * Run a handler on this thread.
	 */
	public <T extends @Nullable Object> T run(StateView view, Call<T> handler) throws Throwable {
		if (isRunning()) {
			throw new IllegalStateException(
					"A handler is already running on thread '%s'. Call the other handler's method directly"
						.formatted(Thread.currentThread().getName()));
		}
		this.current.set(view);
		try {
			return handler.call();
		}
		finally {
			// To remove it would take longer than a quick query
			this.current.set(null);
		}
	}

	public boolean isRunning() {
		return this.current.get() != null;
	}

	/**
	 * What the handler on this thread reads.
	 * @throws IllegalStateException if there is none
	 */
	StateView reading(String map) {
		StateView view = this.current.get();
		if (view == null) {
			throw new IllegalStateException(("'%s' can only be read inside a command or query, but thread '%s' is "
					+ "not running one. Read it in a @ReplicatedQuery method that is called through "
					+ "VrOperations.query, and on that method's own thread")
				.formatted(map, Thread.currentThread().getName()));
		}
		return view;
	}

	/**
	 * What the command on this thread changes.
	 * @throws IllegalStateException if there is none
	 */
	UnitOfWork changing(String map) {
		StateView view = this.current.get();
		if (view == null) {
			throw new IllegalStateException(("'%s' can only be changed inside a command, but thread '%s' is not "
					+ "running one. Change it in a @ReplicatedCommand method that is called through "
					+ "VrOperations.execute, and on that method's own thread")
				.formatted(map, Thread.currentThread().getName()));
		}
		if (!(view instanceof UnitOfWork work)) {
			throw new IllegalStateException(("'%s' cannot be changed inside a query, which runs on one replica "
					+ "only. Change it in a @ReplicatedCommand method that is called through VrOperations.execute")
				.formatted(map));
		}
		return work;
	}

	/**
	 * Make sure that entries are read by the handler that has asked for them.
	 */
	void requireSame(StateView view, String map) {
		if (this.current.get() != view) {
			throw new IllegalStateException(("The entries of '%s' can only be read by the handler that requested "
					+ "them, on its own thread and before it returns. Collect them inside the handler")
				.formatted(map));
		}
	}

	/**
	 * Calls a handler.
	 */
	@FunctionalInterface
	public interface Call<T extends @Nullable Object> {

		T call() throws Throwable;

	}

}
