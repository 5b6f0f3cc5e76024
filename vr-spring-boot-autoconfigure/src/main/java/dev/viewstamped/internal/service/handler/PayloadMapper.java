package dev.viewstamped.internal.service.handler;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.service.common.HandlerRefusal;
import dev.viewstamped.internal.service.json.ExactJson;
import dev.viewstamped.internal.service.json.MessageJson;
import dev.viewstamped.internal.service.json.RoundTripCheck;
import dev.viewstamped.internal.service.json.UnreadableJsonException;
import dev.viewstamped.internal.service.json.UnwritableJsonException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Serializes commands, queries and their results. A command or query is encoded as its
 * name (a two-byte length, then UTF-8), followed by JSON, and possibly preceded by a
 * {@link CallEnvelope}. A result is encoded as a status byte, followed either by JSON
 * (omitted for {@code null}) or by a failure code and message. The JSON format is that of
 * {@link ExactJson}.
 */
public final class PayloadMapper {

	/** The transmitted failure code of a command that the state quota refused. */
	public static final String STATE_FULL = "vr.state-full";

	/** The transmitted failure code that applications see as {@code timeout}. */
	static final String TIMEOUT = "took-too-long";

	/**
	 * Precedes the reason in the transmitted failure code of a {@link HandlerRefusal}.
	 */
	private static final String REFUSED = "vr.refused.";

	/** The transmitted failure code with which a replica asks for a withheld envelope. */
	static final String ENVELOPE_WANTED = "vr.envelope-wanted";

	private static final byte SUCCEEDED = 0;

	private static final byte FAILED = 1;

	private static final byte[] SUCCESS = { SUCCEEDED };

	private final JsonMapper mapper = ExactJson.mapper();

	private final JsonMapper applicationMapper;

	private final ConcurrentMap<Class<?>, MessageType> commandTypes = new ConcurrentHashMap<>();

	private final ConcurrentMap<Class<?>, MessageType> queryTypes = new ConcurrentHashMap<>();

	public PayloadMapper() {
		this(List.of());
	}

	/**
	 * Create a mapper.
	 * @param customizers change how the application's objects are serialized
	 */
	public PayloadMapper(List<Consumer<JsonMapper.Builder>> customizers) {
		this.applicationMapper = customizers.isEmpty() ? this.mapper : ExactJson.mapper(customizers);
	}

	/**
	 * Return the mapper for the library's own records, which no customizer affects.
	 */
	public JsonMapper json() {
		return this.mapper;
	}

	/**
	 * Return the mapper for the application's objects.
	 */
	public JsonMapper applicationJson() {
		return this.applicationMapper;
	}

	/**
	 * Return the mapper for the map, command or query with the given name.
	 */
	public JsonMapper json(String name) {
		return name.startsWith(HandlerRegistry.OWN_PREFIX) ? this.mapper : this.applicationMapper;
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
		return encode(CallEnvelope.ABSENT, name, type, message);
	}

	/**
	 * Serialize a command or query after an envelope.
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
			throw new CommandRejectedException("The %s '%s' has %s bytes, but at most %s are accepted".formatted(kind,
					name, payload.length, maxBytes), CommandRejectedException.Reason.TOO_LARGE);
		}
	}

	/**
	 * Return the header that precedes the JSON of a command or query.
	 */
	public static byte[] header(String name) {
		return header(CallEnvelope.ABSENT, name);
	}

