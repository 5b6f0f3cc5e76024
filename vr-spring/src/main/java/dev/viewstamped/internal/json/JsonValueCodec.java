package dev.viewstamped.internal.json;

import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.stream.Collectors;

import dev.viewstamped.internal.json.check.JsonCheck;
import dev.viewstamped.internal.json.check.RoundTripCheck.Purpose;
import dev.viewstamped.internal.json.mapper.ExactJson;
import dev.viewstamped.internal.json.mapper.UnknownProperties;
import dev.viewstamped.internal.json.mapper.UnknownProperties.Omitted;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.StringNode;

import org.springframework.util.Assert;

/**
 * Encodes the values of a replicated map as JSON that every replica, including those that
 * run other releases, can decode to equal values. Encoding fails for a value that would
 * not survive the round trip, with a message that gives the JSON path and a fix.
 * Otherwise the value might turn out to be unreadable only weeks later, after a failover.
 */
final class JsonValueCodec<V> implements ValueCodec<V> {

	private static final byte[] NO_PREFIX = {};

	private final JsonMapper mapper;

	private final JsonType type;

	JsonValueCodec(JsonMapper mapper, JavaType type) {
		this.mapper = mapper;
		this.type = new JsonType(mapper, type, true);
	}

	static <V> ValueCodec<V> checked(Type type, JsonMapper mapper) {
		JavaType javaType = mapper.constructType(type);
		JsonCheck check = new JsonCheck(mapper);
		String problem = javaType.hasRawClass(Object.class) ? null : check.problemWith(javaType);
		Assert.isTrue(problem == null, () -> problem + ". " + check.remedy());
		JsonValueCodec<V> codec = new JsonValueCodec<>(mapper, javaType);
		codec.type.prepare();
		return codec;
	}

	@Override
	public boolean dependsOnNull(byte[] bytes) {
		return this.type.dependsOnNull(bytes);
	}

	@Override
	public boolean hasTypeOf(ValueCodec<?> other) {
		return other instanceof JsonValueCodec<?> json && this.type.type().equals(json.type.type());
	}

	@Override
	public byte[] encode(V value, Purpose purpose) {
		return this.type.writeLossless(NO_PREFIX, value, purpose);
	}

	@Override
	@SuppressWarnings("unchecked")
	public V decode(byte[] bytes, int start, int end) {

		try {
			Object value = this.type.read(bytes, start, end);
			Assert.notNull(value, () -> "null is not a valid " + this.type);
			return (V) value;
		}
		catch (RenamedPropertyException ex) {
			throw new IllegalArgumentException(ex.getOriginalMessage(), ex);
		}
		catch (JacksonException | StackOverflowError ex) {
			String reason = (ex instanceof JacksonException jackson) ? ExactJson.describe(jackson)
					: "reading it requires a larger thread stack (-Xss)";
			throw new IllegalArgumentException(
					("A stored %s cannot be read: %s. The value is still stored. Make sure that the class can read "
							+ "the JSON that earlier and later releases write. To rename a property, annotate it with @JsonAlias "
							+ "and its old name. To change its type, keep it, add one with a new name, and fill that with migrate()")
						.formatted(this.type, reason),
					ex);
		}
	}

	@Override
	@SuppressWarnings("unchecked")
	public @Nullable V decodeExact(byte[] bytes) {
		return (V) this.type.readDirect(bytes, 0, bytes.length);
	}

	@Override
	public boolean isImmutable(V value) {
		return ImmutableTypes.isImmutableType(value.getClass());
	}

	@Override
	public byte[] update(byte[] before, V value) {
		return update(before, value, false);
	}

	@Override
	public byte[] replace(byte[] before, V value) {
		byte[] after = update(before, value, ExactJson.isCustomized(this.mapper));
		return Arrays.equals(after, before) ? before : after;
	}

	@Override
	public byte[] snapshot(V value) {
		return this.type.translatingFailures(() -> this.type.write(NO_PREFIX, value));
	}

	@Override
	public byte[] rewrite(byte[] before, V value, byte @Nullable [] snapshot) {
		V original = decode(before);
		byte[] json = encode(value);
		return this.type.translatingFailures(() -> {
			if (!isOfSameKind(original, value)) {
				return json;
			}
			UnknownProperties properties = UnknownProperties.in(before, this.type.reader(), Omitted.EMPTY);
			byte[] known = this.type.write(NO_PREFIX, original);
			Merged merged = merge(properties, properties.json(), known, json);
			if (!readsAs(value, merged)) {
				return addChangedDefaults(properties, merged, value, json);
			}
			// A default such as the current time differs in each decoded copy, so only
			// the snapshot shows that the migration has left it unchanged
			return (snapshot == null || Arrays.equals(snapshot, known)) ? merged.bytes
					: merge(properties, properties.json(), snapshot, json).bytes;
		});
	}

	private byte[] update(byte[] before, V value, boolean rewrite) {

		V original = decode(before);
		return this.type.translatingFailures(() -> {
			byte[] known = this.type.write(NO_PREFIX, original);
			byte[] json = this.type.write(NO_PREFIX, value);
			if (!rewrite && ((Arrays.equals(known, json) && !hasUnserializedChange(before, original, value))
					|| differsOnlyInForm(original, known, value, json))) {
				return before;
			}
			this.type.check(value, json, 0, Purpose.STORE);
			// Carry over the stored JSON properties that this release does not know,
			// unless the new value has another class
			return isOfSameKind(original, value) ? withUnknownProperties(before, known, value, json) : json;
		});
	}

