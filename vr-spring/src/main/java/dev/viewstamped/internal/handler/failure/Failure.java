package dev.viewstamped.internal.handler.failure;

import dev.viewstamped.internal.json.UnreadableJsonException;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import org.jspecify.annotations.Nullable;

/**
 * The result of a command or query that failed, as it is sent to the caller. It starts
 * with the byte 1. A later release may append to it.
 *
 * @param code the failure code
 * @param status the HTTP status, or 0 for none
 * @param message the sanitized message
 * @param details where and how a handler failed, or {@code null} if none ran or the
 * caller needs no details
 */
public record Failure(String code, int status, String message, @Nullable Details details) {

	private static final byte STATUS = 1;

	public Failure(String code, String message) {
		this(code, 0, message, null);
	}

	/**
	 * Add the origin to a failure that the library detected.
	 * @param origin the origin, or {@code null} if the caller needs no details
	 */
	public Failure at(@Nullable Origin origin) {
		return (origin != null)
				? new Failure(this.code, this.status, this.message, new Details(origin, false, Denial.NONE, null, null))
				: this;
	}

	public byte[] encode() {
		ByteWriter out = new ByteWriter(512);
		out.writeByte(STATUS);
		out.writeString(this.code);
		out.writeNumber(this.status);
		out.writeString(this.message);
		out.writeOptional(this.details, (to, details) -> details.writeTo(to));
		return out.toByteArray();
	}

	/**
	 * Decode the result of a command or query.
	 * @return the failure, or {@code null} if the result is not one
	 * @throws UnreadableJsonException if the result is truncated
	 */
	public static @Nullable Failure in(byte[] result) {
		if (result.length == 0 || result[0] != STATUS) {
			return null;
		}
		try {
			ByteReader in = new ByteReader(result, 1, result.length - 1);
			return new Failure(readString(in), in.readNumber(Integer.MAX_VALUE), readString(in),
					in.readOptional(Details::readFrom));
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
		catch (UnreadableJsonException _) {
			// The malformed result is reported later, when the caller decodes it
			return false;
		}
	}

	private static String readString(ByteReader in) throws MalformedDataException {
		return in.readString(in.remaining());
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
	 * The details that a caller needs to rebuild the exception of a handler.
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
					in.readOptional(Failure::readString));
			return new Details(origin, in.readBoolean(), Denial.values()[in.readNumber(Denial.values().length - 1)],
					in.readOptional(Details::readBytes), in.readOptional(Details::readBytes));
		}

		private static byte[] readBytes(ByteReader in) throws MalformedDataException {
			return in.readBytes(ExceptionCodec.MAX_BYTES);
		}

	}

}
