package dev.viewstamped.internal.protocol.replica.startup;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.viewstamped.internal.protocol.message.BootstrapStatus;
import dev.viewstamped.internal.protocol.message.Consent;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.Hello;
import dev.viewstamped.internal.protocol.message.HelloResponse;
import dev.viewstamped.internal.protocol.message.Propose;
import dev.viewstamped.internal.protocol.message.Withdraw;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.Founding;
import dev.viewstamped.internal.protocol.model.GroupAge;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.checkpoint.Checkpoints;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.core.Transitions;
import dev.viewstamped.internal.protocol.replica.report.RestoreReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.jspecify.annotations.Nullable;

/**
 * Bootstrap protocol by which members without state agree to form a new group. Not in the
 * paper. A process without state cannot determine on its own whether the group is new or
 * whether it has lost its state. A group therefore forms only if every member has no
 * state and consents, and each member confirms this with a fresh request to every other
 * member. The member with the lowest ID makes the proposal, and a consent is bound to the
 * exact processes that were queried. A member whose disk shows that it once had state
 * never consents.
 * <p>
 * All members of the first configuration may have lost their state while members that
 * joined later keep running and keep connecting to them. Each replica therefore listens
 * for a while first. If an unknown peer connects, the replica gives it time to report the
 * group's location.
 * <p>
 * The group starts empty, or with a backup ({@link Restore}). Every founder builds the
 * restored state before it consents, and installs it as it forms the group. If only the
 * proposer had that state and crashed, the others would serve an empty one.
 */
public final class Bootstrap {

	/** For how many view-change timeouts a silent founder counts as still forming. */
	private static final int FORMING_TIMEOUTS = 3;

	private final ReplicaState state;

	private final Transitions transitions;

	private final Checkpoints checkpoints;

	private final Restore restore;

	private final int coordinator;

	/** Identifies the responses to the latest Hello. */
	private UUID nonce;

	private final Map<Integer, HelloResponse> responses = new HashMap<>();

	/** Each member's latest response to any Hello from this process. */
	private final Map<Integer, HelloResponse> latest = new HashMap<>();

	/** The nonce of the latest Hello from the member that proposes the new group. */
	private @Nullable UUID coordinatorNonce;

	/**
	 * The random value that this member last sent to the proposer of the new group. A
	 * proposal must echo it, which proves that the proposal is recent.
	 */
	private @Nullable UUID tokenGiven;

	/** The group that this process has consented to. */
	private @Nullable UUID pending;

	/** The proposal of this process, if it is the coordinator. */
	private @Nullable Propose proposal;

	/** When each member last consented. */
	private final Map<Integer, Long> consents = new HashMap<>();

	/** The process IDs in the latest proposal that this process made or consented to. */
	private List<UUID> founders = List.of();

	/** When each founder was last known to be unaware that the group has formed. */
	private final Map<Integer, Long> formingNanos = new HashMap<>();

	private long askedNanos;

	private long sentNanos;

	private long proposedNanos;

	private boolean formed;

	/** The versions in the latest proposal that this process made or consented to. */
	private Versions proposed = Versions.FIRST;

	/** The restored state of the proposed group, or {@code null} if it starts empty. */
	private Restore.@Nullable FoundingState founding;

	private @Nullable RestoreReport restoredFrom;

	public Bootstrap(ReplicaState state, Transitions transitions, Checkpoints checkpoints, Restore restore) {
		this.checkpoints = checkpoints;
		this.restore = restore;
		this.state = state;
		this.transitions = transitions;
		this.coordinator = state.configuration().members().getFirst().memberId();
		this.nonce = state.randomId();
		this.askedNanos = state.nowNanos() - state.timing().viewChangeTimeoutNanos();
	}

	/**
	 * Return whether this process took part in bootstrapping the group.
	 */
	public boolean hasFormed() {
		return this.formed;
	}

	/**
	 * Return whether a member has no state only because it is slow to learn that the
	 * group has formed.
	 */
	public boolean isStillForming(int memberId) {
		Long nanos = this.formingNanos.get(memberId);
		return nanos != null && !hasElapsed(nanos, FORMING_TIMEOUTS * this.state.timing().viewChangeTimeoutNanos());
	}

