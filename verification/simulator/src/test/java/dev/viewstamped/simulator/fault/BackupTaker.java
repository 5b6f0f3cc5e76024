package dev.viewstamped.simulator.fault;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

import dev.viewstamped.internal.protocol.replica.port.CapturedState;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.BackupHeader;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.simulator.check.CanonicalLog;
import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.check.Progress;
import dev.viewstamped.simulator.check.RestoredState;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.SimulatedReplica;
import dev.viewstamped.simulator.workload.RecordingStateMachine;
import org.jspecify.annotations.Nullable;

/**
 * Takes backups from random replicas, whatever their status, and checks each against the
 * committed history. As in production, a backup is built some time after its state was
 * captured, while the replica goes on.
 */
public final class BackupTaker {

	private static final int BACKUPS_PER_RUN = 8;

	private static final long MAX_BUILD_NANOS = 200_000_000;

	private final Cluster cluster;

	private final RandomGenerator random;

	private @Nullable BackupFile latest;

	public BackupTaker(Cluster cluster) {
		this.cluster = cluster;
		this.random = new SplittableRandom(cluster.options().seed() * 59);
	}

	/**
	 * Take backups at random times during the faults.
	 */
	public void start() {
		for (int i = 0; i < BACKUPS_PER_RUN; i++) {
			this.cluster.events().after(this.random.nextLong(this.cluster.options().faultNanos() + 1), this::capture);
		}
	}

	/**
	 * Return the backup that was completed last, as it was read from its file.
	 */
	@Nullable BackupFile latest() {
		return this.latest;
	}

	private void capture() {
		List<SimulatedReplica> running = this.cluster.replicas().stream().filter(SimulatedReplica::isUp).toList();
		if (running.isEmpty()) {
			return;
		}
		// Only a primary executes entries before they are committed
		SimulatedReplica any = running.get(this.random.nextInt(running.size()));
		SimulatedReplica source = this.random.nextBoolean() ? any
				: running.stream()
					.filter((replica) -> replica.cachedReport().role() == Role.PRIMARY)
					.findFirst()
					.orElse(any);
		CapturedState captured = source.replica().captureState(0);
		if (captured != null) {
			this.cluster.log().note("member " + source.memberId() + " is backed up at " + captured.viewstamp());
			long appliedNumber = this.cluster.checker().canon(captured.groupId()).maxAppliedNumber();
			this.cluster.events().after(this.random.nextLong(MAX_BUILD_NANOS), () -> {
				BackupFile backup = writtenAndRead(captured);
				check(backup, appliedNumber);
				this.latest = backup;
				this.cluster.progress().count(Progress.Kind.BACKUP_TAKEN, 1);
			});
		}
	}

	private static BackupFile writtenAndRead(CapturedState captured) {
		try {
			ByteArrayOutputStream file = new ByteArrayOutputStream();
			captured.toBackup("simulated", Instant.EPOCH, StateLayout.UNDIVIDED, (length) -> {
			}).write(file);
			byte[] bytes = file.toByteArray();
			return BackupFile.read(() -> new ByteArrayInputStream(bytes), 0);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Check a backup.
	 * @param appliedNumber the highest op-number that any replica had applied when the
	 * state was captured
	 */
	private void check(BackupFile backup, long appliedNumber) {
		BackupHeader header = backup.header();
		InvariantViolation.check(header.opNumber() <= appliedNumber, "S25-BACKUP-COMMITTED",
				"a backup is at op %d, but the group had applied only op %d", header.opNumber(), appliedNumber);
		RecordingStateMachine service = new RecordingStateMachine();
		service.restore(header.opNumber(), backup.checkpoint().snapshot());
		RestoredState state = service.appliedHistory().restored();
		CanonicalLog canon = this.cluster.checker().canon(header.groupId());
		InvariantViolation.check(state.opNumber() == canon.floor(header.opNumber()) && canon.isState(state),
				"S25-BACKUP-COMMITTED", "a backup at op %d has a state that the group did not have there: %s",
				header.opNumber(), state);
	}

}
