package dev.viewstamped.internal.protocol.replica.successor;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
import dev.viewstamped.internal.protocol.replica.port.InstanceInventory.ListedReplica;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome.Reason;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome.Refused;
import org.jspecify.annotations.Nullable;

/**
 * One round of voting in a forced recovery. The survivor asks the other replicas for
 * their state, and decides whether it may continue the group without the missing ones.
 * <p>
 * An operator may confirm that silent members are gone. An automatic recovery needs proof
 * that the old group can never commit again. Every replica must consent, so none is
 * unaccounted for. A replica without state discards the recovery responses that it has
 * collected, and the survivor sends no more, so that it cannot regain the state through
 * the survivor. The other replicas that have a log must be too few to commit, and too few
 * to let a member recover.
 * <p>
 * With an {@link InstanceInventory}, a replica that no longer exists need not consent. In
 * return, every instance that does exist must, because the survivor may have been
 * replaced without knowing it.
 */
final class SuccessorElection {

	private final ProposeSuccessor proposal;

	private final UUID groupId;

	/** The configurations that the old group may currently have, oldest first. */
	private final List<Configuration> configurations;

	private final SortedMap<Integer, Member> voters = new TreeMap<>();

	/** The earlier forced recoveries, and the members that have not rejoined since. */
	private final GroupAncestry ancestry;

	private final Map<Integer, VoteExemption> gone;

	private final @Nullable Set<InstanceInventory.Instance> instances;

	/** The standbys that may have been promoted, or may have a more recent log. */
	private final List<Integer> promotable;

	/** The addresses at which a replica may run, or {@code null} without an inventory. */
	private final @Nullable List<String> occupied;

	private final Map<Integer, SuccessorVote> votes = new HashMap<>();

	/**
	 * Start a round.
	 * @param own the survivor's own vote
	 * @param groupId the ID of the old group
	 * @param configurations the configurations in which that group may be
	 * @param last the membership with which the survivor's log ends
	 * @param promotable the standbys whose loss an operator must confirm
	 * @param gone the replicas that are known to be gone, by ID
	 * @param instances the result of an inventory that preceded the round, if any
	 */
	SuccessorElection(SuccessorVote own, boolean automatic, UUID groupId, List<Configuration> configurations,
			Membership last, Set<Member> promotable, Map<Integer, VoteExemption> gone,
			@Nullable Set<InstanceInventory.Instance> instances) {
		this.proposal = new ProposeSuccessor(own.header(), own.successor(), own.position(), automatic);
		this.groupId = groupId;
		this.configurations = configurations;
		this.gone = gone;
		this.instances = instances;
		this.promotable = promotable.stream().map(Member::memberId).toList();
		this.ancestry = last.ancestry();
		this.occupied = (instances != null) ? instances.stream()
			.filter((instance) -> instance.waitingProcess() == null && !hasStoppedForGood(instance.replica()))
			.map(InstanceInventory.Instance::address)
			.sorted()
			.toList() : null;
		this.ancestry.absent().forEach((member) -> this.voters.put(member.memberId(), member));
		promotable.forEach((standby) -> this.voters.put(standby.memberId(), standby));
		last.standbys()
			.forEach((standby) -> this.voters.put(standby.memberId(),
					new Member(standby.memberId(), standby.address())));
		configurations
			.forEach((each) -> each.members().forEach((member) -> this.voters.put(member.memberId(), member)));
		Configuration old = last.oldConfiguration();
		if (old != null) {
			// Members of the previous epoch that are still running vote too. They cannot
			// finish retiring without a quorum, and a running instance that is not a
			// voter would block the recovery
			old.members()
				.stream()
				.filter((member) -> unknownAddresses().contains(member.address()))
				.forEach((member) -> this.voters.put(member.memberId(), member));
		}
		if (instances != null) {
			instances.stream()
				.sorted(Comparator.comparing(InstanceInventory.Instance::address))
				.forEach(this::addVoterAt);
		}
		this.votes.put(self(), own);
	}

	/**
	 * Return whether a replica has stopped in a group that an earlier recovery replaced.
	 * Such a group never serves again.
	 */
	private boolean hasStoppedForGood(@Nullable ListedReplica replica) {
		return replica != null && replica.stopped() && this.ancestry.predecessors().contains(replica.groupId());
	}

	/**
	 * Ask a replica of the old group even if the survivor's log does not name it. A
	 * replica that has missed its removal keeps its state until a group serves again.
	 */
	private void addVoterAt(InstanceInventory.Instance instance) {
		ListedReplica replica = instance.replica();
		if (replica != null && replica.groupId().equals(this.groupId)
				&& unknownAddresses().contains(instance.address())) {
			this.voters.putIfAbsent(replica.memberId(), new Member(replica.memberId(), instance.address()));
		}
	}

	ProposeSuccessor proposal() {
		return this.proposal;
	}

	boolean hasSameInventory(@Nullable Set<InstanceInventory.Instance> now) {
		return Objects.equals(now, this.instances);
	}

	private int self() {
		return this.proposal.header().from();
	}

	/**
	 * Return the replicas that are asked to vote, in ascending order of ID.
	 */
	Collection<Member> voters() {
		return this.voters.values();
	}

	Configuration latestConfiguration() {
		return this.configurations.getLast();
	}

