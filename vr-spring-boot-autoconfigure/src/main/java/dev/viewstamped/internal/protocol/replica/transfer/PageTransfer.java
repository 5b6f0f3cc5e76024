package dev.viewstamped.internal.protocol.replica.transfer;

import dev.viewstamped.internal.protocol.replica.port.Condition.Failed.Activity;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.viewstamped.internal.protocol.message.GetPages;
import dev.viewstamped.internal.protocol.message.NewPages;
import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.PageRange;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.Status;
import dev.viewstamped.internal.protocol.replica.port.TransferReport;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.protocol.state.CheckpointAssembly;
import dev.viewstamped.internal.protocol.state.CheckpointAssembly.MissingPages;

import org.jspecify.annotations.Nullable;

/**
 * Fetches the pages of one checkpoint (§5.1), aside from this replica's state. One
 * question is under way at a time, and the next one follows when the answer has been
 * verified: so a source with much to do, or behind a slow network, is asked less, and one
 * that is idle gives all it can. Pages are known by their digests, so any member that has
 * the checkpoint will do as source. What has come stays over a change of source and while
 * the transfer is suspended, and another checkpoint takes from it what is the same.
 */
final class PageTransfer {

	/** About as many as fit into an answer. */
	private static final int PAGES_IN_QUESTION = 256;

	/** How often a source is asked before another one is. */
	private static final int TRIES = 2;

	private static final int STEPS_BACK = 8;

	private final ReplicaState state;

	private final BackgroundExecutor background;

	private final Supplier<List<Checkpoint>> atHand;

	private final TransferSources sources;

	private final Consumer<Checkpoint> whenComplete;

	/** Which checkpoint is fetched. */
	private @Nullable CheckpointId id;

	/** What has come of it, or of the one before while it is being begun. */
	private @Nullable CheckpointAssembly assembly;

	private List<MissingPages> missing = List.of();

	private double progress;

	private long fetchedBytes;

	private boolean active;

	/** Whether the background is at work for the present fetch. */
	private boolean working;

	/** Number of the latest question. */
	private long question;

	/** Whether there was no useful answer to it yet. */
	private boolean asked;

	private long askedNanos;

	/**
	 * How long to wait for an answer. It doubles when none comes and shrinks little by
	 * little: members that are slow get slower by work that they do twice.
	 */
	private long timeoutNanos;

	private int source;

	/** Answers that the checkpoint is not there, since something came last. */
	private int refusals;

	/** Times that the source has not answered, since something came last. */
	private int unanswered;

	private long lastProgressNanos;

	private long pages;

	/** What earlier fetches of this transfer have brought. */
	private long earlierBytes;

	private long receivedPages;

	private long receivedBytes;

	/**
	 * @param atHand checkpoints of this replica
	 * @param whenComplete takes the checkpoint
	 */
	PageTransfer(ReplicaState state, TransferSources sources, BackgroundExecutor background,
			Supplier<List<Checkpoint>> atHand, Consumer<Checkpoint> whenComplete) {
		this.state = state;
		this.sources = sources;
		this.background = background;
		this.atHand = atHand;
		this.whenComplete = whenComplete;
		this.lastProgressNanos = state.nowNanos();
		this.timeoutNanos = leastTimeoutNanos();
	}

	private long leastTimeoutNanos() {
		return 2 * this.state.timing().heartbeatIntervalNanos();
	}

	boolean isActive() {
		return this.active;
	}

	int source() {
		return this.source;
	}

	/**
	 * When something came last; now, if it is this replica that takes its time.
	 */
	long lastProgressNanos() {
		return (this.active && this.working) ? this.state.nowNanos() : this.lastProgressNanos;
	}

	/**
	 * Fetch a checkpoint, or go on fetching it.
	 * @param from the member to ask first, if it is not being fetched already
	 */
	void fetch(CheckpointId wanted, int from) {
		this.active = true;
		this.refusals = 0;
		this.lastProgressNanos = this.state.nowNanos();
		if (!wanted.equals(this.id)) {
			this.source = from;
			this.unanswered = 0;
			this.asked = false;
			begin(wanted);
		}
		completeOrAsk();
	}

	private void begin(CheckpointId begun) {
		if (this.id == null) {
			this.pages = 0;
			this.earlierBytes = 0;
		}
		this.earlierBytes += this.fetchedBytes;
		this.fetchedBytes = 0;
		this.progress = 0;
		this.id = begun;
		List<Checkpoint> known = this.atHand.get();
		CheckpointAssembly earlier = this.assembly;
		work(begun, () -> new Step(new CheckpointAssembly(begun.digest(), known, earlier), 0));
	}

	/**
	 * Ask for nothing more until the next fetch. What has come is kept.
	 */
	void suspend() {
		this.active = false;
	}

