package dev.viewstamped.benchmark;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Measures the handoff of one contended lock between sessions. An operation starts when
 * the holder releases the lock and ends when another session acquires it. With three
 * sessions, the next holder has always been waiting for a while. Supports only one lane.
 */
public class PassedLock implements Kv {

	/**
	 * The number of sessions.
	 */
	protected static final int SESSIONS = 3;

	private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

	private static final int CLOSE_SECONDS = 10;

	private static final String NAME = "passed";

	private final List<Locks> sessions = new ArrayList<>();

	private final ExecutorService threads = Executors.newFixedThreadPool(SESSIONS);

	private final Map<String, Long> counts = new HashMap<>();

	private volatile Runnable taken = () -> {
	};

	private volatile Locks holder;

	private volatile boolean closed;

	/**
	 * Start passing a lock between sessions.
	 * @param connect opens a session
	 */
	protected PassedLock(Supplier<Locks> connect) {
		for (int i = 0; i < SESSIONS; i++) {
			this.sessions.add(connect.get());
		}
		this.sessions.forEach((session) -> this.threads.execute(() -> takeTurns(session)));
	}

	private void takeTurns(Locks session) {
		while (!this.closed) {
			try {
				AutoCloseable lock = session.lock(NAME);
				if (session != this.holder) {
					this.holder = session;
					// The lane calls put() from this callback, and the release follows
					// immediately
					this.taken.run();
				}
				lock.close();
			}
			catch (Exception ex) {
				// The server has not started yet
				ex.printStackTrace();
				LockSupport.parkNanos(RETRY_NANOS);
			}
		}
	}

	@Override
	public CompletableFuture<Long> put(Operation operation) {
		CompletableFuture<Long> passed = new CompletableFuture<>();
		long earlier = this.counts.merge(operation.key(), 1L, Long::sum) - 1;
		this.taken = () -> passed.complete(earlier);
		return passed;
	}

	@Override
	public void close() throws IOException {
		this.closed = true;
		this.threads.shutdown();
		try {
			// Let each session take the lock one last time
			if (!this.threads.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
				throw new IOException("A caller is still waiting for the lock");
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		for (Locks session : this.sessions) {
			session.close();
		}
	}

}
