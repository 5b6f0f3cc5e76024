package dev.viewstamped.internal.feature.session;

import java.util.LinkedHashMap;
import java.util.Map;

import dev.viewstamped.internal.spi.BinaryValue;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import org.jspecify.annotations.Nullable;

/**
 * The attributes of an HTTP session. They are stored as one value of a replicated map,
 * because each map entry has an overhead and a request reads all attributes anyway. A log
 * entry holds only the part of the value that has changed.
 *
 * @param packed each {@link PackedAttribute} by its name, in the order of their creation
 */
record StoredAttributes(Map<String, byte[]> packed) implements BinaryValue {

	static final StoredAttributes NONE = new StoredAttributes(Map.of());

	StoredAttributes(ByteReader in) throws MalformedDataException {
		this(SessionFields.readAttributes(in));
	}

	@Override
	public void writeTo(ByteWriter out) {
		SessionFields.writeAttributes(out, this.packed);
	}

	/**
	 * Return these attributes after changes, in which {@code null} stands for a removal.
	 */
	StoredAttributes with(Map<String, byte @Nullable []> changes) {
		Map<String, byte[]> changed = new LinkedHashMap<>(this.packed);
		changes.forEach((name, value) -> changed.compute(name, (_, _) -> value));
		return new StoredAttributes(changed);
	}

	/**
	 * Return the size that limits count: that of the names and the uncompressed values.
	 */
	static long plainBytes(Map<String, ? extends byte @Nullable []> attributes) {
		long bytes = 0;
		for (Map.Entry<String, ? extends byte @Nullable []> attribute : attributes.entrySet()) {
			byte[] value = attribute.getValue();
			bytes += attribute.getKey().length() + ((value != null) ? PackedAttribute.plainLength(value) : 0);
		}
		return bytes;
	}

	int storedBytes() {
		return toBytes(new byte[0]).length;
	}

}
