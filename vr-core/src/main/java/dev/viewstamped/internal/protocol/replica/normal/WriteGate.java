package dev.viewstamped.internal.protocol.replica.normal;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

import dev.viewstamped.internal.protocol.message.SlowDown;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.HeapSize;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Obstacle;
import dev.viewstamped.internal.protocol.replica.checkpoint.Checkpoints;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.normal.WritePressure.Usage;
import dev.viewstamped.internal.protocol.replica.report.WriteLimit;
import dev.viewstamped.internal.protocol.replica.report.WriteLimit.Cause;
import org.jspecify.annotations.Nullable;

/**
 * The one place that holds commands back for the sake of the log and the memory. It
 * measures the {@link WritePressure}, and enforces the resulting limit. It refuses
 * nothing: a command that is held waits in the {@link CommandQueue}. Not in the paper.
 * <p>
 * An entry's size is known only after its command has run. So its kind of command goes
 * into debt, and waits until that is paid off. The kinds in debt share the rate equally,
 * so that large or frequent commands delay only themselves. All debt ends with the limit.
 */
public final class WriteGate {

	private static final double NANOS_PER_SECOND = 1e9;

	/** The most committed but unapplied entries at which a command may execute. */
	private static final int MAX_APPLY_LAG = 10_000;

	/**
	 * The entries of one attempt to catch up may fill this part of the log, which is half
	 * of what is retained for fetching replicas.
	 */
	private static final double CATCH_UP_LOG_FRACTION = 1.0 / 6;

	/** A kind may owe this much of the rate, so that it need not wait for each tick. */
	private static final double BURST_SECONDS = 0.02;

	/** The heap that an entry takes besides its payload. */
	private static final int ENTRY_BYTES = 128;

	private final ReplicaState state;

	private final LogApplier applier;

	private final NormalCase normalCase;

	private final Checkpoints checkpoints;

	private final FailureDetector failureDetector;

	private final Map<String, Double> debtBytes = new HashMap<>();

	private final Map<Cause, Long> heldNanos = new EnumMap<>(Cause.class);

	private @Nullable WriteLimit limit;

	private boolean full;

	private long updatedNanos;

	/** The latest limit, for reports, which would miss one that comes and goes. */
	private @Nullable WriteLimit latestLimit;

	private long latestLimitNanos;

	private @Nullable WriteLimit catchUp;

	private long catchUpEndNanos;

	/** The member whose acknowledgement would complete a quorum, as of the last tick. */
	private int awaitedMember;

	private Obstacle awaitedObstacle = Obstacle.NONE;

	public WriteGate(ReplicaState state, LogApplier applier, NormalCase normalCase, Checkpoints checkpoints,
			FailureDetector failureDetector) {
		this.state = state;
		this.applier = applier;
		this.normalCase = normalCase;
		this.checkpoints = checkpoints;
		this.failureDetector = failureDetector;
	}

	/**
	 * Pace commands so that the entries of one attempt fit into the log that is retained
	 * for the sender. Of several senders, the slowest sets the pace.
	 */
	public void on(SlowDown request) {
		if (request.neededOpNumber() != null && request.neededOpNumber() >= this.state.log().firstOpNumber()) {
			return;
		}
		double attemptBytes = CATCH_UP_LOG_FRACTION * this.state.options().checkpoints().maxLogBytes();
		long rate = (long) Math.ceil(attemptBytes * NANOS_PER_SECOND / request.attemptNanos());
		int from = request.header().from();
		if (this.catchUp == null || this.catchUp.memberId() == from || rate < this.catchUp.bytesPerSecond()) {
			this.catchUp = new WriteLimit(Cause.CATCH_UP, from, rate);
			this.catchUpEndNanos = this.state.nowNanos()
					+ SlowDown.VALID_TIMEOUTS * this.state.timing().viewChangeTimeoutNanos();
		}
	}

	void tick() {
		if (this.state.nowNanos() - this.catchUpEndNanos >= 0) {
			this.catchUp = null;
		}
		if (this.state.isPrimary()) {
			this.awaitedMember = findAwaitedMember();
			this.awaitedObstacle = this.failureDetector.obstacleOf(this.awaitedMember);
		}
		update();
	}

