package dev.viewstamped.internal.handler;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Consumer;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.internal.handler.failure.Failure;
import dev.viewstamped.internal.handler.failure.FailureTranslator;
import dev.viewstamped.internal.json.JsonType;
import dev.viewstamped.internal.json.PayloadCodec;
import dev.viewstamped.internal.json.RenamedPropertyException;
import dev.viewstamped.internal.json.UnreadableJsonException;
import dev.viewstamped.internal.json.UnwritableJsonException;
import dev.viewstamped.internal.json.check.RoundTripCheck;
import dev.viewstamped.internal.json.mapper.ExactJson;
import dev.viewstamped.internal.map.ValueMappers;
import dev.viewstamped.internal.spi.HandlerRefusal;
import dev.viewstamped.internal.spi.codec.SizeLimitException;
import dev.viewstamped.internal.support.FrameworkClasses;
import dev.viewstamped.internal.support.LibraryNames;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Serializes commands, queries and their results. A command or query is encoded as a
 * {@link CallEnvelope}, its name (a two-byte length, then UTF-8) and JSON. A result is a
 * zero byte followed by JSON (omitted for {@code null}) or a {@link Failure}. The JSON
 * format is that of {@link ExactJson}.
 */
public final class PayloadMapper implements ValueMappers {

	private static final byte SUCCEEDED = 0;

	/** Makes a command unknown to the releases that would skip its retention. */
	private static final char UNKNOWN_PREFIX = '+';

	private static final byte[] SUCCESS = { SUCCEEDED };

	private final JsonMapper mapper;

	private final JsonMapper applicationMapper;

	private final FailureTranslator failures;

	private final ConcurrentMap<Class<?>, MessageType> commandTypes = new ConcurrentHashMap<>();

	private final ConcurrentMap<Class<?>, MessageType> queryTypes = new ConcurrentHashMap<>();

	public PayloadMapper() {
		this(List.of());
	}

	public PayloadMapper(List<Consumer<JsonMapper.Builder>> customizers) {
		this(customizers, new FrameworkClasses(List.of()));
	}

	public PayloadMapper(List<Consumer<JsonMapper.Builder>> customizers, FrameworkClasses frameworks) {
		this.mapper = ExactJson.mapper(frameworks);
		this.applicationMapper = customizers.isEmpty() ? this.mapper : ExactJson.mapper(customizers, frameworks);
		this.failures = new FailureTranslator(this.applicationMapper);
	}

	/**
	 * Preload the classes that Jackson needs to inspect a record. The library's own types
	 * are inspected at first use, possibly on the event loop, where class loading would
	 * cause a long delay.
	 */
	public void warmUp() {
		record Sample(String text, long number, List<Long> numbers) {
		}
		new JsonType(this.mapper, this.mapper.constructType(Sample.class)).prepare();
	}

	public FailureTranslator failures() {
		return this.failures;
	}

	@Override
	public JsonMapper json() {
		return this.mapper;
	}

	public JsonMapper applicationJson() {
		return this.applicationMapper;
	}

	@Override
	public JsonMapper json(String name) {
		return name.startsWith(LibraryNames.PREFIX) ? this.mapper : this.applicationMapper;
	}

	/**
	 * Return the codecs for a command or query class.
	 * @throws IllegalArgumentException if the class does not declare its result type
	 */
	public MessageType typeOf(HandlerKind kind, Class<?> messageClass) {
		return typeOf(kind, messageClass, TypeNames.of(messageClass));
	}

	/**
	 * Return the codecs for a command or query class that has the given wire name.
	 * @throws IllegalArgumentException if the class does not declare its result type
	 */
	public MessageType typeOf(HandlerKind kind, Class<?> messageClass, String name) {
		ConcurrentMap<Class<?>, MessageType> types = (kind == HandlerKind.COMMAND) ? this.commandTypes
				: this.queryTypes;
		MessageType known = types.get(messageClass);
		return (known != null) ? known
				: types.computeIfAbsent(messageClass, (key) -> MessageType.of(json(name), kind, key));
	}