	/**
	 * Return whether this election's voters include the given members and standbys.
	 */
	boolean covers(List<Configuration> current, List<Standby> standbys) {
		return this.configurations.equals(current)
				&& standbys.stream().allMatch((standby) -> this.voters.containsKey(standby.memberId()));
	}

	/**
	 * Record a vote. It replaces the sender's earlier one. A vote from a group that an
	 * earlier recovery replaced counts as having no state.
	 */
	void add(SuccessorVote vote) {
		boolean replaced = this.ancestry.predecessors().contains(vote.header().groupId());
		this.votes.put(vote.header().from(), replaced
				? new SuccessorVote(vote.header(), vote.successor(), VoterState.NO_STATE, Viewstamp.ZERO, 0) : vote);
	}

	/**
	 * Return whether voting can end. An automatic recovery ends at the first objection.
	 * An operator's recovery waits for all votes, so that it reports the most relevant
	 * objection. It also waits for busy voters, such as one that is reading a damaged
	 * disk.
	 */
	boolean isComplete() {
		Refused objection = objection();
		if (this.proposal.automatic() && objection != null) {
			return true;
		}
		// An automatic recovery does not wait for votes from replicas that are gone.
		// While it waited, a competing survivor's proposal could abort it, again and
		// again
		return awaited().allMatch((voter) -> this.proposal.automatic() && exemption(voter).isPresent())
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
		return refusal(Reason.SILENT, awaited().filter((voter) -> exemption(voter).isEmpty()).toList());
	}

	private Stream<Member> awaited() {
		return voters().stream().filter((voter) -> !this.votes.containsKey(voter.memberId()));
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

	/**
	 * Return why a replica need not vote, if there is a reason.
	 */
	Optional<VoteExemption> exemption(Member voter) {
		if (this.occupied != null && !this.occupied.contains(voter.address())) {
			return Optional.of(VoteExemption.NOT_IN_INVENTORY);
		}
		if (!this.proposal.automatic() && !mayBeMember(voter.memberId())) {
			return Optional.of(VoteExemption.NOT_A_MEMBER);
		}
		return Optional.ofNullable(this.gone.get(voter.memberId()));
	}

	private boolean mayBeMember(int memberId) {
		return this.ancestry.isAbsent(memberId) || this.promotable.contains(memberId)
				|| this.configurations.stream().anyMatch((each) -> each.contains(memberId));
	}

	private @Nullable Refused objection() {
		long epoch = latestConfiguration().epoch();
		return Stream
			.of(refusal(Reason.OTHER_GROUP,
					with((vote) -> hasLog(vote) && !vote.header().groupId().equals(this.groupId))),
					oldGroupCanContinue() ? new Refused(Reason.HAS_QUORUM, with(SuccessorElection::hasLog)) : null,
					refusal(Reason.BUSY, with((vote) -> vote.voterState() == VoterState.BUSY)),
					refusal(Reason.MORE_RECENT_LOG,
							with((vote) -> vote.header().from() != self()
									&& vote.position().compareTo(this.proposal.position()) > 0)),
					refusal(Reason.LATER_EPOCH, with((vote) -> vote.knownEpoch() > epoch && !isDeclaredGone(vote))),
					unknownInstances())
			.filter(Objects::nonNull)
			.findFirst()
			.orElse(null);
	}

	/**
	 * Return whether the voter is among those that were declared gone. The recovery then
	 * proceeds even if the voter reports an epoch that the survivor does not know.
	 */
	private boolean isDeclaredGone(SuccessorVote vote) {
		return this.gone.containsKey(vote.header().from());
	}

	private boolean oldGroupCanContinue() {
		if (!with((vote) -> vote.voterState() == VoterState.SERVING).isEmpty()) {
			return true;
		}
		for (Configuration configuration : this.configurations) {
			Quorums quorums = new Quorums(configuration);
			long others = count(configuration, (vote) -> hasLog(vote) && vote.header().from() != self());
			boolean othersSuffice = others >= quorums.replication()
					|| (others > 0 && others >= quorums.neededOthersToRecover() && mayHavePrimary(configuration));
			// A quorum of a new configuration can continue only if its epoch has started.
			// Until then, it depends on the old members to commit the reconfiguration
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
	 * Return whether the old group may still have a primary, without which no member can
	 * recover. If no replica is known to be gone, assume so, because delayed messages may
	 * yet start a view. Otherwise, a voter with a log must be the primary of its view.
	 */
	private boolean mayHavePrimary(Configuration configuration) {
		return this.gone.isEmpty() || !with((vote) -> hasLog(vote) && vote.header().from() == configuration
			.primary((vote.header().epoch() == configuration.epoch()) ? vote.header().view() : 0)).isEmpty();
	}

	/**
	 * Return the members that have not voted with an intact log, so that entries which
	 * only they held may be lost.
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
		Configuration only = this.configurations.getFirst();
		return this.configurations.size() == 1 && with((vote) -> vote.knownEpoch() > only.epoch()).isEmpty()
				&& only.size() - count(only, (vote) -> vote.voterState() == VoterState.ACTIVE) < only
					.replicationQuorum();
	}

	/**
	 * Return whether all given replicas have voted that they have a log, which shows that
	 * none of them has started another group.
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
