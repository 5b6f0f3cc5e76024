package dev.viewstamped.internal.json.mapper;

import java.lang.invoke.MethodHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import java.util.regex.Pattern;

import dev.viewstamped.internal.json.check.CollectionTraits;
import dev.viewstamped.internal.json.check.RoundTripCheck;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.introspect.AnnotatedField;

import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Deserializes a collection or map into the same kind of container that the field's
 * initializer creates. This preserves what the JSON does not capture, such as a
 * comparator, a capacity, or views of the collection. A non-empty initial collection may
 * be a shared constant, so it is cloned if possible.
 */
public final class InitializedCollection extends SettableBeanProperty.Delegating {

	private static final ClassValue<Boolean> IMMUTABLE = new ClassValue<>() {

		@Override
		protected Boolean computeValue(Class<?> type) {
			return type.getName()
				.matches(".*(Immutable|Unmodifiable|\\.builders\\.|[$.]Empty|\\$Singleton|Arrays\\$).*");
		}

	};

	private static final Pattern VIEW_OF_MAP = Pattern.compile("^java\\..*Map\\$(Linked|\\d+Seq)?(KeySet|Values)$");

	private final Field field;

	InitializedCollection(SettableBeanProperty delegate, Field field) {
		super(delegate);
		ReflectionUtils.makeAccessible(field);
		this.field = field;
	}

	@Override
	protected SettableBeanProperty withDelegate(SettableBeanProperty other) {
		return new InitializedCollection(other, this.field);
	}

	@Override
	public boolean isMerging() {
		return true;
	}

	@Override
	public void deserializeAndSet(JsonParser parser, DeserializationContext context, Object instance) {
		Object initial = ReflectionUtils.getField(this.field, instance);
		if (initial == null || parser.hasToken(JsonToken.VALUE_NULL)) {
			this.delegate.deserializeAndSet(parser, context, instance);
		}
		else if (!isFinalField()) {
			this.delegate.deserializeAndSet(parser, context, instance);
			restoreBehaviour(initial, instance);
		}
		else if (isView(initial, instance)) {
			parser.skipChildren();
		}
		else {
			fill(initial, parser, context, instance);
		}
	}

	/**
	 * Variant of {@link #deserializeAndSet} for a {@code DirectCodec}.
	 * @param read the deserialized collection
	 * @param setter sets the property
	 * @return {@code false} if nothing was set, so the caller must set the property
	 * @throws NotDirectException if a final field does not start with an empty collection
	 * of its own
	 */
	@SuppressWarnings("unchecked")
	public boolean set(Object instance, @Nullable Object read, MethodHandle setter) throws Throwable {
		Object initial = this.field.get(instance);
		if (initial == null || read == null) {
			return false;
		}
		if (!isFinalField()) {
			setter.invokeExact(instance, read);
			restoreBehaviour(initial, instance);
			return true;
		}
		NotDirectException
			.require(elementsOf(initial).isEmpty() && !IMMUTABLE.get(initial.getClass()) && !isView(initial, instance));
		// Add elements one at a time as Jackson does, because a subclass may override add
		// or put but not the bulk methods
		if (initial instanceof Map<?, ?> map) {
			((Map<?, ?>) read).forEach(((Map<Object, Object>) map)::put);
		}
		else {
			((Collection<?>) read).forEach(((Collection<Object>) initial)::add);
		}
		return true;
	}

	/**
	 * Return whether the elements are added to the collection that the field already has.
	 */
	public boolean isFinalField() {
		return Modifier.isFinal(this.field.getModifiers()) && getMember() instanceof AnnotatedField;
	}

	private void fill(Object initial, JsonParser parser, DeserializationContext context, Object instance) {
		Object target = IMMUTABLE.get(initial.getClass()) ? null : targetFor(initial);
		if (target == null) {
			this.delegate.deserializeAndSet(parser, context, instance);
			return;
		}
		Object read = getValueDeserializer().deserialize(parser, context, target);
		// Keep the initial collection if possible, because another field may refer to it
		if (RoundTripCheck.compare(initial, read, RoundTripCheck.Purpose.DIRTY_CHECK, context.getConfig()) != null) {
			ReflectionUtils.setField(this.field, instance, read);
		}
	}

	private static boolean isView(Object initial, Object instance) {
		Object wrapped = CollectionTraits.wrappedBy(initial);
		if (wrapped != null) {
			return isFieldOf(instance, wrapped);
		}
		if (Modifier.isPublic(initial.getClass().getModifiers()) && !initial.getClass().isMemberClass()) {
			return false;
		}
		return VIEW_OF_MAP.matcher(initial.getClass().getName()).matches()
				|| (initial instanceof SequencedCollection<?> elements && isFieldOf(instance, elements.reversed()))
				|| (initial instanceof SequencedMap<?, ?> map && isFieldOf(instance, map.reversed()));
	}

	private static boolean isFieldOf(Object instance, Object container) {
		return RoundTripCheck.fieldsOf(instance.getClass())
			.stream()
			.anyMatch((field) -> ReflectionUtils.getField(field, instance) == container);
	}

	/**
	 * Return the empty collection to fill, or {@code null} if a new one must be created.
	 */
	private static @Nullable Object targetFor(Object initial) {
		if (elementsOf(initial).isEmpty()) {
			return initial;
		}
		Object clone = emptyClone(initial);
		if (clone != null || CollectionTraits.of(initial).isPlain()) {
			return clone;
		}
		elementsOf(initial).clear();
		return initial;
	}

	/**
	 * Convert a deserialized collection to the kind that the field's initializer creates,
	 * such as a sorted set. Skip this if it would change the elements or their order,
	 * because the application may have assigned another kind to the field.
	 */
	@SuppressWarnings("unchecked")
	private void restoreBehaviour(Object initial, Object instance) {
		Object read = ReflectionUtils.getField(this.field, instance);
		if (read == null || read == initial || !(initial instanceof Cloneable)
				|| CollectionTraits.of(initial).isPlain()) {
			return;
		}
		Object converted = emptyClone(initial);
		if (converted == null) {
			return;
		}
		try {
			if (converted instanceof Map<?, ?> map) {
				((Map<Object, Object>) map).putAll((Map<?, ?>) read);
			}
			else {
				((Collection<Object>) converted).addAll((Collection<?>) read);
			}
		}
		catch (ClassCastException | NullPointerException _) {
			return;
		}
		List<?> elements = new ArrayList<>(elementsOf(converted));
		boolean orderIsKnown = !CollectionTraits.of(read).isNaturalOrder();
		if (orderIsKnown ? elements.equals(new ArrayList<>(elementsOf(read)))
				: elements.size() == elementsOf(read).size()) {
			ReflectionUtils.setField(this.field, instance, converted);
		}
	}

	private static @Nullable Object emptyClone(Object container) {
		Method method = ClassUtils.getMethodIfAvailable(container.getClass(), "clone");
		if (method == null || !(container instanceof Cloneable)) {
			return null;
		}
		Method accessible = ClassUtils.getPubliclyAccessibleMethodIfPossible(method, container.getClass());
		Object clone = accessible.trySetAccessible() ? ReflectionUtils.invokeMethod(accessible, container) : null;
		if (clone != null) {
			elementsOf(clone).clear();
		}
		return clone;
	}

	private static Collection<?> elementsOf(Object container) {
		return (container instanceof Map<?, ?> map) ? map.keySet() : (Collection<?>) container;
	}

}
