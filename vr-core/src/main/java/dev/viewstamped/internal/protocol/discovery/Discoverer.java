package dev.viewstamped.internal.protocol.discovery;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.discovery.ProbeResult.Unknown.Cause;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.port.AutopilotOptions;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.Condition.Discovering;
import dev.viewstamped.internal.protocol.replica.port.Condition.Discovering.Reason;
import dev.viewstamped.internal.protocol.replica.port.PolicySettings;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import org.jspecify.annotations.Nullable;

/**
 * Decides from rounds of probes whether an instance waits, forms a group, joins a group
 * or yields to one. Not in the paper. It never changes the members of a group, and a
 * replica discards its state only because of another replica's answer, never because of
 * silence or a missing address.
 * <p>
 * Each process has one discoverer. It is deterministic, and thread-safe because probes
 * are sent and answered off the loop. Where a method takes a report, {@code null} stands
 * for a process that runs no replica.
 */
public final class Discoverer {

	/** How long discovery leaves a problem to the replication protocol before acting. */
	static final long PATIENCE_NANOS = 5_000_000_000L;

	/** The interval between lookups at a process without state. */
	public static final Duration SEARCH_INTERVAL = Duration.ofMillis(500);

	/** The lookup interval once a replica has state and only watches for other groups. */
	private static final Duration WATCH_INTERVAL = Duration.ofSeconds(2);

	private static final Duration MIN_PROBE_TIMEOUT = Duration.ofSeconds(2);

	private static final int MAX_DOUBLINGS = 4;

	private static final int MAX_CALLERS = 32;

	private final PolicySettings options;

	private final AutopilotOptions autopilot;

	private final KnownReplicas known;

	private final Rivals rivals = new Rivals();

	private final FirstGroup firstGroup;

	private final UUID processId;

	private final Debounce<Object> patience = new Debounce<>(PATIENCE_NANOS);

	private final Debounce<List<Member>> stall = new Debounce<>(PATIENCE_NANOS);

	private final Set<String> callers = new TreeSet<>();

	/**
	 * The replica addresses that other instances reported in the latest discovery round.
	 * The next round probes them, even if DNS omits them.
	 */
	private List<String> named = List.of();

	/**
	 * The replicas that must consent before this process can automatically force a
	 * recovery from a lost majority.
	 */
	private List<Member> voters = List.of();

	private Findings findings = new Findings(Set.of(), List.of(), List.of());

	/** The log position of the state kept from an earlier incarnation, if any. */
	private @Nullable Viewstamp retained;

	/**
	 * The decision that is being carried out, or {@code null} while the instance waits.
	 */
	private @Nullable Decision attempt;

	private @Nullable StoredMember moved;

	private boolean hadState;

	private boolean refuses;

	/** Whether the replica runs only so that its damaged disk can be salvaged. */
	private boolean damaged;

	private boolean stopping;

	/** Whether the latest discovery round began after the application's shutdown did. */
	private boolean roundFollowsStop;

	/**
	 * Whether a DNS lookup has succeeded or this process has had state. Until then, the
	 * process joins no group, because it cannot tell whether a group that contacts it
	 * belongs to its own deployment.
	 */
	private boolean knowsInstallation;

	/**
	 * The addresses in DNS that are or were those of this group's replicas. If such an
	 * address does not answer, it is not mistaken for a starting instance.
	 */
	private final Set<String> used = new TreeSet<>();

	private String installation = "";

	/** How many rounds had a probe time out while no group was found. */
	private int slowRounds;

	public Discoverer(PolicySettings options, AutopilotOptions autopilot, UUID processId) {
		this.options = options;
		this.processId = processId;
		this.autopilot = autopilot;
		this.known = new KnownReplicas(autopilot.drainTimeoutNanos());
		this.firstGroup = new FirstGroup(options, autopilot.voters());
	}

	/**
	 * Return whether this process automatically continues in a new group if a majority
	 * loses its state. If so, it keeps its old state in memory while it joins another
	 * group, and only suspends its replica when it yields to another group.
	 */
	public boolean continues() {
		return this.options.continues();
	}

