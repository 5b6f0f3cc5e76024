package dev.viewstamped.internal.feature.maintenance;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import dev.viewstamped.PartitionedMap;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.feature.maintenance.EntryRefusal.Kind;
import dev.viewstamped.internal.feature.maintenance.MapQueries.SelectEntries;
import dev.viewstamped.internal.feature.maintenance.MapQueries.SelectedEntries;
import dev.viewstamped.internal.map.Ownership;
import dev.viewstamped.internal.map.key.Partition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SelectEntries}. A selection is written as the parameters of its
 * request, and an entry is known by its amount.
 */
@SuppressWarnings("NullAway")
class EntrySelectionTests {

	private final MaintainedService service = new MaintainedService();

	private Shop shop;

	@BeforeEach
	void fill() {
		this.shop = this.service.deploy(Shop::new);
		List<Order> orders = List.of(new Order("ada", 1, Status.OPEN), new Order("bob", 2, Status.OPEN),
				new Order("ada", 3, Status.PAID), new Order("adam", 4, Status.PAID), new Order("ada", 10, Status.OPEN));
		for (Order order : orders) {
			this.service.command(() -> {
				this.shop.orders.put((long) order.amount(), order);
				this.shop.lines.put(order.line(), order);
				this.shop.names.put(order.customer() + "/" + order.amount(), order);
				this.shop.prices.put(new BigDecimal(order.amount() + ".50"), order);
			});
			this.service.command(List.of(order.customer()), () -> this.shop.carts.put(order.line(), order));
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			orders | key=3                                                      | 3
			orders | key=5                                                      |
			orders | start=2&end=10                                             | 2 3 4
			orders | start=4                                                    | 4 10
			orders | end=2                                                      | 1
			orders | start=4&end=2                                              |
			orders | index=customer                                             | 1 3 10 4 2
			orders | index=customer&value=ada                                   | 1 3 10
			orders | index=customer&value=                                      |
			orders | index=customer&prefix=ada                                  | 1 3 10 4
			orders | index=customer&start=adam&end=c                            | 4 2
			orders | index=status&value=PAID                                    | 3 4
			orders | index=line&prefix={"customer":"ada"}                       | 1 3 10
			orders | index=line&value={"number":3,"customer":"ada"}             | 3
			names  | prefix=ada/                                                | 1 10 3
			names  | prefix=                                                    | 1 10 3 4 2
			prices | key=1.50                                                   | 1
			prices | start=1.5&end=3.500                                        | 1 2
			lines  | prefix={"customer":"ada"}                                  | 1 3 10
			lines  | prefix={"customer":null}                                   |
			lines  | start={"customer":"ada","number":2}                        | 3 10 4 2
			carts  | key={"customer":"bob","number":2}                          | 2
			carts  | prefix={"customer":"ada"}                                  | 1 3 10
			carts  | start={"customer":"ada","number":2}&end={"customer":"ada","number":11} | 3 10
			carts  | index=status&value=OPEN&partition=ada                      | 1 10
			""")
	void entriesAreFoundInPagesAndInBothDirections(String map, String parameters, String amounts) {
		List<String> expected = (amounts != null) ? List.of(amounts.split(" ")) : List.of();
		for (int size : List.of(1, 2, 100)) {
			assertThat(all(map, parameters, size)).isEqualTo(expected);
			assertThat(all(map, parameters + "&descending=", size)).isEqualTo(expected.reversed());
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			orders | key=1&prefix=1                            | INVALID   | [key, prefix] cannot be used
			orders | index=customer&value=a&end=b              | INVALID   | [end, index, value] cannot be used
			orders | contains=a                                | INVALID   | [contains] cannot be used
			orders | index=customer&key=1                      | INVALID   | pass 'value' instead
			orders | value=ada                                 | INVALID   | With 'index'
			orders | start=x                                   | INVALID   | 'x' is not of the type Long
			orders | key=                                      | INVALID   | '' is not of the type Long
			orders | prefix=1                                  | INVALID   | use 'start' and 'end'
			orders | index=status&value=0                      | INVALID   | '0' is not of the type Status
			orders | index=customer&partition=ada              | INVALID   | is not partitioned
			orders | index=costumer                            | NOT_FOUND | [customer, status, line]
			lines  | prefix={"number":1}                       | INVALID   | leading components
			lines  | prefix={}                                 | INVALID   | leading components
			lines  | key={"customer":"ada"}                    | INVALID   | all components
			lines  | key={"customer":"ada","number":1,"x":1}   | INVALID   | all components
			lines  | key={"customer":"ada","number":1.5}       | INVALID   | all components
			carts  | index=status&value=OPEN                   | INVALID   | Pass its key as 'partition'
			carts  | start={"customer":"ada","number":1}       | INVALID   | only within a partition
			gone   | key=1                                     | NOT_FOUND | does not declare
			vr.timers | prefix=                                | NOT_FOUND | does not declare
			""")
	void selectionIsRefusedWithItsReason(String map, String parameters, Kind kind, String reason) {
		SelectedEntries found = select(map, parameters, null, 10);
		assertThat(found.refusal().kind()).isEqualTo(kind);
		assertThat(found.refusal().message()).contains(reason);
		assertThat(found.page().items()).isEmpty();
	}

	@Test
	void wholeMapIsListedInBothDirections() {
		assertThat(all("orders", "descending=", 2)).containsExactly("10", "4", "3", "2", "1");
		assertThat(all("carts", "", 2)).hasSize(5).isEqualTo(all("carts", "descending=", 2).reversed());
	}

	@Test
	void expiredEntryIsLeftOutBeforeItIsRemoved() {
		this.service.command(() -> this.shop.orders.put(3L, this.shop.orders.get(3L), Duration.ofSeconds(1)));
		this.service.advance(Duration.ofSeconds(2));
		this.service.command(() -> assertThat(this.shop.orders.size()).isEqualTo(5));
		assertThat(all("orders", "", 2)).containsExactly("1", "2", "4", "10");
		assertThat(all("orders", "index=customer&value=ada", 1)).containsExactly("1", "10");
		assertThat(all("orders", "key=3", 1)).isEmpty();
	}

	@Test
	void indexIsRefusedUntilItIsComplete() {
		this.service.deploy((state) -> new Shop(state).names.index("amount", Integer.class, Order::amount));
		this.service.runBatch();
		EntryRefusal refusal = select("names", "index=amount&value=3", null, 1).refusal();
		assertThat(refusal.kind()).isEqualTo(Kind.CONFLICT);
		assertThat(refusal.message()).contains("is not complete yet");
		this.service.settle();
		assertThat(all("names", "index=amount&value=3", 1)).containsExactly("3");
	}

	@Test
	void partitionOfAnotherGroupIsNeitherListedNorSearched() {
		assertThat(select("carts", "", null, 10).partial()).isFalse();
		int slot = Partition.of("ada").slot();
		this.service.command(() -> this.service.replica()
			.maps()
			.handlers()
			.forWriting("carts")
			.trees()
			.tree(Ownership.SLOTS)
			.set(Partition.slotPrefix(slot), Ownership.encodeVersion(2, false)));
		assertThat(all("carts", "", 1)).containsExactlyInAnyOrder("2", "4");
		assertThat(select("carts", "", null, 10).partial()).isTrue();
		assertThat(select("carts", "prefix={\"customer\":\"bob\"}", null, 10).partial()).isFalse();
		assertThat(select("orders", "", null, 10).partial()).isFalse();
		for (String parameters : List.of("prefix={\"customer\":\"ada\"}", "index=status&partition=ada",
				"key={\"customer\":\"ada\",\"number\":1}")) {
			assertThat(select("carts", parameters, null, 10).refusal().slot()).isEqualTo(slot);
		}
		this.service.deploy((state) -> "");
		assertThat(select("carts", "", null, 10).partial()).as("if it is undeclared").isTrue();
	}

	private List<String> all(String map, String parameters, int size) {
		List<String> amounts = new ArrayList<>();
		String from = null;
		do {
			SelectedEntries found = select(map, parameters, from, size);
			assertThat(found.refusal()).isNull();
			found.page().items().forEach((entry) -> amounts.add(entry.value().replaceAll("\\D", "")));
			from = found.page().next();
		}
		while (from != null);
		return amounts;
	}

	private SelectedEntries select(String map, String parameters, String from, int size) {
		Map<String, String> given = new HashMap<>();
		for (String parameter : StringUtils.tokenizeToStringArray(parameters, "&")) {
			given.put(parameter.replaceFirst("=.*", ""), parameter.replaceFirst(".*?=", ""));
		}
		boolean descending = given.remove("descending") != null;
		return this.service.replica().query(new SelectEntries(map, given, descending, from, size, true));
	}

	enum Status {

		OPEN, PAID;

		@Override
		public String toString() {
			return "Not the stored name";
		}

	}

	record Line(String customer, int number) {
	}

	record Order(String customer, int amount, Status status) {

		Line line() {
			return new Line(this.customer, this.amount);
		}

	}

	static class Shop {

		final ReplicatedMap<Long, Order> orders;

		final ReplicatedMap<Line, Order> lines;

		final ReplicatedMap<String, Order> names;

		final ReplicatedMap<BigDecimal, Order> prices;

		final PartitionedMap<Line, Order> carts;

		Shop(ReplicatedState state) {
			this.orders = state.map("orders", Long.class, Order.class);
			this.orders.index("customer", String.class, Order::customer);
			this.orders.index("status", Status.class, Order::status);
			this.orders.index("line", Line.class, Order::line);
			this.lines = state.map("lines", Line.class, Order.class);
			this.names = state.map("names", String.class, Order.class);
			this.prices = state.map("prices", BigDecimal.class, Order.class);
			this.carts = state.partitionedMap("carts", Line.class, Order.class);
			this.carts.index("status", Status.class, Order::status);
		}

	}

}
