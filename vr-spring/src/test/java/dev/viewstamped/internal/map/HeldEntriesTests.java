package dev.viewstamped.internal.map;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.internal.handler.execution.ServiceReplica;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the limit on what one command holds in memory.
 */
class HeldEntriesTests {

	private static final long MAX_HELD_BYTES = 2L << 20;

	private static final int ITEMS = 1000;

	/** More orders than a command may hold. */
	private static final int ORDERS = (int) (MAX_HELD_BYTES / (12 * ITEMS));

	private final ServiceReplica replica = new ServiceReplica(MAX_HELD_BYTES,
			(state) -> new Orders(state.map("orders", Integer.class, Order.class)));

	@BeforeEach
	void fill() {
		this.replica.run(1, new Fill(ORDERS));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void commandThatHoldsTooMuchHasNoEffect(boolean catches) {
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> this.replica.run(2, new Scan(catches)))
			.withMessageContaining("Find the keys with a query or an index");
		assertThat(this.replica.query(new Count())).isEqualTo(ORDERS);
	}

	@Test
	void newValuesCountToo() {
		assertThatExceptionOfType(CommandFailedException.class)
			.isThrownBy(() -> this.replica.run(2, new Fill(10 * ORDERS)))
			.withMessageContaining("entries in memory");
	}

	@ParameterizedTest
	@ValueSource(ints = { 40, 1000 })
	void largeValuesCountIfTheyAreFewOrReplaceSmallOnes(int orders) {
		this.replica.run(2, new Resize(orders, 0));
		int items = (int) (MAX_HELD_BYTES / orders);
		assertThatExceptionOfType(CommandFailedException.class)
			.isThrownBy(() -> this.replica.run(3, new Resize(orders, items)))
			.withMessageContaining("entries in memory");
	}

	@Test
	void overwrittenValuesCountButRemovedOnesAreNotKept() {
		int orders = 8;
		int items = (int) (MAX_HELD_BYTES / orders / 2);
		for (int key = 0; key < orders; key++) {
			this.replica.run(2 + key, new Put(key, 1, items));
		}
		assertHoldsTooMuch(new Put(0, orders, 0));
		this.replica.run(101, new Clear());
		assertThat(this.replica.query(new Count())).isZero();
	}

	@Test
	void valuesThatTheSamplesMissCountWhenTheyAreEncoded() {
		assertHoldsTooMuch(new Put(0, 7, (int) (MAX_HELD_BYTES / 14)));
	}

	@Test
	void eventsCount() {
		assertHoldsTooMuch(new PublishAll());
	}

	@Test
	void eventsCountInBytesAndNotInCharacters() {
		this.replica.run(2, new PublishText("a", 200_000));
		assertHoldsTooMuch(new PublishText("\u8a9e", 200_000));
	}

	@Test
	void indexEntriesCount() {
		ServiceReplica indexed = new ServiceReplica(MAX_HELD_BYTES, (state) -> {
			ReplicatedMap<Integer, Order> orders = state.map("orders", Integer.class, Order.class);
			orders.multiIndex("positions", Integer.class, (order) -> IntStream.range(0, 100).boxed().toList());
			return new Orders(orders);
		});
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> indexed.run(1, new Put(0, 200, 0)))
			.withMessageContaining("entries in memory");
	}

	private void assertHoldsTooMuch(Command<?> command) {
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> this.replica.run(100, command))
			.withMessageContaining("entries in memory");
	}

	@Test
	void timerThatHoldsTooMuchFailsAsForAnyOtherReason() {
		this.replica.run(2, new ScanLater());
		this.replica.runTimer(3);
		assertThat(this.replica.timers().failedAttempts()).isOne();
		assertThat(this.replica.fatalErrors).hasValue(0);
	}

	record Order(List<Integer> items) {
	}

	record Fill(int orders) implements Command<Void> {
	}

	record Scan(boolean catches) implements Command<Long> {
	}

	record Resize(int orders, int items) implements Command<Void> {
	}

	record Put(int firstKey, int orders, int items) implements Command<Void> {
	}

	record Clear() implements Command<Void> {
	}

	record PublishAll() implements Command<Void> {
	}

	record PublishText(String character, int count) implements Command<Void> {
	}

	record Text(String value) {
	}

	record ScanLater() implements Command<Void> {
	}

	record Count() implements Query<Long> {
	}

	record Orders(ReplicatedMap<Integer, Order> orders) {

		@ReplicatedCommand
		void fill(Fill command) {
			Order order = new Order(new ArrayList<>(Collections.nCopies(ITEMS, 1)));
			for (int i = 0; i < command.orders(); i++) {
				this.orders.put(i, order);
			}
		}

		@ReplicatedCommand
		void resize(Resize command) {
			Order order = new Order(new ArrayList<>(Collections.nCopies(command.items(), 1)));
			for (int key = -1; key >= -command.orders(); key--) {
				if (!order.equals(this.orders.get(key))) {
					this.orders.put(key, order);
				}
			}
		}

		@ReplicatedCommand
		void put(Put command) {
			Order order = new Order(Collections.nCopies(command.items(), 1));
			IntStream.range(0, command.orders()).forEach((i) -> this.orders.put(command.firstKey() + i, order));
		}

		@ReplicatedCommand
		void clear(Clear command) {
			this.orders.clear();
		}

		@ReplicatedCommand
		void publishAll(PublishAll command, CommandContext context) {
			Order order = new Order(Collections.nCopies(2 * ITEMS, 1));
			this.orders.keys().forEach((key) -> context.publish(order));
		}

		@ReplicatedCommand
		void publishText(PublishText command, CommandContext context) {
			context.publish(new Text(command.character().repeat(command.count())));
		}

		@ReplicatedCommand
		long scan(Scan command) {
			this.orders.remove(0);
			try {
				return count(new Count());
			}
			catch (RuntimeException ex) {
				if (command.catches()) {
					return -1;
				}
				throw ex;
			}
		}

		@ReplicatedCommand
		void scanLater(ScanLater command, CommandContext context) {
			context.schedule(Instant.EPOCH, new Scan(false));
		}

		@ReplicatedQuery
		long count(Count query) {
			return this.orders.values().filter((order) -> !order.items().isEmpty()).count();
		}

	}

}
