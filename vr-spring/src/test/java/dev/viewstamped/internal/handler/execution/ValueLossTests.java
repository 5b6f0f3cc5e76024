package dev.viewstamped.internal.handler.execution;

import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.viewstamped.ValueType;
import dev.viewstamped.internal.json.ValueCodec;
import dev.viewstamped.internal.json.mapper.ExactJson;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.opentest4j.FileInfo;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for values that {@link ValueCodec} rejects because a round trip would change
 * them.
 */
class ValueLossTests {

	private static final JsonMapper MAPPER = ExactJson.mapper();

	@Test
	void valuesThatWouldChangeClassAreRejected() {
		assertRefused(new Document(Map.of("list", Arrays.asList(1, 5L))),
				"attributes.list[1] is a java.lang.Long but would be read back as a java.lang.Integer", "Declare it");
		for (Object value : List.of(BigDecimal.ONE, 1.5f, Instant.EPOCH, Color.RED, Set.of(1), new byte[] { 1 },
				new int[] { 1 }, Double.NaN, new Item("a"), new TreeMap<>(), Optional.of("a"))) {
			assertRefused(new Document(Map.of("a", value)), "attributes.a is a " + value.getClass().getTypeName(),
					"Declare it");
		}
		assertRefused(new Declared(new TreeMap<>(), List.of()), "map is a java.util.TreeMap",
				"java.util.LinkedHashMap");
		assertRefused(new Declared(Map.of(), new ArrayDeque<>()), "collection is a java.util.ArrayDeque");
		assertRefused(new Pet(new Dog()), "creature is a " + Dog.class.getName(), "@JsonTypeInfo");
		assertRefused(new At(new java.sql.Timestamp(5)), "date is a java.sql.Timestamp");
	}

	@Test
	void suggestedRemediesWork() {
		assertRefused(new Document(Map.of("a", 5L)),
				"Declare it as a Long, for example in a record or in a Map<String, Long>");
		assertAccepted(new ValueType<Map<String, Long>>() {
		}.type(), Map.of("a", 5L));
		assertRefused(new Document(Map.of("a", Map.of(1, 2))),
				"attributes.a has the key '1' of type "
						+ "java.lang.Integer, which would be read back as a java.lang.String",
				"Declare the type of the keys, as in Map<Integer, ...>");
		assertAccepted(new ValueType<Map<Integer, Integer>>() {
		}.type(), Map.of(1, 2));
		assertRefused(new Document(Map.of("a", Color.RED)), "Declare it as a Color");
		assertThatIllegalArgumentException().isThrownBy(() -> ValueCodec.of(FileInfo.class, MAPPER))
			.withMessageContaining("compiled without -parameters");
		assertThatIllegalArgumentException().isThrownBy(() -> ValueCodec.of(Place.class, MAPPER))
			.withMessageContainingAll("at file: ", "compiled without -parameters");
	}

	@Test
	void valuesThatWouldChangeContentAreRejected() {
		User user = new User();
		user.note = "secret";
		assertRefused(user, "note would be read back as null", "transient");
		assertRefused(new Hourly(LocalDateTime.of(2024, 1, 1, 12, 30)), "at is '2024-01-01T12:30'");
		assertRefused(new Loud("a"), "text is 'a!' but would be read back as 'a!!'");
	}

	@Test
	@SuppressWarnings("DoubleBraceInitialization") // Applications write this
	void collectionsAndSharedObjectsAreAccepted() {
		assertAccepted(Jobs.class, new Jobs(new PriorityQueue<>(List.of(3, 1, 2)), new ArrayList<>() {
			{
				add(1);
			}
		}));
		assertAccepted(Sorted.class, new Sorted());
		Entry shared = new Entry(List.of(1));
		assertAccepted(new ValueType<Pair<Entry>>() {
		}.type(), new Pair<>(shared, shared));
	}

	private static void assertAccepted(Type type, Object value) {
		ValueCodec<Object> codec = ValueCodec.of(type, MAPPER);
		byte[] bytes = codec.encode(value);
		assertThat(codec.update(bytes, codec.decode(bytes))).isSameAs(bytes);
	}

	@Test
	void valueThatJacksonCannotHandleIsRejectedWithPath() {
		assertThatIllegalArgumentException().isThrownBy(() -> ValueCodec.of(Zoo.class, MAPPER))
			.withMessageContainingAll("at animals[]: ", "is abstract", "a sealed type");
		assertRefused(new Broken(), "name: ", "out of order");
		Map<@Nullable String, Object> withNullKey = new HashMap<>();
		withNullKey.put(null, 1);
		assertRefused(new Document(withNullKey), "attributes", "Null key");
	}

