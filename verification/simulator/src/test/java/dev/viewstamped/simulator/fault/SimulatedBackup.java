package dev.viewstamped.simulator.fault;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.SampleBackups;
import dev.viewstamped.internal.protocol.replica.port.BackupSource;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.BackupHeader;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.simulator.check.Applied;
import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.workload.RecordingStateMachine;
import org.jspecify.annotations.Nullable;

/**
 * The backup from which the groups of a run are restored, and each founder's copy of it.
 */
public final class SimulatedBackup {

	private static final long MIN_SKIPPED_OPS = 1_000_000_000;

	private static final int MAX_COMMANDS = 40;

	private static final int KEYS = 4;

	private final Cluster cluster;

	private final List<Applied> commands;

	private final BackupFile backup;

	private final BackupFile other;

	private final Map<Integer, Copy> copies = new HashMap<>();

	private int reads;

	public SimulatedBackup(Cluster cluster, long nowNanos) {
		this.cluster = cluster;
		SplittableRandom random = new SplittableRandom(cluster.options().seed() * 67);
		// Most backups are so old that the op-numbers after them do not fit into an int
		long timestampNanos = nowNanos - (1L << random.nextInt(36, 56));
		RecordingStateMachine service = new RecordingStateMachine(cluster.options().ballast());
		int count = random.nextInt(2, MAX_COMMANDS);
		Snapshot earlier = Snapshot.EMPTY;
		for (int op = 1; op <= count; op++) {
			earlier = service.snapshot();
			service.call(new Viewstamp(0, 0, op), timestampNanos + op, "put k" + op % KEYS + " old" + op);
		}
		this.commands = service.applied();
		this.backup = SampleBackups.of(service.snapshot(), count, timestampNanos + count, Versions.FIRST);
		this.other = SampleBackups.of(earlier, count - 1, timestampNanos + count - 1, Versions.FIRST);
		if (cluster.options().faultNanos() > 0 && cluster.options().replicas() > 1 && random.nextBoolean()) {
			int memberId = random.nextInt(cluster.options().replicas());
			give(memberId, random.nextBoolean() ? Copy.DAMAGED : Copy.DIFFERENT);
			cluster.events()
				.after(random.nextLong(cluster.options().faultNanos() / 2), () -> give(memberId, Copy.INTACT));
		}
	}

	/**
	 * Replace a founder's file. A change to or from {@link Copy#NONE} needs a restart.
	 */
	public void give(int memberId, Copy copy) {
		this.copies.put(memberId, copy);
	}

	/**
	 * Return how often any member has opened its file.
	 */
	public int reads() {
		return this.reads;
	}

	/**
	 * Return the commands that produced the state in the backup.
	 */
	public List<Applied> commands() {
		return this.commands;
	}

	/**
	 * Return the file that a member is configured with, if any.
	 */
	public @Nullable BackupSource source(int memberId) {
		return (this.copies.get(memberId) == Copy.NONE) ? null : new BackupSource() {

			@Override
			public BackupHeader readHeader() throws IOException {
				return open(memberId).header();
			}

			@Override
			public BackupFile read() throws IOException {
				InvariantViolation.check(SimulatedBackup.this.cluster.replica(memberId).keepsState(), "S27-NO-STATE",
						"member %d keeps only the log, but reads a whole backup", memberId);
				return open(memberId);
			}

			@Override
			public boolean resetsTime() {
				return SimulatedBackup.this.copies.get(memberId) == Copy.WITH_TIME_RESET;
			}

		};
	}

	private BackupFile open(int memberId) throws IOException {
		this.reads++;
		Copy copy = this.copies.get(memberId);
		if (copy == Copy.DAMAGED) {
			throw new IOException("The backup is damaged");
		}
		return (copy == Copy.DIFFERENT) ? this.other : this.backup;
	}

	/**
	 * Check that a replica in normal status continues after the backup and after every
	 * op-number that the old group can have used.
	 */
	public void onStep(ReplicaReport report) {
		InvariantViolation.check(
				report.status() != Status.NORMAL
						|| report.appliedNumber() >= this.backup.header().opNumber() + MIN_SKIPPED_OPS,
				"S26-RESTORED", "member %d is normal at op %d, without the founding checkpoint", report.memberId(),
				report.appliedNumber());
	}

	/**
	 * What a founder has in place of the backup.
	 */
	public enum Copy {

		/** The backup itself. */
		INTACT,

		/** The backup itself, at a founder that is configured to set the time back. */
		WITH_TIME_RESET,

		/** A file that cannot be read. */
		DAMAGED,

		/** An earlier backup of the same group. */
		DIFFERENT,

		/** The founder is not configured to restore a backup. */
		NONE

	}

}