	/**
	 * Serialize a command or query.
	 * @throws IllegalArgumentException if it cannot be serialized as JSON, or if it is a
	 * command that would not survive the round trip unchanged; the message gives the JSON
	 * path and a fix
	 */
	public byte[] encode(String name, MessageType type, Object message) {
		return encode(CallEnvelope.EMPTY, name, type, message);
	}

	/**
	 * Serialize a command or query, preceded by the given envelope.
	 * @see #encode(String, MessageType, Object)
	 */
	public byte[] encode(CallEnvelope envelope, String name, MessageType type, Object message) {
		try {
			return type.write(header(envelope, name), message);
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalArgumentException("'%s' cannot be sent: %s".formatted(name, ex.getMessage()), ex);
		}
	}

	/**
	 * Reject a command or query that is too large.
	 * @throws CommandRejectedException if the payload exceeds the maximum size
	 */
	public static void checkSize(HandlerKind kind, String name, byte[] payload, int maxBytes) {
		if (payload.length > maxBytes) {
			throw new CommandRejectedException(("The %s '%s' has %s bytes, but at most %s are accepted. "
					+ "Send less data at a time, or raise vr.limits.command-size on every instance")
				.formatted(kind, name, payload.length, maxBytes), CommandRejectedException.Reason.TOO_LARGE);
		}
	}

	/**
	 * Return the header that precedes the JSON of a command or query.
	 */
	public static byte[] header(String name) {
		return header(CallEnvelope.EMPTY, name);
	}

	private static byte[] header(CallEnvelope envelope, String name) {
		byte[] prefix = envelope.encode();
		byte[] nameBytes = (envelope.requiresRetention() ? UNKNOWN_PREFIX + name : name)
			.getBytes(StandardCharsets.UTF_8);
		byte[] header = Arrays.copyOf(prefix, prefix.length + Short.BYTES + nameBytes.length);
		header[prefix.length] = (byte) (nameBytes.length >>> 8);
		header[prefix.length + 1] = (byte) nameBytes.length;
		System.arraycopy(nameBytes, 0, header, prefix.length + Short.BYTES, nameBytes.length);
		return header;
	}

	/**
	 * Return the name of the command or query in a payload.
	 * @return the name, or {@code null} if the payload is too short to contain one
	 */
	public static @Nullable String nameIn(byte[] payload) {
		int start = CallEnvelope.end(payload) + Short.BYTES;
		int end = startOfJson(payload);
		CallEnvelope envelope = (end > start && payload[start] == UNKNOWN_PREFIX) ? CallEnvelope.in(payload) : null;
		if (envelope != null && envelope.requiresRetention()) {
			start++;
		}
		return (end != -1) ? new String(payload, start, end - start, StandardCharsets.UTF_8) : null;
	}

	/**
	 * Variant of {@link #nameIn} that returns an empty string if there is no name.
	 */
	public static String nameOf(byte[] payload) {
		return Objects.requireNonNullElse(nameIn(payload), "");
	}

	/**
	 * Return the JSON in a payload, which must contain a name.
	 */
	public static String jsonIn(byte[] payload) {
		int start = startOfJson(payload);
		return new String(payload, start, payload.length - start, StandardCharsets.UTF_8);
	}

	/**
	 * Deserialize the command or query in a payload, which must contain a name.
	 * @throws UnreadableJsonException if the JSON does not match the type
	 */
	public Object decode(byte[] payload, MessageType type) {
		Object message = read(payload, startOfJson(payload), type.message());
		if (message == null) {
			throw new UnreadableJsonException(type.message().simpleName() + " cannot be read from null");
		}
		return message;
	}

	/** A renamed property does not count, because {@link #lossInCommand} reports it. */
	public boolean canDecode(byte[] payload, MessageType type) {
		try {
			decode(payload, type);
			return true;
		}
		catch (UnreadableJsonException ex) {
			return ex.getCause() instanceof RenamedPropertyException;
		}
	}

