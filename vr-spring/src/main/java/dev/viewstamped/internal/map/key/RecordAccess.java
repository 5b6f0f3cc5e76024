package dev.viewstamped.internal.map.key;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * Reads and constructs records of one class through method handles, at a fraction of the
 * cost of reflection.
 */
final class RecordAccess {

	/** The canonical constructor, adapted to take all components as an array. */
	private final MethodHandle constructor;

	/** Each getter takes a record and returns one component. */
	private final MethodHandle[] getters;

	RecordAccess(Class<?> type) throws ReflectiveOperationException {
		RecordComponent[] components = type.getRecordComponents();
		Constructor<?> canonical = type
			.getDeclaredConstructor(Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
		canonical.setAccessible(true);
		this.constructor = MethodHandles.lookup()
			.unreflectConstructor(canonical)
			.asFixedArity()
			.asSpreader(Object[].class, components.length)
			.asType(MethodType.methodType(Object.class, Object[].class));
		this.getters = new MethodHandle[components.length];
		for (int i = 0; i < components.length; i++) {
			Field field = field(components[i]);
			field.setAccessible(true);
			this.getters[i] = MethodHandles.lookup()
				.unreflectGetter(field)
				.asType(MethodType.methodType(Object.class, Object.class));
		}
	}

	/**
	 * Return the field of a component. The accessor is not used, because it may return a
	 * value that the constructor does not accept.
	 */
	static Field field(RecordComponent component) {
		try {
			return component.getDeclaringRecord().getDeclaredField(component.getName());
		}
		catch (NoSuchFieldException ex) {
			throw new IllegalStateException(ex);
		}
	}

	Object create(@Nullable Object[] components) throws Exception {
		try {
			return (Object) this.constructor.invokeExact(components);
		}
		catch (Exception | Error ex) {
			throw ex;
		}
		catch (Throwable ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Nullable Object get(Object value, int index) {
		try {
			return (Object) this.getters[index].invokeExact(value);
		}
		catch (Throwable ex) {
			throw new IllegalStateException("Failed to read a field of a record", ex);
		}
	}

}
