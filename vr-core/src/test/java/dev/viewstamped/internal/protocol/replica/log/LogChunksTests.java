package dev.viewstamped.internal.protocol.replica.log;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Random;
import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Operation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LogChunks} beside a plain queue.
 */
@Tag("slow")
class LogChunksTests {

	private static final int STEPS = 200;

	private static final byte[] NOTHING = {};

	private static final byte[] NOISE = new byte[40_000];

	static {
		new Random(1).nextBytes(NOISE);
	}

	private final LogChunks chunks = new LogChunks();

	private final Deque<Entry> expected = new ArrayDeque<>();

	private long nextOpNumber = 1;

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3, 4, 5 })
	void holdsTheSameEntriesAsAQueue(long seed) {
		Random random = new Random(seed);
		int largest = (seed == 1) ? 20_000 : 200;
		for (int step = 0; step < STEPS; step++) {
			switch (random.nextInt(8)) {
				case 0 -> removeLast(random.nextInt(1 + (random.nextInt(10) == 0 ? size() : Math.min(size(), 600))));
				case 1, 2 -> removeFirst(random.nextInt(1 + size() / 2));
				case 3 -> clear(random);
				default -> add(random, largest, random.nextInt(1500));
			}
			assertSame(random);
		}
	}

	private int size() {
		return this.expected.size();
	}

	private void add(Random random, int largestPayload, int count) {
		for (int i = 0; i < count; i++) {
			int from = random.nextInt(NOISE.length / 2);
			byte[] payload = Arrays.copyOfRange(NOISE, from, from + random.nextInt(largestPayload));
			Operation[] operations = Operation.values();
			Entry entry = new Entry(number(random), number(random), this.nextOpNumber++, random.nextLong(),
					operations[random.nextInt(operations.length)], new UUID(random.nextLong(), random.nextLong()),
					number(random), number(random), number(random), payload);
			this.chunks.add(entry);
			this.expected.addLast(entry);
		}
	}

	private static long number(Random random) {
		return random.nextLong() >>> (1 + random.nextInt(Long.SIZE - 1));
	}

	private void removeLast(int count) {
		for (int i = 0; i < count; i++) {
			this.chunks.removeLast(--this.nextOpNumber);
			this.expected.removeLast();
		}
	}

	private void removeFirst(int count) {
		if (count > 0) {
			long first = this.nextOpNumber - size();
			this.chunks.removeFirst(first, first + count - 1);
			for (int i = 0; i < count; i++) {
				this.expected.removeFirst();
			}
		}
	}

	private void clear(Random random) {
		if (random.nextInt(10) == 0) {
			this.nextOpNumber += random.nextInt(1000);
			this.chunks.clear(this.nextOpNumber);
			this.expected.clear();
		}
	}

	private void assertSame(Random random) {
		long first = this.nextOpNumber - size();
		long bytes = 0;
		long opNumber = first;
		for (Entry entry : this.expected) {
			bytes += 100 + (entry.payload().length + 7) / 8 * 8;
			if (random.nextInt(20) == 0) {
				Entry found = this.chunks.get(opNumber);
				assertThat(found.payload()).isEqualTo(entry.payload());
				assertThat(withoutPayload(found)).isEqualTo(withoutPayload(entry));
			}
			opNumber++;
		}
		assertThat(this.chunks.bytes()).isEqualTo(bytes);
		if (!this.expected.isEmpty()) {
			assertThat(this.chunks.bytes(first, this.nextOpNumber - 1)).isEqualTo(bytes);
		}
	}

	private static Entry withoutPayload(Entry entry) {
		return new Entry(entry.epoch(), entry.view(), entry.opNumber(), entry.timestampNanos(), entry.operation(),
				entry.client(), entry.session(), entry.requestNumber(), entry.acknowledged(), NOTHING);
	}

}
