package dev.viewstamped.internal.protocol.handshake;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.discovery.Probe;
import dev.viewstamped.internal.protocol.handshake.Refusal.Reason;
import dev.viewstamped.internal.protocol.message.Header;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether two processes that know the same secret may connect. These are pure
 * functions, whose verdicts the transport and the simulator carry out. Not in the paper,
 * which assumes that a message comes from the replica that it names.
 * <p>
 * A replica opens a connection to each peer's address, and receives that peer's messages
 * on it. So only the process at a member's known address can speak for that member. The
 * acceptor decides to whom it sends, and what the connection shows about IDs and
 * addresses. A verdict holds for as long as the connection stays open.
 */
public final class Handshake {

	/**
	 * Matches the number at the end of a group's name, as in {@code shop-2}. If an
	 * application has several groups, all but group 0 have such a suffix.
	 */
	private static final Pattern GROUP_NUMBER = Pattern.compile("-\\d{1,2}$");

	private final KnownPeers known;

	private final Identity own;

	private final Identity other;

	private final Introduction introduction;

	private Handshake(KnownPeers known, Identity own, Introduction introduction) {
		this.known = known;
		this.own = own;
		this.other = introduction.identity();
		this.introduction = introduction;
	}

	/**
	 * Decide on a connection that another process has opened. The first rule that applies
	 * decides.
	 */
	public static Verdict decide(KnownPeers known, Identity own, ConnectionRole role, Introduction other) {
		Handshake handshake = new Handshake(known, own, other);
		Verdict verdict = compareSettings(own, other.identity()).orElseGet(() -> switch (role) {
			case CLIENT, JOINING -> new Verdict(Rule.NOT_A_PEER);
			case PROBE -> handshake.expectOwnId().orElse(new Verdict(Rule.NOT_A_PEER));
			case PEER -> known.movable() ? handshake.amongDirectories() : handshake.amongAddresses();
		});
		boolean expectsNewcomer = role == ConnectionRole.PEER && own.memberCount() > 0
				&& other.expectedMemberId() >= own.memberCount();
		return verdict.withHint(Hint.LATER_EPOCH, expectsNewcomer && verdict.rule().reason == Reason.MEMBER_MISMATCH);
	}

	/**
	 * Decide on a peer after the verdict {@link Rule#PROBE}.
	 * @param responder the process that has responded at the member's address, if any
	 */
	public static Verdict afterProbe(KnownPeers known, Identity other, @Nullable UUID responder) {
		if (responder == null) {
			return new Verdict(Rule.PROBE_FAILED);
		}
		return responder.equals(other.processId()) ? new Verdict(Rule.PROBE_CONFIRMS)
				: inUse(Rule.ID_IN_USE, known, other.memberId(), responder);
	}

	/**
	 * Check the process that has accepted a connection, at the end that has opened it. A
	 * client accepts any member.
	 * @return the refusal, or {@code null} if there is none
	 */
	public static @Nullable Refusal checkAcceptor(ConnectionRole role, Introduction own, Identity acceptor) {
		return compareSettings(own.identity(), acceptor)
			.or(() -> role.isMember() ? expect(own, acceptor.memberId(), own.identity().memberCount())
					: Optional.empty())
			.map(Verdict::refusal)
			.orElse(null);
	}

	/**
	 * Return whether a refusal shows that a newer process has replaced one that a peer
	 * has accepted before. A process without a group may only have guessed the ID of
	 * another.
	 */
	public static boolean supersedes(Refusal refusal, Identity own) {
		return refusal.reason() == Reason.DUPLICATE_MEMBER && own.hasGroup();
	}

	private static Optional<Verdict> compareSettings(Identity own, Identity other) {
		String self = Refusal.capitalize(own.describe());
		if (!own.group().equals(other.group())) {
			return Optional
				.of(Rule.OTHER_NAME.refuse(self + " belongs to group '" + own.group() + "', but " + other.describe()
						+ " belongs to group '" + other.group() + "'. " + remedy(own.group(), other.group())));
		}
		if (Probe.differ(own.installation(), other.installation())) {
			return Optional.of(Rule.OTHER_INSTALLATION.refuse(
					"The instance at %s belongs to the installation '%s', but the one at %s to '%s'. They stay apart. If they are meant to be one group, give them the same vr.discovery.dns"
						.formatted(own.address(), own.installation(), other.address(), other.installation())));
		}
		if (haveOtherLists(own, other) && !explainsList(own, other) && !explainsList(other, own)) {
			return Optional
				.of(Rule.OTHER_LIST.refuse(self + " has vr.members=" + own.members() + ", but " + other.describe()
						+ " has vr.members=" + other.members() + ". Set vr.members to the same list on all replicas"));
		}
		return Optional.empty();
	}

