package dev.viewstamped.internal.protocol.replica.core;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.replica.log.Log;
import dev.viewstamped.internal.protocol.replica.options.ReplicaLimits;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaTiming;
import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.jspecify.annotations.Nullable;

/**
 * The state that all sub-protocols of a replica share: the variables of the paper (§4,
 * figure 2), a {@link Peer} for every other replica, and the settings, clocks and
 * network. Status, view, epoch and incarnations are read here and changed by
 * {@link Transitions}.
 */
public final class ReplicaState {

	// The variables of figure 2. The op-number is the end of the log, and LogApplier has
	// the client table

	private Configuration configuration;

	/** The replica number of the paper. Here it is an ID, which no epoch changes. */
	private final int replicaNumber;

	private long viewNumber;

	private Status status = Status.RECOVERING;

	private final Log log = new Log();

	private long commitNumber;

	// What view changes (§4.2), recovery (§4.3) and reconfiguration (§7) add to them

	private long lastNormalView;

	private UUID groupId = Header.NO_GROUP;

	private long incarnation;

	private CrashVector crashVector;

	private final KnownMembership knownMembership;

	private Quorums quorums;

	// What this replica knows about the others

	private final Map<Integer, Peer> peers = new HashMap<>();

	private final Addresses addresses = new Addresses();

	private final ReportedSettings reported = new ReportedSettings(this);

	private final Witnesses witnesses = new Witnesses(this);

	private final BootstrapConsent bootstrapConsent;

	private final ClusterClock clocks;

	// The settings and the ports

	private final ReplicaOptions options;

	private final Network network;

	private final Time time;

	private final RandomGenerator random;

	private final Durability durability;

	// What this replica knows about its own process

	private final StallWatch stalls = new StallWatch();

	private final MemoryWatch memory;

	private final HeartbeatSchedule heartbeats = new HeartbeatSchedule(this);

	private long nowNanos;

	private long viewChanges;

	private @Nullable Condition stopCondition;

	private @Nullable Header header;

	public ReplicaState(ReplicaOptions options, Network network, Time time, RandomGenerator random, Storage storage) {
		this.options = options;
		this.memory = new MemoryWatch(options.timing().viewChangeTimeoutNanos());
		this.network = network;
		this.time = time;
		this.random = random;
		this.nowNanos = time.monotonicNanos();
		this.replicaNumber = options.start().memberId();

		this.configuration = options.start().configuration();
		GroupLocation located = options.start().located();
		this.knownMembership = new KnownMembership(this,
				(located != null) ? located.membership() : Membership.first(this.configuration));
		this.quorums = new Quorums(this.configuration);
		this.crashVector = CrashVector.of();
		this.durability = new Durability(this, network, storage);
		this.bootstrapConsent = new BootstrapConsent(this);
		this.clocks = new ClusterClock(this);
	}

	public ReplicaOptions options() {
		return this.options;
	}

	public ReplicaTiming timing() {
		return this.options.timing();
	}

	public ReplicaLimits limits() {
		return this.options.limits();
	}

	public Network network() {
		return this.network;
	}

	public Time time() {
		return this.time;
	}

	public RandomGenerator random() {
		return this.random;
	}

	/**
	 * Return the monotonic time at which the current input arrived.
	 */
	public long nowNanos() {
		return this.nowNanos;
	}

	/**
	 * Update {@link #nowNanos()} from the monotonic clock.
	 */
	public void readClock() {
		this.nowNanos = this.time.monotonicNanos();
	}

	/**
	 * Advance {@link #nowNanos()} to the time at which the event loop picked up the
	 * current input. This is cheaper than reading the clock.
	 */
	public void advanceClockToInput() {
		this.nowNanos = Math.max(this.nowNanos, this.time.inputNanos());
	}

	public UUID randomId() {
		return new UUID(this.random.nextLong(), this.random.nextLong());
	}

