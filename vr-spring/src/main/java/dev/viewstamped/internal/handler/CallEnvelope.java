package dev.viewstamped.internal.handler;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import dev.viewstamped.CallerContext;
import dev.viewstamped.CallerPrincipal;
import dev.viewstamped.CallerPrincipal.Authority;
import dev.viewstamped.CallerPrincipal.Kind;
import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.internal.spi.HandlerRefusal;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import dev.viewstamped.internal.spi.log.UserText;
import org.jspecify.annotations.Nullable;

/**
 * The metadata sent with a command or query: the caller's principal, its headers, its
 * trace and its routing. Every payload starts with an envelope, which consists of a
 * length and of fields that each have a tag and a length. A reader skips the fields that
 * it does not know.
 */
public final class CallEnvelope implements CallerContext {

	/** The size limit of each envelope field: principal, headers and trace. */
	static final int MAX_FIELD_BYTES = 32 * 1024;

	static final Duration MAX_RETENTION = Duration.ofDays(3650);

	private static final int MAX_CAUSES = 16;

	private static final int PRINCIPAL = 1;

	private static final int PRINCIPAL_TOO_LARGE = 2;

	private static final int HEADERS = 3;

	private static final int TRACE = 4;

	private static final int HAS_KEY = 5;

	private static final int ROUTING = 6;

	private static final int RETENTION = 7;

	private static final List<Kind> KINDS = List.of(Kind.NONE, Kind.ANONYMOUS, Kind.REMEMBERED, Kind.FULL);

	/** The envelope of a call without principal, headers, trace or routing. */
	public static final CallEnvelope EMPTY = new CallEnvelope(CallerPrincipal.NONE, Map.of(), Map.of(), false, null,
			CallRouting.NONE);

	private static final byte[] EMPTY_BYTES = { 0 };

	private static final byte[] NO_BYTES = {};

	/** The principal, or {@code null} if it was too large to be sent. */
	private final @Nullable CallerPrincipal principal;

	private final Map<String, String> headers;

	private final Map<String, String> trace;

	private final boolean hasKey;

	private final @Nullable Retention retention;

	private final CallRouting routing;

	private CallEnvelope(@Nullable CallerPrincipal principal, Map<String, String> headers, Map<String, String> trace,
			boolean hasKey, @Nullable Retention retention, CallRouting routing) {
		this.principal = principal;
		this.headers = headers;
		this.trace = trace;
		this.hasKey = hasKey;
		this.retention = retention;
		this.routing = routing;
	}

	/**
	 * Create the envelope for a call.
	 * @param trace the fields with which the tracer propagates its context
	 */
	public static CallEnvelope of(CallerPrincipal principal, Map<String, String> headers, Map<String, String> trace) {
		return (principal.kind() == Kind.NONE && headers.isEmpty() && trace.isEmpty()) ? EMPTY
				: new CallEnvelope(principal, headers, trace, false, null, CallRouting.NONE);
	}

	/**
	 * Return a copy for a call that has an idempotency key among its arguments.
	 */
	public CallEnvelope withKey(@Nullable Retention declared) {
		return new CallEnvelope(this.principal, this.headers, this.trace, true, declared, this.routing);
	}

	public @Nullable Retention retention() {
		return this.retention;
	}

	boolean requiresRetention() {
		return this.retention != null && this.retention.required();
	}

	/**
	 * Return whether the caller has passed an idempotency key. A primary whose release
	 * does not declare that key must refuse the call, as it could not deduplicate it.
	 */
	public boolean hasKey() {
		return this.hasKey;
	}

	/**
	 * Return whether a payload is a query that was sent as a command to lock partitions.
	 */
	public static boolean isRoutedQuery(byte[] payload) {
		// Avoid parsing most envelopes: routing data, if present, is the first field
		int first = isEmpty(payload) ? payload.length : startOfFields(payload);
		CallEnvelope envelope = (first < payload.length && payload[first] == ROUTING) ? in(payload) : null;
		return envelope != null && envelope.routing.query();
	}

	private static boolean isEmpty(byte[] payload) {
		return payload.length > 0 && payload[0] == 0;
	}

	/**
	 * Return the position after the variable-length number that starts the envelope.
	 */
	private static int startOfFields(byte[] payload) {
		int last = 0;
		while (last < payload.length && payload[last] < 0) {
			last++;
		}
		return last + 1;
	}

