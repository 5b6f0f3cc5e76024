package dev.viewstamped.internal.feature.event;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;

import dev.viewstamped.internal.feature.event.Lanes.Batch;
import dev.viewstamped.internal.feature.event.Lanes.Entry;
import dev.viewstamped.internal.feature.event.Lanes.Fence;
import dev.viewstamped.internal.feature.event.Outbox.Key;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LanesTests {

	@Test
	void halvingFindsTheBadEventOfAListInFewCalls() {
		Lanes lanes = new Lanes("test", 1, true);
		lanes.setOpen(true);
		IntStream.rangeClosed(1, 500).forEach((i) -> lanes.add(key(i), 1, i));
		int calls = 0;
		for (Batch batch = lanes.take(0); batch != null; batch = lanes.take(0), calls++) {
			if (batch.entries().stream().noneMatch((entry) -> entry.event().equals(key(333)))) {
				lanes.onDelivered(batch.entries());
			}
			else if (batch.entries().size() > 1) {
				lanes.split(batch);
			}
			else {
				lanes.onFailed(batch.entries().getFirst(), 1);
			}
			lanes.finish(batch);
		}
		lanes.acknowledge((command) -> assertThat(command.laterKeys()).hasSize(167));
		assertThat(lanes.size()).isOne();
		assertThat(calls).isLessThan(30);
	}

	@Test
	void keyThatHangsIsNotDeliveredAgainAfterTheLanesWereCleared() {
		Lanes lanes = new Lanes("test", 2, false);
		lanes.setOpen(true);
		lanes.add(key(1), 1, "a");
		Batch hanging = Objects.requireNonNull(lanes.take(0));
		lanes.clear();
		lanes.add(key(1), 1, "a");
		assertThat(lanes.take(0)).isNull();
		lanes.onDelivered(hanging.entries());
		lanes.finish(hanging);
		assertThat(lanes.take(0)).isNull();
		assertThat(lanes.hasUnacknowledged()).isTrue();
	}

	@Test
	void acknowledgementStaysSmallWhenManyBatchesEndAtOnce() {
		Lanes lanes = new Lanes("test", 100, true);
		lanes.setOpen(true);
		IntStream.rangeClosed(1, 50_000).forEach((i) -> lanes.add(key(i), 1, i));
		List<Batch> batches = IntStream.range(0, 100).mapToObj((_) -> Objects.requireNonNull(lanes.take(0))).toList();
		batches.stream().skip(1).forEach((batch) -> lanes.onDelivered(batch.entries()));
		while (lanes.hasUnacknowledged()) {
			lanes.acknowledge((command) -> assertThat(command.later().size()).isLessThanOrEqualTo(2000));
		}
		assertThat(lanes.size()).isEqualTo(500);
	}

	@Test
	void randomSchedulesKeepEachKeysOrderAndLoseNothing() {
		IntStream.range(0, 300).forEach((seed) -> new Schedule(seed).run());
	}

	private static Key key(long opNumber) {
		return new Key("test", opNumber, 0);
	}

	/** Publishes, delivers, fails, acknowledges and crashes in a random order. */
	private static final class Schedule {

		private final int seed;

		private final SplittableRandom random;

		private final int concurrency;

		private final boolean lists;

		private final NavigableMap<Key, Object> published = new TreeMap<>();

		private final NavigableMap<Key, Object> outbox = new TreeMap<>();

		private final Set<Key> received = new HashSet<>();

		private final Map<Object, Key> latest = new HashMap<>();

		private final List<Batch> running = new ArrayList<>();

		private Lanes lanes;

		private long now;

		Schedule(int seed) {
			this.seed = seed;
			this.random = new SplittableRandom(seed);
			this.concurrency = 1 + this.random.nextInt(4);
			this.lists = this.random.nextBoolean();
			this.lanes = newLanes();
		}

		private Lanes newLanes() {
			Lanes created = new Lanes("test", this.concurrency, this.lists);
			created.setOpen(true);
			return created;
		}

		void run() {
			for (int step = 0; step < 5000 && (step < 300 || !this.outbox.isEmpty()); step++, this.now++) {
				switch (this.random.nextInt((step < 300) ? 8 : 4)) {
					case 0 -> read();
					case 1 -> take();
					case 2 -> deliver(step < 300);
					case 3 -> this.lanes.acknowledge((command) -> {
						this.outbox.headMap(command.upTo(), true).clear();
						command.laterKeys().forEach(this.outbox::remove);
					});
					case 4 -> crashRarely();
					default -> publish();
				}
			}
			assertThat(this.outbox).as("seed %s", this.seed).isEmpty();
			assertThat(this.received).as("seed %s", this.seed).isEqualTo(this.published.keySet());
			this.published.reversed().forEach((event, lane) -> {
				Key last = this.latest.remove(lane);
				assertThat(last == null || last.equals(event)).as("the last event stays last, seed %s", this.seed)
					.isTrue();
			});
		}

		private void publish() {
			int lane = this.random.nextInt(30);
			Key event = key(this.published.size() + 1);
			this.published.put(event, (lane < 2) ? Fence.values()[lane] : lane % 5);
			this.outbox.put(event, this.published.get(event));
		}

		private void crashRarely() {
			if (this.random.nextInt(10) == 0) {
				this.running.clear();
				this.lanes = newLanes();
			}
		}

		private void read() {
			for (Key end = this.lanes.end(); end != null
					&& this.outbox.higherKey(end) != null; end = this.lanes.end()) {
				Map.Entry<Key, Object> next = this.outbox.higherEntry(end);
				this.lanes.add(next.getKey(), 1, next.getValue());
			}
		}

		private void take() {
			Batch batch = this.lanes.take(this.now);
			if (batch != null) {
				this.running.add(batch);
				assertThat(this.running).hasSizeLessThanOrEqualTo(this.concurrency);
			}
		}

		private void deliver(boolean mayFail) {
			if (this.running.isEmpty()) {
				return;
			}
			Batch batch = this.running.remove(this.random.nextInt(this.running.size()));
			int size = batch.entries().size();
			int handled = (!mayFail || this.random.nextBoolean()) ? size : this.lists ? 0 : this.random.nextInt(size);
			batch.entries().subList(0, handled).stream().map(Entry::event).forEach(this::receive);
			this.lanes.onDelivered(batch.entries().subList(0, handled));
			if (handled < size && this.lists && size > 1) {
				this.lanes.split(batch);
			}
			else if (handled < size) {
				this.lanes.onFailed(batch.entries().get(handled), this.now + this.random.nextInt(20));
			}
			this.lanes.finish(batch);
		}

		private void receive(Key event) {
			Object lane = Objects.requireNonNull(this.published.get(event));
			this.published.headMap(event).forEach((earlier, earlierLane) -> {
				if (earlierLane.equals(lane) || earlierLane == Fence.BARRIER || lane instanceof Fence) {
					assertThat(this.received.contains(earlier)).as("%s before %s, seed %s", earlier, event, this.seed)
						.isTrue();
				}
			});
			this.received.add(event);
			this.latest.put(lane, event);
		}

	}

}
