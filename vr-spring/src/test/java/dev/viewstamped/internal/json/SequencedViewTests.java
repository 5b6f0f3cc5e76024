package dev.viewstamped.internal.json;

import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.viewstamped.internal.json.mapper.ExactJson;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.core.ResolvableType;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for the views of sequenced collections and maps as stored values.
 */
class SequencedViewTests {

	private static final List<Class<?>> INTERFACES = List.of(Collection.class, SequencedCollection.class, List.class,
			Deque.class, Set.class, SequencedSet.class, SortedSet.class, Map.class, SequencedMap.class,
			SortedMap.class);

	private static final Pattern ADVICE = Pattern.compile("[cC]opy it into a new (\\w+)|Declare it as a (\\w+)");

	static Stream<Object> views() {
		Stream<Object> ofMaps = Stream
			.<SequencedMap<String, String>>of(map(), new TreeMap<>(map()), new ConcurrentSkipListMap<>(map()))
			.flatMap((map) -> Stream.of(map.reversed(), map.sequencedKeySet(), map.sequencedKeySet().reversed(),
					map.reversed().sequencedKeySet(), map.sequencedValues(), map.sequencedValues().reversed(),
					Collections.unmodifiableSequencedMap(map), Collections.unmodifiableSequencedMap(map).reversed(),
					Collections.unmodifiableSequencedSet(map.sequencedKeySet())));
		List<String> list = List.copyOf(map().keySet());
		Stream<Object> ofCollections = Stream
			.<SequencedCollection<String>>of(list, new ArrayList<>(list), new LinkedList<>(list),
					new CopyOnWriteArrayList<>(list), new ArrayDeque<>(list), new LinkedHashSet<>(list),
					new TreeSet<>(list))
			.flatMap((all) -> Stream.of(all.reversed(), Collections.unmodifiableSequencedCollection(all)));
		SequencedSet<String> sorted = Collections.newSequencedSetFromMap(new TreeMap<>());
		sorted.addAll(list);
		return Stream.of(ofMaps, ofCollections, Stream.<Object>of(sorted)).flatMap(Function.identity());
	}

	@ParameterizedTest
	@MethodSource("views")
	void viewIsStoredInItsOrderOrRefusedWithARemedyThatWorks(Object view) throws ReflectiveOperationException {
		for (Class<?> declared : INTERFACES.stream().filter((type) -> type.isInstance(view)).toList()) {
			try {
				assertStored(declared, view);
			}
			catch (IllegalArgumentException ex) {
				follow(String.valueOf(ex.getMessage()), declared, view);
			}
		}
	}

	private static void follow(String remedy, Class<?> declared, Object view) throws ReflectiveOperationException {
		if (remedy.contains("Copy it into a plain list, set or map, and declare it as one")) {
			assertStored((view instanceof Map) ? Map.class : List.class,
					copy((view instanceof Map) ? "LinkedHashMap" : "ArrayList", view));
			return;
		}
		Matcher advice = ADVICE.matcher(remedy);
		assertThat(advice.find()).as(remedy).isTrue();
		do {
			if (advice.group(1) != null) {
				assertStored(declared, copy(advice.group(1), view));
			}
			else {
				assertStored(Class.forName("java.util." + advice.group(2)), view);
			}
		}
		while (advice.find());
	}

	private static Object copy(String className, Object view) throws ReflectiveOperationException {
		return Class.forName("java.util." + className)
			.getConstructor((view instanceof Map) ? Map.class : Collection.class)
			.newInstance(view);
	}

	private static void assertStored(Class<?> declared, Object container) {
		ValueCodec<Holder<Object>> codec = codec(declared);
		assertThat(elements(codec.decode(codec.encode(new Holder<>(container))).value()))
			.isEqualTo(elements(container));
	}

