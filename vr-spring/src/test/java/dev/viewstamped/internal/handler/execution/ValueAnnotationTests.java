package dev.viewstamped.internal.handler.execution;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonManagedReference;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import dev.viewstamped.internal.json.ValueCodec;
import dev.viewstamped.internal.json.mapper.ExactJson;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ValueCodec} with classes that have Jackson annotations.
 */
class ValueAnnotationTests {

	private static final JsonMapper MAPPER = ExactJson.mapper();

	static final List<Object> VALUES = List.of(Renamed.FIRST, new Payment(new Card("4711"), List.of(new Cash())),
			new Email("a@b"), new Renaming("a", 5), new Factory("a"), new Sparse(List.of(), null, 0),
			new Outer(new Renaming("a", 5), 7), new Derived("a"));

	@ParameterizedTest
	@FieldSource("VALUES")
	void valueIsEqualAfterRoundTrip(Object value) {
		assertThat(roundTrip(value)).isEqualTo(value);
	}

	private static <T> T roundTrip(T value) {
		ValueCodec<T> codec = ValueCodec.of(value.getClass(), MAPPER);
		byte[] bytes = codec.encode(value);
		T read = codec.decode(bytes);
		assertThat(codec.update(bytes, read)).isSameAs(bytes);
		return read;
	}

	/**
	 * Properties that are omitted for web clients would otherwise be lost.
	 */
	@Test
	void emptyPropertiesAreWritten() {
		assertThat(ValueCodec.of(Sparse.class, MAPPER).encode(new Sparse(List.of(), null, 0))).asString()
			.isEqualTo("{\"texts\":[],\"text\":null,\"number\":0}");
	}

	@Test
	void cyclicReferencesSurviveRoundTrip() {
		Parent parent = new Parent();
		parent.children.add(new Child(parent));
		Parent read = roundTrip(parent);
		assertThat(read.children.get(0).parent).isSameAs(read);
		Node node = new Node();
		node.next = new Node();
		node.next.next = node;
		Node first = roundTrip(node);
		assertThat(first.next).isNotSameAs(first).satisfies((next) -> assertThat(next.next).isSameAs(first));
	}

	@Test
	void anySetterPropertiesSurviveRoundTrip() {
		Open open = new Open();
		open.put("a", 1);
		assertThat(roundTrip(open).others()).isEqualTo(Map.of("a", 1));
	}

	enum Renamed {

		@JsonProperty("1st")
		FIRST

	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "method")
	@JsonSubTypes({ @JsonSubTypes.Type(value = Card.class, name = "card"),
			@JsonSubTypes.Type(value = Cash.class, name = "cash") })
	interface Method {

	}

	record Card(String number) implements Method {

	}

	record Cash() implements Method {

	}

	record Payment(Method method, List<Method> others) {

	}

	record Email(@JsonValue String address) {

	}

	record Renaming(@JsonProperty("n") String name, @JsonFormat(shape = JsonFormat.Shape.STRING) long number) {

	}

	record Outer(@JsonUnwrapped Renaming renaming, int total) {

	}

	record Factory(@JsonProperty("t") String text) {

		@JsonCreator
		static Factory of(@JsonProperty("t") String text) {
			return new Factory(text);
		}

	}

	@JsonInclude(JsonInclude.Include.NON_EMPTY)
	record Sparse(List<String> texts, @Nullable String text, @JsonInclude(JsonInclude.Include.NON_DEFAULT) int number) {

	}

	record Derived(String text) {

		@JsonIgnore
		public int getLength() {
			return this.text.length();
		}

	}

	static class Parent {

		@JsonManagedReference
		private List<Child> children = new ArrayList<>();

	}

	static class Child {

		@JsonBackReference
		private @Nullable Parent parent;

		Child() {
		}

		Child(Parent parent) {
			this.parent = parent;
		}

	}

	@JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
	static class Node {

		private @Nullable Node next;

	}

	static class Open {

		private final Map<String, Object> others = new LinkedHashMap<>();

		@JsonAnyGetter
		Map<String, Object> others() {
			return this.others;
		}

		@JsonAnySetter
		void put(String name, Object value) {
			this.others.put(name, value);
		}

	}

}
