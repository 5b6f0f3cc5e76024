package dev.viewstamped.internal.protocol.replica.epoch;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

import dev.viewstamped.internal.protocol.message.OperatorRequest;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.MembershipPayload;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.core.Witnesses;
import org.jspecify.annotations.Nullable;

/**
 * The target configuration of a requested reconfiguration (§7.1). Validates the member
 * addresses and the quorums at the primary, and builds the payload of the log entry.
 */
public final class TargetMembers {

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	private final List<String> addresses;

	private final int replicationQuorumMax;

	/**
	 * Create the target configuration of a request. If the request omits the members or
	 * the quorum limit, they are taken from the epoch that it expects. That is the
	 * previous epoch if a request is retried after it has succeeded.
	 */
	TargetMembers(ReplicaState state, FailureDetector failureDetector, OperatorRequest request) {
		Membership membership = state.knownMembership().membership();
		Configuration old = membership.oldConfiguration();
		Configuration ended = (old != null && old.epoch() == request.expectedEpoch()) ? old
				: membership.configuration();
		this.state = state;
		this.failureDetector = failureDetector;
		this.addresses = (request.changesQuorums() && request.members().isEmpty())
				? ended.members().stream().map(Member::address).toList() : request.members();
		this.replicationQuorumMax = request.changesQuorums() ? request.replicationQuorumMax()
				: ended.replicationQuorumMax();
	}

	boolean isNamed(String address) {
		return this.addresses.contains(address);
	}

	/**
	 * Return whether this is the given configuration, with the members in any order.
	 */
	boolean matches(Configuration configuration) {
		return new HashSet<>(this.addresses).equals(configuration.addresses())
				&& this.replicationQuorumMax == configuration.replicationQuorumMax();
	}

	boolean isSame(TargetMembers other) {
		return new HashSet<>(this.addresses).equals(new HashSet<>(other.addresses))
				&& this.replicationQuorumMax == other.replicationQuorumMax;
	}

	/**
	 * Describe the members, and the limit of the replication quorum if there is one.
	 */
	String describe() {
		return list(this.addresses) + describeLimit(this.replicationQuorumMax);
	}

	static String describe(Configuration configuration) {
		return list(configuration) + describeLimit(configuration.replicationQuorumMax());
	}

	private static String describeLimit(int max) {
		return (max != Configuration.MAJORITIES) ? " with replicationQuorumMax " + max : "";
	}

	/**
	 * Return why this configuration is invalid, or {@code null} if it is valid.
	 */
	@Nullable String whyImpossible() {
		if (this.state.hasAutopilot()) {
			return "This group manages its own members, and its quorums are majorities. Start or stop instances, "
					+ "and the group follows.";
		}
		if (this.addresses.size() < Configuration.MIN_FAULT_TOLERANT) {
			return "A group needs at least " + Configuration.MIN_FAULT_TOLERANT
					+ " members to tolerate a failure, but the request lists " + this.addresses.size() + ": "
					+ list(this.addresses) + ". List all members of the new group, including those that remain.";
		}
		if (this.addresses.size() > Configuration.MAX_MEMBERS) {
			return "A group can have at most " + Configuration.MAX_MEMBERS + " members, but the request lists "
					+ this.addresses.size() + ".";
		}
		if (this.replicationQuorumMax != Configuration.MAJORITIES
				&& this.replicationQuorumMax < Configuration.MIN_REPLICATION_QUORUM) {
			return "With replicationQuorumMax " + this.replicationQuorumMax + ", the loss of one member would lose "
					+ "commands. Use " + Configuration.MIN_REPLICATION_QUORUM + " or more, or null for majorities.";
		}
		Set<String> seen = new HashSet<>();
		for (String address : this.addresses) {
			if (!JoinRequests.isAddress(address)) {
				return "'" + address + "' is not a valid member address. Use host:port, such as 'localhost:8080'.";
			}
			if (!seen.add(address)) {
				return "The address " + address + " is listed more than once. List each member once.";
			}
		}
		Membership membership = this.state.knownMembership().membership();
		if (matches(membership.configuration())) {
			return "The members of epoch " + membership.epoch() + " are already " + describe()
					+ ", so there is nothing to change.";
		}
		List<String> unknown = new ArrayList<>();
		for (String address : this.addresses) {
			if (idOf(address) < 0) {
				unknown.add(address);
			}
		}
		return unknown.isEmpty() ? whyWitnessesAreInvalid(membership) : whyUnknown(unknown, membership);
	}

