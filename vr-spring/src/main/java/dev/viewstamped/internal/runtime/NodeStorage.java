package dev.viewstamped.internal.runtime;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.replica.port.CapturedState;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.storage.DurableStorage;
import dev.viewstamped.internal.storage.StorageDirectory;
import dev.viewstamped.internal.storage.StorageException;
import dev.viewstamped.internal.storage.StorageIdentity;
import dev.viewstamped.internal.storage.StorageListener;
import dev.viewstamped.internal.storage.StorageReport;
import dev.viewstamped.internal.storage.StorageThreads;
import dev.viewstamped.internal.thread.GroupThreads;
import dev.viewstamped.internal.thread.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Holds the lock on a replica's storage directory, and opens and closes the durable
 * storage of each incarnation. Does nothing in memory mode. Storage notifications are
 * delivered through the mailbox.
 */
final class NodeStorage implements AutoCloseable {

	private static final Log logger = NonBlockingLog.of(ReplicaRuntime.class);

	private final @Nullable StorageSettings settings;

	private final @Nullable StorageDirectory directory;

	private final Mailbox mailbox;

	private final GroupThreads threads;

	private volatile @Nullable DurableStorage durable;

	private volatile Supplier<@Nullable CapturedState> finalState = () -> null;

	/**
	 * Lock the directory, and verify that it does not belong to another replica. Open the
	 * storage of the configured member, or else of the member whose state it holds.
	 * @param settings the storage settings, or {@code null} in memory mode
	 * @param memberId the member ID of this process, or {@link MemberLookup#NONE} if it
	 * is not known yet
	 * @param mailbox receives the storage events
	 * @param threads creates the threads
	 * @throws StorageException if the directory cannot be used, in which case it is left
	 * unlocked
	 */
	NodeStorage(@Nullable StorageSettings settings, int memberId, Mailbox mailbox, GroupThreads threads) {
		this.settings = settings;
		this.mailbox = mailbox;
		this.threads = threads;
		this.directory = (settings != null) ? settings.directory().get() : null;
		try {
			if (memberId != MemberLookup.NONE) {
				open(memberId);
			}
			else if (storedMember() != MemberLookup.NONE) {
				open(storedMember());
			}
		}
		catch (RuntimeException ex) {
			close();
			throw ex;
		}
	}

	/**
	 * Return the member whose state is in the directory, without modifying the directory.
	 * @return the member ID, or {@link MemberLookup#NONE} if there is no state
	 * @throws StorageException if the state belongs to another group
	 */
	int storedMember() {
		StorageIdentity identity = (this.directory != null) ? StorageIdentity.peek(this.directory) : null;
		if (identity == null || this.directory == null || this.settings == null) {
			return MemberLookup.NONE;
		}
		if (!identity.groupName().equals(this.settings.groupName())) {
			throw new StorageException(
					("The directory %s belongs to member %s of group '%s', but this replica is "
							+ "configured to join group '%s'")
						.formatted(this.directory.location(), identity.memberId(), identity.groupName(),
								this.settings.groupName()),
					"Set vr.storage.directory to this replica's own directory, or correct vr.group", null);
		}
		return identity.memberId();
	}

	/**
	 * Open the storage without reading it. The directory must be empty or hold the given
	 * member's state.
	 */
	void open(int memberId) {
		closeCurrent();
		if (this.settings != null && this.directory != null) {
			this.durable = DurableStorage.open(this.directory, identity(this.settings, memberId),
					this.settings.options(), new StorageThreads(this.threads), new Listener());
		}
	}

	private static StorageIdentity identity(StorageSettings settings, int memberId) {
		return new StorageIdentity(settings.groupName(), memberId);
	}

