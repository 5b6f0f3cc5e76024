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
 * A process that takes one lock after the other, with the session and the commands of
 * production, and without a thread that waits.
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

	/** Op-number of the claim, 0 until it is known. */
	private long claimed;

	private long fencingNumber;

	private boolean leaving;

	/** Whether the replica of this process has not heard of the claim. */
	private boolean behind;

	/** Whether an answer is to come. */
	private boolean asking;

	/**
	 * Create a user without a lock.
	 * @param operations the group
	 * @param time the clocks of the process
	 * @param random decides what it does
	 * @param listener told of each lock that it gets
	 */
	public LockUser(VrOperations operations, Time time, RandomGenerator random, Listener listener) {
		this.operations = operations;
		this.time = time;
		this.random = random;
		this.listener = listener;
	}

	/**
	 * Whether it relies on having a lock.
	 * @param number the fencing number of the grant
	 */
	public boolean holds(long number) {
		LockSession present = this.session;
		return this.fencingNumber == number && present != null && present.isOpen();
	}

	/**
	 * Whether it has and wants no lock.
	 */
	public boolean isIdle() {
		return this.session == null;
	}

	/**
	 * Do what is next.
	 * @param more whether to take more locks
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
			// Whatever became of it
			ask(id, () -> this.operations.submit(new ReleaseLock(id)).thenRun(() -> {
				if (id.equals(this.claim)) {
					this.claim = null;
				}
			}));
		}
		else if (this.fencingNumber == 0) {
			// The replica may follow no more at any time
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
	 * Told of grants.
	 */
	@FunctionalInterface
	public interface Listener {

		/**
		 * The process has a lock.
		 * @param lock the lock's name
		 * @param fencingNumber the fencing number
		 */
		void granted(String lock, long fencingNumber);

	}

}
