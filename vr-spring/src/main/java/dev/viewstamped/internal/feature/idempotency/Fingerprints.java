package dev.viewstamped.internal.feature.idempotency;

import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.viewstamped.internal.json.JsonArguments;
import dev.viewstamped.internal.json.JsonType;
import dev.viewstamped.internal.json.PayloadCodec;
import dev.viewstamped.internal.json.check.ForeignClasses;
import dev.viewstamped.internal.json.check.RoundTripCheck;
import dev.viewstamped.internal.json.form.Conversion;
import dev.viewstamped.internal.json.form.Unboxed;
import dev.viewstamped.internal.map.key.EnumNames;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.ClassIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.type.TypeFactory;

import org.springframework.util.Assert;
import org.springframework.util.ReflectionUtils;

/**
 * Computes fingerprints that tell whether two calls have the same arguments. It hashes
 * the decoded objects field by field, as {@link RoundTripCheck} compares them, because a
 * custom serializer may write different JSON for equal objects. Fields that are
 * {@code null} are ignored, and so is the order of fields, sets and maps, unless the
 * declared type is a {@code LinkedHashSet} or {@code LinkedHashMap}.
 * <p>
 * A fingerprint must still match after a release renames a property or enum constant. The
 * digest therefore covers a numeric <em>label</em> instead of each name, and is followed
 * by a table that maps each name and JSON alias to its label. A release that compares a
 * call with the fingerprint looks up its own names and aliases in that table, so one name
 * in common is enough.
 * <p>
 * Fingerprints are stored, so the format must never change.
 */
final class Fingerprints {

	/** How often a traversal may revisit objects, which bounds the work for a graph. */
	private static final int MAX_REVISITS = 100_000;

	private static final JavaType UNKNOWN = TypeFactory.unknownType();

	private static final byte[] NULL = {};

	private final JsonMapper plainMapper;

	private final JsonMapper applicationMapper;

	private final Map<JavaType, List<Property>> properties = new ConcurrentHashMap<>();

	private final Map<Enum<?>, List<String>> constants = new ConcurrentHashMap<>();

	/**
	 * Create an instance.
	 * @param plainMapper a mapper without the application's Jackson modules
	 * @param applicationMapper the mapper that decodes the arguments
	 */
	Fingerprints(JsonMapper plainMapper, JsonMapper applicationMapper) {
		this.plainMapper = plainMapper;
		this.applicationMapper = applicationMapper;
	}

	/**
	 * Return the fingerprint of a message.
	 * @param message the command object, or the arguments as an {@code Object[]}
	 */
	byte[] of(PayloadCodec codec, Object message) {
		Traversal traversal = new Traversal(Map.of());
		byte[] digest = traversal.digest(codec, message);
		ByteBuffer fingerprint = ByteBuffer.allocate(digest.length + traversal.labels.size() * 2 * Integer.BYTES);
		fingerprint.put(digest);
		traversal.labels.forEach((name, label) -> fingerprint.putInt(name).putInt(label));
		return fingerprint.array();
	}

	/**
	 * Return whether a message equals the one from which this or another release has
	 * computed a fingerprint.
	 */
	boolean matches(byte[] fingerprint, PayloadCodec codec, Object message) {
		Map<Integer, Integer> labels = new HashMap<>();
		for (ByteBuffer table = ByteBuffer.wrap(fingerprint).position(Digests.BYTES); table.hasRemaining();) {
			labels.put(table.getInt(), table.getInt());
		}
		return Arrays.equals(new Traversal(labels).digest(codec, message), Arrays.copyOf(fingerprint, Digests.BYTES));
	}

	private List<Property> findProperties(JavaType type) {
		List<Field> fields = RoundTripCheck.fieldsOf(type.getRawClass());
		Map<String, List<String>> names = fields.isEmpty() ? Map.of() : findJsonNames(type);
		return fields.stream().map((field) -> {
			Unboxed unboxed = Unboxed.in(field);
			return new Property(field, unboxed, names.getOrDefault(field.getName(), List.of(field.getName())),
					this.applicationMapper.getTypeFactory()
						.resolveMemberType((unboxed != null) ? unboxed.type() : field.getGenericType(),
								type.findSuperType(field.getDeclaringClass()).getBindings()));
		}).toList();
	}

