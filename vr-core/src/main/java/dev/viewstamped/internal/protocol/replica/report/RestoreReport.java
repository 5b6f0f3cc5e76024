package dev.viewstamped.internal.protocol.replica.report;

import dev.viewstamped.internal.protocol.model.Founding;
import dev.viewstamped.internal.protocol.state.BackupHeader;

/**
 * The backup from which this process restored its group.
 *
 * @param backup the header of the backup
 * @param founding the op-number and time at which the restored group started
 * @param tokensAheadNanos how far the time-based fencing tokens are ahead of the clock,
 * after skipping any that may have been issued since the backup
 */
public record RestoreReport(BackupHeader backup, Founding founding, long tokensAheadNanos) {

}
