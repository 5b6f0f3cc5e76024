package dev.viewstamped.internal.feature.idempotency;

import java.util.HexFormat;
import java.util.List;
import java.util.Objects;

import com.example.stored.Sample;
import dev.viewstamped.internal.json.JsonType;
import dev.viewstamped.internal.json.ReferenceFile;
import dev.viewstamped.internal.json.check.RoundTripCheck.Purpose;
import dev.viewstamped.internal.json.mapper.ExactJson;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

/**
 * Pins the digest by which an idempotent retry is compared with the first call, for an
 * argument of each kind.
 */
class FingerprintFormatTests {

	private static final ReferenceFile REFERENCE = ReferenceFile.read("fingerprints.txt");

	private static final JsonMapper MAPPER = ExactJson.mapper();

	static List<Sample> samples() {
		return Sample.all();
	}

	@ParameterizedTest
	@MethodSource("samples")
	void argumentHasItsRecordedDigest(Sample sample) {
		JsonType codec = new JsonType(MAPPER, MAPPER.constructType(sample.type()));
		Object decoded = codec.read(codec.writeLossless(new byte[0], sample.value(), Purpose.STORE), 0);
		byte[] fingerprint = new Fingerprints(MAPPER, MAPPER).of(codec, Objects.requireNonNull(decoded));
		REFERENCE.assertHas(sample.name(), HexFormat.of().formatHex(fingerprint, 0, Digests.BYTES));
	}

}
