package dev.viewstamped.internal.feature.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

import dev.viewstamped.GroupStatus;
import dev.viewstamped.internal.group.GroupExtension;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.group.Stage;
import dev.viewstamped.internal.protocol.state.BackupHeader;
import dev.viewstamped.internal.support.StartupException;
import dev.viewstamped.internal.thread.NonBlockingLog;
import dev.viewstamped.internal.thread.Worker;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * Adds backups to a group that has a local replica. They end before the web server stops,
 * so that a download does not hold up a graceful shutdown.
 */
public final class BackupExtension implements GroupExtension {

	private static final Log logger = NonBlockingLog.of(BackupExtension.class);

	private static final String DIRECTORY = "vr.backup.directory";

	private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

	private final ReplicaGroup group;

	private final Backups backups;

	private final PartExport export;

	private final @Nullable BackupSchedule schedule;

	private final Worker worker;

	/**
	 * Create the extension.
	 * @param group the group
	 * @param directory the directory for scheduled backups, or {@code null} or empty for
	 * none
	 * @param interval the time between scheduled backups
	 * @param retain the number of scheduled backups to keep
	 * @throws StartupException if the directory cannot be used
	 */
	public BackupExtension(ReplicaGroup group, @Nullable String directory, Duration interval, int retain) {
		this.group = group;
		this.worker = new Worker(group.threads(), "backup");
		this.backups = new Backups(group);
		this.export = new PartExport(group, this.backups);
		group.partitioning()
			.answerFeatureQueriesWith((query, applied) -> PartQueries.answer(this.export, query, applied));
		boolean first = group.settings().links().number() == 0;
		this.schedule = (first && StringUtils.hasText(directory)) ? createSchedule(directory, interval, retain) : null;
		if (!first && StringUtils.hasText(directory)) {
			logger.info("'" + DIRECTORY + "' is ignored, because group 0 takes the scheduled backups of all groups");
		}
	}

	private BackupSchedule createSchedule(String directory, Duration interval, int retain) {
		try {

			return new BackupSchedule(
					new BackupDirectory(Path.of(directory), this.group.settings().transport().group()), interval,
					retain, new LocalSource(), () -> Instant.ofEpochSecond(0, this.group.time().wallClockNanos()));
		}
		catch (IOException ex) {
			throw StartupException.ofProperty(DIRECTORY, directory, "backups cannot be written there (" + ex + ")",
					"Use a directory that the user of this process can create or write to.");
		}
	}

	public Backups backups() {
		return this.backups;
	}

	public @Nullable BackupSchedule schedule() {
		return this.schedule;
	}

	/**
	 * Return the newest backup that this process has taken or found in its directory.
	 * @return the backup, or {@code null} if there is none
	 */
	public @Nullable CompletedBackup last() {
		CompletedBackup own = this.backups.last();
		BackupHeader stored = (this.schedule != null) ? this.schedule.files().stream().findFirst().orElse(null) : null;
		return (stored != null && (own == null || stored.takenAt().isAfter(own.header().takenAt())))
				? new CompletedBackup(stored, null) : own;
	}

	@Override
	public Stage stage() {
		return Stage.TRAFFIC;
	}

	@Override
	public void start() {
		if (this.schedule != null) {
			this.worker.startRepeating(this.schedule::runIfDue);
		}
	}

	@Override
	public void stop() {
		if (this.schedule != null) {
			this.schedule.stop();
		}
		this.backups.close();
		this.export.close();
		// The thread deletes its draft
		this.worker.stop(STOP_TIMEOUT);
	}

	private final class LocalSource implements BackupSchedule.Source {

		@Override
		public GroupStatus status() {
			return BackupExtension.this.group.monitor().status();
		}

		@Override
		public BackupHeader take(Backups.Target target) throws IOException {
			return BackupExtension.this.backups.take(false, target);
		}

	}

}
