package dev.viewstamped.internal.feature.maintenance;

import java.lang.reflect.Proxy;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

import dev.viewstamped.EntryRange;
import dev.viewstamped.ReplicatedIndex;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.map.UnitOfWork;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.Tree;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a command that keeps taking the first entry of a range.
 */
class DrainTests {

	private static final int ENTRIES = 100;

	private final MaintainedService service = new MaintainedService();

	private final Tasks tasks = this.service.deploy(Tasks::new);

	/** How often a cursor over stored entries has advanced. */
	private int steps;

	@BeforeEach
	void fill() {
		this.service.settle();
		this.service.command(() -> IntStream.range(0, ENTRIES).forEach((key) -> this.tasks.map.put(key, key)));
	}

	@ParameterizedTest
	@CsvSource({ "false, false", "false, true", "true, false", "true, true" })
	void removingTheFirstEntryIsLinear(boolean indexed, boolean descending) throws Throwable {
		assertLinear((step) -> {
			int first = first(indexed ? this.tasks.byPriority.range(0, null) : this.tasks.map.all(), descending);
			assertThat(first).isEqualTo(descending ? ENTRIES - 1 - step : step);
			this.tasks.map.remove(first);
		});
	}

	@Test
	void removingFromBothEndsIsLinear() throws Throwable {
		assertLinear((step) -> this.tasks.map.remove(first(this.tasks.map.all(), step % 2 == 0)));
	}

	@Test
	void movingTheFirstEntryOutOfARangeOfAnIndexIsLinear() throws Throwable {
		assertLinear((step) -> this.tasks.map.put(first(this.tasks.byPriority.range(0, null), false), -1));
	}

	@Test
	void entryThatIsPutAmongRemovedOnesIsFound() {
		Random random = new Random(1);
		Map<Integer, Integer> model = new TreeMap<>();
		IntStream.range(0, ENTRIES).forEach((key) -> model.put(key, key));
		this.service.command(() -> {
			for (int step = 0; step < 1000; step++) {
				boolean indexed = random.nextBoolean();
				boolean descending = random.nextBoolean();
				Comparator<Integer> order = Comparator
					.<Integer, Integer>comparing((key) -> indexed ? model.get(key) : key)
					.thenComparing(Comparator.naturalOrder());
				List<Integer> expected = model.keySet().stream().sorted(descending ? order.reversed() : order).toList();
				EntryRange<Integer, Integer> range = indexed ? this.tasks.byPriority.range(0, null)
						: this.tasks.map.all();
				assertThat((descending ? range.descending() : range).keys().toList()).isEqualTo(expected);
				if (expected.isEmpty() || random.nextInt(5) < 2) {
					int key = random.nextInt(ENTRIES);
					int priority = random.nextInt(ENTRIES);
					model.put(key, priority);
					this.tasks.map.put(key, priority);
				}
				else {
					model.remove(expected.get(0));
					this.tasks.map.remove(expected.get(0));
				}
			}
		});
	}

	private static int first(EntryRange<Integer, Integer> range, boolean descending) {
		return (descending ? range.descending() : range).entries().findFirst().orElseThrow().getKey();
	}

	private void assertLinear(IntConsumer step) throws Throwable {
		UnitOfWork work = new UnitOfWork((name) -> counting(Tree.class, this.service.view().tree(name)), 0,
				Versions.FIRST);
		this.service.replica().maps().handlers().run(work, () -> {
			IntStream.range(0, ENTRIES).forEach(step);
			return work;
		});
		assertThat(this.steps).isBetween(ENTRIES, 4 * ENTRIES);
	}

	private <T> T counting(Class<T> type, T target) {
		return type
			.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type }, (proxy, method, arguments) -> {
				this.steps += method.getName().equals("next") ? 1 : 0;
				Object result = method.invoke(target, arguments);
				return (result instanceof Cursor cursor) ? counting(Cursor.class, cursor) : result;
			}));
	}

	private static final class Tasks {

		private final ReplicatedMap<Integer, Integer> map;

		private final ReplicatedIndex<Integer, Integer, Integer> byPriority;

		Tasks(ReplicatedState state) {
			this.map = state.map("tasks", Integer.class, Integer.class);
			this.byPriority = this.map.index("priority", Integer.class, (priority) -> priority);
		}

	}

}
