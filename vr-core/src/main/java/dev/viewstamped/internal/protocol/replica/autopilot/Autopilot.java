package dev.viewstamped.internal.protocol.replica.autopilot;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

import dev.viewstamped.internal.protocol.message.Join;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.MembershipDecision;
import dev.viewstamped.internal.protocol.model.MembershipDecision.Reason;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Placement;
import dev.viewstamped.internal.protocol.model.Spread;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.replica.autopilot.MembershipPolicy.Observed;
import dev.viewstamped.internal.protocol.replica.autopilot.MembershipPolicy.Traits;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.MembershipPayload;
import dev.viewstamped.internal.protocol.replica.core.Releases;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.epoch.Reconfiguration;
import dev.viewstamped.internal.protocol.replica.epoch.TargetMembers;
import dev.viewstamped.internal.protocol.replica.normal.NormalCase;
import dev.viewstamped.internal.protocol.replica.options.AutopilotOptions;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings;
import dev.viewstamped.internal.protocol.replica.report.AutopilotReport;
import dev.viewstamped.internal.protocol.replica.report.MemberHealth;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link MembershipPolicy} at the primary of a group that manages its own
 * members, and appends its decisions to the log, one at a time. Every replica reports the
 * decisions that it applies, because the primary that made one is often the replica that
 * leaves. Not in the paper.
 */
public final class Autopilot {

	/** Recent decisions to report: more than a replica applies between two reports. */
	private static final int REPORTED_DECISIONS = 32;

	private static final int CHECKS_PER_HEARTBEAT = 2;

	/**
	 * How long the set of instances must stay the same before members are swapped with
	 * standbys to cover more failure domains. During a rollout, swaps would be wasted.
	 */
	private static final long SETTLED_NANOS = 60_000_000_000L;

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	private final Releases releases;

	private final NormalCase normalCase;

	private final Reconfiguration reconfiguration;

	private final Leaving leaving;

	private final VoteWait voteWait;

	private SortedMap<Long, MembershipDecision> decisions = Collections.emptySortedMap();

	/** When this replica last lacked a quorum. */
	private long noQuorumNanos;

	private long checkedNanos;

	private @Nullable Membership watched;

	/** The IDs of the members and standbys in the {@link #watched} membership. */
	private Set<Integer> instances = Set.of();

	/** When to next try to spread the votes better over the failure domains. */
	private long spreadNanos;

	public Autopilot(ReplicaState state, FailureDetector failureDetector, Releases releases, NormalCase normalCase,
			Reconfiguration reconfiguration, Leaving leaving) {
		this.state = state;
		this.failureDetector = failureDetector;
		this.releases = releases;
		this.normalCase = normalCase;
		this.reconfiguration = reconfiguration;
		this.leaving = leaving;
		this.voteWait = new VoteWait(state, failureDetector);
		this.noQuorumNanos = state.nowNanos();
		this.checkedNanos = state.nowNanos();
	}

	/**
	 * Append the next change, if one is due and no other is in progress.
	 */
	public void proceed() {
		AutopilotOptions options = this.state.options().autopilot();
		if (options == null || this.state.nowNanos() - this.checkedNanos < this.state.timing().heartbeatIntervalNanos()
				/ CHECKS_PER_HEARTBEAT) {
			return;
		}
		watchInstances();
		this.voteWait.update(options);
		if (!this.failureDetector.quorum().hasQuorum()) {
			this.noQuorumNanos = this.state.nowNanos();
		}
		else if (this.state.isPrimary()) {
			if (!this.reconfiguration.isIdle()) {
				// Busy, for example with a command. Leave checkedNanos unchanged to retry
				// at the next call, so that steady load cannot starve membership changes
				return;
			}
			boolean spreads = this.state.nowNanos() - this.spreadNanos >= 0;
			if (spreads) {
				this.spreadNanos = this.state.nowNanos() + this.state.timing().viewChangeTimeoutNanos();
			}
			policy(options).decide(spreads).ifPresent(this::append);
		}
		this.checkedNanos = this.state.nowNanos();
	}

	/**
	 * Postpone spreading the votes if the set of instances has changed. Every replica
	 * tracks this, because any may become the primary.
	 */
	private void watchInstances() {
		Membership membership = this.state.knownMembership().membership();
		if (membership != this.watched) {
			this.watched = membership;
			Set<Integer> ids = membership.replicas().stream().map(Member::memberId).collect(Collectors.toSet());
			if (!ids.equals(this.instances)) {
				this.instances = ids;
				this.spreadNanos = this.state.nowNanos() + SETTLED_NANOS;
			}
		}
	}

