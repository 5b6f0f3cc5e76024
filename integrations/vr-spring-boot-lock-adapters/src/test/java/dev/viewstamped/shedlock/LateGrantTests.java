package dev.viewstamped.shedlock;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;

import dev.viewstamped.HeldLock;
import dev.viewstamped.ReplicatedLocks;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;

/**
 * Tests for {@link ReplicatedLockProvider} with a request that has to wait for the group.
 */
class LateGrantTests {

	@AfterEach
	void resetClock() {
		ClockProvider.setClock(Clock.systemUTC());
	}

	@ParameterizedTest
	@CsvSource({ "4000, 2000, true", "4000, 2001, false", "10, 500, true", "10, 501, false", "0, 5000, true" })
	void runIsSkippedIfAnotherInstanceMayHaveCompletedIt(long atLeastMillis, long waitMillis, boolean runs)
			throws InterruptedException {
		Clock start = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);
		ClockProvider.setClock(start);
		Duration atMost = Duration.ofMinutes(1);
		HeldLock lock = mock();
		ReplicatedLocks locks = mock();
		given(locks.tryLock("shedlock:job", Duration.ZERO, atMost)).will((call) -> {
			ClockProvider.setClock(Clock.offset(start, Duration.ofMillis(waitMillis)));
			return lock;
		});
		LockConfiguration job = new LockConfiguration(Instant.EPOCH, "job", atMost, Duration.ofMillis(atLeastMillis));
		assertThat(new ReplicatedLockProvider(locks).lock(job).isPresent()).isEqualTo(runs);
		verify(lock, times(runs ? 0 : 1)).release();
	}

}
