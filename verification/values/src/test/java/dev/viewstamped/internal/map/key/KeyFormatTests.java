package dev.viewstamped.internal.map.key;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Month;
import java.time.YearMonth;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import com.example.stored.Cents;
import com.example.stored.JavaValues.Colour;
import com.example.stored.KotlinKeys;
import dev.viewstamped.internal.json.ReferenceFile;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Pins the bytes of each key type in a map, a partitioned map and an index, and the
 * encoding in its schema.
 */
class KeyFormatTests {

	private static final ReferenceFile REFERENCE = ReferenceFile.read("keys.txt");

	private static final HexFormat HEX = HexFormat.of();

	static Stream<Arguments> keys() {
		Map<String, Object> keys = new LinkedHashMap<>();
		keys.put("string", "a");
		keys.put("unicode", "é\uD83D\uDE00");
		keys.put("byte", (byte) -1);
		keys.put("short", (short) 300);
		keys.put("int", 70_000);
		keys.put("long", 5L);
		keys.put("smallestLong", Long.MIN_VALUE);
		keys.put("bigInteger", BigInteger.TWO.pow(70).negate());
		keys.put("float", 3.355445E7f);
		keys.put("double", -2e23);
		keys.put("bigDecimal", new BigDecimal("19.90"));
		keys.put("boolean", true);
		keys.put("uuid", new UUID(1, 2));
		keys.put("instant", Instant.ofEpochMilli(1500));
		keys.put("localDate", LocalDate.of(2020, 1, 2));
		keys.put("localDateTime", LocalDate.of(2020, 1, 2).atTime(3, 4));
		keys.put("yearMonth", YearMonth.of(2020, 1));
		keys.put("constant", Colour.RED);
		keys.put("renamedConstant", Colour.GREY);
		keys.put("month", Month.MARCH);
		keys.put("record", new Seat("a", 1, 2L));
		keys.put("nestedRecord", new Ticket(new Seat("a", 1, null), Colour.RED));
		keys.putAll(KotlinKeys.INSTANCE.getAll());
		return keys.entrySet().stream().map((key) -> Arguments.of(key.getKey(), key.getValue()));
	}

	@ParameterizedTest
	@MethodSource("keys")
	@SuppressWarnings("unchecked")
	void keyHasItsRecordedBytes(String name, Object key) {
		Class<Object> type = (Class<Object>) key.getClass();
		KeyCodec<Object> plain = new KeyCodec<>(type);
		KeyCodec<Object> partitioned = KeyCodec.partitioned(type);
		REFERENCE.assertHas(name,
				String.join(" ", HEX.formatHex(plain.encode(key)), HEX.formatHex(partitioned.encode(key)),
						HEX.formatHex(plain.encodeIndexed(key)), plain.schema().encoding()));
		assertThat(plain.decode(plain.encode(key))).isEqualTo(key);
		assertThat(partitioned.decode(partitioned.encode(key))).isEqualTo(key);
	}

	@Test
	void eachLineHasAKey() {
		assertThat(keys().map((key) -> (String) key.get()[0])).containsAll(REFERENCE.forms().keySet());
	}

	@Test
	void valueClassHasTheBytesAndSchemaOfItsUnderlyingType() {
		Map.of("valueClassOfLong", "long", "nestedValueClass", "long", "valueClassOfString", "string", "jvmRecord",
				"record")
			.forEach((kotlin, java) -> assertThat(REFERENCE.form(kotlin)).isEqualTo(REFERENCE.form(java)));
		assertThat(new KeyCodec<>(Cents.class).schema()).isEqualTo(new KeyCodec<>(Long.class).schema());
	}

	record Seat(String venue, long row, @Nullable Long price) {
	}

	record Ticket(Seat seat, Colour colour) {
	}

}
