package dev.viewstamped.simulator.disk;

import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;

import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.simulator.check.DurabilityChecker;
import dev.viewstamped.simulator.check.FabricatedReplica;
import dev.viewstamped.simulator.check.InvariantViolation;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link DiskModel}, {@link DiskContents} and {@link DurabilityChecker}, which
 * must detect a disk that loses data.
 */
class DiskModelTests {

	private final DiskModel disk = new DiskModel("member 1");

	private final FakeStorage storage = new FakeStorage();

	private int lost;

	@Test
	void storedEntriesPlusAnyPrefixOfTheRestAreAccepted() {
		for (int more = 0; more <= 2; more++) {
			DiskModel model = new DiskModel("member 1");
			Storage watched = write(model);
			watched.append(entry(3));
			watched.append(entry(4));
			this.storage.found = state(1, 2 + more);
			assertThat(model.watch(this.storage, unbounded(), () -> {
			}, () -> {
			}, (previous) -> {
			}).load()).isNotNull();
			assertThat(model.contents().opNumber()).isEqualTo(2 + more);
		}
	}

	@Test
	void lostEntryIsDetected() {
		write(this.disk);
		this.storage.found = state(1, 1);
		assertDataLossDetected();
	}

	@Test
	void lostViewIsDetected() {
		write(this.disk);
		this.storage.found = state(0, 2);
		assertDataLossDetected();
	}

	@Test
	void entryThatWasNeverAppendedIsDetected() {
		write(this.disk);
		this.storage.found = state(1, 3);
		assertDataLossDetected();
	}

	@Test
	void emptyDiskIsDetectedUnlessDamaged() {
		write(this.disk);
		assertDataLossDetected();
		this.disk.damaged();
		assertThat(watch().load()).isNull();
		assertThat(this.lost).isOne();
		assertThat(this.disk.isUsed()).isFalse();
	}

	@Test
	void decreasingViewIsDetected() {
		Storage watched = watch();
		watched.persist(persistentState(3));
		watched.persist(persistentState(2));
		assertFails("S4-MONOTONE-ON-DISK", () -> this.disk.stored(watched.flush()));
	}

	@Test
	void entryThatOlderReleaseWouldTreatAsCorruptIsDetected() {
		Storage watched = write(this.disk);
		watched.append(new Entry(0, 1, 3, 3, Operation.UPGRADE, new UUID(0, 0), 0, 0, 0,
				ReplicaInternals.payload(new Versions(Versions.NEWEST_PROTOCOL + 1, 0))));
		assertFails("S4-PROTOCOL-ON-DISK", () -> this.disk.stored(watched.flush()));
	}

	@Test
	void acknowledgementOfNonDurableEntryIsDetected() {
		DurabilityChecker checker = new DurabilityChecker();
		checker.watch(1, this.disk);
		Storage watched = write(this.disk);
		watched.append(entry(3));
		checker.sent(null, new PrepareOk(FabricatedReplica.header(1, 1, 1), 2));
		assertFails("S6-ACKNOWLEDGED-IS-DURABLE",
				() -> checker.sent(null, new PrepareOk(FabricatedReplica.header(1, 1, 1), 3)));
		this.disk.stored(watched.flush());
		checker.sent(null, new PrepareOk(FabricatedReplica.header(1, 1, 1), 3));
		assertFails("S6-PROMISED-IS-DURABLE",
				() -> checker.sent(null, new PrepareOk(FabricatedReplica.header(1, 2, 1), 3)));
	}

	private Storage write(DiskModel model) {
		Storage watched = model.watch(this.storage, unbounded(), () -> {
		}, () -> {
		}, (previous) -> {
		});
		watched.persist(persistentState(1));
		watched.append(entry(1));
		watched.append(entry(2));
		model.stored(watched.flush());
		return watched;
	}

	private Storage watch() {
		return this.disk.watch(this.storage, unbounded(), () -> {
		}, () -> {
		}, (previous) -> this.lost++);
	}

	private void assertDataLossDetected() {
		assertFails("S4-DISK-REMEMBERS", () -> watch().load());
	}

	private static void assertFails(String invariant, Runnable action) {
		assertThatExceptionOfType(InvariantViolation.class).isThrownBy(action::run)
			.satisfies((ex) -> assertThat(ex.invariant()).isEqualTo(invariant));
	}

	private static Entry entry(long op) {
		return FabricatedReplica.entry(1, op, "x");
	}

	private static PersistentState persistentState(long view) {
		return new PersistentState(FabricatedReplica.GROUP, FabricatedReplica.MEMBERS, view, view, 1,
				CrashVector.of(0, 1, 0), 0, Versions.OLDEST_PROTOCOL);
	}

	private static StoredState state(long view, int entries) {
		return new StoredState(persistentState(view), null,
				List.of(entry(1), entry(2), entry(3), entry(4)).subList(0, entries));
	}

	/**
	 * A storage that loads whatever state the test sets.
	 */
	private static final class FakeStorage implements Storage {

		private @Nullable StoredState found;

		private long calls;

		@Override
		public boolean isDurable() {
			return true;
		}

		@Override
		public @Nullable StoredState load() {
			return this.found;
		}

		@Override
		public @Nullable String whyStateLost() {
			return null;
		}

		@Override
		public void append(Entry entry) {
			this.calls++;
		}

		@Override
		public void persist(PersistentState persistentState) {
			this.calls++;
		}

		@Override
		public void replace(long keep, List<Entry> suffix, PersistentState persistentState) {
			this.calls++;
		}

		@Override
		public void install(Checkpoint checkpoint, List<Entry> suffix, PersistentState persistentState) {
			this.calls++;
		}

		@Override
		public void checkpoint(Checkpoint checkpoint) {
			this.calls++;
		}

		@Override
		public void commit(long commitNumber) {
			this.calls++;
		}

		@Override
		public long flush() {
			return this.calls;
		}

	}

	private static DiskBound unbounded() {
		return new DiskBound("member", DiskOptions.quiet().options(),
				new SimulatedStorage(StorageOptions.reliable(), new SplittableRandom(1)));
	}

}
