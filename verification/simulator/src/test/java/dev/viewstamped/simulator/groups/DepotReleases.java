package dev.viewstamped.simulator.groups;

import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.PartitionKey;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.simulator.groups.DepotModel.Parcel;
import dev.viewstamped.simulator.groups.DepotModel.Place;
import org.jspecify.annotations.Nullable;

/**
 * The releases of the {@link Depot}, which change its values in the steps that the guides
 * prescribe. Each can run beside its predecessor.
 */
final class DepotReleases {

	static final List<Release> ALL = List.of(Release.of(0, Misspelled::new), Release.of(0, Prepared::new),
			Release.of(1, Renamed::new), Release.of(2, Converting::new), Release.of(2, Converted::new));

	/** The migration that must be complete before a release is deployed, by its index. */
	static final Map<Integer, String> PREREQUISITES = Map.of(3, "rename", 4, "cents");

	private DepotReleases() {
	}

	private static @Nullable Integer euros(Parcel parcel) {
		return (parcel.cents() != null) ? parcel.cents() / 100 : null;
	}

	private static @Nullable Integer cents(@Nullable Integer euros) {
		return (euros != null) ? 100 * euros : null;
	}

	enum OldState {

		OPEN, CANCELED

	}

	enum State {

		OPEN, @JsonProperty("CANCELED")
		CANCELLED

	}

	/**
	 * The first release.
	 */
	static final class Misspelled extends Depot<Misspelled.Value, OldState> {

		Misspelled(ReplicatedState state) {
			super(state, Value.class, OldState.class);
		}

		@Override
		Parcel parcelOf(Value value) {
			return new Parcel(value.code(), value.state() == stateOf(true), value.recieved(), cents(value.euros()));
		}

		@Override
		Value valueOf(Parcel parcel, int level) {
			return new Value(parcel.code(), stateOf(parcel.cancelled()), parcel.received(), euros(parcel));
		}

		@Override
		Command<?> delivery(Place place, Value value) {
			return new Deliver(place.area().partition(), place, value);
		}

		@ReplicatedCommand
		void deliver(Deliver command, CommandContext context) {
			deliver(command.place(), command.value(), context);
		}

		record Value(int code, OldState state, @Nullable Integer recieved, @Nullable Integer euros) {
		}

		record Deliver(@PartitionKey String partition, Place place, Value value) implements Command<Void> {
		}

	}

	/**
	 * Renames a constant, reads the new name of a property, and adds an index.
	 */
	static final class Prepared extends Depot<Prepared.Value, State> {

		Prepared(ReplicatedState state) {
			super(state, Value.class, State.class);
			addIndex();
		}

		@Override
		Parcel parcelOf(Value value) {
			return new Parcel(value.code(), value.state() == stateOf(true), value.received(), cents(value.euros()));
		}

		@Override
		Value valueOf(Parcel parcel, int level) {
			return new Value(parcel.code(), stateOf(parcel.cancelled()), parcel.received(), euros(parcel));
		}

		@Override
		Command<?> delivery(Place place, Value value) {
			return new Deliver(place.area().partition(), place, value);
		}

		@ReplicatedCommand
		void deliver(Deliver command, CommandContext context) {
			deliver(command.place(), command.value(), context);
		}

		record Value(int code, State state, @JsonProperty("recieved") @JsonAlias("received") @Nullable Integer received,
				@Nullable Integer euros) {
		}

		record Deliver(@PartitionKey String partition, Place place, Value value) implements Command<Void> {
		}

	}

	/**
	 * Writes the new name, which is a permutation of the old one.
	 */
	static final class Renamed extends Depot<Renamed.Value, State> {

		Renamed(ReplicatedState state) {
			super(state, Value.class, State.class);
			addIndex();
			addMigration("rename", 1, (value) -> value);
		}

		@Override
		Parcel parcelOf(Value value) {
			return new Parcel(value.code(), value.state() == stateOf(true), value.received(), cents(value.euros()));
		}

		@Override
		Value valueOf(Parcel parcel, int level) {
			return new Value(parcel.code(), stateOf(parcel.cancelled()), parcel.received(), euros(parcel));
		}

		@Override
		Command<?> delivery(Place place, Value value) {
			return new Deliver(place.area().partition(), place, value);
		}

		@ReplicatedCommand
		void deliver(Deliver command, CommandContext context) {
			deliver(command.place(), command.value(), context);
		}

		record Value(int code, State state, @JsonAlias("recieved") @Nullable Integer received,
				@Nullable Integer euros) {
		}

		record Deliver(@PartitionKey String partition, Place place, Value value) implements Command<Void> {
		}

	}

	/**
	 * Drops the alias with its migration, and replaces euros with cents.
	 */
	static final class Converting extends Depot<Converting.Value, State> {

		Converting(ReplicatedState state) {
			super(state, Value.class, State.class);
			addIndex();
			requireMigration("rename", 1);
			addMigration("cents", 2, (value) -> valueOf(parcelOf(value), 2));
		}

		@Override
		Parcel parcelOf(Value value) {
			return new Parcel(value.code(), value.state() == stateOf(true), value.received(),
					(value.euros() != null) ? cents(value.euros()) : value.cents());
		}

		@Override
		Value valueOf(Parcel parcel, int level) {
			return new Value(parcel.code(), stateOf(parcel.cancelled()), parcel.received(),
					(level < 2) ? euros(parcel) : null, (level < 2) ? null : parcel.cents());
		}

		@Override
		Command<?> delivery(Place place, Value value) {
			return new Deliver(place.area().partition(), place, value);
		}

		@ReplicatedCommand
		void deliver(Deliver command, CommandContext context) {
			deliver(command.place(), command.value(), context);
		}

		record Value(int code, State state, @Nullable Integer received, @Nullable Integer euros,
				@Nullable Integer cents) {
		}

		record Deliver(@PartitionKey String partition, Place place, Value value) implements Command<Void> {
		}

	}

	/**
	 * Drops the euros with their migration.
	 */
	static final class Converted extends Depot<Converted.Value, State> {

		Converted(ReplicatedState state) {
			super(state, Value.class, State.class);
			addIndex();
			requireMigration("rename", 1);
			requireMigration("cents", 2);
		}

		@Override
		Parcel parcelOf(Value value) {
			return new Parcel(value.code(), value.state() == stateOf(true), value.received(), value.cents());
		}

		@Override
		Value valueOf(Parcel parcel, int level) {
			return new Value(parcel.code(), stateOf(parcel.cancelled()), parcel.received(), parcel.cents());
		}

		@Override
		Command<?> delivery(Place place, Value value) {
			return new Deliver(place.area().partition(), place, value);
		}

		@ReplicatedCommand
		void deliver(Deliver command, CommandContext context) {
			deliver(command.place(), command.value(), context);
		}

		record Value(int code, State state, @Nullable Integer received, @Nullable Integer cents) {
		}

		record Deliver(@PartitionKey String partition, Place place, Value value) implements Command<Void> {
		}

	}

}
