package dev.viewstamped.internal.handler.execution;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;
import dev.viewstamped.ValueType;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests coding patterns that Spring developers commonly use in handlers. None of them may
 * lose or corrupt acknowledged data.
 */
class CommandExecutionTests {

	private final ServiceGroup group = new ServiceGroup(Carts::new);

	@Test
	void valueMutatedInPlaceIsStored() {
		this.group.execute(new Add("a", "tea"));
		this.group.execute(new Add("a", "milk"));
		assertThat(this.group.query(new Show("a"))).isEqualTo("tea, milk");
	}

	@Test
	void valueMutatedAfterPutIsStoredInFinalState() {
		this.group.execute(new PutThenChange("a"));
		assertThat(this.group.query(new Show("a"))).isEqualTo("put, changed later");
	}

	@Test
	void valueMutatedThroughStreamIsStored() {
		this.group.execute(new Add("a", "tea"));
		this.group.execute(new Add("b", "tea"));
		this.group.execute(new AddToAll("sugar"));
		assertThat(this.group.query(new Show("a"))).isEqualTo("tea, sugar");
		assertThat(this.group.query(new Show("b"))).isEqualTo("tea, sugar");
	}

	@Test
	void deeplyNestedMutationIsStored() {
		this.group.execute(new Nest("a", 1));
		this.group.execute(new Nest("a", 2));
		assertThat(this.group.query(new ShowNested("a"))).isEqualTo("[[1], [1, 2]]");
	}

	@Test
	void mutationInQueryDoesNotChangeState() {
		this.group.execute(new Add("a", "tea"));
		assertThat(this.group.query(new Meddle("a"))).isEqualTo(2);
		assertThat(this.group.query(new Show("a"))).isEqualTo("tea");
	}

	@Test
	void randomAndClockValuesAreIdenticalOnAllReplicas() {
		String id = this.group.execute(new Draw("a"));
		assertThat(this.group.query(new Show("a"))).isEqualTo(id);
	}

	@Test
	void replicatedValueSurvivesChangeOfPrimary() {
		this.group.execute(new Count());
		this.group.execute(new Count());
		this.group.makePrimary(1);
		assertThat(this.group.execute(new Count())).isEqualTo(3);
	}

	@Test
	void commandThatThrowsChangesNothing() {
		this.group.execute(new Add("a", "tea"));
		assertFails(new Fail("a", "exception"), "illegal-state", "no more");
		assertThat(this.group.query(new Show("a"))).isEqualTo("tea");
	}

	@Test
	void infiniteRecursionFailsWithoutChangingState() {
		this.group.execute(new Add("a", "tea"));
		assertFails(new Fail("a", "recursion"), "stack-overflow", "The command 'Fail' overflowed the stack");
		assertThat(this.group.query(new Show("a"))).isEqualTo("tea");
	}

	@Test
	void errorIsReportedLikeException() {
		assertFails(new Fail("a", "error"), "assertion", "broken");
		assertThat(this.group.execute(new Add("a", "tea"))).isEqualTo(1);
	}

	@Test
	void handlerMayCallAnother() {
		this.group.execute(new AddTwice("a", "tea"));
		assertThat(this.group.query(new Show("a"))).isEqualTo("tea, tea");
	}

	@Test
	void commandReadsItsOwnWrites() {
		assertThat(this.group.execute(new LookAround()))
			.isEqualTo("[b=1, c=2] 2 | [a=3, c=4] 2 | before: [b=1, c=2] | true false");
	}

	@Test
	void callIdIsStableAcrossExecutions() {
		byte[] first = this.group.replica(0).execute(1, new Identify());
		this.group.replica(0).service().forgetAppended();
		assertThat(this.group.replica(0).execute(1, new Identify())).isEqualTo(first);
		assertThat(this.group.replica(0).execute(2, new Identify())).isNotEqualTo(first);
	}

	@Test
	void commandsSeeSpeculativeStateButQueriesDoNot() {
		ServiceReplica primary = this.group.replica(0);
		byte[] first = primary.execute(1, new Add("a", "tea"));
		byte[] second = primary.execute(2, new Add("a", "milk"));
		assertThat(primary.query(new Show("a"))).isEqualTo("");
		primary.apply(1, first);
		assertThat(primary.query(new Show("a"))).isEqualTo("tea");
		byte[] third = primary.execute(3, new Add("a", "sugar"));
		primary.apply(2, second);
		primary.apply(3, third);
		assertThat(primary.query(new Show("a"))).isEqualTo("tea, milk, sugar");
	}

	@Test
	void uncommittedCommandOfEarlierViewIsDiscarded() {
		ServiceReplica primary = this.group.replica(0);
		primary.execute(1, new Add("a", "lost"));
		primary.service().forgetAppended();
		primary.apply(1, primary.execute(1, new Add("a", "tea")));
		assertThat(primary.query(new Show("a"))).isEqualTo("tea");
	}

