package dev.viewstamped.internal.json.mapper;

import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import com.fasterxml.jackson.annotation.JsonFormat;
import dev.viewstamped.internal.json.check.RoundTripCheck;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.deser.ContextualKeyDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.deser.jdk.EnumDeserializer;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.ext.jdk8.OptionalDoubleDeserializer;
import tools.jackson.databind.ext.jdk8.OptionalIntDeserializer;
import tools.jackson.databind.ext.jdk8.OptionalLongDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.ArrayType;
import tools.jackson.databind.type.LogicalType;
import tools.jackson.databind.type.ReferenceType;
import tools.jackson.databind.util.TokenBuffer;

/**
 * Makes Jackson's own deserializers of scalars refuse JSON that they would change. They
 * would read 19.99 as a {@code long}, a number as an {@code Instant}, or a date with its
 * time as a date. The rule is the same for all types: a value is read only if writing it
 * gives the same JSON again. Formats and deserializers that the application has declared
 * are left alone.
 */
final class ExactScalars extends ValueDeserializerModifier {

	private static final long serialVersionUID = 1L;

	private static final Set<LogicalType> SCALARS = EnumSet.of(LogicalType.Integer, LogicalType.Float,
			LogicalType.Boolean, LogicalType.DateTime, LogicalType.Enum, LogicalType.OtherScalar);

	private static final Set<Class<?>> OPTIONAL_NUMBERS = Set.of(OptionalInt.class, OptionalLong.class,
			OptionalDouble.class);

	/** The types of times pad the fraction of a second differently. */
	private static final Pattern FRACTION_PADDING = Pattern.compile("(?<=:\\d\\d)(?:\\.0+|(\\.\\d*[1-9])0+)(?!\\d)");

	private static final Pattern JSON_NUMBER = Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?(E[-+]?\\d{1,3})?");

	private static final Pattern SCIENTIFIC = Pattern.compile("-?\\d\\.\\d+E-?\\d{1,3}");

	private static final Pattern NO_CONSTANT_NAME = Pattern.compile("\\d*|\\s.*|.*\\s");

	private final transient List<Supplier<JsonMapper>> writers;

	/**
	 * Create the modifier.
	 * @param writers the mappers whose JSON may be stored
	 */
	ExactScalars(List<Supplier<JsonMapper>> writers) {
		this.writers = writers;
	}

	SimpleModule toModule() {
		// Jackson passes these deserializers to a modifier only if they are registered
		return new SimpleModule("viewstamped-scalars").setDeserializerModifier(this)
			.addDeserializer(OptionalInt.class, new OptionalIntDeserializer())
			.addDeserializer(OptionalLong.class, new OptionalLongDeserializer())
			.addDeserializer(OptionalDouble.class, new OptionalDoubleDeserializer());
	}

