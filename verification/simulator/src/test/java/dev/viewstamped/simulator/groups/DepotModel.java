package dev.viewstamped.simulator.groups;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * What a {@link Depot} must contain. It knows nothing of releases, stored forms, indexes
 * or groups. Time is counted in ticks.
 */
final class DepotModel {

	/** The number of places in an area. */
	static final int NUMBERS = 4;

	/** The number of codes, which is small, so that labels collide. */
	static final int CODES = 5;

	private final ToIntFunction<String> clock;

	private Map<Place, Item> items = new HashMap<>();

	private final List<Delivery> deliveries = new ArrayList<>();

	/**
	 * Create an empty model.
	 * @param clock returns the current tick of a partition
	 */
	DepotModel(ToIntFunction<String> clock) {
		this.clock = clock;
	}

	DepotModel copy() {
		DepotModel copy = new DepotModel(this.clock);
		copy.items.putAll(this.items);
		copy.deliveries.addAll(this.deliveries);
		return copy;
	}

	/**
	 * Make a change, unless two parcels of an area would then have the same label.
	 * @return whether it was made
	 */
	boolean apply(DepotChange change) {
		Map<Place, Item> before = new HashMap<>(this.items);
		change.applyTo(this);
		expire();
		Set<List<?>> labels = new HashSet<>();
		if (this.items.entrySet()
			.stream()
			.allMatch((entry) -> labels.add(List.of(entry.getKey().area(), entry.getValue().parcel().code(),
					entry.getValue().parcel().cancelled())))) {
			return true;
		}
		this.items = before;
		return false;
	}

	/**
	 * Catch up with the clocks.
	 * @return the timers that have fallen due, in their order
	 */
	List<Delivery> passTime() {
		expire();
		List<Delivery> due = this.deliveries.stream()
			.filter((delivery) -> delivery.tick() <= tickOf(delivery.place()))
			.sorted(Comparator.comparingInt(Delivery::tick))
			.toList();
		this.deliveries.removeAll(due);
		return due;
	}

	private void expire() {
		this.items.entrySet()
			.removeIf((entry) -> entry.getValue().expiry() != null
					&& entry.getValue().expiry() <= tickOf(entry.getKey()));
	}

	int tickOf(Place place) {
		return this.clock.applyAsInt(place.area().partition());
	}

	Map<Place, Item> items() {
		return this.items;
	}

	List<Delivery> deliveries() {
		return this.deliveries;
	}

	View view(Area area) {
		List<Item> all = area.places().map(this.items::get).filter(Objects::nonNull).toList();
		List<Place> taken = area.places().filter(this.items::containsKey).toList();
		return new View(area, taken.stream().map(Place::number).toList(), all, all.stream().map(Item::parcel).toList(),
				sorted(all, Comparator.comparing(Parcel::cancelled)),
				sorted(all, Comparator.comparing(Parcel::code).thenComparing(Parcel::cancelled)),
				sorted(all, Comparator.comparingInt((parcel) -> Objects.requireNonNull(parcel.received()))));
	}

	private static List<Parcel> sorted(List<Item> items, Comparator<Parcel> order) {
		return items.stream().map(Item::parcel).sorted(order).toList();
	}

	/**
	 * The maps. The archive belongs to the global state, and the others are partitioned.
	 */
	enum Shelf {

		INBOX, OUTBOX, ARCHIVE

	}

	/**
	 * One partition of one map.
	 */
	record Area(Shelf shelf, String partition) {

		static final Area ARCHIVE = new Area(Shelf.ARCHIVE, Ledger.GLOBAL);

		static Stream<Area> of(String partition) {
			return Stream.of(new Area(Shelf.INBOX, partition), new Area(Shelf.OUTBOX, partition));
		}

		Stream<Place> places() {
			return IntStream.range(0, NUMBERS).mapToObj((number) -> new Place(this, number));
		}

		@Override
		public String toString() {
			return this.shelf + "/" + this.partition;
		}

	}

	record Place(Area area, int number) {

		@Override
		public String toString() {
			return this.area + "/" + this.number;
		}

	}

	/**
	 * A value, as callers see it in every release. A property is {@code null} only if it
	 * was lost.
	 */
	record Parcel(int code, boolean cancelled, @Nullable Integer received, @Nullable Integer cents) {
	}

	record Item(Parcel parcel, @Nullable Integer expiry) {
	}

	/**
	 * A pending timer.
	 *
	 * @param id its ID
	 * @param tick when it is due
	 * @param place where it puts its parcel
	 * @param parcel the parcel
	 * @param release the index of the oldest release that may have scheduled it
	 */
	record Delivery(UUID id, int tick, Place place, Parcel parcel, int release) {
	}

	/**
	 * Everything that a query can find out about an area.
	 */
	record View(Area area, List<Integer> keys, List<Item> byKey, List<Parcel> byScan, List<Parcel> byState,
			List<Parcel> byLabel, List<Parcel> byReceived) {
	}

}
