package dev.viewstamped.internal.protocol.replica.port;

import dev.viewstamped.internal.protocol.model.Founding;
import dev.viewstamped.internal.protocol.state.BackupHeader;

/**
 * The backup from which this process restored its group.
 *
 * @param backup the header of the backup
 * @param founding where the restored group started
 * @param tokensAheadNanos how far the fencing tokens have jumped ahead of the clock
 */
public record RestoreReport(BackupHeader backup, Founding founding, long tokensAheadNanos) {

}
