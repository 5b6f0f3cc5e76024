package dev.viewstamped.simulator.groups;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.PartitionKey;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedIndex;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.UsesGlobalState;
import dev.viewstamped.simulator.SimulatedTime;
import dev.viewstamped.simulator.groups.DepotModel.Area;
import dev.viewstamped.simulator.groups.DepotModel.Item;
import dev.viewstamped.simulator.groups.DepotModel.Parcel;
import dev.viewstamped.simulator.groups.DepotModel.Place;
import dev.viewstamped.simulator.groups.DepotModel.Shelf;
import dev.viewstamped.simulator.groups.DepotModel.View;
import org.jspecify.annotations.Nullable;

/**
 * The handlers that all {@link DepotReleases releases} of the application in a
 * {@link ModelRun} share.
 *
 * @param <V> the class of the values in this release
 * @param <S> the enum of the states in this release, whose second constant means
 * cancelled
 */
abstract class Depot<V, S extends Enum<S>> {

	/** The step of the clocks, which is more than twice as long as a run. */
	static final Duration TICK = Duration.ofMinutes(2);

	private static final Instant START = Instant.ofEpochSecond(0, new SimulatedTime().wallClockNanos());

	private final Map<Shelf, ReplicatedMap<Key, V>> maps = new EnumMap<>(Shelf.class);

	private final Map<Shelf, ReplicatedIndex<S, Key, V>> byState = new EnumMap<>(Shelf.class);

	private final Map<Shelf, ReplicatedIndex<String, Key, V>> byLabel = new EnumMap<>(Shelf.class);

	private final Map<Shelf, ReplicatedIndex<Integer, Key, V>> byReceived = new EnumMap<>(Shelf.class);

	private final List<S> states;

	Depot(ReplicatedState state, Class<V> valueType, Class<S> stateType) {
		this.states = List.of(stateType.getEnumConstants());
		for (Shelf shelf : Shelf.values()) {
			ReplicatedMap<Key, V> map = (shelf == Shelf.ARCHIVE) ? state.map(shelf.name(), Key.class, valueType)
					: state.partitionedMap(shelf.name(), Key.class, valueType);
			this.maps.put(shelf, map);
			this.byState.put(shelf, map.index("state", stateType, (value) -> stateOf(parcelOf(value).cancelled())));
			this.byLabel.put(shelf, map.uniqueIndex("label", String.class,
					(value) -> parcelOf(value).code() + "-" + parcelOf(value).cancelled()));
		}
	}

	abstract Parcel parcelOf(V value);

	/**
	 * Return the value to store at an application level.
	 */
	abstract V valueOf(Parcel parcel, int level);

	/**
	 * Return a command whose handler calls {@link #deliver}.
	 */
	abstract Command<?> delivery(Place place, V value);

	final S stateOf(boolean cancelled) {
		return this.states.get(cancelled ? 1 : 0);
	}

	final void addIndex() {
		this.maps.forEach((shelf, map) -> this.byReceived.put(shelf,
				map.index("received", Integer.class, (value) -> parcelOf(value).received())));
	}

	final void requireMigration(String name, int level) {
		this.maps.values().forEach((map) -> map.requireMigration(name, level));
	}

	final void addMigration(String name, int level, UnaryOperator<V> function) {
		this.maps.values().forEach((map) -> map.migrate(name, level, (key, value) -> function.apply(value)));
	}

	@ReplicatedCommand
	UUID schedule(ScheduleDelivery command, CommandContext context) {
		return context.schedule(context.time().plus(durationOf(command.ticks())),
				delivery(command.place(), valueOf(command.parcel(), context.level())));
	}

	@ReplicatedCommand
	boolean cancel(CancelDelivery command, CommandContext context) {
		return context.cancel(command.id());
	}

	@ReplicatedCommand
	void change(Change command, CommandContext context) {
		command.change().applyTo(this, context);
	}

	@ReplicatedCommand
	void change(ChangeWithArchive command, CommandContext context) {
		command.change().applyTo(this, context);
	}