	/**
	 * Record the log position of the state kept from an earlier incarnation, if any.
	 */
	public synchronized void onRetained(@Nullable Viewstamp position) {
		this.retained = position;
	}

	/**
	 * Record the last report of a replica that is ending. It may have heard of stops
	 * since the latest round, and no other instance may be left to report them.
	 */
	public synchronized void onEnding(ReplicaReport report, long nowNanos) {
		GroupSummary own = summary(report);
		if (own != null) {
			this.known.onStops(own, nowNanos);
		}
	}

	/**
	 * Record that the process is starting a group from the state that it has retained.
	 */
	public synchronized void onContinuing() {
		this.attempt = new Decision.Continue();
	}

	/**
	 * Forget the known group, because an operator has discarded this replica's state.
	 */
	public synchronized void onRepaired() {
		this.known.forget();
	}

	/**
	 * Record the replicas that must consent before this process can automatically force a
	 * recovery from a lost majority.
	 */
	public synchronized void onVoters(List<Member> replicas) {
		this.voters = replicas;
	}

	public synchronized Findings findings() {
		return this.findings;
	}

	/**
	 * Return the group whose state is lost, if this process is forming an empty one in
	 * its place.
	 */
	public synchronized @Nullable UUID lostGroup() {
		return (this.attempt instanceof Decision.Form) ? this.known.groupId() : null;
	}

	/**
	 * Record that this process or its disk has had state. It then refuses to form an
	 * empty group, unless it is configured to continue after a loss of state.
	 */
	public synchronized void onState() {
		this.hadState = true;
		this.refuses = !this.options.continues();
	}

	/**
	 * Record that the disk holds the state of a member whose address differs from this
	 * process's. Joining discards that state, so the instance first waits until the
	 * member's group has a quorum without it.
	 */
	public synchronized void onMoved(UUID groupId, String formerAddress) {
		this.moved = new StoredMember(groupId, formerAddress);
	}

	/**
	 * Record that the process has no replica and no attempt to form or join a group in
	 * progress, so that the next discovery round decides what it does.
	 */
	public synchronized void onLeft() {
		this.attempt = null;
	}

	/**
	 * Record that the disk is damaged. Discovery then does not end the replica until it
	 * finds a group with a quorum, so that an operator can still force a recovery from
	 * the readable part of the disk.
	 */
	public synchronized void onDamagedDisk() {
		this.damaged = true;
	}

	public synchronized void onStopping() {
		this.stopping = true;
	}

	/**
	 * Record the fully qualified DNS name that identifies this installation. It is kept
	 * while lookups fail, and no longer changes once this process has had state.
	 * @param name the name, or an empty string if it is not known
	 */
	public synchronized void onResolved(String name) {
		if (!name.isEmpty() && (this.installation.isEmpty() || !this.hadState)) {
			this.installation = name;
		}
	}

	/**
	 * Return the DNS name that identifies this deployment, or an empty string if unknown.
	 */
	public synchronized String installation() {
		return this.installation;
	}

	public synchronized Probe probe(String ownAddress, @Nullable ReplicaReport report) {
		return new Probe((summary(report) != null) ? ownAddress : "", this.installation);
	}

	/**
	 * Return how long to wait for an answer once an address has accepted the connection.
	 * The timeout doubles after each round that had a slow probe and found no group.
	 */
	public synchronized Duration probeTimeout() {
		return MIN_PROBE_TIMEOUT.multipliedBy(1L << this.slowRounds);
	}

	public synchronized Duration interval(@Nullable ReplicaReport report) {
		return (summary(report) != null && !this.stopping) ? WATCH_INTERVAL : SEARCH_INTERVAL;
	}

	/**
	 * Return whether a new instance may be starting that could replace this stopping one.
	 * A new address that does not answer counts, because its port may not be open yet.
	 * Also {@code true} if the DNS lookup failed or began before the shutdown.
	 */
	public synchronized boolean mayHaveStartingInstance(Round round) {
		return !this.roundFollowsStop || round.lookupProblem() != null || round.answer()
			.stream()
			.anyMatch((address) -> round.results().get(address) instanceof ProbeResult.NoGroup
					|| (round.results().get(address) instanceof ProbeResult.Unknown && !this.used.contains(address)));
	}