	/**
	 * Lengthen a duration by a random amount of up to 25%, so that members do not act in
	 * lockstep.
	 */
	public long withJitter(long nanos) {
		return nanos + this.random.nextLong(Math.max(1, nanos / 4));
	}

	public Durability durability() {
		return this.durability;
	}

	public BootstrapConsent bootstrapConsent() {
		return this.bootstrapConsent;
	}

	public MemoryWatch memory() {
		return this.memory;
	}

	public StallWatch stalls() {
		return this.stalls;
	}

	public HeartbeatSchedule heartbeats() {
		return this.heartbeats;
	}

	public ClusterClock clocks() {
		return this.clocks;
	}

	public Witnesses witnesses() {
		return this.witnesses;
	}

	public Addresses addresses() {
		return this.addresses;
	}

	public MemberKind kind() {
		return this.options.kind();
	}

	public int self() {
		return this.replicaNumber;
	}

	public ReportedSettings reported() {
		return this.reported;
	}

	public KnownMembership knownMembership() {
		return this.knownMembership;
	}

	public Log log() {
		return this.log;
	}

	/**
	 * Return the record of another replica, creating it on first use.
	 */
	public Peer peer(int memberId) {
		Peer peer = this.peers.get(memberId);
		if (peer == null) {
			peer = new Peer(timing());
			this.peers.put(memberId, peer);
		}
		return peer;
	}

	public Collection<Peer> peers() {
		return this.peers.values();
	}

	Set<Integer> peerIds() {
		return this.peers.keySet();
	}

	/**
	 * Forget the records and incarnations of the replicas that have left the group.
	 */
	public void forgetDeparted() {
		this.peers.keySet().removeIf(this.knownMembership::hasDeparted);
		this.addresses.forget(this.knownMembership::hasDeparted);
		this.crashVector = this.crashVector.without(this.knownMembership::hasDeparted);
	}

	/**
	 * Return whether the group manages its own members. Its standbys then serve the
	 * application like backups.
	 */
	public boolean hasAutopilot() {
		return this.options.autopilot() != null;
	}

	public boolean identifiesByDirectory() {
		return this.options.policy().identifiesByDirectory();
	}

	public Configuration configuration() {
		return this.configuration;
	}

	public Quorums quorums() {
		return this.quorums;
	}

	public UUID groupId() {
		return this.groupId;
	}

	public boolean hasGroup() {
		return !this.groupId.equals(Header.NO_GROUP);
	}

	public long epoch() {
		return this.configuration.epoch();
	}

	/**
	 * Return whether this replica is in an epoch in which it does not participate,
	 * because it was replaced or is not the incarnation that the epoch started with.
	 */
	public boolean isOutsideEpoch() {
		return !this.knownMembership.isMoving()
				&& (this.status == Status.TRANSITIONING || this.status == Status.RETIRED);
	}

	public boolean isMember() {
		return isMember(this.replicaNumber);
	}

	public boolean isMember(int memberId) {
		return this.configuration.contains(memberId);
	}

	public long view() {
		return this.viewNumber;
	}

	public long lastNormalView() {
		return this.lastNormalView;
	}

	public Status status() {
		return this.status;
	}

	public boolean isNormal() {
		return this.status == Status.NORMAL;
	}

	/**
	 * Return whether this replica serves as the primary. A witness does not, even if the
	 * view number selects it, unless it is the only member after a forced recovery.
	 */
	public boolean isPrimary() {
		return this.status == Status.NORMAL && primary() == this.replicaNumber && mayBePrimary();
	}

	public boolean mayBePrimary() {
		return !kind().isWitness() || this.configuration.size() == 1;
	}

	public boolean isBackup() {
		return this.status == Status.NORMAL && primary() != this.replicaNumber;
	}

	/**
	 * Return the op-number of the last entry in this replica's log that precedes its
	 * view.
	 */
	public long viewStart() {
		return log().lastOpNumberBefore(epoch(), this.viewNumber);
	}

