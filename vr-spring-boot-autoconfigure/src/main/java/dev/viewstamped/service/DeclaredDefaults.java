package dev.viewstamped.service;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.bean.PropertyValueBuffer;
import tools.jackson.databind.deser.std.StdValueInstantiator;

import org.springframework.beans.BeanUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Passes the declared default for a constructor parameter that is absent from the JSON:
 * Kotlin's default argument, Lombok's {@code @Builder.Default}, or the value that the
 * no-args constructor gives to the field. Kotlin's defaults do not need Jackson's Kotlin
 * module, so the stored format does not depend on the class path.
 */
final class DeclaredDefaults extends StdValueInstantiator {

	private final Class<?> type;

	private final @Nullable Constructor<?> noArgs;

	/** Takes the arguments, bit masks of the absent ones, and a marker. */
	private final @Nullable Constructor<?> kotlinDefaults;

	DeclaredDefaults(StdValueInstantiator original) {
		super(original);
		this.type = original.getValueClass();
		Class<?>[] parameters = (original.getWithArgsCreator().getMember() instanceof Constructor<?> constructor)
				? constructor.getParameterTypes() : new Class<?>[0];
		Constructor<?> withoutArguments = null;
		Constructor<?> withMasks = null;
		for (Constructor<?> candidate : this.type.getDeclaredConstructors()) {
			Class<?>[] types = candidate.getParameterTypes();
			if (types.length == 0) {
				withoutArguments = candidate;
			}
			else if (candidate.isSynthetic() && types.length == parameters.length + masks(parameters.length) + 1
					&& types[types.length - 1].getName().equals("kotlin.jvm.internal.DefaultConstructorMarker")
					&& Arrays.equals(types, 0, parameters.length, parameters, 0, parameters.length)) {
				withMasks = candidate;
			}
		}
		this.noArgs = withoutArguments;
		this.kotlinDefaults = (parameters.length > 0) ? withMasks : null;
	}

	private static int masks(int parameters) {
		return (parameters + Integer.SIZE - 1) / Integer.SIZE;
	}

	@Override
	public ValueInstantiator createContextual(DeserializationContext context, BeanDescription.Supplier description) {
		return this;
	}

	@Override
	public Object createFromObjectWith(DeserializationContext context, SettableBeanProperty[] properties,
			PropertyValueBuffer buffer) {
		Object[] arguments = buffer.getParameters(context, properties);
		if (buffer.isComplete()) {
			return createFromObjectWith(context, arguments);
		}
		try {
			if (this.kotlinDefaults != null) {
				return createWithMasks(this.kotlinDefaults, properties, buffer, arguments);
			}
			fillIn(properties, buffer, arguments);
		}
		catch (ReflectiveOperationException ex) {
			return context.handleInstantiationProblem(this.type, null, (ex.getCause() != null) ? ex.getCause() : ex);
		}
		return createFromObjectWith(context, arguments);
	}

	private static Object createWithMasks(Constructor<?> constructor, SettableBeanProperty[] properties,
			PropertyValueBuffer buffer, Object[] arguments) throws ReflectiveOperationException {
		Object[] all = Arrays.copyOf(arguments, constructor.getParameterCount());
		Arrays.fill(all, arguments.length, all.length - 1, 0);
		for (int i = 0; i < properties.length; i++) {
			if (!buffer.hasParameter(properties[i])) {
				int mask = arguments.length + i / Integer.SIZE;
				all[mask] = (int) all[mask] | (1 << (i % Integer.SIZE));
			}
		}
		ReflectionUtils.makeAccessible(constructor);
		return constructor.newInstance(all);
	}

	private void fillIn(SettableBeanProperty[] properties, PropertyValueBuffer buffer, @Nullable Object[] arguments)
			throws ReflectiveOperationException {
		Object prototype = null;
		for (int i = 0; i < properties.length; i++) {
			Field field = buffer.hasParameter(properties[i]) ? null : fieldOf(properties[i], i);
			if (field == null) {
				continue;
			}
			Method lombokDefault = ReflectionUtils.findMethod(this.type, "$default$" + field.getName());
			if (lombokDefault != null) {
				ReflectionUtils.makeAccessible(lombokDefault);
				arguments[i] = lombokDefault.invoke(null);
			}
			else if (this.noArgs != null) {
				prototype = (prototype != null) ? prototype : BeanUtils.instantiateClass(this.noArgs);
				ReflectionUtils.makeAccessible(field);
				arguments[i] = field.get(prototype);
			}
		}
	}

	private @Nullable Field fieldOf(SettableBeanProperty property, int index) {
		String name = (getWithArgsCreator().getMember() instanceof Constructor<?> constructor
				&& constructor.getParameters()[index].isNamePresent()) ? constructor.getParameters()[index].getName()
						: property.getName();
		return ReflectionUtils.findField(this.type, name, getWithArgsCreator().getRawParameterType(index));
	}

}
