package dev.viewstamped.internal.handler.execution;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import dev.viewstamped.Command;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ServiceStateMachine#answer}.
 */
class ConcurrentQueryTests {

	private long nowNanos;

	private long nanosPerClockRead;

	private final ServiceReplica replica = new ServiceReplica(Store::new,
			() -> this.nowNanos += this.nanosPerClockRead);

	private long opNumber;

	@BeforeEach
	void start() {
		put("0");
		put("1");
	}

	@Test
	void querySeesStateAtSubmissionTime() {
		HandlerResult answer = answer(new Find());
		put("2");
		assertThat(value(runOnOtherThread(answer))).isEqualTo("1 1");
		assertThat(value(runOnOtherThread(answer(new Find())))).isEqualTo("2 2");
	}

	@Test
	void queryOfTheApplicationNeverRunsOnTheLoop() {
		for (int i = 0; i < 100; i++) {
			runOnOtherThread(answer(new Find()));
		}
	}

	@Test
	void quickQueryOfTheLibraryRunsInlineUntilItBecomesSlow() {
		this.nanosPerClockRead = 1000;
		for (int i = 0; i < 100; i++) {
			this.replica.query(new Own());
		}
		assertThat(answer(new Own()).work()).isNull();
		this.nanosPerClockRead = 1_000_000;
		assertThat(answer(new Own()).result()).isNotNull();
		assertThat(answer(new Own()).result()).as("after a single slow call").isNotNull();
		assertThat(answer(new Own()).work()).isNotNull();
	}

	@Test
	void fastQueriesStayOnThePoolWhenInlineHandlersAreDisabled() {
		ServiceReplica pooled = ServiceReplica.withPooledHandlers(Store::new);
		for (int i = 0; i < 100; i++) {
			runOnOtherThread(pooled.service().answer(pooled.payload(new Own()), Long.MAX_VALUE));
		}
	}

	@Test
	void queryFailureIsReturnedAsResult() {
		assertThatExceptionOfType(CommandFailedException.class)
			.isThrownBy(() -> value(runOnOtherThread(answer(new Fail(false)))))
			.withMessageContaining("refused");
		assertThatExceptionOfType(CommandFailedException.class)
			.isThrownBy(() -> value(runOnOtherThread(answer(new Fail(true)))))
			.withMessageEndingWith("The query 'Fail' overflowed the stack");
		put("2");
		assertThat(value(runOnOtherThread(answer(new Find())))).isEqualTo("2 2");
	}

	private void put(String value) {
		this.opNumber++;
		this.replica.apply(this.opNumber, this.replica.execute(this.opNumber, new Put(value)));
	}

	private HandlerResult answer(Query<?> query) {
		return this.replica.service().answer(this.replica.payload(query), Long.MAX_VALUE);
	}

	private static byte[] runOnOtherThread(HandlerResult answer) {
		Supplier<byte[]> work = answer.work();
		assertThat(work).isNotNull();
		return CompletableFuture.supplyAsync(work).join();
	}

	private @Nullable Object value(byte[] result) {
		return this.replica.decode(new Find(), result);
	}

	record Put(String value) implements Command<Void> {

	}

	record Find() implements Query<String> {

	}

	record Own() implements Query<String> {

	}

	record Fail(boolean hard) implements Query<String> {

	}

	static class Store {

		private static final String KEY = "key";

		private final ReplicatedMap<String, String> one;

		private final ReplicatedMap<String, String> other;

		Store(ReplicatedState state) {
			this.one = state.map("one", String.class, String.class);
			this.other = state.map("other", String.class, String.class);
		}

		@ReplicatedCommand("Put")
		void put(Put command) {
			this.one.put(KEY, command.value());
			this.other.put(KEY, command.value());
		}

		@ReplicatedQuery("vr.own")
		String own(Own query) {
			return "";
		}

		@ReplicatedQuery("Find")
		String find(Find query) {
			return this.one.get(KEY) + " " + this.other.get(KEY);
		}

		@ReplicatedQuery("Fail")
		String fail(Fail query) {
			if (query.hard()) {
				throw new StackOverflowError();
			}
			throw new IllegalArgumentException("refused");
		}

	}

}
