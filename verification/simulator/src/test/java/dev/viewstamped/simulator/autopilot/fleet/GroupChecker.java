package dev.viewstamped.simulator.autopilot.fleet;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.diagnostics.DecisionText;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.MembershipDecision;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.report.AutopilotReport;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.report.Successor;
import dev.viewstamped.internal.protocol.state.WriteSet;
import dev.viewstamped.simulator.check.Applied;
import dev.viewstamped.simulator.check.CanonicalLog;
import dev.viewstamped.simulator.check.StateChecker;
import dev.viewstamped.simulator.workload.Ballast;
import dev.viewstamped.simulator.workload.MixedStateMachine;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.autopilot.fleet.FleetOptions.SECOND;
import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * Checks what one group that manages its own members promises, beyond the invariants of
 * every group.
 * <p>
 * An epoch is checked before the next one starts. The group never exceeds its size,
 * shrinks only if a member stops, and is left by no replica that it may need (S31). An
 * instance that has never been ready is promoted only in place of one that stops, or
 * while no member has been ready (S32). Installations neither mix nor yield to each other
 * (S34).
 * <p>
 * No empty group forms beside a process that has had state, and none continues by itself
 * from a log that may be incomplete, unless the settings accept that or the state is
 * expendable (S35). No group forms without permission, or, with the Kubernetes API, while
 * an instance has state that the founders could have found (S37). In durable mode, a
 * member ID has one directory, and no stop shrinks three or more voters (S38).
 */
public final class GroupChecker {

	/** How long ago a primary may have last heard from a replica on which it relies. */
	private static final long NOTICE_NANOS = SECOND * 4 / 10;

	private final Fleet fleet;

	private final UUID id;

	private final StateChecker safety;

	private final SortedMap<Long, MembershipDecision> decisions = new TreeMap<>();

	/** The IDs of the replicas that were ever stopping. */
	private final Set<Integer> stopped = new HashSet<>();

	/** The IDs of the replicas whose applications have been ready. */
	private final Set<Integer> eligible = new HashSet<>();

	/** Since when the latest process of each replica has been ready. */
	private final Map<Integer, Long> readyNanos = new HashMap<>();

	/** The IDs of the replicas that a fault has ended at some time. */
	private final Set<Integer> failed = new HashSet<>();

	/** When a message of each replica has last arrived anywhere. */
	private final Map<Integer, Long> heardNanos = new HashMap<>();

	/** For each epoch, the replicas that were silent when a primary proposed it. */
	private final Map<Long, Set<Integer>> silentAtProposal = new HashMap<>();

	/** The membership after the latest entry that any replica has applied. */
	private @Nullable Membership membership;

	private final Map<Integer, Volume> volumes = new HashMap<>();

	private @Nullable String installation;

	private long appliedNumber;

	private boolean hasMajority = true;

	private boolean hasLostMajority;

	/** Whether the group has yielded, or has been replaced in a forced recovery. */
	private boolean ended;

	private boolean hasYielded;

	/** The log of the survivor from which a recovery has built this group, if any. */
	private @Nullable Inheritance inheritance;

	/** When the group applied its first entry. */
	private long firstNanos = Long.MAX_VALUE;

	/** When the group last lost its majority. */
	private long lostNanos;

	GroupChecker(Fleet fleet, UUID id) {
		this.fleet = fleet;
		this.id = id;
		this.safety = new StateChecker(fleet.callers().history(),
				new StateChecker.Limits(FleetOptions.MAX_REQUESTS, FleetOptions.MAX_SESSIONS), Ballast.NONE);
		if (fleet.options().durable()) {
			this.safety.epochs().of(id).allowMoves();
		}
	}

	public UUID id() {
		return this.id;
	}

	public StateChecker safety() {
		return this.safety;
	}

