package dev.viewstamped.internal.feature.messaging;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.GroupMonitor;
import dev.viewstamped.GroupStatus;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.spi.CallRetry;
import dev.viewstamped.internal.spi.Causes;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ConcurrentLruCache;

/**
 * Advice that makes a message listener wait while the group cannot serve it.
 * <p>
 * A blocking call that fails is retried where it is, so the listener's code notices only
 * a delay. A command that may have been applied is never sent as a new one: its call
 * waits for the reply, and fails if the client session ends. A call also fails if the
 * listener has a transaction open, which must not hold its connection and locks for an
 * outage. The wait then follows the rollback, and the listener is invoked again. The same
 * happens for any other transient failure that the listener throws, such as that of a
 * future or a lock.
 */
public final class WaitingListener implements MethodInterceptor {

	private static final Log logger = NonBlockingLog.of(WaitingListener.class);

	private static final long CHECK_INTERVAL_MILLIS = 50;

	private static final long LOG_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

	/** The schedules by message. They outlive a delivery, so a limit spans several. */
	private final ConcurrentLruCache<Object, RetrySchedule> schedules = new ConcurrentLruCache<>(1024,
			(_) -> new RetrySchedule());

	private final ListenerContainer container;

	private final GroupMonitor monitor;

	private final AtomicInteger waitingThreads;

	private final LongSupplier nanoTime;

	private final Sleeper sleeper;

	private long nextLogNanos;

	WaitingListener(ListenerContainer container, GroupMonitor monitor, AtomicInteger waitingThreads,
			LongSupplier nanoTime, Sleeper sleeper) {
		this.container = container;
		this.monitor = monitor;
		this.waitingThreads = waitingThreads;
		this.nanoTime = nanoTime;
		this.sleeper = sleeper;
		this.nextLogNanos = nanoTime.getAsLong();
	}

	/**
	 * Return a factory for a proxy that has this advice and the listener's interfaces.
	 */
	ProxyFactory proxyFactory(Object listener) {
		ProxyFactory factory = new ProxyFactory(listener);
		factory.addInterface(Installed.class);
		factory.addAdvice(this);
		return factory;
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		if (!invocation.getMethod().getName().startsWith("onMessage")) {
			return invocation.proceed();
		}
		Delivery delivery = new Delivery(Objects.requireNonNull(invocation.getArguments()[0]));
		try {
			return delivery.during(() -> {
				delivery.run((ProxyMethodInvocation) invocation);
				return null;
			});
		}
		finally {
			delivery.endWait();
		}
	}

	/**
	 * Wait before a container delivers a message again, if its failure is transient.
	 * @return whether the message should be delivered again
	 */
	boolean delays(Object message, Throwable thrown) {
		VrException failure = transientCause(thrown);
		Delivery delivery = new Delivery(message);
		try {
			return failure != null && delivery.await(failure, () -> false) != Next.GIVE_UP;
		}
		finally {
			delivery.endWait();
			this.container.onRedelivery();
		}
	}

	/**
	 * Offer a failure to the delivery on the calling thread, on behalf of error handling
	 * that runs inside the listener.
	 * @return whether the message will be retried, so that the caller must ignore the
	 * failure
	 */
	static boolean takesOver(Throwable thrown) {
		return CallRetry.current() instanceof Delivery delivery && delivery.takesOver(thrown);
	}

	static @Nullable VrException transientCause(Throwable thrown) {
		VrException failure = Causes.first(thrown, (cause) -> (cause instanceof VrException found) ? found : null);
		return (failure != null && RetrySchedule.isTransient(failure)) ? failure : null;
	}

	private static int boundResources() {
		return TransactionSynchronizationManager.getResourceMap().size()
				+ (TransactionSynchronizationManager.isActualTransactionActive() ? 1 : 0);
	}

	private synchronized void logWait(VrException failure) {
		long now = this.nanoTime.getAsLong();
		if (now - this.nextLogNanos >= 0) {
			this.nextLogNanos = now + LOG_INTERVAL_NANOS;
			logger.warn("The listener of %s waits for the group, and its message will be retried. %s"
				.formatted(this.container.describe(), failure.getMessage()));
		}
	}

	/**
	 * One delivery of a message, on the thread of its listener.
	 */
	private final class Delivery extends CallRetry implements TransactionSynchronization {

		private final ListenerContainer container = WaitingListener.this.container;

		/** How many transactional resources may stay open during a wait. */
		private final int lastingResources = this.container.redelivers() ? 0 : boundResources();

		private final boolean inContainerTransaction = TransactionSynchronizationManager.isActualTransactionActive();

		private final Object message;

		/** The key of the message, once it has needed a schedule. */
		private @Nullable Object key;

		/** A failure that needs a retry, even if the listener has caught it. */
		private @Nullable VrException unresolved;

		/** Whether the container has ended the wait. */
		private boolean returning;

		/** When the time of the current wait was last reported to the container. */
		private @Nullable Long reportedNanos;

		Delivery(Object message) {
			this.message = message;
		}

		void run(ProxyMethodInvocation invocation) throws Throwable {
			while (true) {
				Exception thrown = null;
				this.unresolved = null;
				try {
					invocation.invocableClone().proceed();
				}
				catch (Exception ex) {
					thrown = ex;
				}
				VrException escaped = (thrown != null) ? transientCause(thrown) : null;
				VrException failure = (escaped != null) ? escaped : this.unresolved;
				if (failure == null && thrown == null) {
					forgetFailures();
					return;
				}
				if (failure != null && this.container.redelivers()) {
					throw (thrown != null && escaped != null) ? thrown : new MessageReturnedException(failure);
				}
				if (failure == null || !awaitInvocation(failure, invocation)) {
					throw Objects.requireNonNullElse(thrown, failure);
				}
			}
		}