	/**
	 * Return this instance's answer to a probe. A caller with state is probed in return,
	 * so two groups find each other even if DNS lists only one of them.
	 */
	public synchronized ProbeResult answer(Probe probe, String ownAddress, @Nullable ReplicaReport report) {
		if (Probe.differ(this.installation, probe.installation())) {
			return new ProbeResult.OtherInstallation(this.installation);
		}
		if (!probe.caller().isEmpty() && this.callers.size() < MAX_CALLERS) {
			this.callers.add(probe.caller());
		}
		GroupSummary group = summary(report);
		return (report != null && group != null) ? new ProbeResult.InGroup(ownAddress, report.memberId(), group)
				: new ProbeResult.NoGroup(ownAddress, this.processId, report != null,
						report != null && report.condition() instanceof Condition.Fetching, this.moved != null,
						this.refuses, this.firstGroup.plan(), this.autopilot.location(), this.retained);
	}

	/**
	 * Start a discovery round, and return the addresses to probe. A replica with a quorum
	 * skips the replicas of its own group, so a healthy group sends no probes.
	 */
	public synchronized Set<String> targets(List<String> answer, @Nullable ReplicaReport report) {
		Set<String> targets = new TreeSet<>(answer);
		targets.addAll(this.callers);
		targets.addAll(this.named);
		targets.addAll(this.rivals.addresses());
		this.callers.clear();
		this.roundFollowsStop = this.stopping;
		GroupSummary own = summary(report);
		if (this.attempt instanceof Decision.Form form && own == null) {
			form.founders().members().forEach((founder) -> targets.add(founder.address()));
		}
		if (own != null) {
			this.known.onOwn(own, this.voters);
			this.used.addAll(own.addresses());
			this.used.retainAll(answer);
		}
		if (own != null && own.hasQuorum()) {
			own.addresses().forEach(targets::remove);
		}
		else {
			targets.addAll(this.known.addresses());
		}
		return targets;
	}

	/**
	 * Finish a round.
	 * @param mayBootstrap whether the settings and the platform (such as a Kubernetes
	 * ConfigMap) allow forming a new group if none was found
	 * @return the decision, or {@code null} to carry on
	 */
	public synchronized @Nullable Decision decide(Round round, @Nullable ReplicaReport report, boolean mayBootstrap,
			long nowNanos) {
		this.named = round.groups().values().stream().flatMap((group) -> group.addresses().stream()).toList();
		this.knowsInstallation |= this.hadState || round.lookupProblem() == null;
		boolean running = round.groups().values().stream().anyMatch((group) -> !group.stopped());
		this.refuses = (this.hadState && !this.options.continues()) || (!mayBootstrap && !running);
		boolean slow = round.results().keySet().stream().anyMatch((it) -> round.hasFailed(it, Cause.SLOW));
		GroupSummary own = summary(report);
		this.slowRounds = (running || own != null) ? 0 : Math.min(this.slowRounds + (slow ? 1 : 0), MAX_DOUBLINGS);
		if (!round.groups().isEmpty()) {
			this.firstGroup.onGroup();
		}
		remember(round, own, nowNanos);
		Decision decision = (report != null && own != null) ? withState(round, own, report, nowNanos)
				: withoutState(round, report, nowNanos);
		if (decision != null) {
			this.attempt = (decision instanceof Decision.Wait) ? null : decision;
			this.damaged &= decision instanceof Decision.Wait;
			this.patience.reset();
		}
		return decision;
	}