	public void started(Instance instance, HostedReplica replica) {
		this.installation = Objects.requireNonNullElse(this.installation, instance.installation());
		check(instance.installation().equals(this.installation), "S34-APART", "%s of %s is in a group of %s", instance,
				instance.installation(), this.installation);
		check(instance.mayForm() || !replica.isFounder(), "S37-NEVER", "%s forms a group", instance);
		check(!instance.policy().identifiesByDirectory() || (replica.inside().incarnation() == 0
				&& this.volumes.computeIfAbsent(replica.memberId(), (it) -> instance.volume()) == instance.volume()),
				"S38-ID-FROM-DIRECTORY", "%s takes over an ID without its directory", instance);
		this.safety.started(replica.memberId(), replica.number(), replica.inside());
		this.readyNanos.put(replica.memberId(), instance.isEligible() ? this.fleet.nowNanos() : Long.MAX_VALUE);
		if (this.fleet.groups().size() > 1 && replica.inside().epoch() == 0 && replica.memberId() == 0
				&& this.membership == null) {
			for (Instance other : this.fleet.everyone()) {
				check(other.group() == null || !other.installation().equals(instance.installation())
						|| other.group() == this || other.replica().inside().opNumber() == 0
						|| !other.replica().hasState()
						|| !instance.prober().hasAsked(other.address(), other.replica().sinceNanos()), "S12-ONE-GROUP",
						"%s forms a group although it has asked %s", instance, other);
				// The founders cannot know of a directory that arrives after their probes
				boolean mountedLater = this.fleet.options().durable()
						&& instance.prober().hasDecidedBefore(other.volume().mountedNanos());
				check(instance.pods() == null || !other.installation().equals(instance.installation())
						|| other.group() == this || !other.hasState() || mountedLater, "S37-MARKER",
						"%s forms a group although %s has state", instance, other);
				check(!instance.policy().continues() || !other.hearsay().hasHadState()
						|| !instance.prober().hasAsked(other.address(), 0), "S35-STATE-KEPT",
						"%s forms an empty group although %s has had state", instance, other);
			}
		}
	}

	void onEligible(int memberId) {
		this.readyNanos.put(memberId, this.fleet.nowNanos());
		this.eligible.add(memberId);
	}

	public void onStopping(int memberId) {
		this.stopped.add(memberId);
	}

	void heard(int memberId) {
		this.heardNanos.put(memberId, this.fleet.nowNanos());
	}

	void observe(ReplicaInternals.OfReplica inside, ReplicaReport report) {

		if (report.membership().formedGroup()) {
			this.fleet.continuity().onFormed(this);
		}
		for (Instance instance : this.fleet.everyone()) {
			if (instance.isStopping() && instance.group() == this) {
				this.stopped.add(instance.memberId());
			}
			if (instance.isEligible() && instance.group() == this) {
				this.eligible.add(instance.memberId());
			}
		}
		if (report.role() == Role.PRIMARY && inside.opNumber() > report.appliedNumber()
				&& inside.entry(inside.opNumber()).operation() == Operation.RECONFIGURE) {
			// After a restart, the entry may be the one that has started the current
			// epoch
			this.silentAtProposal.computeIfAbsent(inside.entry(inside.opNumber()).viewstamp().epoch() + 1,
					(epoch) -> silent());
		}
		if (report.appliedNumber() > this.appliedNumber) {
			onApplied(inside.membership(), report);
		}
		checkMajority();
	}

	/**
	 * Check a replica that has stopped or resumed.
	 */
	void onEntered(ReplicaReport report) {
		if (report.condition() instanceof Condition.Yielded yielded) {
			onYield(yielded);
		}
		else if (this.hasYielded && report.status() == Status.NORMAL) {
			this.fleet.note("RESUMED");
			Instance resumed = withId(report.memberId());
			check(this.fleet.options().durable() || resumed == null || resumed.mayLoseCommands(), "S35-NEVER-STALE",
					"%s resumes without the writes of the group that it has yielded to", resumed);
		}
	}

	private void onYield(Condition.Yielded yielded) {
		this.ended = true;
		this.hasYielded = true;
		this.fleet.note("YIELDED");
		checkYield(yielded);
	}

	void checkYield(Condition.Yielded yielded) {
		UUID other = yielded.otherGroupId();
		check(Objects.equals(this.installation, this.fleet.group(other).installation), "S34-APART",
				"a group of %s yields to another installation", this.installation);
	}

