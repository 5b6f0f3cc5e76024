package dev.viewstamped.internal.map.key;

import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.stream.Collectors;

import org.springframework.core.KotlinDetector;

/**
 * Order-preserving encoding of one key type, used as a building block of
 * {@link KeyCodec}. The encoding is self-delimiting, and its bytes sort in the same order
 * as the values.
 */
interface KeyFormat<T> {

	void write(T value, KeyOutput out);

	T read(KeyInput in);

	/**
	 * Return the format for a type, or for the underlying type of a value class.
	 * @param path the record components that lead from the key type to this type
	 * @throws IllegalArgumentException if the type is not supported; the message names
	 * the component and suggests a fix
	 */
	static KeyFormat<?> of(Class<?> declared, List<RecordComponent> path) {
		Class<?> type = UnderlyingKeys.typeOf(declared);
		KeyScalar<?> scalar = KeyScalar.of(type);
		if (scalar != null) {
			return scalar;
		}
		boolean recursive = path.stream().anyMatch((component) -> component.getDeclaringRecord() == type);
		if (type.isRecord() && !recursive) {
			return KeyRecord.of(type, path);
		}
		String reason = recursive ? "which contains itself" : "which is neither a record nor a supported scalar";
		String keys = "keys of " + type.getTypeName();
		if (!path.isEmpty()) {
			keys = "keys of %s: '%s' has the type %s".formatted(path.getFirst().getDeclaringRecord().getName(),
					path.stream().map(RecordComponent::getName).collect(Collectors.joining(".")), type.getTypeName());
		}
		throw new IllegalArgumentException(("A replicated map cannot have %s, %s. Use strings, numbers, booleans, "
				+ "UUID, Instant, LocalDate, LocalDateTime, YearMonth, enums, or records of these%s")
			.formatted(keys, reason, hintFor(type)));
	}

	private static String hintFor(Class<?> type) {
		if (type.getName().startsWith("kotlin.")) {
			return ". The classes that are named are those of the JDK";
		}
		return (KotlinDetector.isKotlinType(type) && !Modifier.isAbstract(type.getModifiers()))
				? ". Make it a data class with @JvmRecord" : "";
	}

}
