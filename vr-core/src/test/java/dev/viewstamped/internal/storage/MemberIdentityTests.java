package dev.viewstamped.internal.storage;

import java.util.Objects;

import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.storage.ScriptedRun.Expected;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the storage of a replica whose member ID is assigned by the group.
 */
class MemberIdentityTests {

	private static final StorageIdentity OTHER = new StorageIdentity("group", 7);

	private final ScriptedRun run = new ScriptedRun(new MemoryDirectory(), Expected.NOTHING);

	@Test
	void peekFindsNothingBeforeStateIsWritten() {
		assertThat(StorageIdentity.peek(this.run.directory)).isNull();
		this.run.open();
		assertThat(StorageIdentity.peek(this.run.directory)).isNull();
	}

	@Test
	void peekFindsTheMemberAndChangesNothing() {
		writeSomeState();
		MemoryDirectory next = this.run.directory.afterRestart();
		assertThat(StorageIdentity.peek(next)).isEqualTo(Samples.IDENTITY);
		assertThat(next.contents()).isEqualTo(this.run.directory.contents());
	}

	@Test
	void peekFindsNothingWhenStateWasDiscarded() {
		writeSomeState();
		StorageIdentity.markLost(this.run.directory);
		assertThat(StorageIdentity.peek(this.run.directory)).isNull();
	}

	@Test
	void discardedStateIsReportedAsLost() {
		writeSomeState();
		StorageIdentity.markLost(this.run.directory);
		ScriptedRun next = new ScriptedRun(this.run.directory, Expected.LOST);
		assertThat(next.open()).isNull();
		assertThat(next.storage().whyStateLost())
			.endsWith("was marked as untrusted during an earlier start or by an operator");
	}

	/**
	 * This happens when a member gets a new volume and the group has advanced in the
	 * meantime.
	 */
	@Test
	void directoryThatWasAlwaysEmptyHasLostNothing() {
		this.run.open();
		StorageIdentity.markLost(this.run.directory);
		ScriptedRun next = new ScriptedRun(this.run.directory, Expected.NOTHING);
		assertThat(next.open()).isNull();
		assertThat(next.storage().whyStateLost()).isNull();
	}

	@Test
	void loadReturnsStateFromReadAhead() {
		writeSomeState();
		DurableStorage storage = DurableStorage.open(this.run.directory.afterRestart(), Samples.IDENTITY, Samples.SMALL,
				new QueuedLanes(), this.run);
		StoredState state = Objects.requireNonNull(storage.readAhead());
		assertThat(state.persistentState().configuration()).isEqualTo(Samples.persistentState(1).configuration());
		assertThat(storage.load()).isSameAs(state);
	}

	@Test
	void resetRemovesStateOfAnotherMember() {
		writeSomeState();
		MemoryDirectory next = this.run.directory.afterRestart();
		DurableStorage storage = resetAndOpen(next, OTHER);
		assertThat(storage.load()).isNull();
		assertThat(storage.whyStateLost()).isNull();
		assertThat(next.list()).noneMatch((name) -> SegmentHeader.segment(name) > 0);
	}

	@Test
	void resetRemovesStateOfEarlierIncarnation() {
		writeSomeState();
		DurableStorage storage = resetAndOpen(this.run.directory.afterRestart(), Samples.IDENTITY);
		assertThat(storage.load()).isNull();
	}

	@Test
	void interruptedResetLeavesNoPartialState() {
		writeSomeState();
		for (int operation = 1; operation < 8; operation++) {
			MemoryDirectory next = this.run.directory.afterRestart();
			next.failAt(operation);
			try {
				resetAndOpen(next, OTHER);
			}
			catch (StorageException ex) {
				assertThat(ex).hasMessageContaining("cannot be written");
			}
			MemoryDirectory afterwards = next.afterRestart();
			if (StorageIdentity.peek(afterwards) == null) {
				assertThat(resetAndOpen(afterwards, OTHER).load()).isNull();
			}
		}
	}

	@Test
	void resetForAnotherGroupIsRefused() {
		writeSomeState();
		MemoryDirectory next = this.run.directory.afterRestart();
		assertThatExceptionOfType(StorageException.class)
			.isThrownBy(() -> resetAndOpen(next, new StorageIdentity("other", 1)))
			.withMessageContaining("belongs to member 1 of group 'group'");
		assertThat(next.contents()).isEqualTo(this.run.directory.contents());
	}

	private void writeSomeState() {
		this.run.open();
		this.run.persist(1);
		this.run.append(1, 3);
		this.run.flushAndRun();
	}

	private DurableStorage resetAndOpen(MemoryDirectory directory, StorageIdentity identity) {
		identity.clearPreviousState(directory);
		return DurableStorage.open(directory, identity, Samples.SMALL, new QueuedLanes(), this.run);
	}

}