	private void remember(Round round, @Nullable GroupSummary own, long nowNanos) {
		List<GroupSummary> summaries = Stream
			.concat(Stream.ofNullable(own), round.replicas().map(ProbeResult.InGroup::group))
			.toList();
		if (own != null) {
			this.known.onOwn(own, this.voters);
			this.rivals.onRound(round, own.id());
		}
		else if (this.knowsInstallation) {
			summaries.forEach(this.known::onSummary);
		}
		this.known.onLifecycles(round, summaries, nowNanos);
		this.known.onAnswers(round, summaries.stream().anyMatch(GroupSummary::hasQuorum));
		List<Member> ahead = round.replicas()
			.filter((it) -> own != null && it.group().id().equals(own.id()) && !it.group().stopped()
					&& it.group().logPosition().compareTo(own.logPosition()) > 0
					&& !own.addresses().contains(it.address()))
			.map((it) -> new Member(it.memberId(), it.address()))
			.toList();
		List<Member> gone = (own != null && this.options.continues() && hasStalled(round, own))
				? this.known.vanished(round, nowNanos) : List.of();
		// Report replicas as gone only after several rounds agree. Probes are not
		// simultaneous, so one round can miss state that moves from one instance to
		// another
		Set<Integer> vanished = this.stall.hasLasted(gone, nowNanos)
				? gone.stream().map(Member::memberId).collect(Collectors.toSet()) : Set.of();
		this.findings = new Findings(vanished, this.known.remaining(round, nowNanos), ahead);
	}

	/**
	 * Return whether this replica's group is stuck, so that this replica may force a
	 * recovery. That requires that the group has no quorum, no replica is fetching state,
	 * and every discovered instance has answered or refused the connection. It also
	 * requires that no replica has a more recent log, whose entries could be lost.
	 */
	private boolean hasStalled(Round round, GroupSummary own) {
		boolean answered = round.lookupProblem() == null && round.answer()
			.stream()
			.allMatch((address) -> round.hasFailed(address, Cause.REFUSED)
					|| !(round.result(address) instanceof ProbeResult.Unknown
							|| round.result(address) instanceof ProbeResult.Unmarked));
		boolean fetching = round.results()
			.values()
			.stream()
			.anyMatch((it) -> it instanceof ProbeResult.NoGroup other && other.fetching());
		return answered && !fetching && !own.hasQuorum() && round.replicas()
			.noneMatch((other) -> other.group().succeeds(own.id()) || (other.group().id().equals(own.id())
					&& (other.group().hasQuorum() || other.group().logPosition().compareTo(own.logPosition()) > 0)));
	}

	private @Nullable Decision withState(Round round, GroupSummary local, ReplicaReport report, long nowNanos) {
		onState();
		this.moved = null;
		this.damaged = false;
		this.attempt = null;
		this.firstGroup.onGroup();
		for (GroupSummary other : round.groups().values()) {
			if (this.options.continues() && other.hasQuorum()
					&& other.ancestry().hasInherited(local.id(), local.logPosition())) {
				// A forced recovery has replaced this replica's group and kept all of
				// this replica's log, so joining the new group loses nothing
				return join(round, other);
			}
		}
		if (local.stopped()) {
			return (this.options.continues() && report.condition() instanceof Condition.Yielded it)
					? this.rivals.afterYield(round, it, nowNanos) : null;
		}
		GroupSummary own = local.orBetter(round.groups().getOrDefault(local.id(), local));
		for (GroupSummary other : round.groups().values()) {
			Condition.Yielded.Reason reason = own.yieldsTo(other);
			if (reason != null) {
				// Yield at once if this group has a quorum. Otherwise wait first: if both
				// groups briefly lack a quorum, each could yield to the other
				return (own.hasQuorum() || this.patience.hasLasted(other.id(), nowNanos))
						? new Decision.Yield(
								new Condition.Yielded(own.id(), other.id(), round.addressesOf(other.id()), reason))
						: null;
			}
		}
		boolean replaced = !local.hasQuorum() && own.epoch() >= local.epoch() && own.checked() && own.hasQuorum()
				&& own.replicas().stream().noneMatch((replica) -> replica.memberId() == report.memberId());
		if (replaced) {
			return this.patience.hasLasted(own.id(), nowNanos) ? join(round, own) : null;
		}
		this.patience.reset();
		return null;
	}

