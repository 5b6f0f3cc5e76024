package dev.viewstamped.shedlock;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockExtender;
import net.javacrumbs.shedlock.core.LockingTaskExecutor.TaskResult;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The lock provider behavior that ShedLock documents and that users rely on. If a
 * provider differs on purpose, its test class overrides the test method.
 */
abstract class LockProviderContract {

	private static final Duration SHORT = Duration.ofMillis(60);

	private static final Duration LONG = Duration.ofSeconds(10);

	private ExtensibleLockProvider provider;

	/** The provider of another process, possibly on the same host. */
	private ExtensibleLockProvider remoteProvider;

	@BeforeEach
	void createProviders() {
		this.provider = provider(0);
		this.remoteProvider = provider(1);
	}

	/**
	 * Return the provider of the given process. All locks are free when a test starts.
	 */
	abstract ExtensibleLockProvider provider(int process);

	private static LockConfiguration job(Duration atMost, Duration atLeast) {
		return new LockConfiguration(Instant.now(), "report", atMost, atLeast);
	}

	private static SimpleLock lock(ExtensibleLockProvider provider, Duration atMost, Duration atLeast) {
		return provider.lock(job(atMost, atLeast)).orElseThrow();
	}

	/**
	 * Start the next run as soon as the lock is available.
	 */
	private SimpleLock awaitNextRun() {
		return Awaitility.await()
			.pollInterval(Duration.ofMillis(5))
			.until(() -> this.remoteProvider.lock(job(LONG, Duration.ZERO)), Optional::isPresent)
			.orElseThrow();
	}

	private boolean isFree() {
		Optional<SimpleLock> lock = this.remoteProvider.lock(job(LONG, Duration.ZERO));
		lock.ifPresent(SimpleLock::unlock);
		return lock.isPresent();
	}

	@Test
	void jobRunsInOnlyOneProcess() {
		SimpleLock run = lock(this.provider, LONG, Duration.ZERO);
		assertThat(isFree()).isFalse();
		assertThat(this.provider.lock(job(LONG, Duration.ZERO))).isEmpty();
		run.unlock();
		assertThat(isFree()).isTrue();
	}

	@Test
	void quickRunKeepsTheLockForLockAtLeastFor() {
		Instant start = Instant.now();
		// A slow grant is skipped
		Awaitility.await()
			.pollDelay(Duration.ZERO)
			.until(() -> this.provider.lock(job(LONG, Duration.ofMillis(200))), Optional::isPresent)
			.orElseThrow()
			.unlock();
		awaitNextRun().unlock();
		assertThat(Duration.between(start, Instant.now())).isBetween(Duration.ofMillis(195), LONG.dividedBy(2));
	}

	@Test
	void unreleasedLockExpiresAfterLockAtMostFor() {
		lock(this.provider, SHORT, Duration.ZERO);
		awaitNextRun().unlock();
	}

	/**
	 * The next run starts while an overdue run is still in progress.
	 */
	@Test
	void overdueRunDoesNotTouchTheLockOfTheNextOne() {
		SimpleLock overdue = lock(this.provider, SHORT, Duration.ZERO);
		SimpleLock next = awaitNextRun();
		overdue.unlock();
		assertThat(isFree()).isFalse();
		next.unlock();
	}

	@Test
	void extendedLockLastsLonger() {
		SimpleLock run = lock(this.provider, LONG, Duration.ZERO);
		SimpleLock extended = run.extend(LONG.multipliedBy(2), Duration.ZERO).orElseThrow();
		assertThatExceptionOfType(IllegalStateException.class).isThrownBy(run::unlock);
		assertThat(isFree()).isFalse();
		assertThat(extended.extend(SHORT, Duration.ZERO)).isPresent();
		awaitNextRun().unlock();
	}

	@Test
	void lockThatHasExpiredCannotBeExtended() throws InterruptedException {
		SimpleLock run = lock(this.provider, Duration.ofMillis(1), Duration.ZERO);
		Thread.sleep(2);
		assertThat(run.extend(LONG, Duration.ZERO)).isEmpty();
		awaitNextRun().unlock();
	}

	@Test
	void lockCanBeUnlockedOnlyOnce() {
		SimpleLock run = lock(this.provider, LONG, Duration.ZERO);
		run.unlock();
		assertThatExceptionOfType(IllegalStateException.class).isThrownBy(run::unlock);
		assertThatExceptionOfType(IllegalStateException.class).isThrownBy(() -> run.extend(LONG, Duration.ZERO));
	}

	@Test
	void taskExtendsItsLock() throws Throwable {
		TaskResult<Boolean> result = new DefaultLockingTaskExecutor(this.provider).executeWithLock(() -> {
			LockExtender.extendActiveLock(LONG, Duration.ZERO);
			return isFree();
		}, job(LONG, Duration.ZERO));
		assertThat(result.getResult()).isFalse();
		assertThat(isFree()).isTrue();
	}

}
