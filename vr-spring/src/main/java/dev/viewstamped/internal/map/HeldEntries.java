package dev.viewstamped.internal.map;

import dev.viewstamped.internal.json.ValueCodec;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.internal.support.OversizedChangesException;

/**
 * Estimates and limits the heap that one command takes. A command keeps every entry that
 * it gets or changes, every streamed value that could change in place, its events, and
 * the changes to indexes. Without a limit, a command that scans a large map would exhaust
 * the heap of one primary after another.
 */
public final class HeldEntries {

	/**
	 * The objects that track one entry, in the command or until its change is applied.
	 */
	private static final int ENTRY_BYTES = 192;

	/** An event is a text, is encoded with the others, and is decoded as a check. */
	private static final int COPIES_OF_EVENT = 4;

	/** The buffer of a log record doubles as it grows, and is then copied. */
	private static final int COPIES_OF_RECORD = 3;

	/** The average object or field behind a property or element in JSON. */
	private static final int ELEMENT_BYTES = 32;

	private static final int FIRST_SAMPLE = 8;

	private static final int MAX_VALUES_PER_SAMPLE = 64;

	private long maxBytes = Long.MAX_VALUE;

	private long bytes;

	private long entries;

	private long values;

	/** The number of values at the last sample. */
	private long sampledValues;

	private int sampleBytes;

	/** The size of the JSON that the command has read last. */
	private int lastReadBytes;

	public void limitTo(long newMaxBytes) {
		this.maxBytes = newMaxBytes;
	}

	long entries() {
		return this.entries;
	}

	/**
	 * Count an entry.
	 * @param encodedBytes the size of its key, and of the values that it keeps as bytes
	 * @throws OversizedChangesException if the command holds too much
	 */
	void add(long encodedBytes) {
		this.entries++;
		this.bytes += ENTRY_BYTES + encodedBytes;
		check();
	}

	/**
	 * Count an event that the command publishes.
	 * @param encodedBytes the size of its JSON in UTF-8
	 * @throws OversizedChangesException if the command holds too much
	 */
	public void addEvent(int encodedBytes) {
		add((long) COPIES_OF_EVENT * encodedBytes);
	}

	/** Run an action whose entries count only while it runs. */
	void temporarily(Runnable action) {
		long bytesBefore = this.bytes;
		long entriesBefore = this.entries;
		action.run();
		this.bytes = bytesBefore;
		this.entries = entriesBefore;
	}

	/**
	 * Check the exact size of the changes so far, of which the samples may have missed
	 * much.
	 * @throws OversizedChangesException if the command holds too much
	 */
	void checkEncoded(WriteSetWriter record) {
		this.bytes = Math.max(this.bytes, (long) COPIES_OF_RECORD * record.length());
		check();
	}

	/**
	 * Count a value that the command has put into an entry. Values are encoded only when
	 * the command ends, so their size is estimated from samples, which are frequent at
	 * first.
	 * @param replaces whether the old value has been counted, so that only growth counts
	 * @throws OversizedChangesException if the command holds too much
	 */
	<V> void addValue(V value, ValueCodec<V> codec, boolean replaces) {
		long unsampled = ++this.values - this.sampledValues;
		if (unsampled >= Math.clamp(this.sampledValues, FIRST_SAMPLE, MAX_VALUES_PER_SAMPLE)) {
			int before = this.sampleBytes;
			this.sampledValues = this.values;
			this.sampleBytes = Math.max(0, encodedBytes(value, codec) - (replaces ? this.lastReadBytes : 0));
			// Use the smaller of two samples, so that one large value is no trend
			this.bytes += 2 * unsampled * Math.min(before, this.sampleBytes);
			check();
		}
	}

	private static <V> int encodedBytes(V value, ValueCodec<V> codec) {
		try {
			return codec.encode(value).length;
		}
		catch (RuntimeException _) {
			// The handler may yet complete the value, or the command fails at its end
			return 0;
		}
	}

	/**
	 * Count an entry whose value the command holds both as JSON and as an object.
	 * @throws OversizedChangesException if the command holds too much
	 */
	void addDecoded(byte[] key, byte[] json) {
		this.lastReadBytes = json.length;
		long elements = 1;
		for (byte character : json) {
			elements += (character == ',' || character == '{' || character == '[') ? 1 : 0;
		}
		// Commas in a long text are no elements, but no value takes many times its JSON
		this.bytes += 2L * json.length + Math.min(elements * ELEMENT_BYTES, ELEMENT_BYTES + 6L * json.length);
		add(key.length);
	}

	/**
	 * Check the limit. Once it is exceeded, every check fails, so that a handler cannot
	 * catch the exception and commit half of its work.
	 * @throws OversizedChangesException if the command holds too much
	 */
	void check() {
		if (this.bytes > this.maxBytes) {
			throw new OversizedChangesException(("it holds %s entries in memory, which take more than the limit of "
					+ "about %s MB for this heap. A command keeps every entry that it gets or changes, every event, and "
					+ "every value from a stream that it could change in place. Find the keys with a query or an index, "
					+ "and change them in several commands")
				.formatted(this.entries, this.maxBytes >> 20));
		}
	}

	void clear() {
		this.bytes = 0;
		this.entries = 0;
		this.values = 0;
		this.sampledValues = 0;
		this.sampleBytes = 0;
	}

}
