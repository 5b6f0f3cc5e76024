package dev.viewstamped.internal.handler.execution;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.viewstamped.internal.json.ValueCodec;
import dev.viewstamped.internal.json.check.RoundTripCheck;
import dev.viewstamped.internal.json.check.RoundTripCheck.Purpose;
import dev.viewstamped.internal.json.mapper.ExactJson;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link ValueCodec#update} with bytes written by a later release, which has
 * more properties than the classes in this test.
 */
class ValueUpdateTests {

	private static final JsonMapper MAPPER = ExactJson.mapper();

	@Test
	void valueThatWasOnlyReadKeepsItsBytes() {
		for (String json : List.of("{\"name\":\"a\",\"price\":1,\"later\":[1.10]}", "{\"price\":1}", "{ }",
				"{\"name\":\"a\",\"price\":1}")) {
			assertUnchanged(Item.class, json, (item) -> item);
			assertUnchanged(Item.class, json, (item) -> new Item(item.name(), item.price()));
		}
		assertUnchanged(Cart.class, "{\"items\":[{\"name\":\"a\",\"later\":1}],\"byName\":{\"b\":{\"later\":2}}}",
				(cart) -> cart);
		assertUnchanged(Cart.class, "{\"items\":[],\"byName\":{}}", (cart) -> {
			cart.items().add(new Item("a", 1));
			cart.items().clear();
			return cart;
		});
	}

	private static <T> void assertUnchanged(Class<T> type, String json, UnaryOperator<T> change) {
		ValueCodec<T> codec = ValueCodec.of(type, MAPPER);
		byte[] before = json.getBytes(StandardCharsets.UTF_8);
		assertThat(codec.update(before, change.apply(codec.decode(before)))).isSameAs(before);
	}

	@RepeatedTest(5)
	void elementsWithoutEqualsMayComeInAnyOrder() {
		Entity entity = new Entity();
		for (int i = 0; i < 1000; i++) {
			entity.lines.add(new Line((i % 2 == 0) ? null : "", i / 4));
			entity.prices.put(new Line("" + i, i), i);
		}
		entity.lines.add(null);
		ValueCodec<Entity> codec = ValueCodec.of(Entity.class, MAPPER);
		byte[] before = codec.encode(entity);
		Entity read = codec.decode(codec.update(before, codec.decode(before)));
		assertThat(read.lines).hasSameSizeAs(entity.lines);
		Line changed = read.prices.keySet().iterator().next();
		read.prices.put(changed, -1);
		assertThat(codec.decode(codec.update(before, read)).prices).containsValue(-1);
	}

	/**
	 * This release would reject such a value, but an earlier release may have stored it.
	 */
	@Test
	void valueThatDeserializesDifferentlyEachTimeCanBeRead() {
		assertUnchanged(Loaded.class, "{\"name\":\"a\"}", (loaded) -> loaded);
		ValueCodec<Loaded> codec = ValueCodec.of(Loaded.class, MAPPER);
		byte[] before = "{\"name\":\"a\"}".getBytes(StandardCharsets.UTF_8);
		Loaded changed = codec.decode(before);
		changed.name = "b";
		assertThatIllegalArgumentException().isThrownBy(() -> codec.update(before, changed))
			.withMessageContaining("id is ");
	}

	@Test
	void propertiesOfLaterReleaseSurviveUpdate() {
		assertUpdate(Item.class, "{\"name\":\"a\",\"price\":1,\"later\":{\"x\":[1.10,1e400,null]}}",
				(item) -> new Item("b", 1), "{\"later\":{\"x\":[1.10,1E+400,null]},\"name\":\"b\",\"price\":1}");
		assertUpdate(Order.class, "{\"item\":{\"name\":\"a\",\"later\":1},\"note\":\"n\"}", (order) -> {
			order.item = new Item("b", 2);
			return order;
		}, "{\"item\":{\"later\":1,\"name\":\"b\",\"price\":2},\"note\":\"n\"}");
	}

