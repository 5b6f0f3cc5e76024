package dev.viewstamped.faults;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicatedIndex;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.VrOperations;
import dev.viewstamped.faults.CatalogApplication.Catalog;
import dev.viewstamped.faults.CatalogApplication.Item;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * What release 2 adds to the {@link CatalogApplication}: an index of the categories, and
 * a migration of the prices from euros to cents at level 1.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty(name = "vr.application.release", havingValue = "2.0")
@Import({ CatalogRelease2.Brakes.class, CatalogRelease2.Categories.class, CatalogRelease2.CategoryController.class })
class CatalogRelease2 {

	/**
	 * The result of comparing the index with a scan of the same snapshot.
	 *
	 * @param scanned the number of entries in the map
	 * @param indexed the number of entries in the index
	 * @param differences the categories for which the index and the scan differ
	 */
	record Comparison(long scanned, long indexed, List<Integer> differences) {
	}

	/**
	 * Slows the build and the migration to a crawl from a given key on, so that the test
	 * can interrupt them there on a machine of any speed. Commands are not slowed,
	 * because they never change a constant item.
	 */
	static class Brakes {

		/** Longer than a batch, which therefore ends with this entry. */
		private static final Duration DELAY = Duration.ofMillis(20);

		private final int indexFrom;

		private final int migrationFrom;

		private volatile boolean released;

		Brakes(@Value("${brakes.index}") int indexFrom, @Value("${brakes.migration}") int migrationFrom) {
			this.indexFrom = indexFrom;
			this.migrationFrom = migrationFrom;
		}

		void slowIndex(Item item) {
			slow(item, this.indexFrom);
		}

		void slowMigration(Item item) {
			slow(item, this.migrationFrom);
		}

		private void slow(Item item, int from) {
			if (!this.released && item.id() >= from && Item.isConstant(item.id())) {
				LockSupport.parkNanos(DELAY.toNanos());
			}
		}

		void release() {
			this.released = true;
		}

	}

	static class Categories {

		private final ReplicatedMap<Integer, Item> items;

		private final ReplicatedIndex<Integer, Integer, Item> byCategory;

		Categories(Catalog catalog, Brakes brakes) {
			this.items = catalog.items();
			this.byCategory = this.items.index("category", Integer.class, (item) -> {
				brakes.slowIndex(item);
				return item.category();
			});
			// Counts its calls even for the new form, so that a second one leaves a trace
			this.items.migrate("to-cents", 1, (id, item) -> {
				brakes.slowMigration(item);
				return new Item(id, item.category(), null, item.inCents(), item.migrations() + 1);
			});
		}

		@ReplicatedQuery("categories.items")
		public List<Integer> itemsOf(int category) {
			return this.byCategory.equalTo(category).keys().toList();
		}

		public Comparison compareWithScan() {
			long indexed = this.byCategory.all().keys().count();
			Map<Integer, List<Integer>> scan = this.items.values()
				.collect(Collectors.groupingBy(Item::category, Collectors.mapping(Item::id, Collectors.toList())));
			return new Comparison(scan.values().stream().mapToLong(List::size).sum(), indexed,
					scan.keySet()
						.stream()
						.filter((category) -> !itemsOf(category).equals(scan.get(category)))
						.toList());
		}

	}

	@RestController
	static class CategoryController {

		private final Categories categories;

		private final Brakes brakes;

		private final VrOperations vr;

		CategoryController(Categories categories, Brakes brakes, VrOperations vr) {
			this.categories = categories;
			this.brakes = brakes;
			this.vr = vr;
		}

		@GetMapping("/categories/{category}")
		List<Integer> itemsOf(@PathVariable int category, @RequestParam boolean stale) {
			return stale ? this.vr.read(ReadOptions.stale(), () -> this.categories.itemsOf(category))
					: this.categories.itemsOf(category);
		}

		@GetMapping("/comparison")
		Comparison compareWithScan(@RequestParam boolean stale) {
			return this.vr.read(stale ? ReadOptions.stale() : ReadOptions.linearizable(),
					this.categories::compareWithScan);
		}

		@DeleteMapping("/brakes")
		void releaseBrakes() {
			this.brakes.release();
		}

	}

}
