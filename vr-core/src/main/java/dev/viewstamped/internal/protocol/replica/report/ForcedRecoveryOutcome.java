package dev.viewstamped.internal.protocol.replica.report;

import java.util.List;
import java.util.Set;
import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Succession;
import dev.viewstamped.internal.protocol.replica.port.InstanceInventory;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a forced recovery. Like a {@link Condition}, it holds data and no text
 * for operators.
 */
public sealed interface ForcedRecoveryOutcome {

	/**
	 * The survivor continues as a new group.
	 *
	 * @param predecessor the ID of the old group
	 * @param groupId the ID of the new group
	 * @param lastOpNumber the end of the survivor's log, all of which is kept
	 * @param lastTimestampNanos the replicated time of that entry
	 * @param uncommitted how many of the entries were not known to be committed
	 * @param foundingOpNumber the op-number after which the new group continues
	 * @param lost the members whose logs were not available, or not in full
	 * @param succession whether the log may lack acknowledged commands, and for how long
	 * the old group may have run without the survivor
	 * @param tokensAheadNanos how far the time-based fencing tokens are ahead of the
	 * clock, after skipping any that lost commands may have issued, or 0
	 * @param automatic whether no operator asked for the recovery
	 */
	record Recovered(UUID predecessor, UUID groupId, long lastOpNumber, long lastTimestampNanos, long uncommitted,
			long foundingOpNumber, List<Integer> lost, Succession succession, long tokensAheadNanos,
			boolean automatic) implements ForcedRecoveryOutcome {

		/**
		 * Return whether the log is known to have every acknowledged command.
		 */
		public boolean complete() {
			return this.succession.complete();
		}
	}

	/**
	 * The forced recovery was refused, and nothing has changed.
	 *
	 * @param reason the reason
	 * @param replicas the replicas that the reason concerns, with their addresses
	 * @param detail the failure, or the addresses of unknown instances
	 * @param confirmed the IDs that the request has confirmed to be gone
	 */
	record Refused(Reason reason, List<Member> replicas, @Nullable String detail,
			Set<Integer> confirmed) implements ForcedRecoveryOutcome {

		public Refused(Reason reason, List<Member> replicas, @Nullable String detail) {
			this(reason, replicas, detail, Set.of());
		}

		public Refused(Reason reason, List<Member> replicas) {
			this(reason, replicas, null);
		}

		public Refused(Reason reason) {
			this(reason, List.of());
		}

	}

	/**
	 * Why a forced recovery is refused.
	 */
	enum Reason {

		/** This replica has stopped, or does not belong to a group yet. */
		NOT_RUNNING,

		/** A forced recovery is in progress here or at the listed replica. */
		IN_PROGRESS,

		/** This replica has no state, and nothing on its disk is readable. */
		NO_STATE,

		/** This replica is a witness that keeps only the log. */
		LOG_ONLY,

		/** The state is divided among several groups, which must stay consistent. */
		SEVERAL_GROUPS,

		/**
		 * The log needs newer protocol or application versions than this process
		 * supports.
		 */
		OUTDATED,

		/** The group can continue by itself, with the listed members. */
		HAS_QUORUM,

		/** The listed replicas cannot vote yet, for example while they fetch state. */
		BUSY,

		/** The listed replicas have the state of another group. */
		OTHER_GROUP,

		/** The listed replicas have a more recent log. */
		MORE_RECENT_LOG,

		/** The listed replicas know of an epoch whose members are not known here. */
		LATER_EPOCH,

		/** The listed replicas do not respond, and are not confirmed to be gone. */
		SILENT,

		/** Instances exist that are not known as replicas, and have not consented. */
		UNKNOWN_INSTANCE,

		/** The {@link InstanceInventory} failed, so no instance is proven to be gone. */
		NO_PROOF,

		/**
		 * The log may lack acknowledged commands, and only an operator may accept that.
		 */
		INCOMPLETE_LOG,

		/** The state could not be read or built. */
		FAILED

	}

}
