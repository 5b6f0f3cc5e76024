package dev.viewstamped.internal.handler;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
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
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.codec.ByteReader;
import dev.viewstamped.internal.protocol.codec.ByteWriter;
import dev.viewstamped.internal.protocol.codec.MalformedDataException;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.support.HandlerRefusal;
import org.jspecify.annotations.Nullable;

/**
 * What a caller sends beside a command or query of the application: its principal, its
 * headers and its trace. The envelope precedes the payload. It consists of a marker byte
 * with which no name starts, a length, and fields that each have a tag and a length. A
 * reader skips the fields that it does not know.
 * <p>
 * Replicas before protocol version 13 cannot read an envelope. A caller that does not
 * know whether the group has agreed on that version therefore {@link #withhold withholds}
 * it, and says so with a tab after the JSON, which those replicas ignore. If the group
 * has agreed, the replica does not run such a call but asks for the envelope.
 */
public final class CallEnvelope implements CallerContext {

	/** The size limit of the principal, of the headers and of the trace, each. */
	static final int MAX_FIELD_BYTES = 32 * 1024;

	/**
	 * The name of a query without a handler, with which a caller finds out whether the
	 * group asks for envelopes.
	 */
	public static final String PROBE = "vr.envelope";

	/** The subject of messages about a call that {@linkplain #hasKey() has a key}. */
	public static final String KEYED_CALL = "A call with an idempotency key";

	private static final int MAX_CAUSES = 16;

	private static final byte MARKER = (byte) 0xff;

	private static final byte WITHHELD_MARKER = '\t';

	private static final int PRINCIPAL = 1;

	private static final int PRINCIPAL_TOO_LARGE = 2;

	private static final int HEADERS = 3;

	private static final int TRACE = 4;

	private static final int HAS_KEY = 5;

	private static final int ROUTING = 6;

	/** The entry in the trace of a timer that holds the span that scheduled it. */
	private static final String CAUSE = "cause";

	/** The entry in the trace of a timer that holds the partition that it belongs to. */
	private static final String OWNER = "owner";

	private static final List<Kind> KINDS = List.of(Kind.NONE, Kind.ANONYMOUS, Kind.REMEMBERED, Kind.FULL);

	/** The envelope of a caller that has nothing to add. */
	public static final CallEnvelope EMPTY = new CallEnvelope(Form.SENT, CallerPrincipal.NONE);

	/** Stands in for the envelope of a timer, the library itself, or an older caller. */
	public static final CallEnvelope ABSENT = new CallEnvelope(Form.ABSENT, CallerPrincipal.NONE);

	private static final CallEnvelope ABSENT_BEFORE_AGREEMENT = new CallEnvelope(Form.ABSENT, null);

	private static final CallEnvelope WITHHELD = new CallEnvelope(Form.WITHHELD, null);

	private static final CallEnvelope WANTED = new CallEnvelope(Form.WANTED, null);

	private static final CallEnvelope MALFORMED = new CallEnvelope(Form.MALFORMED, null);

	private static final byte[] EMPTY_BYTES = { MARKER, 0 };

	private static final byte[] NO_BYTES = {};

	private final Form form;

	/** The principal, or {@code null} if it could not be transmitted. */
	private final @Nullable CallerPrincipal principal;

	private final Map<String, String> headers;

	private final Map<String, String> trace;

	private final boolean hasKey;

	private final CallRouting routing;

	private CallEnvelope(Form form, @Nullable CallerPrincipal principal) {
		this(form, principal, Map.of(), Map.of(), false, CallRouting.NONE);
	}

	private CallEnvelope(Form form, @Nullable CallerPrincipal principal, Map<String, String> headers,
			Map<String, String> trace, boolean hasKey, CallRouting routing) {
		this.routing = routing;
		this.form = form;
		this.principal = principal;
		this.headers = headers;
		this.trace = trace;
		this.hasKey = hasKey;
	}

	/**
	 * Create the envelope for a call.
	 * @param trace the fields with which the tracer propagates its context
	 */
	public static CallEnvelope of(CallerPrincipal principal, Map<String, String> headers, Map<String, String> trace) {
		return (principal.kind() == Kind.NONE && headers.isEmpty() && trace.isEmpty()) ? EMPTY
				: new CallEnvelope(Form.SENT, principal, headers, trace, false, CallRouting.NONE);
	}

	/**
	 * Return a copy for a call that has an idempotency key among its arguments.
	 */
	public CallEnvelope withKey() {
		return new CallEnvelope(this.form, this.principal, this.headers, this.trace, true, this.routing);
	}

	/**
	 * Return whether the caller relies on an idempotency key. A primary that does not
	 * find the key must not run the call.
	 */
	public boolean hasKey() {
		return this.hasKey;
	}

