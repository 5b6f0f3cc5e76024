package dev.viewstamped.internal.shard.transaction;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.PageTree;
import dev.viewstamped.internal.protocol.state.RangeDecoder;
import dev.viewstamped.internal.protocol.state.Tree;
import dev.viewstamped.internal.shard.model.Excerpt;
import dev.viewstamped.internal.shard.model.RawEntries;
import dev.viewstamped.internal.shard.model.ShardMessage.Chunk;
import org.jspecify.annotations.Nullable;

/**
 * A view of the partitions that a transaction has locked in another group's tree. Entries
 * are read from the {@link Excerpt}, or fetched if it omits their partition.
 */
final class RemoteTree implements Tree {

	private static final int FIRST_CHUNK_BYTES = 4 * 1024;

	private static final int MAX_CHUNK_BYTES = 256 * 1024;

	/** Stands for a value that a handler has replaced without reading it. */
	static final byte[] UNKNOWN = {};

	private final Excerpt.Part part;

	private final Tree excerpt;

	private final List<byte[]> omitted;

	private final BiFunction<KeyRange, Integer, Chunk> fetch;

	private final Map<ByteBuffer, Optional<byte[]>> fetched = new HashMap<>();

	/**
	 * Create a tree.
	 * @param omitted the prefixes of the partitions that the excerpt lacks
	 * @param fetch fetches a range, up to a number of bytes
	 */
	RemoteTree(Excerpt.Part part, Tree excerpt, List<byte[]> omitted, BiFunction<KeyRange, Integer, Chunk> fetch) {
		this.part = part;
		this.excerpt = excerpt;
		this.omitted = omitted;
		this.fetch = fetch;
	}

	private boolean isOmitted(byte[] key) {
		int offset = this.part.tree().partitionOffset();
		return this.omitted.stream()
			.anyMatch((prefix) -> key.length >= offset + prefix.length
					&& Arrays.equals(key, offset, offset + prefix.length, prefix, 0, prefix.length));
	}

	@Override
	public byte @Nullable [] get(byte[] key) {
		if (!isOmitted(key)) {
			return this.excerpt.get(key);
		}
		return this.fetched
			.computeIfAbsent(ByteBuffer.wrap(key),
					(_) -> Optional.ofNullable(
							entriesOf(this.fetch.apply(new KeyRange(key, KeyRange.successor(key), false), 0)).get(key)))
			.orElse(null);
	}

	@Override
	public byte @Nullable [] peek(byte[] key) {
		return (isOmitted(key) && !this.fetched.containsKey(ByteBuffer.wrap(key))) ? UNKNOWN : get(key);
	}

	@Override
	public boolean contains(byte[] key) {
		return get(key) != null;
	}

	@Override
	public long size() {
		return this.part.size();
	}

	@Override
	public long sizeBytes() {
		return this.part.sizeBytes();
	}

	/**
	 * {@inheritDoc} The range must lie within one partition, because its lower bound
	 * alone decides whether the entries are fetched or read from the excerpt.
	 */
	@Override
	public Cursor cursor(byte @Nullable [] fromInclusive, byte @Nullable [] toExclusive, boolean descending) {
		return (fromInclusive != null && isOmitted(fromInclusive))
				? new FetchingCursor(new KeyRange(fromInclusive, toExclusive, descending))
				: this.excerpt.cursor(fromInclusive, toExclusive, descending);
	}

	private Tree entriesOf(Chunk chunk) {
		return RawEntries.toTrees(chunk.entries()).map(this.part.tree().name());
	}

	/**
	 * Fetches a range in growing chunks, so that reading its first entry is cheap.
	 */
	private final class FetchingCursor implements Cursor {

		private @Nullable KeyRange remaining;

		private Cursor current = KeyRange.ALL.cursor(PageTree.EMPTY);

		private int chunkBytes = FIRST_CHUNK_BYTES;

		FetchingCursor(KeyRange range) {
			this.remaining = range;
		}

		@Override
		public boolean next() {
			while (!this.current.next()) {
				KeyRange range = this.remaining;
				if (range == null) {
					return false;
				}
				Chunk chunk = RemoteTree.this.fetch.apply(range, this.chunkBytes);
				this.chunkBytes = Math.min(4 * this.chunkBytes, MAX_CHUNK_BYTES);
				this.current = range.cursor(entriesOf(chunk));
				this.remaining = (chunk.resumeAfter() != null) ? range.after(chunk.resumeAfter()) : null;
			}
			return true;
		}

		@Override
		public byte[] key() {
			return this.current.key();
		}

		@Override
		public byte[] value() {
			return this.current.value();
		}

		@Override
		public <T> T key(RangeDecoder<T> decoder) {
			return this.current.key(decoder);
		}

		@Override
		public <T> T value(RangeDecoder<T> decoder) {
			return this.current.value(decoder);
		}

	}

}
