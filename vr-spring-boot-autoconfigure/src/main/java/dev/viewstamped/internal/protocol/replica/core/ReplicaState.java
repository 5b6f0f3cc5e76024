package dev.viewstamped.internal.protocol.replica.core;

import java.util.UUID;
import java.util.random.RandomGenerator;

import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.replica.log.Log;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.replica.port.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.port.Status;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.port.Time;
import org.jspecify.annotations.Nullable;

/**
 * The variables that make up a replica's state in the paper (§4, figure 2), shared by the
 * sub-protocols. The methods hold what must never go back.
 */
public final class ReplicaState extends ReplicaContext {

	private final Durability durability;

	private final BootstrapConsent formation;

	private final ClockBounds clocks;

	private final int self;

	private final Participants participants;

	private final Log log = new Log();

	private Configuration configuration;

	private Quorums quorums;

	private UUID groupId = Header.NO_GROUP;

	private long view;

	private long lastNormalView;

	private Status status = Status.RECOVERING;

	private long commitNumber;

	private long incarnation;

	private CrashVector crashVector;

	private long viewChanges;

	private @Nullable Condition stopCondition;

	private @Nullable Header header;

	public ReplicaState(ReplicaOptions options, Network network, Time time, RandomGenerator random, Storage storage) {
		super(options, network, time, random);

		this.configuration = options.configuration();
		GroupLocation located = options.located();
		this.participants = new Participants(this,
				(located != null) ? located.membership() : Membership.first(this.configuration));
		this.quorums = new Quorums(this.configuration.size());
		this.self = options.memberId();
		this.crashVector = CrashVector.of(new long[this.configuration.maxMemberId() + 1]);
		this.durability = new Durability(this, network, storage);
		this.formation = new BootstrapConsent(this);
		this.clocks = new ClockBounds(this);
	}

	public Durability durability() {
		return this.durability;
	}

	public BootstrapConsent formation() {
		return this.formation;
	}

	public ClockBounds clocks() {
		return this.clocks;
	}

	public int self() {
		return this.self;
	}

	public Participants participants() {
		return this.participants;
	}

	public Log log() {
		return this.log;
	}

	/**
	 * The configuration in force.
	 */
	public Configuration configuration() {
		return this.configuration;
	}

	/**
	 * Quorums of the configuration in force.
	 */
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
	 * Take no further part in the epoch in force, as a later one is known. What was
	 * promised in it stays.
	 */
	public void transition() {
		if (this.status != Status.STOPPED) {
			this.status = Status.TRANSITIONING;
			changed();
		}
	}

	/**
	 * The new group has what this replica has, which is no member any more.
	 */
	public void retire() {
		if (this.status == Status.TRANSITIONING) {
			this.status = Status.RETIRED;
		}
	}

	/**
	 * Whether this replica is in an epoch in which it takes no part: it was replaced, or
	 * is not the life that the epoch began with.
	 */
	public boolean isOut() {
		return !this.participants.isMoving() && (this.status == Status.TRANSITIONING || this.status == Status.RETIRED);
	}

	/**
	 * Follow the views of an epoch in which this replica takes no part, to know the
	 * primary.
	 */
	public void followView(long newView) {
		if (isOut() && newView > this.view) {
			this.view = newView;
			changed();
		}
	}

	/**
	 * Whether this replica is a member in the configuration in force.
	 */
	public boolean isMember() {
		return isMember(this.self);
	}

	/**
	 * Whether another replica is a member in the configuration in force.
	 */
	public boolean isMember(int memberId) {
		return this.configuration.contains(memberId);
	}

	/**
	 * Go to a later epoch (§7.1.1): its configuration, and its view 0 as the last normal
	 * view, all in one step. The log must have all up to the epoch's begin, unless the
	 * new status says that this replica takes no part.
	 */
	public void enterEpoch(Membership membership, Status newStatus) {
		if (membership.epoch() <= epoch()) {
			throw new IllegalStateException("Epoch " + membership.epoch() + " is not after epoch " + epoch());
		}
		this.configuration = membership.configuration();
		this.quorums = new Quorums(this.configuration.size());
		this.participants.begin(membership);
		this.view = 0;
		this.lastNormalView = 0;
		this.status = newStatus;
		for (int i = 0; i < this.configuration.size(); i++) {
			merge(this.configuration.members().get(i).memberId(), membership.incarnations().get(i));
		}
		changed();
	}