	@Test
	void cyclesAndDeepNestingAreRefused() {
		Node node = new Node();
		node.next = node;
		assertRefused(node, "next: ", "cycle");
		node.next = new Node();
		node.next.next = node;
		assertRefused(node, "it contains itself or is nested more than 500 levels deep");
		assertRefused(chain(ExactJson.MAX_DEPTH + 1), "it contains itself or is nested more than 500 levels deep");
		assertThat(ValueCodec.of(Node.class, MAPPER).encode(chain(ExactJson.MAX_DEPTH))).isNotEmpty();
		assertRefused(new Endless(), "cannot be written as JSON");
	}

	private static Node chain(int length) {
		Node first = new Node();
		for (int i = 1; i < length; i++) {
			Node before = new Node();
			before.next = first;
			first = before;
		}
		return first;
	}

	private static void assertRefused(Object value, String... reasons) {
		assertRefused(value.getClass(), value, reasons);
	}

	private static void assertRefused(Type type, Object value, String... reasons) {
		assertThatIllegalArgumentException().isThrownBy(() -> ValueCodec.of(type, MAPPER).encode(value))
			.satisfies((ex) -> assertThat(ex.getMessage()).startsWith(value.getClass().getName())
				.contains(" cannot be written as JSON: ")
				.contains(reasons));
	}

	@Test
	void typesThatCannotBeInstantiatedAreRejected() {
		for (Type type : List.of(Runnable.class, Animal.class, new ValueType<List<Animal>>() {
		}.type(), Unmakeable.class)) {
			assertThatIllegalArgumentException().isThrownBy(() -> ValueCodec.of(type, MAPPER))
				.withMessageContaining("a sealed type");
		}
	}

	@Test
	void mapWithTypedKeysGetsAFixThatWorks() {
		assertThatIllegalArgumentException().isThrownBy(() -> ValueCodec.of(Visits.class, MAPPER))
			.withMessageContainingAll("@JsonValue", "@JsonCreator")
			.withMessageNotContaining("Make it a record");
		ValueCodec<FixedVisits> codec = ValueCodec.of(FixedVisits.class, MAPPER);
		FixedVisits visits = new FixedVisits(Map.of(new FixedId(7), 1));
		assertThat(codec.decode(codec.encode(visits))).isEqualTo(visits);
	}

	record CustomerId(long number) {
	}

	record Visits(Map<CustomerId, Integer> counts) {
	}

	record FixedId(long number) {

		@JsonValue
		String text() {
			return Long.toString(this.number);
		}

		@JsonCreator
		static FixedId of(String text) {
			return new FixedId(Long.parseLong(text));
		}

	}

	record FixedVisits(Map<FixedId, Integer> counts) {
	}

	enum Color {

		RED

	}

	record Document(Map<@Nullable String, Object> attributes) {

	}

	record Item(String name) {

	}

	record Declared(Map<String, Integer> map, Collection<String> collection) {

	}

	record At(Date date) {

	}

	record Hourly(@JsonFormat(pattern = "yyyy-MM-dd HH") LocalDateTime at) {

	}

	record Loud(String text) {

		Loud {
			text = text + "!";
		}

	}

	record Place(FileInfo file) {

	}

	record Jobs(PriorityQueue<Integer> queue, List<Integer> list) {

	}

	static class Sorted {

		private final SortedSet<String> texts = new TreeSet<>(Comparator.comparing(String::length));

		public SortedSet<String> getTexts() {
			return this.texts;
		}

	}

	record Pair<T>(T first, T second) {

	}

	record Entry(List<Integer> list) {

	}

	static class Creature {

	}

	static class Dog extends Creature {

	}

	record Pet(Creature creature) {

	}

	static class User {

		@JsonIgnore
		private @Nullable String note;

	}

	interface Animal {

	}

	record Zoo(List<Animal> animals) {

	}

	static class Broken {

		private @Nullable String name;

		public String getName() {
			throw new IllegalStateException("out of order: " + this.name);
		}

	}

	static class Node {

		private @Nullable Node next;

	}

	static class Endless {

		private int number;

		public int getNumber() {
			throw new StackOverflowError("as deep as it goes: " + this.number);
		}

	}

	abstract static class Unmakeable {

	}

}
