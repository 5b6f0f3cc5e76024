package dev.viewstamped.internal.feature.backup;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * The settings of scheduled backups.
 *
 * @param directory the directory, or {@code null} or empty for no scheduled backups
 * @param interval the time between two backups
 * @param retain the number of backups to keep
 */
public record BackupSettings(@Nullable String directory, Duration interval, int retain) {
}
