package dev.viewstamped.internal.map.key;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.viewstamped.internal.json.mapper.ExactJson;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.Assert;

/**
 * The stored names of enum constants. A constant has the same name in a key as in the
 * JSON of a value, so one {@code @JsonProperty} preserves both when it is renamed.
 */
public final class EnumNames {

	private static final JsonMapper PLAIN = ExactJson.mapper();

	private EnumNames() {
	}

	/**
	 * Return the stored name of a constant, which JSON mapper customizers do not affect.
	 */
	public static String of(Enum<?> constant) {
		return of(constant, PLAIN);
	}

	private static String of(Enum<?> constant, JsonMapper mapper) {
		JsonNode json = mapper.valueToTree(constant);
		return json.isContainer() ? constant.name() : json.asString();
	}

	/**
	 * Return the format of an enum's keys.
	 * @throws IllegalArgumentException if two constants have the same stored name
	 */
	static KeyScalar<Enum<?>> format(Class<?> type) {
		List<String> names = new ArrayList<>();
		Map<String, Enum<?>> constants = new HashMap<>();
		for (Enum<?> constant : (Enum<?>[]) type.getEnumConstants()) {
			String name = of(constant);
			names.add(name);
			Enum<?> other = constants.put(name, constant);
			Assert.isNull(other, () -> "%s and %s of %s have the same stored name '%s'. Change one with @JsonProperty"
				.formatted(other, constant, type.getName(), name));
		}
		return new KeyScalar<>((value, out) -> out.writeString(names.get(value.ordinal())), (in) -> {
			String name = in.readString();
			Enum<?> constant = constants.get(name);
			if (constant == null) {
				throw new EnumConstantNotPresentException(type.asSubclass(Enum.class), name);
			}
			return constant;
		});
	}

	/**
	 * Check that each enum constant in a key type has the same name in JSON values as in
	 * keys, and no {@code @JsonAlias}. Keys ignore aliases, so after a rename with an
	 * alias, values would stay readable but lookups would miss the old keys.
	 * @param values the mapper for the values
	 * @throws IllegalArgumentException if a constant has a second name
	 */
	public static void checkAgreement(Class<?> declared, JsonMapper values) {
		Class<?> keyType = UnderlyingKeys.typeOf(declared);
		if (keyType.isRecord()) {
			Stream.of(keyType.getRecordComponents()).forEach((part) -> checkAgreement(part.getType(), values));
		}
		else if (keyType.isEnum()) {
			Enum<?>[] constants = (Enum<?>[]) keyType.getEnumConstants();
			String[][] aliases = new String[constants.length][];
			DeserializationConfig config = values.deserializationConfig();
			config.getAnnotationIntrospector()
				.findEnumAliases(config,
						config.classIntrospectorInstance().introspectClassAnnotations(values.constructType(keyType)),
						constants, aliases);
			Stream.of(constants).forEach((constant) -> check(constant, aliases[constant.ordinal()], values));
		}
	}

	private static void check(Enum<?> constant, String @Nullable [] aliases, JsonMapper values) {
		String subject = constant.getDeclaringClass().getName() + "." + constant.name();
		String name = of(constant);
		String inValues = of(constant, values);
		Assert.isTrue(name.equals(inValues),
				() -> ("A VrJsonMapperCustomizer writes %s as '%s', but it does not apply to keys and indexes, which "
						+ "have '%s'. Name the constant with @JsonProperty in the enum itself, or use a string instead")
					.formatted(subject, inValues, name));
		for (String alias : (aliases != null) ? aliases : new String[0]) {
			// Allow the constant's Java name as an alias. If it differs from the stored
			// name, no key contains it, so no lookup can miss an entry
			Assert.isTrue(name.equals(alias) || constant.name().equals(alias),
					() -> ("%s has the alias '%s', but keys and indexes find a constant under one name only. If entries "
							+ "were stored with that name, replace the alias with @JsonProperty(\"%2$s\"). "
							+ "Otherwise remove it, or use a string instead")
						.formatted(subject, alias));
		}
	}

}
