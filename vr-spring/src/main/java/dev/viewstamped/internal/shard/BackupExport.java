package dev.viewstamped.internal.shard;

import java.util.UUID;

/**
 * Port through which a replica gives its group's part of a backup to the process that
 * writes the file. Implementations are thread-safe and never block. Any call may be
 * repeated, and throws a {@link VrException} if this replica cannot serve it. That is a
 * retryable {@link CommandRejectedException} if another replica may be able to.
 */
public interface BackupExport {

	/**
	 * Reserve this replica for a backup, or extend the reservation.
	 * @param cut the ID of the backup
	 * @return {@code false} if it is reserved for another backup
	 */
	boolean reserve(UUID cut);

	/**
	 * Begin to capture the applied state, which is {@linkplain ShardAdmin#cutOf part of
	 * the cut}.
	 * @param cut the ID of the backup
	 * @return whether the state has been captured
	 */
	boolean capture(UUID cut);

	/**
	 * Return the next bytes of the part. The first ones include its header.
	 * @param cut the ID of the backup
	 * @param opNumber the op-number in that header, or 0 if the caller has yet to read it
	 * @param offset the number of bytes that the caller has
	 * @return the bytes, or none if they are not ready
	 */
	byte[] read(UUID cut, long opNumber, long offset);

	/**
	 * End the reservation, and release the captured state.
	 * @param cut the ID of the backup
	 */
	void discard(UUID cut);

}
