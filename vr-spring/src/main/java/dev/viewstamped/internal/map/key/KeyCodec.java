package dev.viewstamped.internal.map.key;

import java.lang.reflect.RecordComponent;
import java.nio.BufferUnderflowException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

import dev.viewstamped.internal.map.key.KeyBounds.Bound;
import dev.viewstamped.internal.protocol.state.RangeDecoder;
import dev.viewstamped.internal.spi.log.UserText;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/**
 * Order-preserving binary encoding of a map's keys, in which the unsigned byte order
 * equals the key order. Replicas can therefore sort, find and compare keys without any
 * application class. Strings are ordered by code point, numbers and times by value, enums
 * by stored name, a {@link java.util.UUID} by its digits, and records component by
 * component, with {@code null} first. All integral types share one format, so that a
 * later release can widen an {@code int} to a {@code long}.
 */
public final class KeyCodec<K> implements RangeDecoder<K> {

	private final Class<K> type;

	/** The type that is encoded, which differs from that of a Kotlin value class. */
	private final Class<?> underlying;

	private final KeyFormat<Object> format;

	/** The stored form of a partitioned map's keys, or {@code null} for any other map. */
	private final @Nullable PartitionedKeys partitioned;

	private final KeySchema schema;

	/**
	 * Create a new codec.
	 * @throws IllegalArgumentException if keys of the type have no defined order; the
	 * message names the component and suggests a fix
	 */
	public KeyCodec(Class<K> type) {
		this(type, null, KeySchema::of);
	}

	@SuppressWarnings("unchecked")
	private KeyCodec(Class<K> type, @Nullable PartitionedKeys partitioned, Function<Class<?>, KeySchema> schema) {
		this.partitioned = partitioned;
		this.type = (Class<K>) ClassUtils.resolvePrimitiveIfNecessary(type);
		this.underlying = UnderlyingKeys.typeOf(type);
		this.format = (KeyFormat<Object>) KeyFormat.of(type, List.of());
		this.schema = schema.apply(this.underlying);
	}

	/**
	 * Create the codec for a partitioned map. Its keys are ordered within each partition.
	 * @throws IllegalArgumentException if the type is not supported
	 */
	public static <K> KeyCodec<K> partitioned(Class<K> type) {
		return new KeyCodec<>(type, PartitionedKeys.of(type), KeySchema::of);
	}

	/** Create the codec for the map behind a replicated value, whose one key is empty. */
	public static KeyCodec<String> ofValue() {
		return new KeyCodec<>(String.class, null, (_) -> KeySchema.VALUE);
	}

	/**
	 * Return the byte offset of the {@link Partition} in the encoded keys.
	 * @return 0 for a partitioned map of the application, 1 for a library map whose key
	 * is a record that starts with a partition (after a null-marker byte), or else -1
	 */
	public int partitionOffset() {
		if (this.partitioned != null) {
			return 0;
		}
		RecordComponent[] components = this.type.getRecordComponents();
		return (components != null && components.length > 0 && components[0].getType() == Partition.class) ? 1 : -1;
	}

	/**
	 * Return the partition that a partition key of this partitioned map selects.
	 * @param key the partition key, or a record that starts with it
	 * @throws IllegalArgumentException if the key has the wrong type
	 */
	public Partition partitionOf(Object key) {
		return partitionedKeys().partitionOf(key);
	}

	/**
	 * Return the type of the partition keys.
	 * @return the type, or {@code null} unless the application has declared a partitioned
	 * map
	 */
	public @Nullable Class<?> partitionKeyType() {
		return (this.partitioned != null) ? this.partitioned.partitionKeyType() : null;
	}

	public Class<K> type() {
		return this.type;
	}

	/** Return the codec for the same bytes whose keys are not Kotlin value classes. */
	public KeyCodec<?> underlying() {
		return (this.underlying == this.type) ? this
				: new KeyCodec<>(this.underlying, this.partitioned, (_) -> this.schema);
	}

	public KeySchema schema() {
		return this.schema;
	}

	/** Return whether a lookup of the decoded key would find a stored key. */
	public boolean finds(byte[] stored) {
		try {
			return Arrays.equals(stored, encode(decode(stored)));
		}
		catch (IllegalArgumentException _) {
			return false;
		}
	}

