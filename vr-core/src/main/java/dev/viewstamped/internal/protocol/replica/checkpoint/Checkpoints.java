package dev.viewstamped.internal.protocol.replica.checkpoint;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;

import dev.viewstamped.internal.protocol.message.CheckpointTaken;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.NewBase;
import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.replica.checkpoint.CheckpointPolicy.Due;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.log.Log;
import dev.viewstamped.internal.protocol.replica.log.LogBase;
import dev.viewstamped.internal.protocol.replica.options.CheckpointOptions;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.port.CapturedState;
import dev.viewstamped.internal.protocol.replica.report.CheckpointReport;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Condition.Failed.Activity;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.protocol.state.CheckpointAssembly;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateMachine;
import org.jspecify.annotations.Nullable;

/**
 * Takes checkpoints and truncates the log (§5.1). The event loop pauses only to take a
 * snapshot. The changes are packed and digested in the background, one checkpoint at a
 * time.
 * <p>
 * The log in memory is truncated as its {@link LogRetention} allows, with or without a
 * checkpoint and without coordination, because the applied state can become a checkpoint
 * whenever another member or the disk needs one. A checkpoint is dropped from memory once
 * the log is truncated beyond it, because it keeps old versions of changed data alive. A
 * witness that keeps only the log takes no checkpoints, and leaves its log to a
 * {@link WitnessLog}.
 */
public final class Checkpoints {

	private static final long NONE = Long.MAX_VALUE;

	/**
	 * The part of the log's limit at which a primary has all but stopped its commands.
	 * Pacing makes the log approach 90 % without reaching it.
	 */
	private static final double STOPPING_FRACTION = 0.89;

	private final ReplicaState state;

	private final StateMachine stateMachine;

	private final BackgroundExecutor background;

	private final LogApplier applier;

	private final FetchingMembers fetching;

	private final CheckpointSchedule schedule;

	private final CheckpointPolicy policy;

	private final PurgeSchedule purges;

	private final LogRetention retention;

	private final DivergenceDetector divergence;

	private final @Nullable WitnessLog witnessLog;

	/** The latest checkpoint, or {@code null} once it has been dropped to save memory. */
	private @Nullable Checkpoint latest;

	private @Nullable CheckpointId latestId;

	private long latestSinceNanos;

	/** The op-number of the checkpoint that is in progress. */
	private long startedOpNumber = NONE;

	/**
	 * Incremented whenever a checkpoint is installed, which invalidates any checkpoint in
	 * progress.
	 */
	private long generation;

	private boolean comparisonQueued;

	private long taken;

	private long longestPauseNanos;

	public Checkpoints(ReplicaState state, StateMachine stateMachine, BackgroundExecutor background, LogApplier applier,
			FetchingMembers fetching) {
		this.state = state;
		this.stateMachine = stateMachine;
		this.background = background;
		this.applier = applier;
		this.fetching = fetching;
		this.schedule = new CheckpointSchedule(state.options().checkpoints());
		this.policy = new CheckpointPolicy(state);
		this.purges = new PurgeSchedule(state.options().checkpoints().purgeNanos());
		this.retention = new LogRetention(state, this.schedule, fetching);
		this.divergence = new DivergenceDetector(state);
		this.witnessLog = state.kind().keepsState() ? null : new WitnessLog(state, applier);
	}

	/**
	 * Take a checkpoint and truncate the log, if either is due after the applied entry.
	 * No checkpoint is taken while the replica is catching up, because the state is
	 * copy-on-write and each checkpoint would slow down the following writes.
	 */
	public void onApplied(Entry entry) {
		if (this.purges.onApplied(entry)) {
			startPurge(entry.opNumber());
		}
		if (this.witnessLog != null) {
			this.witnessLog.onApplied(entry);
			return;
		}
		boolean endsInterval = this.schedule.onApplied(entry);
		Due due = this.policy.onApplied(entry, endsInterval);
		if (due == Due.COMPARISON && isInProgress()) {
			queueComparison();
		}
		else if (due != Due.NOTHING && this.applier.hasCaughtUp()) {
			take();
		}
		if (endsInterval) {
			truncateLog(this.startedOpNumber);
		}
	}

	private void startPurge(long opNumber) {
		this.state.durability().requestPurge(opNumber);
		if (this.witnessLog == null) {
			// Otherwise a new replica could fetch old entries, and write them to its disk
			long obsolete = Math.min(this.purges.obsoleteOpNumber(), this.startedOpNumber);
			this.state.log().truncate(obsolete);
			onLogTruncated(obsolete);
		}
	}

