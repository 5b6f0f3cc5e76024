package dev.viewstamped.internal.service.json;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeInfo.As;
import com.fasterxml.jackson.annotation.JsonTypeInfo.Id;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.introspect.PotentialCreator;

import org.springframework.util.ReflectionUtils;

/**
 * Jackson annotation introspector that makes JSON round trips lossless, for
 * {@link ExactJson}. Makes classes without annotations work where there is only one thing
 * that they can mean, and does without those that are there to make JSON short.
 */
final class ExactAnnotations extends JacksonAnnotationIntrospector {

	private static final long serialVersionUID = 1L;

	/** The member that tells the class of an object, if no annotation names another. */
	static final String TYPE = "@type";

	private static final JsonTypeInfo.Value SIMPLE_NAME = JsonTypeInfo.Value.construct(Id.SIMPLE_NAME, As.PROPERTY,
			TYPE, null, false, null);

	/**
	 * A sealed type tells its permitted classes apart by their simple names.
	 */
	@Override
	public JsonTypeInfo.@Nullable Value findPolymorphicTypeInfo(MapperConfig<?> config, Annotated annotated) {
		JsonTypeInfo.Value declared = super.findPolymorphicTypeInfo(config, annotated);
		Class<?> type = annotated.getRawType();
		// An enum with a constant that has a body is sealed, too
		boolean sealed = annotated instanceof AnnotatedClass && type.isSealed() && !type.isEnum();
		return (declared == null && sealed) ? SIMPLE_NAME : declared;
	}

	/**
	 * Whoever compares a singleton with what was read expects the same object.
	 */
	@Override
	public @Nullable Object findDeserializer(MapperConfig<?> config, Annotated annotated) {
		Object declared = super.findDeserializer(config, annotated);
		return (declared == null && annotated instanceof AnnotatedClass)
				? SingletonDeserializer.of(annotated.getRawType()) : declared;
	}

	/**
	 * Everything is written: an empty list that is left out comes back as {@code null}.
	 */
	@Override
	public JsonInclude.Value findPropertyInclusion(MapperConfig<?> config, Annotated annotated) {
		return JsonInclude.Value.empty();
	}

	/**
	 * A password that web clients may only send is a part of the object like any other.
	 */
	@Override
	public JsonProperty.@Nullable Access findPropertyAccess(MapperConfig<?> config, Annotated annotated) {
		return null;
	}

	/**
	 * The same goes for members that are ignored in one direction. Unknown members are
	 * ignored anyway, but heard of: {@link UnknownProperties} keeps them.
	 */
	@Override
	public JsonIgnoreProperties.Value findPropertyIgnoralByName(MapperConfig<?> config, Annotated annotated) {
		JsonIgnoreProperties.Value declared = super.findPropertyIgnoralByName(config, annotated).withoutIgnoreUnknown();
		return (declared.getAllowGetters() || declared.getAllowSetters()) ? declared.withoutIgnored() : declared;
	}

	/**
	 * The only constructor of a class takes members by the names of its parameters, also
	 * if it is one parameter or the constructor is not public. Of several, the longest
	 * one whose parameters are all named after fields does.
	 */
	@Override
	public @Nullable PotentialCreator findPreferredCreator(MapperConfig<?> config, AnnotatedClass type,
			List<PotentialCreator> constructors, List<PotentialCreator> factories,
			Optional<PotentialCreator> withoutParameters) {
		if (withoutParameters.isPresent()) {
			return null;
		}
		if (constructors.size() == 1) {
			PotentialCreator only = constructors.get(0).introspectParamNames(config);
			return only.hasNameOrInjectForAllParams(config) ? only : null;
		}
		if (type.getRawType().isRecord() || RoundTripCheck.isOfPlatform(type.getRawType())
				|| isWrittenAsValue(config, type)) {
			return null;
		}
		List<PotentialCreator> longestFirst = constructors.stream()
			.filter((constructor) -> takesFields(constructor.introspectParamNames(config), type))
			.sorted(Comparator.comparingInt(PotentialCreator::paramCount).reversed())
			.toList();
		boolean ambiguous = longestFirst.size() > 1
				&& longestFirst.get(0).paramCount() == longestFirst.get(1).paramCount();
		return (longestFirst.isEmpty() || ambiguous) ? null : longestFirst.get(0);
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
