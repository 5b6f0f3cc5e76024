package dev.viewstamped.internal.transport;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.viewstamped.internal.protocol.handshake.ConnectionRole;
import org.jspecify.annotations.Nullable;

/**
 * The successive attempts to open a WebSocket to one replica. If all request threads of
 * its server are busy, an attempt waits in that server's queue, possibly for longer than
 * its timeout. The oldest such attempt stays open to keep its place in the queue. New
 * attempts are still made, because the silence may also be due to a proxy or a failed
 * machine.
 */
final class ConnectAttempts implements AutoCloseable {

	private static final Duration MAX_QUEUED = Duration.ofMinutes(5);

	private final TransportContext context;

	private final String path;

	/** A timed-out attempt that stays open to keep its place in the server's queue. */
	private @Nullable ConnectAttempt queued;

	private volatile @Nullable ConnectAttempt latest;

	private final AtomicBoolean outdated = new AtomicBoolean();

	/** Whether the last attempt got a TCP connection, but no HTTP response in time. */
	private volatile boolean unanswered;

	ConnectAttempts(TransportContext context, ConnectionRole role) {
		this.context = context;
		this.path = role.isMember() ? "peer" : "client";
	}

	/**
	 * Start a connect attempt, and wait until it or an older, open attempt completes.
	 * @param cancelled ends the wait early
	 * @return the attempt that has succeeded
	 */
	ConnectAttempt open(URI base, Duration timeout, CompletableFuture<?> cancelled)
			throws ConnectFailedException, IOException, InterruptedException {
		URI endpoint = URI.create(base + (base.toString().endsWith("/") ? "" : "/") + this.path);
		ConnectAttempt older = this.queued;
		boolean outdated = this.outdated.getAndSet(false);
		if (older != null && (outdated || !older.endpoint().equals(endpoint)
				|| older.upgraded().isCompletedExceptionally() || older.age().compareTo(MAX_QUEUED) > 0)) {
			close();
			older = null;
		}
		ConnectAttempt fresh = new ConnectAttempt(this.context, endpoint);
		this.latest = fresh;
		ConnectAttempt chosen = null;
		try {
			fresh.start(timeout);
			awaitAny(timeout, cancelled, fresh.upgraded(), ((older != null) ? older : fresh).upgraded());
			this.unanswered = fresh.isQueued();
			if (older != null && !this.outdated.get() && older.upgraded().isDone()
					&& !older.upgraded().isCompletedExceptionally()) {
				this.unanswered = false;
				this.queued = null;
				chosen = older;
			}
			else if (fresh.upgraded().isDone()) {
				fresh.upgraded().get();
				chosen = fresh;
				close();
			}
			else if (older == null && fresh.isQueued()) {
				this.queued = fresh;
			}
		}
		catch (ExecutionException ex) {
			throw (ConnectFailedException) Objects.requireNonNull(ex.getCause());
		}
		finally {
			if (fresh != chosen && fresh != this.queued) {
				fresh.abandon();
			}
		}
		if (chosen == null) {
			throw ConnectFailedException.timedOut();
		}
		return chosen;
	}

	private static void awaitAny(Duration timeout, CompletableFuture<?>... futures) throws InterruptedException {
		CountDownLatch done = new CountDownLatch(1);
		CompletableFuture.anyOf(futures).whenComplete((_, _) -> done.countDown());
		done.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
	}

	/**
	 * Return whether the remote machine accepts TCP connections, but its server sends no
	 * HTTP response. May be called on any thread.
	 */
	boolean areUnanswered() {
		ConnectAttempt attempt = this.latest;
		return this.unanswered || (attempt != null && attempt.isQueued());
	}

	/**
	 * Discard all earlier connect attempts, because the address may now refer to another
	 * process. May be called on any thread.
	 */
	void startOver() {
		this.outdated.set(true);
	}

	/**
	 * Abort the attempt that is still waiting in the server's queue, if there is one.
	 */
	@Override
	public void close() {
		if (this.queued != null) {
			this.queued.abandon();
			this.queued = null;
		}
	}

}
