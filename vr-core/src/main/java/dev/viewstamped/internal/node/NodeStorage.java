package dev.viewstamped.internal.node;

import java.util.function.Function;

import dev.viewstamped.internal.diagnostics.ConditionText;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.storage.StorageDirectory;
import dev.viewstamped.internal.storage.StorageException;
import dev.viewstamped.internal.storage.StorageIdentity;
import org.jspecify.annotations.Nullable;

/**
 * Opens the storage of each incarnation of a {@link Node}, and discards its state. Does
 * nothing in memory mode. Its methods block, and throw a {@link StorageException} if the
 * disk fails.
 */
public final class NodeStorage {

	private final String groupName;

	private final NodeDisk disk;

	private Storage current = Storage.NONE;

	/**
	 * Open the storage of the configured member, or else of the member that has last used
	 * the directory.
	 * @param memberId the configured member ID, or {@link Node#NO_MEMBER}
	 * @throws StorageException if the directory belongs to another replica
	 */
	public NodeStorage(String groupName, int memberId, NodeDisk disk) {
		this.groupName = groupName;
		this.disk = disk;
		int owner = (memberId != Node.NO_MEMBER) ? memberId : formerMember();
		if (owner != Node.NO_MEMBER) {
			open(owner);
		}
	}

	public Storage current() {
		return this.current;
	}

	/**
	 * Return the member whose state is in the directory, or {@link Node#NO_MEMBER}.
	 */
	int storedMember() {
		return owner(StorageIdentity::peek);
	}

	/**
	 * Return the member that last used the directory, even if its state has been lost.
	 */
	int formerMember() {
		return owner(StorageIdentity::peekFormer);
	}

	private int owner(Function<StorageDirectory, @Nullable StorageIdentity> peek) {
		StorageDirectory directory = this.disk.directory();
		StorageIdentity identity = (directory != null) ? peek.apply(directory) : null;
		if (directory == null || identity == null) {
			return Node.NO_MEMBER;
		}
		if (!identity.groupName().equals(this.groupName)) {
			throw new StorageException(
					"The directory %s belongs to member %s of group '%s', but this replica is configured to join group '%s'"
						.formatted(directory.location(), identity.memberId(), identity.groupName(), this.groupName),
					"Set vr.storage.directory to this replica's own directory, or correct vr.group. "
							+ ConditionText.SAVE_DIRECTORY,
					null);
		}
		return identity.memberId();
	}

	/**
	 * Open the storage without reading it. The directory must be empty or belong to the
	 * given member.
	 */
	void open(int memberId) {
		close();
		if (this.disk.directory() != null) {
			this.current = this.disk.open(new StorageIdentity(this.groupName, memberId));
		}
	}

	/**
	 * Open the storage of a replica that has just joined a group. The state on disk is
	 * kept only if its group ID and incarnation number match the group's record of that
	 * member, as when a standby was promoted while its process was down.
	 */
	void openIn(GroupLocation location, int memberId) {
		if (storedMember() == memberId) {
			open(memberId);
			StoredState state = this.current.readAhead();
			if (state != null && state.persistentState().isOfIncarnationIn(location, memberId)) {
				return;
			}
		}
		openEmpty(memberId);
	}

	void openEmpty(int memberId) {
		close();
		StorageDirectory directory = this.disk.directory();
		if (directory != null) {
			new StorageIdentity(this.groupName, memberId).clearPreviousState(directory);
			this.disk.onDiscarded(null);
		}
		open(memberId);
	}

	void close() {
		if (this.current != Storage.NONE) {
			this.current = Storage.NONE;
			this.disk.close();
		}
	}

	/**
	 * Close the open storage, and durably invalidate its state.
	 */
	void discard() {
		close();
		StorageDirectory directory = this.disk.directory();
		if (directory != null) {
			StorageIdentity.markLost(directory);
			this.disk.onDiscarded(null);
		}
	}

	/**
	 * Close the open storage, and move its state to a subdirectory for the operator,
	 * replacing any state that was moved there before.
	 */
	void setAside() {
		close();
		StorageDirectory directory = this.disk.directory();
		int stored = storedMember();
		if (directory != null && stored != Node.NO_MEMBER) {
			StorageIdentity.setAside(directory);
			this.disk.onDiscarded("The outdated state of member " + stored + " is now in the subdirectory '"
					+ StorageIdentity.OUTDATED + "' of " + directory.location() + ", which you may delete. "
					+ ConditionText.SAVE_DIRECTORY);
		}
	}

}
