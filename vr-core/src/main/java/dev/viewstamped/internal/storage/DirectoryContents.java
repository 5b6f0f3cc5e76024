package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import org.jspecify.annotations.Nullable;

/**
 * What a stopped replica has left in its storage directory. Reading it needs none of that
 * replica's settings, and changes nothing.
 *
 * @param owner the replica. Its group name is empty if the superblock is unreadable
 * @param damage why the state may lack entries that the replica had, or {@code null} if
 * it is intact
 */
public record DirectoryContents(StorageIdentity owner, StoredState state, @Nullable String damage) {

	/**
	 * Return whether a path is a directory in which a replica has stored a journal.
	 */
	public static boolean existIn(Path directory) throws IOException {
		return Files.isDirectory(directory)
				&& new ReadOnlyDirectory(directory).list().stream().anyMatch((name) -> SegmentHeader.segment(name) > 0);
	}

	/**
	 * Return whether a directory has ever held state, without creating or changing it.
	 * @throws StorageException if it cannot be read
	 */
	public static boolean isUsed(Path directory) {
		return Files.isDirectory(directory) && StorageIdentity.isUsed(new ReadOnlyDirectory(directory));
	}

	/**
	 * Read a directory.
	 * @param salvage whether to accept the readable part of a damaged directory
	 * @param loadLimitBytes as in {@link DurableOptions}
	 * @param check may refuse the state by its size, before it is loaded into the heap
	 * @param notices receives notices of damage that has cost no data
	 * @throws IOException if the directory is in use, unreadable or damaged, or has no
	 * state. The message names the remedy
	 */
	public static DirectoryContents read(Path path, boolean salvage, long loadLimitBytes, SizeCheck check,
			Consumer<String> notices) throws IOException {
		try {
			return FileDirectory.readUnused(path,
					(directory) -> read(directory, salvage, loadLimitBytes, check, notices));
		}
		catch (StorageException ex) {
			throw new IOException(ex.getMessage() + ". " + ex.getRemedy(), ex);
		}
	}

	static DirectoryContents read(StorageDirectory directory, boolean salvage, long loadLimitBytes, SizeCheck check,
			Consumer<String> notices) throws IOException {
		if (directory.list().stream().anyMatch(SetAside::isMoveInProgress)) {
			throw new IOException(
					"A crash has interrupted a repair of this directory. Start its instance once, which finishes setting the data aside, and use the subdirectory that it logs");
		}
		Superblock found = new SuperblockFile(directory, DirectoryFormat.NEWEST).read();
		if (!StorageIdentity.isUsed(directory)) {
			throw new IOException(
					"The directory holds no state of a replica. Name a backup file, or the directory that has a replica's files 'superblock' and 'journal-*'");
		}
		if (found == null) {
			return damaged(directory, Superblock.empty(new StorageIdentity("", 0)),
					"The superblock is missing or unreadable", salvage, loadLimitBytes);
		}
		check.accept(found.checkpoints().isEmpty() ? 0 : found.checkpoints().getFirst().bytes());
		if (found.state() == Superblock.State.LOST) {
			return damaged(directory, found, "Its replica has discarded the state, or has found it damaged", salvage,
					loadLimitBytes);
		}
		try {
			StoredState state = new StateReader(directory, new CheckpointFiles(directory), loadLimitBytes, notices)
				.read(found)
				.state();
			return new DirectoryContents(found.identity(), state, null);
		}
		catch (MalformedDataException ex) {
			return damaged(directory, found, String.valueOf(ex.getMessage()), salvage, loadLimitBytes);
		}
	}

	private static DirectoryContents damaged(StorageDirectory directory, Superblock found, String damage,
			boolean salvage, long loadLimitBytes) throws IOException {
		StoredState remains = salvage ? new Salvage(directory).read(found, loadLimitBytes) : null;
		if (remains == null) {
			throw new IOException("The directory cannot be trusted: " + damage + (salvage
					? ". Nothing in it can be salvaged. Use another replica's directory, or a backup file"
					: ". Use another replica's directory, or set vr.restore.salvage=true to restore the part that is readable"));
		}
		return new DirectoryContents(found.identity(), remains, damage);
	}

	/** Judges the size of a checkpoint. */
	@FunctionalInterface
	public interface SizeCheck {

		void accept(long checkpointBytes) throws IOException;

	}

}