	/**
	 * Create the envelope with which a timer stores its command.
	 * @param cause the span that scheduled the timer, if any
	 * @param owner the partition that the timer belongs to, if any
	 */
	public static CallEnvelope ofTimer(@Nullable String cause, @Nullable Partition owner) {
		Map<String, String> trace = new LinkedHashMap<>();
		if (cause != null) {
			trace.put(CAUSE, cause);
		}
		if (owner != null) {
			trace.put(OWNER, Base64.getEncoder().encodeToString(owner.prefix()));
		}
		return trace.isEmpty() ? ABSENT : of(CallerPrincipal.NONE, Map.of(), trace);
	}

	/**
	 * Return the partition that a timer belongs to.
	 * @param command the stored command of the timer
	 * @return the partition, or {@code null} if the timer belongs to the global state
	 */
	public static @Nullable Partition ownerIn(byte[] command) {
		String owner = in(command, Versions.PROGRAMMING_MODEL_PROTOCOL).trace.get(OWNER);
		return (owner != null) ? Partition.at(Base64.getDecoder().decode(owner), 0) : null;
	}

	/**
	 * Return whether a command is a query that has to lock its partitions.
	 * @param payload the command
	 * @return {@code true} if its name is that of a query
	 */
	public static boolean isRoutedQuery(byte[] payload) {
		// Parsing is avoided for all other calls, because a routing is the first field
		int first = precedes(payload) && payload[1] != 0 ? startOfFields(payload) : payload.length;
		return first < payload.length && payload[first] == ROUTING
				&& in(payload, Versions.PARTITIONS_PROTOCOL).routing.query();
	}

	/**
	 * Skip the marker and the length, whose last byte has no continuation bit.
	 */
	private static int startOfFields(byte[] payload) {
		int last = 1;
		while (last < payload.length && payload[last] < 0) {
			last++;
		}
		return last + 1;
	}

	public CallRouting routing() {
		return this.routing;
	}

	/**
	 * Add a routing to the envelope of a payload.
	 * @param payload a command or query without a routing
	 * @param routing the routing
	 * @return a new payload
	 */
	public static byte[] route(byte[] payload, CallRouting routing) {
		int end = end(payload);
		ByteWriter fields = new ByteWriter(end + 64);
		writeField(fields, ROUTING, routing::writeTo);
		if (end > 0) {
			int start = startOfFields(payload);
			fields.writeRaw(payload, start, end - start);
		}
		ByteWriter routed = new ByteWriter(fields.position() + payload.length - end + Long.BYTES * 2);
		routed.writeByte(MARKER);
		routed.writeBytes(fields.buffer(), 0, fields.position());
		routed.writeRaw(payload, end, payload.length - end);
		return routed.toByteArray();
	}

	/**
	 * Return the span that scheduled a timer's command, if it was stored.
	 */
	public static @Nullable String causeIn(byte[] command) {
		return in(command, Versions.PROGRAMMING_MODEL_PROTOCOL).trace.get(CAUSE);
	}

	/**
	 * Read the envelope of a call that has arrived. Never throws. The call may run only
	 * if there is no {@link #objection}.
	 * @param protocol the protocol version that the group has agreed on
	 */
	public static CallEnvelope in(byte[] payload, int protocol) {
		if (precedes(payload)) {
			try {
				return (payload[1] == 0) ? EMPTY : read(payload);
			}
			catch (MalformedDataException | DateTimeException ex) {
				return MALFORMED;
			}
		}
		boolean agreed = protocol >= Versions.PROGRAMMING_MODEL_PROTOCOL;
		if (payload.length > 0 && payload[payload.length - 1] == WITHHELD_MARKER) {
			return agreed ? WANTED : WITHHELD;
		}
		return agreed ? ABSENT : ABSENT_BEFORE_AGREEMENT;
	}

	/**
	 * Return whether a payload starts with an envelope.
	 */
	public static boolean precedes(byte[] payload) {
		return payload.length > 1 && payload[0] == MARKER;
	}

	/**
	 * Return the position in a payload at which the name starts.
	 * @return the position, which is the end of the payload if the envelope is truncated
	 */
	static int end(byte[] payload) {
		if (!precedes(payload)) {
			return 0;
		}
		if (payload[1] == 0) {
			return EMPTY_BYTES.length;
		}
		try {
			ByteReader fields = new ByteReader(payload, 1, payload.length - 1);
			int length = fields.readNumber(payload.length);
			return fields.skip(length) + length;
		}
		catch (MalformedDataException ex) {
			return payload.length;
		}
	}

	/**
	 * Return a payload in the form that every release reads, without its envelope.
	 */
	public static byte[] withhold(byte[] payload) {
		byte[] plain = Arrays.copyOfRange(payload, end(payload), payload.length + 1);
		plain[plain.length - 1] = WITHHELD_MARKER;
		return plain;
	}