	/**
	 * Return the backup with which this process bootstrapped the group, if any.
	 */
	public @Nullable RestoreReport restoredFrom() {
		return this.restoredFrom;
	}

	/**
	 * Release the backup, because this replica has obtained state.
	 */
	public void becameNormal() {
		this.founding = null;
		this.restore.release();
	}

	/**
	 * Return whether all other members have responded, and a group may form because none
	 * of them has state.
	 */
	public boolean areAllWithoutState() {
		return this.latest.size() == this.state.configuration().size() - 1 && allMayBootstrap(this.latest);
	}

	/**
	 * Return the newest versions that all initial members support.
	 * @return the versions, or {@code null} if this process did not take part in the
	 * bootstrap or the log starts empty
	 */
	public @Nullable Versions initialVersions() {
		boolean recorded = this.state.options().upgrades().recordsFirstVersions()
				|| !Versions.FIRST.cover(this.proposed);
		return (this.formed && recorded) ? this.proposed : null;
	}

	private Versions supported() {
		return this.state.options().upgrades().build().newest();
	}

	/**
	 * Return whether this process has proposed or consented to a group, in which case it
	 * must not join a group in any other way.
	 */
	public boolean isBound() {
		return this.pending != null || this.proposal != null;
	}

	public Map<Integer, HelloResponse> latestResponses() {
		return this.latest;
	}

	public void tick() {
		this.state.bootstrapConsent().tick();
		if (areAllWithoutState()) {
			this.restore.prepare();
		}
		else {
			this.restore.release();
		}
		if (this.state.configuration().size() == 1) {
			if (allMayBootstrap(this.responses) && this.restore.agreesWith(List.of())) {
				this.founding = this.restore.build(this.restore.propose(List.of()));
				this.proposed = supported();
				form(newGroupId());
			}
			return;
		}
		Propose current = this.proposal;
		if (current == null) {
			tickHello();
		}
		else if (hasElapsed(this.proposedNanos, this.state.timing().viewChangeTimeoutNanos())) {
			withdraw(current);
		}
		else if (hasElapsed(this.sentNanos, this.state.timing().heartbeatIntervalNanos())) {
			this.sentNanos = this.state.nowNanos();
			this.state.knownMembership().broadcast(current);
		}
	}

	private void tickHello() {
		if (hasElapsed(this.askedNanos, this.state.timing().viewChangeTimeoutNanos())) {
			startHelloRound();
		}
		else if (this.responses.size() == this.state.configuration().size() - 1) {
			considerProposal();
		}
		else if (hasElapsed(this.sentNanos, 2 * this.state.timing().heartbeatIntervalNanos())) {
			sendHello();
		}
	}

	private boolean hasElapsed(long sinceNanos, long durationNanos) {
		return this.state.nowNanos() - sinceNanos >= durationNanos;
	}

	private void startHelloRound() {
		this.askedNanos = this.state.nowNanos();
		this.nonce = this.state.randomId();
		this.responses.clear();
		sendHello();
	}

	private void sendHello() {
		this.sentNanos = this.state.nowNanos();
		for (Member member : this.state.configuration().members()) {
			int memberId = member.memberId();
			if (memberId != this.state.self() && !this.responses.containsKey(memberId)) {
				this.state.send(memberId,
						new Hello(this.state.header(), this.state.options().start().processId(), this.nonce));
			}
		}
	}

	public void on(Hello message) {
		int from = message.header().from();
		this.formingNanos.computeIfPresent(from,
				(_, _) -> this.founders.contains(message.processId()) ? this.state.nowNanos() : null);
		this.state.send(from,
				new HelloResponse(header(groupOrPending()), message.nonce(), this.state.options().start().processId(),
						(from == this.coordinator) ? token(message.nonce()) : this.state.randomId(), bootstrapStatus(),
						this.state.bootstrapConsent().isAllowed(), supported(), this.restore.status()));
	}

