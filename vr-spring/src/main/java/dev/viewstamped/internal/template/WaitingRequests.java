package dev.viewstamped.internal.template;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntSupplier;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.internal.spi.log.UserText;
import dev.viewstamped.internal.thread.GroupThreads;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the heap that HTTP requests take while they wait for the group. No thread pool
 * does that for virtual threads or asynchronous responses. Thread-safe.
 * <p>
 * A request may make many calls, on any thread. So a call is refused only if both the
 * open requests and the pending calls have reached the limit. A wait for a lock can be
 * long, so such waits take at most half of the limit.
 */
public final class WaitingRequests {

	private static final String LOCK_CLAIM = "vr.lock.claim";

	private final AtomicLong lockWaiters = new AtomicLong();

	private final LongAdder calls = new LongAdder();

	private final RequestThreads.Wait wait = this.calls::decrement;

	private volatile long limit = Long.MAX_VALUE;

	private volatile IntSupplier openRequests = () -> 0;

	/**
	 * Start limiting the requests.
	 * @param open returns how many requests the web server has begun and not completed
	 */
	public void limitTo(long requests, IntSupplier open) {
		this.limit = requests;
		this.openRequests = open;
	}

	/**
	 * Count a call as pending, until the result is ended. The library's own threads have
	 * no request, and are never refused.
	 * @throws CommandRejectedException if too many requests wait
	 */
	public RequestThreads.Wait enter(String name) {
		// A claim is part of an acquisition, which is counted as a whole
		return LOCK_CLAIM.equals(name) ? RequestThreads.Wait.UNCOUNTED : count(name);
	}

	/** Variant of {@link #enter} for a single attempt to acquire a lock. */
	public RequestThreads.Wait enterLockAttempt() {
		return count(LOCK_CLAIM);
	}

	/**
	 * Variant of {@link #enter} for a thread that waits until a lock is free.
	 * @return the wait, or {@code null} if the waiters for locks have used their share
	 */
	public RequestThreads.@Nullable Wait enterLockWait() {
		checkRoom(LOCK_CLAIM);
		long share = lockShare();
		if (this.lockWaiters.incrementAndGet() > share && this.openRequests.getAsInt() > share
				&& !GroupThreads.isCurrent()) {
			this.lockWaiters.decrementAndGet();
			return null;
		}
		return this.lockWaiters::decrementAndGet;
	}

	/** Create the refusal for a thread that would have to wait beyond that share. */
	public CommandRejectedException lockRefusal(String lock) {
		return new RequestThreads.Refusal(("Lock '%s' was not acquired, because it is taken and %s requests already "
				+ "wait for locks, which is the limit for this heap. Try again later")
			.formatted(UserText.of(lock), lockShare()));
	}

	private long lockShare() {
		return this.limit / 2;
	}

	private RequestThreads.Wait count(String name) {
		checkRoom(name);
		this.calls.increment();
		return this.wait;
	}

	private void checkRoom(String name) {
		if (this.openRequests.getAsInt() > this.limit
				&& this.calls.sum() + Math.min(this.lockWaiters.get(), lockShare()) >= this.limit
				&& !GroupThreads.isCurrent()) {
			throw new RequestThreads.Refusal(
					("The call '%s' was not sent and was not applied, because %s requests already "
							+ "wait for the group, which is the limit for this heap. Try again later")
						.formatted(name, this.limit));
		}
	}

}
