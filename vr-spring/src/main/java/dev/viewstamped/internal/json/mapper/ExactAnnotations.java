package dev.viewstamped.internal.json.mapper;

import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import com.fasterxml.jackson.annotation.JacksonAnnotation;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeInfo.As;
import com.fasterxml.jackson.annotation.JsonTypeInfo.Id;
import dev.viewstamped.internal.json.check.Discriminators;
import dev.viewstamped.internal.json.check.ForeignClasses;
import dev.viewstamped.internal.json.check.RoundTripCheck;
import dev.viewstamped.internal.json.check.SubtypeNames;
import dev.viewstamped.internal.json.form.ConvertedType;
import dev.viewstamped.internal.json.form.KotlinConstructors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.introspect.PotentialCreator;

import org.springframework.core.KotlinDetector;
import org.springframework.util.ReflectionUtils;

/**
 * Jackson annotation introspector that makes JSON round trips lossless, for
 * {@link ExactJson}. It supports classes without annotations wherever their mapping is
 * unambiguous, and ignores annotations that only serve to shorten the JSON.
 */
public final class ExactAnnotations extends JacksonAnnotationIntrospector {

	private static final long serialVersionUID = 1L;

	/** The default name of the property that identifies an object's class. */
	public static final String TYPE_PROPERTY = "@type";

	private static final JsonTypeInfo.Value SIMPLE_NAME = JsonTypeInfo.Value.construct(Id.SIMPLE_NAME, As.PROPERTY,
			TYPE_PROPERTY, null, false, null);

	/**
	 * Distinguish the permitted subclasses of a sealed type by their simple names. The
	 * platform's classes are exempt, because any of its releases may seal one.
	 */
	@Override
	public JsonTypeInfo.@Nullable Value findPolymorphicTypeInfo(MapperConfig<?> config, Annotated annotated) {
		JsonTypeInfo.Value declared = super.findPolymorphicTypeInfo(config, annotated);
		if (!(annotated instanceof AnnotatedClass base)) {
			return declared;
		}
		Class<?> type = annotated.getRawType();
		if (declared != null) {
			SubtypeNames.check(config, base, declared.getIdType());
			String name = declared.getPropertyName();
			return (declared.getInclusionType() == As.PROPERTY && name != null && Discriminators.isLikelyIn(type, name))
					? declared.withIdVisible(true) : declared;
		}
		// An enum is also sealed if one of its constants has a body
		if (!type.isSealed() || type.isEnum() || ForeignClasses.of(config).isPlatform(type)) {
			return null;
		}
		SubtypeNames.check(config, base, Id.SIMPLE_NAME);
		return SIMPLE_NAME;
	}

	/**
	 * Write a property that Kotlin has unboxed like its value class.
	 */
	@Override
	public @Nullable Object findSerializer(MapperConfig<?> config, Annotated annotated) {
		Object declared = super.findSerializer(config, annotated);
		ConvertedType unboxed = (declared == null) ? ConvertedType.ofUnboxed(config, annotated) : null;
		return (unboxed != null) ? unboxed.serializer() : declared;
	}

	/**
	 * Deserialize a singleton to its existing instance, because callers compare it by
	 * identity. Read a property that Kotlin has unboxed like its value class.
	 */
	@Override
	public @Nullable Object findDeserializer(MapperConfig<?> config, Annotated annotated) {
		Object declared = super.findDeserializer(config, annotated);
		if (declared != null) {
			return declared;
		}
		if (annotated instanceof AnnotatedClass) {
			return SingletonDeserializer.of(annotated.getRawType());
		}
		ConvertedType unboxed = ConvertedType.ofUnboxed(config, annotated);
		return (unboxed != null) ? unboxed.deserializer() : null;
	}

	/**
	 * Always include every property, because an omitted empty list would be deserialized
	 * as {@code null}. The exception is a {@code null} {@link Optional} outside a record.
	 * It is omitted, because Jackson would read it back as {@code Optional.empty()}, and
	 * a class may distinguish the two ("leave unchanged" and "clear").
	 */
	@Override
	public JsonInclude.Value findPropertyInclusion(MapperConfig<?> config, Annotated annotated) {
		boolean mayBeAbsent = annotated instanceof AnnotatedMember member && member.getRawType() == Optional.class
				&& !member.getDeclaringClass().isRecord();
		return mayBeAbsent ? JsonInclude.Value.empty().withValueInclusion(JsonInclude.Include.NON_NULL)
				: JsonInclude.Value.empty();
	}

	/**
	 * Write a {@link ZonedDateTime} with the pattern that reads it. Without this shape,
	 * Jackson would write its ISO form.
	 */
	@Override
	public JsonFormat.@Nullable Value findFormat(MapperConfig<?> config, Annotated annotated) {
		JsonFormat.Value declared = super.findFormat(config, annotated);
		return (declared != null && declared.hasPattern() && !declared.hasShape()
				&& annotated.getRawType() == ZonedDateTime.class) ? declared.withShape(JsonFormat.Shape.STRING)
						: declared;
	}