	/**
	 * Return whether this replica follows the group without a vote (§7.5).
	 */
	public boolean isStandby() {
		return !isMember() && this.status.hasLog();
	}

	public int primary() {
		return this.configuration.primary(this.viewNumber);
	}

	public long commitNumber() {
		return this.commitNumber;
	}

	public long incarnation() {
		return this.incarnation;
	}

	public CrashVector crashVector() {
		return this.crashVector;
	}

	public long viewChanges() {
		return this.viewChanges;
	}

	public @Nullable Condition stopCondition() {
		return this.stopCondition;
	}

	void setIdentity(UUID group, long ownIncarnation) {
		this.groupId = group;
		this.incarnation = ownIncarnation;
		changed();
	}

	void setCrashVector(CrashVector known) {
		this.crashVector = known;
	}

	void setConfiguration(Configuration newConfiguration) {
		this.configuration = newConfiguration;
		this.quorums = new Quorums(newConfiguration);
		changed();
	}

	void setView(long newView, long newLastNormalView) {
		this.viewNumber = newView;
		this.lastNormalView = newLastNormalView;
		changed();
	}

	/** Set the status, unless the replica has stopped, which is permanent. */
	void setStatus(Status newStatus) {
		if (this.status != Status.STOPPED) {
			this.status = newStatus;
			changed();
		}
	}

	void countViewChange() {
		this.viewChanges++;
	}

	/**
	 * Advance the commit-number. It never decreases and never passes the end of the log.
	 */
	public void commit(long knownCommitNumber) {
		long reached = Math.min(knownCommitNumber, this.log.opNumber());
		if (reached > this.commitNumber) {

			this.commitNumber = reached;
		}
	}

	/**
	 * Return the viewstamp by which logs are ranked to find the most recent one. As in a
	 * view change, it is the last normal view and the op-number. Between epochs the log
	 * may lack entries of that view, so the last entry's viewstamp is used instead.
	 */
	public Viewstamp logPosition() {
		return this.status.hasLog() ? new Viewstamp(epoch(), this.lastNormalView, this.log.opNumber())
				: this.log.lastViewstamp();
	}

	public void stop(Condition condition) {
		if (this.status != Status.STOPPED) {
			this.status = Status.STOPPED;
			changed();
			this.stopCondition = condition;
		}
	}

	/**
	 * Assert an invariant, in production too. A violation is a bug in this library, and
	 * continuing could corrupt the state of the group. The replica therefore stops, and
	 * the exception aborts the current input. No valid message, however late or
	 * duplicated, may be able to violate an invariant. Nothing is checked once the
	 * replica has stopped.
	 * @param holds whether the invariant holds
	 * @param invariant what must be true, as a constant string
	 */
	public void check(boolean holds, String invariant) {
		if (!holds && this.status != Status.STOPPED) {
			throw stopForViolationOf(invariant);
		}
	}

	private IllegalStateException stopForViolationOf(String invariant) {
		IllegalStateException violation = new IllegalStateException(
				"Protocol invariant violated: " + invariant + " (status " + this.status.label() + ", epoch " + epoch()
						+ ", view " + this.viewNumber + ", last normal view " + this.lastNormalView + ", op-number "
						+ this.log.opNumber() + ", commit-number " + this.commitNumber + ")");
		stop(new Condition.Failed(Condition.Failed.Activity.EVENT_LOOP, 0, violation));
		return violation;
	}

	private void changed() {
		this.header = null;

	}

	public Header header() {
		Header current = this.header;
		if (current == null) {
			current = new Header(this.groupId, epoch(), this.viewNumber, this.replicaNumber, this.incarnation);
			this.header = current;
		}
		return current;
	}

	public void send(int memberId, PeerMessage message) {
		if (this.status != Status.STOPPED) {
			this.durability.send(memberId, message);
		}
	}

}
