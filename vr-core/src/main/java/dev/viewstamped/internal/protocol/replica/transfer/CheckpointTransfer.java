package dev.viewstamped.internal.protocol.replica.transfer;

import java.util.List;
import java.util.function.Consumer;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.GetState;
import dev.viewstamped.internal.protocol.message.NewBase;
import dev.viewstamped.internal.protocol.message.NewCheckpoint;
import dev.viewstamped.internal.protocol.message.NewPages;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.replica.checkpoint.Checkpoints;
import dev.viewstamped.internal.protocol.replica.checkpoint.WitnessBase;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.TransferReport;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import org.jspecify.annotations.Nullable;

/**
 * The part of state transfer that fetches and installs a checkpoint when the missing
 * entries are no longer in any log (§5.2). If the source discards the checkpoint, the
 * transfer switches to a later one. It switches to an earlier one only if no member has
 * the checkpoint any more. Pages that were already received are reused. A witness that
 * keeps only the log needs no state. It receives one message with the op-number from
 * which its log continues.
 */
public final class CheckpointTransfer {

	private final ReplicaState state;

	private final Checkpoints checkpoints;

	private final TransferSources sources;

	private final PageTransfer pages;

	private final StateTransfer transfer;

	/**
	 * The checkpoint that is being fetched, or whose interrupted fetch may be resumed.
	 */
	private @Nullable CheckpointOffer wanted;

	/**
	 * A fetched checkpoint that is not installed yet, because the log entries after it
	 * are still being fetched.
	 */
	private @Nullable Checkpoint staged;

	/** The view whose log the staged checkpoint belongs to. */
	private long stagedView;

	/** When the entries after the checkpoint were last requested from the primary. */
	private long askedPrimaryNanos;

	CheckpointTransfer(ReplicaState state, Checkpoints checkpoints, TransferSources sources,
			BackgroundExecutor background, RepeatedFetches repetitions, StateTransfer transfer) {
		this.state = state;
		this.checkpoints = checkpoints;
		this.sources = sources;
		this.pages = new PageTransfer(state, sources, background, checkpoints, repetitions, this::onPagesFetched);
		this.transfer = transfer;
		this.askedPrimaryNanos = state.nowNanos() - state.timing().viewChangeTimeoutNanos();
	}

	public boolean isActive() {
		return this.pages.isActive();
	}

	/**
	 * Return when pages were last received during the current fetch.
	 */
	long lastProgressNanos() {
		return this.pages.lastProgressNanos();
	}

	@Nullable TransferReport report() {
		return this.pages.report();
	}

	public long receivedPages() {
		return this.pages.receivedPages();
	}

	public long receivedBytes() {
		return this.pages.receivedBytes();
	}

	/**
	 * Return the fetched checkpoint that is to be installed once the log entries after it
	 * have arrived, if any.
	 */
	@Nullable Checkpoint staged() {
		return this.staged;
	}

	/**
	 * Called when the replica starts to fetch a different log. Discard a checkpoint that
	 * was fetched but not installed, unless it matches that log and is still needed.
	 * @param common the op-number up to which this replica already has that log
	 */
	void retainFor(LogTarget target, long common) {
		Checkpoint held = this.staged;
		if (held != null && (held.opNumber() <= common
				|| !new CheckpointOffer(Checkpoints.idOf(held), this.stagedView).matches(target))) {
			this.staged = null;
		}
	}

	/**
	 * Resume an interrupted checkpoint fetch, now that the replica is fetching the given
	 * log.
	 * @return {@code false} if there is no checkpoint that is of use for that log
	 */
	boolean resume(LogTarget target) {
		CheckpointOffer before = this.wanted;
		if (before == null || before.opNumber() <= this.transfer.reachedOpNumber() || !before.matches(target)) {
			return false;
		}
		if (!this.state.witnesses().kindOf(target.source()).keepsState()) {
			// The source is a log-only witness, which has no checkpoint. Ask it for log
			// entries instead, because every member with the checkpoint may be down
			suspend();
			return false;
		}
		fetch(before, target.source(), true, target);
		return true;
	}

	void suspend() {
		this.pages.suspend();
	}

	void forget() {
		this.wanted = null;
		this.staged = null;
		this.pages.forget();
	}

	void tick() {
		this.pages.tick();
		holdLog();
	}

	/**
	 * While a checkpoint is fetched from another backup, periodically ask the primary for
	 * the log entries after it. These requests keep the primary from truncating the
	 * entries, which this backup will need next.
	 */
	private void holdLog() {
		CheckpointOffer fetching = this.wanted;
		if (fetching != null && this.pages.isActive() && this.transfer.target() == null && this.state.isBackup()
				&& this.pages.source() != this.state.primary()
				&& this.state.nowNanos() - this.askedPrimaryNanos >= this.state.timing().viewChangeTimeoutNanos()) {
			this.askedPrimaryNanos = this.state.nowNanos();
			this.state.send(this.state.primary(), new GetState(this.state.header(), fetching.opNumber() + 1));
		}
	}

	/**
	 * Handle a member's response that it has a checkpoint instead of the requested
	 * entries or pages. The response is ignored while pages are being fetched from
	 * another member, because acting on it would abort that fetch.
	 */
	public void on(NewCheckpoint message) {
		if (this.state.kind().keepsState()) {
			onOffer(message, message.checkpoint(), (offer) -> fetchIfItFits(offer, message));
		}
		else {
			this.state.network().ignored(message, "this witness keeps only the log");
		}
	}

