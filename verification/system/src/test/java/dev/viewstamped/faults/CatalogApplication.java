package dev.viewstamped.faults;

import java.util.List;
import java.util.Objects;

import dev.viewstamped.CommandContext;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;
import dev.viewstamped.VrOperations;
import dev.viewstamped.faults.harness.Program;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * An application with a catalog of items. The property {@code vr.application.release}
 * determines whether it includes {@link CatalogRelease2}.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({ CatalogApplication.Catalog.class, CatalogApplication.CatalogController.class, CatalogRelease2.class })
class CatalogApplication {

	static final Program PROGRAM = new Program(CatalogApplication.class,
			List.of("-Xms1g", "-Xmx1g", "-XX:+UseG1GC", "-XX:+ExitOnOutOfMemoryError"));

	/**
	 * An item, in the old form with euros or in the new form with cents.
	 *
	 * @param id the key
	 * @param category the category
	 * @param euros the price in the old form
	 * @param cents the price in the new form
	 * @param migrations how often the migration has processed the item
	 */
	record Item(int id, int category, @Nullable Long euros, @Nullable Long cents, int migrations) {

		/** The categories with which the items start. Each spans the whole key range. */
		static final int CATEGORIES = 1000;

		static Item initial(int id) {
			return new Item(id, id % CATEGORIES, 1L + id % 97, null, 0);
		}

		/**
		 * Return whether no writer ever changes the item or the category with this
		 * number.
		 */
		static boolean isConstant(int number) {
			return number % 2 == 0;
		}

		long inCents() {
			return (this.euros != null) ? 100 * this.euros : Objects.requireNonNull(this.cents);
		}

	}

	record Contents(long writes, List<Item> items) {
	}

	static class Catalog {

		private final ReplicatedMap<Integer, Item> items;

		private final ReplicatedValue<Long> writes;

		private final CommandContext context;

		Catalog(ReplicatedState state, CommandContext context) {
			this.items = state.map("items", Integer.class, Item.class);
			this.writes = state.value("writes", Long.class, 0L);
			this.context = context;
		}

		@ReplicatedCommand("catalog.fill")
		public int fill(@IdempotencyKey String key, int from, int to) {
			for (int id = from; id < to; id++) {
				this.items.put(id, Item.initial(id));
			}
			return to - from;
		}

		/**
		 * Move an item to a category and raise its price by one euro, or create it with
		 * that price.
		 * @return the level at which the command ran
		 */
		@ReplicatedCommand("catalog.move")
		public int move(@IdempotencyKey String key, int id, int category) {
			Item before = this.items.getOrDefault(id, new Item(id, category, 0L, null, 0));
			long cents = before.inCents() + 100;
			// Release 1 never runs at level 1
			this.items.put(id, (this.context.level() >= 1) ? new Item(id, category, null, cents, before.migrations())
					: new Item(id, category, cents / 100, null, before.migrations()));
			return countWrite();
		}

		@ReplicatedCommand("catalog.remove")
		public int remove(@IdempotencyKey String key, int id) {
			this.items.remove(id);
			return countWrite();
		}

		private int countWrite() {
			this.writes.set(this.writes.get() + 1);
			return this.context.level();
		}

		public ReplicatedMap<Integer, Item> items() {
			return this.items;
		}

		public Contents contents() {
			return new Contents(this.writes.get(), this.items.values().toList());
		}

	}

	@RestController
	static class CatalogController {

		private final Catalog catalog;

		private final VrOperations vr;

		CatalogController(Catalog catalog, VrOperations vr) {
			this.catalog = catalog;
			this.vr = vr;
		}

		@PostMapping("/items")
		int fill(@RequestHeader("Idempotency-Key") String key, @RequestParam int from, @RequestParam int to) {
			return this.catalog.fill(key, from, to);
		}

		@PostMapping("/items/{id}/move")
		int move(@RequestHeader("Idempotency-Key") String key, @PathVariable int id, @RequestParam int category) {
			return this.catalog.move(key, id, category);
		}

		@PostMapping("/items/{id}/remove")
		int remove(@RequestHeader("Idempotency-Key") String key, @PathVariable int id) {
			return this.catalog.remove(key, id);
		}

		@GetMapping("/items")
		Contents contents() {
			return this.vr.read(this.catalog::contents);
		}

	}

}
