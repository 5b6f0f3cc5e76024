package dev.viewstamped.internal.feature.backup;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

import dev.viewstamped.GroupStatus;
import dev.viewstamped.internal.protocol.state.BackupHeader;

/**
 * Runs a {@link BackupSchedule} on the calling thread, for tests in other packages.
 */
public final class ScheduledRuns {

	private ScheduledRuns() {
	}

	/**
	 * Let an hourly schedule check twice whether a backup is due, and return its files.
	 */
	public static List<BackupHeader> runTwice(BackupDirectory directory, Backups backups, GroupStatus status) {
		BackupSchedule schedule = new BackupSchedule(directory, Duration.ofHours(1), 1, new BackupSchedule.Source() {

			@Override
			public GroupStatus status() {
				return status;
			}

			@Override
			public BackupHeader take(Runnable onProgress, Backups.Target target) throws IOException {
				return backups.take(false, onProgress, target);
			}

		}, Instant::now);
		schedule.runIfDue();
		schedule.runIfDue();
		return schedule.files();
	}

}