	@Test
	void removedPropertiesAreNotRestored() {
		assertUpdate(Order.class, "{\"item\":{\"name\":\"a\",\"later\":1},\"note\":\"n\",\"later\":2}", (order) -> {
			order.item = null;
			return order;
		}, "{\"later\":2,\"item\":null,\"note\":\"n\"}");
		assertUpdate(Cart.class,
				"{\"items\":[],\"byName\":{\"a\":{\"later\":1},\"b\":{\"name\":\"x\",\"later\":2},\"later\":{}}}",
				(cart) -> {
					cart.byName().remove("later");
					cart.byName().remove("a");
					cart.byName().put("b", new Item("y", 3));
					cart.byName().put("c", new Item("z", 4));
					return cart;
				},
				"{\"items\":[],\"byName\":{\"b\":{\"later\":2,\"name\":\"y\",\"price\":3},\"c\":{\"name\":\"z\",\"price\":4}}}");
	}

	@Test
	void subtleChangesAreDetected() {
		assertUpdate(Order.class, "{\"item\":null,\"note\":\"\"}", (order) -> {
			order.note = null;
			return order;
		}, "{\"item\":null,\"note\":null}");
		assertUpdate(Members.class, "{\"people\":[{\"id\":1,\"name\":\"a\"}],\"colors\":[\"RED\",\"BLUE\"]}",
				(members) -> {
					members.people().forEach((person) -> person.name = "b");
					return members;
				}, "{\"people\":[{\"id\":1,\"name\":\"b\"}],\"colors\":[\"RED\",\"BLUE\"]}");
		assertUpdate(Members.class, "{\"people\":[],\"colors\":[\"RED\",\"BLUE\"]}", (members) -> {
			members.colors().remove(Color.RED);
			members.colors().add(Color.RED);
			return members;
		}, "{\"people\":[],\"colors\":[\"BLUE\",\"RED\"]}");
		assertUpdate(Color.class, "\"RED\"", (color) -> Color.BLUE, "\"BLUE\"");
	}

	/**
	 * A change to a property that is not serialized must be rejected, because it would
	 * otherwise be lost silently.
	 */
	@Test
	void changeToIgnoredPropertyIsRejected() {
		ValueCodec<User> codec = ValueCodec.of(User.class, MAPPER);
		byte[] before = codec.encode(new User());
		User user = codec.decode(before);
		user.password = "secret";
		assertThatIllegalArgumentException().isThrownBy(() -> codec.update(before, user))
			.withMessageContaining("password would be read back as null");
	}

	/**
	 * A release that knows only the old name updates the value after one that knows both
	 * names, and vice versa.
	 */
	@Test
	void lastWriterOfRenamedPropertyWins() {
		byte[] old = "{\"title\":\"a\"}".getBytes(StandardCharsets.UTF_8);
		ValueCodec<Named> newer = ValueCodec.of(Named.class, MAPPER);
		ValueCodec<Titled> older = ValueCodec.of(Titled.class, MAPPER);
		assertThat(newer.decode(old)).isEqualTo(new Named("a"));
		byte[] byNewer = newer.update(old, new Named("b"));
		assertThat(newer.decode(byNewer)).isEqualTo(new Named("b"));
		byte[] byOlder = older.update(byNewer, new Titled("c"));
		assertThat(older.decode(byOlder)).isEqualTo(new Titled("c"));
		assertThat(newer.decode(byOlder)).isEqualTo(new Named("c"));
	}

	/**
	 * Old names count as known properties, so they must not resurrect the old value.
	 */
	@Test
	void oldNamesOfRenamedPropertiesAreDropped() {
		assertUpdate(Renamed.class, "{\"id\":\"x\",\"title\":\"a\",\"legacy\":1,\"later\":2}", (renamed) -> {
			renamed.name = "b";
			renamed.count = 3;
			return renamed;
		}, "{\"later\":2,\"id\":\"x\",\"count\":3,\"name\":\"b\"}");
	}

