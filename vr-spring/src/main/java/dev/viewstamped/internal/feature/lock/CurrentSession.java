package dev.viewstamped.internal.feature.lock;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.lock.LockCommands.EndLease;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Manages this process's {@link LockSession}: opens it on demand, renews its lease, and
 * closes it after it has been idle for a lease period.
 */
final class CurrentSession {

	private static final Log logger = NonBlockingLog.of(CurrentSession.class);

	private static final Duration STOP_TIMEOUT = Duration.ofSeconds(1);

	private final VrOperations operations;

	private final Duration lease;

	private final Supplier<String> process;

	private final Time time;

	private final Supplier<UUID> idGenerator;

	/**
	 * The latest session, which may still be opening, or {@code null} if there is none.
	 */
	private @Nullable CompletableFuture<LockSession> latest;

	private volatile boolean rejecting;

	private volatile boolean stopped;

	CurrentSession(VrOperations operations, Duration lease, Supplier<String> process, Time time,
			Supplier<UUID> idGenerator) {
		this.operations = operations;
		this.lease = lease;
		this.process = process;
		this.time = time;
		this.idGenerator = idGenerator;
	}

	/**
	 * Wait for the session, opening one if necessary. Concurrent callers share the same
	 * session.
	 */
	LockSession open(Deadline deadline) throws InterruptedException {
		CompletableFuture<LockSession> session = openAsync();
		return session.isDone() ? deadline.await(session) : deadline.awaitGroup(this.operations, () -> session);
	}

	synchronized CompletableFuture<LockSession> openAsync() {
		if (this.rejecting) {
			throw new ReplicaUnavailableException("This application is shutting down and no longer acquires locks");
		}
		discardIfEnded();
		CompletableFuture<LockSession> session = this.latest;
		if (session == null || session.isCompletedExceptionally()) {
			session = LockSession.open(this.idGenerator.get(), this.process.get(), this.lease, this.operations,
					this.time);
			this.latest = session;
		}
		return session;
	}

	private synchronized @Nullable LockSession current() {
		CompletableFuture<LockSession> session = this.latest;
		return (session != null && session.isDone() && !session.isCompletedExceptionally()) ? session.join() : null;
	}

	/**
	 * Discard a session that has ended locally, and end it in the group so that the group
	 * need not wait for its lease to expire.
	 */
	private synchronized void discardIfEnded() {
		LockSession session = current();
		if (session != null && !session.isOpen()) {
			this.latest = null;
			// Unless the process is stopping, its jobs may still be using their locks
			endInGroup(this.stopped ? session.endCommand() : session.lossCommand()).whenComplete((_, failure) -> {
				if (failure != null) {
					logger.debug("Failed to close this instance's lock session; it will end when its lease expires",
							failure);
				}
			});
		}
	}

	private CompletableFuture<?> endInGroup(EndLease command) {
		return this.operations.submit(command)
			.thenCompose((more) -> more.value() ? endInGroup(command) : CompletableFuture.completedFuture(null));
	}

	/**
	 * Renew the session if a renewal is due, or end it if it is idle.
	 * @param needed whether there are any lock requests
	 */
	synchronized void maintain(boolean needed) {
		LockSession session = current();
		if (session != null && !needed && session.isIdle()) {
			session.end();
		}
		discardIfEnded();
		if (session != null && session.isOpen()) {
			session.renew();
		}
	}

	synchronized boolean exists() {
		return this.latest != null && !this.latest.isCompletedExceptionally();
	}

	boolean isStopped() {
		return this.stopped;
	}

	void rejectNewRequests() {
		this.rejecting = true;
	}

	boolean isRejecting() {
		return this.rejecting;
	}

	/**
	 * Stop opening sessions, and invalidate the current one locally.
	 * @return the latest session, which may still be opening, or {@code null} if there is
	 * none
	 */
	synchronized @Nullable CompletableFuture<LockSession> stop() {
		rejectNewRequests();
		this.stopped = true;
		LockSession session = current();
		if (session != null) {
			session.end();
		}
		return exists() ? this.latest : null;
	}

	/**
	 * End a session in the group as soon as it is open.
	 * @return a future that completes when the group has ended the session
	 */
	CompletableFuture<?> end(CompletableFuture<LockSession> session) {
		return session.thenCompose((opened) -> {
			opened.end();
			return endInGroup(opened.endCommand());
		});
	}

	/**
	 * End a session and wait for the group to confirm it.
	 */
	void awaitEnd(CompletableFuture<LockSession> session) {
		try {
			end(session).get(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (ExecutionException | TimeoutException ex) {
			logger.info("The group did not confirm the release of this instance's locks (" + ex
					+ "). They are released when their lease expires");
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
		}
	}

}
