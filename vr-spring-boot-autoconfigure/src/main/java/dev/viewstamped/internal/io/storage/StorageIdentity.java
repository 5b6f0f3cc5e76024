package dev.viewstamped.internal.io.storage;

import java.io.IOException;

import org.jspecify.annotations.Nullable;

/**
 * The group and member id that own a storage directory, with operations to check that
 * ownership and to invalidate or delete the stored state.
 *
 * @param groupName name of the group
 * @param memberId the member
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
	 * Whose state a directory keeps now. Changes nothing there.
	 * @param directory the directory
	 * @return the identity; {@code null} if no state is kept, or none that can be trusted
	 * @throws StorageException if the directory cannot be read, or is of another format
	 */
	public static @Nullable StorageIdentity peek(StorageDirectory directory) {
		Superblock superblock = read(directory);
		return (superblock != null && superblock.state() == Superblock.State.KEPT) ? superblock.identity() : null;
	}

	/**
	 * Distrust what a directory holds, on an operator's word: from now on its member has
	 * lost its state, also after a crash. The files stay until a new state is kept. Where
	 * nothing was ever kept, nothing is lost.
	 * @param directory the directory, whose storage is closed
	 * @throws StorageException if that cannot be made durable
	 */
	public static void distrust(StorageDirectory directory) {
		try {
			SuperblockFile file = new SuperblockFile(directory);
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
	 * Remove the state that a member of the same group has left in a directory, for one
	 * that begins without state under this identity. The superblock goes first: without
	 * it the rest counts for nothing.
	 * @param directory the directory
	 * @throws StorageException if that fails
	 */
	public void makeRoom(StorageDirectory directory) {
		Superblock superblock = read(directory);
		if (superblock == null || !superblock.identity().groupName().equals(this.groupName)
				|| (superblock.identity().equals(this) && superblock.state() != Superblock.State.KEPT)) {
			return;
		}
		try {
			directory.delete(SuperblockFile.FILE);
			directory.syncDirectory();
			for (String name : directory.list()) {
				if (SegmentHeader.segment(name) > 0 || CheckpointFile.isName(name) || name.equals(SyncedMark.FILE)) {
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
	 * See that a directory is not that of another replica.
	 * @param directory the directory
	 * @throws StorageException if it is another one's, of another format, or cannot be
	 * read
	 */
	void check(StorageDirectory directory) {
		Superblock superblock = read(directory);
		if (superblock != null && !superblock.identity().equals(this)) {
			StorageIdentity other = superblock.identity();
			throw new StorageException(
					("The directory %s belongs to member %s of group '%s', but this replica is "
							+ "member %s of group '%s'")
						.formatted(directory.location(), other.memberId, other.groupName, this.memberId,
								this.groupName),
					"Set vr.storage.directory to this replica's own directory, or correct vr.group and vr.member-id",
					null);
		}
	}

	private static @Nullable Superblock read(StorageDirectory directory) {
		try {
			return new SuperblockFile(directory).read();
		}
		catch (IOException ex) {
			throw StorageException.unreadable(directory, ex);
		}
	}

}
