package dev.viewstamped.leader;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.HeldLock;
import dev.viewstamped.LeaderLifecycle;
import dev.viewstamped.ReplicatedLocks;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * This instance's candidate in the application-level leader election for one role:
 * acquires the role's lock, and runs the role's beans while it holds it.
 */
final class Candidate implements Runnable {

	private static final Log logger = LogFactory.getLog(Candidate.class);

	private static final String PREFIX = "leader:";

	/** Time for others after a failure, which may not befall them. */
	private static final Duration PAUSE = Duration.ofSeconds(1);

	private final String role;

	private final List<LeaderLifecycle> beans;

	private final ReplicatedLocks locks;

	/** What is left of the lease when beans are stopped. */
	private final Duration timeToStop;

	private final ThreadFactory threads;

	private final CompletableFuture<Void> end = new CompletableFuture<>();

	private volatile boolean stopped;

	/** This candidate's thread, except while it stops beans. */
	private @Nullable Thread interruptible;

	Candidate(String role, List<LeaderLifecycle> beans, ReplicatedLocks locks, Duration lease, ThreadFactory threads) {
		this.timeToStop = lease.dividedBy(4);
		this.role = role;
		this.beans = beans;
		this.locks = locks;
		this.threads = threads;
	}

	/**
	 * Give the role away, or stand for it no longer.
	 * @return complete once the beans are stopped and the role is free
	 */
	CompletableFuture<Void> stop() {
		this.stopped = true;
		interrupt();
		return this.end;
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
				if (!stand()) {
					allowInterrupts();
					Thread.sleep(PAUSE.toMillis());
				}
			}
			catch (InterruptedException ex) {
				logger.debug("Role '" + this.role + "' has ended here, or the wait for it");
			}
		}
		this.end.complete(null);
	}

	private boolean stand() throws InterruptedException {
		try (HeldLock leadership = this.locks.lock(PREFIX + this.role)) {
			if (awaitRenewal(leadership)) {
				lead(leadership);
			}
			return true;
		}
		catch (InterruptedException ex) {
			throw ex;
		}
		catch (Exception | Error ex) {
			logger.error("This copy cannot have role '" + this.role + "' now. Others may; it tries again", ex);
			return false;
		}
	}

	/**
	 * A process that is cut off gets the lock that it has kept, with little of the lease
	 * left. Beans would only be started to be stopped again.
	 * @return {@code false} if the lock is lost
	 */
	private boolean awaitRenewal(HeldLock leadership) throws InterruptedException {
		while (leadership.isHeld() && leadership.remaining().compareTo(this.timeToStop.multipliedBy(2)) < 0) {
			TimeUnit.NANOSECONDS.sleep(this.timeToStop.toNanos() / 10);
		}
		return leadership.isHeld();
	}

	private void lead(HeldLock leadership) throws Exception {
		Deque<LeaderLifecycle> started = new ArrayDeque<>();
		Thread watch = this.threads.newThread(() -> watch(leadership));
		leadership.onLoss(this::interrupt);
		watch.start();
		logger.info("This copy has role '" + this.role + "', with fencing number " + leadership.fencingNumber());
		try {
			for (LeaderLifecycle bean : this.beans) {
				started.push(bean);
				bean.start(leadership.fencingNumber());
				if (this.stopped || leadership.remaining().compareTo(this.timeToStop) <= 0) {
					// The bean may have returned because it was interrupted
					return;
				}
			}
			watch.join();
		}
		finally {
			forbidInterrupts();
			watch.interrupt();
			started.forEach(this::stop);
			logger.info("This copy does not have role '" + this.role + "' any more");
			// It must not interrupt what comes next
			watch.join();
		}
	}

	/**
	 * Interrupt the beans, which may work on the candidate's own thread, while there is
	 * time left to stop.
	 */
	private void watch(HeldLock leadership) {
		try {
			for (Duration left = leadership.remaining(); left.compareTo(this.timeToStop) > 0; left = leadership
				.remaining()) {
				Thread.sleep(left.minus(this.timeToStop).toMillis() + 1);
			}
			logger.warn("This copy gives role '" + this.role + "' up: it cannot renew its lease");
			interrupt();
		}
		catch (InterruptedException ex) {
			logger.debug("Role '" + this.role + "' has ended here");
		}
	}

	private void stop(LeaderLifecycle bean) {
		try {
			bean.stop();
		}
		catch (Exception | Error ex) {
			logger.error("Role '" + this.role + "' ends here, but " + bean + " has failed to stop", ex);
		}
	}

}