	/**
	 * Drop the entries that all replicas hold. Take a checkpoint if the storage must
	 * purge its files or rewrite them, for example after a loss, if heavy writing has
	 * ended, or if the replica is idle and due to compare its digest with other members.
	 */
	public void tick() {
		boolean checkpointIsLate = isInProgress() && logExceeds(STOPPING_FRACTION);
		this.state.memory().observe(this.applier.oldPages(), checkpointIsLate, this.state.nowNanos());
		if (this.applier.oldPages().isOutOfRoom()) {
			// Writes wait, so no truncation would ever release the latest checkpoint
			onLogTruncated(this.state.commitNumber());
			this.applier.oldPages().retry(this.state.nowNanos());
		}
		if (this.applier.hasCaughtUp()) {
			this.state.durability().onCaughtUp(() -> this.applier.quota(Long.MAX_VALUE).used().totalBytes());
		}
		if (this.witnessLog == null && this.state.isNormal()) {
			onLogTruncated(this.retention.dropHeldEntries(Math.min(this.startedOpNumber, this.applier.appliedNumber()),
					this.latest));
		}
		boolean purging = this.state.durability().awaitsPurge() && this.applier.hasCaughtUp();
		if (purging || this.state.durability().awaitsCheckpoint() || this.policy.pollLull()) {
			take();
		}
		else if (this.policy.pollIdle() && this.state.isNormal()) {
			CheckpointId last = this.latestId;
			if (last != null && last.opNumber() == this.applier.appliedNumber()) {
				announce(last);
			}
			else {
				take();
			}
		}
	}

	/**
	 * Finish a batch of inputs, after the committed entries have been applied.
	 */
	public void flush() {
		if (this.witnessLog != null && this.state.status() != Status.STOPPED) {
			this.witnessLog.truncate();
		}
	}

	/**
	 * Return the size at which the primary's log must stop growing. There is a limit only
	 * while a checkpoint is in progress or entries have yet to be applied, because only
	 * then can waiting make room.
	 */
	public double logLimitBytes() {
		double maxBytes = this.state.options().checkpoints().maxLogBytes();
		if (isInProgress()) {
			return maxBytes;
		}
		return (this.applier.appliedNumber() < this.state.log().opNumber()) ? maxBytes * 4 / 3
				: Double.POSITIVE_INFINITY;
	}

	public boolean isLogFull() {
		return this.state.log().bytes() > logLimitBytes();
	}

	/**
	 * Return whether this backup has no memory for more entries, and must fetch them
	 * later. A backup with state refuses entries only while it is applying others or
	 * taking a checkpoint, so it always becomes free without help. A log-only witness
	 * cannot drop entries that are uncommitted or not yet on disk.
	 */
	public boolean isBackupLogFull() {
		if (this.witnessLog != null) {
			long maxBytes = this.state.options().checkpoints().maxLogBytes();
			return this.state.log().bytes() + this.state.durability().waitingBytes() > maxBytes + maxBytes / 3;
		}
		return (this.applier.appliedNumber() < this.state.commitNumber() && logExceeds(1)) || awaitsCheckpoint();
	}

	/**
	 * Return whether the log has no room until the checkpoint is finished. A backup
	 * allows more than the primary does, so that the primary stops first.
	 */
	private boolean awaitsCheckpoint() {
		return isInProgress() && logExceeds(4.0 / 3);
	}

	/** Return whether a state transfer may fetch more pages now. */
	public boolean hasRoomForPages() {
		return !this.applier.oldPages().isBehind();
	}

	/** Return whether background work may soon make room, which only a tick notices. */
	public boolean isMakingRoom() {
		return this.applier.oldPages().isSweeping() || !hasRoomForPages() || awaitsCheckpoint();
	}

	private boolean logExceeds(double fraction) {
		return this.state.log().bytes() > fraction * this.state.options().checkpoints().maxLogBytes();
	}

	/**
	 * Return the ID of the latest completed checkpoint, even if it is no longer retained.
	 */
	public @Nullable CheckpointId latestId() {
		return this.latestId;
	}

	/**
	 * Return the retained checkpoint for a member that lacks the state. Start a new one
	 * if there is none, or if the log has been truncated beyond it.
	 * @return the checkpoint, or {@code null} if the member must ask again
	 */
	@Nullable Checkpoint demand() {
		Checkpoint last = this.latest;
		if (last == null || last.opNumber() < this.state.log().base().opNumber()) {
			this.fetching.onDemand(null);
			take();
		}
		else {
			this.fetching.onDemand(idOf(last));
		}
		return last;
	}

	public @Nullable Checkpoint find(CheckpointId id) {
		Checkpoint last = this.latest;
		return (last != null && idOf(last).equals(id)) ? last : null;
	}