	/**
	 * Return the random token that answers a Hello, and that a later proposal must echo.
	 * A retransmitted Hello gets the same token, because a new one would invalidate the
	 * response that may still be on its way.
	 */
	private UUID token(UUID helloNonce) {
		UUID token = this.tokenGiven;
		if (token == null || !helloNonce.equals(this.coordinatorNonce)) {
			token = this.state.randomId();
			this.coordinatorNonce = helloNonce;
			this.tokenGiven = token;
		}
		return token;
	}

	public void on(HelloResponse message) {
		if (!message.nonce().equals(this.nonce)) {
			this.state.network().ignored(message, "it responds to an earlier request");
			return;
		}
		int from = message.header().from();
		this.responses.put(from, message);
		this.latest.put(from, message);
		Propose current = this.proposal;
		if (current != null && message.status() == BootstrapStatus.FORMED) {
			withdraw(current);
		}
		else if (current == null) {
			considerProposal();
		}
	}

	private void considerProposal() {
		if (this.state.self() == this.coordinator && bootstrapStatus() == BootstrapStatus.BLANK
				&& allMayBootstrap(this.responses) && this.responses.size() == this.state.configuration().size() - 1
				&& this.restore.agreesWith(this.responses.values())) {
			propose();
		}
	}

	public void on(Propose message) {
		UUID group = message.header().groupId();
		if (message.header().from() != this.coordinator || !allMayBootstrap(this.latest)) {
			this.state.network().ignored(message, "this replica is not bootstrapping a group with this sender");
			return;
		}
		if (!group.equals(this.pending)) {
			int index = indexOf(this.state.self());
			boolean namesThisProcess = message.processIds().size() == this.state.configuration().size()
					&& message.tokens().size() == this.state.configuration().size()
					&& message.processIds().get(index).equals(this.state.options().start().processId())
					&& this.tokenGiven != null && message.tokens().get(index).equals(forFounders(this.tokenGiven));
			boolean allResponded = this.latest.size() == this.state.configuration().size() - 1;
			if (!namesThisProcess || !allResponded) {
				this.state.network()
					.ignored(message, "it is addressed to an earlier process, or not all members have responded");
				return;
			}
			if (!this.restore.accepts(message.founding())) {
				this.state.network().ignored(message, "this replica would start the group with another state");
				return;
			}
			this.founding = this.restore.build(message.founding());
			this.pending = group;
			this.founders = message.processIds();
			this.proposed = message.versions();
		}
		this.state.send(this.coordinator, new Consent(header(group), this.state.time().wallClockNanos()));
	}

	public void on(Consent message) {
		Propose current = this.proposal;
		if (current != null && message.header().groupId().equals(current.header().groupId())) {
			this.consents.put(message.header().from(), this.state.nowNanos());
			this.state.clocks().on(message, this.proposedNanos);
			// Consents expire, because a member that has since found an existing group no
			// longer consents
			this.consents.values()
				.removeIf((nanos) -> hasElapsed(nanos, this.state.timing().viewChangeTimeoutNanos() / 2));
			if (this.consents.size() == this.state.configuration().size() - 1 && allMayBootstrap(this.responses)) {
				this.proposal = null;
				form(current.header().groupId());
			}
		}
		else {
			this.state.network().ignored(message, "this replica no longer proposes that group");
		}
	}

	public void on(Withdraw message) {
		if (message.header().groupId().equals(this.pending)) {
			this.pending = null;
			this.founding = null;
		}
		else {
			this.state.network().ignored(message, "this replica has not agreed to bootstrap that group");
		}
	}

	/**
	 * Handle a message from a member that has state in the given group. If this process
	 * consented to that group, the bootstrap has succeeded.
	 * @return whether this process has now joined the group
	 */
	public boolean joinIfPending(UUID group) {
		if (!group.equals(this.pending) || this.state.bootstrapConsent().knowsOfGroup()) {
			return false;
		}
		form(group);
		return true;
	}

