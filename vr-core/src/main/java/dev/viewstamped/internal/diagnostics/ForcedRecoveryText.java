package dev.viewstamped.internal.diagnostics;

import java.time.Instant;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Succession;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome;

/**
 * Turns a {@link ForcedRecoveryOutcome} into a message for operators.
 */
public final class ForcedRecoveryText {

	private static final String RESTORE = "restore a backup with vr.restore.from and " + SettingText.BOOTSTRAP_DATE;

	private ForcedRecoveryText() {
	}

	public static String of(ForcedRecoveryOutcome outcome) {
		return switch (outcome) {
			case ForcedRecoveryOutcome.Recovered it -> recovered(it);
			case ForcedRecoveryOutcome.Refused it -> refused(it);
		};
	}

	private static String kind(ForcedRecoveryOutcome.Recovered it) {
		return it.automatic() ? "An automatic recovery (vr.on-state-loss)" : "A forced recovery";
	}

	private static String recovered(ForcedRecoveryOutcome.Recovered it) {
		String kept = "%s has replaced group %s with group %s, which has this replica's whole log up to op %s and continues after op %s. "
			.formatted(kind(it), Header.format(it.predecessor()), Header.format(it.groupId()), it.lastOpNumber(),
					it.foundingOpNumber());
		// Name the last committed op-number. Only the time of the last log entry is
		// known, so add the time only if that entry is the committed one
		String since = (it.lastOpNumber() - it.uncommitted())
				+ ((it.uncommitted() == 0) ? " (" + Instant.EPOCH.plusNanos(it.lastTimestampNanos()) + ")" : "");
		String lost = it.complete() ? "No acknowledged command is lost" + otherSuccessor(it)
				: "Commands that members %s acknowledged after op %s may be lost. %s".formatted(it.lost(), since,
						contact(it.succession()));
		return kept + lost + ((it.uncommitted() > 0)
				? ". Entries that were not known to be committed have now taken effect: " + it.uncommitted() : "")
				+ tokens(it.tokensAheadNanos())
				+ ". The new group starts with this member alone, and takes the others back once they run without state";
	}

	/** Only the operator can know whether the members that are gone have continued. */
	private static String otherSuccessor(ForcedRecoveryOutcome.Recovered it) {
		return (it.automatic() || it.lost().isEmpty()) ? ""
				: ", unless members %s have continued as a group of their own".formatted(it.lost());
	}

	/**
	 * Describe how long the survivor was out of contact, and whether HTTP sessions were
	 * removed as a result.
	 */
	public static String contact(Succession succession) {
		return String.format(Locale.ROOT, "The survivor was out of contact for %.1f s%s",
				succession.outOfContactNanos() / 1e9,
				succession.sessionsEnded() ? ", so all HTTP sessions and login tokens have been removed" : "");
	}

	/**
	 * Return a warning to append if the recovery has advanced the fencing tokens beyond
	 * the current time, or else an empty string.
	 */
	public static String tokens(long aheadNanos) {
		return (aheadNanos <= 0) ? ""
				: ". Fencing tokens have jumped ahead, so an empty group that forms within the next %s s would issue lower ones"
					.formatted(TimeUnit.NANOSECONDS.toSeconds(aheadNanos) + 1);
	}

	private static String refused(ForcedRecoveryOutcome.Refused it) {
		String replicas = it.replicas()
			.stream()
			.map((replica) -> "member " + replica.memberId()
					+ (replica.address().isEmpty() ? "" : " (" + replica.address() + ")"))
			.collect(Collectors.joining(", "));
		String confirm = "request the recovery with the JSON body {\"gone\":%s}"
			.formatted(Stream.concat(it.confirmed().stream(), it.replicas().stream().map(Member::memberId))
				.distinct()
				.sorted()
				.toList()
				.toString()
				.replace(" ", ""));
		return switch (it.reason()) {
			case NOT_RUNNING ->
				"This application has no running replica in the group. Send the request to a survivor, or " + RESTORE;
			case IN_PROGRESS -> "Another recovery is in progress" + (replicas.isEmpty() ? "" : " at " + replicas)
					+ ". Wait for its outcome";
			case NO_STATE ->
				"This replica has no state to continue with. Send the request to a member that has it, or " + RESTORE;
			case LOG_ONLY ->
				"This witness keeps only the log, and has no state to continue with. Send the request to a full member, or "
						+ RESTORE;
			case SEVERAL_GROUPS ->
				"The application has several groups, and one of them cannot continue by itself, because it may hold "
						+ "half of a transaction. Stop all groups, and " + RESTORE;
			case OUTDATED ->
				"The log needs a newer release than this replica runs. Deploy the release that the group last ran";
			case HAS_QUORUM -> "The group has a quorum and needs no recovery. The state is at " + replicas;
			case BUSY -> (replicas.isEmpty() ? "The group is still making progress"
					: "A recovery or a read of the disk is in progress at " + replicas)
					+ ". A recovery may be possible in a few seconds";
			case OTHER_GROUP -> "There is another group of this name, at " + replicas
					+ ". Stop the replicas of the group that you do not want to keep";
			case MORE_RECENT_LOG -> "There is a more recent log at " + replicas
					+ ". Send the request there. If that is a witness that keeps only the log, stop it first and give up its entries";
			case LATER_EPOCH -> "The group has had later members than this replica knows, according to " + replicas
					+ ". Send the request to one of those. If all of them are gone for good, " + confirm;
			case SILENT -> "There is no answer from " + replicas
					+ ". If they come back with their state, nothing is lost, and if "
					+ "they still serve, a recovery creates a second group. Make sure that they are gone for good, and "
					+ confirm;
			case UNKNOWN_INSTANCE -> "The instances " + it.detail()
					+ " have not said that they are without state. They may still be starting, or the group may have moved to them";
			case NO_PROOF -> "The platform cannot say which instances still exist: " + it.detail();
			case INCOMPLETE_LOG ->
				"This replica may lack acknowledged commands, so it does not continue by itself. Its condition says how to force a recovery";
			case FAILED -> "The state could not be read or built: " + it.detail();
		};
	}

}
