package dev.viewstamped.simulator.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.storage.DurableStorage;
import dev.viewstamped.internal.storage.StorageException;
import dev.viewstamped.internal.storage.StorageIdentity;
import dev.viewstamped.internal.storage.StorageListener;
import dev.viewstamped.simulator.EventLog;
import dev.viewstamped.simulator.EventQueue;
import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.check.Progress;
import org.jspecify.annotations.Nullable;

/**
 * The machine that runs the processes of a member in durable mode. It holds the disk and
 * the current process's access to it.
 * <p>
 * A start that fails on a read error must not have changed the disk.
 */
public final class SimulatedMachine {

	private final String name;

	private final DiskOptions options;

	private final EventQueue events;

	private final EventLog log;

	private final Listener listener;

	private final SplittableRandom random;

	private final SimulatedStorage disk;

	private final DiskBound bound;

	private DiskModel model;

	/** The model of the former owner, whose state a crash may yet leave on the disk. */
	private @Nullable DiskModel replaced;

	/** The member that {@link #model} describes. */
	private int owner;

	/** Whether the files are a copy of another disk, which no model describes. */
	private boolean copy;

	private long syncNanos;

	private int syncs;

	private @Nullable SimulatedDirectory directory;

	private @Nullable SimulatedLanes lanes;

	private boolean failing;

	private boolean hanging;

	/** The read of the next start that fails, or 0 for none. */
	private int failingRead;

	public SimulatedMachine(String name, DiskOptions options, EventQueue events, EventLog log, SplittableRandom random,
			Listener listener) {
		this.name = name;
		this.options = options;
		this.events = events;
		this.log = log;
		this.listener = listener;
		this.random = random;
		this.disk = new SimulatedStorage(StorageOptions.reliable(), this.random.split());
		this.model = new DiskModel(name, options.advancesCheckpoint());
		this.bound = new DiskBound(name, options.options(), this.disk);
		if (options.isBounded()) {
			this.disk.enforce(this.bound, this.random.nextBoolean());
		}
	}

	/**
	 * Let each sync take the given time after its batch has been taken, so that later
	 * writes need a sync of their own.
	 */
	public void slowDownSyncs(long nanos) {
		this.syncNanos = nanos;
	}

	/** Return the number of batches that the storage has synced. */
	public int syncs() {
		return this.syncs;
	}

	public DiskModel model() {
		return this.model;
	}

	public Set<String> files() {
		return this.disk.list();
	}

	/**
	 * Return a view of the disk for a process that has no storage open.
	 */
	public SimulatedDirectory directory() {
		return new SimulatedDirectory(this.disk, "the disk of " + this.name);
	}

	/**
	 * Close the storage of a process that goes on running.
	 */
	public void closeStorage() {
		used().close();
		this.lanes = null;
		this.directory = null;
		this.disk.repair();
		this.failing = false;
		this.hanging = false;
	}

	/**
	 * Open the storage for a process.
	 * @param process runs a due task unless the process has died
	 * @param stored called when a flush is durable
	 * @param failed called when the disk fails
	 */
	public Storage open(StorageIdentity identity, boolean replacing, Consumer<Runnable> process, LongConsumer stored,
			Consumer<String> failed) {
		SimulatedDirectory opened = directory();
		this.model = modelOfStoredOwner();
		this.replaced = replacing ? this.model : null;
		this.model = replacing ? new DiskModel(this.name, this.options.advancesCheckpoint()) : this.model;
		this.owner = identity.memberId();
		this.copy &= !replacing;
		SimulatedLanes threads = new SimulatedLanes(this.events, this.random.split(), this.options.meanNanos(),
				process);
		this.directory = opened;
		this.lanes = threads;

		StorageListener notified = new StorageListener() {

			@Override
			public void stored(long sequence) {
				SimulatedMachine.this.syncs++;
				if (SimulatedMachine.this.syncNanos > 0) {
					threads.occupy(SimulatedMachine.this.syncNanos, () -> report(sequence));
				}
				else {
					report(sequence);
				}
			}

			private void report(long sequence) {
				if (isAlive(threads)) {
					SimulatedMachine.this.model.stored(sequence);
					stored.accept(sequence);
				}
			}

			@Override
			public void onFailure(String message) {
				if (isAlive(threads)) {
					failed.accept(message);
				}
			}

			@Override
			public void onNotice(String message) {
				note(message);
			}

		};
		Supplier<DurableStorage> open = () -> replacing
				? DurableStorage.openReplacing(opened, identity, this.options.options(), threads, notified)
				: DurableStorage.open(opened, identity, this.options.options(), threads, notified);
		if (this.copy) {
			return open.get();
		}
		return this.model.watch(start(opened, open), this.bound,
				() -> this.listener.count(Progress.Kind.RESUMED_FROM_DISK),
				() -> this.listener.count(Progress.Kind.STATE_REWRITTEN), (previous) -> {
					this.listener.count(Progress.Kind.DISK_NOT_TRUSTED);
					this.listener.onLost(previous);
				});
	}