	private Set<Integer> silent() {
		return this.heardNanos.keySet()
			.stream()
			.filter((memberId) -> this.fleet.nowNanos() - this.heardNanos.getOrDefault(memberId, 0L) > NOTICE_NANOS
					&& !hasState(memberId))
			.collect(Collectors.toSet());
	}

	private void onApplied(Membership next, ReplicaReport report) {
		Configuration old = next.oldConfiguration();
		if (old != null && next.epoch() > Objects.requireNonNull(this.membership).epoch()) {

			check(next.checkedEpoch() >= old.epoch(), "S31-ONE-CHANGE", "%s follows an incomplete change", next);
			int size = this.fleet.template().members;
			int largest = this.fleet.instances().stream().mapToInt(Instance::voters).reduce(size, Math::max);
			if (next.configuration().size() > Math.max(size, old.size())) {
				check(next.configuration().size() <= largest, "S31-SIZE", "%s is too large", next);
				this.fleet.excuse("S31-SIZE");
			}
			check(next.configuration().size() >= Math.min(size, old.size())
					|| old.members().stream().anyMatch((it) -> this.stopped.contains(it.memberId())), "S31-SIZE",
					"%s shrinks although no member stops", old);
			check(!this.fleet.options().durable() || old.size() < 3
					|| next.configuration().size() >= Math.min(size, old.size()), "S38-KEEPS-SIZE",
					"the durable %s shrinks", old);
		}
		this.appliedNumber = report.appliedNumber();
		this.membership = next;
		this.firstNanos = Math.min(this.firstNanos, this.fleet.nowNanos());
		AutopilotReport autopilot = report.membership().autopilot();
		if (autopilot == null) {
			return;
		}
		autopilot.decisions().forEach((opNumber, decision) -> {
			if (this.decisions.put(opNumber, decision) == null) {
				this.fleet.log().note(DecisionText.of(decision));
				this.fleet.note(decision.reason().name());
				Configuration voters = Objects.requireNonNullElse(old, next.configuration());
				check(decision.reason() == MembershipDecision.Reason.STOPPING
						|| voters.members().stream().noneMatch((it) -> hasBeenReady(it.memberId()))
						|| decision.promoted().stream().allMatch((it) -> this.eligible.contains(it.memberId())),
						"S32-ELIGIBLE", "%s promotes an instance that has never been ready", decision);
			}
		});
	}

	/**
	 * Return whether the latest process of a replica has been ready.
	 */
	private boolean hasBeenReady(int memberId) {
		return this.readyNanos.getOrDefault(memberId, 0L) < this.fleet.nowNanos() - NOTICE_NANOS;
	}

	/**
	 * Judge a loss of the majority when it happens. Every missing member must be the
	 * victim of a fault, and a primary must not have counted on those that it could know
	 * to be missing.
	 */
	private void checkMajority() {
		boolean had = this.hasMajority;
		this.hasMajority = this.membership == null || isWithinTolerance(null);
		this.lostNanos = (had && !this.hasMajority) ? this.fleet.nowNanos() : this.lostNanos;
		if (!had || this.hasMajority || this.ended) {
			return;
		}
		neededConfigurations().forEach((members) -> {
			int tolerated = members.size() - members.majority();
			List<Integer> missing = members.members()
				.stream()
				.map(Member::memberId)
				.filter((it) -> !hasState(it))
				.toList();
			Set<Integer> known = this.silentAtProposal.getOrDefault(members.epoch(), Set.of());
			boolean byFaults = missing.stream()
				.allMatch((it) -> this.failed.contains(it) || isFounding(it)
						|| this.fleet.endedWithoutGroup().contains(members.member(it)));
			check(missing.size() <= tolerated
					|| (byFaults && missing.stream().filter(known::contains).count() <= tolerated), "S31-MAJORITY",
					"%s has lost %s, although faults have ended only %s, and %s were silent at its proposal", members,
					missing, this.failed, known);
		});
		this.fleet.log().note("the group has lost its majority");
		this.fleet.note("MAJORITY_LOST");
		this.hasLostMajority = true;
	}