	private static boolean haveOtherLists(Identity one, Identity other) {
		return one.hasList() && other.hasList()
				&& (one.memberCount() != other.memberCount() || (!one.members().equals(other.members())
						&& !Identity.hasUnknownPort(one.members()) && !Identity.hasUnknownPort(other.members())));
	}

	/**
	 * Return whether a replica's group exists, and explains why another has a different
	 * list: the members have changed, or only their order has. Such a list can be rolled
	 * out.
	 */
	private static boolean explainsList(Identity replica, Identity other) {
		return replica.hasGroup() && (replica.joined().reconfigured() || entries(replica).equals(entries(other)));
	}

	private static Set<String> entries(Identity replica) {
		return Set.copyOf(List.of(replica.members().split(",", -1)));
	}

	/**
	 * Decide on a peer where a member is its directory, and may have moved. Only a peer
	 * with discovery can move, because only discovery would find and fence a copy.
	 */
	private Verdict amongDirectories() {
		if (!isExpected()) {
			return notThere(Rule.OTHER_DIRECTORY);
		}
		if (Header.differ(this.own.joined().id(), this.other.joined().id())) {
			return notThere(Rule.OTHER_GROUP);
		}
		boolean showsAddress = this.other.movable() && this.other.hasGroup()
				&& this.other.memberId() != this.own.memberId();
		return refuseIfKnownElsewhere().orElseGet(this::fenceDuplicate).withHint(Hint.ADDRESS, showsAddress);
	}

	/**
	 * Decide on a peer where a member is its address. A replica without a group has only
	 * guessed the IDs from its list, so a peer with a group can correct it.
	 */
	private Verdict amongAddresses() {
		boolean guessesWrong = !this.own.hasGroup() && (!isExpected() || this.known.isRenumbered(this.other.member()));
		return expectOwnId().or(() -> guessesWrong ? refuseIfKnownElsewhere() : Optional.empty())
			.orElseGet(this::fenceDuplicate)
			.withHint(Hint.RENUMBERED, guessesWrong && this.other.hasGroup() && !this.other.address().isEmpty());
	}

	private boolean isExpected() {
		return this.introduction.expectedMemberId() == this.own.memberId();
	}

	private Optional<Verdict> expectOwnId() {
		return expect(this.introduction, this.own.memberId(), this.own.memberCount());
	}

	private static String expected(Introduction initiator) {
		return "Expected member " + initiator.expectedMemberId() + " at " + initiator.targetAddress();
	}

	/**
	 * Check that the initiator has reached the member that it expects. A higher ID that
	 * is no position in the list means that the expected member has been replaced. Any
	 * other unexpected ID is a misconfiguration.
	 */
	private static Optional<Verdict> expect(Introduction initiator, int actual, int memberCount) {
		if (initiator.expectedMemberId() == actual) {
			return Optional.empty();
		}
		if (actual == Identity.NO_MEMBER) {
			return Optional
				.of(Rule.NO_ID_YET.refuse(expected(initiator) + ", but the process there has no member ID yet"));
		}
		if (actual > initiator.expectedMemberId() && actual >= memberCount) {
			return Optional
				.of(Rule.REPLACED.refuse(expected(initiator) + ", but the process there is now member " + actual));
		}
		return Optional.of(Rule.WRONG_ID.refuse(expected(initiator) + ", but found member " + actual
				+ ". Correct vr.member-id of that process, or the order of vr.members"));
	}

	/**
	 * Accept a member only from the address at which this replica expects it, so that
	 * neither of two processes with one ID displaces or supersedes the other.
	 */
	private Optional<Verdict> refuseIfKnownElsewhere() {
		int id = this.other.memberId();
		String address = this.known.address(id);
		boolean same = address.equals(this.other.member().address())
				|| this.known.hasResponded(id, this.other.processId());
		return (this.known.ids().contains(id) && !same)
				? Optional.of(Rule.KNOWN_ELSEWHERE.refuse("Member " + id + " is still known at " + address))
				: Optional.empty();
	}

