package dev.viewstamped.internal.storage;

import java.io.IOException;

import dev.viewstamped.internal.diagnostics.ConditionText;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import org.jspecify.annotations.Nullable;

/**
 * The group and member ID that own a storage directory, with operations to check the
 * ownership and to invalidate or delete the stored state.
 *
 * @param groupName the name of the group
 * @param memberId the member ID
 */
public record StorageIdentity(String groupName, int memberId) {

	private static final int MAX_NAME_LENGTH = 512;

	public StorageIdentity {
		if (groupName.length() > MAX_NAME_LENGTH) {
			throw new IllegalArgumentException(
					"vr.group has %s characters, but the name of a durable group is limited to %s"
						.formatted(groupName.length(), MAX_NAME_LENGTH));
		}
		if (memberId < 0) {
			throw new IllegalArgumentException("Invalid member ID " + memberId);
		}
	}

	/**
	 * Return the owner of the state in a directory, without modifying the directory.
	 * @return the identity, or {@code null} if the directory holds no trusted state
	 * @throws StorageException if the directory cannot be read or has an unsupported
	 * format
	 */
	public static @Nullable StorageIdentity peek(StorageDirectory directory) {
		Superblock superblock = read(directory, DirectoryFormat.NEWEST);
		return (superblock != null && superblock.state() == Superblock.State.STORED) ? superblock.identity() : null;
	}

	/**
	 * Return the owner of a directory that holds a state, or has held one that is now
	 * lost.
	 * @throws StorageException if the directory cannot be read or has an unsupported
	 * format
	 */
	public static @Nullable StorageIdentity peekFormer(StorageDirectory directory) {
		Superblock superblock = read(directory, DirectoryFormat.NEWEST);
		return (superblock != null && superblock.state() != Superblock.State.EMPTY) ? superblock.identity() : null;
	}

	/**
	 * Durably mark a directory's state as lost, because its group has moved on. The files
	 * remain until a new state is stored. A directory that has never held state is left
	 * unchanged.
	 * @param directory the directory, whose storage must be closed
	 * @throws StorageException if the change cannot be made durable
	 */
	public static void markLost(StorageDirectory directory) {
		markLost(directory, DirectoryFormat.NEWEST);
	}

	static void markLost(StorageDirectory directory, DirectoryFormat newest) {
		try {
			SuperblockFile file = new SuperblockFile(directory, newest);
			Superblock superblock = file.read();
			if (superblock != null && superblock.state() != Superblock.State.EMPTY) {
				file.write(superblock.lost());
			}
		}
		catch (IOException ex) {
			throw StorageException.unwritable(directory, ex);
		}
	}

	/**
	 * Delete the state that a member of the same group left in a directory, so that a
	 * replica can start there without state under this identity. The superblock is
	 * deleted first, because the other files are not trusted without it.
	 * @throws StorageException if the state cannot be deleted
	 */
	public void clearPreviousState(StorageDirectory directory) {
		Superblock superblock = read(directory, DirectoryFormat.NEWEST);
		if (superblock == null || !superblock.identity().groupName().equals(this.groupName)
				|| (superblock.identity().equals(this) && superblock.state() != Superblock.State.STORED)) {
			return;
		}
		try {
			directory.delete(SuperblockFile.FILE);
			directory.syncDirectory();
		}
		catch (IOException ex) {
			throw StorageException.unwritable(directory, ex);
		}
		deleteState(directory);
	}

	/**
	 * Delete the journal and the checkpoints of a directory that is no longer trusted.
	 */
	private static void deleteState(StorageDirectory directory) {
		try {
			for (String name : directory.list()) {
				if (holdsState(name)) {
					directory.delete(name);
				}
			}
			directory.syncDirectory();
		}
		catch (IOException ex) {
			throw StorageException.unwritable(directory, ex);
		}
	}

	/**
	 * Check that a directory does not belong to another replica.
	 * @throws StorageException if the directory belongs to another replica, has an
	 * unsupported format, or cannot be read
	 */
	void check(StorageDirectory directory, DirectoryFormat newest) {
		Superblock superblock = read(directory, newest);
		if (superblock != null && !superblock.identity().equals(this)) {
			StorageIdentity other = superblock.identity();
			throw new StorageException(
					("The directory %s belongs to member %s of group '%s', but this replica is "
							+ "member %s of group '%s'")
						.formatted(directory.location(), other.memberId, other.groupName, this.memberId,
								this.groupName),
					"Set vr.storage.directory to this replica's own directory, or correct vr.group, vr.groups.number and the entry of this replica in vr.members. If the directory was used with discovery, set vr.discovery.dns again. "
							+ ConditionText.SAVE_DIRECTORY,
					null);
		}
	}

	/**
	 * Return whether a directory has ever held state, even if its owner is unreadable.
	 */
	public static boolean isUsed(StorageDirectory directory) {
		Superblock superblock = read(directory, DirectoryFormat.NEWEST);
		try {
			return (superblock != null) ? superblock.state() != Superblock.State.EMPTY
					: directory.list().stream().anyMatch(StorageIdentity::holdsState);
		}
		catch (IOException ex) {
			throw StorageException.unreadable(directory, ex);
		}
	}

	/**
	 * Return the latest persistent state in a directory's journal, even if it is damaged,
	 * without loading the state or modifying the directory.
	 */
	public static @Nullable PersistentState peekState(StorageDirectory directory) {
		Superblock superblock = read(directory, DirectoryFormat.NEWEST);
		try {
			return new Salvage(directory).readPersistentState(superblock);
		}
		catch (IOException ex) {
			throw StorageException.unreadable(directory, ex);
		}
	}

	/**
	 * Return the size of the checkpoint from which a replica would resume, or 0 if there
	 * is none.
	 */
	public static long peekCheckpointBytes(StorageDirectory directory) {
		Superblock superblock = read(directory, DirectoryFormat.NEWEST);
		return (superblock != null && superblock.state() == Superblock.State.STORED) ? superblock.latestFileBytes() : 0;
	}

	static boolean holdsState(String name) {
		return SegmentHeader.segment(name) > 0 || CheckpointFile.isName(name) || name.equals(SyncedMark.FILE);
	}

	private static @Nullable Superblock read(StorageDirectory directory, DirectoryFormat newest) {
		try {
			return new SuperblockFile(directory, newest).read();
		}
		catch (IOException ex) {
			throw StorageException.unreadable(directory, ex);
		}
	}

}
