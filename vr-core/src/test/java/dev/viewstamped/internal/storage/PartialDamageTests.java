package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.storage.ScriptedRun.Expected;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests that damage costs only what is damaged.
 */
@Tag("slow")
class PartialDamageTests {

	private final ScriptedRun run = new ScriptedRun(new MemoryDirectory(), Expected.NOTHING);

	@ParameterizedTest
	@ValueSource(ints = { 12, 16 })
	@Tag("thorough")
	void damageToAnyRecordThatACheckpointCoversCostsNothing(int checkpoint) throws IOException {
		writeTwoViews();
		this.run.append(2, checkpoint - 10);
		this.run.flushAndRun();
		SyncedMark covered = SyncedMark.read(this.run.directory);
		this.run.append(2, 16 - checkpoint);
		this.run.flushAndRun();
		this.run.checkpoint(checkpoint);
		this.run.lanes.runAll();
		assertThat(covered.segment()).isGreaterThan(1);
		for (long segment = 1; segment <= covered.segment(); segment++) {
			String name = SegmentHeader.fileName(segment);
			long end = (segment < covered.segment()) ? this.run.directory.size(name) : covered.position();
			for (int position = 0; position < end; position += 3) {
				MemoryDirectory directory = this.run.directory.afterRestart();
				directory.flip(name, position, position % 8);
				ScriptedRun next = restart(directory, this.run);
				next.append(2, 1);
				next.flushAndRun();
				restart(directory.afterRestart(), next);
			}
		}
	}

	@Test
	void missingSegmentThatACheckpointCoversIsReportedAndCostsNothing() throws IOException {
		writeTwoViews();
		this.run.checkpoint(10);
		this.run.lanes.runAll();
		this.run.directory.delete("journal-1");
		assertThat(restart(this.run.directory.afterRestart(), this.run).notices).singleElement()
			.asString()
			.contains("'journal-1' is damaged", "Nothing is lost");
	}

	/**
	 * The damage may hide a view, or a replacement of the log, that no later record
	 * shows.
	 */
	@Test
	@Tag("thorough")
	void damageAnywhereYieldsTheExactStateOrAPrefixOfAnEarlierLog() {
		this.run.runFullScript();
		int intact = 0;
		int salvaged = 0;
		for (String name : this.run.directory.list()) {
			for (int from = 0; SegmentHeader.segment(name) > 0 && from < this.run.directory.size(name); from += 8) {
				for (int length : List.of(8, 200)) {
					ScriptedRun next = new ScriptedRun(erased(name, from, length), Expected.NOTHING);
					StoredState found = next.open();
					if (found != null) {
						this.run.check(found, next);
						intact++;
					}
					else {
						assertIsPrefix(Objects.requireNonNull(next.storage().salvage()));
						salvaged++;
					}
				}
			}
		}
		assertThat(intact).isGreaterThan(50);
		assertThat(salvaged).isGreaterThan(50);
	}

	@Test
	void salvageReturnsTheEntriesBeforeTheDamageAndTheLastViewAfterEveryRestart() {
		writeTwoViews();
		MemoryDirectory directory = withoutEntry("command 3 of view 1");
		for (int start = 0; start < 2; start++) {
			ScriptedRun next = new ScriptedRun(directory, Expected.NOTHING);
			assertThat(next.open()).isNull();
			int operations = directory.operations();
			StoredState remains = Objects.requireNonNull(next.storage().salvage());
			assertThat(Samples.text(remains.entries())).isEqualTo(Samples.text(Samples.entries(1, 1, 2)));
			assertThat(remains.persistentState().view()).isEqualTo(2);
			assertThat(directory.operations()).isEqualTo(operations);
			directory.failRead(3);
			assertThatThrownBy(next.storage()::salvage).hasRootCauseMessage("Input/output error");
		}
	}

	@Test
	void salvageOmitsEntriesThatALaterReplacementDiscarded() {
		writeTwoViews();
		for (String damaged : List.of("command 7 of view 2", "command 8 of view 1")) {
			ScriptedRun next = new ScriptedRun(withoutEntry(damaged), Expected.NOTHING);
			assertThat(next.open()).isNull();
			assertThat(Samples.text(Objects.requireNonNull(next.storage().salvage()).entries()))
				.isEqualTo(Samples.text(Samples.entries(1, 1, 6)));
		}
	}

	@Test
	void salvageNeedsNeitherSuperblockNorMark() throws IOException {
		this.run.runFullScript();
		this.run.lanes.runAll();
		this.run.directory.delete(SuperblockFile.FILE);
		this.run.directory.delete(SyncedMark.FILE);
		ScriptedRun next = new ScriptedRun(this.run.directory.afterRestart(), Expected.NOTHING);
		assertThat(next.open()).isNull();
		assertThat(this.run.last().matches(next.storage().salvage(), false)).isTrue();
	}

	@Test
	void salvageOfAnIntactOrEmptyDirectoryReturnsNothing() {
		writeTwoViews();
		assertThat(this.run.storage().salvage()).isNull();
		assertThat(restart(this.run.directory.afterRestart(), this.run).storage().salvage()).isNull();
	}

	private void writeTwoViews() {
		this.run.open();
		this.run.persist(1);
		this.run.append(1, 8);
		this.run.flushAndRun();
		this.run.replace(6, Samples.entries(2, 7, 8), 2);
		this.run.flushAndRun();
		this.run.append(2, 2);
		this.run.commit(10);
		this.run.flushAndRun();
	}

	private void assertIsPrefix(StoredState remains) {
		int base = (int) Objects.requireNonNull(remains.checkpoint()).opNumber();
		int end = base + remains.entries().size();
		assertThat(this.run.states).anyMatch((state) -> state.log().size() >= end
				&& Samples.text(state.log().subList(base, end)).equals(Samples.text(remains.entries())));
		assertThat(remains.persistentState().commitNumber()).isEqualTo(base);
	}

	private MemoryDirectory erased(String name, int from, int length) {
		MemoryDirectory directory = this.run.directory.afterRestart();
		directory.change(name, (bytes) -> {
			Arrays.fill(bytes, from, Math.min(bytes.length, from + length), (byte) 0);
			return bytes;
		});
		return directory;
	}

	private MemoryDirectory withoutEntry(String payload) {
		Map.Entry<String, String> file = this.run.directory.contents()
			.entrySet()
			.stream()
			.filter((it) -> it.getValue().contains(payload))
			.findFirst()
			.orElseThrow();
		return erased(file.getKey(), file.getValue().indexOf(payload), 1);
	}

	private static ScriptedRun restart(MemoryDirectory directory, ScriptedRun before) {
		ScriptedRun next = new ScriptedRun(directory, before.last());
		assertThat(before.check(next.open(), next)).isEqualTo(before.last());
		return next;
	}

}
