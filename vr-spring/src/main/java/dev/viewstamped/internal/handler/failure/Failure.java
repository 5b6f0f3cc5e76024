package dev.viewstamped.internal.handler.failure;

import java.nio.charset.StandardCharsets;

import dev.viewstamped.internal.json.UnreadableJsonException;
import dev.viewstamped.internal.protocol.codec.ByteReader;
import dev.viewstamped.internal.protocol.codec.ByteWriter;
import dev.viewstamped.internal.protocol.codec.MalformedDataException;
import org.jspecify.annotations.Nullable;

/**
 * The result of a command or query that failed, as it is sent to the caller.
 * <p>
 * The plain form, which every release reads, consists of the byte 1, the length of the
 * code, the code and the message. A status is appended to the code after a space, which
 * codes never contain. The detailed form consists of the byte 2, the plain form and the
 * details. A later release may append to it.
 *
 * @param code the failure code
 * @param status the HTTP status, or 0 for none
 * @param message the sanitized message
 * @param details what only callers with protocol version 13 or later receive
 */
public record Failure(String code, int status, String message, @Nullable Details details) {

	private static final byte PLAIN = 1;

	private static final byte DETAILED = 2;

	public Failure(String code, String message) {
		this(code, 0, message, null);
	}

	/**
	 * Add the origin to a failure that the library detected.
	 * @param origin the origin, or {@code null} if the caller reads only the plain form
	 */
	public Failure at(@Nullable Origin origin) {
		return (origin != null)
				? new Failure(this.code, this.status, this.message, new Details(origin, false, Denial.NONE, null, null))
				: this;
	}

	public byte[] encode() {
		byte[] codeBytes = ((this.status > 0) ? this.code + " " + this.status : this.code)
			.getBytes(StandardCharsets.UTF_8);
		ByteWriter plain = new ByteWriter(128);
		plain.writeByte(PLAIN);
		plain.writeByte(codeBytes.length);
		plain.writeRaw(codeBytes);
		plain.writeRaw(this.message.getBytes(StandardCharsets.UTF_8));
		if (this.details == null) {
			return plain.toByteArray();
		}
		ByteWriter out = new ByteWriter(512);
		out.writeByte(DETAILED);
		out.writeBytes(plain.toByteArray());
		this.details.writeTo(out);
		return out.toByteArray();
	}

	/**
	 * Decode the result of a command or query.
	 * @return the failure, or {@code null} if the result is not one
	 * @throws UnreadableJsonException if the result is truncated
	 */
	public static @Nullable Failure in(byte[] result) {
		if (result.length == 0 || (result[0] != PLAIN && result[0] != DETAILED)) {
			return null;
		}
		if (result[0] == PLAIN) {
			return decode(result, null);
		}
		try {
			ByteReader in = new ByteReader(result, 1, result.length - 1);
			return decode(in.readBytes(), Details.readFrom(in));
		}
		catch (MalformedDataException ex) {
			throw new UnreadableJsonException("The result is malformed: " + ex.getMessage());
		}
	}

	/**
	 * Return whether a result is a failure with the given code. Never throws.
	 */
	public static boolean hasCode(byte[] result, String code) {
		try {
			Failure failure = in(result);
			return failure != null && failure.code().equals(code);
		}
		catch (UnreadableJsonException ex) {
			// Reported when the caller decodes the result
			return false;
		}
	}

	private static Failure decode(byte[] plain, @Nullable Details details) {
		int codeLength = (plain.length > 1) ? plain[1] & 0xff : 0;
		int messageStart = 2 + codeLength;
		if (plain.length < messageStart) {
			throw new UnreadableJsonException("The result is truncated");
		}
		String code = new String(plain, 2, codeLength, StandardCharsets.UTF_8);
		String message = new String(plain, messageStart, plain.length - messageStart, StandardCharsets.UTF_8);
		int space = code.indexOf(' ');
		return (space < 0) ? new Failure(code, 0, message, details) : new Failure(code.substring(0, space),
				Integer.parseInt(code, space + 1, code.length(), 10), message, details);
	}

	/**
	 * Where a failure happened.
	 *
	 * @param call the kind and name of the call, such as {@code command 'orders.place'}
	 * @param member the ID of the member that ran the handler
	 * @param traceId the ID of the trace, if there is one
	 */
	public record Origin(String call, int member, @Nullable String traceId) {
	}

	/**
	 * The part of a failure that only the detailed form has.
	 *
	 * @param origin where it happened
	 * @param refusal whether the application refused the call on purpose
	 * @param denial whether Spring Security denied the call
	 * @param response the problem detail and headers, in the format of {@link WebErrors}
	 * @param exception the exception, in the format of {@link ExceptionCodec}
	 */
	record Details(Origin origin, boolean refusal, Denial denial, byte @Nullable [] response,
			byte @Nullable [] exception) {

		void writeTo(ByteWriter out) {
			out.writeString(this.origin.call());
			out.writeSignedNumber(this.origin.member());
			out.writeOptional(this.origin.traceId(), ByteWriter::writeString);
			out.writeBoolean(this.refusal);
			out.writeNumber(this.denial.ordinal());
			out.writeOptional(this.response, ByteWriter::writeBytes);
			out.writeOptional(this.exception, ByteWriter::writeBytes);
		}

		static Details readFrom(ByteReader in) throws MalformedDataException {
			Origin origin = new Origin(readString(in), (int) in.readSignedNumber(),
					in.readOptional(Details::readString));
			return new Details(origin, in.readBoolean(), Denial.values()[in.readNumber(Denial.values().length - 1)],
					in.readOptional(Details::readBytes), in.readOptional(Details::readBytes));
		}

		private static String readString(ByteReader in) throws MalformedDataException {
			return in.readString(in.remaining());
		}

		private static byte[] readBytes(ByteReader in) throws MalformedDataException {
			return in.readBytes(ExceptionCodec.MAX_BYTES);
		}

	}

}
