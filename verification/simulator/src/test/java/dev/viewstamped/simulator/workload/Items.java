package dev.viewstamped.simulator.workload;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedIndex;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedValue;
import dev.viewstamped.internal.map.MapStatus;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.map.TypedMap;
import org.jspecify.annotations.Nullable;

/**
 * A service that uses indexes, expiry, a migration and idempotency keys as an application
 * would. Its results report what the handlers saw, for {@code MapChecker} to judge.
 */
public final class Items {

	/** The application level of the migration. */
	public static final int NEW_LEVEL = 2;

	private static final String MIGRATION = "count";

	private final TypedMap<Integer, Item> items;

	private final Map<Index, ReplicatedIndex<Integer, Integer, Item>> indexes = new EnumMap<>(Index.class);

	private final ReplicatedValue<Long> payments;

	/**
	 * Create a release of the service.
	 * @param declared the indexes that it declares
	 * @param level its application level
	 */
	Items(ReplicatedMaps maps, Set<Index> declared, int level) {
		this.items = maps.createMap("items", Integer.class, Item.class);
		this.payments = maps.value("payments", Long.class, 0L);
		if (declared.contains(Index.TAGS)) {
			this.indexes.put(Index.TAGS, this.items.multiIndex("tags", Integer.class, Item::tags));
		}
		if (declared.contains(Index.NAME)) {
			this.indexes.put(Index.NAME, this.items.uniqueIndex("name", Integer.class, Item::name));
		}
		if (level >= NEW_LEVEL) {
			// Unlike a real migration, this one reveals a second visit
			this.items.migrate(MIGRATION, NEW_LEVEL,
					(key, item) -> (item.level() < NEW_LEVEL) ? item.withMigrations(item.migrations() + 1) : item);
		}
	}

	@ReplicatedCommand
	public Seen put(Put command, CommandContext context) {
		return around(() -> {
			Item item = command.item(context.level());
			if (command.timeToLiveNanos() > 0) {
				this.items.put(command.key(), item, Duration.ofNanos(command.timeToLiveNanos()));
			}
			else {
				this.items.put(command.key(), item);
			}
		});
	}

	@ReplicatedCommand
	public Seen retag(Retag command) {
		return around(() -> this.items.compute(command.key(),
				(key, item) -> (item != null) ? item.withTags(command.tags()) : null));
	}

	@ReplicatedCommand
	public Seen remove(Remove command) {
		return around(() -> this.items.remove(command.key()));
	}

	private Seen around(Runnable change) {
		List<Integer> keys = this.items.all().keys().toList();
		change.run();
		return new Seen(keys, keysIn(Index.TAGS));
	}

	/**
	 * Make a payment.
	 * @return its receipt, which is the number of payments so far
	 */
	@ReplicatedCommand
	public Long pay(Pay command) {
		long receipt = this.payments.get() + 1;
		this.payments.set(receipt);
		return receipt;
	}

	@ReplicatedQuery
	public Contents list(ListItems query) {
		MapStatus.MigrationStatus migration = this.items.status(this.items.handlers().forReading(this.items.name()))
			.migrations()
			.get(MIGRATION);
		return new Contents(this.items.all().values().toList(), this.items.size(), keysIn(Index.TAGS),
				keysIn(Index.NAME), migration != null && migration.completedAt() != null, this.payments.get());
	}

	/**
	 * Return the keys in the order of an index, or {@code null} if this release lacks the
	 * index or the index refuses to answer.
	 */
	private @Nullable List<Integer> keysIn(Index index) {
		ReplicatedIndex<Integer, Integer, Item> declared = this.indexes.get(index);
		try {
			return (declared != null) ? declared.range(null, null).keys().toList() : null;
		}
		catch (CommandRejectedException ex) {
			return null;
		}
	}

	/**
	 * The indexes that a release may declare.
	 */
	public enum Index {

		/** By several values. */
		TAGS,

		/** Unique. */
		NAME

	}

	/**
	 * A value of the map.
	 *
	 * @param key its key
	 * @param name its value in the unique index
	 * @param tags its distinct values in the other index
	 * @param level the application level at which it was put
	 * @param migrations how often the migration has changed it
	 */
	public record Item(int key, @Nullable Integer name, List<Integer> tags, int level, int migrations) {

		Item withTags(List<Integer> newTags) {
			return new Item(this.key, this.name, newTags, this.level, this.migrations);
		}

		public Item withMigrations(int count) {
			return new Item(this.key, this.name, this.tags, this.level, count);
		}

		public List<Integer> valuesIn(Index index) {
			return (index == Index.TAGS) ? this.tags : Stream.ofNullable(this.name).toList();
		}

	}

	/**
	 * Puts an item, which does not expire if the time to live is 0.
	 */
	public record Put(int key, @Nullable Integer name, List<Integer> tags,
			long timeToLiveNanos) implements Command<Seen> {

		Item item(int level) {
			return new Item(this.key, this.name, this.tags, level, 0);
		}

	}

	record Retag(int key, List<Integer> tags) implements Command<Seen> {
	}

	record Remove(int key) implements Command<Seen> {
	}

	public record Pay(@IdempotencyKey String key) implements Command<Long> {
	}

	record ListItems() implements Query<Contents> {
	}

	/**
	 * What a command saw.
	 *
	 * @param keysBefore the keys before its change
	 * @param byTagAfter the keys in the index of tags after its change, if it answered
	 */
	public record Seen(List<Integer> keysBefore, @Nullable List<Integer> byTagAfter) {
	}

	/**
	 * What a query saw.
	 *
	 * @param items the result of a scan
	 * @param stored the size of the map, which includes expired entries
	 * @param byTag the keys in the index of tags, if it answered
	 * @param byName the keys in the unique index, if it answered
	 * @param migrated whether the migration is complete
	 * @param payments the number of payments
	 */
	public record Contents(List<Item> items, long stored, @Nullable List<Integer> byTag, @Nullable List<Integer> byName,
			boolean migrated, long payments) {

		public @Nullable List<Integer> keysIn(Index index) {
			return (index == Index.TAGS) ? this.byTag : this.byName;
		}

	}

}
