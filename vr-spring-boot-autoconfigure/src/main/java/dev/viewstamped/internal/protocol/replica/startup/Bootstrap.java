package dev.viewstamped.internal.protocol.replica.startup;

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
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.core.Transitions;
import dev.viewstamped.internal.protocol.replica.port.Status;
import org.jspecify.annotations.Nullable;

/**
 * Bootstrap protocol by which members without state agree to form a new, empty group. The
 * paper leaves it out. A process without state cannot tell by itself whether the group is
 * new or has lost a member's state. So a new group is formed only when every member,
 * freshly asked by every other one, has no state and consents: the member with the lowest
 * id proposes, and a consent is bound to the very processes that were asked. A member
 * whose disk shows that it has had a state never consents.
 * <p>
 * All members of the first configuration may have lost their state while those that the
 * group has taken in since go on, and dial them. So everyone listens for a while first,
 * and whoever was dialled by a stranger gives it time to tell where the group is.
 */
public final class Bootstrap {

	private final ReplicaState state;

	private final Transitions transitions;

	private final int coordinator;

	/** Marks the answers to the latest question. */
	private UUID nonce;

	private final Map<Integer, HelloResponse> answers = new HashMap<>();

	/** The latest answer of each member to any question of this process. */
	private final Map<Integer, HelloResponse> latest = new HashMap<>();

	/** The coordinator's latest question. */
	private @Nullable UUID questionAnswered;

	/** The token of the answer to it. */
	private @Nullable UUID tokenGiven;

	/** The group that this process has consented to. */
	private @Nullable UUID pending;

	/** The proposal of this process, if it is the coordinator. */
	private @Nullable Propose proposal;

	/** When each member has consented last. */
	private final Map<Integer, Long> consents = new HashMap<>();

	private long askedNanos;

	private long sentNanos;

	private long proposedNanos;

	private boolean formed;

	/** The versions of the proposal that this process made or consented to last. */
	private Versions proposed = Versions.FIRST;

	public Bootstrap(ReplicaState state, Transitions transitions) {
		this.state = state;
		this.transitions = transitions;
		this.coordinator = state.configuration().members().get(0).memberId();
		this.nonce = state.randomId();
		this.askedNanos = state.nowNanos() - state.timing().viewChangeTimeoutNanos();
	}

	/**
	 * Whether this process took part in forming the group.
	 */
	public boolean hasFormed() {
		return this.formed;
	}

	/**
	 * Return the newest versions that all founders support.
	 * @return the versions; {@link Versions#FIRST} if this process is not a founder
	 */
	public Versions foundingVersions() {
		return this.formed ? this.proposed : Versions.FIRST;
	}

	private Versions supported() {
		return this.state.options().upgrades().build().newest();
	}

	/**
	 * Whether this process must take no other way into a group: it has consented to one,
	 * or has proposed one.
	 */
	public boolean isBound() {
		return this.pending != null || this.proposal != null;
	}

	/**
	 * What each member said last, by member id.
	 */
	public Map<Integer, HelloResponse> latestAnswers() {
		return this.latest;
	}

	public void tick() {
		this.state.formation().tick();
		if (this.state.configuration().size() == 1) {
			if (allMayForm(this.answers)) {
				this.proposed = supported();
				form(this.state.randomId());
			}
			return;
		}
		Propose current = this.proposal;
		if (current == null) {
			tickQuestion();
		}
		else if (hasPassed(this.proposedNanos, this.state.timing().viewChangeTimeoutNanos())) {
			withdraw(current);
		}
		else if (hasPassed(this.sentNanos, this.state.timing().heartbeatIntervalNanos())) {
			this.sentNanos = this.state.nowNanos();
			this.state.participants().broadcast(current);
		}
	}

	private void tickQuestion() {
		if (hasPassed(this.askedNanos, this.state.timing().viewChangeTimeoutNanos())) {
			ask();
		}
		else if (this.answers.size() == this.state.configuration().size() - 1) {
			considerProposal();
		}
		else if (hasPassed(this.sentNanos, 2 * this.state.timing().heartbeatIntervalNanos())) {
			sendHello();
		}
	}

	private boolean hasPassed(long sinceNanos, long durationNanos) {
		return this.state.nowNanos() - sinceNanos >= durationNanos;
	}

	private void ask() {
		this.askedNanos = this.state.nowNanos();
		this.nonce = this.state.randomId();
		this.answers.clear();
		sendHello();
	}

	private void sendHello() {
		this.sentNanos = this.state.nowNanos();
		for (Member member : this.state.configuration().members()) {
			int memberId = member.memberId();
			if (memberId != this.state.self() && !this.answers.containsKey(memberId)) {
				this.state.send(memberId, new Hello(this.state.header(), this.state.options().boot(), this.nonce));
			}
		}
	}

