package dev.viewstamped.simulator.autopilot;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

import dev.viewstamped.internal.diagnostics.DecisionText;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.MembershipDecision;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.port.AutopilotReport.Drain;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * Checks what a group that manages its own members promises, beyond the invariants of
 * every group.
 */
final class AutopilotChecker {

	private final Fleet fleet;

	private final SortedMap<Long, MembershipDecision> decisions = new TreeMap<>();

	/** The IDs of the replicas that were ever told to stop. */
	private final Set<Integer> stopped = new HashSet<>();

	/** The membership after the latest entry that any replica has applied. */
	private @Nullable Membership membership;

	private long appliedNumber;

	private int rejoins;

	private int timedOutDrains;

	AutopilotChecker(Fleet fleet) {
		this.fleet = fleet;
	}

	void stops(int memberId) {
		this.stopped.add(memberId);
	}

	void observe(ReplicaInternals.OfReplica inside, ReplicaReport report) {
		if (report.appliedNumber() <= this.appliedNumber) {
			return;
		}
		Membership next = inside.membership();
		Configuration old = next.oldConfiguration();
		if (old != null && next.epoch() > Objects.requireNonNull(this.membership).epoch()) {
			check(next.checkedEpoch() >= old.epoch(), "S31-ONE-CHANGE", "%s follows an incomplete change", next);
			int size = this.fleet.options().members();
			check(next.configuration().size() <= Math.max(size, old.size()), "S31-SIZE", "%s is too large", next);
			check(next.configuration().size() >= Math.min(size, old.size())
					|| old.members().stream().anyMatch((it) -> this.stopped.contains(it.memberId())), "S31-SIZE",
					"%s shrinks although no member stops", old);
		}
		this.appliedNumber = report.appliedNumber();
		this.membership = next;
		Objects.requireNonNull(report.membership().autopilot()).decisions().forEach((opNumber, decision) -> {
			if (this.decisions.put(opNumber, decision) == null) {
				this.fleet.log().note(DecisionText.of(decision));
			}
		});
	}

	void discardsState(Instance instance) {
		if (instance.replica().hasState() && instance.replica().inside().opNumber() > 0) {
			this.rejoins++;
			check(!isNeeded(instance) && Objects.requireNonNull(this.membership).standby(instance.memberId()) == null
					|| !isListedIncarnation(instance), "S31-LEAVES-EARLY", "%s discards its state in %s", instance,
					this.membership);
		}
	}

	private boolean isListedIncarnation(Instance instance) {
		Standby standby = Objects.requireNonNull(this.membership).standby(instance.memberId());
		return standby == null || standby.incarnation() == instance.replica().inside().incarnation();
	}

	void exits(Instance instance, Drain drain) {
		check(drain != Drain.RETIRED || !isNeeded(instance), "S31-LEAVES-EARLY", "%s exits in %s", instance,
				this.membership);
		this.timedOutDrains += (drain == Drain.RETIRED || drain == Drain.ALL_STOPPING) ? 0 : 1;
	}

	private boolean isNeeded(Instance instance) {
		return neededConfigurations().anyMatch((configuration) -> configuration.contains(instance.memberId()));
	}

	/**
	 * Return whether a majority of the members runs and has its state.
	 * @param without an instance to count as lost, if any
	 */
	boolean isWithinTolerance(@Nullable Instance without) {
		return neededConfigurations().allMatch((configuration) -> configuration.members()
			.stream()
			.map((member) -> this.fleet.withId(member.memberId()))
			.filter((it) -> it != null && it != without && it.replica().hasState())
			.count() >= configuration.majority());
	}

	/**
	 * Return whether more replicas have ended, are recovering or are stopping than the
	 * group can spare. Standbys count, because one may be promoted before its crash is
	 * noticed.
	 */
	boolean hasTooManyFailures() {
		long failed = Stream
			.concat(neededConfigurations().flatMap((it) -> it.members().stream()).map(Member::memberId),
					Objects.requireNonNull(this.membership).standbys().stream().map(Standby::memberId))
			.distinct()
			.map(this.fleet::withId)
			.filter((it) -> it == null || it.isStopping() || !it.replica().hasState())
			.count();
		return neededConfigurations().anyMatch((it) -> failed > it.size() - it.majority());
	}

	private Stream<Configuration> neededConfigurations() {
		Membership latest = Objects.requireNonNull(this.membership);
		return (latest.checkedEpoch() < latest.epoch())
				? Stream.of(latest.configuration(), Objects.requireNonNull(latest.oldConfiguration()))
				: Stream.of(latest.configuration());
	}

	List<Integer> voters() {
		return (this.membership != null)
				? this.membership.configuration().members().stream().map(Member::memberId).toList() : List.of();
	}

	List<MembershipDecision> decisions() {
		return List.copyOf(this.decisions.values());
	}

	@Nullable Membership membership() {
		return this.membership;
	}

	int rejoins() {
		return this.rejoins;
	}

	/**
	 * Check that the callers have barely noticed the starts and stops so far.
	 */
	void checkSeamless() {
		Callers callers = this.fleet.callers();
		check(callers.failures() == 0 && callers.longestNanos() <= FleetOptions.SECOND / 2 && this.timedOutDrains == 0,
				"L13-LIVENESS-SEAMLESS", "%d calls failed, one took %d ms, and %d drains timed out", callers.failures(),
				callers.longestNanos() / 1_000_000, this.timedOutDrains);
	}

}
