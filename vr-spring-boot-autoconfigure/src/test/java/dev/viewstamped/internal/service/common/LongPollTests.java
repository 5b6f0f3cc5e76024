package dev.viewstamped.internal.service.common;

import java.util.List;
import java.util.Objects;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.protocol.state.ChangeSignal;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.service.execution.ServiceReplica;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LongPoll}.
 */
class LongPollTests {

	private final ServiceReplica copy = new ServiceReplica(Store::new);

	private long opNumber;

	private int woken;

	@Test
	void changeWakesWhoWaitsForItsKey() {
		ChangeSignal news = Objects.requireNonNull(answer(new AwaitStock("pen", 100)).news());
		Runnable listener = () -> this.woken++;
		news.listen(listener);
		deliver("ink");
		assertThat(this.woken).isZero();
		deliver("pen");
		assertThat(this.woken).isEqualTo(1);
		assertThat(answer(new AwaitStock("pen", 100)).news()).as("there is a change to report").isNull();
		news.leave(listener);
		deliver("pen");
		assertThat(this.woken).isEqualTo(1);
	}

	@Test
	void anyChangeWakesWhoWaitsForAll() {
		ChangeSignal news = Objects.requireNonNull(answer(new AwaitStock("", 100)).news());
		news.listen(() -> this.woken++);
		deliver("ink");
		this.copy.service().restore(++this.opNumber, this.copy.service().snapshot());
		assertThat(this.woken).isEqualTo(2);
	}

	@Test
	void whoDoesNotWaitIsAnsweredAsAlways() {
		assertThat(answer(new AwaitStock("pen", 0)).news()).isNull();
	}

	private HandlerResult answer(AwaitStock query) {
		return this.copy.service().answer(this.copy.payload(query));
	}

	private void deliver(String article) {
		this.copy.run(++this.opNumber, new Deliver(article));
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
		public boolean isNews(Boolean answer) {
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