	/** Accept a new process only if no other one responds at its member's address. */
	private Verdict fenceDuplicate() {
		int id = this.other.memberId();
		if (id == this.own.memberId()) {
			return inUse(Rule.OWN_ID, this.known, id, this.own.processId());
		}
		if (this.known.hasResponded(id, this.other.processId())) {
			return new Verdict(Rule.KNOWN_PROCESS);
		}
		return new Verdict(this.known.canProbe(id) ? Rule.PROBE : Rule.NO_ADDRESS);
	}

	private Verdict notThere(Rule rule) {
		return rule.refuse(expected(this.introduction) + ", but the process there does not run that member");
	}

	private static Verdict inUse(Rule rule, KnownPeers known, int memberId, UUID processId) {
		return rule.refuse(
				"Member ID " + memberId + " is in use by the process at " + known.address(memberId) + " (process ID "
						+ processId + "). Give this process a different vr.member-id, or stop the other process");
	}

	private static String remedy(String ownGroup, String otherGroup) {
		boolean sameApplication = GROUP_NUMBER.matcher(ownGroup)
			.replaceFirst("")
			.equals(GROUP_NUMBER.matcher(otherGroup).replaceFirst(""));
		return "Set vr.group to the same name on all instances"
				+ (sameApplication ? ", and vr.groups.number to the same number on all members of a group. "
						+ "The vr.members of a client and vr.groups.first must list members of group 0" : "");
	}

	/**
	 * The initiator's identity and the member that it intends to reach.
	 *
	 * @param identity the identity of the initiator
	 * @param expectedMemberId the ID of the member that it expects; meaningless if the
	 * initiator is a client
	 * @param targetAddress the address that it connected to
	 */
	public record Introduction(Identity identity, int expectedMemberId, String targetAddress) {

	}

	/**
	 * What the acceptor is to do. It probes if the rule is {@link Rule#PROBE}, and
	 * otherwise accepts unless there is a refusal. It passes the hints on in any case.
	 */
	public record Verdict(Rule rule, @Nullable Refusal refusal, List<Hint> hints) {

		Verdict(Rule rule) {
			this(rule, null, List.of());
		}

		Verdict withHint(Hint hint, boolean applies) {
			return applies
					? new Verdict(this.rule, this.refusal, Stream.concat(this.hints.stream(), Stream.of(hint)).toList())
					: this;
		}

	}

	/** What a peer's connection tells the node, even if it is refused. */
	public enum Hint {

		/**
		 * The peer's directory is at its address, which counts if the member is silent.
		 */
		ADDRESS,

		/** The peer's group does not number its members as this process's list does. */
		RENUMBERED,

		/**
		 * The peer expects a member that joined later, so its group has a later epoch.
		 */
		LATER_EPOCH

	}

	/** The rules, in the order in which they apply. Those with a reason refuse. */
	public enum Rule {

		// @formatter:off
		// The settings of both ends, for every connection
		OTHER_NAME(Reason.GROUP_MISMATCH), OTHER_INSTALLATION(Reason.GROUP_MISMATCH), OTHER_LIST(Reason.MEMBER_MISMATCH),

		// Whom the initiator has reached, where a member is its directory
		OTHER_DIRECTORY(Reason.NOT_THERE), OTHER_GROUP(Reason.NOT_THERE),

		// Whom it has reached where a member is its address, or with a probe
		NO_ID_YET(Reason.NOT_THERE), REPLACED(Reason.NOT_THERE), WRONG_ID(Reason.MEMBER_MISMATCH),

		// Who the initiator is
		NOT_A_PEER(null), KNOWN_ELSEWHERE(Reason.NOT_THERE), OWN_ID(Reason.DUPLICATE_MEMBER), KNOWN_PROCESS(null),
		NO_ADDRESS(null), PROBE(null),

		// Who has responded at the address of the initiator's member
		PROBE_FAILED(null), PROBE_CONFIRMS(null), ID_IN_USE(Reason.DUPLICATE_MEMBER);
		// @formatter:on

		private final @Nullable Reason reason;

		Rule(@Nullable Reason reason) {
			this.reason = reason;
		}

		private Verdict refuse(String message) {
			return new Verdict(this, new Refusal(Objects.requireNonNull(this.reason), message), List.of());
		}

	}

}
