package dev.viewstamped.internal.protocol.state;

/**
 * {@link Cursor} over a tree with changed values on top.
 *
 * @param merged the stored entries and the changes
 */
public record OverlayCursor(MergedCursor<byte[]> merged) implements Cursor {

	@Override
	public boolean next() {
		return this.merged.next();
	}

	@Override
	public long skip(long count) {
		return this.merged.skip(count);
	}

	@Override
	public byte[] key() {
		return this.merged.key();
	}

	@Override
	public byte[] value() {
		byte[] pending = this.merged.pending();
		return (pending != null) ? pending : this.merged.stored();
	}

	@Override
	public <T> T key(RangeDecoder<T> decoder) {
		return this.merged.key(decoder);
	}

	@Override
	public <T> T value(RangeDecoder<T> decoder) {
		byte[] pending = this.merged.pending();
		return (pending != null) ? decoder.decode(pending, 0, pending.length) : this.merged.stored(decoder);
	}

}
