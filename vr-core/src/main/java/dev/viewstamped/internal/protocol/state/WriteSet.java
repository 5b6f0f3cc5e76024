package dev.viewstamped.internal.protocol.state;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import org.jspecify.annotations.Nullable;

/**
 * Decoded log record of a command that the primary executed: its name, its reply, and the
 * write set that every replica applies. It corresponds to the records in the primary's
 * buffer in the 1988 Viewstamped Replication paper. Applying a record requires no
 * application code.
 */
public final class WriteSet {

	private final byte[] payload;

	private final int changesLength;

	private final int commandStart;

	private final int commandLength;

	private final byte[] reply;

	/** The changes in the payload, or {@code null} until they are first decoded. */
	private @Nullable List<Change> changes;

	private WriteSet(byte[] payload) throws MalformedDataException {
		ByteReader in = new ByteReader(payload);
		this.payload = payload;
		this.commandLength = in.readNumber(Integer.MAX_VALUE);
		this.commandStart = in.skip(this.commandLength);
		this.reply = in.readBytes();
		this.changesLength = in.remaining();
	}

	/**
	 * Decode the header of a record. The changes are decoded when they are first applied.
	 * @param payload the payload of a log entry
	 * @throws IllegalArgumentException if the payload is malformed
	 */
	public static WriteSet decode(byte[] payload) {
		try {
			return new WriteSet(payload);
		}
		catch (MalformedDataException ex) {
			throw malformed(ex);
		}
	}

	/**
	 * Return whether this record was decoded from an equal payload.
	 */
	boolean isDecodedFrom(byte[] other) {
		return Arrays.equals(this.payload, other);
	}

	public String command() {
		return new String(this.payload, this.commandStart, this.commandLength, StandardCharsets.UTF_8);
	}

	public byte[] reply() {
		return this.reply;
	}

	/**
	 * Apply the changes.
	 * @param maps the state after all preceding entries
	 * @throws IllegalArgumentException if the changes are malformed or do not match that
	 * state
	 */
	public void applyTo(StateMaps maps) {
		applyTo(maps, null);
	}

	/**
	 * Apply the changes and notify an observer.
	 * @param maps the state after all preceding entries
	 * @param observer the observer to notify, or {@code null}
	 */
	void applyTo(StateMaps maps, @Nullable ChangeObserver observer) {
		List<Change> decoded = this.changes;
		if (decoded != null) {
			for (Change change : decoded) {
				change.applyTo(maps, observer);
			}
			return;
		}
		try {
			this.changes = read(maps::entries, (change) -> change.applyTo(maps, observer));
		}
		catch (MalformedDataException ex) {
			throw malformed(ex);
		}
	}

	/**
	 * Pass each change to an observer, without applying it.
	 * @param maps looks up the previous values. It must reflect all preceding log
	 * entries, and each change that the observer has already received
	 */
	void forEachChange(Function<String, Tree> maps, ChangeObserver observer) {
		try {
			this.changes = read(maps, (change) -> change.report(maps.apply(change.map), observer));
		}
		catch (MalformedDataException ex) {
			throw malformed(ex);
		}
	}

	/** Return the leaves of the changed keys that are neither empty nor copied out. */
	List<Leaf> changedLeaves(StateMaps maps) {
		return unresolvedChanges().stream()
			.map((change) -> maps.entries(change.map).leafFor(change.key))
			.distinct()
			.filter((leaf) -> !leaf.isEmpty() && !leaf.hasCopy())
			.toList();
	}

	/** Estimate how many bytes the changes copy from the pages that they replace. */
	long maxCopiedBytes() {
		return unresolvedChanges().stream()
			.mapToLong((change) -> Math.max(Page.MAX_LENGTH, (change.delta != null) ? change.delta.length() : 0))
			.sum();
	}

	private List<Change> unresolvedChanges() {
		try {
			return read(null, (_) -> {
			});
		}
		catch (MalformedDataException ex) {
			throw malformed(ex);
		}
	}

