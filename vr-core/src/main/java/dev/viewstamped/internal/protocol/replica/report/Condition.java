package dev.viewstamped.internal.protocol.replica.report;

import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Digest;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.OnStateLoss;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a replica or client cannot serve, or is not up to date. Conditions hold
 * facts only. The runtime turns them into messages for operators.
 */
public sealed interface Condition {

	default Code code() {
		return switch (this) {
			case NoQuorum _, NoPrimary _, PrimaryUnreachable _ -> Code.NO_QUORUM;
			case Recovering _, Joining _, GroupFull _ -> Code.RECOVERING;
			case EnteringEpoch _, Standby _ -> Code.STATE_TRANSFER;
			case StateLost _, CannotRecover _, BootstrapRefused _, RestoreBlocked _ -> Code.STATE_LOST;
			case UnderReplicated _ -> Code.UNDER_REPLICATED;
			case MissingEntries _ -> Code.MISSING_ENTRIES;
			case SeveralWitnesses _, OtherKind _, OtherMembers _, HeapTooSmall _ -> Code.MEMBER_MISMATCH;
			case Retired _, NotAMember _ -> Code.RETIRED;
			case Superseded _ -> Code.SUPERSEDED;
			case OtherGroup _, Succeeded _, Yielded _, Fenced _ -> Code.GROUP_MISMATCH;
			case GroupReplaced _ -> Code.GROUP_REPLACED;
			case DigestMismatch _, LogMismatch _ -> Code.DIVERGED;
			case Outdated _ -> Code.OUTDATED;
			case DiskFailed _ -> Code.STORAGE_ERROR;
			case AwaitingMemory _ -> Code.BACKPRESSURE;
			case SlowDisk _ -> Code.SLOW_DISK;
			case SlowProcess _ -> Code.SLOW_PROCESS;
			case StuckLoop _ -> Code.STUCK_LOOP;
			case FilesLost _ -> Code.FILES_LOST;
			case Failed _ -> Code.HANDLER_ERROR;
			case Fetching it -> it.code();
			case ConnectionRefused it -> it.code();
			case Discovering it -> switch (it.reason()) {
				case OTHER_GROUP, YOUNGER_GROUP -> Code.GROUP_MISMATCH;
				case REFUSED, RETAINED -> Code.STATE_LOST;
				default -> Code.RECOVERING;
			};
		};
	}

	default @Nullable Throwable cause() {
		return null;
	}

	/**
	 * Fewer than a quorum of members are reachable.
	 *
	 * @param missing the number of additional members that a quorum needs
	 * @param size the number of members
	 * @param lasting whether the members have been silent for too long to be restarting,
	 * and this replica could continue without them
	 * @param gone the silent members and standbys that the suggested forced recovery
	 * would declare gone. Empty if the members have fixed addresses, to which they may
	 * return
	 */
	record NoQuorum(int missing, int size, boolean lasting, List<Integer> gone) implements Condition {

		public NoQuorum(int missing, int size) {
			this(missing, size, false, List.of());
		}

	}

	/**
	 * Commands cannot be sent to a primary.
	 *
	 * @param primary the primary that has not connected to this replica yet, or -1 if
	 * this is a client that knows no primary
	 */
	record NoPrimary(int primary) implements Condition {
	}

	/**
	 * The primary does not respond to this replica, and no view change has replaced it.
	 *
	 * @param primary the member ID of the primary
	 */
	record PrimaryUnreachable(int primary) implements Condition {
	}

	/**
	 * The replica has not reached its first normal view yet.
	 *
	 * @param phase the current phase
	 * @param done the progress, in the unit of the phase
	 * @param total the target, in the same unit
	 * @param diskProblem the reason why the state on disk was unusable, if any
	 */
	record Recovering(Phase phase, long done, long total, @Nullable String diskProblem) implements Condition {

		public Recovering(Phase phase, long done, long total) {
			this(phase, done, total, null);
		}

		public Recovering(Phase phase) {
			this(phase, 0, 0);
		}

		public enum Phase {

			/** The replica has not been started. */
			NOT_STARTED,

			/** The replica is loading its state from disk. */
			READING_DISK,

			/** The replica is starting a new incarnation after a reconfiguration. */
			NEW_INCARNATION,

			/**
			 * A single-member group is checking whether it has grown since it last ran.
			 */
			DISCOVERING_MEMBERS,

