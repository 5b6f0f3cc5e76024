package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * File I/O abstraction over a replica's storage directory, which reads, writes, syncs,
 * renames and deletes files by name. All methods block. Two threads may use it
 * concurrently for different files. Written data is immediately readable, but survives a
 * crash only after {@link #sync}. File names survive a crash only after
 * {@link #syncDirectory}.
 */
public interface StorageDirectory extends AutoCloseable {

	/**
	 * Return the location of the directory, for use in messages.
	 */
	String location();

	/**
	 * List the names of all files.
	 * @return the names, in no particular order
	 * @throws IOException if an I/O error occurs
	 */
	List<String> list() throws IOException;

	/**
	 * Return the size of a file.
	 * @return the size in bytes, or -1 if the file does not exist
	 * @throws IOException if an I/O error occurs
	 */
	long size(String name) throws IOException;

	/**
	 * Read until the buffer is full or the file ends.
	 * @param name the file name
	 * @param position the file position at which to start
	 * @param into the destination buffer
	 * @throws IOException if the file does not exist or an I/O error occurs
	 */
	void read(String name, long position, ByteBuffer into) throws IOException;

	/**
	 * Write all remaining bytes of a buffer. The file is created if it does not exist,
	 * and padded with zeros if it ends before the position.
	 * @param name the file name
	 * @param position the file position at which to start
	 * @param from the source buffer
	 * @throws IOException if an I/O error occurs, in which case some of the bytes may
	 * have been written
	 */
	void write(String name, long position, ByteBuffer from) throws IOException;

	/**
	 * Make all writes to a file durable.
	 * @throws IOException if an I/O error occurs. The state of all writes since the last
	 * sync is then unknown, even if a retry succeeds
	 */
	void sync(String name) throws IOException;

	/**
	 * Free the space after the given position.
	 * @param name the file name
	 * @param size the number of bytes to retain
	 * @throws IOException if an I/O error occurs
	 */
	void trim(String name, long size) throws IOException;

	/**
	 * Rename a file, replacing any file with the new name.
	 * @throws IOException if an I/O error occurs
	 */
	void rename(String from, String to) throws IOException;

	/**
	 * Durably move files into a subdirectory, which is created if necessary. After a
	 * crash, each file is in one of the two places.
	 * @throws IOException if an I/O error occurs
	 */
	void moveInto(String subdirectory, List<String> names) throws IOException;

	/**
	 * Return the free space of the volume.
	 * @throws IOException if an I/O error occurs
	 */
	default long usableBytes() throws IOException {
		return Long.MAX_VALUE;
	}

	/**
	 * Return the size of the volume.
	 */
	default long totalBytes() {
		return Long.MAX_VALUE;
	}

	/**
	 * Delete a file if it exists.
	 * @throws IOException if an I/O error occurs
	 */
	void delete(String name) throws IOException;

	/**
	 * Make the directory entries durable.
	 * @throws IOException if an I/O error occurs
	 */
	void syncDirectory() throws IOException;

	/**
	 * Find a file that was deleted, moved or replaced, alone or with its directory, since
	 * this process opened it. The lock file is checked too.
	 * @param names the files to check, which no other thread is using
	 * @return the name, or {@code null} if all are in place or the implementation has no
	 * open files
	 * @throws IOException if an I/O error occurs
	 */
	default @Nullable String findReplaced(Collection<String> names) throws IOException {
		return null;
	}

	/**
	 * Forget all open files, and create and lock the directory again if necessary.
	 * @throws IOException if that fails, or another process has locked the directory
	 */
	default void reclaim() throws IOException {
	}

	/**
	 * Stop waiting for resources such as disk space, because the process is shutting
	 * down. The default implementation does nothing.
	 */
	default void hurry() {
	}

	/**
	 * Close the files and release the directory lock.
	 */
	@Override
	void close();

}
