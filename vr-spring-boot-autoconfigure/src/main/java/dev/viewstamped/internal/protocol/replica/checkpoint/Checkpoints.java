package dev.viewstamped.internal.protocol.replica.checkpoint;

import dev.viewstamped.internal.protocol.replica.port.Condition.Failed.Activity;
import dev.viewstamped.internal.protocol.message.CheckpointTaken;
import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.log.Log;
import dev.viewstamped.internal.protocol.replica.log.LogBase;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.port.CheckpointOptions;
import dev.viewstamped.internal.protocol.replica.port.CheckpointReport;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.Status;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateMachine;

import org.jspecify.annotations.Nullable;

/**
 * Takes checkpoints and truncates the log (§5.1). The loop stops only while a snapshot is
 * taken; what has changed is packed and digested in the background, one checkpoint at a
 * time. The latest is kept, and the log from the one before it on, or from what a member
 * that fetches state needs next: what this replica has can always be had from it, so
 * dropping the rest of the log needs nobody's consent.
 */
public final class Checkpoints {

	/** How much more than otherwise is kept of the log for those that fetch state. */
	private static final int MOST_FOR_FETCHERS = 10;

	/** Such entries may take this part of the memory that there is for the log. */
	private static final int FETCHERS_SHARE = 3;

	/** The memory of the log to that of pages that only one of two checkpoints has. */
	private static final int LOG_PER_NEW_PAGES = 9;

	/** A smaller log is always kept from the checkpoint before the latest. */
	private static final long LARGE_LOG_BYTES = 8L << 20;

	private final ReplicaState state;

	private final StateMachine stateMachine;

	private final BackgroundExecutor background;

	private final LogApplier execution;

	private final FetchingMembers fetching;

	private final CheckpointSchedule clock;

	private final CheckpointThrottle stride;

	private final DivergenceDetector divergence;

	private @Nullable Checkpoint latest;

	/** Of the checkpoint before the latest; 0 if there was none. */
	private long earlierOpNumber;

	private long latestSinceNanos;

	private boolean underWay;

	/** Which state the replica has: another one after each that was installed. */
	private long generation;

	private long taken;

	private long longestPauseNanos;

	public Checkpoints(ReplicaState state, StateMachine stateMachine, BackgroundExecutor background,
			LogApplier execution, FetchingMembers fetching) {
		this.state = state;
		this.stateMachine = stateMachine;
		this.background = background;
		this.execution = execution;
		this.fetching = fetching;
		this.clock = new CheckpointSchedule(state.options().checkpoints());
		this.stride = new CheckpointThrottle(state.options().checkpoints().maxLogBytes() / LOG_PER_NEW_PAGES);
		this.divergence = new DivergenceDetector(state);
	}

	/**
	 * An entry was executed; a checkpoint may be due. None is taken of what the replica
	 * has left behind long ago: each would have the pages copied that change next.
	 */
	public void executed(Entry entry) {
		int rank = this.clock.executed(entry);
		boolean isWanted = rank >= this.stride.rank() || rank != CheckpointSchedule.NOT_DUE && hasLog(2.0 / 3);
		if (isWanted && !this.underWay && this.execution.hasCaughtUp()) {
			take(entry);
		}
	}

	/**
	 * Whether the log must not grow before some of it can go: before the checkpoint that
	 * is under way is done, or, with much that nobody could execute yet, before that is.
	 */
	public boolean isLogFull() {
		return isLogFull(1);
	}

	/**
	 * Whether the log would be full if it had only a part of its memory.
	 */
	public boolean isLogFull(double part) {
		boolean isExecuted = this.execution.executedNumber() == this.state.log().opNumber();
		return this.underWay && hasLog(part) || !isExecuted && hasLog(part * 4 / 3);
	}

	private boolean hasLog(double part) {
		return this.state.log().bytes() > part * this.state.options().checkpoints().maxLogBytes();
	}

	/**
	 * The latest checkpoint, complete with its digest.
	 */
	public @Nullable Checkpoint latest() {
		return this.latest;
	}

	/**
	 * A checkpoint that is kept.
	 */
	@Nullable Checkpoint find(CheckpointId id) {
		Checkpoint last = this.latest;
		return (last != null && idOf(last).equals(id)) ? last : null;
	}

	/**
	 * Take the state of a checkpoint that came from elsewhere: the service's state, the
	 * client table, what is executed and committed, and the base of the log. Entries of
	 * the log after the checkpoint stay if they follow it. Nothing happens if as much is
	 * executed here already. If the checkpoint cannot be read, the replica stops.
	 */
	public void install(Checkpoint checkpoint) {
		if (checkpoint.opNumber() <= this.execution.executedNumber()) {
			return;
		}
		try {
			ProtocolSection section = section(checkpoint);
			this.stateMachine.restore(checkpoint.opNumber(), checkpoint.snapshot());
			rebase(section.base());
			this.state.commit(checkpoint.opNumber());
			this.execution.install(checkpoint.opNumber(), section.clientTable(), section.membership());
			this.clock.restart(checkpoint.opNumber(), section.timestampNanos(), section.payloadBytes());
		}
		catch (Throwable ex) {
			this.state.stop(new Condition.Failed(Activity.INSTALL_CHECKPOINT, checkpoint.opNumber(), ex));
			return;
		}
		this.generation++;
		this.underWay = false;
		keep(checkpoint);
		this.divergence.reached(idOf(checkpoint));
	}