			/**
			 * The replica is asking whether the group exists. Progress is measured in
			 * members.
			 */
			PROBING,

			/** The replica has proposed or consented to a new group. */
			FORMING,

			/**
			 * The founders of a new group are reading their backups. Progress is measured
			 * in members.
			 */
			READING_BACKUP,

			/**
			 * The replica is running the recovery protocol. Progress is measured in
			 * members.
			 */
			AWAITING_RESPONSES,

			/**
			 * The replica is applying the recovered log. Progress is measured in
			 * op-numbers.
			 */
			APPLYING_LOG,

			/**
			 * The new epoch names an earlier incarnation of this member, so this replica
			 * must recover to take part. It keeps its state until enough other members
			 * have started that epoch. Progress is measured in members.
			 */
			AWAITING_EPOCH,

			/**
			 * A joining replica is connecting to the group. Progress is measured in
			 * addresses.
			 */
			CONNECTING,

			/**
			 * A joining replica is requesting the member list. Progress is measured in
			 * addresses.
			 */
			LOCATING

		}

	}

	/**
	 * The instance has no group, and is looking for one.
	 *
	 * @param noGroup whether the instance has no state to fetch, and may report
	 * readiness. It is {@code false} while a group might exist
	 * @param reason what the instance is waiting for
	 * @param subjects the addresses that the reason refers to, each with its problem if
	 * any
	 * @param needed the number of instances that a new group needs, if too few may form
	 * it
	 * @param conflict this directory and what keeps it from resuming, if that is known
	 */
	record Discovering(boolean noGroup, Reason reason, List<String> subjects, int needed,
			GroupFacts.@Nullable Pair conflict) implements Condition {

		/** The condition until the first round of discovery has ended. */
		public static final Discovering STARTED = new Discovering(false, Reason.STARTED, List.of());

		public Discovering(boolean noGroup, Reason reason, List<String> subjects) {
			this(noGroup, reason, subjects, 0, null);
		}

		public Discovering(Reason reason, List<String> subjects, GroupFacts.Pair conflict) {
			this(false, reason, subjects, 0, conflict);
		}

		public enum Reason {

			/** No round of discovery has ended yet. */
			STARTED,

			/** The addresses of the instances could not be looked up. */
			LOOKUP_FAILED,

			/** This instance is not among the discovered addresses. */
			NOT_LISTED,

			/** Some addresses, such as silent ones, might belong to an existing group. */
			BLOCKED,

			/** Something other than this library answers at some addresses. */
			UNMARKED,

			/** Some instances refuse to form a new group. */
			REFUSED,

			/** Too few instances are available to form a group. */
			TOO_FEW,

			/**
			 * Replicas of the group that this instance last knew do not answer, and may
			 * still be serving or have the state.
			 */
			SILENT_REPLICAS,

			/**
			 * This instance has kept its old state and could start a group from it, but
			 * that state may be outdated, or silent replicas of its old group may still
			 * serve.
			 */
			RETAINED,

			/** Another instance has kept its old state, and is to continue from it. */
			RETAINED_ELSEWHERE,

			/** No group exists, and the empty directory is not on a volume. */
			NO_VOLUME_TO_FORM,

			/** A group exists, and the empty directory is not on a volume. */
			NO_VOLUME_TO_JOIN,

			/**
			 * The instances do not agree yet on a stable list of discovered addresses.
			 */
			UNSETTLED,

			/** Other instances are forming the group, and this one waits for them. */
			OTHERS_FORM,

			/**
			 * The directory does not resume, because other instances have an unrelated
			 * group.
			 */
			OTHER_GROUP,

			/**
			 * The directory does not resume while a group that was formed empty after its
			 * own has a quorum.
			 */
			YOUNGER_GROUP,

			/** The directory does not resume until a lesser copy of it has stopped. */
			DUPLICATE,

			/**
			 * The directory of a small group does not resume until starting instances
			 * have answered.
			 */
			OTHERS_START

		}

	}

	/**
	 * Discovery has found another group of the same name, which takes precedence, or the
	 * original of this replica's directory.
	 */
	record Yielded(GroupFacts.Pair conflict, List<String> addresses, Reason reason) implements Condition {

		public UUID ownGroupId() {
			return this.conflict.own().groupId();
		}

		public UUID otherGroupId() {
			return this.conflict.other().groupId();
		}

		public enum Reason {

