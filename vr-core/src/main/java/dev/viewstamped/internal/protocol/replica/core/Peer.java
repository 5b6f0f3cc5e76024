package dev.viewstamped.internal.protocol.replica.core;

import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Holdings;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.model.Obstacle;
import dev.viewstamped.internal.protocol.model.QuotaSource;
import dev.viewstamped.internal.protocol.model.StateCheck;
import dev.viewstamped.internal.protocol.replica.clock.RateMeter;
import dev.viewstamped.internal.protocol.replica.clock.WallClockSamples;
import dev.viewstamped.internal.protocol.replica.options.ReplicaTiming;
import org.jspecify.annotations.Nullable;

/**
 * What this replica knows about one other member or standby. Times are readings of this
 * replica's monotonic clock. Tallies that last for one round, such as the votes of a view
 * change, belong to their sub-protocols.
 */
public final class Peer {

	/** The time of an event that has not happened. */
	public static final long NEVER = Long.MIN_VALUE;

	/**
	 * The highest op-number that the peer acknowledged to this replica as primary. It
	 * never exceeds this replica's op-number. It is reset in every view, and when the
	 * peer restarts without its state.
	 */
	private long acknowledged;

	/** Whether the peer has yet to answer a Commit with a new commit-number. */
	private boolean commitUnanswered;

	/** The latest epoch from which the peer sent a message. It never decreases. */
	private long epoch;

	/** When this replica last sent STARTEPOCH to the peer in the current epoch. */
	private long announcedNanos = NEVER;

	/**
	 * When the peer last sent a message as a replica with state. At most one of this
	 * field and {@link #noStateNanos} differs from {@link #NEVER}.
	 */
	long lastContactNanos = NEVER;

	/** When the peer last sent a message as a replica without state. */
	long noStateNanos = NEVER;

	/**
	 * When the peer's current silence started: at its last message of any kind, or when
	 * this replica started or resumed monitoring it. {@link #NEVER} until it is
	 * monitored.
	 */
	long aliveNanos = NEVER;

	/** When the peer last sent a ping. A restart without state resets it. */
	long pingNanos = NEVER;

	/** The lifecycle stage of the peer's application at its last ping. */
	Lifecycle lifecycle = Lifecycle.ELIGIBLE;

	/** Whether the peer's release could read the state at its last ping. */
	StateCheck stateCheck = StateCheck.PASSED;

	/** The failure domains in the peer's last ping. */
	String location = "";

	/** The configured number of voters in the peer's last ping, or 0 if unknown. */
	int voters;

	/** Whether the peer has closed or refused a connection since its last message. */
	boolean disconnected;

	/**
	 * When the peer was last seen to have exited or to have no state. Reset to
	 * {@link #NEVER} when it sends a message as a replica with state.
	 */
	long statelessNanos = NEVER;

	/** When the peer first announced that it is about to stop. */
	long stoppingNanos;

	/** Since when the peer has pinged regularly and reported no problem. */
	long stableNanos = NEVER;

	/**
	 * The view in which the peer was normal at its last ping, or -1 if it was not normal.
	 */
	long normalView = -1;

	/** Why the peer did not acknowledge entries at its last ping. */
	Obstacle obstacle = Obstacle.NONE;

	/** Whether the peer's process was stalling at its last ping. */
	boolean stalling;

	/** The release and versions in the peer's last ping. */
	Build build = Build.OLDEST;

	/**
	 * The state quota in the peer's last ping. It still counts while the peer is down.
	 */
	long stateQuotaBytes = Long.MAX_VALUE;

	QuotaSource.Reason quotaReason = QuotaSource.Reason.SETTING;

	/**
	 * The peer's last report of its kind (full member or witness) and of the entries that
	 * it holds, or {@code null} if none. It still counts while the peer is down.
	 */
	@Nullable Holdings holdings;

	/** The incarnation of the peer that reported the {@link #holdings}. */
	long holdingsIncarnation;

	/** The latest round-trip time, or -1 if none was measured. */
	long roundTripNanos = -1;

	/** The readings of the peer's wall clock. */
	final WallClockSamples wallClock;

	/** The rate of the peer's monotonic clock. */
	final RateMeter clockRate;

	Peer(ReplicaTiming timing) {
		this.wallClock = new WallClockSamples(timing);
		this.clockRate = new RateMeter(timing);
	}

	public long acknowledged() {
		return this.acknowledged;
	}

	public void acknowledge(long opNumber) {
		this.acknowledged = opNumber;
	}

	public void forgetAcknowledged() {
		this.acknowledged = 0;
	}

	public void setCommitUnanswered(boolean unanswered) {
		this.commitUnanswered = unanswered;
	}

	/**
	 * Return whether the peer may have missed an entry up to an op-number, or its commit.
	 */
	public boolean mayLack(long opNumber) {
		return this.acknowledged < opNumber || this.commitUnanswered;
	}

	public long epoch() {
		return this.epoch;
	}

	public void contactedInEpoch(long senderEpoch) {
		this.epoch = Math.max(this.epoch, senderEpoch);
	}

	public long announcedNanos() {
		return this.announcedNanos;
	}

	public void announcedAt(long nanos) {
		this.announcedNanos = nanos;
	}

	void monitor(long nowNanos) {
		if (!isMonitored()) {
			this.aliveNanos = nowNanos;
		}
	}

	boolean isMonitored() {
		return this.aliveNanos != NEVER;
	}

}
