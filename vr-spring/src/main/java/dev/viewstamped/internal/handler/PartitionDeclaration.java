package dev.viewstamped.internal.handler;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

import dev.viewstamped.PartitionKey;
import dev.viewstamped.UsesGlobalState;
import dev.viewstamped.internal.json.JsonArguments;
import dev.viewstamped.internal.map.Footprint;
import dev.viewstamped.internal.map.key.Partition;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;

import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.Assert;
import org.springframework.util.ReflectionUtils;

/**
 * The parameters or components that hold the {@link PartitionKey partition keys} of a
 * command or query.
 *
 * @param sources the annotated parameters and components, in the order of declaration
 * @param usesGlobalState whether the call is annotated with {@link UsesGlobalState}
 */
public record PartitionDeclaration(List<Source> sources, boolean usesGlobalState) {

	public boolean hasKeys() {
		return !this.sources.isEmpty();
	}

	/**
	 * Return the partitions that a call declares, and whether it uses the global state.
	 * @param name the name of the command or query
	 * @param message the command, the query, or the arguments of the method
	 * @throws IllegalArgumentException if the keys are not acceptable
	 */
	public Footprint footprintOf(String name, Object message) {
		if (!hasKeys()) {
			return Footprint.GLOBAL;
		}
		List<Partition> declared = new ArrayList<>(this.sources.size());
		for (Source source : this.sources) {
			source.addTo(declared, name, message);
		}
		if (declared.size() == 1) {
			return new Footprint(Set.of(declared.getFirst()), this.usesGlobalState);
		}
		Set<Partition> partitions = new LinkedHashSet<>(declared);
		Assert.isTrue(!partitions.isEmpty(),
				() -> "'%s' has no partition key, because '%s' is empty. Pass at least one key".formatted(name,
						this.sources.getFirst().name()));
		Assert.isTrue(partitions.size() <= PartitionKey.MAX_KEYS,
				() -> "'%s' has %s partition keys, but at most %s are allowed. Split it into several calls"
					.formatted(name, partitions.size(), PartitionKey.MAX_KEYS));
		return new Footprint(partitions, this.usesGlobalState);
	}

	/**
	 * Find the keys among the fields of a command or query class.
	 * @throws MisplacedKeyException if the annotation cannot work where it is
	 */
	static PartitionDeclaration in(Class<?> messageClass) {
		return new PartitionDeclaration(fieldsOf(messageClass, (message) -> message),
				AnnotatedElementUtils.hasAnnotation(messageClass, UsesGlobalState.class));
	}

	/**
	 * Find the keys among the parameters of a handler method and their fields.
	 * @throws MisplacedKeyException if the annotation cannot work where it is
	 */
	static PartitionDeclaration in(List<Method> declarations, List<JsonArguments.Parameter> parameters,
			boolean usesGlobalState) {
		List<Source> sources = new ArrayList<>();
		for (int i = 0; i < parameters.size(); i++) {
			int index = i;
			Function<Object, @Nullable Object> argument = (arguments) -> ((@Nullable Object[]) arguments)[index];
			JavaType type = parameters.get(index).type();
			if (KeyAnnotations.onParameter(declarations, index, PartitionKey.class).isEmpty()) {
				sources.addAll(fieldsOf(type.getRawClass(), argument));
			}
			else {
				sources.add(source(parameters.get(index).name(),
						(type.isCollectionLikeType() ? type.getContentType() : type).getRawClass(), argument));
			}
		}
		return new PartitionDeclaration(sources, usesGlobalState);
	}

	/**
	 * Check a handler method that takes a command or query object.
	 * @throws MisplacedKeyException if that parameter is annotated
	 */
	static void checkNoneOn(List<Method> declarations) {
		if (!KeyAnnotations.onParameter(declarations, 0, PartitionKey.class).isEmpty()) {
			throw new MisplacedKeyException("@PartitionKey is on a command or query, where its senders cannot see it",
					"Move the annotation to a component of that class");
		}
	}

	private static List<Source> fieldsOf(Class<?> owner, Function<Object, @Nullable Object> instance) {
		List<Source> sources = new ArrayList<>();
		KeyAnnotations.onFields(owner, PartitionKey.class).forEach((field, annotation) -> {
			KeyAnnotations.prepare(field, annotation);
			ResolvableType type = ResolvableType.forField(field, owner);
			boolean collection = Collection.class.isAssignableFrom(type.toClass());
			sources.add(source(field.getName(), (collection ? type.asCollection().getGeneric(0) : type).toClass(),
					instance.andThen((value) -> (value != null) ? ReflectionUtils.getField(field, value) : null)));
		});
		return sources;
	}

	private static Source source(String name, Class<?> keyType, Function<Object, @Nullable Object> accessor) {
		try {
			Partition.checkType(keyType);
			return new Source(name, accessor);
		}
		catch (IllegalArgumentException _) {
			throw new MisplacedKeyException(
					"the @PartitionKey '%s' has the type %s".formatted(name, keyType.getTypeName()),
					"Declare it as the key type of a partitioned map, as the type of that key's first component, "
							+ "or as a collection of these");
		}
	}

	/**
	 * An annotated parameter or component.
	 *
	 * @param name its name
	 * @param accessor reads its value from a message
	 */
	public record Source(String name, Function<Object, @Nullable Object> accessor) {

		private void addTo(List<Partition> partitions, String call, Object message) {
			Object value = this.accessor.apply(message);
			if (!(value instanceof Collection<?> keys)) {
				partitions.add(partitionOf(value, call));
				return;
			}
			int start = partitions.size();
			for (Object key : keys) {
				partitions.add(partitionOf(key, call));
			}
			if (keys instanceof Set) {
				// Sort, because a call's first partition is significant, and must not
				// depend on the iteration order of a set
				partitions.subList(start, partitions.size())
					.sort(Comparator.comparing(Partition::prefix, Arrays::compareUnsigned));
			}
		}

		private Partition partitionOf(@Nullable Object key, String call) {
			if (key == null) {
				throw new IllegalArgumentException(
						"The partition key '%s' of '%s' is or contains null. Pass a key".formatted(this.name, call));
			}
			return Partition.of(key);
		}

	}

}
