package dev.viewstamped.internal.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A simulated process that uses a storage and records every state that it submits,
 * indexed by the sequence number of the call.
 */
final class ScriptedRun implements StorageListener {

	final MemoryDirectory directory;

	final QueuedLanes lanes = new QueuedLanes();

	final List<String> failures = new ArrayList<>();

	final List<String> notices = new ArrayList<>();

	final List<Expected> states = new ArrayList<>();

	DurableOptions options = Samples.SMALL;

	long stored;

	int protocol = Versions.OLDEST_PROTOCOL;

	/** The newest format that the simulated release reads. */
	DirectoryFormat newest = DirectoryFormat.NEWEST;

	private @Nullable DurableStorage opened;

	/**
	 * An expected state, including the whole log from the first entry.
	 *
	 * @param persistentState the persistent state, or {@code null} if there is none
	 * @param log the log
	 * @param base the op-number up to which the log exists only as a checkpoint
	 * @param lost whether the state is absent because it is no longer trusted
	 * @param commitNumber the commit-number that was passed to the storage
	 */
	record Expected(@Nullable PersistentState persistentState, List<Entry> log, long base, boolean lost,
			long commitNumber) {

		static final Expected NOTHING = new Expected(null, List.of(), 0, false, 0);

		static final Expected LOST = new Expected(null, List.of(), 0, true, 0);

		Expected withPersistentState(PersistentState newState) {
			return new Expected(newState, this.log, this.base, false, this.commitNumber);
		}

		Expected withLog(long newBase, List<Entry> newLog) {
			return new Expected(this.persistentState, newLog, newBase, false, this.commitNumber);
		}

		Expected committed(long newCommitNumber) {
			return new Expected(this.persistentState, this.log, this.base, this.lost, newCommitNumber);
		}

		boolean matches(@Nullable StoredState found, boolean foundLost) {
			PersistentState expected = this.persistentState;
			if (found == null || expected == null) {
				return found == null && expected == null && foundLost == this.lost;
			}
			Checkpoint checkpoint = found.checkpoint();
			long from = (checkpoint != null) ? checkpoint.opNumber() : 0;
			if (from < this.base || from > this.log.size()) {
				return false;
			}
			boolean sameState = checkpoint == null || checkpoint.digest().equals(Samples.checkpoint(from).digest());
			List<Entry> suffix = this.log.subList((int) from, this.log.size());
			long commitNumber = found.persistentState().commitNumber();
			return sameState && Samples.text(found.entries()).equals(Samples.text(suffix))
					&& samePersistentState(expected, found.persistentState()) && commitNumber >= from
					&& commitNumber <= Math.max(from, this.commitNumber);
		}

		private static boolean samePersistentState(PersistentState expected, PersistentState found) {
			return found.equals(expected.withCommitNumber(found.commitNumber()));
		}

	}

	ScriptedRun(MemoryDirectory directory, Expected before) {
		this.directory = directory;
		this.states.add(before);
	}

	@Override
	public void stored(long sequence) {
		assertThat(sequence).isGreaterThanOrEqualTo(this.stored);
		assertThat(this.failures).isEmpty();
		this.stored = sequence;
	}

	@Override
	public void onFailure(String message) {
		this.failures.add(message);
	}

	@Override
	public void onNotice(String message) {
		this.notices.add(message);
	}

	@Nullable StoredState open() {
		this.opened = DurableStorage.open(this.directory.withReadErrors(), Samples.IDENTITY, this.options, this.lanes,
				this, this.newest);
		return storage().load();
	}

	DurableStorage storage() {
		return Objects.requireNonNull(this.opened);
	}

	Expected last() {
		return this.states.get(this.states.size() - 1);
	}

	void persist(long view) {
		this.states.add(last().withPersistentState(persistentState(view)));
		storage().persist(persistentState(view));
	}

	void append(long view, int count) {
		for (int i = 0; i < count; i++) {
			append(Samples.entry(view, last().log().size() + 1));
		}
	}

	void append(Entry entry) {
		List<Entry> log = new ArrayList<>(last().log());
		log.add(entry);
		this.states.add(last().withLog(last().base(), log));
		storage().append(entry);
	}