	/**
	 * Return whether a founder has yet to learn that the group exists.
	 */
	private boolean isFounding(int memberId) {
		Member founder = Objects.requireNonNull(this.membership).configuration().member(memberId);
		return founder != null && this.fleet.everyone()
			.stream()
			.anyMatch((it) -> it.address().equals(founder.address()) && it.memberId() == memberId
					&& it.replica().inside().incarnation() == 0 && it.replica().inside().epoch() == 0);
	}

	/**
	 * Check a replica that is about to give up its state.
	 */
	void discards(HostedReplica replica) {
		if (this.ended || replica.inside().status() == Status.STOPPED || !replica.hasState()
				|| replica.inside().opNumber() == 0 || this.membership == null) {
			return;
		}
		this.fleet.note("REJOINED");
		Standby standby = this.membership.standby(replica.memberId());
		// A leaving standby is allowed to exit, so the group cannot depend on it
		boolean listed = (standby != null) ? !this.membership.isLeaving(replica.memberId())
				&& standby.incarnation() == replica.inside().incarnation() : isNeeded(replica.memberId());
		check(!listed, "S31-LEAVES-EARLY", "member %d discards its state in %s", replica.memberId(), this.membership);
	}

	void exited(int memberId, Instance.Exit exit, boolean wasStopping) {
		check(exit != Instance.Exit.RETIRED || this.ended || this.failed.contains(memberId) || !isNeeded(memberId),
				"S31-LEAVES-EARLY", "member %d exits in %s", memberId, this.membership);
		if (exit == Instance.Exit.FAULT || exit == Instance.Exit.WITH_ALL) {
			this.failed.add(memberId);
		}
		if (wasStopping) {
			this.stopped.add(memberId);
		}
		checkMajority();
	}

	/**
	 * Check a forced recovery, and prepare the checker of its result. Only the commands
	 * that no survivor holds may be lost.
	 */
	void continueAs(Successor successor, Instance survivor, HostedReplica own) {
		ForcedRecoveryOutcome.Recovered outcome = successor.outcome();
		this.fleet.log().note(survivor + " founds " + outcome);
		this.fleet.note(outcome.automatic() ? "CONTINUED" : "RECOVERED_BY_OPERATOR");
		this.ended = true;
		check(!outcome.automatic() || outcome.complete() || survivor.mayLoseCommands(), "S35-NEVER-STALE",
				"%s continues by itself from a log that may be incomplete", survivor);
		this.fleet.continuity().onRecovered(outcome);
		this.fleet.group(outcome.groupId()).inheritance = new Inheritance(this, own.position(), outcome.complete());
		List<Entry> unapplied = own.inside().unappliedCommands();
		CanonicalLog canon = this.safety.canon(this.id);
		long lastCommitted = unapplied.isEmpty() ? outcome.lastOpNumber() : unapplied.get(0).opNumber() - 1;
		// Later entries may differ from those that were committed
		lastCommitted = Math.min(lastCommitted, own.replica().report().appliedNumber());
		if (this.fleet.options().durable()) {
			this.safety.diskLost(own.memberId(), this.fleet.volumes().at(survivor.host()).machine().model().contents());
		}

		List<Applied> kept = new ArrayList<>(canon.upTo(Math.min(lastCommitted, outcome.lastOpNumber())));
		MixedStateMachine.recorded(unapplied)
			.stream()
			.filter((entry) -> entry.opNumber() <= outcome.lastOpNumber())
			.map(GroupChecker::asApplied)
			.forEach(kept::add);
		List<Applied> lost = new ArrayList<>(canon.upTo(Long.MAX_VALUE));
		lost.removeAll(kept);
		if (!lost.isEmpty()) {
			this.fleet.note("WRITES_LOST");
			check(!outcome.complete(), "S30-HONEST-ANSWER", "%s lacks %s", outcome, lost);
			for (Instance other : this.fleet.everyone()) {
				boolean asked = other.group() == this && !own.inside().membership().isLeaving(other.memberId())
						&& (outcome.automatic() || other.replica().replica().isMember());
				check(!asked || other.report().appliedNumber() < lost.get(0).opNumber(), "S30-MOST-RECENT",
						"%s has applied %s", other, lost.get(0));
			}
		}
		this.fleet.group(outcome.groupId()).safety.inherit(successor, kept);
	}

