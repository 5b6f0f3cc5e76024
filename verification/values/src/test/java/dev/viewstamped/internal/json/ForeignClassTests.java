package dev.viewstamped.internal.json;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.reflect.Type;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.List;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashBasedTable;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableTable;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.Multimap;
import com.google.common.collect.TreeMultimap;
import com.google.protobuf.Api;
import dev.viewstamped.internal.json.mapper.ExactJson;
import dev.viewstamped.internal.support.FrameworkClasses;
import kotlin.UIntArray;
import kotlin.text.Regex;
import org.example.library.Bag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.datatype.guava.GuavaModule;

import org.springframework.core.ResolvableType;
import org.springframework.data.domain.AbstractAggregateRoot;
import org.springframework.data.domain.Limit;
import org.springframework.data.geo.Point;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;

import static com.example.libraries.TextForms.asText;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for classes whose source the application cannot change.
 */
@SuppressWarnings({ "NullAway", "serial" })
class ForeignClassTests {

	private static final FrameworkClasses PACKAGES = new FrameworkClasses(List.of("dev.viewstamped"));

	private static final JsonMapper PLAIN = ExactJson.mapper(PACKAGES);

	private static final JsonMapper GUAVA = with(new GuavaModule());

	private static final String REMEDY = "register a serializer and a deserializer";

	@ParameterizedTest
	@ValueSource(classes = { BitSet.class, InetSocketAddress.class, Regex.class, UIntArray.class, Point.class,
			Limit.class, HttpHeaders.class, ProblemDetail.class, OwnMediaType.class, HashMultimap.class,
			ArrayListMultimap.class, TreeMultimap.class, Multimap.class, Api.class })
	void classWithoutALastingFormIsRefusedAtStartup(Class<?> type) {
		assertThatIllegalArgumentException().isThrownBy(() -> ValueCodec.of(generic(Holder.class, type), PLAIN))
			.withMessageContainingAll("at content", REMEDY);
	}

