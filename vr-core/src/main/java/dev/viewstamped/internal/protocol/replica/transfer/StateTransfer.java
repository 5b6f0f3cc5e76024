package dev.viewstamped.internal.protocol.replica.transfer;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.protocol.message.GetState;
import dev.viewstamped.internal.protocol.message.GetView;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.replica.checkpoint.Checkpoints;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.core.Transitions;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.report.TransferReport;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import org.jspecify.annotations.Nullable;

/**
 * State transfer (§5.2), which fetches the entries that this replica's log lacks. A
 * backup that lacks the tail of its own view's log fetches and appends it. If the other
 * members have truncated those entries, it first fetches a checkpoint and installs it as
 * soon as it is complete.
 * <p>
 * A replica that is to become normal in another view fetches the missing part of that
 * view's log into a buffer, starting with a checkpoint if necessary. Once nothing is
 * missing, it changes its log, view and status in one step. Until then its log, its last
 * normal view and its part in any view change are unaffected, because requesting state
 * must never discard state.
 */
public final class StateTransfer {

	private final ReplicaState state;

	private final Checkpoints checkpoints;

	private final CheckpointTransfer checkpoint;

	private final TransferSources sources;

	private final RepeatedFetches repetitions;

	private final Transitions transitions;

	private @Nullable LogTarget target;

	private int source;

	/** The last op-number at which the local log matches the log being fetched. */
	private long common;

	/**
	 * The log entries fetched so far, which are buffered until the log is complete.
	 */
	private List<Entry> fetched = new ArrayList<>();

	private long lastRequestNanos;

	private long lastProgressNanos;

	private long lastGetViewNanos;

	private boolean outdated;

	/** Whether the source has responded that it has no further entries. */
	private boolean sourceExhausted;

	public StateTransfer(ReplicaState state, Checkpoints checkpoints, TransferSources sources,
			BackgroundExecutor background, Transitions transitions) {
		this.state = state;
		this.checkpoints = checkpoints;
		this.sources = sources;
		this.repetitions = new RepeatedFetches(state);
		this.checkpoint = new CheckpointTransfer(state, checkpoints, sources, background, this.repetitions, this);
		this.transitions = transitions;
		this.lastRequestNanos = state.nowNanos() - state.timing().viewChangeTimeoutNanos();
		this.lastGetViewNanos = this.lastRequestNanos;
		this.lastProgressNanos = state.nowNanos();
	}

	public boolean isActive() {
		return this.target != null;
	}

	public @Nullable LogTarget target() {
		return this.target;
	}

	/**
	 * Return the progress of the checkpoint transfer.
	 * @return the report, or {@code null} if no checkpoint transfer is in progress
	 */
	public @Nullable TransferReport report() {
		return this.checkpoint.report();
	}

	/**
	 * Return the op-number up to which this replica has the log that it is fetching,
	 * counting both its own log entries and those fetched so far.
	 */
	public long reachedOpNumber() {
		LogTarget current = this.target;
		return (current != null) ? start() + this.fetched.size() : this.state.log().opNumber();
	}

	/** Return whether this replica has given up asking for pacing, for a while. */
	public boolean isOutrun() {
		return this.repetitions.isResting();
	}

	public long lastProgressNanos() {
		return Math.max(this.lastProgressNanos, this.checkpoint.lastProgressNanos());
	}

	/**
	 * Return whether a member has moved to a later view than that of the log being
	 * fetched, so that the caller must choose again which log to fetch.
	 */
	public boolean isOutdated() {
		return this.outdated;
	}

	/**
	 * Start fetching the missing part of a view's log, which replaces this replica's log
	 * once it is complete. Data from an earlier fetch is reused where it matches.
	 */
	public void startFetch(LogTarget newTarget) {
		this.state.check(!this.state.isNormal(), "a normal replica does not replace its log");
		this.outdated = false;
		this.common = this.state.log().history().commonWith(newTarget.history(), this.state.commitNumber());
		this.checkpoint.retainFor(newTarget, this.common);
		this.fetched = newTarget.entriesAfter(start(), this.fetched);
		this.target = newTarget;
		this.source = newTarget.source();
		this.lastProgressNanos = this.state.nowNanos();
		if (!this.checkpoint.resume(newTarget)) {
			continueOrInstall(newTarget);
		}
	}

	/**
	 * Stop fetching a log. The data fetched so far is kept for the next fetch to reuse.
	 */
	public void cancel() {
		this.target = null;
		this.outdated = false;
		this.checkpoint.suspend();
	}

	/**
	 * Stop fetching a log, and discard the data fetched so far. Unlike after
	 * {@link #cancel()}, the next fetch cannot reuse it, which would be unsafe if the
	 * replica has joined another group in the meantime.
	 */
	public void forget() {
		this.target = null;
		this.fetched = new ArrayList<>();
		this.checkpoint.forget();
	}

	/**
	 * Request the entries after this backup's log from the primary of its view.
	 */
	public void fillGap() {
		if (this.target == null && !this.checkpoint.isActive()
				&& due(this.lastRequestNanos, this.state.timing().heartbeatIntervalNanos() / 2)) {
			request(this.state.primary(), this.state.log().opNumber() + 1);
		}
	}

	/**
	 * Ask the primary for the next missing log entries without the usual delay between
	 * requests. Called when the previous response has made progress.
	 */
	public void continueGap() {
		request(this.state.primary(), this.state.log().opNumber() + 1);
	}

	/**
	 * Request the log of a view in which another replica is normal, if that view is later
	 * than this replica's.
	 */
	public void onNormalView(long view) {
		if (view > this.state.view()) {
			requestView(view);
		}
	}