	/**
	 * Install a checkpoint from another member or from disk. This replaces the service's
	 * state and the client table, and advances the applied op-number, the commit-number
	 * and the base of the log. Later log entries are retained if they continue from the
	 * checkpoint. Has no effect if this replica has already applied that far. If the
	 * checkpoint cannot be read, belongs to another kind of member or lacks an entry that
	 * is committed here, the replica stops.
	 */
	public void install(Checkpoint checkpoint) {
		if (checkpoint.opNumber() <= this.applier.appliedNumber()) {
			return;
		}
		boolean hasState = !WitnessBase.isBase(checkpoint);
		if (hasState != this.state.kind().keepsState()) {
			this.state.stop(new Condition.OtherKind(hasState));
			return;
		}
		try {
			ProtocolSection section = section(checkpoint);
			long common = this.state.log().history().commonWith(section.history(), this.state.commitNumber());
			if (common < this.state.commitNumber()) {
				// The others have resumed from old copies, and used the same view numbers
				this.state.stop(new Condition.LogMismatch(this.state.view(), common + 1));
				return;
			}
			this.stateMachine.restore(checkpoint.opNumber(), checkpoint.snapshot());
			this.stateMachine.reached(section.timestampNanos(), section.membership().versions());
			rebase(section.base());
			this.state.commit(checkpoint.opNumber());
			this.applier.install(checkpoint.opNumber(), section.lastWriteNanos(), section.clientTable(),
					section.membership());
			this.schedule.restart(checkpoint.opNumber(), section.timestampNanos(), section.payloadBytes());
			this.policy.onInstalled(checkpoint, section.timestampNanos());
			this.purges.onInstalled(checkpoint.opNumber(), section.timestampNanos());
		}
		catch (Throwable ex) {
			this.state.stop(new Condition.Failed(Activity.INSTALL_CHECKPOINT, checkpoint.opNumber(), ex));
			return;
		}
		this.state.durability().rebase(checkpoint);
		if (this.witnessLog != null) {
			this.witnessLog.onInstalled(WitnessBase.of(checkpoint));
			return;
		}
		this.generation++;
		this.startedOpNumber = NONE;
		retain(checkpoint);
		this.divergence.onCheckpoint(idOf(checkpoint));
	}

	public void on(CheckpointTaken message) {
		this.divergence.onCheckpoint(message.header().from(), message.checkpoint());
	}

	/**
	 * Capture the applied state, from which any thread can build a checkpoint.
	 */
	public CapturedState capture() {
		ProtocolSection section = appliedSection();
		Snapshot applied = this.stateMachine.snapshot();
		return new CapturedState(this.state.groupId(), section.base().viewstamp(), section.timestampNanos(),
				section.membership().versions(), () -> applied.with(ProtocolSection.NAME, section.encode()));
	}

	/**
	 * Capture the applied state and the rest of the log, for a forced recovery.
	 */
	public SurvivingState captureWithLog() {
		Log log = this.state.log();
		return new SurvivingState(this.state.groupId(), this.stateMachine.snapshot(), this.applier.appliedMembership(),
				LongStream.rangeClosed(this.applier.appliedNumber() + 1, log.opNumber()).mapToObj(log::get).toList(),
				log.lastViewstamp(), log.lastTimestampNanos(), this.state.commitNumber());
	}

	public CheckpointReport report() {
		CheckpointId last = this.latestId;
		if (last == null) {
			return new CheckpointReport(0, null, 0, this.taken, this.longestPauseNanos, this.divergence.count());
		}
		return new CheckpointReport(last.opNumber(), last.digest(),
				this.state.time().monotonicNanos() - this.latestSinceNanos, this.taken, this.longestPauseNanos,
				this.divergence.count());
	}

	/**
	 * Capture the applied state as a checkpoint, so that a state transfer can reuse the
	 * parts that this replica already has instead of fetching them.
	 * @return a slow computation that any thread may run
	 */
	public Supplier<List<Checkpoint>> localPages() {
		if (this.applier.appliedNumber() == 0) {
			return List::of;
		}
		CapturedState captured = capture();
		return () -> List.of(captured.toCheckpoint());
	}

	/**
	 * Report the pages that a state transfer holds.
	 * @see StateMachine#fetched
	 */
	public void onFetched(@Nullable CheckpointAssembly assembly) {
		this.stateMachine.fetched(assembly);
	}

	private void take() {
		long opNumber = this.applier.appliedNumber();
		if (isInProgress() || opNumber == 0 || this.witnessLog != null) {
			return;
		}
		long startedNanos = this.state.time().monotonicNanos();
		CapturedState captured;
		try {
			captured = capture();
		}
		catch (Throwable ex) {
			failed(opNumber, ex);
			return;
		}
		recordPause(startedNanos);
		this.policy.onStarted();
		this.startedOpNumber = opNumber;
		long startGeneration = this.generation;
		this.background.run(captured::toCheckpoint, (checkpoint) -> {
			if (startGeneration == this.generation && this.state.status() != Status.STOPPED) {
				completed(checkpoint);
			}
		}, (ex) -> {
			if (startGeneration == this.generation) {
				failed(opNumber, ex);
			}
		});
	}

