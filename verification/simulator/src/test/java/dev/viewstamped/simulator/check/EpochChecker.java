package dev.viewstamped.simulator.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.EpochStarted;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.RecoveryResponse;
import dev.viewstamped.internal.protocol.message.StartEpoch;
import dev.viewstamped.internal.protocol.message.StartView;
import dev.viewstamped.internal.protocol.message.StartViewChange;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupChange;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.check.CommitChecker.Committed;
import dev.viewstamped.simulator.disk.DiskContents;
import dev.viewstamped.simulator.disk.DiskModel;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * Checks epoch transitions. An epoch starts when the reconfiguration that ends the
 * previous epoch commits. It has the members that the reconfiguration names and follows
 * all previously committed entries. No member retires while it is still needed.
 */
public final class EpochChecker {

	private final DurabilityChecker disks;

	private final Map<UUID, GroupEpochs> groups = new HashMap<>();

	private final Set<Receiver> retired = new HashSet<>();

	private final List<Runnable> sent = new ArrayList<>();

	private final Map<Receiver, Set<Sender>> epochStartedSenders = new HashMap<>();

	/**
	 * Create a checker.
	 * @param disks the checker that knows the expected disk contents
	 */
	EpochChecker(DurabilityChecker disks) {
		this.disks = disks;
	}

	/**
	 * Return the known epochs of a group.
	 */
	public GroupEpochs of(UUID groupId) {
		return this.groups.computeIfAbsent(groupId, (id) -> new GroupEpochs());
	}

	/**
	 * Return the members of an epoch.
	 * @return the members, or {@code null} if the epoch has not started
	 */
	@Nullable Configuration configuration(UUID groupId, long epoch) {
		return of(groupId).configuration(epoch);
	}

	/**
	 * Record a message that a replica sent.
	 * @param process the sender, or {@code null} if unknown
	 * @param message the message
	 */
	void sent(@Nullable Incarnation process, PeerMessage message) {
		if (isChecked(message)) {
			this.sent.add(() -> checkSent(process, message));
		}
	}

	private static boolean isChecked(PeerMessage message) {
		return message instanceof Prepare || message instanceof NewState || message instanceof StartEpoch
				|| message instanceof DoViewChange || message instanceof StartView || message instanceof StartViewChange
				|| message instanceof RecoveryResponse || message instanceof EpochStarted
				|| message instanceof PrepareOk;
	}

	private void checkSent(@Nullable Incarnation process, PeerMessage message) {
		GroupEpochs epochs = of(message.header().groupId());
		if (message instanceof Prepare prepare) {
			prepare.entries().forEach(epochs::checkEntry);
		}
		else if (message instanceof NewState state) {
			state.entries().forEach(epochs::checkEntry);
		}
		else if (message instanceof StartEpoch start
				&& !start.membership().ancestry().predecessors().contains(message.header().groupId())) {
			// A replica also passes on the announcement of its successor
			epochs.checkStart(start);
		}
		if (message instanceof DoViewChange || message instanceof StartView || message instanceof StartViewChange
				|| message instanceof RecoveryResponse || message instanceof Prepare
				|| message instanceof EpochStarted) {
			checkMember(epochs, message);
		}
		if (message instanceof DoViewChange || message instanceof PrepareOk || message instanceof EpochStarted) {
			checkHasStart(epochs, process, message);
		}
	}

	/**
	 * Record that a message was delivered to a process.
	 */
	void delivered(Incarnation process, PeerMessage message) {
		if (message instanceof EpochStarted started) {
			Header header = started.header();
			this.epochStartedSenders
				.computeIfAbsent(new Receiver(process.memberId(), process.number(), header.epoch()),
						(key) -> new HashSet<>())
				.add(new Sender(header.from(), header.incarnation()));
		}
	}

	/**
	 * Check a replica after a step.
	 * @param process the process
	 * @param report the replica's report
	 * @param canon the committed entries of its group
	 */
	void observe(Incarnation process, ReplicaReport report, List<Committed> canon) {
		GroupEpochs epochs = of(report.groupId());
		ReplicaInternals inside = process.inside();
		epochs.recordInitialConfiguration(report.configuration());
		epochs.extend(canon);
		checkSent();
		if (inside == null) {
			return;
		}
		int id = report.memberId();
		long epoch = inside.epoch();
		Configuration members = epochs.configuration(epoch);
		check(members != null, "S12-EFFECT-AT-COMMIT", "member %d is in epoch %d, which has not started", id, epoch);
		checkSame(id, epochs, report.configuration());
		Long end = epochs.start(epoch + 1);
		// The replica may have stopped while installing the log of a later epoch
		boolean isConsistent = report.status() != Status.STOPPED;
		check(end == null || !isConsistent || report.commitNumber() <= end, "S12-OLD-EPOCH-COMMITS",
				"member %d, in epoch %d, treats op %d as committed, but the epoch ended with op %d", id, epoch,
				report.commitNumber(), end);
		if (report.status() == Status.NORMAL) {
			boolean servesAsStandby = report.membership().autopilot() != null && report.role() == Role.BACKUP;
			check(members != null && (members.contains(id) || servesAsStandby), "S12-NOT-A-MEMBER",
					"member %d is normal in epoch %d, whose members are %s", id, epoch, members);
			Long listed = epochs.listedIncarnation(epoch, id);
			check(report.role() != Role.PRIMARY || report.view() > 0 || listed == null
					|| listed == inside.incarnation(), "S12-LISTED-LIFE",
					"member %d, incarnation %d, is primary of the first view of epoch %d, which started with its "
							+ "incarnation %d",
					id, inside.incarnation(), epoch, listed);
		}
		if (report.membership().change().phase() == GroupChange.Phase.COMPLETE) {
			check(epochs.isChecked(report.membership().change().epoch()), "S12-COMPLETE",
					"member %d reports epoch %d as complete, but the epoch was never checked", id,
					report.membership().change().epoch());
		}
		if (report.status() == Status.RETIRED && this.retired.add(new Receiver(id, process.number(), epoch))) {
			checkRetired(process, inside, report, epochs);
		}
		for (Standby standby : report.membership().standbys()) {
			epochs.checkStandby(standby);
		}
	}

