package dev.viewstamped.internal.feature.messaging;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.GroupEvent;
import dev.viewstamped.GroupMonitor;
import dev.viewstamped.GroupStatus;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.spi.CallRetry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link WaitingListener} on a simulated clock.
 */
class WaitingListenerTests implements ListenerContainer, GroupMonitor {

	private static final VrException UNKNOWN = new CommandOutcomeUnknownException("No reply");

	private static final VrException UNAVAILABLE = new ReplicaUnavailableException("No primary");

	private final AtomicInteger waiting = new AtomicInteger();

	private Duration now = Duration.ZERO;

	private final WaitingListener advice = new WaitingListener(this, this, this.waiting, () -> this.now.toNanos(),
			this::sleep);

	private Duration outageEnd = Duration.ZERO;

	private Duration memberChange = Duration.ofDays(9);

	private Duration stop = Duration.ofDays(9);

	private final CompletableFuture<Boolean> replyAfterOutage = new CompletableFuture<>();

	private int attempts;

	static Stream<VrException> transientFailures() {
		return Stream.concat(Stream.of(UNAVAILABLE), Stream.of(Reason.BUSY, Reason.INDEX_INCOMPLETE, Reason.STATE_FULL)
			.map((reason) -> new CommandRejectedException("Refused", reason)));
	}

	static Stream<RuntimeException> lastingFailures() {
		return Stream.of(new CommandRejectedException("Too large", Reason.TOO_LARGE),
				new CommandRejectedException("Refused", Reason.OTHER), new IllegalStateException(),
				new CommandFailedException("failure", "The handler failed", UNAVAILABLE));
	}

	@ParameterizedTest
	@MethodSource("transientFailures")
	void transientFailureIsRetriedForHoursWithoutABusyLoop(VrException failure) {
		deliver(failUntil(Duration.ofHours(2), failure));
		assertThat(this.now).isBetween(Duration.ofHours(2), Duration.ofHours(2).plusSeconds(3));
		assertThat(this.attempts).isLessThan(2500);
		assertThat(this.waiting).hasValue(0);
	}

