package dev.viewstamped.service;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.StdValueInstantiator;
import tools.jackson.databind.introspect.BeanPropertyDefinition;

import org.springframework.beans.BeanUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Restores classes that hide their state: final fields are set directly instead of
 * through their getters, and constructors receive {@link DeclaredDefaults}.
 */
final class EncapsulatedClasses extends ValueDeserializerModifier {

	private static final long serialVersionUID = 1L;

	/** Final fields that hold no data, such as locks and clocks, keep their values. */
	@Override
	public List<BeanPropertyDefinition> updateProperties(DeserializationConfig config,
			BeanDescription.Supplier description, List<BeanPropertyDefinition> properties) {
		List<BeanPropertyDefinition> data = new ArrayList<>(properties);
		data.removeIf((property) -> property.hasField() && !property.hasConstructorParameter() && !property.hasSetter()
				&& !property.isExplicitlyIncluded() && Modifier.isFinal(property.getField().getModifiers())
				&& !holdsData(property));
		return data;
	}

	private static boolean holdsData(BeanPropertyDefinition property) {
		Class<?> type = property.getRawPrimaryType();
		return property.getPrimaryType().isContainerType() || BeanUtils.isSimpleValueType(type)
				|| (!ReadBack.isOfPlatform(type) && (type.isSealed() || !Modifier.isAbstract(type.getModifiers())));
	}

	@Override
	public BeanDeserializerBuilder updateBuilder(DeserializationConfig config, BeanDescription.Supplier description,
			BeanDeserializerBuilder builder) {
		if (description.getBeanClass().isRecord()) {
			return builder;
		}
		if (builder.getValueInstantiator() instanceof StdValueInstantiator standard
				&& standard.getClass() == StdValueInstantiator.class && standard.canCreateFromObjectWith()) {
			builder.setValueInstantiator(new DeclaredDefaults(standard));
		}
		List<SettableBeanProperty> properties = new ArrayList<>();
		builder.getProperties().forEachRemaining(properties::add);
		for (SettableBeanProperty property : properties) {
			if (!property.isCreatorProperty() && property.getMember() != null
					&& property.getMember().getMember() instanceof Field field && Modifier.isFinal(field.getModifiers())
					&& (property.getType().isCollectionLikeType() || property.getType().isMapLikeType())
					&& property.getManagedReferenceName() == null && !property.hasValueTypeDeserializer()) {
				ReflectionUtils.makeAccessible(field);
				builder.addOrReplaceProperty(new FinalCollection(property, field), true);
			}
		}
		return builder;
	}

	/**
	 * Fills the collection that the constructor created, which retains its comparator and
	 * any views of it. One that may be immutable or shared is replaced instead.
	 */
	private static final class FinalCollection extends SettableBeanProperty.Delegating {

		private static final ClassValue<Boolean> IMMUTABLE = new ClassValue<>() {

			@Override
			protected Boolean computeValue(Class<?> type) {
				return type.getName().matches(".*(Immutable|Unmodifiable|[$.]Empty|\\$Singleton|Arrays\\$).*");
			}

		};

		private final Field field;

		FinalCollection(SettableBeanProperty delegate, Field field) {
			super(delegate);
			this.field = field;
		}

		@Override
		protected SettableBeanProperty withDelegate(SettableBeanProperty other) {
			return new FinalCollection(other, this.field);
		}

		@Override
		public boolean isMerging() {
			return true;
		}

		@Override
		public void deserializeAndSet(JsonParser parser, DeserializationContext context, Object instance) {
			Object initial = ReflectionUtils.getField(this.field, instance);
			if (initial != null && !parser.hasToken(JsonToken.VALUE_NULL) && prepare(initial)) {
				getValueDeserializer().deserialize(parser, context, initial);
			}
			else {
				this.delegate.deserializeAndSet(parser, context, instance);
			}
		}

		private static boolean prepare(Object initial) {
			if (IMMUTABLE.get(initial.getClass())) {
				return false;
			}
			Collection<?> elements = (initial instanceof Map<?, ?> map) ? map.keySet() : (Collection<?>) initial;
			if (!elements.isEmpty() && !CollectionTraits.of(initial).behaviour().isEmpty()) {
				elements.clear();
			}
			return elements.isEmpty();
		}

	}

}
