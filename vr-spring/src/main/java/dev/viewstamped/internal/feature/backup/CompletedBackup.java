package dev.viewstamped.internal.feature.backup;

import java.time.Duration;

import dev.viewstamped.internal.protocol.state.BackupHeader;
import org.jspecify.annotations.Nullable;

/**
 * A backup that was written to its end.
 *
 * @param header the header of the file
 * @param duration how long it took, or {@code null} if another process took it
 */
public record CompletedBackup(BackupHeader header, @Nullable Duration duration) {
}
