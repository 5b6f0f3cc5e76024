package dev.viewstamped.internal.status;

import java.time.Instant;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.Collectors;

import dev.viewstamped.GroupCondition;
import dev.viewstamped.internal.diagnostics.DecisionText;
import dev.viewstamped.internal.diagnostics.ForcedRecoveryText;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome;
import dev.viewstamped.internal.protocol.replica.report.PeerReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.report.ViewChangeReport;
import dev.viewstamped.internal.protocol.replica.report.WitnessReport;
import dev.viewstamped.internal.status.TimelineEvent.Type;
import org.jspecify.annotations.Nullable;

/**
 * The latest events in the life of the local replica, derived from its consecutive
 * reports. The event loop adds reports, and any thread can read the events.
 */
public final class Timeline {

	static final int MAX_EVENTS = 200;

	private static final String WITNESS_PASSED = "Member %s is a witness, and passed on its turn.";

	private static final String KEEPS_VOTE = " It keeps its vote until vr.discovery.replace-after has passed and a standby can take it.";

	private final Time time;

	private final Deque<TimelineEvent> events = new ConcurrentLinkedDeque<>();

	/** The IDs of members that were up earlier, but are now unreachable or recovering. */
	private final Set<Integer> down = new HashSet<>();

	private final Set<Integer> up = new HashSet<>();

	private List<ViewChangeReport> knownViewChanges = List.of();

	private ForcedRecoveryOutcome.@Nullable Recovered knownRecovery;

	private @Nullable ReplicaReport last;

	/**
	 * The latest report in which the replica's status was normal. Reset to {@code null}
	 * when the replica starts recovering or stops.
	 */
	private @Nullable ReplicaReport lastNormal;

	/** Whether the replica has a quorum, or {@code null} until it has had one. */
	private @Nullable Boolean hasQuorum;

	public Timeline(Time time) {
		this.time = time;
	}

	/**
	 * Return the events, newest first.
	 */
	public List<TimelineEvent> events() {
		return List.copyOf(this.events);
	}

	public void accept(NodeReport report) {
		ReplicaReport replica = Objects.requireNonNull(report.replica());
		replica.decisionsSince(this.last).forEach((it) -> add(Type.DECISION, replica, DecisionText.of(it) + "."));
		this.last = replica;
		if (replica.status() == Status.RECOVERING || replica.status() == Status.RETIRED
				|| replica.status() == Status.STOPPED) {
			acceptAbsence(replica, report.condition());
			return;
		}
		ForcedRecoveryOutcome.Recovered recovered = replica.recovered();
		if (recovered != null && !recovered.equals(this.knownRecovery)) {
			this.knownRecovery = recovered;
			add(Type.RECOVERY, replica, ForcedRecoveryText.of(recovered) + ".");
		}
		acceptPeers(report, replica);
		acceptQuorum(replica);
		acceptViewChanges(replica.statistics().latestViewChanges(), replica.membership().witness());
		if (replica.status() == Status.NORMAL) {
			acceptNormal(replica);
		}
	}

	private void acceptAbsence(ReplicaReport replica, @Nullable GroupCondition condition) {
		if (this.lastNormal != null && replica.status() != Status.RECOVERING) {
			add(Type.STOPPED, replica, "This replica is " + replica.status().label() + "."
					+ ((condition != null) ? " " + condition.message() : ""));
		}
		this.lastNormal = null;
		this.hasQuorum = null;
		this.up.clear();
		this.down.clear();
	}

	private void acceptPeers(NodeReport report, ReplicaReport replica) {
		this.up.removeIf((memberId) -> !replica.configuration().contains(memberId));
		this.down.removeIf((memberId) -> !replica.configuration().contains(memberId));
		for (PeerReport peer : replica.peers()) {
			int memberId = peer.memberId();
			if (report.reaches(peer) && peer.status() != Status.RECOVERING) {
				if (this.up.add(memberId) && this.down.remove(memberId)) {
					add(Type.MEMBER_UP, replica, "Member " + memberId + " is back.");
				}
			}
			else if (this.up.remove(memberId)) {
				this.down.add(memberId);
				add(Type.MEMBER_DOWN, replica,
						report.reaches(peer) ? "Member " + memberId + " restarted without its state."
								: "Lost contact with member " + memberId + "."
										+ ((replica.membership().autopilot() != null) ? KEEPS_VOTE : ""));
			}
		}
	}

	private void acceptQuorum(ReplicaReport replica) {
		boolean quorum = replica.quorum().hasQuorum();
		if (this.hasQuorum != null && this.hasQuorum != quorum) {
			add(quorum ? Type.QUORUM_RESTORED : Type.QUORUM_LOST, replica,
					quorum ? "This replica is in contact with a quorum again."
							: "This replica lost contact with a quorum, and cannot serve writes.");
		}
		if (quorum || this.hasQuorum != null) {
			this.hasQuorum = quorum;
		}
	}

