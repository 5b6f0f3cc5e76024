package dev.viewstamped.internal.protocol.replica.successor;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.ProposeSuccessor;
import dev.viewstamped.internal.protocol.message.SuccessorVote;
import dev.viewstamped.internal.protocol.message.SuccessorVote.VoterState;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupAncestry;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.replica.core.Quorums;
import dev.viewstamped.internal.protocol.replica.port.InstanceInventory;
import dev.viewstamped.internal.protocol.replica.port.RecoveryOutcome.Reason;
import dev.viewstamped.internal.protocol.replica.port.RecoveryOutcome.Refused;
import org.jspecify.annotations.Nullable;

/**
 * One round in which a survivor asks the other replicas what they have, and the decision
 * whether it may continue without the rest.
 * <p>
 * An operator may vouch for silent members. An automatic recovery needs proof that the
 * old group can never commit again. Every replica must consent, so none is unaccounted
 * for. Those without state forget the responses that they have collected, and the
 * survivor gives no new ones. The others that have a log must be too few to commit, and
 * too few to let a member recover.
 * <p>
 * With an {@link InstanceInventory}, a replica that no longer exists need not consent. In
 * return, every instance that does exist must, because the survivor may have been
 * replaced without knowing it.
 */
final class SuccessorElection {

	private final ProposeSuccessor proposal;

	private final UUID groupId;

	/** The configurations in which the old group may be. */
	private final List<Configuration> configurations;

	private final SortedMap<Integer, Member> voters = new TreeMap<>();

	/** Absent members, which may have returned without the survivor's knowledge. */
	private final GroupAncestry ancestry;

	private final Set<Integer> gone;

	/** The addresses at which a replica may run, or {@code null} without an inventory. */
	private final @Nullable List<String> occupied;

	private final Map<Integer, SuccessorVote> votes = new HashMap<>();

	/**
	 * Start a round.
	 * @param own the survivor's own vote
	 * @param groupId the ID of the old group
	 * @param configurations the configurations in which that group may be
	 * @param last the membership with which the survivor's log ends
	 * @param gone the replicas that need not answer, because an operator or discovery has
	 * confirmed that they are gone, or because they were leaving
	 * @param instances the result of an inventory that preceded the round, if any
	 */
	SuccessorElection(SuccessorVote own, boolean automatic, UUID groupId, List<Configuration> configurations,
			Membership last, Set<Integer> gone, @Nullable Set<InstanceInventory.Instance> instances) {
		this.proposal = new ProposeSuccessor(own.header(), own.successor(), own.position(), automatic);
		this.groupId = groupId;
		this.configurations = configurations;
		this.gone = gone;
		this.occupied = (instances != null) ? instances.stream()
			.filter((instance) -> instance.waitingProcess() == null)
			.map(InstanceInventory.Instance::address)
			.sorted()
			.toList() : null;
		this.ancestry = last.ancestry();
		this.ancestry.absent().forEach((member) -> this.voters.put(member.memberId(), member));
		last.standbys()
			.forEach((standby) -> this.voters.put(standby.memberId(),
					new Member(standby.memberId(), standby.address())));
		configurations
			.forEach((each) -> each.members().forEach((member) -> this.voters.put(member.memberId(), member)));
		Configuration old = last.oldConfiguration();
		if (old != null) {
			// A replaced member cannot leave without a quorum, so it must be able to
			// consent
			old.members()
				.stream()
				.filter((member) -> unknownAddresses().contains(member.address()))
				.forEach((member) -> this.voters.put(member.memberId(), member));
		}
		this.votes.put(self(), own);
	}

	ProposeSuccessor proposal() {
		return this.proposal;
	}

	private int self() {
		return this.proposal.header().from();
	}

	/**
	 * Return all members, absent or not, and standbys, in ascending order of ID.
	 */
	Collection<Member> voters() {
		return this.voters.values();
	}

	Configuration latestConfiguration() {
		return this.configurations.get(this.configurations.size() - 1);
	}

	/**
	 * Return whether the round has asked everyone that it would ask now.
	 */
	boolean covers(List<Configuration> current, List<Standby> standbys) {
		return this.configurations.equals(current)
				&& standbys.stream().allMatch((standby) -> this.voters.containsKey(standby.memberId()));
	}

	/**
	 * Record a vote. It replaces the sender's earlier one. The log of a predecessor
	 * counts as no state, because it has already been given up.
	 */
	void add(SuccessorVote vote) {
		boolean replaced = this.ancestry.predecessors().contains(vote.header().groupId());
		this.votes.put(vote.header().from(), replaced
				? new SuccessorVote(vote.header(), vote.successor(), VoterState.NO_STATE, Viewstamp.ZERO, 0) : vote);
	}

	/**
	 * Return whether further votes cannot change the decision. An operator waits for all
	 * of them, to learn the reason that lasts, and for those that are busy, as a replica
	 * with a damaged disk is at its first vote.
	 */
	boolean isComplete() {
		Refused objection = objection();
		if (this.proposal.automatic() && objection != null) {
			return true;
		}
		// Two survivors that waited for those that are gone would keep interrupting each
		// other
		return awaited().allMatch((voter) -> this.proposal.automatic() && isExcused(voter))
				&& (objection == null || objection.reason() != Reason.BUSY);
	}

	/**
	 * Return why the survivor must not continue, or {@code null} if it may.
	 */
	@Nullable Refused refusal() {
		Refused objection = objection();
		if (objection != null) {
			return objection;
		}
		return refusal(Reason.SILENT, awaited().filter((voter) -> !isExcused(voter)).toList());
	}

