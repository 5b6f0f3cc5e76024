package dev.viewstamped.simulator.groups;

import java.time.Instant;
import java.util.List;
import java.util.Map;

import dev.viewstamped.CommandContext;
import dev.viewstamped.simulator.groups.Depot.Key;
import dev.viewstamped.simulator.groups.DepotModel.Area;
import dev.viewstamped.simulator.groups.DepotModel.Item;
import dev.viewstamped.simulator.groups.DepotModel.Parcel;
import dev.viewstamped.simulator.groups.DepotModel.Place;
import org.jspecify.annotations.Nullable;

/**
 * What a command does, once for the handler and once for the model. A handler passes on
 * the values that it reads, in whichever form they have.
 */
sealed interface DepotChange {

	List<Area> areas();

	<V> void applyTo(Depot<V, ?> depot, CommandContext context);

	void applyTo(DepotModel model);

	/**
	 * Puts a new value, without reading the old ones.
	 */
	record Put(List<Place> places, Parcel parcel, @Nullable Integer ticksToLive) implements DepotChange {

		@Override
		public List<Area> areas() {
			return this.places.stream().map(Place::area).toList();
		}

		@Override
		public <V> void applyTo(Depot<V, ?> depot, CommandContext context) {
			V value = depot.valueOf(this.parcel, context.level());
			for (Place place : this.places) {
				if (this.ticksToLive != null) {
					depot.map(place).put(Key.of(place), value, Depot.durationOf(this.ticksToLive));
				}
				else {
					depot.map(place).put(Key.of(place), value);
				}
			}
		}

		@Override
		public void applyTo(DepotModel model) {
			for (Place place : this.places) {
				Integer expiry = (this.ticksToLive != null) ? model.tickOf(place) + this.ticksToLive : null;
				model.items().put(place, new Item(this.parcel, expiry));
			}
		}

	}

	record Remove(Place place) implements DepotChange {

		@Override
		public List<Area> areas() {
			return List.of(this.place.area());
		}

		@Override
		public <V> void applyTo(Depot<V, ?> depot, CommandContext context) {
			depot.map(this.place).remove(Key.of(this.place));
		}

		@Override
		public void applyTo(DepotModel model) {
			model.items().remove(this.place);
		}

	}

	/**
	 * Moves or copies an entry with its expiry time, without reading the one that it
	 * replaces.
	 */
	record Move(Place from, Place to, boolean copies) implements DepotChange {

		@Override
		public List<Area> areas() {
			return List.of(this.from.area(), this.to.area());
		}

		@Override
		public <V> void applyTo(Depot<V, ?> depot, CommandContext context) {
			V value = depot.map(this.from).get(Key.of(this.from));
			Instant expiry = depot.map(this.from).expiresAt(Key.of(this.from));
			if (!this.copies) {
				depot.map(this.from).remove(Key.of(this.from));
			}
			if (value != null) {
				depot.map(this.to).putUntil(Key.of(this.to), value, expiry);
			}
		}

		@Override
		public void applyTo(DepotModel model) {
			Item item = this.copies ? model.items().get(this.from) : model.items().remove(this.from);
			if (item != null) {
				model.items().put(this.to, item);
			}
		}

	}

	/**
	 * Exchanges the values of two places, whose expiry times stay.
	 */
	record Swap(Place one, Place other) implements DepotChange {

		@Override
		public List<Area> areas() {
			return List.of(this.one.area(), this.other.area());
		}

		@Override
		public <V> void applyTo(Depot<V, ?> depot, CommandContext context) {
			V first = depot.map(this.one).get(Key.of(this.one));
			V second = depot.map(this.other).get(Key.of(this.other));
			depot.map(this.one).compute(Key.of(this.one), (key, old) -> second);
			depot.map(this.other).compute(Key.of(this.other), (key, old) -> first);
		}

		@Override
		public void applyTo(DepotModel model) {
			Item first = model.items().get(this.one);
			Item second = model.items().get(this.other);
			model.items().compute(this.one, (place, old) -> replace(old, second));
			model.items().compute(this.other, (place, old) -> replace(old, first));
		}

		private static @Nullable Item replace(@Nullable Item old, @Nullable Item with) {
			return (with != null) ? new Item(with.parcel(), (old != null) ? old.expiry() : null) : null;
		}

	}

	/**
	 * Finds the cancelled parcels of an area through an index, and moves them to the same
	 * numbers in another, where they do not expire.
	 */
	record Collect(Area from, Area to) implements DepotChange {

		@Override
		public List<Area> areas() {
			return List.of(this.from, this.to);
		}

		@Override
		public <V> void applyTo(Depot<V, ?> depot, CommandContext context) {
			for (Map.Entry<Key, V> entry : depot.withState(this.from, true).toList()) {
				Place target = new Place(this.to, entry.getKey().number());
				depot.map(this.from).remove(entry.getKey());
				depot.map(target).put(Key.of(target), entry.getValue());
			}
		}

		@Override
		public void applyTo(DepotModel model) {
			this.from.places().forEach((place) -> {
				Item item = model.items().get(place);
				if (item != null && item.parcel().cancelled()) {
					model.items().remove(place);
					model.items().put(new Place(this.to, place.number()), new Item(item.parcel(), null));
				}
			});
		}

	}

	/**
	 * Updates an entry.
	 */
	record Cancel(Place place) implements DepotChange {

		@Override
		public List<Area> areas() {
			return List.of(this.place.area());
		}

		@Override
		public <V> void applyTo(Depot<V, ?> depot, CommandContext context) {
			depot.map(this.place)
				.compute(Key.of(this.place), (key, old) -> (old != null)
						? depot.valueOf(cancelled(depot.parcelOf(old)), context.level()) : null);
		}

		@Override
		public void applyTo(DepotModel model) {
			model.items().computeIfPresent(this.place, (key, old) -> new Item(cancelled(old.parcel()), old.expiry()));
		}

		private static Parcel cancelled(Parcel parcel) {
			return new Parcel(parcel.code(), true, parcel.received(), parcel.cents());
		}

	}

}