	/** Return whether a stored key has a name that no constant of its enum has. */
	public boolean lacksConstantOf(byte[] stored) {
		try {
			decode(stored);
			return false;
		}
		catch (IllegalArgumentException ex) {
			return ex.getCause() instanceof EnumConstantNotPresentException;
		}
	}

	public boolean isRecord() {
		return this.underlying.isRecord();
	}

	private PartitionedKeys partitionedKeys() {
		Assert.state(this.partitioned != null, "The map is not partitioned");
		return this.partitioned;
	}

	/**
	 * Encode the bounds of a range of keys.
	 * @throws IllegalArgumentException in the cases of {@link #encode} and
	 * {@link #checkOrder}
	 */
	public KeyBounds between(@Nullable K fromInclusive, @Nullable K toExclusive) {
		Bound from = (fromInclusive != null) ? bound(fromInclusive) : null;
		Bound to = (toExclusive != null) ? bound(toExclusive) : null;
		if (from != null && to != null && Arrays.compareUnsigned(from.number(), to.number()) > 0) {
			checkOrder(fromInclusive, toExclusive);
		}
		return KeyBounds.of(this, from, to);
	}

	private Bound bound(K key) {
		if (this.underlying == String.class && this.partitioned == null) {
			byte[] encoded = encode(key);
			return new Bound(encoded, encoded);
		}
		KeyOutput out = new KeyOutput(false);
		return new Bound(write(key, out), out.beforeFirstScale());
	}

	/**
	 * Check that the upper bound of a range has no {@code null} component that was meant
	 * as an open end.
	 * @throws IllegalArgumentException if only such a component reverses the range
	 */
	public void checkOrder(@Nullable K from, @Nullable K to) {
		RecordComponent open = (from != null && to != null && this.format instanceof KeyRecord record)
				? record.reversingNull(unwrap(from), unwrap(to)) : null;
		if (open != null) {
			throw new IllegalArgumentException(("The range from '%s' to '%s' is empty, because null sorts first. "
					+ "In the upper bound, set '%s' to its greatest value, such as Instant.MAX or Long.MAX_VALUE, "
					+ "or raise the component before it to its next value")
				.formatted(UserText.of(from), UserText.of(to), open.getName()));
		}
	}

	/**
	 * Encode a key of a partitioned map so that it sorts by its value, unlike the stored
	 * form, which sorts by slot first.
	 * @return bytes that can be compared with those of {@link #ordered(byte[])}
	 */
	byte[] encodeOrdered(K key) {
		return write(key, new KeyOutput(true));
	}

	/**
	 * Convert a stored key of a partitioned map, which sorts by slot first, to the result
	 * of {@link #encodeOrdered}, which sorts by the key's value.
	 */
	public byte[] ordered(byte[] stored) {
		return partitionedKeys().toOrdered(stored, 0, stored.length);
	}

	/**
	 * Convert an encoded prefix of a partitioned map's record key to its stored form.
	 * @param first the first component
	 * @param prefix the result of {@link #encodePrefix}
	 * @return the bytes with which the stored keys begin
	 */
	public byte[] storedPrefix(Object first, byte[] prefix) {
		return partitionedKeys().toStored(Partition.of(first), prefix);
	}

	/**
	 * Convert the range of {@link #between} to the stored keys of one partition.
	 */
	public KeyRange storedRange(Partition partition, KeyRange ordered) {
		return new KeyRange(partitionedKeys().toStored(partition, ordered.from()),
				partitionedKeys().toStored(partition, Objects.requireNonNull(ordered.to())), false)
			.within(KeyRange.startingWith(partition.prefix()));
	}

	/**
	 * Encode a key. Only equal keys have equal encodings.
	 * @return the encoded key, which for a string is its UTF-8 form
	 * @throws IllegalArgumentException if a string in the key cannot be encoded as UTF-8,
	 * or if the key has the wrong type because of an unchecked cast
	 */
	public byte[] encode(K key) {
		if (this.partitioned != null) {
			// A key that is not a record is its own partition key
			return (this.partitioned.depth() == 0 && this.type.isInstance(key)) ? Partition.of(key).prefix()
					: storedForm(key, this.partitioned);
		}
		return (this.underlying == String.class) ? KeyOutput.utf8((String) unwrap(key))
				: write(key, new KeyOutput(true));
	}

