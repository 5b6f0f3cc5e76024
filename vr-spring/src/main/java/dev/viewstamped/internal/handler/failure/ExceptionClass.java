package dev.viewstamped.internal.handler.failure;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.security.Principal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.viewstamped.internal.json.form.Unboxed;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Takes exceptions of one class apart into their message and fields, and builds them
 * again without running a constructor of that class.
 */
final class ExceptionClass {

	private final Class<?> type;

	private final Map<String, SentField> fields = new LinkedHashMap<>();

	private final boolean computesMessage;

	private final AllowedExceptions allowed;

	private final SingletonSupplier<Constructor<?>> constructor = SingletonSupplier.of(this::messageConstructor);

	/**
	 * Find the fields of an exception class that can be sent.
	 * @throws RuntimeException if a field is not accessible, as in some JDK exceptions
	 */
	ExceptionClass(Class<?> type, JsonMapper mapper, AllowedExceptions allowed) {
		this.type = type;
		this.allowed = allowed;
		this.computesMessage = ClassUtils.getMethod(type, "getMessage").getDeclaringClass() != Throwable.class;
		addFields(type, mapper);
	}

	/**
	 * Collect the fields to send. They are identified by name alone, so that a later
	 * release can move a field to a superclass.
	 */
	private void addFields(Class<?> declaring, JsonMapper mapper) {
		if (declaring == Throwable.class) {
			return;
		}
		addFields(declaring.getSuperclass(), mapper);
		for (Field field : declaring.getDeclaredFields()) {
			if (isSent(field)) {
				field.setAccessible(true);
				String name = field.getName();
				while (this.fields.containsKey(name)) {
					// A superclass has a field with the same name, so make this name
					// unique
					name += "'";
				}
				this.fields.put(name, new SentField(field, codecOf(field, mapper)));
			}
		}
	}

	private static boolean isSent(Field field) {
		return !Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers())
				&& !field.isSynthetic() && !field.isAnnotationPresent(JsonIgnore.class)
				&& !Throwable.class.isAssignableFrom(field.getType())
				&& !Principal.class.isAssignableFrom(field.getType());
	}

	private FieldCodec codecOf(Field field, JsonMapper mapper) {
		Unboxed unboxed = Unboxed.in(field);
		if (unboxed != null) {
			FieldCodec boxed = FieldCodec.of(mapper, unboxed.type());
			return new FieldCodec(boxed.writer().compose(unboxed.valueClass()::box),
					boxed.reader().andThen(unboxed::unbox));
		}
		FieldCodec codec = HttpError.WEB_PRESENT ? WebErrors.codecOf(field.getType()) : null;
		if (codec == null && Denial.SECURITY_PRESENT) {
			codec = SecurityErrors.codecOf(field.getType());
		}
		return (codec != null) ? codec
				: FieldCodec.of(mapper, field.getGenericType()).withEnumsOf(field.getType(), this.allowed);
	}

	boolean computesMessage() {
		return this.computesMessage;
	}

	/**
	 * Return the message that was passed to the constructor of {@link Throwable}. An
	 * override of {@code getMessage()} is bypassed, because it also applies to the
	 * rebuilt exception.
	 */
	static @Nullable String storedMessage(Throwable exception) {
		Class<?> outermost = null;
		for (Class<?> type = exception.getClass(); !type.getName().startsWith("java."); type = type.getSuperclass()) {
			outermost = type;
		}
		if (outermost == null
				|| !outermost.getModule().isOpen(outermost.getPackageName(), ExceptionClass.class.getModule())
				|| ClassUtils.getMethod(exception.getClass(), "getMessage").getDeclaringClass() == Throwable.class) {
			return exception.getMessage();
		}
		try {
			return (String) MethodHandles.privateLookupIn(outermost, MethodHandles.lookup())
				.findSpecial(outermost.getSuperclass(), "getMessage", MethodType.methodType(String.class), outermost)
				.invoke(exception);
		}
		catch (Throwable ex) {
			throw new IllegalArgumentException("its message cannot be read", ex);
		}
	}

	/**
	 * Serialize the fields that are not {@code null}.
	 * @param exception an instance of this class or of a subclass
	 * @param omitted receives the reason for each field that is left out
	 */
	Map<String, byte[]> writeFields(Throwable exception, Consumer<String> omitted) {
		Map<String, byte[]> values = new LinkedHashMap<>();
		this.fields.forEach((name, sent) -> {
			Object value = ReflectionUtils.getField(sent.field(), exception);
			try {
				if (value != null && !(value instanceof Throwable) && !(value instanceof Principal)) {
					values.put(name, sent.codec().writer().apply(value));
				}
			}
			catch (RuntimeException | StackOverflowError ex) {
				omitted.accept("its field '%s' cannot be written as JSON (%s)".formatted(name, ex.getMessage()));
			}
		});
		return values;
	}

	/**
	 * Build an exception with the stack trace of the calling thread. Fields without a
	 * value keep the default of their type, and values without a field are ignored.
	 * @param omitted receives the reason for each value that cannot be read
	 */
	@SuppressWarnings("ReturnValueIgnored") // The call only has to succeed
	Exception build(@Nullable String message, Map<String, byte[]> values, Consumer<String> omitted)
			throws ReflectiveOperationException {
		Exception exception = (Exception) this.constructor.obtain().newInstance(message);
		// Record the stack trace again, without the reflection frames
		exception.fillInStackTrace();
		for (Map.Entry<String, byte[]> value : values.entrySet()) {
			SentField sent = this.fields.get(value.getKey());
			try {
				if (sent != null) {
					sent.field().set(exception, sent.codec().reader().apply(value.getValue()));
				}
			}
			catch (RuntimeException ex) {
				omitted.accept("its field '%s' cannot be read (%s)".formatted(value.getKey(), ex.getMessage()));
			}
		}
		try {
			exception.getMessage();
		}
		catch (RuntimeException _) {
			fillMissingFields(exception);
		}
		return exception;
	}

	/**
	 * Put placeholders into null fields, for a {@code getMessage()} that reads them.
	 */
	private void fillMissingFields(Exception exception) throws IllegalAccessException {
		for (SentField sent : this.fields.values()) {
			Class<?> declared = sent.field().getType();
			if (sent.field().get(exception) == null) {
				sent.field()
					.set(exception, declared.isArray() ? Array.newInstance(declared.componentType(), 0) : Stream
						.of("…", new ArrayList<>(), new LinkedHashSet<>(), new LinkedHashMap<>(), Optional.empty())
						.filter(declared::isInstance)
						.findFirst()
						.orElse(null));
			}
		}
	}

	/**
	 * Return a constructor that allocates this class but runs only
	 * {@link Throwable#Throwable(String)}. The JDK offers this to serialization
	 * libraries. Objenesis uses it too, but runs no constructor at all, which leaves no
	 * way to set the message or the stack trace.
	 */
	private Constructor<?> messageConstructor() {
		try {
			Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
			return (Constructor<?>) factory.getMethod("newConstructorForSerialization", Class.class, Constructor.class)
				.invoke(factory.getMethod("getReflectionFactory").invoke(null), this.type,
						Throwable.class.getConstructor(String.class));
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException("The Java runtime lacks the module jdk.unsupported", ex);
		}
	}

	private record SentField(Field field, FieldCodec codec) {
	}

}