	@Test
	void refusalNamesNoPrivateClassToDeclare() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> codec(SequencedCollection.class).encode(new Holder<>(map().sequencedKeySet())))
			.withMessageEndingWith("Declare it as a Set, or copy it into a new ArrayList");
	}

	@Test
	void keySetIsStoredInAFieldThatSortsIt() {
		Tags tags = new Tags();
		tags.names = new LinkedHashMap<>(new TreeMap<>(map())).keySet();
		ValueCodec<Tags> codec = ValueCodec.of(Tags.class, ExactJson.mapper());
		assertThat(codec.decode(codec.encode(tags)).names).containsExactly("a", "b", "c");
	}

	@Test
	void finalViewFollowsItsFieldAfterARead() {
		ValueCodec<Diary> codec = ValueCodec.of(Diary.class, ExactJson.mapper());
		Diary diary = codec.decode(codec.encode(new Diary().add("a").add("b"))).add("c");
		assertThat(List.of(diary.newestFirst, diary.setView, diary.mapView.keySet()))
			.allSatisfy((view) -> assertThat(view).containsExactly("c", "b", "a"));
		assertThat(List.of(diary.keys, diary.values))
			.allSatisfy((view) -> assertThat(view).containsExactly("a", "b", "c"));
	}

	@Test
	void reversingAStoredValueIsAChange() {
		ValueCodec<Ranking> codec = ValueCodec.of(Ranking.class, ExactJson.mapper());
		byte[] stored = codec.encode(new Ranking());
		Ranking names = codec.decode(stored);
		names.names = names.names.reversed();
		assertThat(codec.update(stored, names)).asString(StandardCharsets.UTF_8).contains("[\"a\",\"c\",\"b\"]");
		names.names = Collections.unmodifiableSequencedSet(map().sequencedKeySet().reversed());
		assertThat(codec.update(stored, names)).asString(StandardCharsets.UTF_8).contains("[\"a\",\"c\",\"b\"]");
		Ranking prizes = codec.decode(stored);
		prizes.prizes = prizes.prizes.reversed();
		assertThat(codec.update(stored, prizes)).asString(StandardCharsets.UTF_8).contains("{\"a\":\"3\",\"c\":\"2\",");
	}

	private static SequencedMap<String, String> map() {
		SequencedMap<String, String> map = new LinkedHashMap<>();
		map.put("b", "1");
		map.put("c", "2");
		map.put("a", "3");
		return map;
	}

	private static List<?> elements(Object container) {
		return List.copyOf((container instanceof Map<?, ?> map) ? map.entrySet() : (Collection<?>) container);
	}

	private static ValueCodec<Holder<Object>> codec(Class<?> declared) {
		ResolvableType container = Map.class.isAssignableFrom(declared)
				? ResolvableType.forClassWithGenerics(declared, String.class, String.class)
				: ResolvableType.forClassWithGenerics(declared, String.class);
		Type type = ResolvableType.forClassWithGenerics(Holder.class, container).getType();
		return ValueCodec.of(type, ExactJson.mapper());
	}

	record Holder<T>(T value) {
	}

	static final class Tags {

		Set<String> names = new TreeSet<>();

	}

	static final class Diary {

		final List<String> list = new ArrayList<>();

		final List<String> newestFirst = this.list.reversed();

		final SequencedSet<String> set = new LinkedHashSet<>();

		final SequencedSet<String> setView = this.set.reversed();

		final SequencedMap<String, String> map = new LinkedHashMap<>();

		final SequencedMap<String, String> mapView = this.map.reversed();

		final SortedMap<String, String> sorted = new TreeMap<>();

		final SequencedSet<String> keys = this.sorted.sequencedKeySet();

		final SequencedCollection<String> values = this.sorted.sequencedValues();

		Diary add(String line) {
			this.list.add(line);
			this.set.add(line);
			this.map.put(line, line);
			this.sorted.put(line, line);
			return this;
		}

	}

	static final class Ranking {

		SequencedSet<String> names = new LinkedHashSet<>(map().keySet());

		SequencedMap<String, String> prizes = map();

	}

}
