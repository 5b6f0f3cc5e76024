package dev.viewstamped.internal.json.mapper;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import dev.viewstamped.internal.json.check.Discriminators;
import dev.viewstamped.internal.json.check.ForeignClasses;
import dev.viewstamped.internal.json.check.JsonCheck;
import dev.viewstamped.internal.json.check.UnstorableClasses;
import dev.viewstamped.internal.json.form.ConversionModule;
import dev.viewstamped.internal.spi.log.UserText;
import dev.viewstamped.internal.support.FrameworkClasses;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.JsonRecyclerPools;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.introspect.AccessorNamingStrategy;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.DefaultAccessorNamingStrategy;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Factory for the library's own Jackson mapper, which is configured for lossless round
 * trips of replicated values, commands, queries and results. The application's mapper is
 * not used, because it is tailored to web clients and may change. This mapper reads texts
 * and numbers of any length, writes enum constants by name, writes numbers and times with
 * full precision, and writes all fields of an object, whether or not they have getters.
 */
public final class ExactJson {

	/**
	 * The maximum nesting depth. Any thread with a normal stack size can read this depth,
	 * so one replica cannot write a value that is too deep for another. This limit must
	 * never be lowered.
	 */
	public static final int MAX_DEPTH = 500;

	private static final int MAX_MESSAGE_LENGTH = 2000;

	/** This module would give Kotlin's classes another form than they have without it. */
	private static final String KOTLIN_MODULE = "tools.jackson.module.kotlin.KotlinModule";

	static {
		// Every Jackson exception needs this class, so initialize it now. If that first
		// happened near a stack overflow and failed, the class would stay unusable for
		// the rest of the process
		Objects.requireNonNull(TokenStreamLocation.NA);
	}

	private ExactJson() {
	}

	public static JsonMapper mapper() {
		return mapper(new FrameworkClasses(List.of()));
	}

	/**
	 * Create a mapper that knows the application's packages.
	 */
	public static JsonMapper mapper(FrameworkClasses frameworks) {
		AtomicReference<JsonMapper> built = new AtomicReference<>();
		Supplier<JsonMapper> self = () -> Objects.requireNonNull(built.get());
		built.set(with(new ForeignClasses(frameworks, self, null), builder(List.of(self))).build());
		return self.get();
	}

	/**
	 * Create a mapper to which the application's customizers are applied.
	 */
	public static JsonMapper mapper(List<Consumer<JsonMapper.Builder>> customizers, FrameworkClasses frameworks) {
		AtomicReference<JsonMapper> built = new AtomicReference<>();
		Supplier<JsonMapper> self = () -> Objects.requireNonNull(built.get());
		Supplier<JsonMapper> uncustomized = SingletonSupplier.of(() -> mapper(frameworks))::obtain;
		// The state may be older than the customizers
		JsonMapper.Builder builder = builder(List.of(self, uncustomized));
		customizers.forEach((customizer) -> customizer.accept(builder));
		// An empty module of the same name replaces one that a customizer has added
		builder.addModule(new SimpleModule(KOTLIN_MODULE));
		built.set(new CustomizedMapper(with(new ForeignClasses(frameworks, self, uncustomized), builder)));
		return self.get();
	}

	public static JsonMapper mapper(List<Consumer<JsonMapper.Builder>> customizers) {
		return mapper(customizers, new FrameworkClasses(List.of()));
	}

	/** Add what {@code RoundTripCheck} needs to know about the mapper. */
	private static JsonMapper.Builder with(ForeignClasses foreign, JsonMapper.Builder builder) {
		Discriminators discriminators = new Discriminators();
		return builder.addModule(new SimpleModule("viewstamped-discriminators").setDeserializerModifier(discriminators))
			.defaultAttributes(builder.defaultAttributes()
				.withSharedAttribute(ForeignClasses.class, foreign)
				.withSharedAttribute(Discriminators.class, discriminators));
	}

	/**
	 * Return whether a mapper was built with the application's customizers. They can add
	 * Jackson modules that write any type differently, even from one call to the next, so
	 * optimizations that predict the JSON must then be disabled.
	 */
	public static boolean isCustomized(JsonMapper mapper) {
		return mapper instanceof CustomizedMapper;
	}