	/**
	 * Compare what another member has come to.
	 */
	public void on(CheckpointTaken message) {
		this.divergence.reached(message.header().from(), message.checkpoint());
	}

	public CheckpointReport report() {
		Checkpoint last = this.latest;
		if (last == null) {
			return new CheckpointReport(0, null, 0, this.taken, this.longestPauseNanos, this.divergence.count());
		}
		return new CheckpointReport(last.opNumber(), last.digest(),
				this.state.time().monotonicNanos() - this.latestSinceNanos, this.taken, this.longestPauseNanos,
				this.divergence.count());
	}

	private void take(Entry entry) {
		long startedNanos = this.state.time().monotonicNanos();
		Snapshot snapshot;
		try {
			snapshot = this.stateMachine.snapshot();
		}
		catch (Throwable ex) {
			failed(entry, ex);
			return;
		}
		ProtocolSection section = new ProtocolSection(entry.timestampNanos(), this.clock.payloadBytes(),
				history(entry.opNumber()), this.state.participants().executedMembership(),
				this.execution.clientTable().snapshot());
		pausedSince(startedNanos);
		this.stride.started(startedNanos);
		this.underWay = true;
		long begun = this.generation;
		this.background.run(
				() -> Checkpoint.take(entry.viewstamp(), snapshot.with(ProtocolSection.NAME, section.encode())),
				(checkpoint) -> {
					if (begun == this.generation && this.state.status() != Status.STOPPED) {
						completed(checkpoint);
					}
				}, (ex) -> {
					if (begun == this.generation) {
						failed(entry, ex);
					}
				});
	}

	private void completed(Checkpoint checkpoint) {
		this.underWay = false;
		long nowNanos = this.state.time().monotonicNanos();
		this.stride.completed(nowNanos, checkpoint.newBytes());
		this.taken++;
		keep(checkpoint);
		this.state.durability().checkpoint(checkpoint);
		truncateLog();
		pausedSince(nowNanos);
		if (this.state.status() != Status.RECOVERING) {
			this.state.participants().broadcastToFollowers(new CheckpointTaken(this.state.header(), idOf(checkpoint)));
		}
		this.divergence.reached(idOf(checkpoint));
	}

	/**
	 * What a member that fetches state needs next stays, as far as there is memory for
	 * it. One that asks and never hears the answer may not hold it for ever.
	 */
	private void truncateLog() {
		if (this.earlierOpNumber > 0) {
			CheckpointOptions options = this.state.options().checkpoints();
			long entries = options.keptEntries();
			long bytes = options.keptBytes();
			long through = this.earlierOpNumber;
			if (this.latest != null && hasLog(0.5) && this.state.log().bytes() > LARGE_LOG_BYTES) {
				// Two intervals between checkpoints would leave no room for the next one
				through = this.latest.opNumber();
			}
			long needed = through + 1 - this.fetching.neededOpNumber();
			if (needed > 0) {
				entries = Math.max(entries, Math.min(needed, MOST_FOR_FETCHERS * entries));
				bytes = Math.max(bytes, options.maxLogBytes() / FETCHERS_SHARE);
			}
			this.state.log().truncate(through, entries, bytes);
		}
	}

	private void failed(Entry entry, Throwable ex) {
		this.state.stop(new Condition.Failed(Activity.TAKE_CHECKPOINT, entry.opNumber(), ex));
	}

	private void pausedSince(long nanos) {
		this.longestPauseNanos = Math.max(this.longestPauseNanos, this.state.time().monotonicNanos() - nanos);
	}

	private void keep(Checkpoint checkpoint) {
		this.earlierOpNumber = (this.latest != null) ? this.latest.opNumber() : 0;
		this.latest = checkpoint;
		this.latestSinceNanos = this.state.time().monotonicNanos();
	}

	private void rebase(LogBase base) {
		Log log = this.state.log();
		if (log.history().contains(base.viewstamp())) {
			CheckpointOptions options = this.state.options().checkpoints();
			log.truncate(base.opNumber(), options.keptEntries(), options.keptBytes());
		}
		else {
			log.reset(base);
		}
	}

	private History history(long opNumber) {
		return this.state.log().history().upTo(opNumber).latest(LogBase.MAX_RUNS);
	}

	private static ProtocolSection section(Checkpoint checkpoint) {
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
