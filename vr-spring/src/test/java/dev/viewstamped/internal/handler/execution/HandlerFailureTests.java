package dev.viewstamped.internal.handler.execution;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import dev.viewstamped.Command;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that unusual handler failures do not propagate to the replica.
 */
class HandlerFailureTests {

	private final ServiceReplica replica = new ServiceReplica(Shop::new);

	/**
	 * An exception from execute would stop the replica, and the client would then retry
	 * on the next one.
	 */
	@Test
	void exceptionWhoseGetMessageThrowsIsReturnedAsResult() {
		byte[] payload = this.replica.execute(1, new Break());
		assertThat(payload).isNotEmpty();
	}

	/**
	 * The primary stepped down, or the command timed out, before a thread picked it up.
	 */
	@Test
	void abortedCommandDoesNotStart() {
		Shop.last = null;
		HandlerResult answer = this.replica.service()
			.execute(ServiceReplica.invocation(1, true), this.replica.payload(new Fill()));
		this.replica.service().abort();
		assertThat(Objects.requireNonNull(answer.work()).get()).isNotNull();
		assertThat(Shop.last).isNull();
	}

	/**
	 * The handler runs on the event loop, which could never block again with the
	 * interrupt flag set.
	 */
	@Test
	void interruptFlagSetByHandlerIsCleared() {
		this.replica.execute(1, new Interrupt());
		assertThat(Thread.interrupted()).isFalse();
	}

	record Interrupt() implements Command<Void> {

	}

	record Break() implements Command<Void> {

	}

	record Fill() implements Command<Void> {

	}

	record Item(List<String> texts) {

	}

	static class DetailedException extends RuntimeException {

		private static final long serialVersionUID = 1L;

		private final transient List<String> details = List.of();

		@Override
		public String getMessage() {
			return "Not possible: " + this.details.get(0);
		}

	}

	static class Shop {

		static @Nullable Object last;

		private final ReplicatedMap<String, Item> items;

		Shop(ReplicatedState state) {
			this.items = state.map("items", String.class, Item.class);
		}

		@ReplicatedCommand
		void breakDown(Break command) {
			throw new DetailedException();
		}

		@ReplicatedCommand
		void interrupt(Interrupt command) {
			Thread.currentThread().interrupt();
		}

		@ReplicatedCommand
		void fill(Fill command) {
			Item item = new Item(new ArrayList<>(List.of("a")));
			last = item;
			this.items.put("a", item);
		}

	}

}
