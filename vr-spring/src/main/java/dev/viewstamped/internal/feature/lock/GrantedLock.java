package dev.viewstamped.internal.feature.lock;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import dev.viewstamped.HeldLock;
import dev.viewstamped.internal.spi.NonBlockingThreads;
import dev.viewstamped.internal.spi.log.UserText;

/**
 * {@link HeldLock} implementation: the client-side handle for one acquisition of a
 * distributed lock.
 */
final class GrantedLock implements HeldLock {

	private final LocalLockRequest request;

	private final LocalLockRequests requests;

	private final Executor lossCallbacks;

	/**
	 * Whether this handle has been released. The {@code AtomicBoolean} is also the
	 * monitor that guards {@code actions} and {@code lost}. The handle itself is not used
	 * for that, because application code may synchronize on it.
	 */
	private final AtomicBoolean released = new AtomicBoolean();

	/** The callbacks to run if the lock is lost. */
	private List<Runnable> actions = List.of();

	private boolean lost;

	GrantedLock(LocalLockRequest request, LocalLockRequests requests, Executor lossCallbacks) {
		this.request = request;
		this.requests = requests;
		this.lossCallbacks = lossCallbacks;
	}

	@Override
	public String name() {
		return this.request.lock();
	}

	@Override
	public long fencingToken() {
		return this.request.fencingToken();
	}

	@Override
	public boolean isHeld() {
		return !this.released.get() && this.request.isHeld();
	}

	@Override
	public Duration remaining() {
		return this.released.get() ? Duration.ZERO : Duration.ofNanos(this.request.remainingNanos());
	}

	@Override
	public boolean renew(Duration lease) {
		LeasedLocks.checkLength("lease", lease);
		NonBlockingThreads.refuse("method", "HeldLock.renew");
		return !this.released.get() && this.requests.renew(this.request, lease);
	}

	@Override
	public void setAutoRenewal(boolean enabled) {
		this.request.setAutoRenewal(enabled);
		this.requests.renewAutomatically(this.request);
	}

	@Override
	public void onLoss(Runnable action) {
		synchronized (this.released) {
			if (!this.lost && this.request.isHeld()) {
				this.actions = Stream.concat(this.actions.stream(), Stream.of(action)).toList();
				return;
			}
		}
		if (!this.released.get()) {
			action.run();
		}
	}

	/**
	 * Mark the lock as lost, and run each registered callback once.
	 */
	void lost() {
		List<Runnable> due;
		synchronized (this.released) {
			this.lost = true;
			due = this.actions;
			this.actions = List.of();
		}
		if (!this.released.get()) {
			due.forEach(this.lossCallbacks::execute);
		}
	}

	@Override
	public boolean release() {
		return this.released.compareAndSet(false, true) && this.requests.release(this.request);
	}

	@Override
	public boolean releaseAfter(Duration delay) {
		if (delay.compareTo(Duration.ofMillis(1)) < 0) {
			return release();
		}
		LeasedLocks.checkLength("rest", delay);
		NonBlockingThreads.refuse("method", "HeldLock.releaseAfter");
		return this.released.compareAndSet(false, true) && this.requests.releaseAfter(this.request, delay);
	}

	@Override
	public String toString() {
		return "Lock '%s' with fencing token %s, held for another %s ms".formatted(UserText.of(name()), fencingToken(),
				remaining().toMillis());
	}

}