	private static JsonMapper.Builder builder(List<Supplier<JsonMapper>> writers) {
		SimpleModule module = new SimpleModule("viewstamped");
		module.addAbstractTypeMapping(Set.class, LinkedHashSet.class);
		module.setDeserializers(new EnumKeyedMaps());
		module.setDeserializerModifier(new EncapsulatedClasses());
		JsonFactory factory = JsonFactory.builder()
			.streamReadConstraints(StreamReadConstraints.builder()
				.maxNestingDepth(MAX_DEPTH)
				.maxNameLength(Integer.MAX_VALUE)
				.maxNumberLength(Integer.MAX_VALUE)
				.maxStringLength(Integer.MAX_VALUE)
				.build())
			.streamWriteConstraints(StreamWriteConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
			.enable(StreamReadFeature.USE_FAST_BIG_NUMBER_PARSER)
			.addDecorator((_, generator) -> new LimitedNumbers(generator))
			// Many hash collisions among the keys of a map must not cause a failure
			.disable(TokenStreamFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
			// Thread-local buffers are cheaper than a shared pool
			.recyclerPool(JsonRecyclerPools.threadLocalPool())
			.build();
		return JsonMapper.builder(factory)
			.addModule(module)
			.addModule(new ConversionModule())
			.addModule(StableText.module())
			.addModule(new SimpleModule("viewstamped-refusals").setDeserializerModifier(new UnstorableClasses()))
			.addModule(new ExactScalars(writers).toModule())
			.withCoercionConfig(String.class,
					(strings) -> strings.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
						.setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
						.setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
			.disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
			.defaultLocale(Locale.ROOT)
			.annotationIntrospector(new ExactAnnotations())
			.accessorNaming(new NoRecordGetters())
			.changeDefaultVisibility((checker) -> checker.withFieldVisibility(Visibility.ANY))
			.enable(MapperFeature.USE_GETTERS_AS_SETTERS, MapperFeature.REQUIRE_SETTERS_FOR_GETTERS,
					MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS)
			.disable(EnumFeature.READ_ENUMS_USING_TO_STRING, EnumFeature.WRITE_ENUMS_USING_TO_STRING)
			.enable(JsonNodeFeature.USE_BIG_DECIMAL_FOR_FLOATS)
			.disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
			.disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
					DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
			.enable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID)
			.disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE, DateTimeFeature.NORMALIZE_DESERIALIZED_ZONE_ID);
	}

	/**
	 * Return the path at which serialization or deserialization failed.
	 * @return the path, such as {@code items[3].price}
	 */
	public static String pathOf(JacksonException ex) {
		StringBuilder path = new StringBuilder();
		for (JacksonException.Reference step : ex.getPath()) {
			if (step.getPropertyName() == null) {
				path.append('[').append(step.getIndex()).append(']');
			}
			else {
				path.append(path.isEmpty() ? "" : ".").append(step.getPropertyName());
			}
		}
		return UserText.of(path);
	}

	/**
	 * Return the properties that lead to a failure, without the keys of maps, which are
	 * data.
	 */
	public static String propertyOf(JacksonException ex) {
		return ex.getPath()
			.stream()
			.filter((step) -> step.getPropertyName() != null && !(step.from() instanceof Map))
			.map(JacksonException.Reference::getPropertyName)
			.collect(Collectors.joining("."));
	}

	public static String describe(JacksonException ex) {
		String path = pathOf(ex);
		// Jackson quotes some values in full
		String message = StringUtils.truncate(ex.getOriginalMessage(), MAX_MESSAGE_LENGTH);
		return path.isEmpty() ? message : path + ": " + message;
	}

	/**
	 * Explain why a value cannot be serialized, and how to fix it.
	 */
	public static String explain(Throwable failure) {
		if (failure instanceof LimitedNumbers.TooManyDigitsException ex) {
			return describe(ex);
		}
		if (failure instanceof JacksonException ex && !(failure instanceof StreamConstraintsException)) {
			JavaType type = (ex instanceof InvalidDefinitionException definition) ? definition.getType() : null;
			String missingNames = (type != null) ? JsonCheck.missingNames(type.getRawClass()) : "";
			return "%s%s. %s".formatted(describe(ex), missingNames, JsonCheck.remedyFor(ex));
		}
		return "it contains itself or is nested more than %s levels deep. Refer to objects by their IDs"
			.formatted(MAX_DEPTH);
	}

	/**
	 * Makes Jackson serialize records from their fields, because an accessor may return a
	 * value that the constructor does not accept.
	 */
	private static final class NoRecordGetters extends DefaultAccessorNamingStrategy.Provider {

		private static final long serialVersionUID = 1L;

		@Override
		public AccessorNamingStrategy forRecord(MapperConfig<?> config, AnnotatedClass recordClass) {
			return new AccessorNamingStrategy.Base();
		}

	}

	private static final class CustomizedMapper extends JsonMapper {

		private static final long serialVersionUID = 1L;

		CustomizedMapper(JsonMapper.Builder builder) {
			super(builder);
		}

	}

}
