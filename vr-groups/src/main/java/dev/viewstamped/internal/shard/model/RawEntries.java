package dev.viewstamped.internal.shard.model;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateMaps;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import org.jspecify.annotations.Nullable;

/**
 * Entries or changes that one group sends to another, as the trees store them.
 */
public final class RawEntries {

	private final ByteWriter out = new ByteWriter(256);

	public void add(String tree, byte[] key, byte @Nullable [] value) {
		this.out.writeString(tree);
		this.out.writeBytes(key);
		this.out.writeOptional(value, ByteWriter::writeBytes);
	}

	public int length() {
		return this.out.position();
	}

	/**
	 * Discard the entries that were added since this instance had the given length.
	 */
	void rewindTo(int length) {
		this.out.rewindTo(length);
	}

	public byte[] toByteArray() {
		return this.out.toByteArray();
	}

	public static List<RawEntry> decode(byte[] bytes) {
		try {
			List<RawEntry> entries = new ArrayList<>();
			for (ByteReader in = new ByteReader(bytes); in.remaining() > 0;) {
				entries.add(new RawEntry(new String(in.readBytes(), StandardCharsets.UTF_8), in.readBytes(),
						in.readOptional(ByteReader::readBytes)));
			}
			return entries;
		}
		catch (MalformedDataException ex) {
			throw new IllegalArgumentException("The entries from another group are malformed: " + ex.getMessage(), ex);
		}
	}

	public static Snapshot toTrees(byte[] bytes) {
		StateMaps trees = new StateMaps();
		decode(bytes)
			.forEach((entry) -> trees.map(entry.tree()).put(entry.key(), Objects.requireNonNull(entry.value())));
		return trees.snapshot();
	}

	/**
	 * One entry.
	 *
	 * @param tree the name of its tree
	 * @param key the key
	 * @param value the value, or {@code null} for a removal
	 */
	public record RawEntry(String tree, byte[] key, byte @Nullable [] value) {
	}

}
