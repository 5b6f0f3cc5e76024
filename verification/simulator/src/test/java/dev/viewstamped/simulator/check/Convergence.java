package dev.viewstamped.simulator.check;

import java.util.List;

import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.report.WitnessReport;
import dev.viewstamped.simulator.check.ViewLog.View;
import dev.viewstamped.simulator.history.HistoryChecker;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.SimulatedReplica;
import org.jspecify.annotations.Nullable;

/**
 * The liveness properties that a group must reach once the faults stop. Each property
 * name starts with the property's number, such as L1.
 * <p>
 * All healed members are normal in one view (L1), after few view changes (L4), with the
 * same logs and states (L3). Every call has completed (L2), and each entry is in all logs
 * or in none (L5). The latest epoch has started, standbys follow and replaced replicas
 * have retired, as far as the primary and a converged member reach them (L6). No member
 * reports {@code under-replicated} if a replication quorum with state is healed (L11).
 */
public final class Convergence {

	private static final long VIEWS_AFTER_FAULTS = 6;

	private final Cluster cluster;

	private final HistoryChecker history;

	public Convergence(Cluster cluster, HistoryChecker history) {
		this.cluster = cluster;
		this.history = history;
	}

	/**
	 * Find a property that does not hold yet.
	 * @return the first such property, or {@code null} if all hold
	 */
	public @Nullable Shortfall shortfall() {
		Shortfall result = oneView();
		result = (result != null) ? result : allOrNothing();
		if (result == null && this.history.pending() > 0) {
			result = new Shortfall("L2-LIVENESS-ANSWERED", this.history.pending() + " calls are still pending");
		}
		result = (result != null) ? result : sameState();
		result = (result != null) ? result : replicated();
		return (result != null) ? result : reconfigured();
	}

	/**
	 * Check that view changes do not continue forever.
	 * @param views the number of views started after all faults stopped
	 */
	public void checkViews(long views) {
		InvariantViolation.check(views <= this.cluster.members().size() + VIEWS_AFTER_FAULTS, "L4-VIEWS-AFTER-FAULTS",
				"%d views started after all faults had ended", views);
	}

	/**
	 * Check that all members that must converge are in normal status in the same view.
	 * @return the unmet property, or {@code null} if they are
	 */
	@Nullable Shortfall oneView() {
		SimulatedReplica first = null;
		if (this.cluster.healed().requiredToConverge().size() < this.cluster.quorums().replication()) {
			return new Shortfall("L1-LIVENESS-ONE-VIEW", "the primary cannot reach a quorum");
		}
		for (SimulatedReplica replica : this.cluster.healed().requiredToConverge()) {
			if (!replica.isUp() || !replica.isNormal()) {
				return new Shortfall("L1-LIVENESS-ONE-VIEW", "member " + replica.memberId() + " is "
						+ (replica.isUp() ? replica.cachedReport().status() : "not up"));
			}
			first = (first != null) ? first : replica;
			if (!View.of(replica.cachedReport()).equals(View.of(first.cachedReport()))) {
				return new Shortfall("L1-LIVENESS-ONE-VIEW", replica.report() + " differs from " + first.report());
			}
		}
		return null;
	}

	/**
	 * Return the reason why the group is not required to converge.
	 * @return the reason, or {@code null} if it must converge
	 */
	public @Nullable Excuse excuse() {
		if (!this.cluster.witnessChecker().supply().isObtainableFrom(this.cluster.healed().core()::contains)) {

			return Excuse.ENTRIES_LOST;
		}
		long withState = this.cluster.members().stream().filter(this::hasState).count();
		boolean bootstrapped = withState > 0 || this.cluster.maxView() > 0 || this.cluster.recoveries() > 0;
		return (bootstrapped && withState < this.cluster.quorums().viewChange()) ? Excuse.STATE_LOST : null;
	}

	/**
	 * Return whether a replica has the state. A new member that still has to fetch the
	 * state from the previous members counts as having it for as long as they do.
	 */
	private boolean hasState(SimulatedReplica replica) {
		if (this.cluster.options().isDurable(replica.memberId())) {
			return replica.memberState().isOnDisk();
		}
		return replica.isUp() && (Incarnation.hasState(replica.cachedReport())
				|| (!replica.isInitialMember() && !replica.memberState().isDown()));
	}

