package dev.viewstamped.simulator.disk;

import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.LongConsumer;

import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.storage.DurableStorage;
import dev.viewstamped.internal.storage.StorageIdentity;
import dev.viewstamped.internal.storage.StorageListener;
import dev.viewstamped.simulator.EventQueue;
import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.check.StateChecker;
import org.jspecify.annotations.Nullable;

/**
 * The storage directory of one member ID, on a disk that fails only by losing power.
 */
public final class MemberDirectory {

	private static final DiskOptions OPTIONS = DiskOptions.quiet();

	private final int memberId;

	private final EventQueue events;

	private final SplittableRandom random;

	private final StateChecker checker;

	private final SimulatedStorage disk;

	private final DiskModel model;

	private @Nullable Runnable kill;

	public MemberDirectory(int memberId, EventQueue events, SplittableRandom random, StateChecker checker) {
		this.memberId = memberId;
		this.events = events;
		this.random = random;
		this.checker = checker;
		this.disk = new SimulatedStorage(StorageOptions.reliable(), random.split());
		this.model = new DiskModel(memberId);
		checker.disks().watch(memberId, this.model);
	}

	/**
	 * Open the storage for one incarnation.
	 * @param onStored receives the sequence numbers of the flushes that have completed
	 */
	public Storage open(LongConsumer onStored) {
		SimulatedDirectory directory = new SimulatedDirectory(this.disk, "disk" + this.memberId);
		SimulatedLanes lanes = new SimulatedLanes(this.events, this.random.split(), OPTIONS.meanNanos(), Runnable::run);
		Runnable own = () -> lanes.die(directory);
		this.kill = own;
		StorageListener listener = new StorageListener() {

			@Override
			public void stored(long sequence) {
				if (MemberDirectory.this.kill == own) {
					MemberDirectory.this.model.stored(sequence);
					onStored.accept(sequence);
				}
			}

			@Override
			public void onFailure(String message) {
				InvariantViolation.check(MemberDirectory.this.kill != own, "NOT-STOPPED", "%s", message);
			}

			@Override
			public void onNotice(String message) {
				// The model checks what a restart finds
			}

		};
		Runnable uncounted = () -> {
		};
		return this.model.watch(DurableStorage.open(directory, new StorageIdentity("group", this.memberId),
				OPTIONS.options(), lanes, listener), uncounted, uncounted,
				(lost) -> this.checker.diskLost(this.memberId, lost));
	}

	/**
	 * Return the state that the next incarnation will find, if any.
	 */
	public @Nullable PersistentState stored() {
		StoredState state = open((sequence) -> {
		}).load();
		crash();
		return (state != null) ? state.persistentState() : null;
	}

	/**
	 * End the incarnation, and lose what it has not synced.
	 */
	public void crash() {
		Runnable own = Objects.requireNonNull(this.kill);
		this.kill = null;
		own.run();
		this.disk.crash();
	}

	public void clear() {
		this.disk.replace();
		this.checker.diskLost(this.memberId, this.model.reset());
	}

}