	/**
	 * Decode the changes.
	 * @param maps looks up the previous values, or {@code null} to leave all deltas as
	 * they are
	 */
	private List<Change> read(@Nullable Function<String, Tree> maps, Consumer<Change> consumer)
			throws MalformedDataException {
		ByteReader in = new ByteReader(this.payload, this.payload.length - this.changesLength, this.changesLength);
		List<Change> read = new ArrayList<>(1);
		String map = null;
		while (in.remaining() > 0) {
			int nameLength = in.readNumber(Integer.MAX_VALUE);
			if (nameLength > 0) {
				map = new String(this.payload, in.skip(nameLength), nameLength, StandardCharsets.UTF_8);
			}
			if (map == null) {
				throw new MalformedDataException("A change does not name its map");
			}
			Change change = readChange(in, map, maps);
			consumer.accept(change);
			read.add(change);
		}
		return read;
	}

	private Change readChange(ByteReader in, String map, @Nullable Function<String, Tree> maps)
			throws MalformedDataException {
		byte[] key = in.readBytes();
		return switch (in.readNumber(Integer.MAX_VALUE)) {
			case WriteSetWriter.REMOVED -> new Change(map, key, null, null, null, false);
			case WriteSetWriter.ERASED -> new Change(map, key, null, null, null, true);
			case WriteSetWriter.VALUE -> new Change(map, key, in.readBytes(), null, null, false);
			case WriteSetWriter.DELTA -> {
				ValueDelta delta = readDelta(in);
				if (maps == null || delta.length() > Page.MAX_LENGTH) {
					yield new Change(map, key, null, delta, null, false);
				}
				// Compute a small value from its delta right away, so that the primary
				// can use one array for both its uncommitted and its applied state
				byte[] before = maps.apply(map).get(key);
				yield new Change(map, key, delta.applyTo(before), null, before, false);
			}
			default -> throw new MalformedDataException("A change has an unknown type");
		};
	}

	private static ValueDelta readDelta(ByteReader in) throws MalformedDataException {
		int prefix = in.readNumber(Integer.MAX_VALUE);
		int suffix = in.readNumber(Integer.MAX_VALUE);
		return new ValueDelta(prefix, in.readBytes(), suffix);
	}

	static IllegalArgumentException malformed(MalformedDataException ex) {
		return new IllegalArgumentException("The log entry of a command is corrupt, or was written by an incompatible "
				+ "version of vr-spring-boot: " + ex.getMessage(), ex);
	}

	/**
	 * A key and either its new value or a delta. Both are {@code null} if the key was
	 * removed.
	 *
	 * @param knownBefore the previous value if it has already been read, or {@code null}
	 * @param erased whether a removal also erases the key from the separators
	 */
	private record Change(String map, byte[] key, byte @Nullable [] value, @Nullable ValueDelta delta,
			byte @Nullable [] knownBefore, boolean erased) {

		private void report(Tree entries, ChangeObserver observer) {
			if (!observer.needsValues(this.map)) {
				observer.onChange(this.map, this.key, null, null);
				return;
			}
			byte[] before = (this.knownBefore != null) ? this.knownBefore : entries.get(this.key);
			observer.onChange(this.map, this.key, before,
					(this.delta != null) ? this.delta.applyTo(before) : this.value);
		}

		private void applyTo(StateMaps maps, @Nullable ChangeObserver observer) {
			StateMap changed = maps.map(this.map);
			if (observer != null && observer.observes(this.map)) {
				report(changed.entries(), observer);
			}
			if (this.delta != null) {
				changed.put(this.key, this.delta);
			}
			else if (this.value != null) {
				changed.put(this.key, this.value);
			}
			else if (this.erased) {
				changed.erase(this.key);
			}
			else {
				changed.remove(this.key);
			}
		}

	}

}