	/**
	 * Forget all that has come.
	 */
	void forget() {
		this.active = false;
		this.id = null;
		this.assembly = null;
		this.fetchedBytes = 0;
		this.asked = false;
	}

	/**
	 * Take an answer. One to an earlier question is dropped, since the same pages were
	 * asked for again.
	 */
	void on(NewPages message) {
		CheckpointId current = this.id;
		CheckpointAssembly begun = this.assembly;
		this.receivedPages += message.pages().size();
		this.receivedBytes += message.bytes();
		if (current != null && begun != null && this.asked && !this.working && this.question == message.question()) {
			work(current, () -> new Step(begun, begun.accept(message.pages(), message.rest())));
		}
		else {
			this.state.network().ignored(message, "this replica is not waiting for these pages");
		}
	}

	/**
	 * The source has answered that it does not have the checkpoint.
	 * @return whether there is another one to ask
	 */
	boolean refused() {
		this.refusals++;
		if (this.refusals >= this.state.participants().sources().size() - 1) {
			suspend();
			return false;
		}
		nextSource();
		completeOrAsk();
		return true;
	}

	/**
	 * Another member may no longer have what is fetched, and a member that answers late
	 * gets no faster by being left: so the source is asked again first.
	 */
	void tick() {
		if (this.active && this.asked && !this.working
				&& this.state.nowNanos() - this.askedNanos >= this.timeoutNanos) {
			this.timeoutNanos = Math.min(2 * this.timeoutNanos, this.state.timing().viewChangeTimeoutNanos());
			this.unanswered++;
			if (this.unanswered < TRIES && this.sources.isInContact(this.source)) {
				this.asked = false;
			}
			else {
				nextSource();
			}
		}
		completeOrAsk();
	}

	/**
	 * How far the transfer is.
	 * @return {@code null} if none is under way
	 */
	@Nullable TransferReport report() {
		CheckpointId current = this.id;
		return (current == null || !this.active) ? null : new TransferReport(current.opNumber(), this.source,
				this.progress, this.earlierBytes + this.fetchedBytes, this.pages);
	}

	/**
	 * Pages, or parts of large ones, that have come in all transfers.
	 */
	long receivedPages() {
		return this.receivedPages;
	}

	/**
	 * Bytes of them.
	 */
	long receivedBytes() {
		return this.receivedBytes;
	}

	private void nextSource() {
		this.source = this.sources.after(this.source);
		this.unanswered = 0;
		this.asked = false;
	}

	private void completeOrAsk() {
		CheckpointId current = this.id;
		CheckpointAssembly begun = this.assembly;
		if (!this.active || this.working || begun == null || current == null) {
			return;
		}
		if (begun.isComplete()) {
			this.active = false;
			this.whenComplete.accept(begun.checkpoint());
		}
		else if (!this.asked) {
			this.asked = true;
			this.question++;
			this.askedNanos = this.state.nowNanos();
			this.state.send(this.source,
					new GetPages(this.state.header(), current, this.question, begun.offset(),
							this.missing.stream()
								.map((pages) -> new PageRange(pages.path(), pages.from(), pages.to()))
								.toList()));
		}
	}

	private void work(CheckpointId on, Supplier<Step> step) {
		this.working = true;
		this.background.run(step, (result) -> done(on, result), (failure) -> failed(on, failure));
	}

	private void done(CheckpointId on, Step step) {
		if (on != this.id || this.state.status() == Status.STOPPED) {
			return;
		}
		this.state.readClock();
		this.working = false;
		boolean first = step.assembly() != this.assembly;
		this.assembly = step.assembly();
		this.missing = step.missing();
		this.progress = step.assembly().progress();
		this.fetchedBytes = step.assembly().fetchedBytes();
		this.pages += step.useful();
		if (first || step.useful() > 0) {
			this.lastProgressNanos = this.state.nowNanos();
			this.refusals = 0;
			this.unanswered = 0;
			this.asked = false;
			this.timeoutNanos = Math.max(this.timeoutNanos - this.timeoutNanos / STEPS_BACK, leastTimeoutNanos());
		}
		completeOrAsk();
	}

	private void failed(CheckpointId on, Throwable ex) {
		if (on == this.id) {
			this.state.stop(new Condition.Failed(Activity.INSTALL_CHECKPOINT, on.opNumber(), ex));
		}
	}

	/**
	 * What the background has done: digests of pages take too long for the loop.
	 *
	 * @param useful pages or parts of pages that were of use
	 * @param missing pages to ask for
	 */
	private record Step(CheckpointAssembly assembly, int useful, List<MissingPages> missing) {

		private Step(CheckpointAssembly assembly, int useful) {
			this(assembly, useful, assembly.missing(PAGES_IN_QUESTION));
		}

	}

}
