package dev.viewstamped.internal.feature.backup;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import dev.viewstamped.internal.diagnostics.ConditionText;
import dev.viewstamped.internal.diagnostics.SettingText;
import dev.viewstamped.internal.group.GroupSettings;
import dev.viewstamped.internal.protocol.replica.ForcedRecoveryControl.Retained;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.WholeLog;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.BackupHeader;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.thread.GroupThreads;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Writes a last backup when a group in memory mode stops as a whole, and points to it
 * when an empty group forms.
 */
final class LastBackup {

	private static final Log logger = NonBlockingLog.of(LastBackup.class);

	/** Leaves a margin within Spring's default of 30 s for a phase of the shutdown. */
	private static final Duration TIMEOUT = Duration.ofSeconds(20);

	/** Groups that have formed empty leave backups too, so several are named. */
	private static final int MAX_NAMED_GROUPS = 5;

	private final BackupDirectory directory;

	private final int retain;

	private final GroupSettings group;

	private final Supplier<Instant> clock;

	private final GroupThreads threads;

	/** The latest empty group for which the earlier backups have been considered. */
	private @Nullable UUID emptyGroup;

	LastBackup(BackupDirectory directory, int retain, GroupSettings group, Supplier<Instant> clock,
			GroupThreads threads) {
		this.directory = directory;
		this.retain = retain;
		this.group = group;
		this.clock = clock;
		this.threads = threads;
	}

	/**
	 * Back up a voter that has stopped, unless its disk or the other voters keep the
	 * state.
	 */
	void onStopped(Replica replica) {
		GroupSettings.LocalReplica local = Objects.requireNonNull(this.group.replica());
		// Without a drain, replicas that stop together do not hear of each other's stop
		if (local.storage() != null || !replica.isMember()
				|| (!local.drainTimeout().isZero() && othersGoOn(replica.report()))) {
			return;
		}
		Retained state = replica.forcedRecovery().retain();
		if (state != null) {
			int memberId = replica.report().memberId();
			runInTime(new FutureTask<>(() -> write(state.log(), memberId)));
		}
	}

	private static boolean othersGoOn(ReplicaReport replica) {
		return replica.peers()
			.stream()
			.filter((peer) -> replica.configuration().contains(peer.memberId()) && !peer.stopping()
					&& peer.status() != null && peer.status().hasLog())
			.count() >= replica.quorum().viewChange();
	}

	private void runInTime(FutureTask<String> task) {
		this.threads.newThread("backup", task).start();
		try {
			logger.info(task.get(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS));
		}
		catch (ExecutionException ex) {
			logger.error("The last backup to " + this.directory.path() + " failed", ex.getCause());
		}
		catch (TimeoutException _) {
			logger.error("The last backup to " + this.directory.path() + " took more than " + TIMEOUT.toSeconds()
					+ " s, and is abandoned. Set 'vr.storage.directory' to keep a state of this size");
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
			logger.error("The last backup to " + this.directory.path() + " was interrupted");
		}
		finally {
			task.cancel(true);
		}
	}

	/**
	 * Write the backup.
	 * @return the outcome, for the log
	 */
	private String write(WholeLog log, int memberId) throws IOException {
		BackupFile backup = log.toBackup(this.group.transport().group(), this.clock.get(), this.group.layout())
			.orElse(null);
		if (backup == null) {
			return "No last backup is written, because one of several groups cannot be backed up alone";
		}
		BackupHeader header = backup.header();
		if (mostRecent(this.directory.list(), header.groupId())
			.filter((it) -> it.viewstamp().compareTo(header.viewstamp()) > 0)
			.isPresent()) {
			return "No last backup is written, because another replica has written a more recent one";
		}
		try (BackupDirectory.Draft draft = this.directory.draft(memberId)) {
			draft.publish(header, (file) -> {
				OutputStream out = new BufferedOutputStream(file);
				backup.write(out);
				out.flush();
			});
		}
		try {
			this.directory.prune(header, this.retain);
		}
		catch (IOException ex) {
			logger.warn("Old backups in " + this.directory.path() + " cannot be deleted: " + ex);
		}
		return "Wrote the last backup " + pathOf(header);
	}

	/**
	 * Name the most recent backup of each of the previous groups, once, if this replica
	 * has formed an empty group. Only one thread may call this.
	 * @param files the backups in the directory, the newest first
	 */
	void warnIfEmpty(@Nullable ReplicaReport replica, List<BackupHeader> files) {
		if (replica == null || !replica.membership().formedGroup() || replica.membership().restoredFrom() != null
				|| replica.groupId().equals(this.emptyGroup)) {
			return;
		}
		this.emptyGroup = replica.groupId();
		List<String> earlier = files.stream()
			.map(BackupHeader::groupId)
			.filter((id) -> !id.equals(replica.groupId()))
			.distinct()
			.limit(MAX_NAMED_GROUPS)
			.flatMap((id) -> mostRecent(files, id).stream())
			.map((file) -> "%s (%s bytes), taken at %s".formatted(pathOf(file), BackupFile.sizeBytes(file),
					file.takenAt()))
			.toList();
		if (!earlier.isEmpty() && Objects.requireNonNull(this.group.replica()).storage() != null) {
			logger.warn("This group has formed empty, although the backup " + earlier.getFirst()
					+ " shows that there was an earlier one. " + ConditionText.CHECK_MOUNT);
		}
		else if (!earlier.isEmpty()) {
			logger.warn("This group has formed empty, but the previous one has left the backup " + earlier.getFirst()
					+ ". Later writes may be missing from it. "
					+ "To continue with its data, stop all instances, and start them without state, with "
					+ SettingText.BOOTSTRAP_DATE + " and with 'vr.restore.from' set to that file"
					+ ((earlier.size() > 1) ? ". If that group had formed empty too, use the backup of an earlier one: "
							+ String.join("; ", earlier.subList(1, earlier.size())) : ""));
		}
	}

	private static Optional<BackupHeader> mostRecent(List<BackupHeader> files, UUID groupId) {
		return files.stream()
			.filter((file) -> file.groupId().equals(groupId))
			.max(Comparator.comparing(BackupHeader::viewstamp).thenComparing(BackupHeader::takenAt));
	}

	private Path pathOf(BackupHeader header) {
		return this.directory.path().resolve(BackupDirectory.fileName(header));
	}

}
