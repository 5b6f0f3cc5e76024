package dev.viewstamped.internal.feature.idempotency;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.Date;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.viewstamped.internal.json.JsonArguments;
import dev.viewstamped.internal.json.JsonType;
import dev.viewstamped.internal.json.ValueCodec;
import dev.viewstamped.internal.json.mapper.ExactJson;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Fingerprints}.
 */
@SuppressWarnings("NullAway")
class FingerprintsTests {

	private final JsonMapper mapper = ExactJson.mapper();

	private final Fingerprints fingerprints = new Fingerprints(this.mapper,
			ExactJson.mapper(List.of((builder) -> builder.addMixIn(Secret.class, Encrypted.class))));

	@Test
	void orderOfSetsAndMapsMakesNoDifferenceAtAnyDepth() {
		assertSame(new Any(List.of(set(set(1, 2), map("a", set("x", "y"), "b", 2)))),
				new Any(List.of(set(map("b", 2, "a", set("y", "x")), set(2, 1)))));
		assertSame(new Any(json("{'a':1,'b':[1,2]}")), new Any(json("{'b':[1,2],'a':1}")));
	}

	@Test
	void differentValuesHaveDifferentFingerprints() {
		List<Object> values = Arrays.asList(null, "", "1", 1, 2, 1.5, true, "\ud800", "?", List.of(), List.of(1, 2),
				List.of(2, 1), List.of(List.of(1), 2), Arrays.asList(1, null, 2), List.of("ab", "c"),
				List.of("a", "bc"), Set.of(1, 2), Map.of("a", 1, "b", 2), Map.of("a", 2, "b", 1), new int[] { 1, 2 },
				new int[] { 2, 1 }, new byte[] { 1 }, new byte[] { 2 }, new Date(1), new Date(2),
				Instant.ofEpochSecond(0, 1), Instant.ofEpochSecond(0, 2), new BigDecimal("0.10000000000000000001"),
				new BigDecimal("0.1"), json("[3,4]"), json("[4,3]"), Tone.LOW, Tone.HIGH, new Transfer("a", "b"),
				new Transfer("b", "a"), new Transfer("a", null), new Transfer(null, "a"), new Secret("a"),
				new Secret("b"));
		for (Object one : values) {
			for (Object other : values) {
				assertThat(matches(new Any(one), new Any(other))).as("%s and %s", one, other).isEqualTo(one == other);
			}
		}
	}

	@Test
	void explicitNullDiffersFromAbsence() {
		List<Object> patches = List.of(Map.of(), Collections.singletonMap("mail", null),
				Collections.singletonMap("phone", null), Map.of("fax", Optional.empty()), json("{'name':null}"),
				json("{'city':null}"), json("{'city':{}}"), json("{'city':{'zip':null}}"), new Patch(null, null),
				new Patch(Optional.empty(), null), new Patch(null, json("null")));
		for (Object one : patches) {
			for (Object other : patches) {
				assertThat(matches(new Any(one), new Any(other))).as("%s and %s", one, other).isEqualTo(one == other);
			}
		}
	}

	@Test
	void patchReachesItsHandlerWithItsAbsentProperties() {
		ValueCodec<Contact> codec = ValueCodec.of(Contact.class, ExactJson.mapper());
		Contact withoutMail = new Contact();
		withoutMail.mail = Optional.empty();
		Contact withoutPhone = new Contact();
		withoutPhone.phone = Optional.empty();
		Contact received = codec.decode(codec.encode(withoutMail));
		assertThat(received).usingRecursiveComparison().isEqualTo(withoutMail);
		assertThat(matches(new Any(received), new Any(codec.decode(codec.encode(withoutPhone))))).isFalse();
		byte[] both = "{\"mail\":\"a\",\"phone\":\"1\",\"fax\":2}".getBytes(StandardCharsets.UTF_8);
		assertThat(codec.decode(codec.update(both, withoutMail))).usingRecursiveComparison().isEqualTo(withoutMail);
	}

	@Test
	void orderCountsIfTheDeclaredTypeKeepsIt() {
		Rules rules = new Rules(new LinkedHashMap<>(map("a", 1, "b", 2)), new LinkedHashSet<>(set(1, 2)));
		assertThat(matches(rules, new Rules(new LinkedHashMap<>(map("b", 2, "a", 1)), rules.set()))).isFalse();
		assertThat(matches(rules, new Rules(rules.map(), new LinkedHashSet<>(set(2, 1))))).isFalse();
		assertSame(rules, rules);
	}

	@Test
	void subtypesWithEqualFieldsDiffer() {
		assertThat(matches(new Payment(List.of(new Card("1"))), new Payment(List.of(new Voucher("1"))))).isFalse();
	}

