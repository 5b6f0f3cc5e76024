package dev.viewstamped.internal.protocol.replica.successor;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupAge;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Succession;
import dev.viewstamped.internal.protocol.replica.checkpoint.SurvivingState;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome.Recovered;
import dev.viewstamped.internal.protocol.replica.report.Successor;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.protocol.state.StateLayout;

/**
 * Builds the group that replaces an old one: it has a new ID, the state after a
 * survivor's whole log, and this replica as its only member.
 */
record SuccessorBuilder(ReplicaState state, StateLayout layout) {

	UUID successorId(SurvivingState surviving) {
		UUID id = GroupAge.stamp(this.state.randomId(), GroupAge.formedMillis(surviving.groupId()));
		return GroupAge.isProvisional(surviving.groupId()) ? GroupAge.markProvisional(id) : id;
	}

	long wallClockNanos() {
		return Math.max(this.state.time().wallClockNanos(), this.state.clocks().followedNanos());
	}

	/**
	 * Fix the new group's first op-number, time and membership.
	 * @param latest the latest configuration in which the old group may be
	 * @param lost its members whose logs were not available
	 */
	Plan plan(SurvivingState surviving, UUID groupId, Configuration latest, List<Integer> lost, Succession succession) {
		long nowNanos = wallClockNanos();
		long opNumber = surviving.foundingOpNumber(nowNanos);
		return new Plan(surviving,
				new GroupLocation(groupId, founders(groupId, latest, surviving, opNumber, succession), 0), opNumber,
				nowNanos, lost, succession);
	}

	/**
	 * Apply the log. This is slow, and may run off the loop.
	 * @return the first checkpoint, or nothing if the state is divided among several
	 * groups
	 */
	Optional<Checkpoint> build(Plan plan) {
		return Optional.of(plan.surviving().applyLog())
			.filter(this.layout::isSelfContained)
			.map((maps) -> plan.surviving()
				.checkpoint(maps, plan.location().membership(), plan.succession(), this.layout));
	}

	Successor finish(Plan plan, Checkpoint checkpoint, boolean automatic) {
		SurvivingState surviving = plan.surviving();
		long aheadNanos = plan.succession().complete() ? 0
				: this.layout.countersAheadNanos(checkpoint.snapshot(), plan.wallClockNanos());
		Recovered outcome = new Recovered(surviving.groupId(), plan.location().groupId(), surviving.last().opNumber(),
				surviving.timestampNanos(), surviving.last().opNumber() - surviving.commitNumber(), plan.opNumber(),
				plan.lost(), plan.succession(), aheadNanos, automatic);
		return new Successor(plan.location(), checkpoint, outcome, this.state.clocks().followedNanos());
	}

	/**
	 * Return the membership of the new group, in which this replica is the only member.
	 * Its epoch follows the old group's instead of restarting at 0, so that it overrides
	 * the member list that the other replicas are configured with.
	 */
	private Membership founders(UUID groupId, Configuration latest, SurvivingState surviving, long opNumber,
			Succession succession) {
		Membership last = surviving.lastMembership();

		SortedMap<Integer, Member> absent = new TreeMap<>();
		Stream.concat(last.ancestry().absent().stream(), latest.members().stream())
			.forEach((member) -> absent.put(member.memberId(), member));
		absent.remove(this.state.self());
		if (this.state.options().autopilot() != null) {
			// With discovery, do not expect the old members to rejoin. New instances have
			// new addresses and join as standbys, which are then promoted
			absent.clear();
		}
		Configuration alone = new Configuration(latest.epoch() + 1, List.of(new Member(this.state.self(),
				this.state.addresses().of(this.state.self()).orElseGet(this::ownAddress))));
		return new Membership(alone, List.of(0L), null, new Viewstamp(latest.epoch(), 0, opNumber), List.of(),
				Math.max(last.nextMemberId(), Math.max(latest.maxMemberId(), this.state.self()) + 1), latest.epoch(),
				last.versions(),
				last.ancestry().succeededBy(groupId, surviving.groupId(), List.copyOf(absent.values()), succession));
	}

	private String ownAddress() {
		ReplicaOptions options = this.state.options();
		Member member = (this.state.isMember() ? this.state.configuration() : options.start().configuration())
			.member(this.state.self());
		return (member != null) ? member.address()
				: Objects
					.requireNonNull(
							Objects.requireNonNull(options.start().located()).membership().standby(this.state.self()))
					.address();
	}

	/**
	 * Everything about a successor that is decided when the survivor leaves its group.
	 */
	record Plan(SurvivingState surviving, GroupLocation location, long opNumber, long wallClockNanos,
			List<Integer> lost, Succession succession) {
	}

}
