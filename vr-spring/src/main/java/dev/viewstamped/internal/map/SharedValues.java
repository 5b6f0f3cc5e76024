package dev.viewstamped.internal.map;

import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;

import dev.viewstamped.internal.spi.log.UserText;
import org.jspecify.annotations.Nullable;

/**
 * Detects that a command changes an object which it has put under several keys. Values
 * are encoded when the command ends, so the change would reach all of these entries. Only
 * an object that another entry already holds is encoded when it is put.
 */
final class SharedValues {

	/** The number of entries up to which a search is cheaper than {@link #counts}. */
	private static final int MAX_SEARCHED = 16;

	private final UnitOfWork call;

	/** How many entries hold each object, once there are too many to search. */
	private @Nullable IdentityHashMap<Object, Integer> counts;

	/** The entries that received an object which another held, in that order. */
	private @Nullable Map<ManagedValue<?>, Share<?>> shares;

	SharedValues(UnitOfWork call) {
		this.call = call;
	}

	/** Record that an entry holds an object. */
	void hold(@Nullable Object value) {
		if (this.counts != null && value != null) {
			this.counts.merge(value, 1, Integer::sum);
		}
	}

	/** Record that an entry is about to give up its object, if it has one. */
	void release(ManagedValue<?> entry) {
		if (this.counts != null) {
			this.counts.computeIfPresent(entry.value(), (_, count) -> (count > 1) ? count - 1 : null);
		}
		if (this.shares != null) {
			this.shares.remove(entry);
		}
	}

	/**
	 * Record that an entry is about to receive an object.
	 * @param mutable whether the object could be changed in place
	 */
	@SuppressWarnings("ReferenceEquality")
	<V> void put(TypedMap<?, V> map, byte[] key, ManagedValue<V> entry, V value, boolean mutable) {
		if (entry.value() == value) {
			return;
		}
		boolean shared = mutable && isHeld(value);
		release(entry);
		hold(value);
		if (shared) {
			this.shares = (this.shares != null) ? this.shares : new LinkedHashMap<>();
			this.shares.put(entry, new Share<>(new Place(map, key), map, value, snapshot(map, value)));
		}
	}

	@SuppressWarnings("ReferenceEquality")
	private boolean isHeld(Object value) {
		if (this.counts == null && this.call.held().entries() > MAX_SEARCHED) {
			this.counts = new IdentityHashMap<>();
			this.call.mapsInAllGroups().forEach((map) -> map.touched().values().forEach((it) -> hold(it.value())));
		}
		if (this.counts != null) {
			return this.counts.containsKey(value);
		}
		for (ManagedMap<?> map : this.call.mapsInAllGroups()) {
			for (ManagedValue<?> entry : map.touched().values()) {
				if (entry.value() == value) {
					return true;
				}
			}
		}
		return false;
	}

	private static <V> byte @Nullable [] snapshot(TypedMap<?, V> map, V value) {
		try {
			return map.valueCodec().snapshot(value);
		}
		catch (RuntimeException _) {
			// The handler must still change the value, or the command fails at its end
			return null;
		}
	}

	/**
	 * Check the objects that are under several keys now.
	 * @throws IllegalStateException if one has changed since it came under the second
	 */
	void check() {
		Map<ManagedValue<?>, Share<?>> later = this.shares;
		if (later == null) {
			return;
		}
		IdentityHashMap<@Nullable Object, Place> firstPlaces = new IdentityHashMap<>();
		this.call.mapsInAllGroups().forEach((map) -> map.touched().forEach((key, entry) -> {
			if (!later.containsKey(entry)) {
				firstPlaces.put(entry.value(), new Place(map.map(), key));
			}
		}));
		for (Share<?> share : later.values()) {
			Place first = firstPlaces.putIfAbsent(share.value(), share.place());
			if (first != null && share.hasChanged()) {
				throw new IllegalStateException(("One %s is under both %s and %s, and was changed afterwards, "
						+ "which would change both entries. Put a copy of the object under the second key")
					.formatted(share.value().getClass().getName(), first, share.place()));
			}
		}
	}

	private record Place(TypedMap<?, ?> map, byte[] key) {

		@Override
		public String toString() {
			return "key '%s' in '%s'".formatted(UserText.of(this.map.keyCodec().decode(this.key)), this.map.name());
		}

	}

	/** An object under a further key, and its JSON at the time of that put. */
	private record Share<V>(Place place, TypedMap<?, V> map, V value, byte @Nullable [] json) {

		boolean hasChanged() {
			// The JSON of an unchanged value can differ, for example if it is encrypted
			return this.json == null || !(Arrays.equals(this.json, snapshot(this.map, this.value))
					|| Arrays.equals(this.json, this.map.valueCodec().update(this.json, this.value)));
		}

	}

}
