package dev.viewstamped.internal.map.key;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;
import org.springframework.util.StringUtils;

/**
 * Decodes a map's keys from their recorded {@link KeySchema}, without the application's
 * classes. A record becomes a map of its components, an enum constant its stored name,
 * and the one key of a replicated value {@code null}.
 */
public final class RecordedKeys {

	private static final Pattern TOKEN = Pattern.compile("[()]|[^(), ]+");

	private RecordedKeys() {
	}

	/**
	 * Return a function that decodes a stored key.
	 * @throws IllegalArgumentException if this release does not know the encoding
	 */
	public static Function<byte[], @Nullable Object> decoder(KeySchema schema, boolean partitioned) {
		if (schema.encoding().equals(KeySchema.VALUE.encoding())) {
			return (_) -> null;
		}
		if (schema.encoding().equals(KeySchema.PLAIN_STRING) && !partitioned) {
			return (stored) -> new String(stored, StandardCharsets.UTF_8);
		}
		Deque<String> tokens = new ArrayDeque<>(
				TOKEN.matcher(schema.encoding()).results().map(MatchResult::group).toList());
		int depth = (int) tokens.stream().takeWhile("("::equals).count();
		PartitionedKeys partitions = new PartitionedKeys(depth, Object.class);
		Function<KeyInput, ?> reader = reader(tokens, schema.components().iterator());
		return (stored) -> {
			byte[] ordered = partitioned ? partitions.toOrdered(stored, 0, stored.length) : stored;
			KeyInput in = new KeyInput(ordered, 0, ordered.length);
			Object key = reader.apply(in);
			Assert.isTrue(in.isAtEnd(), "A key is longer than its recorded type");
			return key;
		};
	}

	private static Function<KeyInput, ?> reader(Deque<String> tokens, Iterator<String> paths) {
		String token = tokens.remove();
		if (!token.equals("(")) {
			Function<KeyInput, ?> scalar = KeyScalar.readerOf(token.equals(KeySchema.PLAIN_STRING) ? "String" : token);
			Assert.notNull(scalar, () -> "The encoding '%s' is unknown".formatted(token));
			return scalar;
		}
		Map<String, Function<KeyInput, ?>> components = new LinkedHashMap<>();
		while (!tokens.element().equals(")")) {
			components.put(StringUtils.unqualify(paths.next()), reader(tokens, paths));
		}
		tokens.remove();
		return (in) -> {
			Map<String, @Nullable Object> key = new LinkedHashMap<>();
			components.forEach((name, component) -> key.put(name, (in.readByte() == 1) ? component.apply(in) : null));
			return key;
		};
	}

}