	public CallRouting routing() {
		return this.routing;
	}

	/**
	 * Add routing data to the envelope of a serialized command or query that has none.
	 */
	public static byte[] route(byte[] payload, CallRouting routing) {
		int end = end(payload);
		ByteWriter fields = new ByteWriter(end + 64);
		writeField(fields, ROUTING, routing::writeTo);
		int start = startOfFields(payload);
		fields.writeRaw(payload, start, end - start);
		ByteWriter routed = new ByteWriter(fields.position() + payload.length - end + Long.BYTES * 2);
		routed.writeBytes(fields.buffer(), 0, fields.position());
		routed.writeRaw(payload, end, payload.length - end);
		return routed.toByteArray();
	}

	/**
	 * Read the envelope of a call that has arrived.
	 * @return the envelope, or {@code null} if it is malformed
	 */
	public static @Nullable CallEnvelope in(byte[] payload) {
		try {
			return isEmpty(payload) ? EMPTY : read(payload);
		}
		catch (MalformedDataException | DateTimeException _) {
			return null;
		}
	}

	/**
	 * Return the position in a payload at which the envelope ends and the name starts.
	 * @return the position, which is the end of the payload if the envelope is truncated
	 */
	static int end(byte[] payload) {
		if (isEmpty(payload)) {
			return EMPTY_BYTES.length;
		}
		try {
			ByteReader fields = new ByteReader(payload);
			int length = fields.readNumber(payload.length);
			return fields.skip(length) + length;
		}
		catch (MalformedDataException _) {
			return payload.length;
		}
	}

	/**
	 * Return whether the principal is available, that is, was not too large to be sent.
	 */
	public boolean hasPrincipal() {
		return this.principal != null;
	}

	@Override
	public CallerPrincipal principal() {
		if (this.principal == null) {
			throw new HandlerRefusal(
					("The handler needs the caller's principal, whose name and authorities have more "
							+ "than %s bytes. Grant the user fewer authorities")
						.formatted(MAX_FIELD_BYTES),
					Reason.OTHER);
		}
		return this.principal;
	}