	@Test
	void laterReleaseMayAddNullablePropertiesAndRenameWithAliases() {
		Before before = new Before(5, List.of(new Transfer("a", "b")), Tone.LOW);
		assertSame(before, new After(Optional.empty(), Pitch.DEEP, List.of(new Move(null, "b", "a")), null, 5));
		assertThat(matches(before, new After(Optional.empty(), Pitch.DEEP, List.of(new Move(null, "a", "b")), null, 5)))
			.isFalse();
		assertThat(matches(before, new After(Optional.of(""), Pitch.DEEP, List.of(new Move(null, "b", "a")), null, 5)))
			.isFalse();
	}

	@Test
	void argumentsCompareLikeTheComponentsOfARecord() {
		JavaType string = this.mapper.constructType(String.class);
		JsonArguments arguments = new JsonArguments(this.mapper,
				List.of(new JsonArguments.Parameter("note", List.of(), string, true, null),
						new JsonArguments.Parameter("target", List.of("to"), string, false, null),
						new JsonArguments.Parameter("from", List.of(), string, false, null)));
		byte[] fingerprint = of(new Transfer("a", "b"));
		assertThat(this.fingerprints.matches(fingerprint, arguments, new Object[] { null, "b", "a" })).isTrue();
		assertThat(this.fingerprints.matches(fingerprint, arguments, new Object[] { null, "a", "b" })).isFalse();
		assertThat(this.fingerprints.matches(fingerprint, arguments, new Object[] { "", "b", "a" })).isFalse();
	}

	@Test
	void moduleThatWritesOtherJsonEachTimeMakesNoDifference() {
		assertSame(new Any(new Secret("a")), new Any(new Secret("a")));
	}

	@Test
	void objectMayReferToItself() {
		assertSame(ring("a"), ring("a"));
		assertThat(matches(ring("a"), ring("b"))).isFalse();
	}

	@Test
	void formatNeverChanges() {
		assertThat(HexFormat.of()
			.formatHex(of(new Any(List.of(1, "a", Tone.LOW, Set.of(Instant.EPOCH), Map.of("b", 1.5)))))).isEqualTo(
					"4799838af358deb2d07af75ea6282ea95f1622a7704c2247deeccd04792e7f1e8492b2a28492b2a2ab4f0f5bab4f0f5b");
	}

	private void assertSame(Object one, Object other) {
		assertThat(matches(one, other)).isTrue();
		assertThat(matches(other, one)).isTrue();
	}

	private boolean matches(Object first, Object retry) {
		return this.fingerprints.matches(of(first), codecOf(retry), retry);
	}

	private byte[] of(Object message) {
		return this.fingerprints.of(codecOf(message), message);
	}

	private JsonType codecOf(Object message) {
		return new JsonType(this.mapper, this.mapper.constructType(message.getClass()));
	}

	private JsonNode json(String text) {
		return this.mapper.readTree(text.replace('\'', '"'));
	}

	private static Set<Object> set(Object... elements) {
		return new LinkedHashSet<>(List.of(elements));
	}

	private static Map<String, Object> map(String firstKey, Object first, String secondKey, Object second) {
		Map<String, Object> map = new LinkedHashMap<>();
		map.put(firstKey, first);
		map.put(secondKey, second);
		return map;
	}

	private static Link ring(String name) {
		Link link = new Link();
		link.name = name;
		link.next = link;
		return link;
	}

	record Any(@Nullable Object value) {
	}

	record Rules(LinkedHashMap<String, Object> map, LinkedHashSet<Object> set) {
	}

	static class Contact {

		@Nullable Optional<String> mail;

		@Nullable Optional<String> phone;

	}

	static class Patch {

		final Optional<String> mail;

		final JsonNode extra;

		Patch(Optional<String> mail, JsonNode extra) {
			this.mail = mail;
			this.extra = extra;
		}

	}

	record Transfer(@Nullable String from, @Nullable String to) {
	}

	record Move(@Nullable String note, @JsonAlias("to") String target, @JsonProperty("from") String source) {
	}

	record Before(int amount, List<Transfer> transfers, Tone tone) {
	}

	record After(Optional<String> reason, Pitch tone, @JsonAlias("transfers") List<Move> moves, @Nullable String note,
			@JsonAlias( {
					"price", "amount" }) long cents){
	}

	enum Tone {

		LOW, HIGH

	}

	enum Pitch {

		HIGH, @JsonAlias("LOW")
		DEEP

	}

	record Payment(List<Means> means) {
	}

	sealed interface Means {

	}

	record Card(String number) implements Means {
	}

	record Voucher(String number) implements Means {
	}

	static class Link {

		String name;

		Link next;

	}

	record Secret(String text) {
	}

	@JsonSerialize(using = Randomizing.class)
	interface Encrypted {

	}

	static class Randomizing extends ValueSerializer<Object> {

		@Override
		public void serialize(Object value, JsonGenerator generator, SerializationContext context) {
			generator.writeString(UUID.randomUUID().toString());
		}

	}

}
