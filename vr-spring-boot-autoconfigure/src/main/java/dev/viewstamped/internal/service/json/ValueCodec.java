package dev.viewstamped.internal.service.json;

import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Set;

import dev.viewstamped.internal.service.json.RoundTripCheck.Purpose;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.Assert;

/**
 * Encodes the values of a replicated map as JSON that any copy, and other releases of the
 * application, can decode to equal values. Whatever would not come back as it is fails to
 * be encoded, with a message that names the place and the cure: what a command has put
 * must not be found unreadable weeks later, by the copy that takes over.
 */
public final class ValueCodec<V> {

	private static final byte[] NOTHING = {};

	private final JsonMapper mapper;

	private final JsonType type;

	private ValueCodec(JsonMapper mapper, JavaType type) {
		this.mapper = mapper;
		this.type = new JsonType(mapper, type);
	}

	/**
	 * The codec of a type of values.
	 * @param type the type, with its arguments if it has some
	 * @throws IllegalArgumentException if no value of the type can be kept; names the
	 * cure
	 */
	public static <V> ValueCodec<V> of(Type type, JsonMapper mapper) {
		JavaType javaType = mapper.constructType(type);
		String problem = javaType.hasRawClass(Object.class) ? null : new JsonCheck(mapper).problemWith(javaType);
		Assert.isTrue(problem == null, () -> problem + ". " + JsonCheck.CURE);
		return new ValueCodec<>(mapper, javaType);
	}

	public boolean hasTypeOf(ValueCodec<?> other) {
		return this.type.type().equals(other.type.type());
	}

	/**
	 * Encode a value.
	 * @return JSON that will be decoded to an equal value of the same classes
	 * @throws IllegalArgumentException if there is none; names the place, what is wrong
	 * there, and the cure
	 */
	public byte[] encode(V value) {
		return encode(value, Purpose.STORE);
	}

	public byte[] encode(V value, Purpose purpose) {
		return this.type.writeExactly(NOTHING, value, purpose);
	}

	/**
	 * Decode a value. Members that its class does not know are ignored.
	 * @throws IllegalArgumentException if this release of its class cannot be made of the
	 * JSON
	 */
	@SuppressWarnings("unchecked")
	public V decode(byte[] bytes) {
		try {
			Object value = this.type.read(bytes, 0);
			Assert.notNull(value, () -> "null is not a valid " + this.type);
			return (V) value;
		}
		catch (JacksonException | StackOverflowError ex) {
			String reason = (ex instanceof JacksonException jackson) ? ExactJson.describe(jackson)
					: "reading it requires a larger thread stack (-Xss)";
			throw new IllegalArgumentException(("A stored %s cannot be read: %s. Make sure that the class can read "
					+ "the JSON that earlier and later releases write")
				.formatted(this.type, reason), ex);
		}
	}

	/**
	 * Decode a value of which nothing is unknown to its class.
	 * @return a new value; {@code null} if that takes {@link #decode} to find out
	 */
	@SuppressWarnings("unchecked")
	public @Nullable V decodeWhole(byte[] bytes) {
		try {
			return (V) this.type.readPlain(bytes, 0);
		}
		catch (StackOverflowError ex) {
			return null;
		}
	}

	/**
	 * Whether a value can never change, so that it may be given out again and is what it
	 * was when it was decoded.
	 * @return {@code false} if it can, or may
	 */
	public boolean isImmutable(V value) {
		return ImmutableTypes.contain(value.getClass());
	}

	/**
	 * Encode a value that takes the place of another.
	 * @param value that value after a command has had it, or another one
	 * @return {@code before} itself if it would still be decoded to the value; otherwise
	 * the value with all members of the value before that this release does not know, as
	 * {@link UnknownProperties} finds them
	 * @throws IllegalArgumentException as {@link #encode}
	 */
	public byte[] update(byte[] before, V value) {
		if (decodeWhole(before) != null) {
			return updateWhole(before, value);
		}
		V untouched = decode(before);
		return this.type.orRefuse(() -> {
			byte[] known = this.type.write(NOTHING, untouched);
			byte[] json = this.type.write(NOTHING, value);
			if (Arrays.equals(known, json) && !isForgotten(before, untouched, value)) {
				return before;
			}
			if (isPermutation(known, json) && RoundTripCheck.compare(value, untouched, Purpose.DIRTY_CHECK) == null) {
				// Only the iteration order of unordered collections differs
				return before;
			}
			this.type.checkWritten(value, json, 0, Purpose.STORE);
			// The members of another class mean something else
			boolean sameClass = untouched.getClass() == value.getClass();
			return sameClass ? withUnknownMembers(before, known, value, json) : json;
		});
	}

	/**
	 * Whether a value has a change that is not in its JSON. What a class adds to all that
	 * is read, such as the time, is none.
	 */
	private boolean isForgotten(byte[] before, V untouched, V value) {
		return RoundTripCheck.compare(value, untouched) != null
				&& RoundTripCheck.compare(decode(before), untouched) == null;
	}

	/**
	 * The same for a value before that {@link #decodeWhole} has decoded.
	 */
	public byte[] updateWhole(byte[] before, V value) {
		byte[] json = encode(value);
		return Arrays.equals(json, before) ? before : json;
	}

	private byte[] withUnknownMembers(byte[] before, byte[] known, V value, byte[] json) {
		if (Arrays.equals(known, before)) {
			return json;
		}
		Set<String> unknown = this.type.unknownMembers(before, 0);
		if (unknown.isEmpty() && isPermutation(known, before)) {
			return json;
		}
		byte[] merged = merge(new UnknownProperties(unknown, true), before, known, json);
		if (RoundTripCheck.compare(value, decode(merged)) != null) {
			// An omitted property would not come back, for example a default that varies
			merged = merge(new UnknownProperties(unknown, false), before, known, json);
			this.type.check(value, merged, 0, Purpose.STORE);
		}
		return merged;
	}

	private byte[] merge(UnknownProperties members, byte[] before, byte[] known, byte[] json) {
		return this.mapper.writeValueAsBytes(
				members.keep(this.mapper.readTree(before), this.mapper.readTree(known), this.mapper.readTree(json)));
	}

	private static boolean isPermutation(byte[] first, byte[] second) {
		if (first.length != second.length) {
			return false;
		}
		int[] counts = new int[1 << Byte.SIZE];
		for (int i = 0; i < first.length; i++) {
			counts[first[i] & 0xff]++;
			counts[second[i] & 0xff]--;
		}
		return Arrays.stream(counts).allMatch((count) -> count == 0);
	}

}
