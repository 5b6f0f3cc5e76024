package dev.viewstamped.internal.json.mapper;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

import dev.viewstamped.internal.json.check.RoundTripCheck;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.StdValueInstantiator;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.AnnotatedMethod;
import tools.jackson.databind.introspect.BeanPropertyDefinition;

import org.springframework.beans.BeanUtils;

/**
 * Deserializes classes that encapsulate their state. Final fields are set directly rather
 * than through their getters, collections are {@link InitializedCollection initialized}
 * the way the class initializes them, and constructors receive {@link DeclaredDefaults}.
 */
final class EncapsulatedClasses extends ValueDeserializerModifier {

	private static final long serialVersionUID = 1L;

	/**
	 * Exclude final fields that hold no data, such as locks and clocks, so that they keep
	 * their initial values.
	 */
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
		return property.getPrimaryType().isContainerType() || property.getPrimaryType().isReferenceType()
				|| BeanUtils.isSimpleValueType(type)
				|| (!RoundTripCheck.isJdkClass(type) && (type.isSealed() || !Modifier.isAbstract(type.getModifiers())));
	}

	@Override
	public BeanDeserializerBuilder updateBuilder(DeserializationConfig config, BeanDescription.Supplier description,
			BeanDeserializerBuilder builder) {
		builder.addIgnorable(IgnoredNames.PROPERTY);
		if (description.getBeanClass().isRecord()) {
			return builder;
		}
		if (builder.getValueInstantiator() instanceof StdValueInstantiator standard
				&& standard.getClass() == StdValueInstantiator.class && standard.canCreateFromObjectWith()) {
			builder.setValueInstantiator(new DeclaredDefaults(standard));
		}
		for (BeanPropertyDefinition definition : description.get().findProperties()) {
			SettableBeanProperty property = builder.findProperty(definition.getFullName());
			if (property != null && definition.hasField() && isSettableCollection(property)
					&& isCollection(definition.getField().getRawType())) {
				builder.addOrReplaceProperty(new InitializedCollection(property, definition.getField().getAnnotated()),
						true);
			}
		}
		return builder;
	}

	private static boolean isSettableCollection(SettableBeanProperty property) {
		boolean direct = property.getMember() instanceof AnnotatedField;
		boolean bySetter = property.getMember() instanceof AnnotatedMethod method && method.getParameterCount() == 1;
		return (direct || bySetter) && !property.isCreatorProperty() && isCollection(property.getType().getRawClass())
				&& property.getManagedReferenceName() == null && !property.hasValueTypeDeserializer();
	}

	private static boolean isCollection(Class<?> type) {
		return Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
	}

}
