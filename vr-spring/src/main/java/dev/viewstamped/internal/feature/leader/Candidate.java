package dev.viewstamped.internal.feature.leader;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.HeldLock;
import dev.viewstamped.LeaderLifecycle;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * This instance's candidate in the application-level leader election for one role.
 * Acquires the role's lock and runs the role's beans while it holds the lock.
 */
final class Candidate implements Runnable {

	private static final Log logger = NonBlockingLog.of(Candidate.class);

	private static final String PREFIX = "leader:";

	/** Backoff after a failure, which gives other instances a chance to take the role. */
	private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

	/** How long a bean's start method may run before the next bean is started. */
	private static final Duration START_WAIT = Duration.ofSeconds(1);

	/** How often to check the lease, which a jump of the wall clock can expire. */
	private static final Duration LEASE_CHECK_INTERVAL = Duration.ofMillis(250);

	private final String role;

	private final List<LeaderLifecycle> beans;

	private final ReplicatedLocks locks;

	/** The remaining lease time at which the beans are stopped. */
	private final Duration stopMargin;

	private final ThreadFactory threads;

	private final CompletableFuture<Void> terminated = new CompletableFuture<>();

	private volatile boolean stopped;

	/** The lock of the latest term in the role. */
	private volatile @Nullable HeldLock heldLock;

	/**
	 * The candidate's thread, which {@link #stop} interrupts, or {@code null} while that
	 * thread is stopping the leader beans and must not be interrupted.
	 */
	private @Nullable Thread interruptible;

	Candidate(String role, List<LeaderLifecycle> beans, ReplicatedLocks locks, Duration lease, ThreadFactory threads) {
		this.stopMargin = lease.dividedBy(4);
		this.role = role;
		this.beans = beans;
		this.locks = locks;
		this.threads = threads;
	}

	/**
	 * Step down from the role, or withdraw from the election.
	 * @return a future that completes once the beans have stopped and the role is
	 * released
	 */
	CompletableFuture<Void> stop() {
		this.stopped = true;
		interrupt();
		return this.terminated;
	}

	/**
	 * Release the role although its beans have not stopped, so that the shutdown does not
	 * wait for its lock too.
	 */
	void abandon() {
		HeldLock lock = this.heldLock;
		if (lock != null) {
			lock.release();
		}
	}

	private synchronized void interrupt() {
		if (this.interruptible != null) {
			this.interruptible.interrupt();
		}
	}

	private synchronized void allowInterrupts() throws InterruptedException {
		if (this.stopped) {
			throw new InterruptedException();
		}
		this.interruptible = Thread.currentThread();
	}

	private synchronized void forbidInterrupts() {
		this.interruptible = null;
		Thread.interrupted();
	}

	@Override
	public void run() {
		while (!this.stopped) {
			try {
				allowInterrupts();
				if (!campaign()) {
					allowInterrupts();
					Thread.sleep(RETRY_DELAY.toMillis());
				}
			}
			catch (InterruptedException _) {
				logger.debug("Interrupted while holding or waiting for role '" + this.role + "'");
			}
		}
		this.terminated.complete(null);
	}

	private boolean campaign() throws InterruptedException {
		try (HeldLock leadership = this.locks.lock(PREFIX + this.role)) {
			this.heldLock = leadership;
			if (awaitRenewal(leadership)) {
				lead(leadership);
			}
			return true;
		}
		catch (InterruptedException ex) {
			throw ex;
		}
		catch (Exception | Error ex) {
			logger.error("This instance failed to assume role '" + this.role
					+ "' and will retry. Another instance may take the role in the meantime", ex);
			return false;
		}
	}

	/**
	 * Wait until at least half of the lock's lease remains. A process that is cut off
	 * from the group can reacquire a locally cached lock whose lease is about to expire,
	 * and would then start its leader beans only to stop them again.
	 * @return {@code false} if the lock is lost
	 */
	private boolean awaitRenewal(HeldLock leadership) throws InterruptedException {
		while (leadership.isHeld() && leadership.remaining().compareTo(this.stopMargin.multipliedBy(2)) < 0) {
			TimeUnit.NANOSECONDS.sleep(this.stopMargin.toNanos() / 10);
		}
		return leadership.isHeld();
	}

	private void lead(HeldLock leadership) throws InterruptedException, ExecutionException {
		Deque<BeanRun> runs = new ArrayDeque<>();
		CompletableFuture<Void> ended = new CompletableFuture<>();
		leadership.onLoss(() -> ended.complete(null));
		logger.info("This instance has role '" + this.role + "', with fencing token " + leadership.fencingToken());
		try {
			for (LeaderLifecycle bean : this.beans) {
				BeanRun run = new BeanRun(bean, leadership.fencingToken(), this.threads, ended::completeExceptionally);
				runs.push(run);
				CompletableFuture<?> next = run.started()
					.copy()
					.completeOnTimeout(false, START_WAIT.toMillis(), TimeUnit.MILLISECONDS);
				if (!leadsUntil(next, ended, leadership)) {
					return;
				}
			}
			leadsUntil(ended, ended, leadership);
		}
		finally {
			forbidInterrupts();
			runs.forEach(BeanRun::interrupt);
			runs.forEach((run) -> run.stop(this.stopMargin.dividedBy(runs.size())));
			runs.forEach(BeanRun::awaitStopped);
			logger.info("This instance no longer has role '" + this.role + "'");
		}
	}

	/**
	 * Wait for an event while monitoring the lease.
	 * @param ended completes when the lock is lost or a bean fails
	 * @return {@code false} if leadership ended first
	 * @throws ExecutionException if a bean failed
	 */
	private boolean leadsUntil(CompletableFuture<?> event, CompletableFuture<?> ended, HeldLock leadership)
			throws InterruptedException, ExecutionException {
		Semaphore wakeUp = new Semaphore(0);
		CompletableFuture.anyOf(event, ended).whenComplete((_, _) -> wakeUp.release());
		while (!ended.isDone() && !this.stopped) {
			long usableNanos = leadership.remaining().minus(this.stopMargin).toNanos();
			if (usableNanos <= 0) {
				logger.warn("This instance is stepping down from role '" + this.role
						+ "' because it cannot renew its lease");
				return false;
			}
			if (event.isDone()) {
				return true;
			}
			wakeUp.tryAcquire(Math.min(usableNanos, LEASE_CHECK_INTERVAL.toNanos()), TimeUnit.NANOSECONDS);
		}
		if (ended.isDone()) {
			ended.get();
		}
		return false;
	}

}