	private void acceptViewChanges(List<ViewChangeReport> latest, WitnessReport witness) {
		for (ViewChangeReport change : latest) {
			if (!this.knownViewChanges.contains(change)) {
				add(new TimelineEvent(now(), Type.VIEW_CHANGE, change.epoch(), change.view(), change.primary(),
						describe(change, witness), change));
			}
		}
		this.knownViewChanges = latest;
	}

	private void acceptNormal(ReplicaReport replica) {
		ReplicaReport before = this.lastNormal;
		this.lastNormal = replica;
		if (before == null) {
			String start = replica.membership().formedGroup() ? "formed the group" : "started with the group's state";
			add(Type.STARTED, replica,
					"Member %s %s. Member %s is the primary.".formatted(replica.memberId(),
							replica.membership().witness().kind().isWitness() ? "started as a witness" : start,
							replica.primary()));
			return;
		}
		if (before.configuration().epoch() != replica.configuration().epoch()) {
			add(Type.RECONFIGURATION, replica, describeChange(before, replica));
		}
		// Record an upgrade if the group's agreed versions have changed. Ignore the
		// changes that occur when a new group applies its first log entry, or while this
		// replica replays old log entries
		Versions versions = replica.membership().versions();
		if (before.available() && before.appliedNumber() > 0 && !before.membership().versions().equals(versions)) {
			add(Type.UPGRADE, replica, "The group upgraded to " + versions + ".");
		}
	}

	private static String describeChange(ReplicaReport before, ReplicaReport replica) {
		Configuration next = replica.configuration();
		String members = memberIds(before).equals(memberIds(replica)) ? ""
				: "The members changed from %s to %s. ".formatted(memberIds(before), memberIds(replica));
		String quorums = (before.configuration().replicationQuorumMax() == next.replicationQuorumMax()) ? ""
				: "A commit now needs %s of the %s members, and a view change needs %s. "
					.formatted(next.replicationQuorum(), next.size(), next.viewChangeQuorum());
		return members + quorums + "Member " + replica.primary() + " is the primary.";
	}

	private static String memberIds(ReplicaReport replica) {
		return replica.configuration()
			.members()
			.stream()
			.map((member) -> String.valueOf(member.memberId()))
			.collect(Collectors.joining(", "));
	}

	private static String describe(ViewChangeReport change, WitnessReport witness) {
		String cause = switch (change.reason()) {
			case PRIMARY_SILENT -> "The primary, member %s, was silent for too long.";
			case PRIMARY_GONE -> "The process of the primary, member %s, was gone.";
			case PRIMARY_RESTARTED -> "The primary, member %s, restarted without its state.";
			case STEP_DOWN -> "The primary, member %s, stepped down.";
			case QUORUM_LOST -> "The primary, member %s, stepped down because it had lost contact with a quorum.";
			case STALLED -> "The primary, member %s, stepped down because the backups or its disk made no progress.";
			case LEADERSHIP_TRANSFER -> "Member %s transferred leadership.";
			case PRIMARY_STOPPING -> "Member %s transferred leadership before it stopped.";
			case NOT_READY ->
				"Member %s transferred leadership because its application had not been ready yet, or could not read some entries.";
			case SLOW_SWEEP -> "Member %s transferred leadership because it waited for its temporary disk.";
			case SLOW_CHECKPOINT -> "Member %s transferred leadership because it waited for its checkpoint.";
			case SLOW_PROCESS -> "Member %s transferred leadership because its process was slow.";
			case UPGRADE -> "Member %s transferred leadership to a member with a newer release.";
			case FOLLOWED -> "The other members ended the view of member %s. Their timelines have the reason.";
		};
		StringBuilder message = new StringBuilder((witness.isWitness(change.previousPrimary()) ? WITNESS_PASSED : cause)
			.formatted(change.previousPrimary()));
		for (int memberId : change.skippedPrimaries()) {
			String skipped = witness.isWitness(memberId) ? WITNESS_PASSED
					: "The view of member %s, the next in line, did not start.";
			message.append(' ').append(skipped.formatted(memberId));
		}
		return message.append(" Member " + change.primary() + " is now the primary.").toString();
	}

	public void add(Type type, ReplicaReport replica, String message) {
		add(new TimelineEvent(now(), type, replica.configuration().epoch(), replica.view(), replica.primary(), message,
				null));
	}

	private void add(TimelineEvent event) {
		this.events.addFirst(event);
		if (this.events.size() > MAX_EVENTS) {
			this.events.removeLast();
		}
	}

	private Instant now() {
		return Instant.EPOCH.plusNanos(this.time.wallClockNanos());
	}

}
