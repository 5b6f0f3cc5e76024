package dev.viewstamped.internal.spi;

import java.util.List;
import java.util.Objects;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.handler.execution.ServiceReplica;
import dev.viewstamped.internal.protocol.state.ChangeSignal;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LongPoll}.
 */
class LongPollTests {

	private final ServiceReplica replica = new ServiceReplica(Store::new);

	private long opNumber;

	private int woken;

	@Test
	void changeWakesListenerOfThatKey() {
		ChangeSignal signal = Objects.requireNonNull(answer(new AwaitStock("pen", 100)).signal());
		Runnable listener = () -> this.woken++;
		signal.subscribe(listener);
		deliver("ink");
		assertThat(this.woken).isZero();
		deliver("pen");
		assertThat(this.woken).isEqualTo(1);
		assertThat(answer(new AwaitStock("pen", 100)).signal()).as("there is a change to report").isNull();
		signal.unsubscribe(listener);
		deliver("pen");
		assertThat(this.woken).isEqualTo(1);
	}

	@Test
	void anyChangeWakesListenerOfAllKeys() {
		ChangeSignal signal = Objects.requireNonNull(answer(new AwaitStock("", 100)).signal());
		signal.subscribe(() -> this.woken++);
		deliver("ink");
		this.replica.service().restore(++this.opNumber, this.replica.service().snapshot());
		assertThat(this.woken).isEqualTo(2);
	}

	@Test
	void queryWithZeroWaitIsNotParked() {
		assertThat(answer(new AwaitStock("pen", 0)).signal()).isNull();
	}

	private HandlerResult answer(AwaitStock query) {
		return this.replica.service().answer(this.replica.payload(query), Long.MAX_VALUE);
	}

	private void deliver(String article) {
		this.replica.run(++this.opNumber, new Deliver(article));
	}

	record Deliver(String article) implements Command<Void> {

	}

	record AwaitStock(String article, long waitMillis) implements LongPoll<Boolean> {

		@Override
		public List<String> maps() {
			return List.of("stock");
		}

		@Override
		public @Nullable Object key() {
			return this.article.isEmpty() ? null : this.article;
		}

		@Override
		public boolean isReady(Boolean answer) {
			return answer;
		}

	}

	static class Store {

		private final ReplicatedMap<String, Long> stock;

		Store(ReplicatedState state) {
			this.stock = state.map("stock", String.class, Long.class);
		}

		@ReplicatedCommand
		void deliver(Deliver command, CommandContext context) {
			this.stock.put(command.article(), context.opNumber());
		}

		@ReplicatedQuery
		boolean await(AwaitStock query) {
			return this.stock.containsKey(query.article());
		}

	}

}