	private MembershipPolicy policy(AutopilotOptions options) {
		Membership membership = this.state.addresses().current(this.state.knownMembership().membership());
		List<Observed> standbys = membership.standbys()
			.stream()
			.map((standby) -> observe(new Member(standby.memberId(), standby.address())))
			.toList();
		return new MembershipPolicy(options, this.state.timing(), this.leaving.keepsSize(),
				this.state.reported().maxVoters(),
				membership.configuration().members().stream().map(this::observe).toList(), standbys);
	}

	private Observed observe(Member replica) {
		int id = replica.memberId();
		Traits traits = new Traits(this.failureDetector.isEligible(id), this.releases.isNewest(id), placement(replica));
		if (id == this.state.self()) {
			return new Observed(replica, 0, 0, false, this.leaving.stoppingNanos(), false, 0, MemberHealth.HEALTHY,
					traits);
		}
		long silentNanos = this.failureDetector.silentNanos(id);
		// A durable replica is worth waiting for, because it returns with its state
		boolean exited = !this.state.durability().isDurable() && this.failureDetector.hasProbablyExited(id);
		return new Observed(replica, silentNanos, Math.min(silentNanos, this.state.nowNanos() - this.noQuorumNanos),
				exited, this.failureDetector.stoppingNanos(id), this.state.knownMembership().membership().isLeaving(id),
				this.failureDetector.stableNanos(id), this.failureDetector.health(id), traits);
	}

	private Placement placement(Member replica) {
		return new Placement(this.state.reported().location(replica.memberId()),
				this.state.addresses().current(replica).address());
	}

	private void append(MembershipDecision decision) {
		Membership membership = this.state.addresses().current(this.state.knownMembership().membership());
		Member subject = decision.subject();
		if (subject != null && decision.reason().dismisses()) {
			this.normalCase.propose(Operation.DISMISS, new MembershipPayload.Dismissal(subject, decision.reason())
				.encode(membership.versions().protocol()));
			return;
		}
		List<Member> members = new ArrayList<>(membership.configuration().members());
		members.remove(subject);
		members.addAll(decision.promoted());
		MembershipPayload.Change change = TargetMembers.change(this.state, members, Configuration.MAJORITIES);
		List<Standby> demoted = (subject != null && decision.reason().demotes())
				? List.of(new Standby(subject.memberId(), subject.address(), Join.NO_PROCESS,
						this.state.crashVector().get(subject.memberId())))
				: List.of();
		this.reconfiguration.append(new MembershipPayload.Change(change.next(), change.incarnations(),
				change.replaced(), decision.reason(), demoted));
	}

	/**
	 * Record the membership decision, if any, of an entry that has just been applied.
	 */
	public void applied(Entry entry) {
		MembershipDecision decision = switch (entry.operation()) {
			case ADMIT -> admission(MembershipPayload.NewStandby.decode(entry.payload()).processId());
			case RECONFIGURE -> MembershipPayload.Change.decode(entry.payload()).decision();
			case DISMISS -> MembershipPayload.Dismissal.decode(entry.payload()).decision();
			default -> null;
		};
		if (decision != null) {
			TreeMap<Long, MembershipDecision> latest = new TreeMap<>(this.decisions);
			latest.put(entry.opNumber(), decision);
			if (latest.size() > REPORTED_DECISIONS) {
				latest.pollFirstEntry();
			}
			this.decisions = Collections.unmodifiableSortedMap(latest);
		}
	}

	private @Nullable MembershipDecision admission(UUID processId) {
		Standby standby = this.state.knownMembership().appliedMembership().standbyOf(processId);
		return (standby != null)
				? new MembershipDecision(Reason.JOINED, new Member(standby.memberId(), standby.address()), List.of())
				: null;
	}

	public @Nullable AutopilotReport report() {
		AutopilotOptions options = this.state.options().autopilot();
		PolicySettings policy = this.state.options().policy();
		return (options != null) ? new AutopilotReport(options, this.decisions, this.leaving.drain(options),
				Spread.domainOfMajority(this.state.configuration().members().stream().map(this::placement).toList()),
				this.voteWait.isWaiting(), this.state.logPosition(), this.failureDetector.lifecycles(),
				policy.durable() ? 0 : policy.minInstances(options)) : null;
	}

}