	@ParameterizedTest
	@MethodSource("lastingFailures")
	void otherFailureIsThrownUnchanged(RuntimeException failure) {
		assertThatException().isThrownBy(() -> deliver(failUntil(Duration.ofHours(1), failure))).isSameAs(failure);
		assertThat(this.attempts).isOne();
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void waitEndsWithTheOutageAndIsLoggedEveryMinute(CapturedOutput output) {
		this.outageEnd = Duration.ofSeconds(185);
		deliver(failUntil(this.outageEnd, UNAVAILABLE));
		assertThat(this.now).isEqualTo(this.outageEnd);
		assertThat(output.getAll().lines().filter((line) -> line.contains("The listener of the test waits")))
			.hasSize(4);
	}

	@Test
	void outcomeThatStaysUnknownReachesTheErrorHandlerAfter30Minutes() {
		assertGivesUpAfter(Duration.ofMinutes(30));
		assertThat(this.attempts).isLessThan(30);
		Duration gaveUp = this.now;
		assertThatException().isThrownBy(() -> deliver(failUntil(Duration.ofDays(1), UNKNOWN))).isSameAs(UNKNOWN);
		assertThat(this.now).as("the error handler's own retry does not wait again").isEqualTo(gaveUp);
	}

	@Test
	void commandThatStaysUnknownReachesTheErrorHandlerAfter30Minutes() {
		VrException unknown = new CommandRejectedException("No handler", Reason.UNKNOWN_COMMAND);
		assertThatException().isThrownBy(() -> deliver(failUntil(Duration.ofDays(1), unknown))).isSameAs(unknown);
		assertThat(this.now).isBetween(Duration.ofMinutes(30), Duration.ofMinutes(30).plusSeconds(3));
	}

	@Test
	void outageDoesNotCountTowardsTheLimit() {
		this.outageEnd = Duration.ofHours(1);
		assertGivesUpAfter(Duration.ofMinutes(90));
	}

	@Test
	void changeOfMembersRestartsTheLimit() {
		this.memberChange = Duration.ofMinutes(20);
		assertGivesUpAfter(Duration.ofMinutes(50));
	}

	@Test
	void stopReturnsTheMessage() {
		this.stop = Duration.ofSeconds(21);
		assertThatExceptionOfType(MessageReturnedException.class)
			.isThrownBy(() -> deliver(failUntil(Duration.ofDays(1), UNAVAILABLE)))
			.withCause(UNAVAILABLE);
		assertThat(this.now).isEqualTo(this.stop);
		assertThat(this.waiting).hasValue(0);
	}

	@Test
	void callWithAnUnknownOutcomeThrowsAndItsListenerRunsAgain() {
		AtomicInteger invocations = new AtomicInteger();
		Listener listener = (message) -> {
			invocations.incrementAndGet();
			CallRetry.call(failUntil(Duration.ofSeconds(1), UNKNOWN));
		};
		((Listener) this.advice.proxyFactory(listener).getProxy()).onMessage("a");
		assertThat(invocations).hasValueGreaterThan(1).hasValue(this.attempts);
	}

	@Test
	void overdueCommandIsAwaitedInsteadOfRepeated() {
		this.outageEnd = Duration.ofHours(1);
		List<BooleanSupplier> requests = new ArrayList<>();
		deliver(() -> CallRetry.send(Duration.ZERO, (awaited) -> {
			requests.add(awaited);
			assertThat(awaited.getAsBoolean()).isTrue();
			return this.replyAfterOutage;
		}).join());
		assertThat(this.now).isEqualTo(this.outageEnd);
		assertThat(requests).map(BooleanSupplier::getAsBoolean).containsExactly(false);
	}

	@Test
	void interruptReturnsTheMessage() {
		Thread.currentThread().interrupt();
		assertThatExceptionOfType(MessageReturnedException.class)
			.isThrownBy(() -> deliver(failUntil(Duration.ofDays(1), UNKNOWN)));
		assertThat(Thread.interrupted()).isTrue();
	}

	@Test
	void callFailsFastOnceTheListenerHasReturned() {
		deliver(() -> true);
		assertThatException().isThrownBy(() -> CallRetry.call(failUntil(Duration.ofHours(1), UNAVAILABLE)))
			.isSameAs(UNAVAILABLE);
	}

	private void assertGivesUpAfter(Duration time) {
		assertThatException().isThrownBy(() -> deliver(failUntil(Duration.ofDays(1), UNKNOWN))).isSameAs(UNKNOWN);
		assertThat(this.now).isBetween(time, time.plusMinutes(4));
	}

	private Supplier<Boolean> failUntil(Duration end, RuntimeException failure) {
		return () -> {
			this.attempts++;
			if (this.now.compareTo(end) < 0) {
				throw failure;
			}
			return true;
		};
	}

	private void deliver(Supplier<Boolean> call) {
		Listener listener = (message) -> CallRetry.call(call);
		((Listener) this.advice.proxyFactory(listener).getProxy()).onMessage("a");
	}

	private void sleep(long millis) throws InterruptedException {
		if (Thread.interrupted()) {
			throw new InterruptedException();
		}
		assertThat(this.waiting).hasValue(1);
		this.now = this.now.plusMillis(millis);
		if (this.now.equals(this.outageEnd)) {
			this.replyAfterOutage.complete(true);
		}
	}

	@Override
	public GroupStatus status() {
		List<GroupStatus.Member> members = List
			.of(new GroupStatus.Member((this.now.compareTo(this.memberChange) < 0) ? 0 : 1, "a:1"));
		return new GroupStatus("test", this.now.compareTo(this.outageEnd) >= 0, null,
				new GroupStatus.Replica(null, 0, GroupStatus.Role.BACKUP, 0, null, 0, members, true));
	}

	@Override
	public void addListener(Consumer<GroupEvent> listener) {
		throw new UnsupportedOperationException();
	}

	@Override
	public void removeListener(Consumer<GroupEvent> listener) {
		throw new UnsupportedOperationException();
	}

	@Override
	public String describe() {
		return "the test";
	}

	@Override
	public Object listener() {
		throw new UnsupportedOperationException();
	}

	@Override
	public void install(Object listener, WaitingListener advice) {
		throw new UnsupportedOperationException();
	}

	@Override
	public Object keyOf(Object message) {
		return message;
	}

	@Override
	public boolean allowsWaiting(long waitedNanos) {
		return this.now.compareTo(this.stop) < 0;
	}

	public interface Listener {

		void onMessage(String message);

	}

}