	private void fetchIfItFits(CheckpointOffer offer, NewCheckpoint message) {
		this.state.limits()
			.heapRefusal()
			.apply(message.stateBytes())
			.ifPresentOrElse((reason) -> this.state.stop(new Condition.HeapTooSmall(reason)),
					() -> fetch(offer, message.header().from(), message.scheduled(), this.transfer.target()));
	}

	/**
	 * Handle a member's response that tells this log-only witness to skip the requested
	 * entries and continue its log at a later op-number.
	 */
	public void on(NewBase message) {
		if (this.state.kind().keepsState()) {
			this.state.network().ignored(message, "this replica needs the state");
			return;
		}
		// If this witness is a member, the entries that it skips were committed without
		// it, so a quorum of full members has them. A standby cannot assume that
		Viewstamp last = message.history().viewstamp(message.history().opNumber());

		Checkpoint base = new WitnessBase(message.history(), message.timestampNanos(), message.membership(),
				this.state.isMember() ? last.opNumber() : 0, last.epoch())
			.toCheckpoint();
		onOffer(message, Checkpoints.idOf(base), (offer) -> completed(base, offer, message.header().from()));
	}

	/**
	 * Decide whether to accept a checkpoint that another member offers.
	 * @param accept called if the checkpoint matches the wanted log and goes further than
	 * what this replica has
	 */
	private void onOffer(PeerMessage message, CheckpointId id, Consumer<CheckpointOffer> accept) {
		int from = message.header().from();
		LogTarget target = this.transfer.target();
		Membership later = (target != null) ? target.membership() : null;
		long epoch = (later != null) ? later.epoch() : this.state.epoch();
		CheckpointOffer offer = new CheckpointOffer(id,
				(message.header().epoch() == epoch) ? message.header().view() : CheckpointOffer.OTHER_EPOCH);
		CheckpointOffer fetching = this.pages.isActive() ? this.wanted : null;
		if ((target == null && !this.state.isBackup()) || (fetching != null && from != this.pages.source())
				|| (fetching != null && offer.id().equals(fetching.id()))) {
			this.state.network().ignored(message, "this replica does not need another checkpoint");
			return;
		}
		boolean fits = (target != null) ? offer.matches(target) : offer.view() == this.state.view();
		boolean further = offer.opNumber() > this.transfer.reachedOpNumber()
				&& (fetching == null || offer.opNumber() > fetching.opNumber());
		if (fits && further) {
			accept.accept(offer);
			return;
		}
		if (!fits && target != null && startsLater(offer, target)) {
			// Switch to the offered checkpoint, because the one fetched so far is no
			// longer available
			this.wanted = null;
			this.pages.suspend();
			this.transfer.startFetch(target.startingWith(offer.id(), from));
			return;
		}
		if (!fits && offer.view() > ((target != null) ? target.view() : this.state.view())) {
			this.transfer.onLaterViewSeen(offer.view());
		}
		// If no member has the checkpoint, ask for entries again: the members may have
		// restarted with an earlier checkpoint and a longer log
		if (fetching != null && !this.pages.refused()) {
			this.wanted = null;
			this.transfer.proceed();
		}
	}

	/**
	 * Return whether a replica that is entering a new epoch should fetch the offered
	 * checkpoint instead of the log that it was fetching. The checkpoint must be from
	 * that epoch and lie beyond the end of that log. Installing it makes the replica a
	 * backup in the checkpoint's view, so that it can take part in the next view change.
	 */
	private boolean startsLater(CheckpointOffer offer, LogTarget target) {
		Membership later = target.membership();
		Viewstamp last = offer.id().viewstamp();
		return later != null && last.epoch() == later.epoch() && last.view() >= target.view()
				&& last.opNumber() > target.history().opNumber()
				&& later.configuration().primary(last.view()) != this.state.self();
	}

	public void on(NewPages message) {
		this.pages.on(message);
	}

	/**
	 * Fetch the pages of a checkpoint.
	 * @param shared whether other members than the given one are expected to have it. If
	 * so, it is preferably fetched from a backup
	 */
	private void fetch(CheckpointOffer offer, int from, boolean shared, @Nullable LogTarget target) {
		if (target != null && target.onFarBehind() != null) {
			this.transfer.cancel();
			target.onFarBehind().run();
			return;
		}
		this.wanted = offer;
		long view = (target != null) ? target.view() : this.state.view();
		this.pages.fetch(offer.id(), shared ? this.sources.preferBackup(from, view) : from);
	}

	private void onPagesFetched(Checkpoint checkpoint) {
		if (this.wanted != null) {
			completed(checkpoint, this.wanted, this.pages.source());
		}
	}

	/**
	 * Handle a completely fetched checkpoint. A backup that is catching up within its
	 * view installs it immediately. A replica that is fetching a log in order to enter a
	 * view holds it back until the entries after it have arrived too.
	 */
	private void completed(Checkpoint checkpoint, CheckpointOffer offer, int source) {
		LogTarget target = this.transfer.target();
		if (checkpoint.opNumber() <= this.transfer.reachedOpNumber()) {
			return;
		}
		if (target != null && offer.matches(target)) {
			this.staged = checkpoint;
			this.stagedView = offer.view();
			this.transfer.continueAfterCheckpoint(source);
		}
		else if (target != null) {
			this.transfer.proceed();
		}
		else if (this.state.isBackup() && offer.view() == this.state.view()) {
			this.checkpoints.install(checkpoint);
			this.transfer.forget();
			if (this.state.isBackup()) {
				this.state.durability().install(checkpoint, List.of());
				this.transfer.proceed();
			}
		}
	}

}