	/**
	 * Check the messages that a step sent. This is deferred until the step's commits are
	 * known.
	 */
	void checkSent() {
		if (this.sent.isEmpty()) {
			return;
		}
		List<Runnable> checks = List.copyOf(this.sent);
		this.sent.clear();
		checks.forEach(Runnable::run);
	}

	private static void checkSame(int id, GroupEpochs epochs, Configuration reported) {
		Configuration known = epochs.configuration(reported.epoch());
		check(known == null || hasSameIdsAndQuorums(known, reported), "S12-ONE-CONFIGURATION",
				"member %d reports %s, but others report %s", id, reported, known);
	}

	/**
	 * Check that a view-change quorum of the new members reported to the replica that
	 * they have the state, and that the new group has checked its epoch. Reports from
	 * incarnations that the replica knows to be superseded do not count.
	 */
	private void checkRetired(Incarnation process, ReplicaInternals inside, ReplicaReport report, GroupEpochs epochs) {
		long latest = epochs.latest();
		boolean done = false;
		for (long epoch = 1; epoch <= latest; epoch++) {
			Configuration members = epochs.configuration(epoch);
			if (members != null && !members.contains(report.memberId()) && epochs.isChecked(epoch)) {
				long confirmations = this.epochStartedSenders
					.getOrDefault(new Receiver(process.memberId(), process.number(), epoch), Set.of())
					.stream()
					.filter((sender) -> members.contains(sender.memberId())
							&& sender.incarnation() >= inside.knownIncarnation(sender.memberId()))
					.map(Sender::memberId)
					.distinct()
					.count();
				done |= confirmations >= ExpectedQuorums.of(members).viewChange();
			}
		}
		check(done, "S12-RETIRED-EARLY", "member %d has retired; the epochs are %s, and it received %s",
				report.memberId(), epochs, this.epochStartedSenders.keySet());
	}

	private static void checkMember(GroupEpochs epochs, PeerMessage message) {
		Header header = message.header();
		Configuration members = epochs.configuration(header.epoch());
		check(members == null || members.contains(header.from()), "S12-NOT-A-MEMBER",
				"%s was sent, but the members are %s", message, members);
	}

	/**
	 * Check that the sender of a message has all entries committed before the message's
	 * epoch. In durable mode, they must be on disk before the sender reports that it has
	 * entered the epoch.
	 */
	private void checkHasStart(GroupEpochs epochs, @Nullable Incarnation process, PeerMessage message) {
		Header header = message.header();
		Long start = epochs.start(header.epoch());
		ReplicaInternals inside = (process != null) ? process.inside() : null;
		if (header.epoch() == 0 || inside == null) {
			return;
		}
		check(start != null && inside.epoch() >= header.epoch() && inside.opNumber() >= start
				&& (start < inside.history().begin().opNumber()
						|| inside.viewstamp(start).epoch() == header.epoch() - 1),
				"S12-HAS-EPOCH-START", "%s was sent; the sender is in epoch %d and has %s", message, inside.epoch(),
				inside.history());
		DiskModel disk = this.disks.disk(header.from());
		if (message instanceof EpochStarted && disk != null && start != null) {
			DiskContents contents = disk.contents();
			check(contents.persistentState() != null
					&& contents.persistentState().configuration().epoch() >= header.epoch()
					&& contents.opNumber() >= start, "S12-EPOCH-STARTED-IS-DURABLE",
					"%s was sent; the disk has %s and a log up to op %d", message, contents.persistentState(),
					contents.opNumber());
		}
	}

	static boolean hasSameIdsAndQuorums(Configuration one, Configuration other) {
		if (one == other) {
			return true;
		}
		boolean same = one.size() == other.size() && one.replicationQuorumMax() == other.replicationQuorumMax();
		for (int i = 0; same && i < one.size(); i++) {
			same = one.members().get(i).memberId() == other.members().get(i).memberId();
		}
		return same;
	}

	static List<Integer> ids(Configuration configuration) {
		return configuration.members().stream().map((member) -> member.memberId()).toList();
	}

	private record Receiver(int memberId, int process, long epoch) {

	}

	private record Sender(int memberId, long incarnation) {

	}

}