	/**
	 * Return why the requested members may include more than one witness (§6.1), or
	 * {@code null} if they do not. A group supports only one.
	 */
	private @Nullable String whyWitnessesAreInvalid(Membership membership) {
		Witnesses known = this.state.witnesses();
		List<String> witnesses = select((id) -> known.kindOf(id).isWitness());
		if (witnesses.size() > 1) {
			return "A group can have only one witness, but the request lists " + witnesses.size() + ": "
					+ list(witnesses) + ". List only one of them, or restart the others as full members.";
		}
		if (witnesses.isEmpty() || membership.configuration().contains(idOf(witnesses.getFirst()))) {
			return null;
		}
		List<String> silent = select((id) -> membership.configuration().contains(id) && !known.isKindKnown(id));
		return silent.isEmpty() ? null
				: "The replica at " + witnesses.getFirst() + " is a witness, and the primary cannot tell whether "
						+ list(silent) + " is one too, because it has had no contact with it. Start that member, "
						+ "or leave it out of the request.";
	}

	private List<String> select(IntPredicate memberIds) {
		return this.addresses.stream().filter((address) -> memberIds.test(idOf(address))).toList();
	}

	private String whyUnknown(List<String> unknown, Membership membership) {
		List<String> standbys = membership.standbys().stream().map(Standby::address).toList();
		return "No member or standby is known at " + list(unknown) + "; "
				+ (standbys.isEmpty() ? "there are no standbys" : "the standbys are at " + list(standbys)) + ". "
				+ this.state.options().advice().join().formatted(list(this.state.configuration()))
				+ " and retry once it is a standby.";
	}

	/**
	 * Return why the requested members could not serve now. Enough of them for a view
	 * change must be reachable, in case the new epoch's first primary is down.
	 * @return the reason, or {@code null} if the group could serve
	 */
	@Nullable String whyUnavailable() {
		List<String> silent = new ArrayList<>();
		for (String address : this.addresses) {
			int id = idOf(address);
			if (id != this.state.self() && !this.failureDetector.isInContact(id)) {
				silent.add(address);
			}
		}
		int needed = Configuration.viewChangeQuorum(this.addresses.size(), this.replicationQuorumMax);
		int present = this.addresses.size() - silent.size();
		return (present >= needed) ? null : "Only " + present + " of the " + this.addresses.size()
				+ " members of the new group are reachable, but " + needed + " are required. There is no contact with "
				+ list(silent) + ". Check that those replicas are running and reachable, or choose other members.";
	}

	/**
	 * Return the standbys that are to be promoted to members.
	 */
	List<Standby> newcomers() {
		Membership membership = this.state.knownMembership().membership();
		List<Standby> newcomers = new ArrayList<>();
		for (Standby standby : membership.standbys()) {
			if (isNamed(standby.address())) {
				newcomers.add(standby);
			}
		}
		return newcomers;
	}

	/**
	 * Create the payload of the reconfiguration. It names the latest known incarnation of
	 * each member, and only that incarnation may start the epoch without recovery.
	 */
	MembershipPayload.Change change() {
		return change(this.state, this.addresses.stream().map((address) -> new Member(idOf(address), address)).toList(),
				this.replicationQuorumMax);
	}

	public static MembershipPayload.Change change(ReplicaState state, List<Member> members, int replicationQuorumMax) {
		Configuration before = state.addresses().current(state.knownMembership().membership().configuration());
		List<Member> sorted = members.stream().sorted(Comparator.comparingInt(Member::memberId)).toList();
		return new MembershipPayload.Change(new Configuration(before.epoch() + 1, sorted, replicationQuorumMax),
				sorted.stream().map((member) -> incarnation(state, member.memberId())).toList(), before);
	}

	private static long incarnation(ReplicaState state, int memberId) {
		Standby standby = state.knownMembership().membership().standby(memberId);
		long known = state.crashVector().get(memberId);
		return (standby != null) ? Math.max(known, standby.incarnation()) : known;
	}

	/** Return the ID of the member or standby at an address, or -1 if there is none. */
	private int idOf(String address) {
		Membership membership = this.state.knownMembership().membership();
		for (Member member : membership.configuration().members()) {
			if (member.address().equals(address)) {
				return member.memberId();
			}
		}
		Standby standby = membership.standbyAt(address);
		return (standby != null) ? standby.memberId() : -1;
	}

	public static String list(Configuration configuration) {
		return list(configuration.members().stream().map(Member::address).toList());
	}

	public static String list(List<String> addresses) {
		return addresses.stream().collect(Collectors.joining(","));
	}

}
