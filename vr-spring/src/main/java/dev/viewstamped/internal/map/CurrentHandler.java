package dev.viewstamped.internal.map;

import java.lang.ScopedValue.CallableOp;

import dev.viewstamped.CallerContext;
import dev.viewstamped.CommandContext;
import dev.viewstamped.internal.thread.ThreadScopedValue;
import org.jspecify.annotations.Nullable;

/**
 * Holds the view of the replicated state that the running handler or read uses. Access
 * from any other thread is rejected, because it would not belong to any command, query or
 * read.
 */
public final class CurrentHandler {

	private static final String HOW_TO_CALL = "If the method is a handler, call it from another bean, because "
			+ "a call on 'this' bypasses the proxy. If it takes a record, send the record with VrOperations";

	private final ThreadScopedValue<StateView> current = new ThreadScopedValue<>();

	public <T extends @Nullable Object> T run(StateView view, CallableOp<T, Throwable> handler) throws Throwable {
		if (isRunning()) {
			throw new IllegalStateException(
					"A handler is already running on thread '%s'. Call the other handler's method directly"
						.formatted(Thread.currentThread().getName()));
		}
		return this.current.call(view, handler);
	}

	/**
	 * Return whether this thread is running a command, as opposed to a query or nothing.
	 */
	public boolean isRunningCommand() {
		return this.current.get() instanceof UnitOfWork work && !work.isReadOnly();
	}

	/**
	 * Run a read on the calling thread. Reads may nest: the outer view is restored
	 * afterwards.
	 */
	public <T extends @Nullable Object, E extends Throwable> T read(StateView view, CallableOp<T, E> read) throws E {
		return this.current.call(view, read);
	}

	/**
	 * Return whether this thread is executing the command or query with the given name.
	 * Nested calls to other handlers do not change that name.
	 */
	public boolean isExecuting(String name) {
		StateView view = this.current.get();
		return view != null && name.equals(view.callName());
	}

	/**
	 * Return whether the calling thread is inside a handler or a read.
	 */
	public boolean isRunning() {
		return this.current.get() != null;
	}

	/**
	 * Return the caller of the handler that is running on this thread.
	 * @return the caller, or {@code null} for a local read, which runs on the thread of
	 * its caller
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
	public StateView forReading(String map) {
		StateView view = this.current.get();
		if (view == null) {
			throw new IllegalStateException(
					("'%s' can only be read inside a command, query or read, but thread '%s' is "
							+ "not running one. Read it in VrOperations.read or in a @ReplicatedQuery method, without passing "
							+ "the work to another thread. " + HOW_TO_CALL)
						.formatted(map, Thread.currentThread().getName()));
		}
		return view;
	}

	/**
	 * Return the unit of work of this thread's command.
	 * @throws IllegalStateException if no command is running on this thread
	 */
	public UnitOfWork forWriting(String map) {
		StateView view = this.current.get();
		if (view == null) {
			throw new IllegalStateException(("'%s' can only be changed inside a command, but thread '%s' is not "
					+ "running one. Change it in a @ReplicatedCommand method, on that method's own thread. "
					+ HOW_TO_CALL)
				.formatted(map, Thread.currentThread().getName()));
		}
		if (!(view instanceof UnitOfWork work) || work.isReadOnly()) {
			throw new IllegalStateException(("'%s' cannot be changed inside a query or read, which runs on one "
					+ "replica only. Change it in a @ReplicatedCommand method, and call that method from outside the query or read")
				.formatted(map));
		}
		work.countWrite();
		return work;
	}

	/**
	 * Check that a stream of entries is consumed by the handler that created it.
	 */
	void requireSame(StateView view, String map) {
		if (this.current.get() != view) {
			throw new IllegalStateException(("The entries of '%s' can only be read by the handler or read that "
					+ "requested them, on its own thread and before it returns. Collect them there, for example with toList()")
				.formatted(map));
		}
	}

}