	private void propose() {
		UUID group = newGroupId();
		List<UUID> processIds = new ArrayList<>();
		List<UUID> tokens = new ArrayList<>();
		for (Member member : this.state.configuration().members()) {
			HelloResponse response = this.responses.get(member.memberId());
			processIds.add((response != null) ? response.processId() : this.state.options().start().processId());
			tokens.add((response != null) ? forFounders(response.token()) : Header.NO_GROUP);
		}
		this.proposed = this.responses.values()
			.stream()
			.map(HelloResponse::newest)
			.reduce(supported(), Versions::common);
		Founding start = this.restore.propose(this.responses.values());
		this.founding = this.restore.build(start);
		Propose newProposal = new Propose(header(group), processIds, tokens, this.proposed, start);
		this.proposal = newProposal;
		this.founders = processIds;
		this.consents.clear();
		this.proposedNanos = this.state.nowNanos();
		this.sentNanos = this.state.nowNanos();
		this.state.knownMembership().broadcast(newProposal);
	}

	private UUID newGroupId() {
		UUID id = GroupAge.stamp(this.state.randomId(), this.state.time().wallClockNanos() / 1_000_000);
		return (this.state.options().backup() != null) ? GroupAge.markRestored(id) : id;
	}

	/**
	 * With discovery, hash the founders' addresses into the token that a proposal echoes
	 * to a member. The member then rejects the proposal if it has discovered different
	 * founders. Configured member lists are already compared when members connect.
	 */
	private UUID forFounders(UUID token) {
		if (this.state.options().autopilot() == null) {
			return token;
		}
		List<String> addresses = this.state.configuration().members().stream().map(Member::address).toList();
		return UUID.nameUUIDFromBytes((token + " " + addresses).getBytes(StandardCharsets.UTF_8));
	}

	private void withdraw(Propose current) {
		this.founding = null;
		this.proposal = null;
		this.state.knownMembership().broadcast(new Withdraw(current.header()));
		startHelloRound();
	}

	/**
	 * Form the group. The processes that bootstrap it are the first incarnations of its
	 * members.
	 */
	private void form(UUID group) {
		this.pending = null;
		this.formed = true;
		this.state.configuration()
			.members()
			.forEach((member) -> this.formingNanos.put(member.memberId(), this.state.nowNanos()));
		this.transitions.join(group, 0, CrashVector.of());
		Restore.FoundingState restored = this.founding;
		if (restored == null) {
			this.state.check(this.state.options().backup() == null, "a member with a backup forms no empty group");
			this.transitions.becomeNormal(0, this.state.durability()::persist);
			return;
		}
		this.restoredFrom = restored.origin();
		this.checkpoints.install(restored.checkpoint());
		if (this.state.status() != Status.STOPPED) {
			// Store the group ID and the restored state in one atomic write, so that a
			// crash cannot leave a member of the group with an empty state
			this.transitions.becomeNormal(0, () -> this.state.durability().install(restored.checkpoint(), List.of()));
		}
	}

	/**
	 * Return whether this member and those that sent the given responses are allowed to
	 * bootstrap and have found no existing group.
	 */
	private boolean allMayBootstrap(Map<Integer, HelloResponse> memberResponses) {
		return this.state.bootstrapConsent().hasListened() && this.state.bootstrapConsent().isAllowed()
				&& memberResponses.values()
					.stream()
					.allMatch((response) -> response.status() != BootstrapStatus.FORMED && response.mayBootstrap());
	}

	private BootstrapStatus bootstrapStatus() {
		if (this.state.status() != Status.RECOVERING) {
			return BootstrapStatus.FORMED;
		}
		return (this.pending != null) ? BootstrapStatus.PENDING : BootstrapStatus.BLANK;
	}

	private UUID groupOrPending() {
		UUID current = this.pending;
		if (this.state.status() != Status.RECOVERING) {
			return this.state.groupId();
		}
		return (current != null) ? current : Header.NO_GROUP;
	}

	private Header header(UUID group) {
		return new Header(group, this.state.epoch(), 0, this.state.self(), this.state.incarnation());
	}

	private int indexOf(int memberId) {
		int[] ids = this.state.configuration().members().stream().mapToInt(Member::memberId).toArray();
		return Arrays.binarySearch(ids, memberId);
	}

}
