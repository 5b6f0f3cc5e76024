package dev.viewstamped.internal.handler.execution;

import dev.viewstamped.MapChange;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.internal.map.StateView;
import dev.viewstamped.internal.map.TypedMap;
import org.jspecify.annotations.Nullable;

/**
 * Listener that the local replica notifies of the committed changes to one replicated
 * map, in log order. It is called on the replica's loop, so it must not block. Any
 * exception that it throws stops the replica.
 *
 * @param <K> the key type
 * @param <V> the value type
 */
public interface ChangeListener<K, V> {

	/**
	 * Called when a command has changed the map.
	 */
	void onChange(Change<K, V> change);

	/**
	 * Called when the replica has loaded a complete state, at startup or after falling
	 * too far behind. Any entry may have changed.
	 */
	void onRestore();

	/**
	 * A change to a map. The key and values are decoded on first access, which may happen
	 * on any thread.
	 *
	 * @param <K> the key type
	 * @param <V> the value type
	 */
	final class Change<K, V> implements MapChange<K, V> {

		private final TypedMap<K, V> map;

		private final int group;

		private final long opNumber;

		private final byte[] encodedKey;

		private final byte @Nullable [] encodedBefore;

		private final byte @Nullable [] encodedAfter;

		private volatile @Nullable K key;

		private volatile @Nullable V before;

		private volatile @Nullable V after;

		Change(TypedMap<K, V> map, int group, long opNumber, byte[] key, byte @Nullable [] before,
				byte @Nullable [] after) {
			this.map = map;
			this.group = group;
			this.opNumber = opNumber;
			this.encodedKey = key;
			this.encodedBefore = before;
			this.encodedAfter = after;
		}

		/**
		 * Create a change from its serialized form, as received from another process.
		 * @param map the local declaration of the map
		 * @param group the number of the group that made the change
		 */
		public static <K, V> Change<K, V> of(ReplicatedMap<K, V> map, int group, EncodedChange encoded) {
			return new Change<>((TypedMap<K, V>) map, group, encoded.opNumber(), encoded.key(), encoded.before(),
					encoded.after());
		}

		/**
		 * Return this change in a form that can be sent to another process.
		 */
		public EncodedChange encoded() {
			return new EncodedChange(map(), this.opNumber, this.encodedKey, this.encodedBefore, this.encodedAfter);
		}

		@Override
		public String map() {
			return this.map.name();
		}

		@Override
		public int group() {
			return this.group;
		}

		@Override
		public long opNumber() {
			return this.opNumber;
		}

		@Override
		public K key() {
			K cached = this.key;
			if (cached == null) {
				cached = this.map.keyCodec().decode(this.encodedKey);
				this.key = cached;
			}
			return cached;
		}

		@Override
		public @Nullable V before() {
			V cached = this.before;
			if (cached == null && this.encodedBefore != null) {
				cached = StateView.decode(this.map, this.encodedKey, this.encodedBefore);
				this.before = cached;
			}
			return cached;
		}

		@Override
		public @Nullable V after() {
			V cached = this.after;
			if (cached == null && this.encodedAfter != null) {
				cached = StateView.decode(this.map, this.encodedKey, this.encodedAfter);
				this.after = cached;
			}
			return cached;
		}

		/**
		 * Return whether this release would misread the key, because its type differs.
		 */
		public boolean hasIncompatibleKeyType() {
			return this.map.isRefused();
		}

		/**
		 * Return whether the key was removed, without decoding a value.
		 */
		public boolean isRemoval() {
			return this.encodedAfter == null;
		}

		/**
		 * Return the total size of the key and values in bytes, for callers that buffer
		 * changes.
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