	/**
	 * Return the JSON name and the aliases for each Java name.
	 */
	private Map<String, List<String>> findJsonNames(JavaType type) {
		DeserializationConfig config = this.applicationMapper.deserializationConfig();
		ClassIntrospector introspector = config.classIntrospectorInstance();
		Map<String, List<String>> found = new HashMap<>();
		for (BeanPropertyDefinition property : introspector
			.introspectForDeserialization(type, introspector.introspectClassAnnotations(type))
			.findProperties()) {
			// Some versions of Jackson list an unwrapped constructor parameter a second
			// time, under a placeholder that is not a name in the JSON.
			if (property.getName().startsWith("@JsonUnwrapped")) {
				continue;
			}
			List<String> names = new ArrayList<>(List.of(property.getName()));
			AnnotatedMember member = property.getPrimaryMember();
			List<PropertyName> aliases = (member != null)
					? config.getAnnotationIntrospector().findPropertyAliases(config, member) : null;
			if (aliases != null) {
				aliases.forEach((alias) -> names.add(alias.getSimpleName()));
			}
			found.put(property.getInternalName(), names);
		}
		return found;
	}

	private static List<String> findNames(Enum<?> constant) {
		Field field = Objects.requireNonNull(ReflectionUtils.findField(constant.getDeclaringClass(), constant.name()));
		JsonAlias alias = field.getAnnotation(JsonAlias.class);
		return Stream
			.concat(Stream.of(EnumNames.of(constant)), (alias != null) ? Stream.of(alias.value()) : Stream.empty())
			.toList();
	}

	private static String nameOfSubtype(Class<?> subtype, Class<?> declared) {
		JsonTypeName explicit = subtype.getAnnotation(JsonTypeName.class);
		if (explicit != null && !explicit.value().isEmpty()) {
			return explicit.value();
		}
		return declared.isSealed() ? subtype.getSimpleName() : subtype.getName();
	}

	/**
	 * Serialize a value that cannot be hashed field by field, such as an {@code Instant}.
	 * The application's mapper is used only if the plain mapper fails or writes a JSON
	 * object.
	 */
	private byte[] jsonOf(Object value) {
		try {
			byte[] json = this.plainMapper.writeValueAsBytes(value);
			return (json[0] != '{') ? json : this.applicationMapper.writeValueAsBytes(value);
		}
		catch (JacksonException _) {
			return this.applicationMapper.writeValueAsBytes(value);
		}
	}

	/**
	 * Return the JSON of an object whose fields do not count, unless its serializer
	 * writes other bytes each time.
	 */
	private byte @Nullable [] trustedJsonOf(Object value, JavaType declared) {
		if (!ForeignClasses.of(this.applicationMapper).isTrusted(value.getClass())) {
			return null;
		}
		ObjectWriter writer = this.applicationMapper.writerFor(declared);
		byte[] json = writer.writeValueAsBytes(value);
		return Arrays.equals(json, writer.writeValueAsBytes(value)) ? json : null;
	}

	private static JavaType orUnknown(@Nullable JavaType type) {
		return (type != null) ? type : UNKNOWN;
	}

	private record Property(Field field, @Nullable Unboxed unboxed, List<String> names, JavaType type) {

		@Nullable Object valueIn(Object owner) {
			Object value = ReflectionUtils.getField(this.field, owner);
			return (this.unboxed != null) ? this.unboxed.box(value) : value;
		}

	}

	/**
	 * One pass over a call's arguments, which reduces each value to canonical bytes for
	 * hashing: a type tag, followed by the value itself or by the digest of its parts.
	 * The {@code place} parameters identify the property that contains the value.
	 */
	private final class Traversal {

		private static final int LEFT = -1;

		private final Digests digests = new Digests();

		private final Map<Integer, Integer> earlierLabels;

		private final Map<Integer, Integer> labels = new TreeMap<>();