	@Test
	void classThatNoDeclaredTypeShowsIsRefusedWhenItIsWritten() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> ValueCodec.of(Tagged.class, PLAIN).encode(new Tagged(new Point(1, 2))))
			.withMessageContainingAll("Point would be stored by its fields", REMEDY);
	}

	@Test
	void refusedClassIsStoredWithTheAdvisedSerializer() {
		JsonMapper mapper = with(
				asText(BitSet.class, (bits) -> Long.toString(bits.toLongArray()[0]),
						(text) -> BitSet.valueOf(new long[] { Long.parseLong(text) })),
				asText(Regex.class, Regex::getPattern, Regex::new),
				asText(Limit.class, (limit) -> Integer.toString(limit.max()),
						(text) -> Limit.of(Integer.parseInt(text))),
				asText(InetSocketAddress.class, InetSocketAddress::getHostString,
						(host) -> InetSocketAddress.createUnresolved(host, 80)));
		assertThat(write(mapper, BitSet.class, BitSet.valueOf(new long[] { 5 }))).isEqualTo("\"5\"");
		assertThat(write(mapper, Regex.class, new Regex("a"))).isEqualTo("\"a\"");
		assertThat(write(mapper, Limit.class, Limit.of(3))).isEqualTo("\"3\"");
		assertThat(write(mapper, InetSocketAddress.class, InetSocketAddress.createUnresolved("a", 80)))
			.isEqualTo("\"a\"");
	}

	@Test
	void mixInDefinesTheFormOfARefusedClass() {
		JsonMapper mapper = with(new SimpleModule().setMixInAnnotation(Point.class, PointMixIn.class));
		assertThat(write(mapper, Point.class, new Point(1, 2))).isEqualTo("{\"x\":1.0,\"y\":2.0}");
	}

	@Test
	void registeredSerializerReplacesTheLibrarysForm() {
		JsonMapper mapper = with(asText(MediaType.class, MediaType::getSubtype, (text) -> new MediaType("text", text)));
		assertThat(write(mapper, MediaType.class, MediaType.TEXT_HTML)).isEqualTo("\"html\"");
	}

	@Test
	void transientDataOfAnotherLibraryIsNotLost() {
		assertThatIllegalArgumentException().isThrownBy(() -> write(PLAIN, Bag.class, new Bag().with("a")))
			.withMessageContainingAll("transient fields would be lost", REMEDY);
	}

	@Test
	void transientFieldsOfTheApplicationAreIgnored() {
		assertThat(write(PLAIN, Cached.class, new Cached().withCache())).isEqualTo("{}");
		assertThat(write(PLAIN, Order.class, new Order().withEvent())).isEqualTo("{}");
	}

	@Test
	void guavasCollectionsWorkWithItsModule() {
		HashMultimap<String, Integer> multimap = HashMultimap.create();
		multimap.put("a", 1);
		HashBasedTable<String, String, Integer> table = HashBasedTable.create();
		table.put("a", "b", 1);
		Collections value = new Collections(multimap, ImmutableListMultimap.of("a", 1), table,
				ImmutableTable.copyOf(table));
		ValueCodec<Collections> codec = ValueCodec.of(Collections.class, GUAVA);
		assertThat(codec.decode(codec.encode(value))).isEqualTo(value);
		assertThat(write(GUAVA, generic(HashBasedTable.class, String.class, String.class, Integer.class), table))
			.isEqualTo("{\"a\":{\"b\":1}}");
	}

	@Test
	void objectsInsideATrustedClassAreStillCompared() {
		Type type = generic(ArrayListMultimap.class, String.class, Secret.class);
		ArrayListMultimap<String, Secret> secrets = ArrayListMultimap.create();
		secrets.put("a", new Secret("name", null));
		assertThat(write(GUAVA, type, secrets)).isEqualTo("{\"a\":[{\"name\":\"name\"}]}");
		secrets.put("a", new Secret("name", "password"));
		assertThatIllegalArgumentException().isThrownBy(() -> write(GUAVA, type, secrets))
			.withMessageContaining("password would be read back as null");
	}

	@Test
	void keysAndScalarsInsideATrustedClassAreStillCompared() {
		Email verified = new Email("a@b", true);
		assertThatIllegalArgumentException()
			.isThrownBy(() -> write(GUAVA, generic(Multimap.class, String.class, Email.class),
					LinkedListMultimap.create(ImmutableListMultimap.of("a", verified))))
			.withMessageContaining("verified is 'true'");
		assertThatIllegalArgumentException()
			.isThrownBy(() -> write(GUAVA, generic(ImmutableListMultimap.class, Email.class, String.class),
					ImmutableListMultimap.of(verified, "a")))
			.withMessageContaining("verified is 'true'");
		assertThatIllegalArgumentException()
			.isThrownBy(() -> write(GUAVA, generic(ImmutableListMultimap.class, String.class, Object.class),
					ImmutableListMultimap.of("a", 5L)))
			.withMessageContaining("is a java.lang.Long");
	}

	@Test
	void swapOfSubtypesInsideATrustedClassIsStored() {
		ValueCodec<ArrayListMultimap<String, Posting>> codec = ValueCodec
			.of(generic(ArrayListMultimap.class, String.class, Posting.class), GUAVA);
		byte[] stored = codec
			.encode(ArrayListMultimap.create(ImmutableListMultimap.of("a", new Debit(5), "a", new Credit(5))));
		ArrayListMultimap<String, Posting> value = codec.decode(stored);
		value.get("a").add(value.get("a").remove(0));
		assertThat(codec.decode(codec.update(stored, value)).get("a")).containsExactly(new Credit(5), new Debit(5));
	}

	@Test
	void reorderingInsideATrustedClassIsStored() {
		ValueCodec<ArrayListMultimap<String, Integer>> codec = ValueCodec
			.of(generic(ArrayListMultimap.class, String.class, Integer.class), GUAVA);
		byte[] stored = codec.encode(ArrayListMultimap.create(ImmutableListMultimap.of("a", 1, "a", 2)));
		ArrayListMultimap<String, Integer> value = codec.decode(stored);
		assertThat(codec.update(stored, value)).isSameAs(stored);
		value.get("a").add(value.get("a").remove(0));
		assertThat(codec.update(stored, value)).asString().isEqualTo("{\"a\":[2,1]}");
	}

	@Test
	void serializerOfTheApplicationsClassIsNotTrusted() {
		JsonMapper mapper = with(asText(Secret.class, Secret::name, (name) -> new Secret(name, null)));
		assertThatIllegalArgumentException().isThrownBy(() -> write(mapper, Secret.class, new Secret("a", "b")))
			.withMessageContaining("password would be read back as null");
	}

	@Test
	void trustDoesNotExtendToTheApplicationsSubclass() {
		JsonMapper mapper = with(asText(Bag.class, (bag) -> "", (text) -> new Bag()));
		assertThat(write(mapper, Bag.class, new Bag().with("omitted"))).isEqualTo("\"\"");
		assertThatIllegalArgumentException().isThrownBy(() -> write(mapper, Bag.class, new OwnBag()))
			.withMessageContaining("would be read back as a org.example.library.Bag");
	}

	private static JsonMapper with(JacksonModule... modules) {
		return ExactJson.mapper(List.of((builder) -> builder.addModules(modules)), PACKAGES);
	}

	private static Type generic(Class<?> type, Class<?>... arguments) {
		return ResolvableType.forClassWithGenerics(type, arguments).getType();
	}

	private static String write(JsonMapper mapper, Type type, Object value) {
		return new String(ValueCodec.of(type, mapper).encode(value), StandardCharsets.UTF_8);
	}

	record Holder<T>(T content) {
	}

	record Tagged(
			@JsonTypeInfo(use = JsonTypeInfo.Id.NAME) @JsonSubTypes(@JsonSubTypes.Type(Point.class)) Object content) {
	}

	record Secret(String name, @JsonIgnore String password) {
	}

	record Email(@JsonValue String address, boolean verified) {

		@JsonCreator
		static Email of(String address) {
			return new Email(address, false);
		}

	}

	sealed interface Posting {

	}

	record Debit(int cents) implements Posting {
	}

	record Credit(int cents) implements Posting {
	}

	record Collections(HashMultimap<String, Integer> multimap, ImmutableListMultimap<String, Integer> immutable,
			HashBasedTable<String, String, Integer> table, ImmutableTable<String, String, Integer> immutableTable) {
	}

	abstract static class PointMixIn {

		@JsonCreator
		PointMixIn(@JsonProperty("x") double x, @JsonProperty("y") double y) {
		}

	}

	static class OwnMediaType extends MediaType {

		OwnMediaType() {
			super("text");
		}

	}

	static class OwnBag extends Bag {

		int size = 1;

	}

	static class Cached implements Serializable {

		private transient int cache;

		Cached withCache() {
			this.cache = 1;
			return this;
		}

		private void writeObject(ObjectOutputStream out) throws IOException {
			out.writeInt(this.cache);
		}

		@Override
		public boolean equals(Object other) {
			return other instanceof Cached cached && cached.cache == this.cache;
		}

		@Override
		public int hashCode() {
			return this.cache;
		}

	}

	static class Order extends AbstractAggregateRoot<Order> {

		Order withEvent() {
			return andEvent("placed");
		}

	}

}
