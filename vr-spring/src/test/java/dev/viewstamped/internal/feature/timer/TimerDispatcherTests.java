package dev.viewstamped.internal.feature.timer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntToLongFunction;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.Reply;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link TimerDispatcher}, using a manually advanced clock.
 */
class TimerDispatcherTests {

	private static final long SECOND = 1_000_000_000;

	private static final long MILLI = 1_000_000;

	private final List<CompletableFuture<Reply>> sent = new ArrayList<>();

	private long nowNanos = 1000 * SECOND;

	private boolean primary = true;

	private final TimerDispatcher dispatcher = new TimerDispatcher(new Client(), Duration.ofSeconds(5),
			() -> this.primary, () -> this.nowNanos);

	@Test
	void dueTimerIsSentOnceAndOnTime() {
		assertThat(this.dispatcher.send()).isEqualTo(SECOND);
		this.dispatcher.accept(this.nowNanos + 5 * MILLI);
		assertThat(this.dispatcher.send()).isEqualTo(5 * MILLI);
		this.nowNanos += 5 * MILLI;
		this.dispatcher.send();
		this.dispatcher.send();
		assertThat(completeSent(Long.MAX_VALUE)).isEqualTo(1);
		this.dispatcher.send();
		assertThat(this.sent).isEmpty();
	}

	@Test
	void backupSendsNothingUntilItBecomesPrimary() {
		this.primary = false;
		this.dispatcher.accept(0);
		assertThat(this.dispatcher.send()).isEqualTo(50 * MILLI);
		assertThat(this.sent).isEmpty();
		this.primary = true;
		this.dispatcher.send();
		assertThat(this.sent).hasSize(1);
	}

	@Test
	void batchSizeGrowsWhileBatchesAreFast() {
		this.dispatcher.accept(0);
		List<Integer> sizes = new ArrayList<>();
		for (int i = 0; i < 9; i++) {
			this.dispatcher.send();
			this.nowNanos += (i == 7) ? SECOND : MILLI;
			sizes.add(completeSent(0));
		}
		assertThat(sizes).containsExactly(1, 2, 4, 8, 16, 32, 64, 64, 1);
	}

	@Test
	void batchSizeGrowsDespiteHighCommitLatency() {
		assertThat(sizes((size) -> (size == 1) ? 30 * MILLI : 60 * MILLI)).containsExactly(1, 2, 4, 8, 16, 32, 64, 64);
	}

	@Test
	void batchSizeStaysSmallWhenHandlersAreSlow() {
		assertThat(sizes((size) -> size * 50 * MILLI)).allMatch((size) -> size <= 4);
	}

	private List<Integer> sizes(IntToLongFunction nanosOfBatch) {
		this.dispatcher.accept(0);
		List<Integer> sizes = new ArrayList<>();
		for (int i = 0; i < 8; i++) {
			this.dispatcher.send();
			this.nowNanos += nanosOfBatch.applyAsLong(this.sent.size());
			sizes.add(completeSent(0));
		}
		return sizes;
	}

	@Test
	void triggerThatCameTooEarlyIsRepeatedSoon() {
		this.dispatcher.accept(this.nowNanos);
		List<Long> pausesMillis = new ArrayList<>();
		for (int i = 0; i < 10; i++) {
			this.dispatcher.send();
			this.sent.remove(0).complete(null);
			long pauseNanos = this.dispatcher.send();
			pausesMillis.add(pauseNanos / MILLI);
			this.nowNanos += pauseNanos;
		}
		assertThat(pausesMillis).containsExactly(10L, 10L, 20L, 40L, 80L, 160L, 320L, 640L, 1000L, 1000L);
	}

	@Test
	void failedSendIsRetriedAfterBackoff() {
		this.dispatcher.accept(0);
		this.dispatcher.send();
		this.sent.remove(0).completeExceptionally(new IllegalStateException("nobody there"));
		this.nowNanos += 300 * MILLI;
		assertThat(this.dispatcher.send()).isEqualTo(700 * MILLI);
		assertThat(this.sent).isEmpty();
		this.nowNanos += 700 * MILLI;
		this.dispatcher.send();
		assertThat(this.sent).hasSize(1);
	}

	/**
	 * Simulate the group committing the commands that were sent.
	 * @param nextNanos the time at which the next timer is due
	 * @return the number of commands
	 */
	private int completeSent(long nextNanos) {
		this.dispatcher.accept(nextNanos);
		List<CompletableFuture<Reply>> replies = List.copyOf(this.sent);
		this.sent.clear();
		replies.forEach((reply) -> reply.complete(null));
		return replies.size();
	}

	private final class Client implements VrClient {

		@Override
		public CompletableFuture<Reply> submit(byte[] command, Duration timeout) {
			CompletableFuture<Reply> reply = new CompletableFuture<>();
			TimerDispatcherTests.this.sent.add(reply);
			return reply;
		}

		@Override
		public CompletableFuture<QueryReply> query(byte[] query, Consistency consistency, long afterOpNumber,
				Duration timeout) {
			throw new UnsupportedOperationException("The dispatcher asks nothing");
		}

	}

}
