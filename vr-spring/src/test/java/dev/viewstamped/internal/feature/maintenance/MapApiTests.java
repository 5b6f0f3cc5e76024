package dev.viewstamped.internal.feature.maintenance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

import dev.viewstamped.CursorPage;
import dev.viewstamped.EntryRange;
import dev.viewstamped.InvalidCursorException;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.map.MapStatus;
import dev.viewstamped.internal.map.ReplicatedMaps;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for the ranges, pages and compound operations of {@link ReplicatedMap}.
 */
class MapApiTests {

	private final MaintainedService service = new MaintainedService();

	@Test
	void rangesMatchSortedMapInBothDirectionsWithPendingChanges() {
		ReplicatedMap<Integer, String> map = this.service
			.deploy((state) -> state.map("m", Integer.class, String.class));
		TreeMap<Integer, String> model = new TreeMap<>();
		Random random = new Random(1);
		for (int round = 0; round < 12; round++) {
			this.service.command(() -> {
				for (int i = 0; i < 600; i++) {
					int key = random.nextInt(4000);
					String value = (random.nextInt(4) == 0) ? null : "x".repeat(200) + i;
					map.compute(key, (same, old) -> value);
					model.compute(key, (same, old) -> value);
				}
				compareRanges(map, model, random);
			});
			this.service.query(() -> compareRanges(map, model, random));
		}
	}

	private static boolean compareRanges(ReplicatedMap<Integer, String> map, TreeMap<Integer, String> model,
			Random random) {
		assertThat(map.all().descending().keys().toList()).isEqualTo(List.copyOf(model.descendingKeySet()));
		for (int i = 0; i < 8; i++) {
			int from = random.nextInt(4200) - 100;
			int to = from + random.nextInt(600) - 50;
			NavigableMap<Integer, String> expected = model.subMap(from, true, Math.max(from, to), false);
			int size = 1 + random.nextInt(90);
			assertThat(pages(map.range(from, to), size)).isEqualTo(List.copyOf(expected.values()));
			assertThat(pages(map.range(from, to).descending(), size))
				.isEqualTo(List.copyOf(expected.descendingMap().values()));
		}
		return true;
	}

	static <V> List<V> pages(EntryRange<?, V> range, int size) {
		List<V> values = new ArrayList<>();
		String cursor = null;
		do {
			CursorPage<V> page = range.page(cursor, size);
			assertThat(cursor != null && page.content().isEmpty()).as("empty last page").isFalse();
			values.addAll(page.content());
			cursor = page.nextCursor();
		}
		while (cursor != null);
		return values;
	}

	@Test
	void pageStaysInItsRangeWhateverTheCursor() {
		ReplicatedMap<Line, String> map = this.service.deploy((state) -> state.map("m", Line.class, String.class));
		this.service.command(() -> Stream.of("a", "ab", "b")
			.forEach((owner) -> Stream.of(1L, 255L, 256L)
				.forEach((number) -> map.put(new Line(owner, number), owner + number))));
		String early = this.service.query(() -> map.startingWith("a").page(null, 1).nextCursor());
		String late = this.service.query(() -> map.startingWith("b").page("", 2).nextCursor());
		EntryRange<Line, String> range = map.startingWith("ab");
		assertThat(this.service.query(() -> range.page(early, 9).content())).containsExactly("ab1", "ab255", "ab256");
		assertThat(this.service.query(() -> range.page(late, 9).content())).isEmpty();
		assertThat(this.service.query(() -> range.descending().page(late, 9).content())).containsExactly("ab256",
				"ab255", "ab1");
		assertThat(this.service.query(() -> range.descending().page(early, 9).content())).isEmpty();
		assertThat(this.service.query(() -> map.startingWith("a", 255).values().toList())).containsExactly("a255");
		for (String invalid : List.of("17", "c!", "cA")) {
			assertThatExceptionOfType(InvalidCursorException.class)
				.isThrownBy(() -> this.service.query(() -> range.page(invalid, 1)));
		}
		assertThatIllegalArgumentException().isThrownBy(() -> map.startingWith(1))
			.withMessageContaining("the component 'owner'");
	}

	@Test
	void stringKeysHavePrefixesAndTheEmptyKeyHasCursor() {
		ReplicatedMap<String, String> map = this.service.deploy((state) -> state.map("m", String.class, String.class));
		this.service.command(() -> Stream.of("", "a", "a/1", "a/2", "b").forEach((key) -> map.put(key, key)));
		assertThat(this.service.query(() -> map.startingWith("a/").keys().toList())).containsExactly("a/1", "a/2");
		assertThat(this.service.query(() -> pages(map.all(), 1))).hasSize(5);
	}

	@Test
	void compoundOperationsBehaveLikeThoseOfMap() {
		ReplicatedMap<String, Integer> map = this.service
			.deploy((state) -> state.map("m", String.class, Integer.class));
		this.service.command(() -> {
			assertThat(map.putIfAbsent("a", 1)).isNull();
			assertThat(map.putIfAbsent("a", 2)).isEqualTo(1);
			assertThat(map.merge("a", 5, Integer::sum)).isEqualTo(6);
			assertThat(map.merge("b", 5, Integer::sum)).isEqualTo(5);
			assertThat(map.merge("b", 5, (old, added) -> null)).isNull();
			assertThat(map.getOrDefault("b", 7)).isEqualTo(7);
		});
		assertThat(this.service.query(() -> map.entries().toList())).containsExactly(Map.entry("a", 6));
		this.service.command(() -> {
			map.put("c", 1);
			map.clear();
			assertThat(map.size()).isZero();
		});
		assertThat(this.service.storedMaps()).containsExactly(MapStatus.MAP);
	}

	@Test
	void invalidDeclarationsNameTheProblem() {
		ReplicatedMap<String, String> map = new ReplicatedMaps(new PayloadMapper()).map("m", String.class,
				String.class);
		map.index("a", String.class, String::trim);
		assertThatIllegalArgumentException().isThrownBy(() -> map.uniqueIndex("a", String.class, String::trim))
			.withMessageContaining("The index 'a' of 'm' already exists");
		assertThatIllegalArgumentException().isThrownBy(() -> map.index("a/b", String.class, String::trim))
			.withMessageContaining("invalid name");
		assertThatIllegalArgumentException().isThrownBy(() -> map.index("b", char[].class, String::toCharArray))
			.withMessageContaining("char[]");
		assertThatIllegalArgumentException().isThrownBy(() -> map.migrate("a", 0, (key, value) -> value))
			.withMessageContaining("vr.application.level");
		assertThatIllegalArgumentException().isThrownBy(() -> map.expireAfter(Duration.ZERO))
			.withMessageContaining("PT0S");
		ReplicatedMap<String, String> started = this.service
			.deploy((state) -> state.map("m", String.class, String.class));
		assertThatIllegalStateException().isThrownBy(() -> started.index("a", String.class, String::trim))
			.withMessageContaining("already started");
	}

	record Line(String owner, long number) {
	}

}