	private @Nullable Decision withoutState(Round round, @Nullable ReplicaReport report, long nowNanos) {
		GroupSummary found = round.groups()
			.values()
			.stream()
			.filter((group) -> !group.stopped() && this.knowsInstallation)
			.reduce((one, other) -> (one.yieldsTo(other) != null) ? other : one)
			.orElse(null);
		if (report != null && this.damaged && (found == null || !found.hasQuorum())) {
			return null;
		}
		if (report != null && found == null && this.attempt instanceof Decision.Form form) {
			return asFounder(round, form, report, nowNanos);
		}
		if (found == null && this.attempt instanceof Decision.Continue) {
			return null;
		}
		Decision wanted = wanted(round, found, nowNanos);
		if (report == null && this.attempt == null) {
			return wanted;
		}
		// Let the current attempt continue if it can still succeed: either the group that
		// was found lists this replica and will connect to it, or the decision is
		// unchanged
		boolean promising = (report != null && found != null)
				? found.replicas().contains(new Member(report.memberId(), round.ownAddress()))
				: wanted.equals(this.attempt);
		if (promising) {
			this.patience.reset();
			return null;
		}
		return this.patience.hasLasted(Header.NO_GROUP, nowNanos) ? wanted : null;
	}

	/**
	 * Decide whether this founder abandons the bootstrap. It does so if another founder
	 * has evidently given up, but not if one is merely silent. Once this founder has
	 * accepted the proposal of member 0, only member 0 giving up counts, because that
	 * member could otherwise still form the group.
	 */
	private @Nullable Decision asFounder(Round round, Decision.Form form, ReplicaReport report, long nowNanos) {
		boolean consented = form.memberId() > 0 && report.condition() instanceof Condition.Recovering it
				&& it.phase() == Condition.Recovering.Phase.FORMING;
		// Also restart discovery if this replica itself refuses to bootstrap. It refuses
		// once any replica has reported a later epoch, which implies an earlier group
		boolean refusing = this.options.continues() && report.condition() instanceof Condition.BootstrapRefused it
				&& it.refusing().contains(form.memberId());
		List<String> gone = refusing ? List.of(round.ownAddress())
				: form.founders()
					.members()
					.stream()
					.limit(consented ? 1 : Long.MAX_VALUE)
					.map(Member::address)
					.filter((address) -> !address.equals(round.ownAddress()) && hasGivenUp(round, address))
					.toList();
		if (gone.isEmpty()) {
			this.patience.reset();
			return null;
		}
		if (!this.patience.hasLasted(consented, nowNanos)) {
			return null;
		}
		this.firstGroup.reset();
		return new Decision.Wait(new Discovering(false, Reason.UNSETTLED, gone));
	}

	private boolean hasGivenUp(Round round, String founder) {
		ProbeResult result = round.result(founder);
		if (result instanceof ProbeResult.Unknown) {
			return round.hasDropped(founder);
		}
		return !(result instanceof ProbeResult.NoGroup it && it.plan() != null
				&& it.plan().equals(this.firstGroup.plan()));
	}

	private Decision wanted(Round round, @Nullable GroupSummary found, long nowNanos) {
		StoredMember stored = this.moved;
		if (stored != null && (found == null || !found.hasQuorum() || !stored.isContinuedBy(found))) {
			return new Decision.Wait(new Discovering(false, Reason.MOVED, List.of(stored.address())));
		}
		if (found == null || round.ownAddress().isEmpty()) {
			return this.firstGroup.decide(round, this.refuses, this.known.groupId() != null, this.findings.awaited(),
					this.installation, nowNanos);
		}
		return join(round, found);
	}

	private static Decision join(Round round, GroupSummary group) {
		return new Decision.Join(group.id(),
				round.addressesOf(group.id())
					.stream()
					.filter((address) -> !address.equals(round.ownAddress()))
					.toList());
	}

	private static @Nullable GroupSummary summary(@Nullable ReplicaReport report) {
		return (report != null) ? GroupSummary.of(report) : null;
	}

	/**
	 * What the latest discovery round has found out about the other replicas of the last
	 * group that this process knew.
	 *
	 * @param vanished the IDs of the replicas whose state is gone, so that a forced
	 * recovery need not wait for them
	 * @param awaited the replicas that may still serve or hold state
	 * @param ahead the replicas that have a more recent log than the local replica, but
	 * are missing from its membership, so that a forced recovery would overlook them
	 */
	public record Findings(Set<Integer> vanished, List<Member> awaited, List<Member> ahead) {
	}

	private record StoredMember(UUID groupId, String address) {

		boolean isContinuedBy(GroupSummary group) {
			return group.id().equals(this.groupId) || group.succeeds(this.groupId);
		}

	}

}