	/**
	 * Queue the digest of the applied state behind the checkpoint in progress.
	 */
	private void queueComparison() {
		if (this.comparisonQueued) {
			return;
		}
		this.comparisonQueued = true;
		CapturedState captured = capture();
		this.background.run(() -> idOf(captured.toCheckpoint()), (id) -> {
			this.comparisonQueued = false;
			if (this.state.status() != Status.STOPPED) {
				compare(id);
			}
		}, (ex) -> failed(captured.viewstamp().opNumber(), ex));
	}

	boolean isStateSmall() {
		return this.policy.isStateSmall();
	}

	public boolean isInProgress() {
		return this.startedOpNumber != NONE;
	}

	/**
	 * Build the message that lets a log-only witness skip ahead to this replica's last
	 * applied entry. It must not skip further, because its acknowledgement may be needed
	 * to commit later entries.
	 */
	NewBase appliedBase(Header header) {
		long opNumber = this.applier.appliedNumber();
		return new NewBase(header, history(opNumber), this.state.log().timestampNanos(opNumber),
				this.applier.appliedMembership());
	}

	private ProtocolSection appliedSection() {
		long opNumber = this.applier.appliedNumber();
		return new ProtocolSection(this.state.log().timestampNanos(opNumber), this.applier.lastWriteNanos(),
				this.schedule.payloadBytes(), history(opNumber), this.state.knownMembership().appliedMembership(),
				this.applier.clientTable().snapshot());
	}

	private void completed(Checkpoint checkpoint) {
		this.startedOpNumber = NONE;
		long nowNanos = this.state.time().monotonicNanos();
		this.policy.onCompleted(checkpoint);
		this.taken++;
		retain(checkpoint);
		this.state.durability().checkpoint(checkpoint);
		truncateLog(checkpoint.opNumber());
		recordPause(nowNanos);
		compare(idOf(checkpoint));
	}

	private void compare(CheckpointId id) {
		if (this.state.status() != Status.RECOVERING) {
			announce(id);
		}
		this.divergence.onCheckpoint(id);
	}

	private void announce(CheckpointId id) {
		this.state.knownMembership().broadcastToFollowers(new CheckpointTaken(this.state.header(), id));
	}

	private void truncateLog(long maxOpNumber) {
		onLogTruncated(this.retention.enforceLimits(maxOpNumber, this.latest));
	}

	private void onLogTruncated(long through) {
		this.state.durability().onLogTruncated(through);
		if (this.latest != null && this.latest.opNumber() < through && !this.fetching.wantsCheckpoint()) {
			this.latest = null;
		}
	}

	private void failed(long opNumber, Throwable ex) {
		this.state.stop(new Condition.Failed(Activity.TAKE_CHECKPOINT, opNumber, ex));
	}

	private void recordPause(long nanos) {
		this.longestPauseNanos = Math.max(this.longestPauseNanos, this.state.time().monotonicNanos() - nanos);
	}

	private void retain(Checkpoint checkpoint) {
		this.latest = checkpoint;
		this.latestId = idOf(checkpoint);
		this.latestSinceNanos = this.state.time().monotonicNanos();
	}

	private void rebase(LogBase base) {
		Log log = this.state.log();
		if (log.history().contains(base.viewstamp())) {
			CheckpointOptions options = this.state.options().checkpoints();
			log.truncate(base.opNumber(), options.retainedEntries(), options.retainedBytes());
		}
		else {
			log.reset(base);
		}
	}

	private History history(long opNumber) {
		return LogBase.recent(this.state.log().history().upTo(opNumber));
	}

	public static ProtocolSection section(Checkpoint checkpoint) {
		byte[] bytes = checkpoint.snapshot().section(ProtocolSection.NAME);
		if (bytes == null) {
			throw new IllegalArgumentException("The checkpoint has no section '" + ProtocolSection.NAME + "'");
		}
		ProtocolSection section = ProtocolSection.decode(bytes);
		if (!section.base().viewstamp().equals(checkpoint.viewstamp())) {
			throw new IllegalArgumentException("The checkpoint is for " + checkpoint.viewstamp()
					+ ", but its history ends with " + section.base().viewstamp());
		}
		return section;
	}

	public static CheckpointId idOf(Checkpoint checkpoint) {
		return new CheckpointId(checkpoint.viewstamp(), checkpoint.digest());
	}

}