	/**
	 * Open the storage of a replica that has been assigned its ID in the group. Existing
	 * state is retained only if it belongs to the incarnation that the group expects.
	 * That can happen when a standby became a member while its process was down.
	 * @param location the group's current location
	 * @param memberId the replica's ID as a member or standby
	 */
	void openIn(GroupLocation location, int memberId) {
		if (storedMember() == memberId) {
			open(memberId);
			StoredState state = readAhead();
			if (state != null && state.persistentState().isOfIncarnationIn(location, memberId)) {
				return;
			}
			closeCurrent();
		}
		openEmpty(memberId);
	}

	/**
	 * Return whether the directory holds a state, or has held one that is now lost.
	 */
	boolean hasHeldState() {
		return this.directory != null && StorageIdentity.hasHeldState(this.directory);
	}

	/**
	 * Open the storage of a replica that starts without state.
	 */
	void openEmpty(int memberId) {
		if (this.settings != null && this.directory != null) {
			identity(this.settings, memberId).clearPreviousState(this.directory);
		}
		open(memberId);
	}

	/**
	 * Read the state from the open storage.
	 * @return the state, or {@code null} if there is none
	 */
	@Nullable StoredState readAhead() {
		DurableStorage current = this.durable;
		return (current != null) ? current.readAhead() : null;
	}

	/**
	 * Close the open storage after its current write completes. The directory remains
	 * locked and unchanged.
	 */
	void closeCurrent() {
		DurableStorage before = this.durable;
		if (before != null) {
			before.close();
			this.durable = null;
			// Events from this storage are meaningless to the next one
			this.mailbox
				.removeIf((event) -> event instanceof LoopEvent.Stored || event instanceof LoopEvent.StorageFailed);
		}
	}

	/**
	 * Close the open storage and invalidate its contents, so that the next incarnation
	 * starts without state.
	 * @throws StorageException if the disk fails
	 */
	void discard() {
		closeCurrent();
		if (this.directory != null) {
			StorageIdentity.markLost(this.directory);
		}
	}

	/**
	 * Close the open storage, and keep its state for the operator in place of any that
	 * was kept before.
	 * @throws StorageException if the disk fails
	 */
	void setAside() {
		closeCurrent();
		int stored = storedMember();
		if (this.directory != null && stored != MemberLookup.NONE) {
			StorageIdentity.setAside(this.directory);
			logger.info("The outdated state of member " + stored + " is now in the subdirectory '"
					+ StorageIdentity.OUTDATED + "' of " + this.directory.location() + ", which you may delete");
		}
	}

	Storage storage() {
		DurableStorage current = this.durable;
		return (current != null) ? current : Storage.NONE;
	}

	/**
	 * Return the storage status for operators. May be called on any thread.
	 * @return the report, or {@code null} in memory mode or while the member ID is
	 * unknown
	 */
	@Nullable StorageReport report() {
		DurableStorage current = this.durable;
		return (current != null) ? current.report() : null;
	}

	/**
	 * Record how to capture the state with which the loop has stopped, if there is one.
	 */
	void onLoopStopped(Supplier<@Nullable CapturedState> state) {
		this.finalState = state;
	}

	/**
	 * Write a final checkpoint, if worthwhile, to speed up the next start. Call this
	 * after the loop has stopped.
	 * @param timeout the maximum time to spend
	 */
	void finish(Duration timeout) {
		DurableStorage current = this.durable;
		if (current != null) {
			current.finish(() -> Optional.ofNullable(this.finalState.get()).map(CapturedState::toCheckpoint), timeout);
		}
	}

	/**
	 * Close the storage and unlock the directory. Call this after the replica has
	 * stopped.
	 */
	@Override
	public void close() {
		DurableStorage current = this.durable;
		if (current != null) {
			current.close();
		}
		if (this.directory != null) {
			this.directory.close();
		}
	}

	private final class Listener implements StorageListener {

		@Override
		public void stored(long sequence) {
			NodeStorage.this.mailbox.put(new LoopEvent.Stored(sequence));
		}

		@Override
		public void onFailure(String message) {
			NodeStorage.this.mailbox.put(new LoopEvent.StorageFailed(message));
		}

		@Override
		public void onNotice(String message) {
			logger.warn(message);
		}

	}

}
