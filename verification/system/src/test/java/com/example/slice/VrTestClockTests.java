package com.example.slice;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import com.example.slice.SliceComponents.Alarms;
import com.example.slice.SliceComponents.Ballast;
import com.example.slice.SliceComponents.Bell;
import com.example.slice.SliceComponents.Fill;
import com.example.slice.SliceComponents.FindRings;
import com.example.slice.SliceComponents.Rang;
import com.example.slice.SliceComponents.Ringer;
import com.example.slice.SliceComponents.SetAlarm;
import dev.viewstamped.HeldLock;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.VrOperations;
import dev.viewstamped.test.VrTest;
import dev.viewstamped.test.VrTestClock;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.BDDMockito.willThrow;
import static org.mockito.Mockito.times;

/**
 * Tests for {@link VrTestClock}, and for the reset between the methods of a
 * {@link VrTest}.
 */
@VrTest({ Alarms.class, Ringer.class, Ballast.class })
class VrTestClockTests {

	@Autowired
	private VrOperations vr;

	@Autowired
	private VrTestClock clock;

	@Autowired
	private ReplicatedLocks locks;

	@MockitoBean
	private Bell bell;

	@Test
	void timersRunInOrderAndSeeTheirDueTimes() {
		Instant late = set("late", Duration.ofHours(24), 0).plus(Duration.ofHours(24));
		Instant early = set("early", Duration.ofHours(2), 0).plus(Duration.ofHours(2));
		this.clock.advance(Duration.ofHours(23));
		assertThat(rings()).extracting(Rang::name).containsExactly("early");
		this.clock.advance(Duration.ofHours(1));
		assertThat(rings()).extracting(Rang::name).containsExactly("early", "late");
		assertThat(rings().get(0).time()).isBetween(early, early.plusNanos(2000));
		assertThat(rings().get(1).time()).isBetween(late, late.plusNanos(2000));
	}

	@Test
	void recurringTimerDoesNotDrift() {
		Instant start = set("hourly", Duration.ofHours(1), 1000);
		this.clock.advance(Duration.ofDays(7));
		assertThat(rings()).hasSize(7 * 24);
		assertThat(rings().get(7 * 24 - 1).time()).isCloseTo(start.plus(Duration.ofDays(7)),
				within(1, ChronoUnit.MILLIS));
		then(this.bell).should(times(7 * 24)).notifyOne(any());
		then(this.bell).should(times(7 * 24)).notifyEach(any());
	}

	@Test
	void zeroCompletesPendingWork() {
		set("now", Duration.ZERO, 20);
		this.clock.advance(Duration.ZERO);
		then(this.bell).should(times(21)).notifyOne(any());
		then(this.bell).should(times(21)).notifyEach(any());
	}

	@Test
	void timerThatAListenerSetsRunsWithinTheSameCall() {
		willAnswer((call) -> set("second", Duration.ofHours(1), 0)).willDoNothing().given(this.bell).notifyOne(any());
		set("first", Duration.ofHours(1), 0);
		this.clock.advance(Duration.ofHours(2));
		assertThat(rings()).extracting(Rang::name).containsExactly("first", "second");
	}

	@Test
	void timePassesAfterwards() {
		this.clock.advance(Duration.ofDays(1));
		assertThat(set("soon", Duration.ofMillis(20), 0)).isCloseTo(Instant.now().plus(Duration.ofDays(1)),
				within(1, ChronoUnit.MINUTES));
		Awaitility.await().until(() -> rings().size() == 1);
	}

	@Test
	void eachCallAttemptsAFailingDelivery() {
		AtomicInteger attempts = new AtomicInteger();
		willAnswer((call) -> {
			throw new IllegalStateException("Attempt " + attempts.incrementAndGet());
		}).given(this.bell).notifyOne(any());
		set("mail", Duration.ofHours(1), 0);
		// The back-off of the last attempts would take minutes
		for (int call = 1; call <= 12; call++) {
			this.clock.advance(Duration.ofHours(1));
			assertThat(attempts).hasValueGreaterThanOrEqualTo(call);
		}
	}

	@Test
	void leasesOfLocksDoNotMove() throws InterruptedException {
		HeldLock held = this.locks.lock("held");
		HeldLock leased = this.locks.tryLock("leased", Duration.ZERO, Duration.ofMinutes(5));
		this.locks.tryLock("resting", Duration.ZERO, Duration.ofMinutes(5)).releaseAfter(Duration.ofMinutes(5));
		this.clock.advance(Duration.ofDays(1));
		assertThat(this.locks.tryLock("resting", Duration.ZERO)).isNull();
		assertThat(held.release()).isTrue();
		assertThat(leased.release()).isTrue();
	}

	@Test
	void durationMustBeInRange() {
		assertThatIllegalArgumentException().isThrownBy(() -> this.clock.advance(Duration.ofSeconds(-1)))
			.withMessageContaining("PT-1S");
		assertThatIllegalArgumentException().isThrownBy(() -> this.clock.advance(ChronoUnit.FOREVER.getDuration()));
	}

	private Instant set(String name, Duration delay, int repeats) {
		return this.vr.execute(new SetAlarm(name, delay, repeats));
	}

	private List<Rang> rings() {
		return this.vr.query(new FindRings());
	}

	@Nested
	class Reset {

		@RepeatedTest(3)
		void nothingOfAnEarlierTestRemains() throws InterruptedException {
			VrTestClockTests test = VrTestClockTests.this;
			assertThat(test.clock.now()).isCloseTo(Instant.now(), within(1, ChronoUnit.MINUTES));
			assertThat(test.vr.execute(new Fill(0, 0))).isZero();
			test.clock.advance(Duration.ofDays(30));
			assertThat(rings()).isEmpty();
			then(test.bell).shouldHaveNoInteractions();
			assertThat(test.locks.tryLock("forgotten", Duration.ZERO)).isNotNull();
			// Leave several batches of entries, a timer, and events that wait for a retry
			test.vr.execute(new Fill(0, 600));
			willThrow(new IllegalStateException("Out of order")).given(test.bell).notifyOne(any());
			set("daily", Duration.ofDays(1), 100);
			test.clock.advance(Duration.ofDays(2));
			assertThat(rings()).hasSize(2);
		}

	}

}
