package dev.viewstamped.internal.service.execution;

import dev.viewstamped.MapChange;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.internal.service.map.StateView;
import dev.viewstamped.internal.service.map.TypedMap;
import org.jspecify.annotations.Nullable;

/**
 * Listener that the local replica notifies of the committed changes to one replicated
 * map, in log order. Called on the replica's loop: it must return at once, and what it
 * throws stops the replica.
 *
 * @param <K> the type of keys
 * @param <V> the type of values
 */
public interface ChangeListener<K, V> {

	/**
	 * A command has changed the map.
	 * @param change what it did
	 */
	void changed(Change<K, V> change);

	/**
	 * The replica has taken a whole state, at its start or because it was too far behind:
	 * anything may have changed.
	 */
	void restored();

	/**
	 * A change of a map. Keys and values are read when they are asked for, once, on any
	 * thread.
	 *
	 * @param <K> the type of keys
	 * @param <V> the type of values
	 */
	final class Change<K, V> implements MapChange<K, V> {

		private final TypedMap<K, V> map;

		private final long opNumber;

		private final byte[] encodedKey;

		private final byte @Nullable [] encodedBefore;

		private final byte @Nullable [] encodedAfter;

		private volatile @Nullable K key;

		private volatile @Nullable V before;

		private volatile @Nullable V after;

		Change(TypedMap<K, V> map, long opNumber, byte[] key, byte @Nullable [] before, byte @Nullable [] after) {
			this.map = map;
			this.opNumber = opNumber;
			this.encodedKey = key;
			this.encodedBefore = before;
			this.encodedAfter = after;
		}

		/**
		 * A change that has come from elsewhere.
		 * @param map the map as it is declared here
		 * @param encoded the change
		 * @param <K> the type of keys
		 * @param <V> the type of values
		 * @return the change
		 */
		public static <K, V> Change<K, V> of(ReplicatedMap<K, V> map, EncodedChange encoded) {
			return new Change<>((TypedMap<K, V>) map, encoded.opNumber(), encoded.key(), encoded.before(),
					encoded.after());
		}

		/**
		 * The change as it can be sent elsewhere.
		 * @return its bytes
		 */
		public EncodedChange encoded() {
			return new EncodedChange(map(), this.opNumber, this.encodedKey, this.encodedBefore, this.encodedAfter);
		}

		@Override
		public String map() {
			return this.map.name();
		}

		@Override
		public long opNumber() {
			return this.opNumber;
		}

		@Override
		public K key() {
			K known = this.key;
			if (known == null) {
				known = this.map.keys().decode(this.encodedKey);
				this.key = known;
			}
			return known;
		}

		@Override
		public @Nullable V before() {
			V known = this.before;
			if (known == null && this.encodedBefore != null) {
				known = StateView.decode(this.map, this.encodedKey, this.encodedBefore);
				this.before = known;
			}
			return known;
		}

		@Override
		public @Nullable V after() {
			V known = this.after;
			if (known == null && this.encodedAfter != null) {
				known = StateView.decode(this.map, this.encodedKey, this.encodedAfter);
				this.after = known;
			}
			return known;
		}

		/**
		 * Whether the key was removed. Reads no value.
		 * @return {@code true} if there is no value after the command
		 */
		public boolean isRemoval() {
			return this.encodedAfter == null;
		}

		/**
		 * Size of the change, for whoever keeps many.
		 * @return the bytes of key and values
		 */
		public int bytes() {
			return this.encodedKey.length + ((this.encodedBefore != null) ? this.encodedBefore.length : 0)
					+ ((this.encodedAfter != null) ? this.encodedAfter.length : 0);
		}

		@Override
		public String toString() {
			return "change of " + this.map + " by op " + this.opNumber;
		}

	}

}
