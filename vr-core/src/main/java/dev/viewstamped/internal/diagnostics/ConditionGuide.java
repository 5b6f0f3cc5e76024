package dev.viewstamped.internal.diagnostics;

import java.util.Objects;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.GroupFacts;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import org.jspecify.annotations.Nullable;

/**
 * Ends the message of a {@link Condition} with whether data is at risk, and with the page
 * of the documentation that explains it.
 */
public final class ConditionGuide {

	private static final String NO_RISK = "This puts no data at risk";

	private static final String AT_RISK = "Acknowledged writes are at risk";

	private ConditionGuide() {
	}

	/**
	 * Return the closing sentences of a condition's message.
	 * @param replica the local replica, or {@code null} in client mode
	 */
	public static String of(Condition condition, boolean durable, @Nullable ReplicaReport replica) {
		boolean oneSided = switch (condition) {
			case Condition.OtherGroup _, Condition.Succeeded _, Condition.Superseded _, Condition.LogMismatch _ -> true;
			default -> false;
		};
		return ((oneSided && replica != null) ? ConflictText.describe(GroupFacts.of(replica)) + ". " : "")
				+ risk(condition, durable, replica) + ". See docs/" + page(condition) + ".md";
	}

	private static String risk(Condition condition, boolean durable, @Nullable ReplicaReport replica) {
		// A failed connection is reported in place of the lost quorum that it causes
		boolean lacksQuorum = replica != null && !replica.quorum().hasQuorum();
		Condition own = (replica != null) ? replica.condition() : null;
		return switch (condition) {
			case Condition.NoQuorum _ -> riskWithoutQuorum(durable);
			case Condition.PrimaryUnreachable _ when lacksQuorum -> riskWithoutQuorum(durable);
			case Condition.ConnectionRefused _ when lacksQuorum && Objects.requireNonNull(replica).status().hasLog() ->
				riskWithoutQuorum(durable);
			// A refusal hides the replica's own condition, but not the risk to its data
			case Condition.ConnectionRefused _ ->
				(own == null || own instanceof Condition.ConnectionRefused) ? NO_RISK : risk(own, durable, replica);
			case Condition.NoPrimary it when it.primary() < 0 -> "Only the replicas can tell whether data is at risk";
			case Condition.RestoreBlocked _, Condition.HeapTooSmall _ -> NO_RISK;
			case Condition.LogMismatch _, Condition.SeveralWitnesses _ -> AT_RISK;
			default -> risk(condition.code(), durable, replica);
		};
	}

	private static String riskWithoutQuorum(boolean durable) {
		return durable ? "The data is safe while the members' directories are intact"
				: "Do not restart this instance, because its memory may have the only copy of the data";
	}

	private static String risk(Code code, boolean durable, @Nullable ReplicaReport replica) {
		boolean onlyMember = replica != null && replica.configuration().size() == 1
				&& replica.configuration().contains(replica.memberId());
		return switch (code) {
			case NO_QUORUM, STATE_TRANSFER, BACKPRESSURE, SLOW_PROCESS, UNAUTHORIZED -> NO_RISK;
			case RECOVERING -> "This instance does not protect the data yet"
					+ (durable ? ". Keep its directory, which the group may need" : "");
			case STATE_LOST, UNDER_REPLICATED, MISSING_ENTRIES, GROUP_REPLACED -> AT_RISK;
			case MEMBER_MISMATCH -> "Keep this directory, which may have the only copy of the data";
			case GROUP_MISMATCH -> "Writes that only this instance has are lost if you "
					+ (durable ? "delete its directory" : "restart or repair it");
			case RETIRED -> "The data is safe once the new members have it";
			case SUPERSEDED, DIVERGED, OUTDATED, HANDLER_ERROR, STORAGE_ERROR, SLOW_DISK, FILES_LOST, STUCK_LOOP ->
				onlyMember ? "The data may be at risk, because no other member has a copy"
						: "This instance cannot tell whether the data is safe. Check that the other members serve before you give up its state";
		};
	}

	private static String page(Condition condition) {
		return switch (condition) {
			case Condition.Yielded _, Condition.Fenced _ -> "reference/discovery-rules";
			case Condition.Discovering it when it.code() == Code.GROUP_MISMATCH -> "reference/discovery-rules";
			case Condition.HeapTooSmall _ -> "operations/quota";
			case Condition.CannotRecover _, Condition.SeveralWitnesses _ -> "operations/witnesses";
			case Condition.RestoreBlocked _ -> "operations/backups";
			default -> page(condition.code());
		};
	}

	private static String page(Code code) {
		return switch (code) {
			case STATE_LOST -> "operations/lost-majority";
			case MEMBER_MISMATCH, RETIRED -> "operations/members";
			case DIVERGED, STORAGE_ERROR, SLOW_DISK, FILES_LOST -> "operations/storage";
			case UNDER_REPLICATED, MISSING_ENTRIES -> "operations/witnesses";
			case UNAUTHORIZED -> "operations/security";
			case BACKPRESSURE, SLOW_PROCESS, STUCK_LOOP -> "operations/load";
			case OUTDATED -> "guide/releases";
			case GROUP_REPLACED -> "operations/groups";
			case NO_QUORUM, RECOVERING, STATE_TRANSFER, GROUP_MISMATCH, SUPERSEDED, HANDLER_ERROR ->
				"reference/troubleshooting";
		};
	}

}
