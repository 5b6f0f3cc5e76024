package dev.viewstamped.integration;

import java.time.Duration;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.internal.feature.lock.TwoProcesses;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.scheduling.TaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

/**
 * Tests for {@link ReplicatedLockRegistry}.
 */
@TwoProcesses
@Tag("thorough")
class ReplicatedLockRegistryTests extends LockRegistryContract<ReplicatedLockRegistry> {

	@Autowired
	private ReplicatedLockRegistry localRegistry;

	@Autowired
	@Qualifier("remoteLocks")
	private ReplicatedLocks remoteLocks;

	@Override
	ReplicatedLockRegistry registry(int process) {
		return (process == 0) ? this.localRegistry : new ReplicatedLockRegistry(this.remoteLocks);
	}

	/**
	 * Unlike the JDBC registry, which lets the thread reenter as if no other process had
	 * held the lock in between, this registry throws an exception.
	 */
	@Override
	@Test
	void lostLockCanBeTakenAgainBeforeItIsUnlocked() throws InterruptedException {
		assertThat(this.lock.tryLock(LONG, SHORT)).isTrue();
		assertThat(this.remoteLock.tryLock(LONG, LONG)).isTrue();
		this.remoteLock.unlock();
		assertThatExceptionOfType(ConcurrentModificationException.class).isThrownBy(this.lock::tryLock);
		assertThatExceptionOfType(ConcurrentModificationException.class).isThrownBy(this.lock::unlock);
		assertThat(this.lock.tryLock()).isTrue();
		this.lock.unlock();
	}

	@Override
	@Test
	void reentryWithAShorterTimeToLive() throws InterruptedException {
		assertThat(this.lock.tryLock(Duration.ZERO, LONG)).isTrue();
		assertThat(this.lock.tryLock(Duration.ZERO, SHORT)).isTrue();
		this.lock.unlock();
		assertThat(this.remoteLock.tryLock(SHORT.toMillis() * 5, TimeUnit.MILLISECONDS)).isFalse();
		this.lock.unlock();
	}

	@Test
	void schedulerDoesNotShortenALockThatAReentryHasExtended() throws InterruptedException {
		List<Runnable> renewals = new ArrayList<>();
		ReplicatedLockRegistry renewing = registry(1);
		renewing.setRenewalTaskScheduler(mock(TaskScheduler.class, (call) -> {
			renewals.add(call.getArgument(0));
			return mock(ScheduledFuture.class);
		}));
		DistributedLock renewed = renewing.obtain(KEY);
		assertThat(renewed.tryLock(Duration.ZERO, SHORT)).isTrue();
		assertThat(renewed.tryLock(Duration.ZERO, LONG)).isTrue();
		renewals.forEach(Runnable::run);
		assertThat(this.lock.tryLock(SHORT.toMillis() * 5, TimeUnit.MILLISECONDS)).isFalse();
		renewed.unlock();
		renewed.unlock();
	}

	@Test
	void schedulerRenewsALockUntilItIsUnlocked() throws InterruptedException {
		List<Runnable> renewals = new ArrayList<>();
		ScheduledFuture<?> scheduled = mock(ScheduledFuture.class);
		ReplicatedLockRegistry renewing = registry(1);
		renewing.setRenewalTaskScheduler(mock(TaskScheduler.class, (call) -> {
			renewals.add(call.getArgument(0));
			return scheduled;
		}));
		DistributedLock renewed = renewing.obtain(KEY);
		assertThat(renewed.tryLock(Duration.ZERO, LONG)).isTrue();
		renewing.renewLock(KEY, SHORT);
		assertThat(renewals).hasSize(1).first().satisfies(Runnable::run);
		assertThat(this.lock.tryLock(SHORT.toMillis() * 5, TimeUnit.MILLISECONDS)).isFalse();
		renewed.unlock();
		verify(scheduled).cancel(anyBoolean());
	}

	/**
	 * The cases share one wait, which outlasts the 10 s that a reentry adds to a lease.
	 */
	@Test
	void holdWithoutATimeToLiveLastsUntilItsUnlock() throws InterruptedException {
		List<String> keys = List.of("lock", "interruptibly", "try", "timed", "outermost", "between", "twice",
				"renewed");
		List<DistributedLock> held = keys.stream().map(this.registry::obtain).toList();
		held.get(4).lock();
		held.forEach((each) -> each.lock(SHORT));
		held.get(0).lock();
		held.get(1).lockInterruptibly();
		assertThat(held.get(2).tryLock()).isTrue();
		assertThat(held.get(3).tryLock(1, TimeUnit.SECONDS)).isTrue();
		held.subList(5, 8).forEach(DistributedLock::lock);
		held.get(5).lock(SHORT);
		held.get(5).unlock();
		held.get(6).lock();
		held.get(6).unlock();
		this.registry.renewLock("renewed", SHORT);
		// This one has only its time to live again, and is the last to be extended
		this.lock.lock(SHORT);
		this.lock.lock();
		this.lock.unlock();
		assertThat(this.remoteLock.tryLock(1, TimeUnit.MINUTES)).isTrue();
		this.remoteLock.unlock();
		assertThatExceptionOfType(ConcurrentModificationException.class).isThrownBy(this.lock::unlock);
		assertThat(keys).filteredOn((key) -> registry(1).obtain(key).tryLock()).isEmpty();
		held.forEach(DistributedLock::unlock);
		held.forEach(DistributedLock::unlock);
	}

	@Test
	void holderKnowsItsFencingToken() {
		this.lock.lock();
		long first = this.registry.fencingToken(KEY);
		this.lock.unlock();
		this.remoteLock.lock();
		this.remoteLock.unlock();
		this.lock.lock();
		assertThat(this.registry.fencingToken(KEY)).isGreaterThan(first);
		this.lock.unlock();
		assertThatExceptionOfType(IllegalMonitorStateException.class).isThrownBy(() -> this.registry.fencingToken(KEY));
	}

	@Test
	void waitMayBeOfAnyLength() throws InterruptedException {
		assertThat(this.lock.tryLock(Long.MAX_VALUE, TimeUnit.DAYS)).isTrue();
		this.lock.unlock();
	}

}