	/**
	 * Return whether the type knows all properties and enum constants in a payload.
	 */
	public boolean canDecodeFully(byte[] payload, MessageType type) {
		try {
			return type.message().unknownProperties(payload, startOfJson(payload)).isEmpty();
		}
		catch (JacksonException | UnreadableJsonException _) {
			return false;
		}
	}

	/**
	 * Describe the JSON properties of a stored command that this release would ignore.
	 * @param payload a command that {@linkplain #canDecode can be decoded}
	 * @see JsonType#lossIn
	 */
	public @Nullable String lossInCommand(byte[] payload, MessageType type) {
		int start = startOfJson(payload);
		return (type.message() instanceof JsonType json) ? json.lossIn(payload, start)
				: canDecodeFully(payload, type) ? null : "The handler has no parameter for a stored property";
	}

	private static @Nullable Object read(byte[] bytes, int start, PayloadCodec type) {
		try {
			return type.read(bytes, start);
		}
		catch (RenamedPropertyException ex) {
			throw new UnreadableJsonException(ex.getOriginalMessage(), ex);
		}
		catch (JacksonException ex) {
			throw new UnreadableJsonException(type.simpleName() + " cannot be read from JSON" + describePath(ex));
		}
	}

	/**
	 * Serialize a handler's return value.
	 * @throws UnwritableResultException if the value cannot be serialized as JSON
	 */
	public byte[] encodeResult(MessageType type, @Nullable Object value) {
		if (value == null) {
			return encodeVoid();
		}
		try {
			return type.result().writeLossless(SUCCESS, value, RoundTripCheck.Purpose.READ);
		}
		catch (UnwritableJsonException ex) {
			if (ex.getCause() instanceof SizeLimitException && type.kind() == HandlerKind.QUERY) {
				throw new HandlerRefusal(
						"The result of the query was refused, because %s. Return it in pages, as a CursorPage. Send it with queryAllInPages if it reads all partitions"
							.formatted(ex.getReason()),
						CommandRejectedException.Reason.TOO_LARGE);
			}
			throw new UnwritableResultException(ex.getReason(), ex);
		}
		catch (RuntimeException ex) {
			throw new UnwritableResultException(String.valueOf(ex.getMessage()), ex);
		}
	}

	public byte[] encodeVoid() {
		return SUCCESS.clone();
	}

	public byte[] encodeFailure(String code, String message) {
		return new Failure(code, message).encode();
	}

	public byte[] encodeUnreadableEnvelope(HandlerKind kind) {
		return encodeFailure("unreadable-" + kind, "The context of the %s cannot be read".formatted(kind));
	}

	/**
	 * Return the failure that a result describes, or {@code null} if it is not a failure.
	 */
	public @Nullable CommandFailedException failureIn(byte[] result) {
		Failure failure = Failure.in(result);
		return (failure != null && FailureTranslator.toPlainException(failure) instanceof CommandFailedException failed)
				? failed : null;
	}

	/**
	 * Deserialize a result.
	 * @throws UnreadableJsonException if the result does not have the expected type
	 */
	public @Nullable Object decodeResult(byte[] result, MessageType type) {
		if (result.length > 0 && result[0] == SUCCEEDED) {
			return (result.length > 1) ? read(result, 1, type.result()) : null;
		}
		Failure failure = Failure.in(result);
		if (failure == null) {
			throw new UnreadableJsonException("The result has an unknown status");
		}
		throw this.failures.toException(failure);
	}

	private static int startOfJson(byte[] payload) {
		int name = CallEnvelope.end(payload);
		if (payload.length < name + Short.BYTES) {
			return -1;
		}
		int start = name + Short.BYTES + ((payload[name] & 0xff) << 8 | (payload[name + 1] & 0xff));
		return (start <= payload.length) ? start : -1;
	}

	private static String describePath(JacksonException ex) {
		// Report only the path, because Jackson's own message contains class names
		String path = (ex instanceof DatabindException) ? ExactJson.pathOf(ex) : "";
		return path.isEmpty() ? "" : " at " + path;
	}

}
