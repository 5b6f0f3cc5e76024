package dev.viewstamped.internal.protocol.state;

import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;

import com.sun.management.ThreadMXBean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SpeculativeState}, compared with sorted maps in random histories.
 * Values have few lengths, so that leaves overwrite them in place.
 */
class SpeculativeStateTests {

	private static final String MAP = "m";

	private static final int KEYS = 300;

	private final StateMaps applied = new StateMaps();

	private final SpeculativeState state = new SpeculativeState(this.applied);

	private final Deque<byte[]> unapplied = new ArrayDeque<>();

	private final TreeMap<byte[], byte[]> expected = new TreeMap<>(Arrays::compareUnsigned);

	private long opNumber;

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3, 4 })
	void stateAndItsSnapshotsHaveTheChangesOfAllEarlierEntries(long seed) {
		Random random = new Random(seed);
		for (int round = 0; round < 12; round++) {
			Tree snapshot = this.state.snapshot().apply(MAP);
			TreeMap<byte[], byte[]> atSnapshot = new TreeMap<>(this.expected);
			for (int i = 0; i < 500; i++) {
				append(random);
				while (!this.unapplied.isEmpty() && random.nextInt(40) < this.unapplied.size()) {
					this.state.apply(this.opNumber - this.unapplied.size() + 1, this.unapplied.remove());
				}
			}
			check(snapshot, atSnapshot, random);
			check(this.state.entries(MAP), this.expected, random);
			assertThat(this.state.size().totalBytes()).isEqualTo(sizeBytes(this.expected));
		}
	}

	/**
	 * A member that becomes the primary right after a restart appends its whole journal
	 * on the loop, and applies most of it before it executes a command.
	 */
	@Test
	void backlogThatIsAppliedBeforeItIsReadAssemblesNoValues() {
		byte[] key = { 1 };
		byte[] value = null;
		for (int i = 0; i < 1000; i++) {
			byte[] before = value;
			value = new byte[100_000];
			value[0] = (byte) i;
			WriteSetWriter writer = new WriteSetWriter("command", new byte[0]);
			writer.change(MAP, key, before, value);
			this.unapplied.add(writer.toByteArray());
		}
		ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
		long startBytes = threads.getCurrentThreadAllocatedBytes();
		this.unapplied.forEach((payload) -> this.state.appended(++this.opNumber, payload));
		for (int op = 1; op <= 990; op++) {
			this.state.apply(op, this.unapplied.remove());
		}
		assertThat(this.state.entries(MAP).get(key)).isEqualTo(value);
		assertThat(threads.getCurrentThreadAllocatedBytes() - startBytes).as("allocated bytes").isLessThan(20_000_000);
	}

	private void append(Random random) {
		byte[] key = key(random);
		byte[] before = this.expected.get(key);
		assertThat(this.state.entries(MAP).get(key)).isEqualTo(before);
		byte[] after = null;
		if (random.nextInt(30) > 0) {
			after = new byte[(key[1] == 0) ? 2 * Page.MAX_LENGTH : (random.nextInt(20) == 0) ? 90 : 100];
			after[random.nextInt(after.length)] = (byte) random.nextInt();
		}
		WriteSetWriter writer = new WriteSetWriter("command", new byte[0]);
		writer.change(MAP, key, before, after);
		byte[] value = after;
		this.expected.compute(key, (same, old) -> value);
		this.unapplied.add(writer.toByteArray());
		this.state.appended(++this.opNumber, this.unapplied.getLast());
	}

	private static void check(Tree tree, NavigableMap<byte[], byte[]> entries, Random random) {
		assertThat(tree.size()).isEqualTo(entries.size());
		assertThat(tree.sizeBytes()).isEqualTo(sizeBytes(entries));
		assertEntries(tree.cursor(null, null), entries);
		for (int i = 0; i < 10; i++) {
			byte[] from = key(random);
			byte[] to = key(random);
			NavigableMap<byte[], byte[]> range = (Arrays.compareUnsigned(from, to) < 0)
					? entries.subMap(from, true, to, false) : new TreeMap<>(entries.comparator());
			assertEntries(tree.cursor(from, to, true), range.descendingMap());
			assertThat(tree.contains(from)).isEqualTo(entries.containsKey(from));
		}
	}

	private static void assertEntries(Cursor cursor, Map<byte[], byte[]> entries) {
		entries.forEach((key, value) -> {
			assertThat(cursor.next()).isTrue();
			assertThat(cursor.key()).isEqualTo(key);
			assertThat(cursor.value()).isEqualTo(value);
		});
		assertThat(cursor.next()).isFalse();
	}

	private static long sizeBytes(Map<byte[], byte[]> entries) {
		return entries.values().stream().mapToLong((value) -> 2 + value.length + StateSize.ENTRY_OVERHEAD_BYTES).sum();
	}

	private static byte[] key(Random random) {
		int number = random.nextInt(KEYS);
		return new byte[] { (byte) (number >> 8), (byte) number };
	}

}
