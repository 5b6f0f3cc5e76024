package dev.viewstamped.internal.feature.cache;

import java.util.function.Consumer;

import dev.viewstamped.VrException;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Repeats a cache invalidation when the caller's database transaction has completed.
 * While it is open, other callers may cache the old value again, and the transaction
 * itself may cache a value that is then rolled back.
 */
final class AfterTransaction {

	private static final boolean TRANSACTIONS_PRESENT = ClassUtils.isPresent(
			"org.springframework.transaction.support.TransactionSynchronization",
			AfterTransaction.class.getClassLoader());

	private AfterTransaction() {
	}

	/**
	 * Register an action if there is a transaction.
	 * @param action receives whether the transaction has committed
	 * @param onFailure receives its failure, which can no longer reach the caller
	 */
	static void run(Consumer<Boolean> action, Consumer<VrException> onFailure) {
		if (TRANSACTIONS_PRESENT && TransactionSynchronizationManager.isSynchronizationActive()) {
			new Synchronization(action, onFailure).register();
		}
	}

	private static final class Synchronization implements TransactionSynchronization {

		private final Consumer<Boolean> action;

		private final Consumer<VrException> onFailure;

		private boolean partlyRolledBack;

		Synchronization(Consumer<Boolean> action, Consumer<VrException> onFailure) {
			this.action = action;
			this.onFailure = onFailure;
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
			try {
				this.action.accept(status == STATUS_COMMITTED && !this.partlyRolledBack);
			}
			catch (VrException ex) {
				this.onFailure.accept(ex);
			}
		}

	}

}
