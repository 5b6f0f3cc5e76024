package dev.viewstamped.internal.json.direct;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

import dev.viewstamped.internal.json.check.RoundTripCheck;
import dev.viewstamped.internal.json.mapper.IgnoredNames;
import dev.viewstamped.internal.json.mapper.InitializedCollection;
import dev.viewstamped.internal.json.mapper.NotDirectException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.PropertyWriter;

/**
 * {@link DirectCodec} for a record or a class. It uses the same constructor, getters,
 * setters and fields as Jackson, in the same order.
 */
final class ObjectCodec implements DirectCodec {

	private static final MethodType GETTER = MethodType.methodType(Object.class, Object.class);

	private static final MethodType SETTER = MethodType.methodType(void.class, Object.class, Object.class);

	private static final MethodType CREATOR = MethodType.methodType(Object.class, Object[].class);

	private final Class<?> type;

	/** The constructor or factory method, adapted to take its arguments as an array. */
	private final MethodHandle creator;

	private final int arguments;

	/** The property with the class's {@link IgnoredNames}, if it has any. */
	private final byte @Nullable [] ignored;

	/** The properties, added after construction because the type may be recursive. */
	private Property[] properties = {};

	/**
	 * Whether the type is a record that Jackson serializes by reading exactly its fields,
	 * without calling accessors.
	 */
	private boolean transparent;

	ObjectCodec(Class<?> type, Executable creator) throws IllegalAccessException {
		this.type = type;
		this.arguments = creator.getParameterCount();
		this.creator = handle(creator, false).asSpreader(Object[].class, this.arguments).asType(CREATOR);
		this.ignored = IgnoredNames.of(type).isEmpty() ? null
				: "\"%s\":%s".formatted(IgnoredNames.PROPERTY, IgnoredNames.of(type)).getBytes(StandardCharsets.UTF_8);
	}

	/**
	 * Add the next property.
	 * @param written how Jackson writes it
	 * @param read how Jackson reads it
	 */
	void add(PropertyWriter written, SettableBeanProperty read, DirectCodec codec) throws Exception {
		NotDirectException.require(JsonStrings.unescapedBytes(written.getName()) != null);
		Member source = written.getMember().getMember();
		MethodHandle setter = read.isCreatorProperty() ? null
				: handle(read.getMember().getMember(), true).asType(SETTER);
		int index = this.properties.length;
		this.properties = Arrays.copyOf(this.properties, index + 1);
		this.properties[index] = new Property(('"' + written.getName() + "\":").getBytes(StandardCharsets.UTF_8), codec,
				read.getType().isPrimitive(),
				written instanceof BeanPropertyWriter writer && writer.willSuppressNulls(), source,
				handle(source, false).asType(GETTER), read.isCreatorProperty() ? read.getCreatorIndex() : -1, setter,
				(read instanceof InitializedCollection collection) ? collection : null);
	}

	void complete() throws NotDirectException {
		NotDirectException
			.require(Arrays.stream(this.properties).filter((each) -> each.setter == null).count() == this.arguments);
		this.transparent = this.type.isRecord() && Arrays.stream(this.properties)
			.map(Property::source)
			.collect(Collectors.toSet())
			.equals(Set.copyOf(RoundTripCheck.fieldsOf(this.type)));
	}

	private static MethodHandle handle(Member member, boolean setter) throws IllegalAccessException {
		((AccessibleObject) member).setAccessible(true);
		MethodHandles.Lookup lookup = MethodHandles.lookup();
		if (member instanceof Field field) {
			return setter ? lookup.unreflectSetter(field) : lookup.unreflectGetter(field);
		}
		return ((member instanceof Method method) ? lookup.unreflect(method)
				: lookup.unreflectConstructor((Constructor<?>) member))
			.asFixedArity();
	}

	@Override
	public Object write(Object value, JsonOutput out) throws Exception {
		out.open('{');
		Object read = writeProperties(value, out);
		out.close('}');
		return read;
	}

