package dev.viewstamped.internal.handler.failure;

import java.util.HexFormat;
import java.util.Objects;

import dev.viewstamped.internal.handler.failure.Failure.Details;
import dev.viewstamped.internal.handler.failure.Failure.Origin;
import dev.viewstamped.internal.json.mapper.ExactJson;
import org.junit.jupiter.api.Test;

import org.springframework.http.HttpStatus;
import org.springframework.web.ErrorResponseException;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Pins the bytes of a {@link Failure} and its parts, which two releases exchange.
 */
class FailureFormatTests {

	private static final HexFormat HEX = HexFormat.of();

	@Test
	void failureHasTheRecordedBytes() {
		Details details = new Details(new Origin("c", 2, "t"), true, Denial.AUTHENTICATION, new byte[] { 3 },
				new byte[] { 4 });
		assertThat(HEX.formatHex(new Failure("code", 409, "m", details).encode()))
			.isEqualTo("0104636f64659903016d010163020101740102010103010104");
	}

	@Test
	void exceptionHasTheRecordedBytes() throws Exception {
		AllowedExceptions allowed = new AllowedExceptions();
		allowed.add(SoldOut.class);
		ExceptionCodec codec = new ExceptionCodec(allowed, ExactJson.mapper());
		assertThat(HEX.formatHex(Objects.requireNonNull(codec.write(new SoldOut(7), true))))
			.isEqualTo("01436465762e766965777374616d7065642e696e7465726e616c2e68616e646c65722e6661696c7572652e"
					+ "4661696c757265466f726d6174546573747324536f6c644f75740101016d01047365617402ff37");
	}

	@Test
	void responseHasTheRecordedText() {
		ErrorResponseException error = new ErrorResponseException(HttpStatus.CONFLICT);
		error.setDetail("taken");
		error.getBody().setProperty("seat", 7);
		error.getHeaders().add("Retry-After", "1");
		assertThat(WebErrors.writeResponse(error)).asString().isEqualTo("""
				{"status":409,"headers":{"values":{"Retry-After":["1"]}},"body":{"type":null,"title":"Conflict",\
				"status":409,"detail":"taken","instance":null,"properties":{"seat":7}}}""");
	}

	@SuppressWarnings("serial")
	static class SoldOut extends RuntimeException {

		final int seat;

		SoldOut(int seat) {
			super("m");
			this.seat = seat;
		}

	}

}