	private boolean isOfSameKind(V original, V value) {
		return original.getClass() == value.getClass() || this.type.type().isContainerType();
	}

	/**
	 * Return whether a value is unchanged although its JSON differs, because an unordered
	 * collection iterates in another order, or because a custom serializer writes
	 * different bytes each time, as encryption with a random initialization vector does.
	 */
	private boolean differsOnlyInForm(V original, byte[] known, V value, byte[] json) {
		boolean unstable = differInOrder(known, json)
				|| (ExactJson.isCustomized(this.mapper) && !Arrays.equals(known, this.type.write(NO_PREFIX, original)));
		return unstable && this.type.compare(value, original, Purpose.DIRTY_CHECK) == null;
	}

	/**
	 * Return whether a value has a modification that its JSON does not reflect. Data that
	 * the class generates on each deserialization, such as a timestamp, does not count.
	 */
	private boolean hasUnserializedChange(byte[] before, V original, V value) {
		return this.type.compare(value, original, Purpose.STORE) != null
				&& this.type.compare(decode(before), original, Purpose.STORE) == null;
	}

	@Override
	public byte[] updateExact(byte[] before, V value, boolean set) {
		byte[] json = this.type.writeDirect(NO_PREFIX, value, Purpose.STORE);
		if (json == null) {
			return update(before, value);
		}
		if (Arrays.equals(json, before)) {
			return before;
		}
		// Compare with the old value as it would be written again, because normalization
		// by a constructor or getter is not a change
		byte[] known = set ? before : this.type.normalizeDirect(before);
		boolean mayBeUnchanged = known == null || (!isImmutable(value) && isPermutation(known, json));
		return mayBeUnchanged ? update(before, value) : json;
	}

	private byte[] withUnknownProperties(byte[] before, byte[] known, V value, byte[] json) {
		if (Arrays.equals(known, before)) {
			return json;
		}
		UnknownProperties properties = UnknownProperties.in(before, this.type.reader(), Omitted.ALL);
		if (properties.names().isEmpty() && differInOrder(known, before)) {
			return json;
		}
		Merged merged = merge(properties, properties.json(), known, json);
		return readsAs(value, merged) ? merged.bytes : addChangedDefaults(properties, merged, value, json);
	}

	/**
	 * Add the omitted properties that would be read with another value. A default may
	 * depend on a property that has changed, for example.
	 */
	private byte[] addChangedDefaults(UnknownProperties properties, Merged merged, V value, byte[] json) {
		Object read = readOrNull(merged.bytes);
		if (read != null) {
			Merged repaired = merge(properties, merged.tree, this.type.write(NO_PREFIX, read), json);
			if (readsAs(value, repaired)) {
				return repaired.bytes;
			}
		}
		byte[] complete = merge(properties.omitting(Omitted.NONE), merged.tree, json, json).bytes;
		this.type.check(value, complete, 0, Purpose.STORE);
		return complete;
	}

	private boolean readsAs(V value, Merged merged) {
		return this.type.compare(value, readOrNull(merged.bytes), Purpose.STORE) == null;
	}

	private @Nullable Object readOrNull(byte[] json) {
		try {
			return this.type.read(json, 0);
		}
		catch (JacksonException _) {
			return null;
		}
	}

	private Merged merge(UnknownProperties properties, JsonNode stored, byte[] known, byte[] json) {
		JsonNode changed = this.mapper.readTree(json);
		JsonNode merged = properties.merge(stored, this.mapper.readTree(known), changed);
		// A tree does not keep the form of every number, such as that of -0.0
		return new Merged(merged, merged.equals(changed) ? json : this.mapper.writeValueAsBytes(merged));
	}

	/**
	 * Return whether two JSON texts differ at most in the order of elements and
	 * properties.
	 */
	private boolean differInOrder(byte[] first, byte[] second) {
		return isPermutation(first, second)
				&& sorted(this.mapper.readTree(first)).equals(sorted(this.mapper.readTree(second)));
	}

	private static String sorted(JsonNode json) {
		if (json.isObject()) {
			return json.propertyStream()
				.map((property) -> StringNode.valueOf(property.getKey()) + ":" + sorted(property.getValue()))
				.sorted()
				.collect(Collectors.joining(",", "{", "}"));
		}
		return json.isArray() ? json.valueStream().map(JsonValueCodec::sorted).sorted().toList().toString()
				: json.toString();
	}

	/**
	 * Return whether two arrays have the same bytes in any order. This is a cheap filter
	 * before the exact comparison of reordered JSON.
	 */
	private static boolean isPermutation(byte[] first, byte[] second) {
		if (first.length != second.length) {
			return false;
		}
		// Compare the byte sums first, which rules out most changes cheaply
		int sum = 0;
		for (int i = 0; i < first.length; i++) {
			sum += first[i] - second[i];
		}
		if (sum != 0) {
			return false;
		}
		int[] counts = new int[1 << Byte.SIZE];
		for (int i = 0; i < first.length; i++) {
			counts[first[i] & 0xff]++;
			counts[second[i] & 0xff]--;
		}
		return Arrays.stream(counts).allMatch((count) -> count == 0);
	}

	private record Merged(JsonNode tree, byte[] bytes) {
	}

}