	/**
	 * Upgrade the log to a later protocol version.
	 */
	void upgrade(long view, int newProtocol) {
		this.protocol = newProtocol;
		persist(view);
		append(Samples.entry(view, last().log().size() + 1, Operation.UPGRADE));
	}

	private PersistentState persistentState(long view) {
		return Samples.persistentState(view, this.protocol);
	}

	void replace(int keep, List<Entry> suffix, long view) {
		List<Entry> log = new ArrayList<>(last().log().subList(0, keep));
		log.addAll(suffix);
		this.states.add(last().withPersistentState(persistentState(view)).withLog(last().base(), log));
		storage().replace(keep, suffix, persistentState(view));
	}

	void install(long opNumber, List<Entry> suffix, long view) {
		List<Entry> log = new ArrayList<>(Samples.entries(view, 1, opNumber));
		log.addAll(suffix);
		this.states.add(last().withPersistentState(persistentState(view)).withLog(opNumber, log));
		storage().install(Samples.checkpoint(opNumber), suffix, persistentState(view));
	}

	void commit(long commitNumber) {
		this.states.set(this.states.size() - 1, last().committed(commitNumber));
		storage().commit(commitNumber);
	}

	void checkpoint(long opNumber) {
		storage().checkpoint(Samples.checkpoint(opNumber));
	}

	/**
	 * Close the storage and mark its contents as untrusted.
	 */
	void distrust() {
		this.states.add(Expected.LOST);
		storage().close();
		StorageIdentity.markLost(this.directory, this.newest);
	}

	void flush() {
		long sequence = storage().flush();
		assertThat(this.failures.isEmpty() ? sequence : this.states.size() - 1).isEqualTo(this.states.size() - 1);
	}

	void flushAndRun() {
		flush();
		this.lanes.runAll();
	}

	/**
	 * Run a script that covers every storage operation. It ends with a batch that is
	 * written but not synced.
	 */
	void runFullScript() {
		assertThat(open()).isNull();
		persist(1);
		flushAndRun();
		for (int i = 0; i < 4; i++) {
			append(1, 3);
			commit(3L * i);
			flush();
			this.lanes.run(1);
		}
		this.lanes.runAll();
		checkpoint(6);
		this.lanes.runAll();
		append(1, 8);
		flushAndRun();
		persist(2);
		replace(15, Samples.entries(2, 16, 18), 2);
		commit(18);
		flush();
		this.lanes.run(1);
		append(2, 6);
		flushAndRun();
		checkpoint(20);
		this.lanes.run(3);
		append(2, 2);
		flushAndRun();
		append(2, 8);
		flush();
		checkpoint(30);
		this.lanes.runAll();
		append(2, 9);
		flushAndRun();
		checkpoint(40);
		this.lanes.runAll();
		install(50, Samples.entries(3, 51, 53), 3);
		flushAndRun();
		append(3, 7);
		flush();
		checkpoint(58);
		this.lanes.runAll();
		append(3, 6);
		flush();
		checkpoint(64);
		install(70, List.of(), 4);
		flushAndRun();
		append(4, 2);
		replace(70, List.of(), 5);
		append(5, 9);
		commit(75);
		flushAndRun();
		checkpoint(78);
		this.lanes.runAll();
		append(5, 3);
		flushAndRun();
		append(5, 2);
		replace(82, Samples.entries(6, 83, 84), 6);
		flush();
		this.lanes.run(1);
	}

	/**
	 * Assert that the recovered state is one that was submitted and is no older than the
	 * last one reported as stored.
	 */
	Expected check(@Nullable StoredState found, ScriptedRun next) {
		for (int i = (int) this.stored; i < this.states.size(); i++) {
			if (this.states.get(i).matches(found, next.storage().whyStateLost() != null)) {
				return this.states.get(i);
			}
		}
		throw new AssertionError("After %d of %d calls were stored, found %s, lost %s, %s, %s".formatted(this.stored,
				this.states.size() - 1, found, next.storage().whyStateLost() != null, next.notices,
				next.directory.list()));
	}

}
