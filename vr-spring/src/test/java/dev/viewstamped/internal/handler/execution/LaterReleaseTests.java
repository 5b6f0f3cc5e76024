package dev.viewstamped.internal.handler.execution;

import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.viewstamped.Command;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests data that a later release wrote and the previous release cannot read. The
 * previous release must report a clear error and never treat the entry as missing.
 */
class LaterReleaseTests {

	private final ServiceGroup group = new ServiceGroup(NewOrders::new, OldOrders::new);

	@BeforeEach
	void write() {
		this.group.execute(new Store("known", NewStatus.OPEN, new NewPayment.Cash(1)));
	}

	@ParameterizedTest
	@ValueSource(strings = { "constant", "subtype" })
	void queryOnOldReleaseReportsUnreadableValue(String kind) {
		this.group.execute(kind.equals("constant") ? new Store("a", NewStatus.SHIPPED, new NewPayment.Cash(1))
				: new Store("a", NewStatus.OPEN, new NewPayment.Card("1234")));
		String found = kind.equals("constant") ? "SHIPPED" : "card";
		ServiceReplica old = this.group.replica(1);
		assertThat(this.group.replica(0).query(new Find("a"))).startsWith("NewOrder");
		for (Query<?> query : List.of(new Find("a"), new FindAll())) {
			assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> old.query(query))
				.withMessageContaining("A stored ")
				.withMessageContaining("cannot be read")
				.withMessageContaining(found)
				.withMessageContaining("later releases");
		}
		assertThat(old.query(new Find("known"))).startsWith("OldOrder");
	}

	@Test
	void queryOnOldReleaseReportsUnreadableKey() {
		this.group.execute(new Count(NewStatus.SHIPPED));
		assertThat(this.group.replica(0).query(new Counts())).isEqualTo("[SHIPPED]");
		assertThatExceptionOfType(CommandRejectedException.class)
			.isThrownBy(() -> this.group.replica(1).query(new Counts()))
			.withMessageContaining("SHIPPED");
	}

	enum OldStatus {

		OPEN

	}

	enum NewStatus {

		OPEN, SHIPPED

	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
	@JsonSubTypes(@JsonSubTypes.Type(value = OldPayment.Cash.class, name = "cash"))
	sealed interface OldPayment {

		record Cash(int amount) implements OldPayment {

		}

	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
	@JsonSubTypes({ @JsonSubTypes.Type(value = NewPayment.Cash.class, name = "cash"),
			@JsonSubTypes.Type(value = NewPayment.Card.class, name = "card") })
	sealed interface NewPayment {

		record Cash(int amount) implements NewPayment {

		}

		record Card(String number) implements NewPayment {

		}

	}

	record OldOrder(OldStatus status, OldPayment payment) {

	}

	record NewOrder(NewStatus status, NewPayment payment) {

	}

	record Store(String id, NewStatus status, NewPayment payment) implements Command<Void> {

	}

	record Count(NewStatus status) implements Command<Void> {

	}

	record Find(String id) implements Query<String> {

	}

	record FindAll() implements Query<String> {

	}

	record Counts() implements Query<String> {

	}

	/**
	 * The queries that both releases share.
	 */
	abstract static class Orders<S, O> {

		final ReplicatedMap<String, O> orders;

		final ReplicatedMap<S, Integer> counts;

		Orders(ReplicatedState state, Class<S> status, Class<O> order) {
			this.orders = state.map("orders", String.class, order);
			this.counts = state.map("counts", status, Integer.class);
		}

		@ReplicatedQuery
		String find(Find query) {
			return String.valueOf(this.orders.get(query.id()));
		}

		@ReplicatedQuery
		String findAll(FindAll query) {
			return this.orders.entries().map(Map.Entry::getValue).toList().toString();
		}

		@ReplicatedQuery
		String counts(Counts query) {
			return this.counts.entries().map(Map.Entry::getKey).toList().toString();
		}

	}

	static class OldOrders extends Orders<OldStatus, OldOrder> {

		OldOrders(ReplicatedState state) {
			super(state, OldStatus.class, OldOrder.class);
		}

	}

	static class NewOrders extends Orders<NewStatus, NewOrder> {

		NewOrders(ReplicatedState state) {
			super(state, NewStatus.class, NewOrder.class);
		}

		@ReplicatedCommand
		void store(Store command) {
			this.orders.put(command.id(), new NewOrder(command.status(), command.payment()));
		}

		@ReplicatedCommand
		void count(Count command) {
			this.counts.put(command.status(), 1);
		}

	}

}