	private byte[] storedForm(K key, PartitionedKeys keys) {
		byte[] ordered = encodeOrdered(key);
		return keys.toStored(Partition.of(key), ordered);
	}

	/**
	 * Encode a value for an index, so that no encoding is a prefix of another, and more
	 * bytes can follow. The scale of a decimal is omitted, so 1.0 and 1.00 match.
	 * @throws IllegalArgumentException in the same cases as {@link #encode}
	 */
	public byte[] encodeIndexed(K value) {
		return write(value, new KeyOutput(false));
	}

	private byte[] write(K key, KeyOutput out) {
		this.format.write(unwrap(key), out);
		return out.toByteArray();
	}

	private Object unwrap(K key) {
		if (!this.type.isInstance(key)) {
			throw new IllegalArgumentException("'%s' is a %s, not a %s. Use the key type that the map was declared with"
				.formatted(UserText.of(key), key.getClass().getName(), this.type.getName()));
		}
		return (this.underlying == this.type) ? key : UnderlyingKeys.unwrap(key);
	}

	private K wrap(Object key) {
		return this.type.cast((this.underlying == this.type) ? key : UnderlyingKeys.wrap(key, this.type));
	}

	/**
	 * Encode the leading components of a record key, or the start of a string key.
	 * @param indexed whether the prefix is for values from {@link #encodeIndexed}
	 * @return the bytes with which all matching keys start, and no others
	 * @throws IllegalArgumentException if the components do not match the key type
	 */
	public byte[] encodePrefix(@Nullable Object[] components, boolean indexed) {
		KeyOutput out = new KeyOutput(!indexed);
		if (this.format instanceof KeyRecord record) {
			record.writePrefix(components, out);
			return out.toByteArray();
		}
		Object only = (components.length == 1) ? components[0] : null;
		if (this.underlying != String.class || only == null
				|| !(UnderlyingKeys.unwrap(only) instanceof String string)) {
			throw new IllegalArgumentException(("%s is not a prefix of a %s. Pass the leading components of a record, "
					+ "or the start of a string")
				.formatted(UserText.of(Arrays.toString(components)), this.type.getName()));
		}
		if (!indexed && this.partitioned == null) {
			return KeyOutput.utf8(string);
		}
		out.writeString(string);
		byte[] terminated = out.toByteArray();
		return Arrays.copyOf(terminated, terminated.length - 1);
	}

	/**
	 * Decode a key.
	 * @return a key equal to the one that was encoded
	 * @throws IllegalArgumentException if this release cannot read the key, for example
	 * because an enum constant was removed
	 */
	public K decode(byte[] bytes) {
		return decode(bytes, 0, bytes.length);
	}

	@Override
	public K decode(byte[] bytes, int start, int end) {
		try {
			if (this.underlying == String.class && this.partitioned == null) {
				return wrap(new String(bytes, start, end - start, StandardCharsets.UTF_8));
			}
			byte[] ordered = (this.partitioned != null) ? this.partitioned.toOrdered(bytes, start, end) : null;
			KeyInput in = (ordered != null) ? new KeyInput(ordered, 0, ordered.length)
					: new KeyInput(bytes, start, end);
			K key = wrap(this.format.read(in));
			Assert.isTrue(in.isAtEnd(), "it had more components");
			return key;
		}
		catch (RuntimeException ex) {
			String reason = (ex instanceof EnumConstantNotPresentException missing)
					? "no constant of %s has the stored name '%s'".formatted(missing.enumType().getName(),
							missing.constantName())
					: (ex instanceof BufferUnderflowException) ? "it had fewer components" : ex.getMessage();
			throw new IllegalArgumentException(("A key cannot be read because it was written by a release with a "
					+ "different %s: %s. Do not change the enum constants or record components of a key type, or "
					+ "migrate the entries to a new map")
				.formatted(this.type.getName(), reason), ex);
		}
	}

}
