package dev.viewstamped.internal.json;

import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.List;

import com.example.stored.Annotated;
import com.example.stored.Boxed;
import com.example.stored.Cents;
import com.example.stored.Sample;
import com.example.stored.Unboxed;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.viewstamped.internal.json.mapper.ExactJson;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests that JSON of another type, or from a build before the forms were fixed, is read
 * correctly or not at all.
 */
class OtherFormTests {

	private static final List<JsonMapper> MAPPERS = List.of(ExactJson.mapper(), ExactJson.mapper(List.of()));

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			zoneId                | ["ZoneRegion","Europe/Berlin"]
			enumSet               | ["RegularEnumSet",["RED","GRAY"]]
			mediaType             | {"type":"text","subtype":"plain","parameters":{},"hash":0,"toStringValue":null}
			httpMethod            | {"name":"GET"}
			statusCode            | ["HttpStatus","OK"]
			dataSize              | {"bytes":1024}
			valueClass            | {"value":5}
			sealedValueClass      | {"@type":"Refunded","cents":5}
			valueClassesOfObjects | [{"address":{"street":"a","number":0}}]
			valueClassesOfObjects | [{"address":null}]
			renamedValueClasses   | [{"site":{"street":"a","number":0}}]
			valueClassesOfMaps    | [{"byName":{}}]
			kotlinDurations       | [{"rawValue":60000000000}]
			kotlinInstant         | {"epochSeconds":1,"nanosecondsOfSecond":0}
			kotlinUuid            | {"mostSignificantBits":1,"leastSignificantBits":2}
			uInt                  | {"data":5}
			unboxed               | {"duration":60000000000}
			unboxed               | {"timeout":60000000000}
			unboxed               | {"uInt":-1}
			""")
	void earlierFormIsUnreadable(String sample, String json) {
		assertUnreadable(sample, json);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			month       | "MARCH"
			localeKeys  | {"en_US":1}
			float64     | 1.9999999999999998E23
			doubleKeys  | {"1.9999999999999998E23":1}
			openApiModel| {"pet_type":"cat","lives":9,"pet_type":"cat"}
			""")
	void earlierFormIsRead(String name, String json) {
		Sample sample = sample(name);
		MAPPERS.forEach((mapper) -> assertThat(read(mapper, sample.type(), json)).matches(sample::isSameAs));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			unboxed         | {"duration":30000}
			unboxed         | {"duration":null}
			unboxed         | {"cents":null}
			unboxed         | {"cents":19.99}
			unboxed         | {"cents":-1}
			unboxed         | {"uByte":256}
			boxed           | {"uInt":4294967296}
			valueClass      | "5"
			valueClass      | -1
			uLong           | 18446744073709551616
			kotlinDurations | ["PT2400000H0.000000001S"]
			kotlinInstant   | 1500
			dataSize        | "5"
			mediaType       | "TEXT/PLAIN"
			unsignedKeys    | {"-1":1}
			""")
	void valueThatWouldChangeIsUnreadable(String sample, String json) {
		assertUnreadable(sample, json);
	}

	@Test
	void propertyMayBecomeNullable() {
		String json = "{\"cents\":7,\"duration\":\"PT1S\",\"uInt\":4294967294}";
		for (JsonMapper mapper : MAPPERS) {
			for (Class<?> type : List.of(Unboxed.class, Boxed.class)) {
				assertThat(read(mapper, type, json).toString()).contains("cents=Cents(value=7)", "duration=1s",
						"uInt=4294967294");
			}
			assertThat(read(mapper, Cents.class, "7")).hasToString("Cents(value=7)");
		}
	}

	@Test
	void absentPropertiesHaveTheirDefaults() {
		MAPPERS.forEach((mapper) -> assertThat(read(mapper, Unboxed.class, "{\"maybeId\":null}"))
			.matches(sample("unboxed")::isSameAs));
	}

	@Test
	void aliasWorksBesideAValueClass() {
		MAPPERS.forEach((mapper) -> assertThat(read(mapper, Annotated.class, "{\"amount\":5,\"mail\":\"a\"}"))
			.matches(sample("annotated")::isSameAs));
	}

	@Test
	void ignoredPropertyIsNoLossInAnyPosition() {
		byte[] json = "{\"first\":1,\"kept\":2,\"last\":3}".getBytes(StandardCharsets.UTF_8);
		MAPPERS.forEach(
				(mapper) -> assertThat(ValueCodec.of(Reduced.class, mapper).decode(json)).isEqualTo(new Reduced(2)));
	}

	private static void assertUnreadable(String sample, String json) {
		MAPPERS.forEach((mapper) -> assertThatIllegalArgumentException()
			.isThrownBy(() -> read(mapper, sample(sample).type(), json))
			.withMessageContaining("cannot be read"));
	}

	private static Sample sample(String name) {
		return Sample.all().stream().filter((sample) -> sample.name().equals(name)).findFirst().orElseThrow();
	}

	private static Object read(JsonMapper mapper, Type type, String json) {
		return ValueCodec.of(type, mapper).decode(json.getBytes(StandardCharsets.UTF_8));
	}

	@JsonIgnoreProperties({ "first", "last" })
	record Reduced(int kept) {
	}

}