	/** Return the voters that have not voted, and are not proven to be gone. */
	private Stream<Member> awaited() {
		return voters().stream()
			.filter((voter) -> !this.votes.containsKey(voter.memberId()))
			.filter((voter) -> this.occupied == null || this.occupied.contains(voter.address()));
	}

	private List<String> unknownAddresses() {
		List<String> unknown = new ArrayList<>(Objects.requireNonNullElse(this.occupied, List.of()));
		voters().forEach((voter) -> unknown.remove(voter.address()));
		return unknown;
	}

	private @Nullable Refused unknownInstances() {
		List<String> unknown = unknownAddresses();
		return unknown.isEmpty() ? null : new Refused(Reason.UNKNOWN_INSTANCE, List.of(), unknown.toString());
	}

	/** No quorum depends on a standby, so an operator need not vouch for it. */
	private boolean isExcused(Member voter) {
		return this.gone.contains(voter.memberId()) || (!this.proposal.automatic() && !mayBeMember(voter.memberId()));
	}

	private boolean mayBeMember(int memberId) {
		return this.ancestry.isAbsent(memberId)
				|| this.configurations.stream().anyMatch((each) -> each.contains(memberId));
	}

	private @Nullable Refused objection() {
		long epoch = latestConfiguration().epoch();
		return Stream
			.of(refusal(Reason.OTHER_GROUP,
					with((vote) -> hasLog(vote) && !vote.header().groupId().equals(this.groupId))),
					canContinue() ? new Refused(Reason.HAS_QUORUM, with(SuccessorElection::hasLog)) : null,
					refusal(Reason.BUSY, with((vote) -> vote.voterState() == VoterState.BUSY)),
					refusal(Reason.MORE_RECENT_LOG,
							with((vote) -> vote.header().from() != self()
									&& vote.position().compareTo(this.proposal.position()) > 0)),
					refusal(Reason.LATER_EPOCH, with((vote) -> vote.knownEpoch() > epoch && !isExcused(vote))),
					unknownInstances())
			.filter(Objects::nonNull)
			.findFirst()
			.orElse(null);
	}

	/**
	 * A confirmation that a replica's state is gone overrules what that replica has
	 * heard.
	 */
	private boolean isExcused(SuccessorVote vote) {
		return this.gone.contains(vote.header().from());
	}

	private boolean canContinue() {
		if (!with((vote) -> vote.voterState() == VoterState.SERVING).isEmpty()) {
			return true;
		}
		for (Configuration configuration : this.configurations) {
			Quorums quorums = new Quorums(configuration);
			long others = count(configuration, (vote) -> hasLog(vote) && vote.header().from() != self());
			boolean othersSuffice = others >= quorums.replication()
					|| (others > 0 && others >= quorums.neededOthersToRecover() && mayHavePrimary(configuration));
			// Only the members of the epoch before can commit a reconfiguration
			boolean started = !with((vote) -> vote.knownEpoch() >= configuration.epoch()).isEmpty();
			if ((started
					&& count(configuration, (vote) -> vote.voterState() == VoterState.ACTIVE) >= quorums.viewChange())
					|| (this.proposal.automatic() && othersSuffice)) {
				return true;
			}
		}
		return false;
	}

	/**
	 * Return whether a member could find the primary that it needs to recover. Once
	 * replicas are known to be gone, no message of theirs is left that could start
	 * another view.
	 */
	private boolean mayHavePrimary(Configuration configuration) {
		return this.gone.isEmpty() || !with((vote) -> hasLog(vote) && vote.header().from() == configuration
			.primary((vote.header().epoch() == configuration.epoch()) ? vote.header().view() : 0)).isEmpty();
	}

	/**
	 * Return the members whose logs the survivor's was not compared with in full.
	 */
	List<Integer> lost() {
		return this.voters.keySet()
			.stream()
			.filter((id) -> this.configurations.stream().anyMatch((each) -> each.contains(id)))
			.filter((id) -> !haveLogs(Set.of(id)))
			.toList();
	}

	/**
	 * Return whether the survivor's log has every committed entry. As in a view change,
	 * that is so if the logs that were compared intersect every replication quorum.
	 */
	boolean isLogComplete() {
		Configuration only = this.configurations.get(0);
		return this.configurations.size() == 1 && with((vote) -> vote.knownEpoch() > only.epoch()).isEmpty()
				&& only.size() - count(only, (vote) -> vote.voterState() == VoterState.ACTIVE) < only
					.replicationQuorum();
	}

	/**
	 * Return whether all of some replicas have voted with a log, and so have started no
	 * other group.
	 */
	boolean haveLogs(Set<Integer> replicas) {
		return replicas.stream().map(this.votes::get).allMatch((vote) -> vote != null && hasLog(vote));
	}

	private static boolean hasLog(SuccessorVote vote) {
		return vote.voterState() == VoterState.INACTIVE || vote.voterState() == VoterState.ACTIVE
				|| vote.voterState() == VoterState.SERVING;
	}

	private long count(Configuration configuration, Predicate<SuccessorVote> filter) {
		return with(filter).stream().filter((voter) -> configuration.contains(voter.memberId())).count();
	}

	private List<Member> with(Predicate<SuccessorVote> filter) {
		return this.votes.values()
			.stream()
			.filter(filter)
			.map((vote) -> vote.header().from())
			.sorted()
			.map((id) -> this.voters.getOrDefault(id, new Member(id, "")))
			.toList();
	}

	private static @Nullable Refused refusal(Reason reason, List<Member> replicas) {
		return replicas.isEmpty() ? null : new Refused(reason, replicas);
	}

}