	public void on(Hello message) {
		int from = message.header().from();
		this.state.send(from,
				new HelloResponse(header(groupOrPending()), message.nonce(), this.state.options().boot(),
						(from == this.coordinator) ? token(message.nonce()) : this.state.randomId(), standing(),
						this.state.formation().isAllowed(), supported()));
	}

	/**
	 * One token for a question that is repeated: on a slow network the coordinator
	 * repeats it before the first answer has reached it.
	 */
	private UUID token(UUID question) {
		UUID token = this.tokenGiven;
		if (token == null || !question.equals(this.questionAnswered)) {
			token = this.state.randomId();
			this.questionAnswered = question;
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
		this.answers.put(from, message);
		this.latest.put(from, message);
		Propose current = this.proposal;
		if (current != null && message.standing() == BootstrapStatus.FORMED) {
			withdraw(current);
		}
		else if (current == null) {
			considerProposal();
		}
	}

	private void considerProposal() {
		if (this.state.self() == this.coordinator && standing() == BootstrapStatus.BLANK && allMayForm(this.answers)
				&& this.answers.size() == this.state.configuration().size() - 1) {
			propose();
		}
	}

	public void on(Propose message) {
		UUID group = message.header().groupId();
		if (message.header().from() != this.coordinator || !allMayForm(this.latest)) {
			this.state.network().ignored(message, "this replica is not bootstrapping a group with this sender");
			return;
		}
		if (!group.equals(this.pending)) {
			int index = indexOf(this.state.self());
			boolean meant = message.boots().size() == this.state.configuration().size()
					&& message.tokens().size() == this.state.configuration().size()
					&& message.boots().get(index).equals(this.state.options().boot())
					&& message.tokens().get(index).equals(this.tokenGiven);
			boolean askedAll = this.latest.size() == this.state.configuration().size() - 1;
			if (!meant || !askedAll) {
				this.state.network()
					.ignored(message, "it is addressed to an earlier process, or not all members have responded");
				return;
			}
			this.pending = group;
			this.proposed = message.versions();
		}
		this.state.send(this.coordinator, new Consent(header(group), this.state.time().wallClockNanos()));
	}

	public void on(Consent message) {
		Propose current = this.proposal;
		if (current != null && message.header().groupId().equals(current.header().groupId())) {
			this.consents.put(message.header().from(), this.state.nowNanos());
			this.state.clocks().on(message, this.proposedNanos);
			// One that has found the group since consents no more
			this.consents.values()
				.removeIf((nanos) -> hasPassed(nanos, this.state.timing().viewChangeTimeoutNanos() / 2));
			if (this.consents.size() == this.state.configuration().size() - 1 && allMayForm(this.answers)) {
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
		}
		else {
			this.state.network().ignored(message, "this replica has not agreed to bootstrap that group");
		}
	}

	/**
	 * A member that has state was heard in the group that this process consented to: the
	 * group was formed.
	 * @return whether this process is now in it
	 */
	public boolean joinIfPending(UUID group) {
		if (!group.equals(this.pending) || this.state.formation().knowsOfGroup()) {
			return false;
		}
		form(group);
		return true;
	}

	private void propose() {
		UUID group = this.state.randomId();
		List<UUID> boots = new ArrayList<>();
		List<UUID> tokens = new ArrayList<>();
		for (Member member : this.state.configuration().members()) {
			HelloResponse answer = this.answers.get(member.memberId());
			boots.add((answer != null) ? answer.boot() : this.state.options().boot());
			tokens.add((answer != null) ? answer.token() : Header.NO_GROUP);
		}
		this.proposed = this.answers.values().stream().map(HelloResponse::newest).reduce(supported(), Versions::common);
		Propose made = new Propose(header(group), boots, tokens, this.proposed);
		this.proposal = made;
		this.consents.clear();
		this.proposedNanos = this.state.nowNanos();
		this.sentNanos = this.state.nowNanos();
		this.state.participants().broadcast(made);
	}

	private void withdraw(Propose current) {
		this.proposal = null;
		this.state.participants().broadcast(new Withdraw(current.header()));
		ask();
	}

	/** The processes that form a group are the first lives of its members. */
	private void form(UUID group) {
		this.pending = null;
		this.formed = true;
		this.transitions.join(group, 0, CrashVector.of(new long[this.state.configuration().maxMemberId() + 1]));
		this.transitions.becomeNormal(0, this.state.durability()::promise);
	}

	/**
	 * Whether this member and those others take part in forming a group, as far as they
	 * have said, and have found no other one.
	 */
	private boolean allMayForm(Map<Integer, HelloResponse> of) {
		return this.state.formation().hasListened() && this.state.formation().isAllowed()
				&& of.values()
					.stream()
					.allMatch((answer) -> answer.standing() != BootstrapStatus.FORMED && answer.mayForm());
	}

	private BootstrapStatus standing() {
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
