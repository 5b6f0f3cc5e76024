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

	private static final int TICKS_PER_SURE_ANSWER = 50;

	private static final long WAIT_MILLIS = 200;

	private final VrOperations operations;

	private final Time time;

	private final RandomGenerator random;

	private final Listener listener;

	private @Nullable CompletableFuture<LockSession> opening;

	private @Nullable LockSession session;

	private @Nullable LockRequestId claim;

	private String lock = "";

	/** The op-number of the lock request, or 0 until it is known. */
	private long claimed;

	private long fencingNumber;

	private boolean leaving;

	/** Whether the local replica has not yet applied the lock request. */
	private boolean behind;

	/** Whether a response is outstanding. */
	private boolean asking;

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
	 * @param number the fencing token of the grant
	 */
	public boolean holds(long number) {
		LockSession present = this.session;
		return this.fencingNumber == number && present != null && present.isOpen();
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
		LockSession present = this.session;
		if (present == null) {
			open(more);
		}
		else if (!present.isOpen()) {
			end();
		}
		else {
			present.renew();
			if (this.asking) {
				return;
			}
			if (this.claim == null) {
				next(present, more);
			}
			else {
				goOn(this.claim);
			}
		}
	}

	@Override
	public String toString() {
		return "request %s on '%s' as op %s, fencing token %s%s%s".formatted(this.claim, this.lock, this.claimed,
				this.fencingNumber, this.leaving ? ", leaving" : "", this.asking ? ", asking" : "");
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
		this.claim = null;
		this.fencingNumber = 0;
		this.asking = false;
	}

	private void next(LockSession present, boolean more) {
		if (!more) {
			this.operations.submit(present.ending());
			end();
			return;
		}
		LockRequestId id = present.nextClaim();
		this.claim = id;
		this.lock = "lock" + this.random.nextInt(LOCKS);
		this.claimed = 0;
		this.leaving = false;
		ask(id, () -> this.operations.submit(new ClaimLock(id, this.lock, "user", true, false, 0))
			.thenAccept((result) -> {
				if (id.equals(this.claim)) {
					this.claimed = result.viewstamp().opNumber();
					answered(result.value());
				}
			}));
	}

	private void goOn(LockRequestId id) {
		if (this.leaving || this.claimed == 0) {
			// Release the request, whatever its outcome was
			ask(id, () -> this.operations.submit(new ReleaseLock(id)).thenRun(() -> {
				if (id.equals(this.claim)) {
					this.claim = null;
				}
			}));
		}
		else if (this.fencingNumber == 0) {
			// The local replica may stop following the group at any time
			boolean sure = this.behind || this.random.nextInt(TICKS_PER_SURE_ANSWER) == 0;
			ReadOptions options = sure ? ReadOptions.linearizable() : ReadOptions.stale();
			ask(id, () -> this.operations.submitQuery(new FindClaim(id, this.random.nextInt(2) * WAIT_MILLIS), options)
				.thenAccept((found) -> {
					this.behind = found.opNumber() < this.claimed;
					if (id.equals(this.claim) && !this.behind) {
						answered(found.value());
					}
				}));
		}
		else if (this.random.nextInt(TICKS_HELD) == 0) {
			this.fencingNumber = 0;
			this.leaving = true;
		}
	}

	private void ask(LockRequestId id, Supplier<CompletableFuture<Void>> question) {
		this.asking = true;
		question.get().whenComplete((done, failure) -> {
			if (this.claim == null || id.equals(this.claim)) {
				this.asking = false;
			}
		});
	}

	private void answered(LockResponse answer) {
		LockSession present = this.session;
		if (answer.isGranted() && present != null && present.isOpen()) {
			this.fencingNumber = answer.fencingNumber();
			this.listener.granted(this.lock, this.fencingNumber);
		}
		else if (!answer.isWaiting()) {
			this.leaving = true;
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
		 * @param fencingNumber the fencing token
		 */
		void granted(String lock, long fencingNumber);

	}

}
