package dev.viewstamped.internal.feature.leader;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import dev.viewstamped.LeaderLifecycle;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;

/**
 * One leadership term of a {@link LeaderLifecycle} bean. The bean's {@code start} and
 * {@code stop} methods each run on their own thread, so a bean that blocks can still be
 * stopped and does not hold up other beans.
 */
final class BeanRun {

	private static final Log logger = NonBlockingLog.of(Candidate.class);

	/**
	 * How long to wait for an interrupted {@code start} to return before calling
	 * {@code stop}.
	 */
	private static final long INTERRUPT_MILLIS = 100;

	private final LeaderLifecycle bean;

	private final ThreadFactory threads;

	private final Thread starter;

	/** Completes when {@code start} ends, with {@code true} if it returned normally. */
	private final CompletableFuture<Boolean> started = new CompletableFuture<>();

	private final CompletableFuture<Void> stopped = new CompletableFuture<>();

	private volatile boolean interrupted;

	/**
	 * Start the given bean.
	 * @param onFailure called if {@code start} throws an exception before it is
	 * interrupted
	 */
	BeanRun(LeaderLifecycle bean, long fencingToken, ThreadFactory threads, Consumer<Throwable> onFailure) {
		this.bean = bean;
		this.threads = threads;
		this.starter = threads.newThread(() -> callStart(fencingToken, onFailure));
		this.starter.start();
	}

	private void callStart(long fencingToken, Consumer<Throwable> onFailure) {
		try {
			this.bean.start(fencingToken);
			this.started.complete(true);
		}
		catch (Throwable ex) {
			if (this.interrupted) {
				logger.debug("The start method of " + this.bean + " was interrupted because its role ended", ex);
			}
			else {
				onFailure.accept(ex);
			}
			this.started.complete(false);
		}
	}

	CompletableFuture<Boolean> started() {
		return this.started;
	}

	void interrupt() {
		this.interrupted = true;
		this.starter.interrupt();
	}

	/**
	 * Stop the bean, whether or not {@code start} has returned.
	 * @param timeout how long to wait for the bean to stop
	 */
	void stop(Duration timeout) {
		this.threads.newThread(this::stopAndAwaitStart).start();
		this.stopped.copy().completeOnTimeout(null, timeout.toNanos(), TimeUnit.NANOSECONDS).join();
	}

	private void stopAndAwaitStart() {
		this.started.copy().completeOnTimeout(false, INTERRUPT_MILLIS, TimeUnit.MILLISECONDS).join();
		boolean starting = !this.started.isDone();
		callStop();
		if (starting && this.started.join()) {
			// start() may have launched work after the first call to stop()
			callStop();
		}
		this.stopped.complete(null);
	}

	private void callStop() {
		try {
			this.bean.stop();
		}
		catch (Throwable ex) {
			logger.error("Leader bean " + this.bean + " failed to stop", ex);
		}
	}

	/**
	 * Wait until both {@code start} and {@code stop} have returned.
	 */
	void awaitStopped() {
		if (!this.stopped.isDone()) {
			logger.warn("Leader bean " + this.bean + " has not returned from start() or stop() yet. Its role is not"
					+ " released until it does, unless the lease expires");
		}
		this.stopped.join();
	}

}