			PREDECESSOR, NO_QUORUM, YOUNGER, SMALLER, WAIT_EXPIRED, DUPLICATE, OUTDATED_COPY

		}

	}

	/** The directory must not resume, for the reason that is recorded in it. */
	record Fenced(String reason) implements Condition {
	}

	/**
	 * A joining replica is waiting to be accepted as a standby.
	 */
	record Joining(String address, Configuration configuration) implements Condition {
	}

	/**
	 * A joining replica is waiting, because the group has as many standbys as it admits.
	 */
	record GroupFull(int members, int standbys) implements Condition {
	}

	/**
	 * The replica is fetching state from another member.
	 *
	 * @param code {@code RECOVERING} if the replica has no state yet, otherwise
	 * {@code STATE_TRANSFER}
	 * @param checkpoint the progress of the checkpoint, or {@code null} while it fetches
	 * log entries
	 * @param opNumber the last op-number that it has fetched
	 * @param targetOpNumber the op-number that it must reach
	 * @param outrun whether it has stopped asking for pacing, because that did not help
	 */
	record Fetching(Code code, @Nullable TransferReport checkpoint, long opNumber, long targetOpNumber,
			boolean outrun) implements Condition {
	}

	/**
	 * The replica is fetching the state that it needs to enter a new epoch.
	 */
	record EnteringEpoch(long epoch, Fetching progress) implements Condition {
	}

	/**
	 * The replica follows the group without a vote.
	 *
	 * @param memberId its member ID
	 * @param epoch the current epoch
	 * @param lag the number of operations that it is behind
	 * @param progress its progress, or {@code null} once it has the state
	 */
	record Standby(int memberId, long epoch, long lag, @Nullable Fetching progress) implements Condition {
	}

	/**
	 * Too few members have the state for the group to continue.
	 *
	 * @param withoutState the other members that restarted without state
	 * @param needed the number of members with state that the group needs
	 * @param ownCommitNumber the commit-number of this replica, or -1 if it has no state
	 * @param policy what this replica does about it without an operator
	 */
	record StateLost(List<Integer> withoutState, int needed, long ownCommitNumber,
			OnStateLoss policy) implements Condition {
	}

	/**
	 * This replica has no state, and too few other members have the state for it to
	 * recover. They are still enough to commit entries, so the group may be serving.
	 *
	 * @param withState the number of other members that may have the state
	 * @param needed the number of members that a recovery needs
	 */
	record CannotRecover(int withState, int needed) implements Condition {
	}

	/**
	 * No member has the state, and some refuse to bootstrap a new group.
	 *
	 * @param size the number of members
	 */
	record BootstrapRefused(List<Integer> refusing, int size, @Nullable String diskProblem) implements Condition {
	}

	/**
	 * No member has the state, and the members cannot restore a backup.
	 *
	 * @param withoutBackup the members that are not configured to restore one
	 * @param problems why members cannot use their files, by member ID
	 * @param differing the backups by member ID if they differ, or else empty
	 * @param keepingTime the members that lack {@code vr.restore.reset-time} although
	 * others have set it
	 */
	record RestoreBlocked(List<Integer> withoutBackup, Map<Integer, String> problems,
			Map<Integer, CheckpointId> differing, List<Integer> keepingTime) implements Condition {
	}

	/**
	 * The witness has dropped log entries before enough full members for a quorum had
	 * them, so those entries now survive fewer failures.
	 *
	 * @param witness the ID of the witness
	 * @param baseOpNumber the last op-number that it has dropped
	 * @param stableOpNumber the op-number up to which enough full members hold all
	 * entries
	 * @param lagging the full members that are not known to hold all dropped entries
	 */
	record UnderReplicated(int witness, long baseOpNumber, long stableOpNumber,
			List<Integer> lagging) implements Condition {
	}

	/**
	 * No view can start, because no member in contact can supply some committed entries.
	 *
	 * @param fromOpNumber the first missing op-number
	 * @param toOpNumber the last missing op-number
	 * @param holders the full members that are out of contact, one of which had them
	 */
	record MissingEntries(long fromOpNumber, long toOpNumber, List<Integer> holders) implements Condition {
	}

	/**
	 * More than one member is a witness. The group still serves.
	 */
	record SeveralWitnesses(List<Integer> witnesses) implements Condition {
	}

	/**
	 * The disk was written by a witness that keeps only the log, but this replica keeps
	 * the state, or vice versa.
	 *
	 * @param hasState whether the disk holds the state, and not only a witness's log
	 */
	record OtherKind(boolean hasState) implements Condition {
	}

