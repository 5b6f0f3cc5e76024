package dev.viewstamped.internal.node;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.diagnostics.ConditionText;
import dev.viewstamped.internal.diagnostics.ConflictText;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.storage.FenceFile;
import dev.viewstamped.internal.storage.SetAside;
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

	/** The group and the log that the directory holds, if it is intact. */
	private @Nullable StoredLog log;

	public NodeStorage(String groupName, NodeDisk disk) {
		this.groupName = groupName;
		this.disk = disk;
		if (isDurable()) {
			setAside().completeInterruptedMove();
		}
	}

	void refuseIfFenced() {
		if (isDurable() && fenceFile().read() != null) {
			throw new StorageException(
					"The directory %s is fenced. %s".formatted(directory().location(), fenceFile().read()),
					"To join the running group, move the directory away. " + ConflictText.UNFENCE + ". "
							+ ConditionText.SAVE_DIRECTORY,
					null);
		}
	}

	/**
	 * Fence the directory if its replica has stopped in favor of another group. After a
	 * restart, it could otherwise complete a quorum while that group is out of reach.
	 */
	void fenceIfReplaced(@Nullable Condition cause) {
		switch (cause) {
			case Condition.Yielded it when isDurable() -> fenceFile().write(ConflictText.whyYielded(it));
			case Condition.Succeeded it when isDurable() -> fenceFile().write(ConflictText.whySucceeded(it));
			case null, default -> {
			}
		}
	}

	/**
	 * Open the storage with which the process starts, unless its owner is
	 * {@link Node#NO_MEMBER}.
	 * @throws StorageException if the directory belongs to another replica
	 */
	void openFirst(int owner) {
		if (owner == Node.NO_MEMBER) {
			return;
		}
		if (isDurable() && !isUsed()) {
			// An earlier process may have got another ID from the group, but no state
			new StorageIdentity(this.groupName, owner).clearPreviousState(directory());
		}
		open(owner);
	}

	public Storage current() {
		return this.current;
	}

	/** Read the state with which the process starts, if there is one. */
	@Nullable StoredState readFirst() {
		StoredState stored = this.current.readAhead();
		if (stored != null) {
			this.log = new StoredLog(stored.persistentState().groupId(), stored.logPosition(), stored.lastCommitted());
		}
		return stored;
	}

	/** Record how far the log of an incarnation has come. */
	void recordLog(UUID groupId, Viewstamp position) {
		boolean same = this.log != null && this.log.groupId().equals(groupId);
		this.log = new StoredLog(groupId, position,
				same ? Objects.requireNonNull(this.log).committed() : Viewstamp.ZERO);
	}

	/**
	 * Prepare to replace the state with that of a group. Set it aside if that group may
	 * lack any of its acknowledged writes.
	 */
	void releaseTo(GroupLocation location, Instant now) {
		if (this.log != null && !this.log.isKeptBy(location)) {
			setAside(now);
		}
	}

	/**
	 * Give up the stored group if the process is about to join another. After a restart,
	 * the directory could otherwise complete a quorum of the old group.
	 */
	void leaveFor(GroupLocation location, Instant now) {
		if (this.log != null && !this.log.groupId().equals(location.groupId())) {
			releaseTo(location, now);
			discard();
		}
	}

	/**
	 * Close the open storage, and move its state into a subdirectory.
	 * @return the path of the subdirectory
	 */
	String setAside(Instant now) {
		close();
		String path = setAside().move(this.groupName, now);
		this.log = null;
		this.disk.onDiscarded();
		this.disk.onSetAside(path);
		return path;
	}

	SetAside setAside() {
		return new SetAside(directory());
	}

	StorageDirectory directory() {
		return Objects.requireNonNull(this.disk.directory());
	}

	boolean isDurable() {
		return this.disk.directory() != null;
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
			this.current = this.disk.open(new StorageIdentity(this.groupName, memberId), false);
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
			this.log = null;
			this.disk.onDiscarded();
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
			this.log = null;
			this.disk.onDiscarded();
		}
	}

	/**
	 * Open the storage of a replica with a new ID. What the directory holds remains until
	 * that replica's state is durable.
	 */
	void openReplacing(int memberId) {
		close();
		this.current = this.disk.open(new StorageIdentity(this.groupName, memberId), true);
	}

	public boolean isUsed() {
		return StorageIdentity.isUsed(directory());
	}

	/** Return who has last used the directory, which may be a member of any group. */
	@Nullable StorageIdentity formerOwner() {
		return isDurable() ? StorageIdentity.peekFormer(directory()) : null;
	}

	/** Scan the journal for its latest persistent state, even if it is damaged. */
	Optional<PersistentState> peekState() {
		return Optional.ofNullable(StorageIdentity.peekState(directory()));
	}

	FenceFile fenceFile() {
		return new FenceFile(directory());
	}

	/**
	 * The log in a directory.
	 *
	 * @param committed one of its committed entries
	 */
	private record StoredLog(UUID groupId, Viewstamp position, Viewstamp committed) {

		boolean isKeptBy(GroupLocation location) {
			Membership membership = location.membership();
			if (!location.groupId().equals(this.groupId)) {
				return membership.ancestry().hasInherited(this.groupId, this.position);
			}
			// A group that has not reached the entry's epoch, or has ended that epoch
			//
			// before the entry, has resumed from old copies
			return this.committed.epoch() == membership.epoch() || (this.committed.epoch() < membership.epoch()
					&& this.committed.opNumber() <= membership.epochStart().opNumber());
		}

	}

}