	/**
	 * The handler converts the value, because no migration follows it into a timer.
	 */
	final void deliver(Place place, V value, CommandContext context) {
		new DepotChange.Put(List.of(place), parcelOf(value), null).applyTo(this, context);
	}

	@ReplicatedQuery
	List<View> inspect(Inspect query) {
		return query.partitions().stream().flatMap(Area::of).map(this::view).toList();
	}

	@ReplicatedQuery
	List<View> inspect(InspectArchive query) {
		return List.of(view(Area.ARCHIVE));
	}

	@ReplicatedQuery
	long count(Count query) {
		return Stream.of(Shelf.INBOX, Shelf.OUTBOX).mapToLong((shelf) -> of(this.maps, shelf).size()).sum();
	}

	@ReplicatedQuery
	long count(CountArchive query) {
		return map(Area.ARCHIVE).size();
	}

	private View view(Area area) {
		ReplicatedMap<Key, V> map = map(area);
		List<Parcel> scanned = parcels(map.startingWith(area.partition()).values());
		List<Item> items = new ArrayList<>();
		area.places().map(Key::of).forEach((key) -> {
			V value = map.get(key);
			if (value != null) {
				items.add(new Item(parcelOf(value), tickOf(map.expiresAt(key))));
			}
		});
		return new View(area, map.startingWith(area.partition()).keys().map(Key::number).toList(), items, scanned,
				parcels(Stream.concat(withState(area, false), withState(area, true)).map(Map.Entry::getValue)),
				parcels(in(this.byLabel, area).all().values()),
				(this.byReceived.isEmpty() || !in(this.byReceived, area).isComplete()) ? scanned.stream()
					.sorted(Comparator.comparing(Parcel::received, Comparator.nullsFirst(Comparator.naturalOrder())))
					.toList() : parcels(in(this.byReceived, area).all().values()));
	}

	private List<Parcel> parcels(Stream<V> values) {
		return values.map(this::parcelOf).toList();
	}

	final Stream<Map.Entry<Key, V>> withState(Area area, boolean cancelled) {
		return in(this.byState, area).equalTo(stateOf(cancelled)).entries();
	}

	final ReplicatedMap<Key, V> map(Place place) {
		return map(place.area());
	}

	final ReplicatedMap<Key, V> map(Area area) {
		return of(this.maps, area.shelf());
	}

	private <I> ReplicatedIndex<I, Key, V> in(Map<Shelf, ReplicatedIndex<I, Key, V>> indexes, Area area) {
		ReplicatedIndex<I, Key, V> index = of(indexes, area.shelf());
		return area.equals(Area.ARCHIVE) ? index : index.inPartition(area.partition());
	}

	private static <T> T of(Map<Shelf, T> byShelf, Shelf shelf) {
		return Objects.requireNonNull(byShelf.get(shelf));
	}

	/**
	 * Return a time that ends halfway between two ticks, so that no call is close to its
	 * end.
	 */
	static Duration durationOf(int ticks) {
		return TICK.multipliedBy(ticks).minus(TICK.dividedBy(2));
	}

	private static @Nullable Integer tickOf(@Nullable Instant expiry) {
		return (expiry != null) ? (int) Duration.between(START, expiry).dividedBy(TICK) + 1 : null;
	}

	record Key(String partition, int number) {

		static Key of(Place place) {
			return new Key(place.area().partition(), place.number());
		}

	}

	record Change(@PartitionKey List<String> partitions, DepotChange change) implements Command<Void> {
	}

	@UsesGlobalState
	record ChangeWithArchive(@PartitionKey List<String> partitions, DepotChange change) implements Command<Void> {
	}

	record ScheduleDelivery(@PartitionKey String partition, Place place, Parcel parcel,
			int ticks) implements Command<UUID> {
	}

	record CancelDelivery(@PartitionKey String partition, UUID id) implements Command<Boolean> {
	}

	record Inspect(@PartitionKey List<String> partitions) implements Query<List<View>> {
	}

	record InspectArchive() implements Query<List<View>> {
	}

	record Count() implements Query<Long> {
	}

	record CountArchive() implements Query<Long> {
	}

}