	public long view() {
		return this.view;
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

	public boolean isPrimary() {
		return this.status == Status.NORMAL && primary() == this.self;
	}

	public boolean isBackup() {
		return this.status == Status.NORMAL && primary() != this.self;
	}

	/**
	 * Whether this replica follows the group without a vote (§7.5).
	 */
	public boolean isStandby() {
		return !isMember() && this.status.hasLog();
	}

	/**
	 * The member that is primary in this replica's view.
	 */
	public int primary() {
		return this.configuration.primary(this.view);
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

	/**
	 * Become a member of a group with an incarnation of its own.
	 */
	public void join(UUID group, long ownIncarnation, CrashVector known) {
		this.groupId = group;
		this.incarnation = ownIncarnation;
		this.crashVector = known.with(this.self, ownIncarnation);
		changed();
	}

	/**
	 * Be the replica again that an earlier process of the same life was, which has left
	 * its promises. Its log follows.
	 */
	public void resume(PersistentState promises) {
		if (promises.configuration().epoch() != epoch()) {
			this.configuration = promises.configuration();
			this.quorums = new Quorums(this.configuration.size());
		}
		join(promises.groupId(), promises.incarnation(), promises.crashVector());
		this.view = promises.view();
		this.lastNormalView = promises.lastNormalView();
		this.status = Status.VIEW_CHANGE;
	}

	/**
	 * Follow a group as a standby, from an empty log on. The view to enter is told by the
	 * group.
	 */
	public void follow(UUID group, long ownIncarnation, CrashVector known) {
		join(group, ownIncarnation, known);
		this.status = Status.VIEW_CHANGE;
	}

	/**
	 * Give up what was learned of a group that this replica has not entered yet.
	 */
	public void leaveUnentered() {
		if (this.status != Status.RECOVERING) {
			throw new IllegalStateException("A replica in status " + this.status.label() + " cannot leave its group");
		}
		join(Header.NO_GROUP, 0, CrashVector.of(new long[this.crashVector.length()]));
	}

	public void merge(CrashVector known) {
		this.crashVector = this.crashVector.merge(known);
	}

	public void merge(int memberId, long knownIncarnation) {
		this.crashVector = this.crashVector.with(memberId, knownIncarnation);
	}

	/**
	 * Leave the view for a later one, without its log.
	 */
	public void enterView(long newView) {
		if (newView <= this.view) {
			throw new IllegalStateException("View " + newView + " is not after view " + this.view);
		}
		this.view = newView;
		this.status = Status.VIEW_CHANGE;
		this.viewChanges++;
		changed();
	}

	/**
	 * Become normal in a view whose log is now this replica's log.
	 */
	public void becomeNormal(long newView) {
		if (newView < this.view) {
			throw new IllegalStateException("View " + newView + " is before view " + this.view);
		}
		this.view = newView;
		this.lastNormalView = newView;
		this.status = Status.NORMAL;
		changed();
	}

	/**
	 * Learn that entries are committed. Never goes back and never passes the log.
	 */
	public void commit(long knownCommitNumber) {
		long reached = Math.min(knownCommitNumber, this.log.opNumber());
		if (reached > this.commitNumber) {

			this.commitNumber = reached;
		}
	}

	public void stop(Condition condition) {
		if (this.status != Status.STOPPED) {
			this.status = Status.STOPPED;
			changed();
			this.stopCondition = condition;
		}
	}

	private void changed() {
		this.header = null;

	}

	public Header header() {
		Header current = this.header;
		if (current == null) {
			current = new Header(this.groupId, epoch(), this.view, this.self, this.incarnation);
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