	/** Rank the members by who will acknowledge first, and take the last of a quorum. */
	private int findAwaitedMember() {
		Comparator<Integer> order = Comparator
			.<Integer, Boolean>comparing((id) -> id != this.state.self() && !this.failureDetector.isInContact(id))
			.thenComparing((id) -> this.failureDetector.obstacleOf(id).isWait())
			.thenComparingLong((id) -> -this.normalCase.storedBy(id));
		return this.state.configuration()
			.members()
			.stream()
			.map(Member::memberId)
			.sorted(order)
			.toList()
			.get(this.state.quorums().replication() - 1);
	}

	/** Account for the time that has passed, and determine the limit again. */
	void update() {
		long now = this.state.nowNanos();
		if (this.limit != null && now != this.updatedNanos) {
			this.latestLimit = this.limit;
			this.latestLimitNanos = now;
			this.heldNanos.merge(this.limit.cause(), now - this.updatedNanos, Long::sum);
			payOff(this.limit.bytesPerSecond() * ((now - this.updatedNanos) / NANOS_PER_SECOND));
		}
		this.updatedNanos = now;
		// A replica that accepts no commands holds none, so that their callers move on
		WritePressure pressure = (this.state.isPrimary() && !this.normalCase.isSilent()) ? measure() : null;
		this.limit = (pressure != null) ? pressure.limit() : null;
		this.full = pressure != null && pressure.isFull();
		if (this.limit == null) {
			this.debtBytes.clear();
		}

	}

	private void payOff(double bytes) {
		double shareBytes = bytes / Math.max(1, this.debtBytes.size());
		this.debtBytes.replaceAll((_, debt) -> debt - shareBytes);
		this.debtBytes.values().removeIf((debt) -> debt <= 0);
	}

	private WritePressure measure() {
		int self = this.state.self();
		long applyLag = this.state.commitNumber() - this.applier.appliedNumber();
		boolean awaitsQuorum = this.state.log().opNumber() - this.state.commitNumber() > applyLag;
		Cause cause = awaitsQuorum ? Cause.of(this.awaitedObstacle) : Cause.APPLY;
		int memberId = awaitsQuorum ? this.awaitedMember : self;
		boolean checkpointing = this.checkpoints.isInProgress();
		Usage log = new Usage(this.state.log().bytes(), this.checkpoints.logLimitBytes(),
				checkpointing ? Cause.CHECKPOINT : cause, checkpointing ? self : memberId);
		long maxUnappliedBytes = Math.min(this.state.options().maxUncommittedBytes(),
				this.state.witnesses().maxUncommittedBytes());
		Usage unapplied = new Usage(this.applier.inFlight().payloadBytes(), (double) maxUnappliedBytes, cause,
				memberId);
		return new WritePressure(stop(applyLag), log, unapplied, this.catchUp);
	}

	/**
	 * Return why no entry may be appended, whatever its size. While a quorum is known to
	 * wait, a command in the log would end with an unknown outcome, whereas the queue can
	 * refuse it for certain.
	 */
	private @Nullable WriteLimit stop(long applyLag) {
		if (this.applier.oldPages().isBehind()) {
			return new WriteLimit(Cause.SWEEP, this.state.self(), 0);
		}
		boolean quorumWaits = this.awaitedObstacle.isWait()
				&& this.normalCase.stalledNanos() > this.state.timing().viewChangeTimeoutNanos();
		if (quorumWaits || !this.normalCase.hasCapacity()) {
			return new WriteLimit(Cause.of(this.awaitedObstacle), this.awaitedMember, 0);
		}
		return (applyLag > MAX_APPLY_LAG) ? new WriteLimit(Cause.APPLY, this.state.self(), 0) : null;
	}

	boolean isLimiting() {
		return this.limit != null;
	}

	/**
	 * Return whether a kind of command must wait, as of the last {@link #update()}. An
	 * essential one is paced only for a fetching replica, which any entries can outrun.
	 */
	boolean holds(String commandName, boolean essential) {
		if (this.limit == null || (essential && !this.limit.equals(this.catchUp))) {
			return this.full;
		}
		return this.debtBytes.getOrDefault(commandName, 0.0) >= BURST_SECONDS * this.limit.bytesPerSecond();
	}

	void charge(String commandName, Entry entry) {
		this.debtBytes.merge(commandName, (double) (ENTRY_BYTES + HeapSize.ofArray(entry.payload().length)),
				Double::sum);
	}

	@Nullable WriteLimit recentLimit() {
		return (this.state.nowNanos() - this.latestLimitNanos < NANOS_PER_SECOND) ? this.latestLimit : null;
	}

	Map<Cause, Long> heldNanos() {
		return new EnumMap<>(this.heldNanos);
	}

}