	/**
	 * Ignore access restrictions. A write-only property such as a password is still part
	 * of the object's state.
	 */
	@Override
	public JsonProperty.@Nullable Access findPropertyAccess(MapperConfig<?> config, Annotated annotated) {
		return null;
	}

	/**
	 * Override {@code @JsonIgnoreProperties} where it would lose data. A property with
	 * {@code allowGetters} or {@code allowSetters} is both written and read.
	 * {@code ignoreUnknown} is turned off, so that Jackson reports unknown properties and
	 * {@link UnknownProperties} can preserve them. A field that holds the type ID is not
	 * written, because the type ID is.
	 */
	@Override
	public JsonIgnoreProperties.Value findPropertyIgnoralByName(MapperConfig<?> config, Annotated annotated) {
		JsonIgnoreProperties.Value declared = super.findPropertyIgnoralByName(config, annotated).withoutIgnoreUnknown();
		JsonIgnoreProperties.Value ignored = (declared.getAllowGetters() || declared.getAllowSetters())
				? JsonIgnoreProperties.Value.empty() : declared;
		String typeId = (annotated instanceof AnnotatedClass && config instanceof SerializationConfig)
				? Discriminators.nameIn(config, annotated) : null;
		return (typeId != null) ? ignored.withOverrides(JsonIgnoreProperties.Value.forIgnoredProperties(typeId))
				: ignored;
	}

	/**
	 * Use a class's only constructor as its creator and match properties by parameter
	 * name, even if the constructor has a single parameter or is not public. If there are
	 * several constructors, use the longest one whose parameters are all named after
	 * fields.
	 */
	@Override
	public @Nullable PotentialCreator findPreferredCreator(MapperConfig<?> config, AnnotatedClass type,
			List<PotentialCreator> constructors, List<PotentialCreator> factories,
			Optional<PotentialCreator> withoutParameters) {
		if (withoutParameters.isPresent()
				&& constructors.stream().noneMatch(ExactAnnotations::dependsOnKotlinVersion)) {
			return null;
		}
		if (constructors.size() == 1 && withoutParameters.isEmpty()) {
			PotentialCreator only = constructors.getFirst().introspectParamNames(config);
			return only.hasNameOrInjectForAllParams(config) ? only : null;
		}
		if (type.getRawType().isRecord() || RoundTripCheck.isJdkClass(type.getRawType())
				|| isWrittenAsValue(config, type)) {
			return null;
		}
		List<PotentialCreator> longestFirst = constructors.stream()
			.filter((constructor) -> takesFields(constructor.introspectParamNames(config), type))
			.sorted(Comparator.comparingInt(PotentialCreator::paramCount).reversed())
			.toList();
		boolean ambiguous = longestFirst.size() > 1
				&& longestFirst.get(0).paramCount() == longestFirst.get(1).paramCount();
		return (longestFirst.isEmpty() || ambiguous) ? null : longestFirst.getFirst();
	}

	/**
	 * Return whether a constructor must be preferred to one without parameters. If it
	 * takes a value class, only newer Kotlin compilers add that other constructor. If its
	 * parameters are annotated, only they copy the annotations to the fields.
	 */
	private static boolean dependsOnKotlinVersion(PotentialCreator creator) {
		Constructor<?> constructor = (Constructor<?>) creator.creator().getMember();
		return KotlinDetector.isKotlinType(constructor.getDeclaringClass())
				&& (KotlinConstructors.facadeOf(constructor) != null || Stream.of(constructor.getParameterAnnotations())
					.flatMap(Stream::of)
					.anyMatch(
							(annotation) -> annotation.annotationType().isAnnotationPresent(JacksonAnnotation.class)));
	}

	/**
	 * Also find the annotations that Kotlin puts only on a synthetic constructor, as it
	 * does for {@code @param:JsonProperty} beside a parameter of a value class.
	 */
	@Override
	protected <A extends Annotation> @Nullable A _findAnnotation(Annotated annotated, Class<A> type) {
		A found = super._findAnnotation(annotated, type);
		Field field = (found == null) ? ConvertedType.kotlinFieldOf(annotated) : null;
		return (field != null) ? KotlinConstructors.findAnnotation(field, type) : found;
	}

	private boolean isWrittenAsValue(MapperConfig<?> config, AnnotatedClass type) {
		return findSerializer(config, type) != null || Stream.of(type.fields(), type.memberMethods())
			.flatMap((members) -> StreamSupport.stream(members.spliterator(), false))
			.anyMatch((member) -> Boolean.TRUE.equals(hasAsValue(config, member)));
	}

	private static boolean takesFields(PotentialCreator constructor, AnnotatedClass type) {
		return IntStream.range(0, constructor.paramCount())
			.mapToObj(constructor::implicitNameSimple)
			.allMatch((name) -> name != null && ReflectionUtils.findField(type.getRawType(), name) != null);
	}

}