	/**
	 * The replica has refused to fetch a state that its heap cannot hold.
	 *
	 * @param reason the sizes and the remedy
	 */
	record HeapTooSmall(String reason) implements Condition {
	}

	/**
	 * A reconfiguration removed this replica.
	 *
	 * @param configuration the new members
	 * @param started the number of new members that reported that they have the state
	 * @param needed the number of such reports that this replica is waiting for
	 * @param safeToStop whether the group no longer needs the state of this replica
	 */
	record Retired(Configuration configuration, int started, int needed, boolean safeToStop) implements Condition {
	}

	/**
	 * The replica started at an address that is no longer in the group.
	 */
	record NotAMember(String address, Configuration configuration) implements Condition {
	}

	/**
	 * A newer process has replaced this one as the member.
	 */
	record Superseded(int memberId) implements Condition {
	}

	/**
	 * A handshake was refused.
	 *
	 * @param code the kind of mismatch
	 * @param reason the explanation that was transmitted in the handshake
	 */
	record ConnectionRefused(Code code, String reason) implements Condition {
	}

	/**
	 * Another member belongs to a group that was bootstrapped after the group of this
	 * replica.
	 */
	record OtherGroup(UUID ownGroupId, int memberId, UUID otherGroupId) implements Condition {
	}

	/**
	 * A forced recovery has replaced the group of this replica.
	 */
	record Succeeded(UUID ownGroupId, UUID successor) implements Condition {
	}

	/**
	 * The state is divided among several numbered groups, and this group's number
	 * ({@code vr.groups.number}) is registered to a group with a different ID.
	 *
	 * @param reason the explanation, with the remedy
	 */
	record GroupReplaced(String reason) implements Condition {
	}

	/**
	 * The members on disk differ from the configured members.
	 */
	record OtherMembers(List<Integer> stored, List<Integer> configured) implements Condition {
	}

	/**
	 * The digest of a checkpoint differs from the digest that a quorum reported.
	 */
	record DigestMismatch(CheckpointId own, Digest quorumDigest, List<Integer> quorum) implements Condition {
	}

	/**
	 * The log of this replica conflicts with the log of a view at an entry on which they
	 * must agree.
	 */
	record LogMismatch(long view, long opNumber) implements Condition {
	}

	/**
	 * The group uses protocol or application versions that this process does not support.
	 */
	record Outdated(Versions agreed, Versions supported) implements Condition {
	}

	/**
	 * The disk takes too long to answer, or did so a moment ago. The replica keeps
	 * running.
	 *
	 * @param millis a lower bound of the longest wait
	 * @param wholeState whether the disk was writing a state that the replica has fetched
	 */
	record SlowDisk(long millis, boolean wholeState) implements Condition {
	}

	/**
	 * The replica takes no entries until background work has freed memory, or has often
	 * waited for that recently.
	 */
	record AwaitingMemory(WriteLimit.Cause awaited) implements Condition {
	}

	/**
	 * The process stalls often, for example because its CPU is throttled.
	 *
	 * @param primary whether this replica is still the primary
	 */
	record SlowProcess(boolean primary) implements Condition {

	}

	/**
	 * The event loop makes no progress, although the rest of the process runs.
	 *
	 * @param where where its thread waits
	 */
	record StuckLoop(String where) implements Condition {

	}

	/**
	 * Files of the storage were removed or replaced, and the replica is writing its state
	 * again.
	 *
	 * @param problem what the storage found
	 */
	record FilesLost(String problem) implements Condition {
	}

	/**
	 * A disk operation failed.
	 *
	 * @param problem the description and remedy that the storage reported
	 * @param cause the exception, if there is one
	 */
	record DiskFailed(String problem, @Nullable Throwable cause) implements Condition {
	}

	/**
	 * An unexpected exception stopped the replica or client.
	 *
	 * @param activity the work that failed
	 * @param opNumber the op-number concerned, or 0 if there is none
	 * @param cause the exception
	 */
	record Failed(Activity activity, long opNumber, Throwable cause) implements Condition {

		public enum Activity {

			EXECUTE_COMMAND, RUN_QUERY, APPLY_ENTRY, TAKE_CHECKPOINT, SEND_CHECKPOINT, INSTALL_CHECKPOINT, EVENT_LOOP,
			OTHER_THREAD

		}

	}

}
