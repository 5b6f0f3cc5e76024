package dev.viewstamped.integration;

import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.integration.support.locks.ExpirableLockRegistry;
import org.springframework.integration.support.locks.RenewableLockRegistry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Contract tests for the lock registry behavior that Spring Integration documents or that
 * its users rely on. Where a registry differs deliberately, its subclass overrides the
 * test.
 *
 * @param <R> the type of the registry
 */
abstract class LockRegistryContract<R extends ExpirableLockRegistry<DistributedLock> & RenewableLockRegistry<DistributedLock>> {

	static final Duration SHORT = Duration.ofMillis(60);

	static final Duration LONG = Duration.ofSeconds(10);

	static final String KEY = "orders/42";

	R registry;

	DistributedLock lock;

	/** The lock with the same key as {@code lock}, obtained by another process. */
	DistributedLock remoteLock;

	@BeforeEach
	void obtainLocks() {
		this.registry = registry(0);
		this.lock = this.registry.obtain(KEY);
		this.remoteLock = registry(1).obtain(KEY);
	}

	/**
	 * Return the registry of the given process. All locks are free at the start of each
	 * test.
	 */
	abstract R registry(int process);

	private static boolean onAnotherThread(Callable<Boolean> action) throws Exception {
		FutureTask<Boolean> task = new FutureTask<>(action);
		new Thread(task, "another-thread").start();
		try {
			return task.get(LONG.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (ExecutionException ex) {
			throw (Exception) ex.getCause();
		}
	}

	/**
	 * Acquire the lock, let its time to live expire, and have another process acquire it.
	 */
	private void loseLockToAnotherProcess() throws InterruptedException {
		assertThat(this.lock.tryLock(Duration.ZERO, SHORT)).isTrue();
		assertThat(this.remoteLock.tryLock(LONG, LONG)).isTrue();
	}

	/**
	 * Acquire the lock and let its time to live expire with no other contender.
	 */
	private void lockAndLetExpire() throws InterruptedException {
		assertThat(this.lock.tryLock(Duration.ZERO, SHORT)).isTrue();
		Thread.sleep(SHORT.toMillis() * 2);
	}

	@Test
	void excludesOtherThreadsAndProcesses() throws Exception {
		this.lock.lock();
		assertThat(onAnotherThread(this.lock::tryLock)).isFalse();
		assertThat(this.remoteLock.tryLock()).isFalse();
		assertThat(this.remoteLock.tryLock(1, TimeUnit.MILLISECONDS)).isFalse();
		this.lock.unlock();
		assertThat(this.remoteLock.tryLock()).isTrue();
		this.remoteLock.unlock();
	}

	@Test
	void lockIsReentrant() throws InterruptedException {
		this.lock.lock();
		this.registry.obtain(KEY).lockInterruptibly();
		assertThat(this.lock.tryLock()).isTrue();
		this.lock.unlock();
		this.lock.unlock();
		assertThat(this.remoteLock.tryLock()).isFalse();
		this.lock.unlock();
		assertThat(this.remoteLock.tryLock()).isTrue();
		this.remoteLock.unlock();
	}

	@Test
	void onlyOwningThreadMayUnlockOrRenew() {
		this.lock.lock();
		assertThatExceptionOfType(IllegalMonitorStateException.class).isThrownBy(() -> onAnotherThread(() -> {
			this.lock.unlock();
			return true;
		}));
		assertThatExceptionOfType(IllegalMonitorStateException.class).isThrownBy(() -> onAnotherThread(() -> {
			this.registry.renewLock(KEY);
			return true;
		}));
		this.lock.unlock();
		assertThatExceptionOfType(IllegalMonitorStateException.class).isThrownBy(this.lock::unlock);
	}

	@Test
	void waitingThreadGetsTheLockWhenItIsFree() throws Exception {
		this.lock.lock();
		FutureTask<Boolean> waiting = new FutureTask<>(() -> {
			boolean locked = this.remoteLock.tryLock(10, TimeUnit.SECONDS);
			this.remoteLock.unlock();
			return locked;
		});
		new Thread(waiting).start();
		assertThatExceptionOfType(TimeoutException.class).isThrownBy(() -> waiting.get(20, TimeUnit.MILLISECONDS));
		this.lock.unlock();
		assertThat(waiting.get(10, TimeUnit.SECONDS)).isTrue();
	}

	@Test
	void onlyLockIgnoresInterrupts() throws Exception {
		this.remoteLock.lock();
		assertThat(onAnotherThread(() -> {
			Thread.currentThread().interrupt();
			assertThatExceptionOfType(InterruptedException.class).isThrownBy(this.lock::lockInterruptibly);
			Thread.currentThread().interrupt();
			assertThatExceptionOfType(InterruptedException.class)
				.isThrownBy(() -> this.lock.tryLock(10, TimeUnit.SECONDS));
			return true;
		})).isTrue();
		FutureTask<Boolean> waiting = new FutureTask<>(() -> {
			Thread.currentThread().interrupt();
			this.lock.lock();
			this.lock.unlock();
			return Thread.interrupted();
		});
		new Thread(waiting).start();
		assertThatExceptionOfType(TimeoutException.class).isThrownBy(() -> waiting.get(20, TimeUnit.MILLISECONDS));
		this.remoteLock.unlock();
		assertThat(waiting.get(10, TimeUnit.SECONDS)).isTrue();
	}

	@Test
	void interruptedThreadNeitherAcquiresNorReenters() throws Exception {
		assertThat(onAnotherThread(() -> {
			this.lock.lock();
			Thread.currentThread().interrupt();
			assertThatExceptionOfType(InterruptedException.class).isThrownBy(this.lock::lockInterruptibly);
			Thread.currentThread().interrupt();
			assertThatExceptionOfType(InterruptedException.class).isThrownBy(() -> this.lock.tryLock(LONG, LONG));
			this.lock.unlock();
			Thread.currentThread().interrupt();
			assertThatExceptionOfType(InterruptedException.class).isThrownBy(this.lock::lockInterruptibly);
			return Thread.interrupted();
		})).isFalse();
	}

	@Test
	void locksWithSameKeyAreEqual() {
		assertThat(this.registry.obtain(KEY)).isEqualTo(this.lock)
			.hasSameHashCodeAs(this.lock)
			.isNotEqualTo(this.registry.obtain("other"))
			.isNotEqualTo(this.remoteLock);
	}

	@Test
	void keysMayBeOfAnyLength() {
		String key = "k".repeat(5000);
		DistributedLock first = this.registry.obtain(key + 1);
		DistributedLock second = registry(1).obtain(key + 2);
		assertThat(first.tryLock()).isTrue();
		assertThat(registry(1).obtain(key + 1).tryLock()).isFalse();
		assertThat(second.tryLock()).isTrue();
		first.unlock();
		second.unlock();
	}

	@Test
	void renewAndUnlockOfLostLockThrowException() throws InterruptedException {
		loseLockToAnotherProcess();
		assertThatExceptionOfType(IllegalStateException.class).isThrownBy(() -> this.registry.renewLock(KEY));
		assertThatExceptionOfType(ConcurrentModificationException.class).isThrownBy(this.lock::unlock);
		assertThat(this.lock.tryLock()).isFalse();
		this.remoteLock.unlock();
		assertThat(this.lock.tryLock()).isTrue();
		this.lock.unlock();
	}

	@Test
	void uncontendedExpiredLockStillBelongsToItsHolder() throws InterruptedException {
		lockAndLetExpire();
		this.lock.unlock();
		lockAndLetExpire();
		this.registry.renewLock(KEY, LONG);
		assertThat(this.remoteLock.tryLock()).isFalse();
		this.lock.unlock();
		lockAndLetExpire();
		assertThat(this.lock.tryLock(Duration.ZERO, LONG)).isTrue();
		this.lock.unlock();
		assertThat(this.remoteLock.tryLock()).isFalse();
		this.lock.unlock();
	}

	@Test
	void renewedLockLastsLonger() throws InterruptedException {
		assertThat(this.lock.tryLock(Duration.ZERO, SHORT)).isTrue();
		this.registry.renewLock(KEY, LONG);
		assertThat(this.remoteLock.tryLock(SHORT.toMillis() * 2, TimeUnit.MILLISECONDS)).isFalse();
		this.lock.unlock();
	}

	@Test
	void reentryDoesNotShortenARenewedLock() throws InterruptedException {
		assertThat(this.lock.tryLock(Duration.ZERO, SHORT)).isTrue();
		this.registry.renewLock(KEY, LONG.multipliedBy(6));
		this.lock.lock();
		this.lock.unlock();
		assertThat(this.remoteLock.tryLock(SHORT.toMillis() * 5, TimeUnit.MILLISECONDS)).isFalse();
		this.lock.unlock();
	}

	@Test
	void reentryWithoutATimeToLiveExtendsAShortLock() throws InterruptedException {
		assertThat(this.lock.tryLock(Duration.ZERO, SHORT)).isTrue();
		this.lock.lock();
		assertThat(this.remoteLock.tryLock(SHORT.toMillis() * 5, TimeUnit.MILLISECONDS)).isFalse();
		this.lock.unlock();
		this.lock.unlock();
	}

	/**
	 * The JDBC registry sets the time to live of the inner hold, and does not restore the
	 * outer one.
	 */
	@Test
	void reentryWithAShorterTimeToLive() throws InterruptedException {
		assertThat(this.lock.tryLock(Duration.ZERO, LONG)).isTrue();
		assertThat(this.lock.tryLock(Duration.ZERO, SHORT)).isTrue();
		this.lock.unlock();
		assertThat(this.remoteLock.tryLock(LONG.toMillis() / 2, TimeUnit.MILLISECONDS)).isTrue();
		this.remoteLock.unlock();
		assertThatExceptionOfType(ConcurrentModificationException.class).isThrownBy(this.lock::unlock);
	}

	@Test
	void lostLockCanBeTakenAgainBeforeItIsUnlocked() throws InterruptedException {
		loseLockToAnotherProcess();
		assertThat(this.lock.tryLock()).isFalse();
		this.remoteLock.unlock();
		assertThat(this.lock.tryLock()).isTrue();
		this.lock.unlock();
		this.lock.unlock();
	}

	@Test
	void executeLockedHoldsTheLock() throws Exception {
		assertThat(this.registry.<Boolean, RuntimeException>executeLocked(KEY, () -> this.remoteLock.tryLock()))
			.isFalse();
		this.remoteLock.lock();
		assertThatExceptionOfType(TimeoutException.class)
			.isThrownBy(() -> this.registry.executeLocked(KEY, Duration.ofMillis(1), () -> {
			}));
		this.remoteLock.unlock();
	}

	@Test
	void heldLocksSurviveTheRemovalOfUnusedOnes() {
		this.lock.lock();
		this.registry.expireUnusedOlderThan(0);
		this.lock.unlock();
		assertThat(this.registry.obtain(KEY).tryLock()).isTrue();
		this.registry.obtain(KEY).unlock();
	}

	@Test
	void conditionsAndNonStringKeysAreNotSupported() {
		assertThatExceptionOfType(UnsupportedOperationException.class).isThrownBy(this.lock::newCondition);
		assertThatThrownBy(() -> this.registry.obtain(42)).isInstanceOf(IllegalArgumentException.class);
	}

}