		/**
		 * Wait until the listener can be invoked again.
		 * @return {@code false} to give up
		 */
		private boolean awaitInvocation(VrException failure, MethodInvocation invocation) throws Exception {
			Next next = await(failure, () -> false);
			// The container's transaction would commit the work of both invocations
			if (next == Next.RETURN || (next == Next.RETRY && this.inContainerTransaction)) {
				throw this.container.giveBack(new MessageReturnedException(failure), invocation.getArguments());
			}
			this.container.rewind(this.message);
			return next == Next.RETRY;
		}

		@Override
		protected <T extends @Nullable Object> T retry(VrException first, Supplier<T> call) {
			VrException failure = first;
			while (RetrySchedule.isTransient(failure) && awaitInCall(failure)) {
				try {
					T result = call.get();
					forgetFailures();
					endWait();
					return result;
				}
				catch (VrException ex) {
					failure = ex;
				}
			}
			throw failure;
		}

		@Override
		protected void awaitReply(Future<?> reply) {
			VrException overdue = new CommandOutcomeUnknownException("A command has had no reply yet");
			boolean waits = !mustRollBack();
			while (waits && !reply.isDone()) {
				waits = await(overdue, reply::isDone) == Next.RETRY;
			}
			endWait();
		}

		private boolean awaitInCall(VrException failure) {
			if (mustRollBack()) {
				this.unresolved = failure;
				if (TransactionSynchronizationManager.isSynchronizationActive()) {
					TransactionSynchronizationManager.registerSynchronization(this);
				}
				return false;
			}
			Next next = (failure instanceof CommandOutcomeUnknownException) ? Next.RETURN : await(failure, () -> false);
			if (next == Next.RETURN) {
				this.unresolved = failure;
			}
			return next == Next.RETRY;
		}

		private boolean mustRollBack() {
			// After its completion, a transaction cannot roll back and holds no locks
			boolean completed = TransactionSynchronizationManager.isActualTransactionActive()
					&& !TransactionSynchronizationManager.isSynchronizationActive();
			return !completed && boundResources() > this.lastingResources && !schedule().hasCommitted();
		}

		boolean takesOver(Throwable thrown) {
			VrException escaped = transientCause(thrown);
			VrException failure = (escaped != null) ? escaped : this.unresolved;
			this.unresolved = (failure != null
					&& schedule().next(failure, WaitingListener.this.monitor.status(), now()) != null) ? failure : null;
			return this.unresolved != null;
		}

		/**
		 * A listener that commits despite the failure has either dealt with it, or has
		 * made the call from {@code afterCommit}. The next such call waits.
		 */
		@Override
		public void afterCompletion(int status) {
			if (status == STATUS_COMMITTED && !this.returning) {
				this.unresolved = null;
				schedule().onCommit();
			}
		}

		Next await(VrException failure, BooleanSupplier answered) {
			if (this.returning) {
				return Next.RETURN;
			}

			GroupStatus status = WaitingListener.this.monitor.status();
			Duration delay = schedule().next(failure, status, now());
			if (delay == null) {
				return Next.GIVE_UP;
			}
			if (this.reportedNanos == null) {
				this.reportedNanos = now();
				WaitingListener.this.waitingThreads.incrementAndGet();
			}
			logWait(failure);
			this.returning = !sleep(delay, () -> answered.getAsBoolean()
					|| (!status.available() && WaitingListener.this.monitor.status().available()));
			return this.returning ? Next.RETURN : Next.RETRY;
		}

		/**
		 * Sleep for a delay, or until a condition holds.
		 * @return {@code false} if the container has ended the wait
		 */
		private boolean sleep(Duration delay, BooleanSupplier over) {
			long endNanos = now() + delay.toNanos();
			try {
				while (allowsWaiting()) {
					WaitingListener.this.sleeper.sleep(CHECK_INTERVAL_MILLIS);
					if (now() - endNanos >= 0 || over.getAsBoolean()) {
						return true;
					}
				}
			}
			catch (InterruptedException _) {
				Thread.currentThread().interrupt();
			}
			return false;
		}

		private boolean allowsWaiting() {
			long sinceNanos = Objects.requireNonNull(this.reportedNanos);
			this.reportedNanos = now();
			return this.container.allowsWaiting(this.reportedNanos - sinceNanos);
		}

		private RetrySchedule schedule() {
			this.key = (this.key != null) ? this.key : this.container.keyOf(this.message);
			return WaitingListener.this.schedules.get(this.key);
		}

		private void forgetFailures() {
			if (this.key != null) {
				WaitingListener.this.schedules.remove(this.key);
			}
		}

		void endWait() {
			if (this.reportedNanos != null) {
				this.reportedNanos = null;
				WaitingListener.this.waitingThreads.decrementAndGet();
			}
		}

		private long now() {
			return WaitingListener.this.nanoTime.getAsLong();
		}

	}

	/**
	 * What follows a wait.
	 */
	private enum Next {

		RETRY,

		/** Leave the message to the container, which delivers it again. */
		RETURN,

		/** Pass the failure to the application's error handling. */
		GIVE_UP

	}

	/**
	 * Marks the proxy of a listener that has this advice.
	 */
	public interface Installed {

	}

	@FunctionalInterface
	interface Sleeper {

		void sleep(long millis) throws InterruptedException;

	}

}
