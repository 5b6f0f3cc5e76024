package dev.viewstamped.internal.handler.failure;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * Tests for {@link FailureCode}.
 */
@SuppressWarnings("serial")
class FailureCodeTests {

	@Test
	void codeIsSimpleNameInKebabCase() {
		assertThat(FailureCode.of(new IllegalArgumentException("no")))
			.isEqualTo(new FailureCode("illegal-argument", "no"));
		assertThat(FailureCode.of(new IOException("no")).code()).isEqualTo("io");
		assertThat(FailureCode.of(new HTTPTimeoutException()).code()).isEqualTo("http-timeout");
		assertThat(FailureCode.of(new Http2Error()).code()).isEqualTo("http2");
		assertThat(FailureCode.of(new Exception("no")).code()).isEqualTo("exception");
		assertThat(FailureCode.of(new IllegalStateException("no") {
		}).code()).isEqualTo("illegal-state");
	}

	@Test
	void wrapperExceptionUsesMessageOfCause() {
		IllegalStateException inner = new IllegalStateException("inner");
		assertThat(FailureCode.of(new RuntimeException(inner))).isEqualTo(new FailureCode("runtime", "inner"));
		assertThat(FailureCode.of(new CompletionException(inner))).isEqualTo(new FailureCode("completion", "inner"));
		assertThat(FailureCode.of(new CompletionException(new RuntimeException(inner))).message()).isEqualTo("inner");
		assertThat(FailureCode.of(new RuntimeException(new IllegalStateException())).message()).isEmpty();
		assertThat(
				FailureCode.of(new RuntimeException(new NullPointerException("Cannot invoke \"a.B.c()\""))).message())
			.isEmpty();
		assertThat(FailureCode.of(new RuntimeException("outer", inner)).message()).isEqualTo("outer");
	}

	@Test
	void classNamesAddedByJdkAreRemoved() {
		IllegalArgumentException noConstant = catchThrowableOfType(IllegalArgumentException.class,
				() -> Thread.State.valueOf("Q"));
		assertThat(FailureCode.of(noConstant).message()).isEqualTo("No enum constant Q");
		assertThat(FailureCode.of(new RuntimeException(noConstant)).message()).isEqualTo("No enum constant Q");
		assertThat(FailureCode.of(new RuntimeException(new IllegalStateException("inner").toString())).message())
			.isEqualTo("inner");
		assertThat(FailureCode.of(new ClassNotFoundException("com.example.Absent")).message()).isEmpty();
	}

	@Test
	void applicationMessageIsPreserved() {
		for (String message : List.of("shop.prod.Colour: not a colour", "Exception: none", "No enum constant",
				"in java.lang.IllegalStateException: inner", "a.b.c")) {
			assertThat(FailureCode.of(new IllegalStateException(message)).message()).isEqualTo(message);
		}
	}

	@Test
	void longMessageResemblingClassNameIsTruncated() {
		assertThat(FailureCode.of(new IllegalStateException("a.".repeat(1_000_000))).message()).hasSize(1000);
	}

	@Test
	void messageIsEmptyWhenThereIsNone() {
		assertThat(FailureCode.of(new IllegalStateException()).message()).isEmpty();
	}

	@Test
	@SuppressWarnings("NullAway")
	void jvmMessageWithClassNamesIsOmitted() {
		Object text = "a";
		Thread[] none = { null };
		for (ThrowingCallable failing : List.<ThrowingCallable>of(() -> ((Thread) text).start(),
				() -> Thread.class.cast(text), () -> none[0].start(), () -> none[0].getName().length(),
				() -> System.arraycopy(none, 0, new int[1], 0, 1), () -> Class.forName("com.example.Absent"))) {
			Throwable failure = catchThrowable(failing);
			assertThat(failure.getMessage()).isNotEmpty();
			assertThat(FailureCode.of(failure).message()).isEmpty();
			assertThat(FailureCode.of(new RuntimeException(failure)).message()).isEmpty();
		}
		assertThat(FailureCode.of(new NoClassDefFoundError("com/example/Absent")).message()).isEmpty();
	}

	@Test
	void otherMessagesOfJvmExceptionsArePreserved() {
		assertThat(FailureCode.of(catchThrowable(() -> Objects.requireNonNull(null, "customer must be known"))))
			.isEqualTo(new FailureCode("null-pointer", "customer must be known"));
		for (RuntimeException failure : List.of(new ClassCastException("Only cards can be refunded"),
				new NullPointerException("Cannot sell because there is no price"), new ArithmeticException("/ by zero"),
				new ArrayIndexOutOfBoundsException("Index 5 out of bounds for length 3"))) {
			assertThat(FailureCode.of(failure).message()).isEqualTo(failure.getMessage());
		}
	}

	@Test
	void longMessageIsTruncated() {
		assertThat(FailureCode.of(new IllegalStateException("x".repeat(1000))).message()).hasSize(1000);
		assertThat(FailureCode.of(new IllegalStateException("x".repeat(1001))).message()).hasSize(1000).endsWith("x…");
		assertThat(FailureCode.of(new IllegalStateException("x".repeat(998) + "😀xx")).message()).hasSize(999)
			.endsWith("x…");
	}

	static class HTTPTimeoutException extends RuntimeException {

	}

	static class Http2Error extends RuntimeException {

	}

}