	/**
	 * Return whether the caller knows envelopes, and so everything else that protocol
	 * version 13 introduced, even if it has withheld this one.
	 */
	public boolean isPresent() {
		return this.form != Form.ABSENT;
	}

	/**
	 * Return the result to send instead of running the call.
	 * @return the result, or {@code null} if the call may run
	 */
	public byte @Nullable [] objection(PayloadMapper mapper, HandlerKind kind) {
		if (this.form == Form.WANTED) {
			return mapper.encodeFailure(PayloadMapper.ENVELOPE_WANTED, "Send the %s with its context".formatted(kind));
		}
		if (this.form == Form.MALFORMED) {
			return mapper.encodeFailure("unreadable-" + kind, "The context of the %s cannot be read".formatted(kind));
		}
		return null;
	}

	/**
	 * Return what makes it wrong to run the call without this envelope. The principal is
	 * not among these things, because only the handler knows whether it needs one.
	 * @return the subject for {@link HandlerRefusal#upgradePending}, or {@code null} if
	 * the envelope may be withheld
	 */
	public @Nullable String essentialPart() {
		if (this.hasKey) {
			return KEYED_CALL;
		}
		if (this.routing != CallRouting.NONE) {
			return "A call to partitioned maps";
		}
		return this.headers.isEmpty() ? null : "A call with the headers " + this.headers.keySet();
	}

	/**
	 * Return whether {@link #principal()} has an answer.
	 */
	public boolean hasPrincipal() {
		return this.principal != null;
	}

	@Override
	public CallerPrincipal principal() {
		if (this.principal != null) {
			return this.principal;
		}
		if (this.form == Form.SENT) {
			throw new HandlerRefusal(
					("The handler needs the caller's principal, whose name and authorities have more "
							+ "than %s bytes. Grant the user fewer authorities")
						.formatted(MAX_FIELD_BYTES),
					Reason.OTHER);
		}
		throw HandlerRefusal.upgradePending("A handler that reads the caller's principal");
	}

	/**
	 * Return what to report for a handler that has failed. This is the refusal from
	 * {@link #principal()} if that was the cause, because Spring Security wraps it when
	 * it evaluates an expression.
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
		catch (RuntimeException | Error ex) {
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
	 * Return the bytes that precede the name in a payload. A trace that is too large is
	 * left out. So is such a principal, and a handler that asks for it is refused.
	 * @return the bytes, which must not be modified
	 * @throws IllegalArgumentException if the headers are too large
	 */
	byte[] encode() {
		if (this == EMPTY || this.form != Form.SENT) {
			return (this == EMPTY) ? EMPTY_BYTES : NO_BYTES;
		}
		ByteWriter fields = new ByteWriter(128);
		CallerPrincipal user = principal();
		if (user.kind() != Kind.NONE && !writeField(fields, PRINCIPAL, (out) -> writePrincipal(out, user))) {
			fields.writeByte(PRINCIPAL_TOO_LARGE);
			fields.writeBytes(NO_BYTES);
		}
		if (!this.headers.isEmpty() && !writeField(fields, HEADERS, (out) -> writeMap(out, this.headers))) {
			throw new IllegalArgumentException("The headers %s have more than %s bytes. Send large values as arguments"
				.formatted(this.headers.keySet(), MAX_FIELD_BYTES));
		}
		if (!this.trace.isEmpty()) {
			writeField(fields, TRACE, (out) -> writeMap(out, this.trace));
		}
		if (this.hasKey) {
			fields.writeByte(HAS_KEY);
			fields.writeBytes(NO_BYTES);
		}
		ByteWriter envelope = new ByteWriter(fields.position() + Integer.BYTES);
		envelope.writeByte(MARKER);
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
		CallRouting routing = CallRouting.NONE;
		ByteReader fields = section(payload, new ByteReader(payload, 1, payload.length - 1), payload.length);
		while (fields.remaining() > 0) {
			int tag = fields.readByte();
			ByteReader field = section(payload, fields, MAX_FIELD_BYTES);
			switch (tag) {
				case PRINCIPAL -> principal = readPrincipal(field);
				case PRINCIPAL_TOO_LARGE -> principal = null;
				case HEADERS -> headers = readMap(field);
				case TRACE -> trace = readMap(field);
				case HAS_KEY -> hasKey = true;
				case ROUTING -> routing = CallRouting.readFrom(field);
				default -> {
					// The field of a later release
				}
			}
		}
		return new CallEnvelope(Form.SENT, principal, headers, trace, hasKey, routing);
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

	private enum Form {

		/** The caller knows no envelopes, or is the library itself. */
		ABSENT,

		/** The caller has left the envelope out, and the group is not ready for it. */
		WITHHELD,

		/** The caller has left the envelope out, although the group is ready for it. */
		WANTED,

		MALFORMED,

		SENT

	}

}
