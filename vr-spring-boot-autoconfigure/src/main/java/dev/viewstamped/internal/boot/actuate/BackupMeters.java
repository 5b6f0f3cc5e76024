package dev.viewstamped.internal.boot.actuate;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.internal.feature.backup.BackupExtension;
import dev.viewstamped.internal.feature.backup.BackupSchedule;
import dev.viewstamped.internal.feature.backup.Backups;
import dev.viewstamped.internal.feature.backup.CompletedBackup;
import dev.viewstamped.internal.protocol.state.BackupFile;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;

/**
 * Binds the meters of backups. Without a schedule, the age and the interval are NaN, so
 * that an alert on them concerns only the groups that expect backups.
 */
final class BackupMeters {

	private BackupMeters() {
	}

	static void bind(MeterRegistry registry, BackupExtension backups) {
		Gauge.builder("vr.backup.size", backups, BackupMeters::sizeBytes)
			.description("Size of the newest backup that this replica has taken or found in its directory")
			.baseUnit("bytes")
			.register(registry);
		TimeGauge.builder("vr.backup.duration", backups.backups(), TimeUnit.MILLISECONDS, BackupMeters::durationMillis)
			.description("How long the last backup that this replica completed took")
			.register(registry);
		BackupSchedule schedule = backups.schedule();
		TimeGauge
			.builder("vr.backup.age", () -> (schedule != null) ? schedule.age().toMillis() : Double.NaN,
					TimeUnit.MILLISECONDS)
			.description("Age of the newest scheduled backup, or the time since the start if there is none")
			.register(registry);
		TimeGauge
			.builder("vr.backup.interval", () -> (schedule != null) ? schedule.interval().toMillis() : Double.NaN,
					TimeUnit.MILLISECONDS)
			.description("Configured time between scheduled backups")
			.register(registry);
		FunctionCounter.builder("vr.backup.failures", backups, (source) -> (schedule != null) ? schedule.failures() : 0)
			.description("Scheduled backups that failed on this replica")
			.register(registry);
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