		/**
		 * The nesting depth of each object that is being traversed, to detect cycles. An
		 * object whose traversal has finished maps to {@link #LEFT}.
		 */
		private final IdentityHashMap<Object, Integer> depths = new IdentityHashMap<>();

		private int depth;

		private int revisits;

		Traversal(Map<Integer, Integer> earlierLabels) {
			this.earlierLabels = earlierLabels;
		}

		byte[] digest(PayloadCodec codec, Object message) {
			if (!(codec instanceof JsonArguments arguments)) {
				return this.digests.of(List.of(form(message, ((JsonType) codec).type(), 0)));
			}
			List<byte[]> parts = new ArrayList<>();
			List<JsonArguments.Parameter> parameters = arguments.parameters();
			for (int i = 0; i < parameters.size(); i++) {
				JsonArguments.Parameter parameter = parameters.get(i);
				addProperty(parts, Stream.concat(Stream.of(parameter.name()), parameter.aliases().stream()).toList(),
						nullIfEmpty(parameter.box(((@Nullable Object[]) message)[i])),
						parameter.declaredType(Fingerprints.this.applicationMapper), 0);
			}
			return this.digests.of(List.of(unordered('o', parts)));
		}

		private byte[] form(@Nullable Object value, JavaType declared, int place) {
			if (value == null || nullIfEmpty(value) == null) {
				return NULL;
			}
			if (value instanceof String || value instanceof UUID) {
				return tagged('s', Digests.bytesOf(value.toString()));
			}
			if (value instanceof Integer || value instanceof Long || value instanceof Boolean) {
				return tagged('v', value.toString().getBytes(StandardCharsets.US_ASCII));
			}
			if (value instanceof Enum<?> constant) {
				return tagged('e', Digests.bytesOf(
						label(Fingerprints.this.constants.computeIfAbsent(constant, Fingerprints::findNames), place)));
			}
			Conversion conversion = Conversion.find(value.getClass());
			if (conversion != null) {
				return converted(value, conversion, declared, place);
			}
			JavaType content = orUnknown(declared.getContentType());
			return switch (value) {
				case Optional<?> optional -> form(optional.orElse(null), content, place);
				case AtomicReference<?> reference -> form(reference.get(), content, place);
				case Map<?, ?> map -> {
					List<byte[]> entries = entries(map.entrySet(), orUnknown(declared.getKeyType()), content, place);
					yield declared.isTypeOrSubTypeOf(LinkedHashMap.class) ? ordered('m', entries)
							: unordered('m', entries);
				}
				case Map.Entry<?, ?> entry ->
					ordered('l', elements(Arrays.asList(entry.getKey(), entry.getValue()), UNKNOWN, place));
				case Set<?> set when !declared.isTypeOrSubTypeOf(LinkedHashSet.class) ->
					unordered('u', elements(set, content, place));
				case Collection<?> collection -> ordered('l', elements(collection, content, place));
				case Object[] array -> ordered('l', elements(Arrays.asList(array), content, place));
				case JsonNode node when node.isObject() ->
					unordered('m', entries(node.properties(), UNKNOWN, UNKNOWN, place));
				case JsonNode node when node.isContainer() -> ordered('l', elements(node, UNKNOWN, place));
				default -> single(value, declared, place);
			};
		}

		private byte[] single(Object value, JavaType declared, int place) {
			Class<?> type = value.getClass();
			if (RoundTripCheck.isJdkClass(type) || value instanceof JsonNode) {
				return tagged('v', jsonOf(value));
			}
			byte[] trusted = trustedJsonOf(value, declared);
			if (trusted != null) {
				// As a tree, so that the order of a hash table's keys does not count
				return form(Fingerprints.this.plainMapper.readTree(trusted), UNKNOWN, place);
			}
			if (declared.hasRawClass(type)) {
				return object(value, declared, place);
			}
			return ordered('t', List.of(Digests.bytesOf(nameOfSubtype(type, declared.getRawClass())),
					object(value, Fingerprints.this.applicationMapper.constructType(type), place)));
		}

