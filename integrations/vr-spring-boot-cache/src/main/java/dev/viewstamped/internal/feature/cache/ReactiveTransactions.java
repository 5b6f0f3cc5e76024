package dev.viewstamped.internal.feature.cache;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;

/** Tells {@link AfterTransaction} when reactive transactions begin and end. */
public final class ReactiveTransactions implements TransactionExecutionListener {

	private final AfterTransaction afterTransaction;

	public ReactiveTransactions(CacheExtension extension) {
		this.afterTransaction = extension.caches().afterTransaction();
	}

	/** Listen to the transactions of a bean, or warn if that is not possible. */
	public void listenTo(String name, ReactiveTransactionManager manager) {
		if (manager instanceof ConfigurableTransactionManager configurable) {
			List<TransactionExecutionListener> all = new ArrayList<>(configurable.getTransactionExecutionListeners());
			all.addFirst(this);
			configurable.setTransactionExecutionListeners(all);
			return;
		}
		NonBlockingLog.of(ReactiveTransactions.class)
			.warn(("Cache evictions are not repeated after the transactions of the bean '%s', because it is not a "
					+ "ConfigurableTransactionManager. Evict and put after the transaction instead")
				.formatted(name));
	}

	@Override
	public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
		if (failure == null) {
			this.afterTransaction.began(transaction);
		}
	}

	@Override
	public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
		this.afterTransaction.ended(transaction, failure == null);
	}

	@Override
	public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
		this.afterTransaction.ended(transaction, false);
	}

}