	/**
	 * Check that the latest epoch has definitely started, that the members it replaced
	 * have retired, and that the standbys have caught up.
	 */
	private @Nullable Shortfall reconfigured() {
		GroupEpochs epochs = this.cluster.epochs();
		long epoch = epochs.latest();
		if (epoch > 0 && !epochs.isChecked(epoch)) {
			return new Shortfall("L6-LIVENESS-CHANGE", "epoch " + epoch + " is not checked");
		}
		List<SimulatedReplica> members = this.cluster.members();
		for (SimulatedReplica replica : this.cluster.healed().core()) {
			boolean reached = members.stream()
				.anyMatch((member) -> replica.exchangesWith(member.memberId())
						&& this.cluster.healed().requiredToConverge().contains(member))
					&& this.cluster.healed().isReachedByPrimary(replica);
			if (!replica.isUp() || members.contains(replica) || !reached) {
				continue;
			}
			ReplicaReport report = replica.cachedReport();
			SimulatedReplica first = this.cluster.healed().requiredToConverge().get(0);
			boolean standby = first.cachedReport()
				.membership()
				.standbys()
				.stream()
				.anyMatch((one) -> one.memberId() == replica.memberId());
			if (standby && report.appliedNumber() != first.cachedReport().appliedNumber()) {
				return new Shortfall("L6-LIVENESS-STANDBY", replica.report() + " differs from " + first.report());
			}
			boolean needed = members.stream().anyMatch((member) -> !member.keepsState())
					&& this.cluster.healed().countWithState() < this.cluster.quorums().viewChange();
			if (!standby && !needed && report.status() != Status.RETIRED) {
				return new Shortfall("L6-LIVENESS-RETIRED", replica.report() + " has not retired");
			}
		}
		return null;
	}

	/**
	 * Check that no member warns of an overflow once enough members hold the entries.
	 */
	private @Nullable Shortfall replicated() {
		if (this.cluster.healed().countWithState() >= this.cluster.quorums().replication()) {
			for (SimulatedReplica replica : this.cluster.healed().requiredToConverge()) {
				WitnessReport witness = replica.report().membership().witness();
				if (witness.underReplicated()) {
					return new Shortfall("L11-LIVENESS-REPLICATED", "member " + replica.memberId() + " has " + witness);
				}
			}
		}
		return null;
	}

	private @Nullable Shortfall sameState() {
		SimulatedReplica first = this.cluster.healed()
			.requiredToConverge()
			.stream()
			.filter(SimulatedReplica::keepsState)
			.findFirst()
			.orElseThrow();
		for (SimulatedReplica replica : this.cluster.healed().requiredToConverge()) {
			ReplicaReport report = replica.cachedReport();
			boolean same = report.opNumber() == first.cachedReport().opNumber()
					&& report.appliedNumber() == report.opNumber()
					&& report.membership().versions().equals(first.cachedReport().membership().versions())
					&& (!replica.keepsState() || (replica.stateMachine().digest() == first.stateMachine().digest()
							&& clientTable(replica) == clientTable(first)));
			if (!same) {
				return new Shortfall("L3-LIVENESS-SAME-STATE", replica.report() + " differs from " + first.report());
			}
		}
		return null;
	}

	/**
	 * Check that every entry that a replica ever held is either committed and in all
	 * logs, or in no log.
	 */
	private @Nullable Shortfall allOrNothing() {
		for (SimulatedReplica replica : this.cluster.healed().requiredToConverge()) {
			ReplicaReport report = replica.cachedReport();
			long committed = this.cluster.checker().committed(report.groupId());
			if (report.opNumber() != committed) {
				return new Shortfall("L5-LIVENESS-ALL-OR-NOTHING", "member " + replica.memberId() + " has "
						+ report.opNumber() + " entries, but " + committed + " are committed");
			}
		}
		return null;
	}

	private long clientTable(SimulatedReplica replica) {
		ReplicaInternals inside = this.cluster.checker().inside(replica.memberId());
		return (inside != null) ? inside.clientTableDigest() : 0;
	}

	/**
	 * A property that does not hold yet.
	 *
	 * @param property the name of the property
	 * @param detail a description of what is missing
	 */
	public record Shortfall(String property, String detail) {

	}

	/**
	 * A legitimate reason why a group may never converge.
	 */
	public enum Excuse {

		/**
		 * In memory mode, more members lost their state simultaneously than the group
		 * tolerates, so the members that still have it do not form a view-change quorum.
		 */
		STATE_LOST,

		/**
		 * A witness has dropped committed entries that no healed member has. Its log has
		 * overflowed, or replaced members have failed before they could retire.
		 */
		ENTRIES_LOST

	}

}