	/**
	 * Read the disk. If a read error fails the start, the process is started again at
	 * once, as a supervisor would.
	 */
	private Storage start(SimulatedDirectory opened, Supplier<DurableStorage> open) {
		if (this.failingRead > 0) {
			opened.failRead(this.failingRead);
			this.failingRead = 0;
			try {
				DurableStorage storage = open.get();
				storage.readAhead();
				return storage;
			}
			catch (StorageException ex) {
				note("fails to start: " + ex.getMessage());
				this.listener.count(Progress.Kind.START_FAILED_ON_READ);
				InvariantViolation.check(!opened.isChanged(), "S4-READ-ERROR-CHANGES-NOTHING",
						"%s changed its disk in a start that failed", this.name);
			}
			finally {
				opened.failRead(0);
			}
		}
		return open.get();
	}

	/**
	 * Make one read fail when the next process starts.
	 * @param read the number of the read, from 1
	 */
	public void failReadAtStart(int read) {
		this.failingRead = read;
	}

	/**
	 * Delete files under the running process.
	 * @param prefix the start of their names
	 */
	public void deleteFiles(String prefix) {
		note("has lost the files '" + prefix + "*' while running");
		this.disk.list().stream().filter((name) -> name.startsWith(prefix)).forEach(this.disk::delete);
		this.disk.syncDirectory();
		this.model.vanished();
	}

	boolean isWritingWholeState() {
		return this.model.isWritingWholeState();
	}

	/**
	 * Kill the process partway through its writes. The machine keeps running, so all
	 * completed writes remain readable.
	 */
	public void killProcess() {
		SimulatedLanes threads = this.lanes;
		SimulatedDirectory used = this.directory;
		this.lanes = null;
		this.directory = null;
		if (threads != null && used != null) {
			threads.die(used);
		}
		this.disk.repair();
		this.failing = false;
		this.hanging = false;
	}

	/**
	 * Crash the machine and its process. Unsynced writes may be lost.
	 */
	public void crash() {
		killProcess();
		this.disk.crash();
	}

	/**
	 * Replace the disk with an empty one. No process may be running.
	 */
	public void loseDisk() {
		note("gets a new, empty disk");
		this.listener.destroy(this.disk::replace);
		this.copy = false;
		this.replaced = null;
		this.model.damaged();
	}