	private static Applied asApplied(Entry entry) {
		WriteSet call = WriteSet.decode(entry.payload());
		return new Applied(entry.viewstamp(), entry.timestampNanos(), call.command(),
				new String(call.reply(), StandardCharsets.UTF_8));
	}

	public boolean isNeeded(int memberId) {
		return neededConfigurations().anyMatch((configuration) -> configuration.contains(memberId));
	}

	private boolean hasState(int memberId) {
		Instance instance = withId(memberId);
		return instance != null && instance.replica().hasState();
	}

	public @Nullable Instance withId(int memberId) {
		for (Instance instance : this.fleet.everyone()) {
			if (instance.memberId() == memberId && instance.group() == this) {
				return instance;
			}
		}
		return null;
	}

	/**
	 * Return whether a majority of the members runs and has its state.
	 * @param without an instance to count as lost, if any
	 */
	public boolean isWithinTolerance(@Nullable Instance without) {
		return neededConfigurations().allMatch((configuration) -> configuration.members()
			.stream()
			.filter((it) -> hasState(it.memberId()) && withId(it.memberId()) != without)
			.count() >= configuration.majority());
	}

	/**
	 * Return whether a majority has the state.
	 */
	boolean canServe() {
		return this.membership != null && isWithinTolerance(null);
	}

	/**
	 * Return whether the running instances have the intact directories of a majority.
	 */
	public boolean hasMajorityOfDirectories() {
		return this.membership != null && neededConfigurations().allMatch((voters) -> voters.members()
			.stream()
			.filter((voter) -> this.fleet.instances()
				.stream()
				.anyMatch((it) -> it.volume().holds(this, voter.memberId())))
			.count() >= voters.majority());
	}

	/**
	 * Return whether a majority would remain if another instance stopped and kept its
	 * vote.
	 */
	public boolean toleratesStopOf(Instance instance) {
		return neededConfigurations().allMatch((voters) -> voters.members()
			.stream()
			.map((it) -> withId(it.memberId()))
			.filter((it) -> it != null && it != instance && !it.isStopping() && it.isReady())
			.count() >= voters.majority());
	}

	public boolean isOf(String name) {
		return name.equals(this.installation);
	}

	/**
	 * Return when the group could last commit anything.
	 */
	long endNanos() {
		return this.hasMajority ? this.fleet.nowNanos() : this.lostNanos;
	}

	/**
	 * Return whether both groups could commit entries in the same period.
	 */
	boolean hasServedBeside(GroupChecker other) {
		return this.firstNanos < other.endNanos() && other.firstNanos < endNanos();
	}

	/**
	 * Return whether this group has begun with a log that is as recent as that of a
	 * replica of its predecessor.
	 */
	boolean hasInherited(HostedReplica replica) {
		return this.inheritance != null && this.inheritance.from() == replica.group()
				&& (this.inheritance.complete() || replica.position().compareTo(this.inheritance.position()) <= 0);
	}

	boolean isMissingAMember() {
		return neededConfigurations().flatMap((it) -> it.members().stream()).anyMatch((it) -> !hasState(it.memberId()));
	}

	private Stream<Configuration> neededConfigurations() {
		Membership latest = this.membership;
		if (latest == null) {
			return Stream.empty();
		}
		return (latest.checkedEpoch() < latest.epoch() && latest.oldConfiguration() != null)
				? Stream.of(latest.configuration(), latest.oldConfiguration()) : Stream.of(latest.configuration());
	}

	public List<Integer> voters() {
		return (this.membership != null)
				? this.membership.configuration().members().stream().map(Member::memberId).toList() : List.of();
	}

	public List<MembershipDecision> decisions() {
		return List.copyOf(this.decisions.values());
	}

	public @Nullable Membership membership() {
		return this.membership;
	}

	/**
	 * Return whether the group may be unable to go on without an operator, for a reason
	 * that has been accepted.
	 */
	boolean mayNeedOperator() {
		return this.ended || this.hasLostMajority || (this.membership == null && this.fleet.hasHadExits());
	}

	private record Inheritance(GroupChecker from, Viewstamp position, boolean complete) {
	}

}