	private static byte[] header(CallEnvelope envelope, String name) {
		byte[] prefix = envelope.encode();
		byte[] nameBytes = name.getBytes(StandardCharsets.UTF_8);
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
	public @Nullable String nameIn(byte[] payload) {
		int start = CallEnvelope.end(payload) + Short.BYTES;
		int end = startOfJson(payload);
		return (end != -1) ? new String(payload, start, end - start, StandardCharsets.UTF_8) : null;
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

	/**
	 * Return whether a command or query can be deserialized.
	 */
	public boolean canDecode(byte[] payload, MessageType type) {
		try {
			decode(payload, type);
			return true;
		}
		catch (UnreadableJsonException ex) {
			return false;
		}
	}

	/**
	 * Return whether the type knows all properties and enum constants in a payload.
	 */
	public boolean readsAll(byte[] payload, MessageType type) {
		try {
			return type.message().unknownProperties(payload, startOfJson(payload)).isEmpty();
		}
		catch (JacksonException | UnreadableJsonException ex) {
			return false;
		}
	}

	private static @Nullable Object read(byte[] bytes, int start, MessageJson type) {
		try {
			return type.read(bytes, start);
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
			throw new UnwritableResultException(ex.getReason(), ex);
		}
		catch (RuntimeException ex) {
			throw new UnwritableResultException(String.valueOf(ex.getMessage()), ex);
		}
	}

	/**
	 * Encode a successful result without a value.
	 */
	public byte[] encodeVoid() {
		return SUCCESS.clone();
	}

	/**
	 * Encode the failure of a command or query.
	 */
	public byte[] encodeFailure(String code, String message) {
		byte[] codeBytes = code.getBytes(StandardCharsets.UTF_8);
		byte[] messageBytes = message.getBytes(StandardCharsets.UTF_8);
		byte[] result = new byte[2 + codeBytes.length + messageBytes.length];
		result[0] = FAILED;
		result[1] = (byte) codeBytes.length;
		System.arraycopy(codeBytes, 0, result, 2, codeBytes.length);
		System.arraycopy(messageBytes, 0, result, 2 + codeBytes.length, messageBytes.length);
		return result;
	}

	/**
	 * Encode the refusal of a command or query.
	 */
	byte[] encodeRefusal(HandlerRefusal refusal) {
		return encodeFailure(REFUSED + refusal.getReason(), String.valueOf(refusal.getMessage()));
	}

	/**
	 * Encode the failure of a command or query with its HTTP status. The status is
	 * appended to the code after a space, which codes never contain. Earlier releases
	 * treat the status as part of the code.
	 * @param status the HTTP status, or 0 for none
	 */
	byte[] encodeFailure(String code, int status, String message) {
		return encodeFailure((status > 0) ? code + " " + status : code, message);
	}

	/**
	 * Return the failure that a result describes, or {@code null} if it is not a failure.
	 */
	public @Nullable CommandFailedException failureIn(byte[] result) {
		return (result.length > 0 && result[0] == FAILED && failure(result) instanceof CommandFailedException failed)
				? failed : null;
	}

	/**
	 * Return whether a result asks the caller to repeat the call with its envelope.
	 */
	public boolean wantsEnvelope(byte[] result) {
		return isFailure(result, ENVELOPE_WANTED);
	}

	/**
	 * Return whether a result is a failure with the given code.
	 */
	boolean isFailure(byte[] result, String code) {
		return result.length > 2 && result[0] == FAILED && result[1] == code.length()
				&& code.equals(new String(result, 2, code.length(), StandardCharsets.UTF_8));
	}

	/**
	 * Deserialize a result.
	 * @throws UnreadableJsonException if the result does not have the expected type
	 */
	public @Nullable Object decodeResult(byte[] result, MessageType type) {
		if (result.length == 0 || (result[0] != SUCCEEDED && result[0] != FAILED)) {
			throw new UnreadableJsonException("The result has an unknown status");
		}
		if (result[0] == FAILED) {
			throw failure(result);
		}
		return (result.length > 1) ? read(result, 1, type.result()) : null;
	}

	private static VrException failure(byte[] result) {
		int codeLength = (result.length > 1) ? result[1] & 0xff : 0;
		int messageStart = 2 + codeLength;
		if (result.length < messageStart) {
			throw new UnreadableJsonException("The result is truncated");
		}
		String code = new String(result, 2, codeLength, StandardCharsets.UTF_8);
		String message = new String(result, messageStart, result.length - messageStart, StandardCharsets.UTF_8);
		if (code.equals(STATE_FULL)) {
			return new CommandRejectedException(message, CommandRejectedException.Reason.STATE_FULL);
		}
		if (code.startsWith(REFUSED)) {
			return new CommandRejectedException(message,
					Stream.of(CommandRejectedException.Reason.values())
						.filter((reason) -> code.equals(REFUSED + reason))
						.findFirst()
						.orElse(CommandRejectedException.Reason.OTHER));
		}
		if (code.equals(TIMEOUT)) {
			return new CommandFailedException("timeout", message);
		}
		int space = code.indexOf(' ');
		if (space < 0) {
			return new CommandFailedException(code, message);
		}
		int status = Integer.parseInt(code, space + 1, code.length(), 10);
		return new CommandFailedException(code.substring(0, space), message, HttpError.exception(status, message));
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
