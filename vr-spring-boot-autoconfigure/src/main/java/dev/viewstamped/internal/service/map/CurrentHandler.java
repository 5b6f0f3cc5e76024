package dev.viewstamped.internal.service.map;

import dev.viewstamped.CallerContext;
import dev.viewstamped.CommandContext;
import org.jspecify.annotations.Nullable;

/**
 * Thread-local holder for the view of the replicated state that the running command or
 * query handler uses. Access from a thread without a handler is rejected, because it
 * would not belong to any command or query.
 */
public final class CurrentHandler {

	private static final String HOW_TO_CALL = "A handler that takes plain arguments instead of a record is called "
			+ "directly, but from another bean: a call on 'this' bypasses the proxy";

	private final ThreadLocal<@Nullable StateView> current = new ThreadLocal<>();

	/**
	 * Run a handler on the calling thread.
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
			// ThreadLocal.remove() would take longer than a fast query
			this.current.set(null);
		}
	}

	/**
	 * Return whether this thread is running a command, as opposed to a query or nothing.
	 */
	public boolean isRunningCommand() {
		return this.current.get() instanceof UnitOfWork;
	}

	public boolean isRunning() {
		return this.current.get() != null;
	}

	/**
	 * Return who has sent the call that this thread's handler is executing.
	 * @return the caller, or {@code null} if this is the caller's own thread
	 * @throws IllegalStateException if no handler is running on this thread
	 */
	public @Nullable CallerContext caller() {
		StateView view = this.current.get();
		if (view == null) {
			throw new IllegalStateException(("The CallerContext can only be used inside a command or query, but "
					+ "thread '%s' is not running one. Use it on the handler's own thread")
				.formatted(Thread.currentThread().getName()));
		}
		return view.caller();
	}

	/**
	 * Return the context of this thread's command.
	 * @throws IllegalStateException if no command is running on this thread
	 */
	public CommandContext command() {
		StateView view = this.current.get();
		if (view != null && view.caller() instanceof CommandContext command) {
			return command;
		}
		throw new IllegalStateException(("The CommandContext can only be used inside a command, but thread '%s' is %s. "
				+ "Use it in a @ReplicatedCommand method, on that method's own thread")
			.formatted(Thread.currentThread().getName(), (view != null) ? "only reading" : "not running one"));
	}

	/**
	 * Return the view from which this thread's handler reads.
	 * @throws IllegalStateException if no handler is running on this thread
	 */
	StateView forReading(String map) {
		StateView view = this.current.get();
		if (view == null) {
			throw new IllegalStateException(("'%s' can only be read inside a command or query, but thread '%s' is "
					+ "not running one. Read it in a @ReplicatedQuery method that is called through "
					+ "VrOperations.query, and on that method's own thread. " + HOW_TO_CALL)
				.formatted(map, Thread.currentThread().getName()));
		}
		return view;
	}

	/**
	 * Return the unit of work of this thread's command.
	 * @throws IllegalStateException if no command is running on this thread
	 */
	UnitOfWork forWriting(String map) {
		StateView view = this.current.get();
		if (view == null) {
			throw new IllegalStateException(("'%s' can only be changed inside a command, but thread '%s' is not "
					+ "running one. Change it in a @ReplicatedCommand method that is called through "
					+ "VrOperations.execute, and on that method's own thread. " + HOW_TO_CALL)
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
	 * Check that a stream of entries is consumed by the handler that created it.
	 */
	void requireSame(StateView view, String map) {
		if (this.current.get() != view) {
			throw new IllegalStateException(("The entries of '%s' can only be read by the handler that requested "
					+ "them, on its own thread and before it returns. Collect them inside the handler")
				.formatted(map));
		}
	}

	/**
	 * Callback that invokes a handler.
	 */
	@FunctionalInterface
	public interface Call<T extends @Nullable Object> {

		T call() throws Throwable;

	}

}
