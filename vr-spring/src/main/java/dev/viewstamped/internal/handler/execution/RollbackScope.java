package dev.viewstamped.internal.handler.execution;

import java.lang.ScopedValue.CallableOp;

import dev.viewstamped.internal.map.UnitOfWork;
import org.jspecify.annotations.Nullable;

/**
 * Prevents a command from committing the changes of a nested handler call that failed,
 * even if the exception is caught.
 * <p>
 * A handler modifies values in place, so there are no savepoints. If the command had done
 * nothing before the call, its unit of work is reset. Otherwise it can only fail as a
 * whole, like a transaction that is marked rollback-only.
 */
public final class RollbackScope {

	private final UnitOfWork work;

	private final Runnable prepare;

	/** Set if a nested call failed and its changes cannot be undone. Prevents commit. */
	private @Nullable Throwable caught;

	/**
	 * Create the scope of a command.
	 * @param prepare makes the changes that precede those of the handler
	 */
	RollbackScope(UnitOfWork work, Runnable prepare) {
		this.work = work;
		this.prepare = prepare;
	}

	void begin() {
		this.prepare.run();
		this.work.resetActivity();
		this.caught = null;
	}

	/**
	 * Call a handler method or its advice, and discard its changes if it throws.
	 */
	public @Nullable Object run(CallableOp<@Nullable Object, Throwable> call) throws Throwable {
		checkCommittable();
		long writes = this.work.writes();
		boolean first = writes == 0 && !this.work.hasMutableValues();
		try {
			Object result = call.call();
			checkCommittable();
			return result;
		}
		catch (Throwable ex) {
			if (this.work.isAborted()) {
				throw (ex instanceof AbortedException || ex instanceof Error) ? ex : new AbortedException(ex);
			}
			if (this.work.writes() != writes || this.work.hasMutableValues()) {
				discard(first, ex);
			}
			throw ex;
		}
	}

	private void discard(boolean first, Throwable failure) {
		if (first) {
			this.work.clear();
			begin();
		}
		else if (this.caught == null) {
			this.caught = failure;
		}
	}

	/**
	 * Check that the command's changes can still be committed.
	 */
	void checkCommittable() {
		if (this.work.isAborted()) {
			throw new AbortedException(null);
		}
		if (this.caught != null) {
			throw new IllegalStateException("A handler failed and its exception was caught, but what it may have "
					+ "changed cannot be separated from the other changes of the command, so all are discarded. "
					+ "Check with a query before the call, or catch the exception outside the command", this.caught);
		}
	}

	/**
	 * Thrown in place of an aborted handler's exception, to force a rollback. Transaction
	 * advice would commit after a checked or {@code noRollbackFor} exception.
	 */
	@SuppressWarnings("serial")
	private static final class AbortedException extends RuntimeException {

		AbortedException(@Nullable Throwable cause) {
			super("The command was aborted, so none of its changes are committed", cause);
		}

	}

}
