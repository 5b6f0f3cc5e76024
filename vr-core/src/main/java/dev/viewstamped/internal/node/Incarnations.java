package dev.viewstamped.internal.node;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.client.Joiner;
import dev.viewstamped.internal.protocol.discovery.Action;
import dev.viewstamped.internal.protocol.handshake.Identity;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.StateCheck;
import dev.viewstamped.internal.protocol.replica.ForcedRecoveryControl.Retained;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.StartOptions;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome;
import dev.viewstamped.internal.protocol.replica.report.Successor;
import org.jspecify.annotations.Nullable;

/**
 * Starts and ends the replicas of a {@link Node}, one after the other, and gives each its
 * member ID, its storage and its peers. The node decides when.
 */
final class Incarnations {

	private final NodeHost host;

	private final NodeStorage storage;

	private final Time time;

	private final RandomGenerator random;

	private ReplicaOptions options;

	private int memberId;

	/** The group that the host names in handshakes. */
	private Identity.Group group = Identity.Group.NONE;

	private Lifecycle lifecycle = Lifecycle.STARTING;

	private StateCheck stateCheck = StateCheck.PASSED;

	/** The replica from before its start until its end, during which a disk can fail. */
	private @Nullable Replica current;

	Incarnations(ReplicaOptions options, int memberId, NodeStorage storage, NodeHost host, Time time,
			RandomGenerator random) {
		this.options = options;
		this.memberId = memberId;
		this.storage = storage;
		this.host = host;
		this.time = time;
		this.random = random;
	}

	ReplicaOptions options() {
		return this.options;
	}

	int memberId() {
		return this.memberId;
	}

	@Nullable Replica current() {
		return this.current;
	}

	/**
	 * Advance the application's lifecycle stage, for this and all later incarnations.
	 */
	void announce(Lifecycle next) {
		if (next.compareTo(this.lifecycle) > 0) {
			this.lifecycle = next;
			announce();
		}
	}

	void onStateChecked(StateCheck check) {
		this.stateCheck = check;
		announce();
	}

	private void announce() {
		if (this.current != null) {
			boolean unfit = this.lifecycle == Lifecycle.ELIGIBLE && this.stateCheck == StateCheck.REFUSED;
			this.current.announce(this.stateCheck);
			this.current.announce(unfit ? Lifecycle.STARTING : this.lifecycle);
		}
	}

	/**
	 * Begin to ask a group for a member ID.
	 * @param discovered addresses to ask besides the configured ones
	 * @param newId whether the process needs a new ID even at the address of a member
	 */
	Joiner join(List<String> discovered, UUID processId, boolean newId) {
		return new Joiner(this.host.connect(discovered), this.time, this.random, this.host.address(), processId, newId);
	}

	/** Start the member at this process's position in the configured list. */
	Replica startConfigured() {
		return start(this.options.start(), Replica::start);
	}

	/** Start the replica of an intact directory, whether or not it has a vote. */
	Replica startStored() {
		return startStored(
				Objects.requireNonNull(this.storage.current().readAhead()).persistentState().configuration());
	}

	/** Start the replica that has last used the directory. */
	Replica startStored(Configuration members) {
		return startAmong(members, this.storage.formerMember(), this.options.start().processId(), false);
	}

	Replica startFounder(Action.Form form) {
		this.storage.openEmpty(form.memberId());
		return startAmong(form.founders(), form.memberId(), newProcessId(), true);
	}

	Replica startIn(GroupLocation location, int id, UUID processId, ObjIntConsumer<GroupLocation> openStorage) {
		assumeIdentity(id, processId);
		openStorage.accept(location, id);
		List<Member> replicas = location.membership().replicas();
		setPeers(replicas.stream());
		return start(this.options.start().inGroup(location, id, processId), (replica) -> {
			replicas.forEach(replica::onAddress);
			replica.start();
		});
	}

	Replica startSuccessor(Successor successor) {
		// If the application is shutting down, delay its exit so that the other
		// replicas can join the new group and fetch the state
		if (this.lifecycle.isStopping()) {
			this.lifecycle = Lifecycle.STOPPING;
		}
		return start(this.options.start().inGroup(successor.location(), this.memberId, newProcessId()),
				(founder) -> founder.forcedRecovery().startSuccessor(successor));
	}

	Replica startFromCopy(Retained copy, boolean automatic, Consumer<ForcedRecoveryOutcome> requester) {
		UUID processId = newProcessId();
		assumeIdentity(0, processId);
		return start(new StartOptions(0, processId, new Configuration(0, List.of(new Member(0, this.host.address()))),
				false), (founder) -> founder.forcedRecovery().startFrom(copy, automatic, requester));
	}

	/**
	 * Start the same member again, which recovers its state from the others.
	 */
	Replica startRepaired() {
		this.storage.open(this.memberId);
		return start(this.options.start().next(newProcessId()), Replica::start);
	}

	private Replica startAmong(Configuration members, int id, UUID processId, boolean founder) {
		assumeIdentity(id, processId);
		setPeers(members.members().stream());
		return start(new StartOptions(id, processId, members, founder), Replica::start);
	}

	private Replica start(StartOptions incarnation, Consumer<Replica> start) {
		this.options = this.options.withStart(incarnation);
		Replica replica = this.host.openReplica(this.options, this.storage.current());
		this.current = replica;
		replica.onAddress(new Member(this.memberId, this.host.address()));
		announce();
		start.accept(replica);
		updateGroup();
		return replica;
	}

	/**
	 * Give up the replica, which has been closed.
	 */
	void end(IncarnationEnd transition, BiConsumer<@Nullable Replica, IncarnationEnd> releaseStorage) {
		Replica ended = this.current;
		this.current = null;
		updateGroup();
		releaseStorage.accept(ended, transition);
		if (transition.givesUpState()) {
			this.host.resetConnections();
		}
		if (transition.dropsIdentity()) {
			dropIdentity();
		}
	}

	/** Tell the host if the group has changed. This is cheap enough for every input. */
	void updateGroup() {
		UUID id = (this.current != null) ? this.current.groupId() : Header.NO_GROUP;
		boolean reconfigured = this.current != null && this.current.epoch() > 0;
		if (!id.equals(this.group.id()) || reconfigured != this.group.reconfigured()) {
			this.group = new Identity.Group(id, reconfigured);
			this.host.setGroup(this.group);
		}
	}

	void dropIdentity() {
		assumeIdentity(Node.NO_MEMBER, newProcessId());
		this.host.setPeers(List.of());
	}

	private void assumeIdentity(int id, UUID processId) {
		if (this.memberId != id) {
			this.memberId = id;
			this.host.assumeIdentity(id, processId);
		}
	}

	private void setPeers(Stream<Member> replicas) {
		this.host.setPeers(replicas.filter((other) -> other.memberId() != this.memberId)
			.sorted(Comparator.comparingInt(Member::memberId))
			.toList());
	}

	UUID newProcessId() {
		return new UUID(this.random.nextLong(), this.random.nextLong());
	}

}
