package dev.viewstamped.faults;

import java.math.BigDecimal;
import java.util.stream.IntStream;

import com.fasterxml.jackson.annotation.JsonAlias;
import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** An application whose active profile selects a release with a changed value class. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
class OrderReleases {

	private static final BigDecimal PRICE = new BigDecimal("19.99");

	private static final String MAIL = "ann@example.com";

	private static final Order ORDER = new Order(PRICE, MAIL, Status.CANCELED, " note ");

	@Bean
	@Profile("first")
	Store<Order> first(ReplicatedState state) {
		return new Store<>(state, state.map("orders", Integer.class, Order.class), ORDER);
	}

	@Bean
	@Profile("type")
	Store<WholePrice> changedType(ReplicatedState state) {
		return new Store<>(state, state.map("orders", Integer.class, WholePrice.class),
				new WholePrice(19, MAIL, Status.CANCELED, ""));
	}

	@Bean
	@Profile("constant")
	Store<NewSpelling> renamedConstant(ReplicatedState state) {
		return new Store<>(state, state.map("orders", Integer.class, NewSpelling.class),
				new NewSpelling(PRICE, MAIL, Spelling.CANCELLED, ""));
	}

	@Bean
	@Profile("recipe-without-alias")
	Store<Renamed> renamedAndMigrated(ReplicatedState state) {
		return new Store<>(state, state.map("orders", Integer.class, Renamed.class)
			.migrate("strip", 1, (id, it) -> new Renamed(it.price(), it.email(), it.status(), it.note().strip())),
				new Renamed(PRICE, MAIL, Status.CANCELED, "note"));
	}

	@Bean
	@Profile("recipe-with-alias")
	Store<Aliased> aliased(ReplicatedState state) {
		return new Store<>(state, state.map("orders", Integer.class, Aliased.class)
			.migrate("strip", 1, (id, it) -> new Aliased(it.price(), it.email(), it.status(), it.note().strip())),
				new Aliased(PRICE, MAIL, Status.CANCELED, "note"));
	}

	@Bean
	@Profile("first")
	Drafts drafts(ReplicatedState state) {
		return new Drafts(state);
	}

	/** Later releases have another key type for the emptied map. */
	@Bean
	@Profile("!first")
	ReplicatedMap<Long, String> numberedDrafts(ReplicatedState state) {
		return state.map("drafts", Long.class, String.class);
	}

	static class Drafts {

		private final ReplicatedMap<String, String> drafts;

		Drafts(ReplicatedState state) {
			this.drafts = state.map("drafts", String.class, String.class);
		}

		@ReplicatedCommand("drafts.toggle")
		void toggle(ToggleDraft command) {
			this.drafts.compute("draft", (key, value) -> (value == null) ? "" : null);
		}

	}

	static class Store<V> {

		private final ReplicatedMap<Integer, V> orders;

		private final ReplicatedMap<Integer, Boolean> reminded;

		private final V expected;

		Store(ReplicatedState state, ReplicatedMap<Integer, V> orders, V expected) {
			this.orders = orders;
			this.reminded = state.map("reminded", Integer.class, Boolean.class);
			this.expected = expected;
		}

		@ReplicatedCommand("orders.add")
		void add(int from, int count) {
			IntStream.range(from, from + count).forEach((id) -> this.orders.put(id, this.expected));
		}

		@ReplicatedCommand("orders.plan")
		void plan(Plan command, CommandContext context) {
			IntStream.range(0, command.count()).forEach((id) -> context.schedule(context.time(), new Remind(id)));
		}

		/** Reads an order, and writes it back. */
		@ReplicatedCommand("orders.remind")
		void remind(Remind command) {
			this.orders.compute(command.id(), (id, order) -> order);
			this.reminded.put(command.id(), true);
		}

		long countIntact() {
			return this.orders.values().filter(this.expected::equals).count();
		}

		long countReminded() {
			return this.reminded.size();
		}

	}

	@RestController
	record Pages(Store<?> store, VrOperations vr) {

		@GetMapping("/add")
		void add(@RequestParam int from, @RequestParam int count) {
			this.store.add(from, count);
		}

		@GetMapping("/plan")
		void plan(@RequestParam int count) {
			this.vr.execute(new Plan(count));
		}

		@GetMapping("/draft")
		void addAndRemoveDraft() {
			this.vr.execute(new ToggleDraft());
			this.vr.execute(new ToggleDraft());
		}

		@GetMapping("/remind")
		void remind() {
			this.vr.execute(new Remind(0));
		}

		@GetMapping("/intact")
		long intact() {
			return this.vr.read(this.store::countIntact);
		}

		@GetMapping("/reminded")
		long reminded() {
			return this.vr.read(this.store::countReminded);
		}

	}

	record Plan(int count) implements Command<Void> {
	}

	record ToggleDraft() implements Command<Void> {
	}

	record Remind(int id) implements Command<Void> {
	}

	enum Status {

		CANCELED

	}

	enum Spelling {

		CANCELLED

	}

	record Order(BigDecimal price, String mail, Status status, String note) {
	}

	record WholePrice(long price, String mail, Status status, String note) {
	}

	record NewSpelling(BigDecimal price, String mail, Spelling status, String note) {
	}

	record Renamed(BigDecimal price, @Nullable String email, Status status, String note) {
	}

	record Aliased(BigDecimal price, @JsonAlias("mail") String email, Status status, String note) {
	}

}
