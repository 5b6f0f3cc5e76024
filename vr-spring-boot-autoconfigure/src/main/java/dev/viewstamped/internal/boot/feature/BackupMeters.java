package dev.viewstamped.internal.boot.feature;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.internal.feature.backup.BackupExtension;
import dev.viewstamped.internal.feature.backup.BackupSchedule;
import dev.viewstamped.internal.feature.backup.Backups;
import dev.viewstamped.internal.feature.backup.CompletedBackup;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.spi.actuate.Meters;
import io.micrometer.core.instrument.binder.BaseUnits;

/**
 * Binds the meters for backup files. If no backups are scheduled, the gauges
 * {@code vr.backup.age} and {@code vr.backup.interval} are NaN, so that no alert fires.
 */
final class BackupMeters {

	private BackupMeters() {
	}

	static void bind(Meters meters, BackupExtension backups) {
		meters.in(BaseUnits.BYTES)
			.gauge("vr.backup.size", "Size of the newest backup that this replica has taken or found in its directory",
					backups, BackupMeters::sizeBytes);
		meters.timeGauge("vr.backup.duration", "How long the last backup that this replica completed took",
				backups.backups(), TimeUnit.MILLISECONDS, BackupMeters::durationMillis);
		BackupSchedule schedule = backups.schedule();
		meters.timeGauge("vr.backup.age",
				"Age of the newest scheduled backup, or the time since the start if there is none",
				() -> (schedule != null) ? schedule.age().toMillis() : Double.NaN, TimeUnit.MILLISECONDS);
		meters.timeGauge("vr.backup.interval", "Configured time between scheduled backups",
				() -> (schedule != null) ? schedule.interval().toMillis() : Double.NaN, TimeUnit.MILLISECONDS);
		meters.counter("vr.backup.failures", "Scheduled backups that failed on this replica", backups,
				(_) -> (schedule != null) ? schedule.failures() : 0);
	}

	private static double sizeBytes(BackupExtension backups) {
		CompletedBackup last = backups.last();
		return (last != null) ? BackupFile.sizeBytes(last.header()) : Double.NaN;
	}

	private static double durationMillis(Backups backups) {
		CompletedBackup last = backups.last();
		Duration duration = (last != null) ? last.duration() : null;
		return (duration != null) ? duration.toMillis() : Double.NaN;
	}

}
