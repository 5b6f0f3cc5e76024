package dev.viewstamped.internal.json;

import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.zip.CRC32;

import com.example.stored.Sample;
import dev.viewstamped.internal.json.check.RoundTripCheck.Purpose;
import dev.viewstamped.internal.json.mapper.ExactJson;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.module.kotlin.KotlinModule;

import org.springframework.core.ResolvableType;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Pins the JSON of each kind of value. {@code .ci/run} repeats these tests on the newest
 * Jackson too.
 */
class ValueFormatTests {

	private static final ReferenceFile REFERENCE = ReferenceFile.read("values.txt");

	/** A customizer turns off the direct codecs, so these mappers run different code. */
	private static final List<JsonMapper> MAPPERS = List.of(ExactJson.mapper(), ExactJson.mapper(List.of()),
			ExactJson.mapper(List.of((builder) -> builder.addModule(new KotlinModule.Builder().build()))));

	static List<Sample> samples() {
		return Sample.all();
	}

	@Test
	void eachLineHasASample() {
		assertThat(samples()).map(Sample::name).containsAll(REFERENCE.forms().keySet()).doesNotHaveDuplicates();
	}

	@ParameterizedTest
	@MethodSource("samples")
	void valueIsWrittenInItsRecordedForm(Sample sample) {
		MAPPERS.forEach((mapper) -> REFERENCE.assertHas(sample.name(), write(mapper, sample.type(), sample.value())));
	}

	@ParameterizedTest
	@MethodSource("samples")
	void recordedFormIsRead(Sample sample) {
		for (JsonMapper mapper : MAPPERS) {
			Object read = ValueCodec.of(sample.type(), mapper)
				.decode(REFERENCE.form(sample.name()).getBytes(StandardCharsets.UTF_8));
			assertThat(read).matches(sample::isSameAs);
		}
	}

	@ParameterizedTest
	@MethodSource("samples")
	void formIsTheSameInEveryPlace(Sample sample) {
		ResolvableType type = ResolvableType.forType(sample.type());
		String form = REFERENCE.form(sample.name());
		for (JsonMapper mapper : MAPPERS) {
			assertThat(write(mapper, generic(List.class, type), List.of(sample.value()))).isEqualTo("[" + form + "]");
			assertThat(write(mapper, generic(Map.class, ResolvableType.forClass(String.class), type),
					Map.of("a", sample.value())))
				.isEqualTo("{\"a\":" + form + "}");
			assertThat(write(mapper, generic(Holder.class, type), new Holder<>(sample.value())))
				.isEqualTo("{\"a\":" + form + "}");
			JsonArguments arguments = new JsonArguments(mapper, List
				.of(new JsonArguments.Parameter("a", List.of(), mapper.constructType(sample.type()), false, null)));
			assertThat(arguments.writeLossless(new byte[0], new Object[] { sample.value() }, Purpose.STORE))
				.asString(StandardCharsets.UTF_8)
				.isEqualTo("{\"a\":" + form + "}");
		}
	}

	/** The checksum is that of the text of {@code toString}. */
	@Test
	void randomNumbersHaveOneText() {
		for (JsonMapper mapper : MAPPERS) {
			ValueCodec<Double> doubles = ValueCodec.of(Double.class, mapper);
			ValueCodec<Float> floats = ValueCodec.of(Float.class, mapper);
			SplittableRandom random = new SplittableRandom(1);
			CRC32 checksum = new CRC32();
			for (int i = 0; i < 20_000; i++) {
				checksum.update(doubles.encode(Double.longBitsToDouble(random.nextLong() & ~(1L << 52))));
				checksum.update(doubles.encode(Double.valueOf(random.nextInt(1000) + "e" + random.nextInt(-30, 30))));
				checksum.update(floats.encode(Float.intBitsToFloat(random.nextInt() & ~(1 << 23))));
			}
			assertThat(checksum.getValue()).isEqualTo(3236655375L);
		}
	}

	private static Type generic(Class<?> type, ResolvableType... arguments) {
		return ResolvableType.forClassWithGenerics(type, arguments).getType();
	}

	private static String write(JsonMapper mapper, Type type, Object value) {
		return new String(ValueCodec.of(type, mapper).encode(value), StandardCharsets.UTF_8);
	}

	record Holder<T>(T a) {
	}

}
