package dev.viewstamped.internal.spi;

import java.io.Externalizable;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputFilter.FilterInfo;
import java.io.ObjectInputFilter.Status;
import java.io.ObjectStreamClass;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.util.ByteBufferBackedInputStream;

import org.springframework.core.ConfigurableObjectInputStream;
import org.springframework.core.convert.support.GenericConversionService;
import org.springframework.core.serializer.DefaultSerializer;
import org.springframework.core.serializer.support.SerializationFailedException;
import org.springframework.util.Assert;
import org.springframework.util.ReflectionUtils;

/**
 * The serialization of session attributes and of the values of shared caches. In addition
 * to the JVM's filter, it bounds the memory that a stream can claim. Only the stack of
 * the calling thread limits how deeply objects are nested.
 */
public final class JavaSerialization extends GenericConversionService {

	private static final String TOO_DEEP = "Its objects are nested too deeply for the stack of this thread. "
			+ "Store IDs instead of objects that refer to each other, or increase the stack with -Xss";

	/** Limits the array elements in a stream, allowing for sparse hash tables. */
	private static final int MAX_ARRAY_ELEMENTS_PER_BYTE = 8;

	private static final int MIN_ARRAY_ELEMENTS = 1 << 16;

	/**
	 * Whether a class has custom serialization code, whose output may differ each time.
	 * The classes of the JDK and of Spring Security are trusted to be repeatable.
	 */
	private static final ClassValue<Boolean> RUNS_OWN_CODE = new ClassValue<>() {

		@Override
		protected Boolean computeValue(Class<?> type) {
			return !type.getName().startsWith("java.") && !type.getName().startsWith("org.springframework.security.")
					&& (Externalizable.class.isAssignableFrom(type)
							|| Stream.of(ReflectionUtils.getAllDeclaredMethods(type))
								.anyMatch((method) -> method.getName()
									.matches("readObject|writeObject|readResolve|writeReplace")));
		}

	};

	private final @Nullable ClassLoader classLoader;

	/** Caches classes, because loading one costs more than reading a small object. */
	private final Map<String, Class<?>> classes = new ConcurrentHashMap<>();

	public JavaSerialization(@Nullable ClassLoader classLoader) {
		this.classLoader = classLoader;
		addConverter(Object.class, byte[].class, this::write);
		addConverter(byte[].class, Object.class, (bytes) -> Objects.requireNonNull(read(bytes).value()));
	}

	public byte[] write(Object value) {
		try {
			return new DefaultSerializer().serializeToByteArray(value);
		}
		catch (IOException ex) {
			throw new SerializationFailedException("Failed to serialize a value", ex);
		}
		catch (StackOverflowError _) {
			throw new SerializationFailedException(TOO_DEEP);
		}
	}

	public Decoded read(byte[] bytes) {
		try (Input in = new Input(bytes)) {
			return in.decode();
		}
		catch (IOException | ClassNotFoundException ex) {
			throw new SerializationFailedException("Failed to deserialize a value", ex);
		}
		catch (StackOverflowError _) {
			throw new SerializationFailedException(TOO_DEEP);
		}
	}

	/**
	 * A value that was deserialized.
	 *
	 * @param repeatable whether every value that is decoded from the same bytes is known
	 * to serialize identically
	 */
	public record Decoded(@Nullable Object value, boolean repeatable) {
	}

	private final class Input extends ConfigurableObjectInputStream {

		private long elementsLeft;

		private boolean repeatable = true;

		Input(byte[] bytes) throws IOException {
			// Most reads are of one byte, for which ByteArrayInputStream takes a lock
			super(new ByteBufferBackedInputStream(ByteBuffer.wrap(bytes)), JavaSerialization.this.classLoader);
			this.elementsLeft = MIN_ARRAY_ELEMENTS + (long) MAX_ARRAY_ELEMENTS_PER_BYTE * bytes.length;
		}

		Decoded decode() throws IOException, ClassNotFoundException {
			setObjectInputFilter(ObjectInputFilter.merge(this::checkLimits, getObjectInputFilter()));
			enableResolveObject(true);
			Object value = readObject();
			return new Decoded(value, this.repeatable);
		}

		private Status checkLimits(FilterInfo info) {
			this.elementsLeft -= Math.max(0, info.arrayLength());
			Assert.isTrue(this.elementsLeft >= 0, "Its arrays claim far more elements than it has bytes");
			return Status.UNDECIDED;
		}

		@Override
		protected Class<?> resolveClass(ObjectStreamClass descriptor) throws IOException, ClassNotFoundException {
			Class<?> type = JavaSerialization.this.classes.get(descriptor.getName());
			if (type == null) {
				type = super.resolveClass(descriptor);
				JavaSerialization.this.classes.put(descriptor.getName(), type);
			}
			this.repeatable &= !RUNS_OWN_CODE.get(type);
			return type;
		}

		/** Mark unordered sets and maps as not repeatable, since their order can vary. */
		@Override
		protected Object resolveObject(Object read) {
			if (read instanceof Set || read instanceof Map) {
				this.repeatable &= read instanceof SortedSet || read instanceof SortedMap
						|| read instanceof LinkedHashSet || read instanceof LinkedHashMap
						|| read.getClass().getName().startsWith("java.util.Collections$");
			}
			return read;
		}

	}

}
