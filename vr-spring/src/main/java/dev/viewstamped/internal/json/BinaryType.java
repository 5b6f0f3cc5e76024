package dev.viewstamped.internal.json;

import java.lang.reflect.Constructor;
import java.util.Set;

import dev.viewstamped.internal.json.check.RoundTripCheck.Purpose;
import dev.viewstamped.internal.spi.BinaryValue;
import dev.viewstamped.internal.spi.codec.ByteReader;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ReflectionUtils;

/** The codec for a class of {@link BinaryValue}, in a map and in a message. */
public final class BinaryType<V> implements ValueCodec<V>, PayloadCodec {

	private static final byte[] NO_PREFIX = {};

	private final Constructor<?> reader;

	public BinaryType(Class<?> type) {
		try {
			this.reader = ReflectionUtils.accessibleConstructor(type, ByteReader.class);
		}
		catch (NoSuchMethodException ex) {
			throw new IllegalArgumentException(type.getName() + " has no constructor that takes a ByteReader", ex);
		}
	}

	@Override
	public Class<?> rawClass() {
		return this.reader.getDeclaringClass();
	}

	@Override
	public String simpleName() {
		return rawClass().getSimpleName();
	}

	@Override
	public byte[] writeLossless(byte[] prefix, Object value, Purpose purpose) {
		return ((BinaryValue) value).toBytes(prefix);
	}

	@Override
	public Object read(byte[] bytes, int start) {
		return decode(bytes, start, bytes.length);
	}

	@Override
	public Set<String> unknownProperties(byte[] bytes, int start) {
		return Set.of();
	}

	@Override
	public boolean hasTypeOf(ValueCodec<?> other) {
		return other instanceof BinaryType<?> binary && binary.rawClass() == rawClass();
	}

	@Override
	public byte[] encode(V value, Purpose purpose) {
		return writeLossless(NO_PREFIX, value, purpose);
	}

	@Override
	@SuppressWarnings("unchecked")
	public V decode(byte[] bytes, int start, int end) {
		try {
			return (V) this.reader.newInstance(new ByteReader(bytes, start, end - start));
		}
		catch (ReflectiveOperationException ex) {
			if (ex.getCause() instanceof Error error) {
				throw error;
			}
			throw new UnreadableJsonException(simpleName() + " cannot be read: " + ex.getCause());
		}
	}

	@Override
	public V decodeExact(byte[] bytes) {
		return decode(bytes);
	}

	@Override
	public boolean isImmutable(V value) {
		return true;
	}

	@Override
	public byte[] update(byte[] before, V value) {
		return encode(value);
	}

	@Override
	public byte[] replace(byte[] before, V value) {
		return encode(value);
	}

	@Override
	public byte[] rewrite(byte[] before, V value, byte @Nullable [] snapshot) {
		return encode(value);
	}

	@Override
	public byte[] updateExact(byte[] before, V value, boolean set) {
		return encode(value);
	}

}