	/**
	 * Request the log of a later view that this replica has learned of.
	 */
	public void requestView(long view) {
		int primary = this.state.knownMembership().primaryToAsk(view);
		if (primary != this.state.self()
				&& due(this.lastGetViewNanos, this.state.timing().heartbeatIntervalNanos() / 2)) {
			this.lastGetViewNanos = this.state.nowNanos();
			this.state.send(primary, new GetView(this.state.header(), view));
		}
	}

	/**
	 * Buffer the received entries of the log that is being fetched.
	 */
	public void on(NewState newState) {
		LogTarget current = this.target;
		if (current == null) {
			this.state.network().ignored(newState, "this replica is not fetching a log");
			return;
		}
		Runnable onFarBehind = current.onFarBehind();
		if (onFarBehind != null && newState.entries().isEmpty() && newState.parent().opNumber() > reachedOpNumber()) {
			// The sender has truncated the missing entries
			cancel();
			onFarBehind.run();
			return;
		}
		if (newState.header().from() == this.source) {
			this.sourceExhausted = newState.entries().isEmpty();
		}
		boolean progress = false;
		for (Entry entry : newState.entries()) {
			if (entry.opNumber() == reachedOpNumber() + 1 && current.history().contains(entry)
					&& entry.timestampNanos() > reachedTimestampNanos()) {
				this.fetched.add(entry);
				progress = true;
			}
		}
		if (progress) {
			this.lastProgressNanos = this.state.nowNanos();
			continueOrInstall(current);
		}
		else {
			this.state.network().ignored(newState, "it contains no entries that follow those already fetched");
		}
	}

	public CheckpointTransfer checkpoint() {
		return this.checkpoint;
	}

	/**
	 * Continue with the log entries after a checkpoint that has just been fetched. The
	 * member that sent the checkpoint is asked first, because it still has those entries,
	 * whereas other members may have truncated them.
	 */
	void continueAfterCheckpoint(int from) {
		this.sourceExhausted = false;
		this.fetched = new ArrayList<>();
		if (this.sources.isInContact(from)) {
			this.source = from;
		}
		this.lastProgressNanos = this.state.nowNanos();
		proceed();
	}

	/**
	 * Request the next missing log entries. They belong to the log of the view that this
	 * replica is entering, if any, and otherwise to the log of its current view.
	 */
	void proceed() {
		LogTarget current = this.target;
		if (current != null) {
			continueOrInstall(current);
		}
		else {
			continueGap();
		}
	}

	/**
	 * Handle a source that has moved to a later view.
	 */
	void onLaterViewSeen(long view) {
		this.outdated = true;
		if (this.state.status() != Status.RECOVERING) {
			requestView(view);
		}
	}

	public void tick() {
		LogTarget current = this.target;
		this.checkpoint.tick();
		if (current != null && !this.checkpoint.isActive()
				&& due(this.lastRequestNanos, this.state.timing().heartbeatIntervalNanos() * 2)) {
			if (this.checkpoint.staged() == null || !this.sources.isInContact(this.source) || this.sourceExhausted
					|| due(lastProgressNanos(), this.state.timing().viewChangeTimeoutNanos())) {
				nextSource();
			}
			continueOrInstall(current);
		}
	}

	private void continueOrInstall(LogTarget current) {
		long reached = reachedOpNumber();
		if (reached < current.history().opNumber()) {
			request(this.source, reached + 1);
		}
		else {
			install(current);
		}
	}

	private void install(LogTarget current) {
		this.target = null;
		if (!current.stillValid().getAsBoolean()) {
			return;
		}
		if (this.common < this.state.commitNumber()) {
			this.state.stop(new Condition.LogMismatch(current.view(), this.common + 1));
			return;
		}
		Checkpoint staged = this.checkpoint.staged();
		List<Entry> suffix = this.fetched;
		long keep = start();
		if (staged != null) {
			this.checkpoints.install(staged);
			if (this.state.status() == Status.STOPPED) {
				return;
			}
		}
		this.state.log().replaceAfter(keep, suffix);
		forget();
		Runnable persist = () -> {
			this.state.commit(current.commitNumber());
			if (staged != null) {
				this.state.durability().install(staged, suffix);
			}
			else {
				this.state.durability().replace(keep, suffix);
			}
		};
		Membership later = current.membership();
		if (later != null) {
			this.transitions.becomeNormal(later, current.view(), persist);
		}
		else {
			this.transitions.becomeNormal(current.view(), persist);
		}
	}

	/** Return the op-number that directly precedes the first log entry to fetch. */
	private long start() {
		Checkpoint staged = this.checkpoint.staged();
		return (staged != null) ? staged.opNumber() : this.common;
	}

	private long reachedTimestampNanos() {
		if (!this.fetched.isEmpty()) {
			return this.fetched.getLast().timestampNanos();
		}
		// Return 0 after a fetched checkpoint, whose time is unknown until it is
		// installed
		return (this.checkpoint.staged() != null) ? 0 : this.state.log().timestampNanos(this.common);
	}

	/**
	 * Switch to another source. Any member that has the entries can serve them, because a
	 * viewstamp identifies an entry.
	 */
	private void nextSource() {
		this.source = this.sources.after(this.source);
		this.sourceExhausted = false;
	}

	private void request(int from, long fromOpNumber) {
		this.lastRequestNanos = this.state.nowNanos();
		long skipBytes = this.state.kind().keepsState() ? GetState.NEVER_SKIP
				: this.state.options().checkpoints().maxLogBytes() / 2;
		this.state.send(from, new GetState(this.state.header(), fromOpNumber, skipBytes));
		this.repetitions.onEntriesRequested(fromOpNumber);
	}

	private boolean due(long sinceNanos, long intervalNanos) {
		return this.state.nowNanos() - sinceNanos >= intervalNanos;
	}

}