		private byte[] converted(Object value, Conversion conversion, JavaType declared, int place) {
			JsonMapper mapper = Fingerprints.this.applicationMapper;
			boolean exact = Conversion.find(declared.getRawClass()) != null;
			byte[] stored = form(conversion.toStored().apply(value), conversion
				.storedType(exact ? declared : mapper.constructType(value.getClass()), mapper.getTypeFactory()), place);
			return exact ? stored : ordered('t',
					List.of(Digests.bytesOf(nameOfSubtype(value.getClass(), declared.getRawClass())), stored));
		}

		private byte[] object(Object value, JavaType type, int place) {
			List<Property> all = Fingerprints.this.properties.computeIfAbsent(type, Fingerprints.this::findProperties);
			if (all.isEmpty()) {
				return type.isRecordType() ? unordered('o', new ArrayList<>()) : tagged('v', jsonOf(value));
			}
			Integer known = this.depths.get(value);
			if (known != null && known != LEFT) {
				return tagged('r', Digests.bytesOf(known));
			}
			Assert.isTrue(known == null || ++this.revisits <= MAX_REVISITS,
					"The arguments refer to the same objects too often to be compared. Refer to objects by their IDs");
			this.depths.put(value, this.depth++);
			List<byte[]> parts = new ArrayList<>();
			for (Property property : all) {
				Object part = property.valueIn(value);
				// In a record, treat an empty Optional like an absent property
				addProperty(parts, property.names(), type.isRecordType() ? nullIfEmpty(part) : part, property.type(),
						place);
			}
			this.depth--;
			this.depths.put(value, LEFT);
			return unordered('o', parts);
		}

		private void addProperty(List<byte[]> parts, List<String> names, @Nullable Object value, JavaType type,
				int place) {
			if (value != null) {
				int label = label(names, place);
				parts.add(this.digests.of(List.of(Digests.bytesOf(label), form(value, type, label))));
			}
		}

		private List<byte[]> entries(Set<? extends Map.Entry<?, ?>> entries, JavaType keys, JavaType values,
				int place) {
			List<byte[]> parts = new ArrayList<>();
			for (Map.Entry<?, ?> entry : entries) {
				parts.add(this.digests
					.of(List.of(form(entry.getKey(), keys, place), form(entry.getValue(), values, place))));
			}
			return parts;
		}

		private List<byte[]> elements(Iterable<?> elements, JavaType type, int place) {
			List<byte[]> parts = new ArrayList<>();
			for (Object element : elements) {
				parts.add(form(element, type, place));
			}
			return parts;
		}

		/**
		 * Return the number that stands for a property or enum constant in the digest,
		 * and record it under each of the names. When comparing with a stored
		 * fingerprint, reuse the number that it has for any of these names.
		 * @param names the name, followed by the aliases
		 */
		private int label(List<String> names, int place) {
			List<Integer> hashes = names.stream()
				.map((name) -> ByteBuffer.wrap(this.digests.of(List.of(Digests.bytesOf(place), Digests.bytesOf(name))))
					.getInt())
				.toList();
			int label = hashes.stream()
				.map(this.earlierLabels::get)
				.filter(Objects::nonNull)
				.findFirst()
				.orElse(hashes.getFirst());
			// If one property's name is also another property's alias, the name wins
			hashes.forEach((hash) -> this.labels.putIfAbsent(hash, label));
			this.labels.put(hashes.getFirst(), label);
			return label;
		}

		private byte[] unordered(char tag, List<byte[]> parts) {
			parts.sort(Arrays::compare);
			return ordered(tag, parts);
		}

		private byte[] ordered(char tag, List<byte[]> parts) {
			return tagged(tag, this.digests.of(parts));
		}

		private static byte[] tagged(char tag, byte[] content) {
			return ByteBuffer.allocate(1 + content.length).put((byte) tag).put(content).array();
		}

		private static @Nullable Object nullIfEmpty(@Nullable Object value) {
			return (value != null && Objects.equals(JsonArguments.EMPTY.get(value.getClass()), value)) ? null : value;
		}

	}

}
