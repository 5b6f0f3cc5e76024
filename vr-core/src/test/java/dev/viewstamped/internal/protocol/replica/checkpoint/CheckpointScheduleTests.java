package dev.viewstamped.internal.protocol.replica.checkpoint;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.options.CheckpointOptions;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CheckpointSchedule}.
 */
class CheckpointScheduleTests {

	private static final long SECOND = 1_000_000_000;

	@Test
	void dueAfterEntries() {
		CheckpointSchedule schedule = schedule(10, Long.MAX_VALUE, 0);
		assertThat(due(schedule, uniformEntries(35, 1, 1))).containsExactly(10L, 20L, 30L);
	}

	@Test
	void dueAfterBytes() {
		CheckpointSchedule schedule = schedule(1000, 100, 0);
		assertThat(due(schedule, uniformEntries(20, 30, 1))).containsExactly(4L, 7L, 10L, 14L, 17L, 20L);
		assertThat(schedule.payloadBytes()).isEqualTo(600);
	}

	@Test
	void notDueBeforeTimeHasPassed() {
		CheckpointSchedule schedule = schedule(10, Long.MAX_VALUE, SECOND);
		assertThat(due(schedule, uniformEntries(100, 1, SECOND / 25))).containsExactly(25L, 50L, 75L, 100L);
	}

	@Test
	void elapsedTimeAloneDoesNotMakeCheckpointDue() {
		assertThat(due(schedule(10, Long.MAX_VALUE, 1), uniformEntries(25, 1, SECOND))).containsExactly(10L, 20L);
	}

	/**
	 * The primary's clock was an hour ahead, so replicated time stalls until the real
	 * time catches up.
	 */
	@Test
	void dueWhenReplicatedTimeStalls() {
		List<Entry> entries = new ArrayList<>();
		for (long op = 1; op <= 1500; op++) {
			entries.add(entry(op, SECOND + op, 1));
		}
		CheckpointSchedule schedule = schedule(10, Long.MAX_VALUE, SECOND);
		assertThat(due(schedule, entries)).containsExactly(10L, 650L, 1290L);
	}

	/**
	 * The log since the last checkpoint is held in memory, and even a few entries can be
	 * large.
	 */
	@Test
	void dueSoonerWithLargeEntriesWhenReplicatedTimeStalls() {
		List<Entry> entries = new ArrayList<>();
		for (long op = 1; op <= 100; op++) {
			entries.add(entry(op, SECOND + op, 50));
		}
		assertThat(due(schedule(1000, 100, SECOND), entries)).containsExactly(2L, 10L, 18L, 26L, 34L, 42L, 50L, 58L,
				66L, 74L, 82L, 90L, 98L);
	}

	@Test
	void scheduleIsUnchangedAfterRestartFromCheckpoint() {
		for (int seed = 0; seed < 200; seed++) {
			List<Entry> entries = random(seed);
			List<Long> expected = due(schedule(10, 300, 50), entries);
			long bytes = 0;
			CheckpointSchedule late = schedule(10, 300, 50);
			int from = expected.get(seed % expected.size()).intValue();
			for (Entry entry : entries.subList(0, from)) {
				bytes += entry.payload().length;
			}
			late.restart(from, entries.get(from - 1).timestampNanos(), bytes);
			assertThat(due(late, entries.subList(from, entries.size())))
				.isEqualTo(expected.stream().filter((op) -> op > from).toList());
		}
	}

	/**
	 * The two members had different settings for a while.
	 */
	@Test
	void earlierSettingsDoNotAffectSchedule() {
		List<Entry> entries = uniformEntries(1000, 1, SECOND / 100);
		CheckpointSchedule one = schedule(10, Long.MAX_VALUE, SECOND);
		CheckpointSchedule other = schedule(10, Long.MAX_VALUE, SECOND);
		one.restart(14, 14 * SECOND / 100, 0);
		other.restart(20, 20 * SECOND / 100, 0);
		assertThat(due(one, entries.subList(20, 1000))).isEqualTo(due(other, entries.subList(20, 1000)));
	}

	private static CheckpointSchedule schedule(int ops, long bytes, long nanos) {
		return new CheckpointSchedule(
				new CheckpointOptions(ops, bytes, nanos, 0, 0, Long.MAX_VALUE, 0, Long.MAX_VALUE, Long.MAX_VALUE));
	}

	private static List<Long> due(CheckpointSchedule schedule, List<Entry> entries) {
		List<Long> due = new ArrayList<>();
		for (Entry entry : entries) {
			if (schedule.onApplied(entry)) {
				due.add(entry.opNumber());
			}
		}
		return due;
	}

	private static List<Entry> uniformEntries(int count, int bytes, long nanos) {
		List<Entry> entries = new ArrayList<>();
		for (long op = 1; op <= count; op++) {
			entries.add(entry(op, op * nanos, bytes));
		}
		return entries;
	}

	private static List<Entry> random(int seed) {
		Random random = new Random(seed);
		List<Entry> entries = new ArrayList<>();
		long nanos = 1000;
		for (long op = 1; op <= 2000; op++) {
			nanos += (random.nextInt(20) == 0) ? random.nextInt(200) : 1 + random.nextInt(5);
			entries.add(entry(op, nanos, random.nextInt(40)));
		}
		return entries;
	}

	private static Entry entry(long op, long nanos, int bytes) {
		return new Entry(0, 0, op, nanos, Operation.COMMAND, new UUID(0, 1), 1, op, 0, new byte[bytes]);
	}

}
