package dev.viewstamped.internal.json.mapper;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

import dev.viewstamped.internal.json.form.KotlinConstructors;
import dev.viewstamped.internal.json.form.ValueClass;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.bean.PropertyValueBuffer;
import tools.jackson.databind.deser.std.StdValueInstantiator;

import org.springframework.util.ReflectionUtils;

/**
 * Supplies the declared default for a constructor parameter that is absent from the JSON.
 * The default is a Kotlin default argument, a Lombok {@code @Builder.Default}, or the
 * value that a shorter constructor, usually the no-args one, assigns to the field. Kotlin
 * defaults work without Jackson's Kotlin module, so the stored format does not depend on
 * the class path.
 */
final class DeclaredDefaults extends StdValueInstantiator {

	private final Class<?> type;

	private final List<Parameter> parameters;

	/** The shortest other constructor whose parameters are a subset of this one's. */
	private final @Nullable Constructor<?> shorter;

	/**
	 * Kotlin's synthetic constructor, which takes the arguments, bit masks for the absent
	 * ones, and a marker.
	 */
	private final @Nullable Constructor<?> kotlinDefaults;

	DeclaredDefaults(StdValueInstantiator original) {
		super(original);
		this.type = original.getValueClass();
		this.parameters = List.of(((Executable) original.getWithArgsCreator().getMember()).getParameters());
		Constructor<?>[] constructors = this.type.getDeclaredConstructors();
		this.shorter = Arrays.stream(constructors)
			.filter((candidate) -> !candidate.isSynthetic() && candidate.getParameterCount() < this.parameters.size()
					&& Arrays.stream(candidate.getParameters()).allMatch((parameter) -> indexOf(parameter) >= 0))
			.min(Comparator.<Constructor<?>>comparingInt(Constructor::getParameterCount)
				.thenComparing(Constructor::toString))
			.orElse(null);
		this.kotlinDefaults = (original.getWithArgsCreator().getMember() instanceof Constructor<?> constructor)
				? KotlinConstructors.withDefaults(constructor) : null;
	}

	private int indexOf(Parameter other) {
		for (int i = 0; other.isNamePresent() && i < this.parameters.size(); i++) {
			Parameter parameter = this.parameters.get(i);
			if (parameter.getName().equals(other.getName()) && parameter.getType() == other.getType()) {
				return i;
			}
		}
		return -1;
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

	private Object createWithMasks(Constructor<?> constructor, SettableBeanProperty[] properties,
			PropertyValueBuffer buffer, Object[] arguments) throws ReflectiveOperationException {
		Class<?>[] types = constructor.getParameterTypes();
		Object[] all = Arrays.copyOf(arguments, types.length);
		Arrays.fill(all, arguments.length, all.length - 1, 0);
		for (int i = 0; i < properties.length; i++) {
			if (!buffer.hasParameter(properties[i])) {
				int mask = arguments.length + i / Integer.SIZE;
				all[mask] = (int) all[mask] | (1 << (i % Integer.SIZE));
			}
			else if (types[i] != this.parameters.get(i).getType()) {
				all[i] = Objects.requireNonNull(ValueClass.of(types[i])).box(all[i]);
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
			else if (this.shorter != null) {
				prototype = (prototype != null) ? prototype : createPrototype(this.shorter, arguments);
				ReflectionUtils.makeAccessible(field);
				arguments[i] = field.get(prototype);
			}
		}
	}

	private Object createPrototype(Constructor<?> constructor, @Nullable Object[] arguments)
			throws ReflectiveOperationException {
		ReflectionUtils.makeAccessible(constructor);
		return constructor.newInstance(
				Arrays.stream(constructor.getParameters()).map((parameter) -> arguments[indexOf(parameter)]).toArray());
	}

	private @Nullable Field fieldOf(SettableBeanProperty property, int index) {
		Parameter parameter = this.parameters.get(index);
		return ReflectionUtils.findField(this.type,
				parameter.isNamePresent() ? parameter.getName() : property.getName(), parameter.getType());
	}

}
