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
 * Has one lock go from one session to another. An operation begins when the session that
 * has the lock releases it, and ends when another one has it. With three of them somebody
 * has waited for a while each time. Takes one lane.
 */
public class PassedLock implements Kv {

	/**
	 * Number of sessions.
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
	 * Begin to pass a lock.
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
					// The lane calls put() in here, and the release follows at once
					this.taken.run();
				}
				lock.close();
			}
			catch (Exception ex) {
				// The server has not started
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
			// The lock goes round once more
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
