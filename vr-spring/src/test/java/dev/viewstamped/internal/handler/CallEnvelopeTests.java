package dev.viewstamped.internal.handler;

import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.viewstamped.CallerPrincipal;
import dev.viewstamped.CallerPrincipal.Authority;
import dev.viewstamped.CallerPrincipal.Kind;
import dev.viewstamped.Command;
import dev.viewstamped.internal.spi.HandlerRefusal;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for {@link CallEnvelope}.
 */
class CallEnvelopeTests {

	private static final CallerPrincipal ANN = new CallerPrincipal(Kind.REMEMBERED, "än",
			List.of(new Authority("R", null), new Authority("F", Instant.ofEpochSecond(2, 3))));

	private static final CallEnvelope FULL = CallEnvelope.of(ANN, Map.of("h", "1"), Map.of("t", ""));

	private final PayloadMapper mapper = new PayloadMapper();

	private final MessageType type = this.mapper.typeOf(HandlerKind.COMMAND, Put.class);

	@Test
	void emptyEnvelopeIsASharedConstantOfOneByte() {
		assertThat(CallEnvelope.of(CallerPrincipal.NONE, Map.of(), Map.of())).isSameAs(CallEnvelope.EMPTY);
		assertThat(CallEnvelope.EMPTY.encode()).containsExactly(0);
		assertThat(CallEnvelope.in(payload(CallEnvelope.EMPTY))).isSameAs(CallEnvelope.EMPTY);
	}

	@Test
	void formatStaysTheSame() {
		assertThat(HexFormat.of().formatHex(FULL.encode())).isEqualTo(
				"22" + "0115" + "0203c3a46e02" + "015200" + "014601000000000000000203" + "030401680131" + "0403017400");
	}

	@Test
	void allPartsArriveAndThePayloadFollows() {
		byte[] payload = payload(FULL);
		CallEnvelope read = Objects.requireNonNull(CallEnvelope.in(payload));
		assertThat(read.principal()).isEqualTo(ANN);
		assertThat(read.headers()).isUnmodifiable().isEqualTo(Map.of("h", "1"));
		assertThat(read.trace()).isEqualTo(Map.of("t", ""));
		assertThat(PayloadMapper.nameIn(payload)).isEqualTo("put");
		assertThat(this.mapper.decode(payload, this.type)).isEqualTo(new Put("v"));
		assertThat(this.mapper.canDecodeFully(payload, this.type)).isTrue();
	}

	@Test
	void fieldOfALaterReleaseIsSkipped() {
		CallEnvelope read = Objects
			.requireNonNull(CallEnvelope.in(HexFormat.of().parseHex("0a" + "7f02abcd" + "030401680131")));
		assertThat(read.headers()).isEqualTo(Map.of("h", "1"));
	}

	@Test
	void truncatedEnvelopeIsMalformed() {
		byte[] envelope = FULL.encode();
		for (int length = 0; length < envelope.length; length++) {
			byte[] truncated = Arrays.copyOf(envelope, length);
			assertThat(CallEnvelope.in(truncated)).isNull();
			assertThat(PayloadMapper.nameIn(truncated)).isNull();
		}
	}

	@Test
	void noDamagedByteCausesAnException() {
		byte[] intact = payload(FULL);
		assertThatNoException().isThrownBy(() -> IntStream.range(0, intact.length * 256).forEach((damage) -> {
			byte[] damaged = intact.clone();
			damaged[damage / 256] = (byte) damage;
			CallEnvelope.in(damaged);
			PayloadMapper.nameIn(damaged);
		}));
	}

	@Test
	void principalThatIsTooLargeFailsOnlyAHandlerThatAsksForIt() {
		String large = "x".repeat(CallEnvelope.MAX_FIELD_BYTES);
		CallEnvelope read = Objects.requireNonNull(CallEnvelope.in(payload(CallEnvelope
			.of(new CallerPrincipal(Kind.FULL, large, List.of()), Map.of("h", "1"), Map.of("t", large)))));
		assertThat(read.headers()).containsKey("h");
		assertThat(read.trace()).isEmpty();
		assertThatExceptionOfType(HandlerRefusal.class).isThrownBy(read::principal)
			.withMessageContaining("more than 32768 bytes");
	}

	@Test
	void headersThatAreTooLargeAreNotSent() {
		Map<String, String> headers = Map.of("photo", "x".repeat(CallEnvelope.MAX_FIELD_BYTES));
		assertThatIllegalArgumentException()
			.isThrownBy(() -> payload(CallEnvelope.of(CallerPrincipal.NONE, headers, Map.of())))
			.withMessageContaining("The headers [photo] have more than 32768 bytes");
	}

	@Test
	void refusalQuotesOnlyTheFirstHeaders() {
		Map<String, String> headers = IntStream.range(0, 100_000)
			.mapToObj(Integer::toString)
			.collect(Collectors.toMap((name) -> name, (name) -> name));
		assertThatIllegalArgumentException()
			.isThrownBy(() -> payload(CallEnvelope.of(CallerPrincipal.NONE, headers, Map.of())))
			.satisfies((ex) -> assertThat(String.valueOf(ex.getMessage()).length()).isLessThan(500));
	}

	private byte[] payload(CallEnvelope envelope) {
		return this.mapper.encode(envelope, "put", this.type, new Put("v"));
	}

	record Put(String value) implements Command<Void> {
	}

}