	Object writeProperties(Object value, JsonOutput out) throws Exception {
		NotDirectException.require(value.getClass() == this.type);
		@Nullable Object[] values = new @Nullable Object[this.properties.length];
		boolean immutable = this.transparent;
		for (int i = 0; i < values.length; i++) {
			Property property = this.properties[i];
			out.separate();
			out.writeRaw(property.label);
			Object part = property.get(value);
			NotDirectException.require(part != null || !property.omitsNull);
			values[i] = property.codec.writeNullable(part, out);
			immutable &= values[i] == part;
		}
		if (this.ignored != null && out.isEntry()) {
			out.separate();
			out.writeRaw(this.ignored);
		}
		Object read = create(values);
		return (immutable && retains(read, values)) ? value : read;
	}

	/**
	 * Return whether the constructor of a record has left its arguments unchanged.
	 */
	private boolean retains(Object created, @Nullable Object[] values) throws Exception {
		for (int i = 0; i < values.length; i++) {
			Object part = this.properties[i].get(created);
			if (part != values[i] && !(this.properties[i].primitive && Objects.equals(part, values[i]))) {
				return false;
			}
		}
		return true;
	}

	@Override
	public Object read(JsonInput in) throws Exception {
		in.open('{');
		Object read = readProperties(in);
		in.close('}');
		return read;
	}

	Object readProperties(JsonInput in) throws Exception {
		@Nullable Object[] values = new @Nullable Object[this.properties.length];
		for (int i = 0; i < values.length; i++) {
			Property property = this.properties[i];
			NotDirectException.require(in.separate() && in.take(property.label));
			values[i] = property.primitive ? property.codec.read(in) : property.codec.readNullable(in);
		}
		if (this.ignored != null && in.separate()) {
			NotDirectException.require(in.take(this.ignored));
		}
		// Check for further properties first, so the constructor never gets partial data
		in.expectClosing();
		return create(values);
	}

	private Object create(@Nullable Object[] values) throws Exception {
		@Nullable Object[] creatorArguments = new @Nullable Object[this.arguments];
		for (int i = 0; i < values.length; i++) {
			if (this.properties[i].setter == null) {
				creatorArguments[this.properties[i].argument] = values[i];
			}
		}
		try {
			Object created = (Object) this.creator.invokeExact(creatorArguments);
			for (int i = 0; this.arguments < values.length && i < values.length; i++) {
				this.properties[i].set(created, values[i]);
			}
			return Objects.requireNonNull(created);
		}
		catch (Throwable ex) {
			throw asException(ex);
		}
	}

	/**
	 * Wrap an error so that Jackson retries and reports it. JVM errors are rethrown.
	 */
	private static Exception asException(Throwable failure) {
		if (failure instanceof VirtualMachineError error) {
			throw error;
		}
		return (failure instanceof Exception ex) ? ex : new InvocationTargetException(failure);
	}

	/**
	 * A JSON property of the object, with the means to read and write it.
	 *
	 * @param label the name with its quotes and colon
	 * @param codec the codec for its values
	 * @param primitive whether its type is primitive
	 * @param omitsNull whether Jackson leaves it out if it is {@code null}
	 * @param source the field or getter from which it is written
	 * @param getter reads that member
	 * @param argument its index among the creator's arguments, or -1
	 * @param setter sets it, or {@code null} if it is an argument of the creator
	 * @param collection deserializes into the kind of collection that the field's
	 * initializer creates, or {@code null} for an ordinary property
	 */
	private record Property(byte[] label, DirectCodec codec, boolean primitive, boolean omitsNull, Member source,
			MethodHandle getter, int argument, @Nullable MethodHandle setter,
			@Nullable InitializedCollection collection) {

		@Nullable Object get(Object instance) throws Exception {
			try {
				return (Object) this.getter.invokeExact(instance);
			}
			catch (Throwable ex) {
				throw asException(ex);
			}
		}

		void set(Object instance, @Nullable Object value) throws Throwable {
			if (this.setter != null
					&& (this.collection == null || !this.collection.set(instance, value, this.setter))) {
				this.setter.invokeExact(instance, value);
			}
		}

	}

}
