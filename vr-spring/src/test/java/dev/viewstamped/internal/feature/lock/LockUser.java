package dev.viewstamped.internal.feature.lock;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.lock.LockCommands.ClaimLock;
import dev.viewstamped.internal.feature.lock.LockCommands.FindClaim;
import dev.viewstamped.internal.feature.lock.LockCommands.ReleaseLock;
import dev.viewstamped.internal.protocol.replica.port.Time;
import org.jspecify.annotations.Nullable;

/**
 * A simulated process that acquires one lock after another. It uses the production lock
 * session and commands but never blocks a thread.
 */
public final class LockUser {

	private static final Duration LEASE = Duration.ofSeconds(1);

	private static final int LOCKS = 2;

	private static final int TICKS_HELD = 20;

	private static final int TICKS_PER_LINEARIZABLE_READ = 50;

	private static final long WAIT_MILLIS = 200;

	private final VrOperations operations;

	private final Time time;

	private final RandomGenerator random;

	private final Listener listener;

	private @Nullable CompletableFuture<LockSession> opening;

	private @Nullable LockSession session;

	private @Nullable LockRequestId request;

	private String lock = "";

	/** The op-number of the lock request, or 0 until it is known. */
	private long requestOpNumber;

	private long fencingToken;

	private boolean releasing;

	/** Whether the local replica has not yet applied the lock request. */
	private boolean behind;

	/** Whether a response is outstanding. */
	private boolean awaitingResponse;

	/**
	 * Create a user that holds no lock.
	 * @param operations the operations of the group
	 * @param time the clocks of the process
	 * @param random the source of the user's random decisions
	 * @param listener the listener to notify of each grant
	 */
	public LockUser(VrOperations operations, Time time, RandomGenerator random, Listener listener) {
		this.operations = operations;
		this.time = time;
		this.random = random;
		this.listener = listener;
	}

	/**
	 * Return whether this user believes that it holds a lock.
	 * @param token the fencing token of the grant
	 */
	public boolean holds(long token) {
		LockSession current = this.session;
		return this.fencingToken == token && current != null && current.isOpen();
	}

	/**
	 * Return whether this user neither holds nor wants a lock.
	 */
	public boolean isIdle() {
		return this.session == null;
	}

	/**
	 * Perform the next step.
	 * @param more whether to acquire more locks
	 */
	public void tick(boolean more) {
		LockSession current = this.session;
		if (current == null) {
			open(more);
		}
		else if (!current.isOpen()) {
			end();
		}
		else {
			current.renew();
			if (this.awaitingResponse) {
				return;
			}
			if (this.request == null) {
				next(current, more);
			}
			else {
				advance(this.request);
			}
		}
	}

	@Override
	public String toString() {
		return "request %s on '%s' as op %s, fencing token %s%s%s".formatted(this.request, this.lock,
				this.requestOpNumber, this.fencingToken, this.releasing ? ", leaving" : "",
				this.awaitingResponse ? ", asking" : "");
	}

	private void open(boolean more) {
		CompletableFuture<LockSession> latest = this.opening;
		if (latest != null && latest.isDone()) {
			this.opening = null;
			this.session = latest.isCompletedExceptionally() ? null : latest.join();
		}
		else if (latest == null && more) {
			UUID id = new UUID(this.random.nextLong(), this.random.nextLong());
			this.opening = LockSession.open(id, "process", LEASE, this.operations, this.time);
		}
	}

	private void end() {
		this.session = null;
		this.request = null;
		this.fencingToken = 0;
		this.awaitingResponse = false;
	}

	private void next(LockSession current, boolean more) {
		if (!more) {
			this.operations.submit(current.endCommand());
			end();
			return;
		}
		LockRequestId id = current.nextRequestId();
		this.request = id;
		this.lock = "lock" + this.random.nextInt(LOCKS);
		this.requestOpNumber = 0;
		this.releasing = false;
		send(id, () -> this.operations.submit(new ClaimLock(id, this.lock, "user", true, false, 0))
			.thenAccept((result) -> {
				if (id.equals(this.request)) {
					this.requestOpNumber = result.viewstamp().opNumber();
					onResponse(result.value());
				}
			}));
	}

	private void advance(LockRequestId id) {
		if (this.releasing || this.requestOpNumber == 0) {
			// Release the request, whatever its outcome was
			send(id, () -> this.operations.submit(new ReleaseLock(id)).thenRun(() -> {
				if (id.equals(this.request)) {
					this.request = null;
				}
			}));
		}
		else if (this.fencingToken == 0) {
			// The local replica may stop following the group at any time
			boolean linearizable = this.behind || this.random.nextInt(TICKS_PER_LINEARIZABLE_READ) == 0;
			ReadOptions options = linearizable ? ReadOptions.linearizable() : ReadOptions.stale();
			send(id, () -> this.operations.submitQuery(new FindClaim(id, this.random.nextInt(2) * WAIT_MILLIS), options)
				.thenAccept((found) -> {
					this.behind = found.opNumber() < this.requestOpNumber;
					if (id.equals(this.request) && !this.behind) {
						onResponse(found.value());
					}
				}));
		}
		else if (this.random.nextInt(TICKS_HELD) == 0) {
			this.fencingToken = 0;
			this.releasing = true;
		}
	}

	private void send(LockRequestId id, Supplier<CompletableFuture<Void>> call) {
		this.awaitingResponse = true;
		call.get().whenComplete((done, failure) -> {
			if (this.request == null || id.equals(this.request)) {
				this.awaitingResponse = false;
			}
		});
	}

	private void onResponse(LockResponse response) {
		LockSession current = this.session;
		if (response.isGranted() && current != null && current.isOpen()) {
			this.fencingToken = response.fencingToken();
			this.listener.granted(this.lock, this.fencingToken);
		}
		else if (!response.isWaiting()) {
			this.releasing = true;
		}
	}

	/**
	 * Callback for lock grants.
	 */
	@FunctionalInterface
	public interface Listener {

		/**
		 * Called when the process has acquired a lock.
		 * @param lock the name of the lock
		 * @param fencingToken the fencing token
		 */
		void granted(String lock, long fencingToken);

	}

}
