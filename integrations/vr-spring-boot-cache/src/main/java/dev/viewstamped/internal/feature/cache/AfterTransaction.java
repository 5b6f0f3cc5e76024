package dev.viewstamped.internal.feature.cache;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Consumer;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Repeats a cache invalidation when the caller's database transaction has completed.
 * While it is open, other callers may cache the old value again, and the transaction
 * itself may cache a value that is then rolled back.
 * <p>
 * A reactive transaction is in the subscriber's context, which Spring does not pass to a
 * cache. A write is therefore repeated after each reactive transaction that was open in
 * this instance at the time. A needless repetition costs only a cache miss.
 */
final class AfterTransaction {

	/** Beyond this many writes, a reactive transaction clears their caches instead. */
	private static final int MAX_WRITES = 256;

	private static final boolean TRANSACTIONS_PRESENT = ClassUtils.isPresent(
			"org.springframework.transaction.support.TransactionSynchronization",
			AfterTransaction.class.getClassLoader());

	/** The open reactive transactions. One that is abandoned never reports its end. */
	private final Map<Object, Reactive> open = new WeakHashMap<>();

	private final Consumer<String> clear;

	/**
	 * Create an instance.
	 * @param clear clears the local caches of a name on all instances
	 */
	AfterTransaction(Consumer<String> clear) {
		this.clear = clear;
	}

	/**
	 * Register an action if there is a transaction.
	 * @param action receives whether the transaction has committed
	 * @param onFailure receives its failure, which can no longer reach the caller
	 */
	void run(String cache, Consumer<Boolean> action, Consumer<Throwable> onFailure) {
		Consumer<Boolean> guarded = (committed) -> {
			try {
				action.accept(committed);
			}
			catch (RuntimeException ex) {
				onFailure.accept(ex);
			}
		};
		if (TRANSACTIONS_PRESENT && TransactionSynchronizationManager.isSynchronizationActive()) {
			new Synchronization(guarded).register();
		}
		synchronized (this) {
			this.open.values().forEach((transaction) -> transaction.add(cache, guarded));
		}
	}

	synchronized void began(Object reactiveTransaction) {
		this.open.put(reactiveTransaction, new Reactive());
	}

	void ended(Object reactiveTransaction, boolean committed) {
		Reactive ended;
		synchronized (this) {
			ended = this.open.remove(reactiveTransaction);
			if (ended == null) {
				// Spring reports the end of a savepoint, but not its beginning
				this.open.values().forEach((outer) -> outer.partlyRolledBack |= !committed);
				return;
			}
		}
		ended.overflowed.forEach(this.clear);
		ended.actions.forEach((action) -> action.accept(committed && !ended.partlyRolledBack));
	}

	private static final class Reactive {

		private final List<Consumer<Boolean>> actions = new ArrayList<>();

		private final Set<String> overflowed = new HashSet<>();

		private boolean partlyRolledBack;

		void add(String cache, Consumer<Boolean> action) {
			if (this.actions.size() < MAX_WRITES) {
				this.actions.add(action);
			}
			else {
				this.overflowed.add(cache);
			}
		}

	}

	private static final class Synchronization implements TransactionSynchronization {

		private final Consumer<Boolean> action;

		private boolean partlyRolledBack;

		Synchronization(Consumer<Boolean> action) {
			this.action = action;
		}

		void register() {
			TransactionSynchronizationManager.registerSynchronization(this);
		}

		/** Run before the transaction's other listeners, which may read the cache. */
		@Override
		public int getOrder() {
			return HIGHEST_PRECEDENCE;
		}

		@Override
		public void savepointRollback(Object savepoint) {
			this.partlyRolledBack = true;
		}

		@Override
		public void afterCompletion(int status) {
			this.action.accept(status == STATUS_COMMITTED && !this.partlyRolledBack);
		}

	}

}