	private void assertFails(Command<?> command, String code, String message) {
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> this.group.execute(command))
			.withMessage("The command 'Fail' failed on member 0 (code %s)%s", code,
					message.isEmpty() ? "" : ": " + message)
			.satisfies((ex) -> assertThat(ex.getCode()).isEqualTo(code));
	}

	record Add(String cart, String item) implements Command<Integer> {

	}

	record AddTwice(String cart, String item) implements Command<Void> {

	}

	record AddToAll(String item) implements Command<Void> {

	}

	record PutThenChange(String cart) implements Command<Void> {

	}

	record Nest(String key, int number) implements Command<Void> {

	}

	record Draw(String cart) implements Command<String> {

	}

	record Count() implements Command<Integer> {

	}

	record Fail(String cart, String how) implements Command<Void> {

	}

	record LookAround() implements Command<String> {

	}

	record Identify() implements Command<UUID> {

	}

	record Show(String cart) implements Query<String> {

	}

	record ShowNested(String key) implements Query<String> {

	}

	record Meddle(String cart) implements Query<Integer> {

	}

	record Cart(List<String> items) {

	}

	/**
	 * A cart service written without any regard for replication.
	 */
	static class Carts {

		private final ReplicatedMap<String, Cart> carts;

		private final ReplicatedMap<String, Map<String, List<List<Integer>>>> nested;

		private final ReplicatedMap<String, Integer> numbers;

		private final ReplicatedValue<Integer> count;

		Carts(ReplicatedState state) {
			this.carts = state.map("carts", String.class, Cart.class);
			this.nested = state.map("nested", String.class, new ValueType<Map<String, List<List<Integer>>>>() {
			});
			this.numbers = state.map("numbers", String.class, Integer.class);
			this.count = state.value("count", Integer.class, 0);
		}

		@ReplicatedCommand
		int add(Add command) {
			if (!this.carts.containsKey(command.cart())) {
				this.carts.put(command.cart(), new Cart(new ArrayList<>()));
			}
			List<String> items = items(command.cart());
			items.add(command.item());
			return items.size();
		}

		private List<String> items(String cart) {
			Cart found = this.carts.get(cart);
			return (found != null) ? found.items() : new ArrayList<>();
		}

		@ReplicatedCommand
		void addTwice(AddTwice command) {
			add(new Add(command.cart(), command.item()));
			add(new Add(command.cart(), command.item()));
		}

		@ReplicatedCommand
		void addToAll(AddToAll command) {
			this.carts.entries().forEach((entry) -> entry.getValue().items().add(command.item()));
		}

		@ReplicatedCommand
		void putThenChange(PutThenChange command) {
			Cart cart = new Cart(new ArrayList<>(List.of("put")));
			this.carts.put(command.cart(), cart);
			cart.items().add("changed later");
		}

		@ReplicatedCommand
		void nest(Nest command) {
			if (!this.nested.containsKey(command.key())) {
				this.nested.put(command.key(), new HashMap<>(Map.of("x", new ArrayList<>())));
			}
			Map<String, List<List<Integer>>> map = this.nested.get(command.key());
			if (map != null) {
				List<List<Integer>> lists = Objects.requireNonNull(map.get("x"));
				lists.add(lists.isEmpty() ? new ArrayList<>() : new ArrayList<>(lists.get(lists.size() - 1)));
				lists.get(lists.size() - 1).add(command.number());
			}
		}

		@ReplicatedCommand
		String draw(Draw command) {
			String drawn = UUID.randomUUID() + " " + System.nanoTime();
			this.carts.put(command.cart(), new Cart(List.of(drawn)));
			return drawn;
		}

		@ReplicatedCommand
		int count(Count command) {
			this.count.set(this.count.get() + 1);
			return this.count.get();
		}

		@ReplicatedCommand
		void fail(Fail command) {
			items(command.cart()).add("never");
			this.carts.remove(command.cart());
			switch (command.how()) {
				case "recursion" -> fail(command);
				case "error" -> throw new AssertionError("broken");
				default -> throw new IllegalStateException("no more");
			}
		}

		@ReplicatedCommand
		String lookAround(LookAround command) {
			this.numbers.put("b", 1);
			this.numbers.put("c", 2);
			String first = this.numbers.entries().toList() + " " + this.numbers.size();
			var before = this.numbers.entries();
			this.numbers.remove("b");
			this.numbers.put("c", 4);
			this.numbers.put("a", 3);
			return first + " | " + this.numbers.entries().toList() + " " + this.numbers.size() + " | before: "
					+ before.toList() + " | " + this.numbers.containsKey("a") + " " + this.numbers.containsKey("b");
		}

		@ReplicatedCommand
		UUID identify(Identify command, CommandContext context) {
			return context.id();
		}

		@ReplicatedQuery
		String show(Show query) {
			return String.join(", ", items(query.cart()));
		}

		@ReplicatedQuery
		String showNested(ShowNested query) {
			Map<String, List<List<Integer>>> map = this.nested.get(query.key());
			return String.valueOf((map != null) ? map.get("x") : null);
		}

		@ReplicatedQuery
		int meddle(Meddle query) {
			List<String> items = items(query.cart());
			items.add("meddled");
			return items.size();
		}

	}

}
