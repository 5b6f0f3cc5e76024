package dev.viewstamped.internal.handler.failure;

import java.io.Serializable;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import dev.viewstamped.internal.json.mapper.ExactJson;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the type of a rebuilt exception does not depend on its values.
 */
@SuppressWarnings("serial")
class ExceptionCodecTests {

	@Test
	void scalarKeepsItsTypeInAFieldOfAGeneralType() throws Exception {
		for (Serializable id : List.<Serializable>of("A7", 42L, 42, (short) 4, 1.5f, 'c', new UUID(1, 2),
				new BigDecimal("1.50"), LocalDate.EPOCH, Instant.EPOCH)) {
			NotFound copy = send(new NotFound("none", id, id));
			assertThat(copy.id).isEqualTo(id);
			assertThat(copy.key).isEqualTo(id);
		}
	}

	@Test
	void otherValueArrivesAsJsonValuesOrNotAtAll() throws Exception {
		NotFound copy = send(new NotFound("none", new OrderId(7), new OrderId(7)));
		assertThat(copy.id).isEqualTo(Map.of("number", 7));
		assertThat(copy.key).isNull();
		List<Object> cycle = new ArrayList<>();
		cycle.add(cycle);
		assertThat(send(new NotFound("none", cycle, 1L)).key).isEqualTo(1L);
	}

	@Test
	void enumConstantArrivesInAFieldOfAnInterfaceIfItsPackageIsAllowed() throws Exception {
		NotFound copy = send(new NotFound("none", Code.GONE, Code.GONE));
		assertThat(List.of(copy.id, copy.key)).containsOnly(Code.GONE);
		assertThat(send(new NotFound("none", 1, Thread.State.NEW)).key).isNull();
	}

	@Test
	void largeValuesAreLeftOut() throws Exception {
		NotFound copy = send(new NotFound("€".repeat(9000), "x".repeat(7000), 1L));
		assertThat(copy.getMessage()).startsWith("€€€").endsWith("…");
		assertThat(copy.id).isNull();
		assertThat(copy.key).isEqualTo(1L);
	}

	@Test
	void messageThatIsComputedFromAnOmittedValueDoesNotChangeTheType() throws Exception {
		assertThat(send(new Invalid("x".repeat(9000), Collections.nCopies(9000, "blank")))).isInstanceOf(Invalid.class)
			.hasMessage("…: ");
	}

	@SuppressWarnings("unchecked")
	private static <E extends Exception> E send(E exception) throws Exception {
		AllowedExceptions allowed = new AllowedExceptions();
		allowed.add(exception.getClass());
		ExceptionCodec codec = new ExceptionCodec(allowed, ExactJson.mapper());
		byte[] bytes = codec.write(exception, true);
		assertThat(bytes).isNotNull().hasSizeLessThanOrEqualTo(ExceptionCodec.MAX_BYTES);
		return (E) Objects.requireNonNull(codec.read(Objects.requireNonNull(bytes), ""));
	}

	enum Code {

		GONE {
		}

	}

	record OrderId(long number) implements Serializable {
	}

	static class Invalid extends RuntimeException {

		private final String input;

		private final List<String> errors;

		Invalid(String input, List<String> errors) {
			this.input = input;
			this.errors = errors;
		}

		@Override
		public String getMessage() {
			return this.input.strip() + ": " + String.join(", ", this.errors);
		}

	}

	static class NotFound extends RuntimeException {

		private final Object id;

		private final Serializable key;

		NotFound(String message, Object id, Serializable key) {
			super(message);
			this.id = id;
			this.key = key;
		}

	}

}