	/** Replace the disk with a snapshot of another. No process may be running here. */
	public void copyDiskOf(SimulatedMachine original) {
		loseDisk();
		note("gets a copy of the disk of " + original.name);
		try {
			for (String file : original.files()) {
				this.disk.write(file, 0, original.disk.read(file, 0, original.disk.size(file)));
				this.disk.sync(file);
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		this.disk.syncDirectory();
		this.copy = true;
	}

	public boolean isCopy() {
		return this.copy;
	}

	/** Return the group whose state is certain to be intact on the disk, if any. */
	public @Nullable UUID storedGroup() {
		DiskModel stored = modelOfStoredOwner();
		PersistentState state = stored.contents().persistentState();
		return (state != null && !stored.isDamaged() && storedMember() >= 0) ? state.groupId() : null;
	}

	/** Return the group whose state is on the disk, even if it is damaged. */
	public @Nullable UUID formerGroup() {
		PersistentState state = modelOfStoredOwner().contents().persistentState();
		return (state != null && StorageIdentity.isUsed(directory())) ? state.groupId() : null;
	}

	/** Return the owner of the state on the disk, or -1 if there is none. */
	public int storedMember() {
		StorageIdentity identity = StorageIdentity.peek(directory());
		return (identity != null) ? identity.memberId() : -1;
	}

	private DiskModel modelOfStoredOwner() {
		return (this.replaced != null && !this.model.isUsed() && storedMember() != this.owner) ? this.replaced
				: this.model;
	}

	/**
	 * Record that the process has given up the state on the disk.
	 */
	public void onDiscarded() {
		DiskContents previous = this.model.reset();
		if (previous.persistentState() != null) {
			this.listener.onLost(previous);
		}
	}

	/**
	 * Corrupt a random sector of the disk. No process may be running.
	 */
	void corrupt() {
		String where = this.disk.corruptAny();
		if (where != null) {
			note("has lost " + where);
			this.model.damaged();
		}
	}

	/**
	 * Corrupt the last written sector of the files whose names have the given prefix.
	 */
	public void corruptEnd(String prefix) {
		this.listener.destroy(() -> note("has lost " + this.disk.corruptEnd(prefix)));
		modelOfStoredOwner().damaged();
		this.model.damaged();
	}

	/**
	 * Return how many sectors hold data in the files whose names have the given prefix.
	 */
	public long writtenSectors(String prefix) {
		return this.disk.writtenSectors(prefix);
	}

	/**
	 * Corrupt all sectors of a file. No process may be running.
	 */
	public void corrupt(String file) {
		note("has lost " + file);
		this.listener.destroy(() -> this.disk.corruptAll(file));
		this.model.damaged();
	}

	/**
	 * Corrupt one sector of a file. No process may be running.
	 */
	public void corrupt(String file, int sector) {
		note("has lost sector " + sector + " of " + file);
		this.disk.corrupt(file, sector);
		this.model.damaged();
	}

	/**
	 * Make the next sync fail.
	 */
	void failNextSync() {
		this.failing = true;
		this.disk.failNextSync();
	}

	/**
	 * Fill the disk, leaving little or no free space.
	 */
	public void fill() {
		this.failing = true;
		this.disk.fill(this.random.nextInt(2000));
	}

	/**
	 * Make the disk hang without reporting an error.
	 */
	public void hang() {
		note("has a hanging disk");
		this.hanging = true;
		used().hang();
	}

	/**
	 * Resume a hanging disk.
	 */
	public void resume() {
		note("has a working disk again");
		this.hanging = false;
		used().resume();
	}

	public boolean isHanging() {
		return this.hanging;
	}

	private SimulatedLanes used() {
		return Objects.requireNonNull(this.lanes, "No process uses the disk");
	}

	/**
	 * Return whether a fault was injected that may make the storage fail.
	 */
	public boolean isFailing() {
		return this.failing;
	}

	/**
	 * Return whether the disk holds state from which a process can resume.
	 */
	public boolean hasState() {
		return this.model.isUsed() && !this.model.isDamaged();
	}

	/**
	 * Return the versions that a process must support to read the disk.
	 */
	public Versions versions() {
		return this.model.versions();
	}

	/**
	 * Return the contents that are guaranteed to be on disk.
	 */
	public DiskContents contents() {
		return this.model.contents();
	}

	SimulatedStorage disk() {
		return this.disk;
	}

	private boolean isAlive(SimulatedLanes threads) {
		return this.lanes == threads;
	}

	private void note(String message) {
		this.log.note(this.name + " " + message);
	}

	/**
	 * Receives what happens to the disk.
	 */
	public interface Listener {

		/**
		 * Called when the contents of the disk are gone.
		 */
		void onLost(DiskContents contents);

		/** Carry out a fault that destroys files. */
		default void destroy(Runnable fault) {
			fault.run();
		}

		default void count(Progress.Kind event) {
		}

	}

}
