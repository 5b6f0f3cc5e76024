package dev.viewstamped.internal.feature.lock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import dev.viewstamped.Command;
import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.HeldLock;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.feature.lock.LockCommands.ClaimLock;
import dev.viewstamped.internal.feature.lock.LockCommands.EndLease;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link LocalLockRequests} when commands fail or the process stops.
 */
@Timeout(60)
class LocalLockRequestsTests {

	private final LockWorld world = new LockWorld();

	private final LockWorld.Process process = this.world.new Process(1);

	@Test
	void rejectedRenewalIsRetriedSoon() throws Exception {
		HeldLock lock = this.process.locks.lock("stock");
		this.world.pass(Duration.ofSeconds(3));
		this.process.cutOff = true;
		this.world.pass(Duration.ofSeconds(1));
		this.process.cutOff = false;
		this.world.pass(Duration.ofMillis(500));
		assertThat(lock.remaining()).isGreaterThan(Duration.ofSeconds(9));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void delayedReleaseWithoutResponseIsRetried(boolean ownLease) throws Exception {
		this.process.primary = true;
		HeldLock lock = Objects
			.requireNonNull(ownLease ? this.process.locks.tryLock("job", Duration.ZERO, Duration.ofHours(1))
					: this.process.locks.lock("job"));
		this.process.delayedCommands = new ArrayList<>();
		assertThatExceptionOfType(VrException.class).isThrownBy(() -> lock.releaseAfter(Duration.ofSeconds(5)));
		this.world.pass(Duration.ofSeconds(1));
		this.process.delayedCommands = null;
		this.world.pass(Duration.ofMillis(3900));
		assertThat(locks()).isEqualTo(1);
		this.world.pass(Duration.ofMillis(500));
		assertThat(locks()).isZero();
	}

	@Test
	void stopWaitsForLocksThatAreInUseAndGrantsNoMore() throws Exception {
		HeldLock lock = this.process.locks.lock("used");
		this.process.locks.lock("kept").close();
		Thread stopping = stopInTheBackground();
		assertThat(lock.isHeld()).isTrue();
		assertThatExceptionOfType(ReplicaUnavailableException.class).isThrownBy(() -> this.process.locks.lock("kept"));
		lock.close();
		stopping.join();
		assertThat(locks()).isZero();
	}

	@Test
	void stopWaitsUntilReleaseIsConfirmed() throws Exception {
		HeldLock lock = Objects.requireNonNull(this.process.locks.tryLock("job", Duration.ZERO, Duration.ofHours(1)));
		Thread stopping = stopInTheBackground();
		this.process.cutOff = true;
		lock.close();
		this.process.cutOff = false;
		this.world.pass(Duration.ofMillis(300));
		stopping.join();
		assertThat(locks()).isZero();
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	@Timeout(60)
	void stopWithoutAQuorumGivesUpAndNamesTheUnconfirmedRelease(CapturedOutput output) throws Exception {
		HeldLock lock = Objects.requireNonNull(this.process.locks.tryLock("job", Duration.ZERO, Duration.ofHours(1)));
		this.process.cutOff = true;
		lock.close();
		this.process.requests.stop(Duration.ofDays(1));
		assertThat(output).contains("has not confirmed the release of the locks [job]").doesNotContain("still uses");
	}

	@Test
	void stopDuringAJobSchedulesTheEndOfItsLock() throws Exception {
		this.process.locks.tryLock("shedlock:job", Duration.ZERO, Duration.ofHours(1));
		this.process.requests.stop(Duration.ZERO);
		assertThat(locks()).isOne();
		assertThat(this.world.snapshot().mapNames()).anyMatch((map) -> map.startsWith("vr.timer"));
	}

	@Test
	void processThatLosesItsSessionDuringAJobDoesNotCountAsGone() throws Exception {
		this.process.locks.tryLock("shedlock:job", Duration.ZERO, Duration.ofHours(1));
		List<Command<?>> delayed = new ArrayList<>();
		this.process.delayedCommands = delayed;
		this.world.pass(Duration.ofSeconds(11));
		assertThat(delayed).filteredOn(EndLease.class::isInstance).singleElement().satisfies(this.world::run);
		assertThat(this.world.snapshot().mapNames()).noneMatch((map) -> map.startsWith("vr.timer"));
	}

	@Test
	void stopRevokesLockAfterTimeout() throws Exception {
		HeldLock lock = this.process.locks.lock("used");
		this.process.requests.stop(Duration.ofMillis(20));
		assertThat(lock.isHeld()).isFalse();
		assertThat(locks()).isZero();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void timedAcquisitionFailsWhenGroupNeverResponds(boolean sessionIsOpen) throws Exception {
		if (sessionIsOpen) {
			this.process.locks.lock("other");
		}
		this.process.unresponsive = true;
		assertThatExceptionOfType(ReplicaUnavailableException.class)
			.isThrownBy(() -> this.process.locks.tryLock("stock", Duration.ofMillis(1)));
	}

	@Test
	void acquisitionWithAnUnknownOutcomeFailsAsDocumentedAndLeavesNoLock() throws Exception {
		this.process.locks.lock("other");
		List<Command<?>> delayed = new ArrayList<>();
		this.process.delayedCommands = delayed;
		assertThatExceptionOfType(ReplicaUnavailableException.class)
			.isThrownBy(() -> this.process.locks.tryLock("job", Duration.ZERO, Duration.ofHours(1)));
		this.process.delayedCommands = null;
		delayed.forEach(this.world::run);
		assertThat(locks()).isEqualTo(2);
		this.world.pass(Duration.ofMillis(500));
		assertThat(locks()).isEqualTo(1);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void failedAcquisitionLeavesNoLockAfterAnOutageLongerThanTheLease(boolean leaseEndsDuringTheCall) throws Exception {
		this.process.beforeReply = (command) -> {
			if (command instanceof ClaimLock) {
				this.process.unresponsive = true;
				this.world.pass(leaseEndsDuringTheCall ? LockWorld.LEASE : Duration.ZERO);
				throw new CommandOutcomeUnknownException("No answer");
			}
		};
		assertThatExceptionOfType(ReplicaUnavailableException.class)
			.isThrownBy(() -> this.process.locks.tryLock("job", Duration.ZERO, Duration.ofHours(1)));
		this.world.pass(LockWorld.LEASE);
		assertThat(locks()).isEqualTo(1);
		this.process.endOutage();
		this.world.pass(Duration.ofMillis(500));
		assertThat(locks()).isZero();
	}

	@Test
	void releaseThatFailsAfterItsCallerHasReturnedIsRetried() throws Exception {
		HeldLock lock = Objects.requireNonNull(this.process.locks.tryLock("job", Duration.ZERO, Duration.ofHours(1)));
		this.process.unresponsive = true;
		lock.close();
		this.process.endOutage();
		this.world.pass(Duration.ofMillis(500));
		assertThat(locks()).isZero();
	}

	@Test
	void releaseThatSucceedsAfterItsCallerHasReturnedDoesNotDelayAStop() throws Exception {
		HeldLock lock = Objects.requireNonNull(this.process.locks.tryLock("job", Duration.ZERO, Duration.ofHours(1)));
		this.process.delayedResponses = new ArrayList<>();
		lock.close();
		this.process.deliverResponses();
		// Waiting for the lock would exceed the test timeout
		this.process.requests.stop(Duration.ofHours(1));
		assertThat(locks()).isZero();
	}

	@Test
	void interruptedThreadDoesNotGetACachedLock() throws Exception {
		this.process.locks.lock("stock").close();
		Thread.currentThread().interrupt();
		assertThatExceptionOfType(InterruptedException.class).isThrownBy(() -> this.process.locks.lock("stock"));
		assertThat(Thread.interrupted()).isFalse();
	}

	private Thread stopInTheBackground() {
		Thread stopping = new Thread(() -> this.process.requests.stop(Duration.ofMinutes(1)));
		stopping.start();
		Awaitility.await().until(() -> stopping.getState() == Thread.State.TIMED_WAITING || !stopping.isAlive());
		return stopping;
	}

	private int locks() {
		return this.world.query(new ListLocks("", 10)).size();
	}

}
