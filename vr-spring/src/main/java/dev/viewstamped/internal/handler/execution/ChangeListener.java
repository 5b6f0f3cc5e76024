package dev.viewstamped.internal.handler.execution;

import java.time.Instant;
import java.util.UUID;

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

		private final EncodedChange encoded;

		private final @Nullable ChangeOrigin origin;

		private volatile @Nullable K key;

		private volatile @Nullable V before;

		private volatile @Nullable V after;

		private Change(TypedMap<K, V> map, int group, EncodedChange encoded, @Nullable ChangeOrigin origin) {
			this.map = map;
			this.group = group;
			this.encoded = encoded;
			this.origin = origin;
		}

		/**
		 * Create a change from its serialized form.
		 * @param map the local declaration of the map
		 * @param group the number of the group that made the change
		 * @param origin its origin, unless it was fetched from a replica that tells none
		 */
		public static <K, V> Change<K, V> of(ReplicatedMap<K, V> map, int group, EncodedChange encoded,
				@Nullable ChangeOrigin origin) {
			return new Change<>((TypedMap<K, V>) map, group, encoded, origin);
		}

		/**
		 * Return this change in a form that can be sent to another process.
		 */
		public EncodedChange encoded() {
			return this.encoded;
		}

		public ChangeOrigin origin() {
			if (this.origin == null) {
				throw new UnsupportedOperationException("The replica that has sent this change does not tell its "
						+ "cause, time and ID. Upgrade the library on the replicas first");
			}
			return this.origin;
		}

		@Override
		public Cause cause() {
			return origin().cause();
		}

		@Override
		public Instant time() {
			return origin().time();
		}

		@Override
		public UUID id() {
			return origin().idOf(this.group, this.encoded);
		}

		@Override
		public @Nullable String command() {
			return (this.origin != null) ? this.origin.command() : null;
		}

		@Override
		public @Nullable String user() {
			return (this.origin != null) ? this.origin.user() : null;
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
			return this.encoded.opNumber();
		}

		@Override
		public K key() {
			K cached = this.key;
			if (cached == null) {
				cached = this.map.keyCodec().decode(this.encoded.key());
				this.key = cached;
			}
			return cached;
		}

		@Override
		public @Nullable V before() {
			V cached = this.before;
			if (cached == null && this.encoded.before() != null) {
				cached = StateView.decode(this.map, this.encoded.key(), this.encoded.before());
				this.before = cached;
			}
			return cached;
		}

		@Override
		public @Nullable V after() {
			V cached = this.after;
			if (cached == null && this.encoded.after() != null) {
				cached = StateView.decode(this.map, this.encoded.key(), this.encoded.after());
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
			return this.encoded.after() == null;
		}

		/**
		 * Return the total size of the key and values in bytes, for callers that buffer
		 * changes.
		 */
		public int bytes() {
			return this.encoded.key().length + ((this.encoded.before() != null) ? this.encoded.before().length : 0)
					+ ((this.encoded.after() != null) ? this.encoded.after().length : 0);
		}

		@Override
		public String toString() {
			return "change of " + this.map + " by op " + this.encoded.opNumber();
		}

	}

}
