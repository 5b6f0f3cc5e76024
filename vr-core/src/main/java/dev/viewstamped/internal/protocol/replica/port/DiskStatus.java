package dev.viewstamped.internal.protocol.replica.port;

import org.jspecify.annotations.Nullable;

/**
 * The health of the disk, as a {@link Storage} reports it.
 *
 * @param unansweredNanos how long the storage's periodic check of its files has been
 * waiting for the disk, or 0
 * @param loss what happened to the files, if they were removed or replaced and are not
 * yet written again
 * @param needsRewrite whether the storage is ready for {@link Storage#rewrite}
 */
public record DiskStatus(long unansweredNanos, @Nullable String loss, boolean needsRewrite) {

	public static final DiskStatus HEALTHY = new DiskStatus(0, null, false);

}
