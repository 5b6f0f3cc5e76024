package dev.viewstamped.internal.runtime;

import java.time.Duration;

import dev.viewstamped.internal.protocol.replica.SettableTime;
import dev.viewstamped.internal.thread.GroupThreads;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class EventLoopTests {

	private static final long MILLI = 1_000_000;

	private static final long GAP = 100 * MILLI;

	private final SettableTime time = new SettableTime();

	private final Mailbox mailbox = new Mailbox(1 << 20);

	private final RecordingHandler handler = new RecordingHandler();

	private final EventLoop.CachedTime loopTime = new EventLoop.CachedTime(this.time);

	private final EventLoop loop = new EventLoop("test-loop", this.mailbox, this.handler, this.loopTime, GAP,
			new GroupThreads());

	@Test
	void roundDispatchesEventsInOrderThenFlushes() {
		put("a", "b");
		assertThat(this.loop.round()).isFalse();
		assertThat(this.handler.calls).containsExactly("a", "b", "flush");
	}

	@Test
	void roundFlushesAfterFullBatch() {
		putMany(EventLoop.BATCH_SIZE + 1);
		assertThat(this.loop.round()).isTrue();
		assertThat(this.handler.calls).hasSize(EventLoop.BATCH_SIZE + 1).endsWith("flush");
		assertThat(this.loop.round()).isFalse();
		assertThat(this.handler.calls).endsWith("flush", "event " + EventLoop.BATCH_SIZE, "flush");
	}

	@Test
	void roundAfterUnfinishedRoundUsesLargerBatch() {
		this.handler.more = true;
		this.loop.round();
		this.handler.calls.clear();
		putMany(EventLoop.MAX_BATCH_SIZE);
		this.loop.round();
		assertThat(this.handler.calls).hasSize(EventLoop.MAX_BATCH_SIZE + 1).endsWith("flush");
	}

	@Test
	void roundWithLargeBacklogUsesLargerBatch() {
		putMany(EventLoop.MAX_BATCH_SIZE + 1);
		assertThat(this.loop.round()).isTrue();
		assertThat(this.handler.calls).hasSize(EventLoop.MAX_BATCH_SIZE + 1).endsWith("flush");
	}

	@Test
	void roundWhenHandlerHasMoreWorkReturnsTrue() {
		this.handler.more = true;
		assertThat(this.loop.round()).isTrue();
	}

	@Test
	void loopSleepsUntilTheDeadlineButNeverIntoAGap() {
		this.handler.idleNanos = 10 * MILLI;
		this.time.nanos += EventLoop.TICK_NANOS;
		this.loop.round();
		assertThat(this.loop.planSleep()).isEqualTo(10 * MILLI);
		this.handler.idleNanos = Long.MAX_VALUE;
		this.loop.round();
		assertThat(this.loop.planSleep()).isBetween(GAP / 4, GAP / 2);
		this.handler.idleNanos = 0;
		put("a");
		this.loop.round();
		assertThat(this.loop.planSleep()).isEqualTo(EventLoop.TICK_NANOS);
	}

	@Test
	void eventBeforeTheDeadlineCostsNoTick() {
		this.handler.idleNanos = 20 * MILLI;
		this.time.nanos += 20 * MILLI;
		this.loop.round();
		this.loop.planSleep();
		this.time.nanos += 10 * MILLI;
		put("reply");
		this.loop.round();
		assertThat(this.loop.planSleep()).isEqualTo(20 * MILLI);
		assertThat(this.handler.calls).containsOnlyOnce("tick");
	}

	@Test
	void lateWakeUpShortensTheSleepsSoThatNoStallHidesInThem() {
		this.handler.idleNanos = 20 * MILLI;
		this.loop.round();
		this.time.nanos += this.loop.planSleep() + 30 * MILLI;
		this.loop.round();
		assertThat(this.loop.planSleep()).isEqualTo(EventLoop.TICK_NANOS);
		for (long waited = 0; waited <= GAP; waited += EventLoop.TICK_NANOS) {
			this.time.nanos += this.loop.planSleep();
			this.loop.round();
		}
		assertThat(this.loop.planSleep()).isEqualTo(20 * MILLI);
	}

	@Test
	void busyHandlerGetsNoEarlyTickAfterALongSleep() {
		this.time.nanos += 20 * MILLI;
		this.loop.round();
		this.loop.planSleep();
		put("reply");
		this.loop.round();
		assertThat(this.handler.calls).containsOnlyOnce("tick");
	}

	@Test
	void roundTicksOnlyWhenTimeHasPassed() {
		this.loop.round();
		this.time.nanos += EventLoop.TICK_NANOS;
		this.loop.round();
		this.loop.round();
		assertThat(this.handler.calls).containsExactly("flush", "tick", "flush", "flush");
	}

	@Test
	void roundAfterGapReportsItBeforeAnyEvent() {
		put("old");
		this.time.nanos += GAP + 1;
		this.loop.round();
		assertThat(this.handler.calls.get(0)).isEqualTo("gap 1");
		assertThat(this.handler.calls).doesNotContain("old");
		assertThat(this.handler.longPauseNanos).isEqualTo(GAP + 1);
	}

	@Test
	void slowBatchIsReportedAsGap() {
		this.handler.onFlush = () -> this.time.nanos += 3 * GAP;
		this.loop.round();
		this.handler.onFlush = () -> {
		};
		this.loop.round();
		assertThat(this.handler.calls).contains("gap 0");
		assertThat(this.handler.longPauseNanos).isEqualTo(3 * GAP);
	}

	@Test
	void slowStartIsNotReportedAsGap() {
		this.handler.onStart = () -> this.time.nanos += 10 * GAP;
		this.handler.onFlush = () -> {
			this.time.nanos += 10 * GAP;
			this.handler.onFlush = () -> {
			};
		};
		put("a");
		this.loop.start();
		Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> this.handler.calls.contains("a"));
		assertThat(this.loop.stop(Duration.ofSeconds(20))).isTrue();
		assertThat(this.handler.calls).startsWith("start", "flush").noneMatch((call) -> call.startsWith("gap"));
	}

	@Test
	void delayEqualToThresholdIsNotReportedAsGap() {
		put("a");
		this.time.nanos += GAP;
		this.loop.round();
		assertThat(this.handler.calls).containsExactly("a", "tick", "flush");
	}

	@Test
	void gapWithinABatchIsSeenBeforeTheNextEvent() {
		this.handler.onHandle = () -> this.time.nanos += GAP + 1;
		put("a", "b");
		this.loop.round();
		assertThat(this.handler.calls.subList(0, 2)).containsExactly("a", "gap 1");
		assertThat(this.handler.calls).doesNotContain("b");
	}

	@Test
	void eventTimeIsTakenAfterPreviousEvent() {
		this.handler.onHandle = () -> {
			this.handler.calls.add("at " + this.loopTime.inputNanos());
			this.time.nanos += 7;
		};
		put("a", "b");
		this.loop.round();
		assertThat(this.handler.calls).containsExactly("a", "at 0", "b", "at 7", "flush");
		assertThat(this.loopTime.inputNanos()).isEqualTo(14);
	}

	@Test
	void eventThatArrivesDuringGapIsNotBackdated() {
		put("old");
		this.time.nanos += GAP + 1;
		this.handler.onLongPause = () -> {
			this.time.nanos += 7;
			put("new");
		};
		this.handler.onHandle = () -> this.handler.calls.add("at " + (this.loopTime.inputNanos() - GAP));
		this.loop.round();
		assertThat(this.handler.calls).containsSubsequence("new", "at 8").doesNotContain("old");
	}

	@Test
	void threadStartsHandlerDispatchesEventsAndStopsHandler() {
		this.loop.start();
		put("a");
		Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> this.handler.calls.contains("a"));
		assertThat(this.loop.isRunning()).isTrue();
		assertThat(this.loop.stop(Duration.ofSeconds(20))).isTrue();
		assertThat(this.loop.isRunning()).isFalse();
		assertThat(this.handler.calls).startsWith("start").endsWith("end null");
	}

	@Test
	void threadWhenHandlerThrowsStopsItWithTheFailure() {
		this.handler.onHandle = () -> {
			throw new StackOverflowError("deep");
		};
		this.loop.start();
		put("a");
		Awaitility.await()
			.atMost(Duration.ofSeconds(20))
			.until(() -> this.handler.calls.contains("end java.lang.StackOverflowError: deep"));
		assertThat(this.loop.isRunning()).isFalse();
	}

	@Test
	void threadTicksWithoutEvents() {
		this.loop.start();
		Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> {
			this.time.nanos += EventLoop.TICK_NANOS;
			return this.handler.calls.contains("tick");
		});
		assertThat(this.loop.stop(Duration.ofSeconds(20))).isTrue();
	}

	@Test
	void stopWhenNotStartedReturnsImmediately() {
		assertThat(this.loop.stop(Duration.ofHours(1))).isTrue();
	}

	private void putMany(int events) {
		for (int i = 0; i < events; i++) {
			put("event " + i);
		}
	}

	private void put(String... events) {
		for (String event : events) {
			this.mailbox.put(new NamedCall(event, 0));
		}
	}

}
