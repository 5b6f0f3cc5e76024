package dev.viewstamped.internal.map.key;

import java.lang.reflect.RecordComponent;
import java.math.BigInteger;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.springframework.util.ClassUtils;

/**
 * Describes how the keys of a map are encoded. The state stores it, so that a release can
 * tell whether its key type would find the stored keys.
 *
 * @param type the key type, for messages
 * @param encoding is equal for all types that encode the same key to the same bytes
 * @param components the paths of the record components, in their order
 * @param constants for each scalar in the key, the stored names of its constants if it is
 * an enum
 */
public record KeySchema(String type, String encoding, List<String> components, List<List<String>> constants) {

	static final KeySchema VALUE = new KeySchema("the one key of a ReplicatedValue", "value", List.of(), List.of());

	static final String PLAIN_STRING = "UTF-8";

	private static final Set<Class<?>> INTEGERS = Set.of(Byte.class, Short.class, Integer.class, Long.class,
			BigInteger.class);

	static KeySchema of(Class<?> type) {
		// A string that is the whole key needs no terminator, unlike an enum or a
		// component
		return new KeySchema(describe(type), (type == String.class) ? PLAIN_STRING : encodingOf(type),
				paths("", type).toList(), constantsOf(type).toList());
	}

	/**
	 * Return whether keys of this schema find those that were stored with another. A
	 * component may get a new name, but not the former name of another one.
	 */
	public boolean finds(KeySchema stored) {
		return this.encoding.equals(stored.encoding) && this.components.stream()
			.filter(stored.components::contains)
			.allMatch((path) -> stored.components.indexOf(path) == this.components.indexOf(path));
	}

	public boolean hasEnum() {
		return this.constants.stream().anyMatch((names) -> !names.isEmpty());
	}

	/** Return the constants of a schema with the same encoding that this one lacks. */
	public List<String> missingConstants(KeySchema stored) {
		return enums()
			.flatMap((i) -> stored.constants.get(i).stream().filter((name) -> !this.constants.get(i).contains(name)))
			.toList();
	}

	/**
	 * Return whether keys that were stored with the same encoding may have a name that no
	 * constant has, because a constant is gone or an enum has replaced a string.
	 */
	public boolean mayLackConstantsOf(KeySchema stored) {
		return !missingConstants(stored).isEmpty() || enums().anyMatch((i) -> stored.constants.get(i).isEmpty());
	}

	/** Return the positions of the enums among the scalars. */
	private Stream<Integer> enums() {
		return IntStream.range(0, this.constants.size()).filter((i) -> !this.constants.get(i).isEmpty()).boxed();
	}

	private static Stream<List<String>> constantsOf(Class<?> type) {
		if (type.isRecord()) {
			return Stream.of(type.getRecordComponents()).flatMap((part) -> constantsOf(typeOf(part)));
		}
		return Stream
			.of(type.isEnum() ? Stream.of((Enum<?>[]) type.getEnumConstants()).map(EnumNames::of).toList() : List.of());
	}

	private static String describe(Class<?> type) {
		return type.getSimpleName()
				+ (type.isRecord() ? join(type, (part) -> describe(typeOf(part)) + " " + part.getName()) : "");
	}

	private static String encodingOf(Class<?> type) {
		if (type.isRecord()) {
			return join(type, (part) -> encodingOf(typeOf(part)));
		}
		Class<?> scalar = type.isEnum() ? String.class : ClassUtils.resolvePrimitiveIfNecessary(type);
		return INTEGERS.contains(scalar) ? "Integer" : scalar.getSimpleName();
	}

	private static Class<?> typeOf(RecordComponent part) {
		return part.getType().isPrimitive() ? part.getType() : UnderlyingKeys.typeOf(part.getType());
	}

	private static String join(Class<?> type, Function<RecordComponent, String> text) {
		return Stream.of(type.getRecordComponents()).map(text).collect(Collectors.joining(", ", "(", ")"));
	}

	private static Stream<String> paths(String prefix, Class<?> type) {
		if (!type.isRecord()) {
			return Stream.empty();
		}
		return Stream.of(type.getRecordComponents()).flatMap((part) -> {
			String path = prefix + part.getName();
			return Stream.concat(Stream.of(path), paths(path + ".", typeOf(part)));
		});
	}

}
