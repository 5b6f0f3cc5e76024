package dev.viewstamped.internal.status;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

import dev.viewstamped.internal.diagnostics.ConditionText;
import dev.viewstamped.internal.diagnostics.DecisionText;
import dev.viewstamped.internal.diagnostics.ForcedRecoveryText;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.RestoreReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.report.WitnessReport;
import dev.viewstamped.internal.protocol.state.BackupHeader;
import dev.viewstamped.internal.storage.StorageReport;
import dev.viewstamped.internal.transport.ConnectionReport;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Logs changes in the status of a replica or client, such as a new view or role, by
 * comparing successive status reports. The protocol itself does not log.
 */
public final class NodeWatch {

	private static final long MEGABYTE = 1 << 20;

	private final Log log;

	private final ConditionWatch conditions;

	private final ClockWatch clocks;

	private final QuotaWatch quota;

	private final OverloadWatch overload;

	private @Nullable NodeReport last;

	/** The member ID for which the storage mode was last logged, or -1. */
	private int loggedMemberId = -1;

	private UUID group = Header.NO_GROUP;

	private @Nullable ForcedRecoveryOutcome recovery;

	private @Nullable String votersWarning;

	public NodeWatch(Log log, long graceNanos) {
		this.log = log;
		this.conditions = new ConditionWatch(log, graceNanos);
		this.clocks = new ClockWatch(log, graceNanos);
		this.quota = new QuotaWatch(log);
		this.overload = new OverloadWatch(log);
	}

	/**
	 * Reset for a new incarnation, so that the source of its state is logged again.
	 */
	public void newIncarnation() {
		this.group = Header.NO_GROUP;
	}

	/**
	 * Compare a report with the previous one and log any changes.
	 */
	public void accept(NodeReport report, long now) {
		ReplicaReport replica = report.replica();
		if (replica != null) {
			if (replica.memberId() >= 0 && replica.memberId() != this.loggedMemberId) {
				this.loggedMemberId = replica.memberId();
				logStorage(report, replica);
			}
			logGroup(report, replica);
			logResumption(report, replica);
			logRecovery(report, replica);
			logVoters(report, replica);
			replica.decisionsSince((this.last != null) ? this.last.replica() : null)
				.forEach((decision) -> this.log.info(name(report) + ": " + DecisionText.of(decision)));
			logStatus(report, replica);
			this.quota.accept(name(report), replica.statistics().quota());
			this.overload.accept(name(report), replica.statistics().queue(), now);
			this.clocks.accept(name(report), report.clock(), replica.available(), now);
		}
		boolean stopped = replica != null && replica.status() == Status.STOPPED;
		this.conditions.accept(name(report), report, progress(report), stopped, now);
		this.last = report;
	}

	/**
	 * Return a value that changes whenever the node's condition has new details worth
	 * logging, such as recovery progress or a client's connection errors. It leaves out
	 * how long peers have been silent, which changes all the time.
	 */
	private static List<?> progress(NodeReport report) {
		Diagnosis diagnosis = report.diagnosis();
		ReplicaReport replica = report.replica();
		if (replica != null) {
			// Nor does each write of another group count
			Object condition = (replica.condition() instanceof Condition.Discovering it)
					? List.of(it.reason(), it.subjects()) : replica.condition();
			return Arrays.asList(condition, diagnosis != null && diagnosis.missingMayBeAlive());
		}
		return (diagnosis == null) ? List.of() : List.of(diagnosis.condition(),
				diagnosis.unreachable().stream().map(ConnectionReport::failure).toList());
	}

	private void logStorage(NodeReport report, ReplicaReport replica) {
		int size = replica.configuration().size();
		int spare = size - replica.configuration().viewChangeQuorum();
		StorageReport storage = report.storage();
		boolean member = replica.configuration().contains(replica.memberId());
		String node = member ? "Member " + replica.memberId() + " of " + size
				: "Standby " + replica.memberId() + " (alongside " + size + " members)";
		WitnessReport witness = replica.membership().witness();
		String kept = witness.kind().keepsState() ? "its state"
				: "at most " + witness.maxLogBytes() / MEGABYTE + " MB of the log";
		String inMemory = (member || size > 1) ? survival(size, spare) : "The group stops with its only member";
		String where = (storage != null) ? " on disk in " + storage.location() + ". " + durability(spare)
				: " in memory only. " + inMemory;
		this.log.info(node + " in group '" + report.group() + "'"
				+ (witness.kind().isWitness() ? " is a witness and" : "") + " keeps " + kept + where);
	}

	private static String durability(int spare) {
		return "The data survives an outage of all members" + ((spare == 0) ? ", but is lost if this directory is lost"
				: " and the loss of up to " + spare + " of their directories at a time");
	}

	private static String survival(int size, int spare) {
		if (size == 1) {
			return "The data is lost when this process stops";
		}
		return (spare == 0) ? "The group stops if one member does, and the data is lost if all do"
				: "No data is lost as long as at most " + spare + " of " + size
						+ " members are down or recovering at a time. Beyond that, data may be lost";
	}

