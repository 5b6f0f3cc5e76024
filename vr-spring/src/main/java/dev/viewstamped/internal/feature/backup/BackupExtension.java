package dev.viewstamped.internal.feature.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.Supplier;

import dev.viewstamped.GroupMonitor;
import dev.viewstamped.GroupStatus;
import dev.viewstamped.internal.group.GroupSettings;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.state.BackupHeader;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.spi.Stage;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.thread.Worker;
import dev.viewstamped.internal.thread.GroupThreads;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * Adds backups to a group that has a local replica. Running backups are ended before the
 * web server stops, so that a download does not hold up a graceful shutdown.
 */
public final class BackupExtension implements GroupExtension {

	private static final Log logger = NonBlockingLog.of(BackupExtension.class);

	private static final String DIRECTORY = "vr.backup.directory";

	private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

	private final GroupMonitor monitor;

	private final Backups backups;

	private final @Nullable BackupSchedule schedule;

	private final @Nullable LastBackup lastBackup;

	private final Worker worker;

	private final Worker watchdog;

	public BackupExtension(BackupSettings settings, GroupSettings group, Backups backups, GroupMonitor monitor,
			Time time, GroupThreads threads) {
		this.monitor = monitor;
		this.worker = new Worker(threads, "backup");
		this.watchdog = new Worker(threads, "backup-watch");
		this.backups = backups;
		String directory = settings.directory();
		boolean first = group.links().number() == 0;
		Supplier<Instant> clock = () -> Instant.ofEpochSecond(0, time.wallClockNanos());
		BackupDirectory files = (first && StringUtils.hasText(directory))
				? new BackupDirectory(Path.of(directory), group.transport().group()) : null;
		this.schedule = (files != null)
				? new BackupSchedule(files, settings.interval(), settings.retain(), new LocalSource(), clock) : null;
		this.lastBackup = (files != null) ? new LastBackup(files, settings.retain(), group, clock, threads) : null;
		if (!first && StringUtils.hasText(directory)) {
			logger.info("'" + DIRECTORY + "' is ignored, because group 0 takes the scheduled backups of all groups");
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
	public Map<String, Supplier<@Nullable String>> warnings() {
		return Map.of("backup", this::warning);
	}

	/**
	 * Return the health detail about the latest scheduled backup, if that has failed.
	 */
	public @Nullable String warning() {
		BackupSchedule.Failure failure = (this.schedule != null) ? this.schedule.lastFailure() : null;
		return (failure != null) ? failure.message() : null;
	}

	@Override
	public Stage stage() {
		return Stage.TRAFFIC;
	}

	@Override
	public void start() {
		BackupSchedule scheduled = this.schedule;
		LastBackup last = this.lastBackup;
		if (scheduled != null && last != null) {
			this.backups.runtime().onCleanStop(last::onStopped);
			this.worker.startRepeating(() -> {
				Duration pause = scheduled.runIfDue();
				last.warnIfEmpty(this.backups.runtime().report().replica(), scheduled.files());
				return pause;
			});
			this.watchdog.startRepeating(scheduled::logIfHanging);
		}
	}

	@Override
	public void stop() {
		if (this.schedule != null) {
			this.schedule.stop();
		}
		this.watchdog.stop(STOP_TIMEOUT);
		this.backups.close();
		// Wait for the backup thread, so that it can delete its partial file
		this.worker.stop(STOP_TIMEOUT);
	}

	private final class LocalSource implements BackupSchedule.Source {

		@Override
		public GroupStatus status() {
			return BackupExtension.this.monitor.status();
		}

		@Override
		public BackupHeader take(Runnable onProgress, Backups.Target target) throws IOException {
			return BackupExtension.this.backups.take(false, onProgress, target);
		}

	}

}