	/**
	 * Return the exception to report for a failed handler. If {@link #principal()} threw
	 * because the principal was too large to be sent, return that exception without the
	 * wrappers that Spring Security adds. Otherwise return the given failure.
	 */
	public Throwable refusalOr(Throwable failure) {
		Throwable cause = hasPrincipal() ? null : failure;
		try {
			for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++, cause = cause.getCause()) {
				if (cause instanceof HandlerRefusal) {
					return cause;
				}
			}
			return failure;
		}
		catch (RuntimeException | Error _) {
			// An exception of the application may itself throw from getCause()
			return failure;
		}
	}

	@Override
	public Map<String, String> headers() {
		return this.headers;
	}

	/**
	 * Return the fields with which the caller's tracer propagates its context.
	 */
	public Map<String, String> trace() {
		return this.trace;
	}

	/**
	 * Return the bytes that precede the name in a payload. An oversized trace or
	 * principal is left out. A handler that asks for an omitted principal is refused.
	 * @return the bytes, which must not be modified
	 * @throws IllegalArgumentException if the headers are too large
	 */
	byte[] encode() {
		if (this == EMPTY) {
			return EMPTY_BYTES;
		}
		ByteWriter fields = new ByteWriter(128);
		CallerPrincipal user = principal();
		if (user.kind() != Kind.NONE && !writeField(fields, PRINCIPAL, (out) -> writePrincipal(out, user))) {
			fields.writeByte(PRINCIPAL_TOO_LARGE);
			fields.writeBytes(NO_BYTES);
		}
		if (!this.headers.isEmpty() && !writeField(fields, HEADERS, (out) -> writeMap(out, this.headers))) {
			throw new IllegalArgumentException("The headers %s have more than %s bytes. Send large values as arguments"
				.formatted(UserText.of(this.headers.keySet()), MAX_FIELD_BYTES));
		}
		if (!this.trace.isEmpty()) {
			writeField(fields, TRACE, (out) -> writeMap(out, this.trace));
		}
		if (this.hasKey) {
			fields.writeByte(HAS_KEY);
			fields.writeBytes(NO_BYTES);
		}
		Retention declared = this.retention;
		if (declared != null) {
			writeField(fields, RETENTION, (out) -> {
				out.writeNumber(declared.duration().toMillis());
				out.writeBoolean(declared.required());
			});
		}
		ByteWriter envelope = new ByteWriter(fields.position() + Integer.BYTES);
		envelope.writeBytes(fields.buffer(), 0, fields.position());
		return envelope.toByteArray();
	}

	/**
	 * Write a field, unless it is too large.
	 * @return whether it was written
	 */
	private static boolean writeField(ByteWriter fields, int tag, Consumer<ByteWriter> content) {
		ByteWriter field = new ByteWriter(128);
		content.accept(field);
		if (field.position() > MAX_FIELD_BYTES) {
			return false;
		}
		fields.writeByte(tag);
		fields.writeBytes(field.buffer(), 0, field.position());
		return true;
	}

	private static void writePrincipal(ByteWriter out, CallerPrincipal principal) {
		out.writeNumber(KINDS.indexOf(principal.kind()));
		out.writeString(principal.name());
		out.writeList(principal.authorities(), (list, authority) -> {
			list.writeString(authority.name());
			list.writeOptional(authority.issuedAt(), (time, issuedAt) -> {
				time.writeLong(issuedAt.getEpochSecond());
				time.writeNumber(issuedAt.getNano());
			});
		});
	}

	private static void writeMap(ByteWriter out, Map<String, String> map) {
		map.forEach((key, value) -> {
			out.writeString(key);
			out.writeString(value);
		});
	}

	private static CallEnvelope read(byte[] payload) throws MalformedDataException {
		CallerPrincipal principal = CallerPrincipal.NONE;
		Map<String, String> headers = Map.of();
		Map<String, String> trace = Map.of();
		boolean hasKey = false;
		Retention retention = null;
		CallRouting routing = CallRouting.NONE;
		ByteReader fields = section(payload, new ByteReader(payload), payload.length);
		while (fields.remaining() > 0) {
			int tag = fields.readByte();
			ByteReader field = section(payload, fields, MAX_FIELD_BYTES);
			switch (tag) {
				case PRINCIPAL -> principal = readPrincipal(field);
				case PRINCIPAL_TOO_LARGE -> principal = null;
				case HEADERS -> headers = readMap(field);
				case TRACE -> trace = readMap(field);
				case HAS_KEY -> hasKey = true;
				case RETENTION ->
					retention = new Retention(Duration.ofMillis(Math.min(field.readNumber(), MAX_RETENTION.toMillis())),
							field.readBoolean());
				case ROUTING -> routing = CallRouting.readFrom(field);
				default -> {
					// Skip an unknown field, which a later release has added
				}
			}
		}
		return new CallEnvelope(principal, headers, trace, hasKey, retention, routing);
	}

	/**
	 * Consume a length and that many bytes, and return a reader for the bytes.
	 */
	private static ByteReader section(byte[] payload, ByteReader in, int maxBytes) throws MalformedDataException {
		int length = in.readNumber(maxBytes);
		return new ByteReader(payload, in.skip(length), length);
	}

	private static CallerPrincipal readPrincipal(ByteReader in) throws MalformedDataException {
		return new CallerPrincipal(KINDS.get(in.readNumber(KINDS.size() - 1)), in.readString(MAX_FIELD_BYTES),
				in.readList(MAX_FIELD_BYTES, (list) -> new Authority(list.readString(MAX_FIELD_BYTES), list
					.readOptional((time) -> Instant.ofEpochSecond(time.readLong(), time.readNumber(999_999_999))))));
	}

	private static Map<String, String> readMap(ByteReader in) throws MalformedDataException {
		Map<String, String> map = new LinkedHashMap<>();
		while (in.remaining() > 0) {
			map.put(in.readString(MAX_FIELD_BYTES), in.readString(MAX_FIELD_BYTES));
		}
		return Collections.unmodifiableMap(map);
	}

	/**
	 * How long the caller's release expects a call to be remembered.
	 *
	 * @param required whether a primary that does not know this field must refuse the
	 * call, because it would forget it earlier
	 */
	public record Retention(Duration duration, boolean required) {
	}

}
