package dev.viewstamped.internal.protocol.discovery;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.Condition.Discovering;
import dev.viewstamped.internal.protocol.replica.port.Condition.Discovering.Reason;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import org.jspecify.annotations.Nullable;

/**
 * Decides from rounds of probes whether an instance waits, forms the first group, joins a
 * group or yields to one. Not in the paper. It never changes the members of a group, and
 * a replica with state acts only on what another replica has said, never on silence or a
 * missing address.
 * <p>
 * There is one for each process. It is deterministic, and thread-safe because probes are
 * sent and answered off the loop. Where a method takes a report, {@code null} stands for
 * a process that runs no replica.
 */
public final class Discoverer {

	/** How long the protocol gets to resolve a situation before discovery does. */
	static final long PATIENCE_NANOS = 5_000_000_000L;

	private static final int MAX_CALLERS = 32;

	private final FirstGroup firstGroup;

	private final UUID processId;

	private final Debounce<UUID> patience = new Debounce<>(PATIENCE_NANOS);

	private final Set<String> callers = new TreeSet<>();

	/** The replicas that the groups of the latest round have named. */
	private List<String> named = List.of();

	/** The replicas of the group in which this process last had state. */
	private List<String> formerPeers = List.of();

	/**
	 * The decision that is being carried out, or {@code null} while the instance waits.
	 */
	private @Nullable Decision attempt;

	private @Nullable StoredMember moved;

	private boolean hadState;

	private boolean refuses;

	/**
	 * Create an instance.
	 * @param members the maximum number of founders
	 * @param minInstances how many instances must take part in forming a group
	 */
	public Discoverer(int members, int minInstances, UUID processId) {
		this.processId = processId;
		this.firstGroup = new FirstGroup(members, minInstances);
	}

	/**
	 * Record that this process or its disk has had state, so that it never forms a new
	 * group.
	 */
	public synchronized void onState() {
		this.hadState = true;
		this.refuses = true;
	}

	/**
	 * Record that the disk has the state of a member with another address. Joining gives
	 * up that state, so the instance waits until that group has a quorum without it.
	 */
	public synchronized void onMoved(UUID groupId, String formerAddress) {
		this.moved = new StoredMember(groupId, formerAddress);
	}

	/**
	 * Record that the replica has left its group by itself, and waits for a decision.
	 */
	public synchronized void onLeft() {
		this.attempt = null;
	}

	/**
	 * Record a probe by a replica with state. It is probed in return, so two groups find
	 * each other even if only one is in the other's answer.
	 */
	public synchronized void onProbedBy(String address) {
		if (this.callers.size() < MAX_CALLERS) {
			this.callers.add(address);
		}
	}

	/**
	 * Return this instance's answer to a probe.
	 */
	public synchronized ProbeResult answer(String ownAddress, @Nullable ReplicaReport report) {
		GroupSummary group = summary(report);
		return (group != null) ? new ProbeResult.InGroup(ownAddress, group) : new ProbeResult.NoGroup(ownAddress,
				this.processId, report != null, this.moved != null, this.refuses, this.firstGroup.plan());
	}

	/**
	 * Start a round, and return the addresses to probe. A replica with a quorum leaves
	 * out its own group, so a group normally sends no probes.
	 */
	public synchronized Set<String> targets(List<String> answer, @Nullable ReplicaReport report) {
		Set<String> targets = new TreeSet<>(answer);
		targets.addAll(this.callers);
		targets.addAll(this.named);
		this.callers.clear();
		GroupSummary own = summary(report);
		if (own != null) {
			this.formerPeers = own.addresses();
		}
		if (own != null && own.hasQuorum()) {
			this.formerPeers.forEach(targets::remove);
		}
		else {
			targets.addAll(this.formerPeers);
		}
		return targets;
	}

	/**
	 * Finish a round.
	 * @param mayBootstrap whether the settings and any external record allow a new group
	 * @return the decision, or {@code null} to carry on
	 */
	public synchronized @Nullable Decision decide(Round round, @Nullable ReplicaReport report, boolean mayBootstrap,
			long nowNanos) {
		this.named = round.groups().values().stream().flatMap((group) -> group.addresses().stream()).toList();
		this.refuses = this.hadState || !mayBootstrap;
		GroupSummary own = summary(report);
		Decision decision = (report != null && own != null) ? withState(round, own, report.memberId(), nowNanos)
				: withoutState(round, report, nowNanos);
		if (decision != null) {
			this.attempt = (decision instanceof Decision.Wait) ? null : decision;
			this.patience.reset();
		}
		return decision;
	}

	private @Nullable Decision withState(Round round, GroupSummary local, int memberId, long nowNanos) {
		onState();
		this.moved = null;
		this.firstGroup.reset();
		if (local.stopped()) {
			return null;
		}
		GroupSummary own = local.orBetter(round.groups().getOrDefault(local.id(), local));
		for (GroupSummary other : round.groups().values()) {
			Condition.Yielded.Reason reason = own.yieldsTo(other);
			if (reason != null) {
				// After a brief loss of the quorum, both groups could yield
				return (own.hasQuorum() || this.patience.hasLasted(other.id(), nowNanos))
						? new Decision.Yield(
								new Condition.Yielded(own.id(), other.id(), round.addressesOf(other.id()), reason))
						: null;
			}
		}
		boolean replaced = !local.hasQuorum() && own.epoch() >= local.epoch() && own.checked() && own.hasQuorum()
				&& own.replicas().stream().noneMatch((replica) -> replica.memberId() == memberId);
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
			.filter((group) -> !group.stopped())
			.reduce((one, other) -> (one.yieldsTo(other) != null) ? other : one)
			.orElse(null);
		Decision wanted = wanted(round, found, nowNanos);
		if (report == null && this.attempt == null) {
			return wanted;
		}
		// A group connects to the replicas that it lists
		boolean promising = (report != null && found != null)
				? found.replicas().contains(new Member(report.memberId(), round.ownAddress()))
				: wanted.equals(this.attempt);
		if (promising) {
			this.patience.reset();
			return null;
		}
		return this.patience.hasLasted(Header.NO_GROUP, nowNanos) ? wanted : null;
	}

	private Decision wanted(Round round, @Nullable GroupSummary found, long nowNanos) {
		StoredMember stored = this.moved;
		if (stored != null && (found == null || !found.hasQuorum() || !stored.isContinuedBy(found))) {
			return new Decision.Wait(new Discovering(false, Reason.MOVED, List.of(stored.address())));
		}
		if (found == null || round.ownAddress().isEmpty()) {
			return this.firstGroup.decide(round, this.refuses, nowNanos);
		}
		this.firstGroup.reset();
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

	private record StoredMember(UUID groupId, String address) {

		boolean isContinuedBy(GroupSummary group) {
			return group.id().equals(this.groupId) || group.predecessors().contains(this.groupId);
		}

	}

}
