package dev.viewstamped.internal.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.internal.protocol.client.ClientNetwork;
import dev.viewstamped.internal.protocol.client.ClientOptions;
import dev.viewstamped.internal.protocol.client.ClientSession;
import dev.viewstamped.internal.protocol.client.ClientSessions;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.replica.SettableTime;
import dev.viewstamped.internal.thread.GroupThreads;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LoopClientTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(5);

	private final SettableTime time = new SettableTime();

	private final ClientSession session = new ClientSession(new ClientOptions(1, 10, 100, 1000, 1000, 1000),
			new NoNetwork(), this.time, new Random(1), new Random(2));

	private final EventLoop loop = new EventLoop("test-loop", new Mailbox(1 << 20), new NoHandler(),
			new EventLoop.CachedTime(this.time), 1, new GroupThreads());

	private final CallAllowance allowance = new CallAllowance(40_000, 8);

	@AfterEach
	void stopLoop() {
		this.loop.requestStop();
	}

	@Test
	void startedCallStaysWithSessionWhenLoopStops() {
		CompletableFuture<Reply> reply = client((call) -> {
			call.dispatch(new ClientSessions(() -> this.session, (command) -> ""));
			this.loop.requestStop();
			return true;
		}).submit(new byte[1], TIMEOUT);
		assertThat(reply).isNotDone();
		assertThat(this.session.pending()).isOne();
	}

	@Test
	void callAfterStopFailsOnceAndIsNeverStarted() {
		List<LoopEvent.Call> queued = new ArrayList<>();
		this.loop.requestStop();
		CompletableFuture<Reply> reply = client(queued::add).submit(new byte[1], TIMEOUT);
		assertThat(reply).failsWithin(Duration.ZERO)
			.withThrowableThat()
			.withCauseInstanceOf(ReplicaUnavailableException.class)
			.withMessageContaining("was not executed");
		queued.get(0).dispatch(new ClientSessions(() -> this.session, (command) -> ""));
		assertThat(this.session.pending()).isZero();
	}

	@Test
	void callWhenMailboxIsFullIsRejected() {
		CompletableFuture<Reply> reply = client((call) -> false).submit(new byte[7], TIMEOUT);
		assertThat(reply).failsWithin(Duration.ZERO)
			.withThrowableThat()
			.withCauseInstanceOf(CommandRejectedException.class);
		assertThat(this.allowance.usedBytes()).isZero();
	}

	@Test
	void callsOfAllClientsCountUntilTheyComplete() {
		this.loop.start();
		List<LoopEvent.Call> queued = new ArrayList<>();
		VrClient client = client(queued::add).waiting();
		assertThat(client.submit(new byte[20_000], TIMEOUT)).isNotDone();
		assertThat(client(queued::add).submit(new byte[15_000], TIMEOUT)).failsWithin(Duration.ZERO)
			.withThrowableThat()
			.withCauseInstanceOf(CommandRejectedException.class)
			.withMessageContaining("pending calls");
		queued.get(0).reject("Stopped");
		assertThat(this.allowance.usedBytes()).isZero();
	}

	@Test
	void blockingCallerWaitsForRoom() throws InterruptedException {
		this.loop.start();
		BlockingQueue<LoopEvent.Call> queued = new LinkedBlockingQueue<>();
		VrClient client = client(queued::add).waiting();
		IntStream.range(0, 6).forEach((_) -> client.submit(new byte[1], TIMEOUT));
		Thread caller = Thread.ofVirtual().start(() -> client.submit(new byte[1], TIMEOUT));
		while (caller.getState() != Thread.State.TIMED_WAITING && caller.isAlive()) {
			Thread.onSpinWait();
		}
		assertThat(queued).hasSize(6);
		queued.take().reject("Stopped");
		caller.join();
		assertThat(queued).hasSize(6);
	}

	/** The waiting calls may need such a call to release a lock. */
	@Test
	void secondSessionIsNotKeptOutByAFlood() {
		this.loop.start();
		LoopClient client = client((call) -> true);
		IntStream.range(0, 100).forEach((index) -> client.submit(new byte[10], TIMEOUT));
		assertThat(client.withSecondSession().submit(new byte[15_000], TIMEOUT)).isNotDone();
	}

	@Test
	void floodLeavesRoomForSmallerCalls() {
		this.loop.start();
		VrClient client = client((call) -> true);
		IntStream.range(0, 100).forEach((index) -> client.submit(new byte[488], TIMEOUT));
		assertThat(client.submit(new byte[488], TIMEOUT)).isCompletedExceptionally();
		assertThat(client.submit(new byte[10], TIMEOUT)).isNotDone();
	}

	@Test
	void callTimesOutShortlyBeforeCallerDeadline() {
		assertThat(effectiveTimeout(Duration.ofSeconds(5))).isEqualTo(Duration.ofMillis(4750));
		assertThat(effectiveTimeout(Duration.ofMinutes(1))).isEqualTo(Duration.ofMillis(59_750));
		assertThat(effectiveTimeout(Duration.ofMillis(1000))).isEqualTo(Duration.ofMillis(950));
	}

	@Test
	void blockingCallIsCompletedOnLoopThread() {
		VrClient client = client((call) -> {
			call.dispatch(new ClientSessions(() -> this.session, (command) -> ""));
			return true;
		});
		assertThat(submitAndTimeOut(client.waiting())).isCompletedExceptionally();
		assertThat(submitAndTimeOut(client)).isNotDone();
	}

	/**
	 * Submit a command, let it time out in the session, and return its future.
	 */
	private CompletableFuture<Reply> submitAndTimeOut(VrClient client) {
		CompletableFuture<Reply> reply = client.submit(new byte[1], TIMEOUT);
		this.time.nanos += TIMEOUT.toNanos();
		this.session.tick();
		assertThat(this.session.pending()).isZero();
		return reply;
	}

	/**
	 * Return the time after which the session times out a command that it cannot send,
	 * measured from the call.
	 */
	private Duration effectiveTimeout(Duration timeout) {
		this.time.nanos = 1;
		client((call) -> {
			call.dispatch(new ClientSessions(() -> this.session, (command) -> ""));
			return true;
		}).submit(new byte[1], timeout);
		long step = Duration.ofMillis(1).toNanos();
		while (this.session.pending() > 0) {
			this.time.nanos += step;
			this.session.tick();
		}
		return Duration.ofNanos(this.time.nanos - 1);
	}

	private LoopClient client(Predicate<LoopEvent.Call> mailbox) {
		return new LoopClient(this.loop, new CompletionThreads(new GroupThreads(), this.loop::wake, () -> 0), this.time,
				mailbox, this.allowance);
	}

	private static final class NoNetwork implements ClientNetwork {

		@Override
		public int targets() {
			return 1;
		}

		@Override
		public boolean isConnected(int target) {
			return false;
		}

		@Override
		public int memberId(int target) {
			return -1;
		}

		@Override
		public boolean send(int target, ClientMessage message) {
			return false;
		}

	}

	private static final class NoHandler implements EventLoop.Handler {

		@Override
		public void start() {
		}

		@Override
		public void handle(LoopEvent event) {
		}

		@Override
		public void tick() {
		}

		@Override
		public boolean flush() {
			return false;
		}

		@Override
		public void onLongPause(Mailbox mailbox, long nanos) {
		}

		@Override
		public void onStop(Mailbox mailbox, @Nullable Throwable failure) {
		}

	}

}