	@Test
	void objectOfAnotherClassDoesNotInheritUnknownProperties() {
		assertUpdate(State.class, "{\"@type\":\"Open\",\"by\":\"a\",\"later\":1}", (state) -> new Closed("b"),
				"{\"@type\":\"Closed\",\"by\":\"b\"}");
		assertUpdate(State.class, "{\"@type\":\"Open\",\"by\":\"a\",\"later\":1}", (state) -> new Open("b"),
				"{\"later\":1,\"@type\":\"Open\",\"by\":\"b\"}");
		assertUpdate(Task.class, "{\"state\":{\"@type\":\"Open\",\"by\":\"a\",\"later\":1},\"later\":2}",
				(task) -> new Task(new Closed("b")), "{\"later\":2,\"state\":{\"@type\":\"Closed\",\"by\":\"b\"}}");
	}

	static <T> void assertUpdate(Class<T> type, String json, UnaryOperator<T> change, String expected) {
		ValueCodec<T> codec = ValueCodec.of(type, MAPPER);
		byte[] before = json.getBytes(StandardCharsets.UTF_8);
		T value = change.apply(codec.decode(before));
		byte[] after = codec.update(before, value);
		assertThat(new String(after, StandardCharsets.UTF_8)).isEqualTo(expected);
		assertThat(RoundTripCheck.compare(value, codec.decode(after), Purpose.STORE,
				ExactJson.mapper().deserializationConfig()))
			.isNull();
	}

	enum Color {

		RED, BLUE

	}

	@JsonIgnoreProperties(ignoreUnknown = true)
	@JsonInclude(JsonInclude.Include.NON_DEFAULT)
	record Item(@Nullable String name, int price) {

	}

	record Cart(List<Item> items, Map<String, Item> byName) {

	}

	static class Order {

		private @Nullable Item item;

		private @Nullable String note;

	}

	static class Entity {

		private final Set<@Nullable Line> lines = new HashSet<>();

		private final Map<Line, Integer> prices = new HashMap<>();

		public Set<@Nullable Line> getLines() {
			return this.lines;
		}

		public Map<Line, Integer> getPrices() {
			return this.prices;
		}

	}

	static class Line {

		private final @Nullable String name;

		private final int price;

		Line(@Nullable String name, int price) {
			this.name = name;
			this.price = price;
		}

		@JsonCreator
		static Line parse(String text) {
			return new Line(text, Integer.parseInt(text));
		}

		@Override
		public String toString() {
			return "" + this.name;
		}

	}

	static class Loaded {

		@JsonIgnore
		private final UUID id = UUID.randomUUID();

		private @Nullable String name;

		@Override
		public String toString() {
			return this.name + this.id;
		}

	}

	static class Person {

		private final int id;

		private String name;

		Person(int id, String name) {
			this.id = id;
			this.name = name;
		}

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof Person person && person.id == this.id;
		}

		@Override
		public int hashCode() {
			return this.id;
		}

	}

	record Members(HashSet<Person> people, Set<Color> colors) {

	}

	static class User {

		@JsonIgnore
		private @Nullable String password;

	}

	@JsonInclude(JsonInclude.Include.NON_NULL)
	record Titled(@Nullable String title) {

	}

	record Named(@JsonAlias("title") String name) {

	}

	static class Renamed {

		private final String id;

		@JsonAlias("title")
		private @Nullable String name;

		@JsonInclude(JsonInclude.Include.NON_DEFAULT)
		private int count;

		Renamed(String id) {
			this.id = id;
		}

		public void setLegacy(int count) {
			this.count = count;
		}

		@Override
		public String toString() {
			return this.id;
		}

	}

	sealed interface State {

	}

	record Open(String by) implements State {

	}

	record Closed(String by) implements State {

	}

	record Task(State state) {

	}

}
