package dev.viewstamped.faults;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

import dev.viewstamped.faults.CatalogApplication.Item;
import dev.viewstamped.faults.harness.LocalGroup;
import dev.viewstamped.faults.harness.RetryingClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Moves, removes and creates the items of some categories, which no other writer changes.
 * It retries each write with its idempotency key, and therefore knows exactly what these
 * categories contain. Not thread-safe.
 */
final class CatalogWriter {

	private final List<Integer> categories;

	private final List<Integer> ids = new ArrayList<>();

	private final List<Integer> removed = new ArrayList<>();

	private final Map<Integer, Expected> items = new HashMap<>();

	private final Map<Integer, SortedSet<Integer>> byCategory = new HashMap<>();

	private final Random random;

	private final RetryingClient client;

	private final IndexReader reader;

	private final Queue<Write> history;

	/**
	 * Create a writer.
	 * @param categories the categories that it owns
	 * @param entries the initial number of items in the whole catalog
	 * @param history receives each acknowledged write
	 */
	CatalogWriter(List<Integer> categories, int entries, Random random, RetryingClient client, IndexReader reader,
			Queue<Write> history) {
		this.categories = categories;
		this.random = random;
		this.client = client;
		this.reader = reader;
		this.history = history;
		for (int category : categories) {
			List<Integer> initial = initialItems(category, entries);
			this.ids.addAll(initial);
			itemsOf(category).addAll(initial);
			initial.forEach((id) -> this.items.put(id, Expected.initial(id)));
		}
	}

	static List<Integer> initialItems(int category, int entries) {
		return IntStream.iterate(category, (id) -> id < entries, (id) -> id + Item.CATEGORIES).boxed().toList();
	}

	/**
	 * Make one change, and sometimes check that the index shows it.
	 */
	void writeAndRead() {
		int choice = this.random.nextInt(10);
		int id = (choice == 0 && !this.removed.isEmpty()) ? any(this.removed) : any(this.ids);
		int category = (choice <= 2 && this.items.containsKey(id)) ? remove(id) : move(id, any(this.categories));
		if (this.random.nextInt(4) == 0) {
			this.reader.verifyCategory(this.random.nextInt(LocalGroup.MEMBERS), category, false,
					List.copyOf(itemsOf(category)));
		}
	}

	private int move(int id, int category) {
		int level = send("/items/%d/move?category=%d".formatted(id, category));
		Expected before = this.items.get(id);
		if (before != null) {
			itemsOf(before.category()).remove(id);
			this.items.put(id, new Expected(category, before.cents() + 100, before.predatesLevel()));
		}
		else {
			this.removed.remove(Integer.valueOf(id));
			this.items.put(id, new Expected(category, 100, level == 0));
		}
		itemsOf(category).add(id);
		return category;
	}

	private int remove(int id) {
		send("/items/%d/remove".formatted(id));
		int category = Objects.requireNonNull(this.items.remove(id)).category();
		itemsOf(category).remove(id);
		this.removed.add(id);
		return category;
	}

	private int send(String path) {
		long start = System.nanoTime();
		int level = this.client
			.post(this.random.nextInt(LocalGroup.MEMBERS), path, Long.toHexString(this.random.nextLong()),
					Integer.class)
			.body();
		this.history.add(new Write(start, System.nanoTime()));
		return level;
	}

	private SortedSet<Integer> itemsOf(int category) {
		return this.byCategory.computeIfAbsent(category, (absent) -> new TreeSet<>());
	}

	private int any(List<Integer> numbers) {
		return numbers.get(this.random.nextInt(numbers.size()));
	}

	/**
	 * Return the items that exist according to the acknowledged writes.
	 */
	Map<Integer, Expected> items() {
		return this.items;
	}

	/**
	 * An acknowledged write, from its first attempt to its response.
	 */
	record Write(long startNanos, long endNanos) {
	}

	/**
	 * What an item must contain.
	 *
	 * @param category the category
	 * @param cents the price
	 * @param predatesLevel whether it was created before level 1. Otherwise the migration
	 * may have passed its key before it existed
	 */
	record Expected(int category, long cents, boolean predatesLevel) {

		static Expected initial(int id) {
			Item item = Item.initial(id);
			return new Expected(item.category(), item.inCents(), true);
		}

		void verifyMigrated(Item item, int replica) {
			int migrations = this.predatesLevel ? 1 : Math.min(1, item.migrations());
			assertThat(item).as("item at replica %d", replica)
				.isEqualTo(new Item(item.id(), this.category, null, this.cents, migrations));
		}

	}

}