	private void logGroup(NodeReport report, ReplicaReport replica) {
		if (replica.status() != Status.NORMAL || replica.groupId().equals(this.group)) {
			return;
		}
		this.group = replica.groupId();
		RestoreReport restored = replica.membership().restoredFrom();
		if (replica.membership().recovery().latest() instanceof ForcedRecoveryOutcome.Recovered) {
			return;
		}
		if (restored != null) {
			logRestore(report, replica, restored);
		}
		else if (replica.membership().formedGroup()) {
			String message = name(report) + ": Formed a new, empty group " + Header.format(replica.groupId())
					+ " because none of the members "
					+ replica.configuration().members().stream().map(Member::memberId).toList() + " had any state. "
					+ ((report.storage() != null) ? ConditionText.CHECK_MOUNT
							: "This is expected on the first start. If the group existed before, its data is lost");
			// Log at INFO for a one-member group in memory mode, since it always starts
			// empty
			if (replica.configuration().size() == 1 && report.storage() == null) {
				this.log.info(message);
			}
			else {
				this.log.warn(message);
			}
		}
		else {
			this.log.info(name(report)
					+ (report.kind().keepsState() ? ": Recovered the state of group " : ": Recovered the log of group ")
					+ Header.format(replica.groupId()));
			if (replica.membership().hasBackup()) {
				this.log.warn(name(report)
						+ ": 'vr.restore.from' is ignored, because the group already exists. Remove the "
						+ "property. To restore the backup instead, stop all replicas and start them without state");
			}
		}
	}

	private void logResumption(NodeReport report, ReplicaReport replica) {
		ReplicaReport before = (this.last != null) ? this.last.replica() : null;
		if (before != null && before.condition() instanceof Condition.Yielded it && replica.status().hasLog()
				&& it.ownGroupId().equals(replica.groupId())) {
			this.log.warn(name(report) + ": Resumes, because group " + Header.format(it.otherGroupId())
					+ " has not answered for 60 s. If that group is gone, the commands that it acknowledged are lost");
		}
	}

	private void logVoters(NodeReport report, ReplicaReport replica) {
		if (replica.status() == Status.NORMAL && replica.configuration().contains(replica.memberId())) {
			String warning = VoterWarnings.size(replica);
			if (warning != null && !warning.equals(this.votersWarning)) {
				this.log.warn(name(report) + ": " + warning);
			}
			this.votersWarning = warning;
		}
	}

	private void logRecovery(NodeReport report, ReplicaReport replica) {
		ForcedRecoveryOutcome latest = replica.membership().recovery().latest();
		ForcedRecoveryOutcome settled = (latest instanceof ForcedRecoveryOutcome.Refused) ? latest
				: replica.recovered();
		if (settled != null && !settled.equals(this.recovery)) {
			this.log.warn(
					name(report) + ": "
							+ ((settled instanceof ForcedRecoveryOutcome.Refused)
									? "The group does not continue by itself yet. " : "")
							+ ForcedRecoveryText.of(settled));
		}
		this.recovery = settled;
	}

	private void logRestore(NodeReport report, ReplicaReport replica, RestoreReport restored) {
		BackupHeader backup = restored.backup();
		this.log
			.warn(("%s: Restored the backup of op %s, taken at %s, as the new group %s, which continues after op %s. %s"
					+ "Commands that group %s executed after the backup are lost. Remove 'vr.restore.from' now. Otherwise the "
					+ "group can return to this backup once all members %s%s")
				.formatted(name(report), backup.opNumber(), backup.takenAt(), Header.format(replica
					.groupId()), restored.founding().opNumber(), (report.storage() != null)
							? "If you did not mean to restore, check that the volume is mounted at vr.storage.directory. "
							: "",
						Header.format(backup.groupId()),
						(report.storage() != null) ? "have lost their directories" : "have stopped",
						ForcedRecoveryText.tokens(restored.tokensAheadNanos())));
		if (restored.founding().timestampNanos() < backup.timestampNanos()) {
			this.log.warn(
					"%s: Set the time back from %s to %s. Timers and expiry times in the backup keep their dates. Remove 'vr.restore.reset-time' now"
						.formatted(name(report), Instant.ofEpochSecond(0, backup.timestampNanos()),
								Instant.ofEpochSecond(0, restored.founding().timestampNanos())));
		}
		if (!backup.group().isEmpty() && !backup.group().equals(report.group())) {
			this.log.warn(name(report) + ": The backup was taken from a group with another name, '" + backup.group()
					+ "'. Check that 'vr.restore.from' names the right file");
		}
	}

	private void logStatus(NodeReport report, ReplicaReport replica) {
		ReplicaReport before = (this.last != null) ? this.last.replica() : null;
		if (before != null && before.status() == replica.status() && before.view() == replica.view()
				&& before.primary() == replica.primary() && before.role() == replica.role()
				&& epoch(before) == epoch(replica)) {
			return;
		}
		this.log.info(name(report) + ": status " + replica.status().label() + ", role "
				+ replica.role().name().toLowerCase(Locale.ROOT)
				+ ((epoch(replica) > 0) ? ", epoch " + epoch(replica) : "") + ", view " + replica.view() + ", op "
				+ replica.opNumber() + ", " + primary(replica));
	}

	private static String primary(ReplicaReport replica) {
		if (replica.primary() < 0) {
			return "no primary known";
		}
		Member primary = replica.configuration().member(replica.primary());
		return "primary is member " + replica.primary() + ((primary != null) ? " (" + primary.address() + ")" : "");
	}

	private static long epoch(ReplicaReport replica) {
		return replica.configuration().epoch();
	}

	/**
	 * Return the name of a node as shown to operators.
	 * @return the name, capitalized to start a sentence
	 */
	public static String name(NodeReport report) {
		return name(report.group(), report.replica());
	}

	public static String name(String group, @Nullable ReplicaReport replica) {
		String node = "Client";
		if (replica != null) {
			node = (replica.memberId() < 0) ? "Replica" : "Member " + replica.memberId();
		}
		return node + " of group '" + group + "'";
	}

}