	@Override
	public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription.Supplier description,
			ValueDeserializer<?> deserializer) {
		Class<?> type = description.getBeanClass();
		// The JSON of a path depends on whether it is a directory on this machine
		boolean scalar = type != Number.class && type != Path.class
				&& (type.isPrimitive() || RoundTripCheck.isJdkClass(type))
				&& SCALARS.contains(deserializer.logicalType());
		return ((scalar || wrapsNumber(deserializer)) && isStandard(deserializer)) ? new Checked(deserializer, type)
				: deserializer;
	}

	/** Return whether a class, such as a typed ID, is created from a number only. */
	private static boolean wrapsNumber(ValueDeserializer<?> deserializer) {
		if (!(deserializer instanceof BeanDeserializerBase bean)) {
			return false;
		}
		ValueInstantiator creators = bean.getValueInstantiator();
		return (creators.canCreateFromInt() || creators.canCreateFromLong() || creators.canCreateFromDouble())
				&& !(creators.canCreateFromString() || creators.canCreateFromObjectWith()
						|| creators.canCreateUsingDefault() || creators.canCreateUsingDelegate());
	}

	@Override
	public ValueDeserializer<?> modifyEnumDeserializer(DeserializationConfig config, JavaType type,
			BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
		return (deserializer instanceof EnumDeserializer) ? new Checked(deserializer, type.getRawClass())
				: modifyDeserializer(config, description, deserializer);
	}

	@Override
	public ValueDeserializer<?> modifyArrayDeserializer(DeserializationConfig config, ArrayType type,
			BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
		return (type.getContentType().isPrimitive() && isStandard(deserializer))
				? new Checked(deserializer, type.getRawClass()) : deserializer;
	}

	@Override
	public ValueDeserializer<?> modifyReferenceDeserializer(DeserializationConfig config, ReferenceType type,
			BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
		return (OPTIONAL_NUMBERS.contains(type.getRawClass()) && isStandard(deserializer))
				? new Checked(deserializer, type.getRawClass()) : deserializer;
	}

	@Override
	public KeyDeserializer modifyKeyDeserializer(DeserializationConfig config, JavaType type,
			KeyDeserializer deserializer) {
		boolean converted = !type.getRawClass().isAssignableFrom(String.class)
				&& RoundTripCheck.isJdkClass(type.getRawClass());
		return (converted && isStandard(deserializer)) ? new CheckedKey(deserializer, type.getRawClass())
				: deserializer;
	}

	private static boolean isStandard(Object deserializer) {
		return deserializer.getClass().getName().startsWith("tools.jackson.databind.");
	}

	private static Format formatOf(DeserializationContext context, @Nullable BeanProperty property, Class<?> type) {
		if (property == null) {
			return Format.STANDARD;
		}
		JsonFormat.Value format = property.findPropertyFormat(context.getConfig(), type);
		// The pattern of a duration is the unit of a number
		if ((format.hasShape() && format.getShape() != JsonFormat.Shape.STRING)
				|| (format.hasPattern() && type == Duration.class)
				|| !format.getFeatures().equals(JsonFormat.Features.empty())
				|| property.getAnnotation(JsonSerialize.class) != null) {
			return Format.OWN;
		}
		if (format.hasPattern() || format.hasTimeZone()) {
			return Format.OWN_TEXT;
		}
		return format.hasShape() ? Format.QUOTED : Format.STANDARD;
	}

	private boolean isExact(@Nullable Object value, JsonToken token, String text) {
		if (value == null) {
			return false;
		}
		boolean quoted = token == JsonToken.VALUE_STRING;
		if (value instanceof Number || value instanceof Boolean) {
			if (!quoted && value.toString().equals(text)) {
				return true;
			}
		}
		else if (quoted && isSameText(value, value.toString(), text)) {
			return true;
		}
		return (!quoted && isPrintedByAnotherJdk(value, text))
				|| this.writers.stream().anyMatch((mapper) -> writesSameJson(mapper.get(), value, token, text));
	}

	private static boolean writesSameJson(JsonMapper mapper, Object value, JsonToken token, String text) {
		String json = mapper.writeValueAsString(value);
		JsonNode written = mapper.readTree(json);
		if (token == JsonToken.VALUE_STRING) {
			return written.isString() && isSameText(value, written.asString(), text);
		}
		if (token.isNumeric()) {
			return written.isNumber() && new BigDecimal(json).compareTo(new BigDecimal(text)) == 0;
		}
		return json.equals(text);
	}

	private static boolean isSameText(Object value, String written, String stored) {
		return written.equals(stored)
				// Another name of a constant is an alias that the application has
				// declared
				|| (value instanceof Enum && !NO_CONSTANT_NAME.matcher(stored).matches())
				// The offset of a zone changes with the JDK's rules
				|| (value instanceof ZonedDateTime && stored.endsWith("]"))
				|| FRACTION_PADDING.matcher(written)
					.replaceAll("$1")
					.equals(FRACTION_PADDING.matcher(stored).replaceAll("$1"));
	}

	/**
	 * Format 1 may have other last digits for some very large and small numbers, as the
	 * {@code toString} of Java 17 printed them.
	 */
	private static boolean isPrintedByAnotherJdk(Object value, String text) {
		if (!(value instanceof Double || value instanceof Float) || !SCIENTIFIC.matcher(text).matches()) {
			return false;
		}
		double number = ((Number) value).doubleValue();
		BigDecimal stored = new BigDecimal(text);
		return Double.isFinite(number) && new BigDecimal(number).subtract(stored).abs().compareTo(stored.ulp()) < 0;
	}

	private static <T> T refuse(DeserializationContext context, Class<?> type) {
		return context.reportInputMismatch(type, "the JSON has another type, and reading it as %s would change it",
				type.getSimpleName());
	}

	/** What the application has declared about the JSON of a property. */
	private enum Format {

		STANDARD,

		/** A number may be in a string. */
		QUOTED,

		/** Any string that the declared pattern accepts is read. */
		OWN_TEXT,

		/** Anything that the declared format accepts is read. */
		OWN

	}

	private final class Checked extends DelegatingDeserializer {

		private final Class<?> type;

		private final Format format;

		Checked(ValueDeserializer<?> standard, Class<?> type) {
			this(standard, type, Format.STANDARD);
		}

		private Checked(ValueDeserializer<?> standard, Class<?> type, Format format) {
			super(standard);
			this.type = type;
			this.format = format;
		}

		@Override
		protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> standard) {
			return new Checked(standard, this.type, this.format);
		}

		@Override
		public ValueDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property) {
			ValueDeserializer<?> standard = super.createContextual(context, property).getDelegatee();
			Format declared = formatOf(context, property, this.type);
			return (declared == Format.OWN) ? standard : new Checked(standard, this.type, declared);
		}

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) {
			JsonToken token = parser.currentToken();
			if (token == JsonToken.START_ARRAY && this.type.isArray()) {
				return readArray(context.bufferAsCopyOfValue(parser), context);
			}
			String text = parser.getString();
			Object value = super.deserialize(parser, context);
			boolean exact = token.isStructStart() ? isWrittenAsStructure(value)
					: token == JsonToken.VALUE_EMBEDDED_OBJECT || accepts(value, token, text);
			return exact ? value : refuse(context, this.type);
		}

		private boolean accepts(@Nullable Object value, JsonToken token, String text) {
			boolean declared = token == JsonToken.VALUE_STRING && value != null
					&& (this.format == Format.OWN_TEXT || (this.format == Format.QUOTED && isPrintedAs(value, text)));
			// Jackson refuses an overflow, so a typed ID need not be written to compare
			// it
			boolean wrappedInteger = token == JsonToken.VALUE_NUMBER_INT
					&& getDelegatee() instanceof BeanDeserializerBase bean
					&& !bean.getValueInstantiator().canCreateFromDouble();
			return declared || wrappedInteger || isExact(value, token, text);
		}

		private boolean isPrintedAs(Object value, String text) {
			return value.toString().equals(text)
					|| (JSON_NUMBER.matcher(text).matches() && isExact(value, JsonToken.VALUE_NUMBER_FLOAT, text));
		}

		/** Jackson would read a list of three numbers as a date. */
		private boolean isWrittenAsStructure(@Nullable Object value) {
			return ExactScalars.this.writers.stream()
				.anyMatch((mapper) -> mapper.get().<JsonNode>valueToTree(value).isContainer());
		}

		private Object readArray(TokenBuffer buffer, DeserializationContext context) {
			Object array = super.deserialize(buffer.asParserOnFirstToken(context), context);
			JsonParser elements = buffer.asParserOnFirstToken(context);
			for (int i = 0; elements.nextToken() != JsonToken.END_ARRAY; i++) {
				if (i == Array.getLength(array)
						|| !accepts(Array.get(array, i), elements.currentToken(), elements.getString())) {
					return refuse(context, this.type);
				}
			}
			return array;
		}

		/** A stored {@code null} is not zero, unlike a property that is absent. */
		@Override
		public @Nullable Object getNullValue(DeserializationContext context) {
			return this.type.isPrimitive() ? refuse(context, this.type) : super.getNullValue(context);
		}

		@Override
		public @Nullable Object getAbsentValue(DeserializationContext context) {
			return getDelegatee().getAbsentValue(context);
		}

	}

	private final class CheckedKey extends KeyDeserializer implements ContextualKeyDeserializer {

		private final KeyDeserializer standard;

		private final Class<?> type;

		CheckedKey(KeyDeserializer standard, Class<?> type) {
			this.standard = standard;
			this.type = type;
		}

		@Override
		public KeyDeserializer createContextual(DeserializationContext context, @Nullable BeanProperty property) {
			return (formatOf(context, property, this.type) == Format.STANDARD) ? this : this.standard;
		}

		@Override
		public Object deserializeKey(String text, DeserializationContext context) {
			Object key = this.standard.deserializeKey(text, context);
			boolean exact = key != null && (isSameText(key, key.toString(), text) || isPrintedByAnotherJdk(key, text)
					|| ExactScalars.this.writers.stream()
						.anyMatch((mapper) -> mapper.get().<JsonNode>valueToTree(Map.of(key, 0)).has(text)));
			return exact ? key : refuse(context, this.type);
		}

	}

}
