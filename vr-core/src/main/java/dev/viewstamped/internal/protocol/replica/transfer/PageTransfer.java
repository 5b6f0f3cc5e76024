package dev.viewstamped.internal.protocol.replica.transfer;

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
import dev.viewstamped.internal.protocol.replica.port.Condition.Failed.Activity;
import dev.viewstamped.internal.protocol.replica.port.Status;
import dev.viewstamped.internal.protocol.replica.port.TransferReport;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.protocol.state.CheckpointAssembly;
import dev.viewstamped.internal.protocol.state.CheckpointAssembly.MissingPages;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the pages of one checkpoint (§5.1) without changing this replica's state. One
 * request is in flight at a time, and the next is sent once the response has been
 * verified. This provides backpressure: a busy source, or one behind a slow network,
 * receives fewer requests, while an idle source serves at full speed. Pages are
 * identified by their digests, so any member that has the checkpoint can be the source.
 * Received pages are retained when the source changes or the transfer is suspended, and
 * another checkpoint reuses those that are identical.
 */
final class PageTransfer {

	/** Roughly the number of pages that fit into one response. */
	private static final int PAGES_PER_REQUEST = 256;

	/** The number of attempts with one source before switching to another. */
	private static final int ATTEMPTS_PER_SOURCE = 2;

	private static final int TIMEOUT_DECAY_DIVISOR = 8;

	private final ReplicaState state;

	private final BackgroundExecutor background;

	private final Supplier<Supplier<List<Checkpoint>>> localPages;

	private final TransferSources sources;

	private final Consumer<Checkpoint> onComplete;

	private @Nullable CheckpointId id;

	/**
	 * The pages received so far. While a fetch is starting, these still belong to the
	 * previous checkpoint.
	 */
	private @Nullable CheckpointAssembly assembly;

	private List<MissingPages> missing = List.of();

	private double progress;

	private long fetchedBytes;

	private boolean active;

	/** Whether a background task is running for the current fetch. */
	private boolean working;

	/** The number of the latest request. */
	private long requestNumber;

	/** Whether the latest request is still waiting for a useful response. */
	private boolean requestInFlight;

	private long requestedNanos;

	/**
	 * How long to wait for a response. It doubles after each timeout and shrinks
	 * gradually, because duplicate requests make a slow member even slower.
	 */
	private long timeoutNanos;

	private int source;

	/**
	 * The number of responses since the last progress that reported the checkpoint as
	 * unavailable.
	 */
	private int refusals;

	/**
	 * The number of requests since the last progress that the source did not respond to.
	 */
	private int unanswered;

	private long lastProgressNanos;

	private long pages;

	/** The bytes received for checkpoints that this transfer abandoned for another. */
	private long earlierBytes;

	private long receivedPages;

	private long receivedBytes;

	/**
	 * Create an instance.
	 * @param localPages captures this replica's own state, whose pages are then encoded
	 * in the background
	 * @param onComplete receives the completed checkpoint
	 */
	PageTransfer(ReplicaState state, TransferSources sources, BackgroundExecutor background,
			Supplier<Supplier<List<Checkpoint>>> localPages, Consumer<Checkpoint> onComplete) {
		this.state = state;
		this.sources = sources;
		this.background = background;
		this.localPages = localPages;
		this.onComplete = onComplete;
		this.lastProgressNanos = state.nowNanos();
		this.timeoutNanos = minTimeoutNanos();
	}

	private long minTimeoutNanos() {
		return 2 * this.state.timing().heartbeatIntervalNanos();
	}

	boolean isActive() {
		return this.active;
	}

	int source() {
		return this.source;
	}

	/**
	 * Return when the transfer last made progress, or the current time while this replica
	 * itself is processing pages.
	 */
	long lastProgressNanos() {
		return (this.active && this.working) ? this.state.nowNanos() : this.lastProgressNanos;
	}

	/**
	 * Start or resume fetching a checkpoint.
	 * @param from the member to ask first, unless the checkpoint is already being fetched
	 */
	void fetch(CheckpointId wanted, int from) {
		this.active = true;
		this.refusals = 0;
		this.lastProgressNanos = this.state.nowNanos();
		if (!wanted.equals(this.id)) {
			this.source = from;
			this.unanswered = 0;
			this.requestInFlight = false;
			start(wanted);
		}
		completeOrRequest();
	}

	private void start(CheckpointId started) {
		if (this.id == null) {
			this.pages = 0;
			this.earlierBytes = 0;
		}
		this.earlierBytes += this.fetchedBytes;
		this.fetchedBytes = 0;
		this.progress = 0;
		this.id = started;
		Supplier<List<Checkpoint>> known = this.localPages.get();
		CheckpointAssembly earlier = this.assembly;
		work(started, () -> new Step(new CheckpointAssembly(started.digest(), known.get(), earlier), 0));
	}

	/**
	 * Stop sending requests until the next fetch. Received pages are retained.
	 */
	void suspend() {
		this.active = false;
	}

	void forget() {
		this.active = false;
		this.id = null;
		this.assembly = null;
		this.fetchedBytes = 0;
		this.requestInFlight = false;
	}

	/**
	 * Handle a response. A response to an earlier request is dropped, because the same
	 * pages have been requested again.
	 */
	void on(NewPages message) {
		CheckpointId current = this.id;
		CheckpointAssembly started = this.assembly;
		this.receivedPages += message.pages().size();
		this.receivedBytes += message.bytes();
		if (current != null && started != null && this.requestInFlight && !this.working
				&& this.requestNumber == message.requestNumber()) {
			work(current, () -> new Step(started, started.accept(message.pages(), message.remainingBytes())));
		}
		else {
			this.state.network().ignored(message, "this replica is not waiting for these pages");
		}
	}

	/**
	 * Handle the source's response that it does not have the checkpoint.
	 * @return whether there is another source to try
	 */
	boolean refused() {
		this.refusals++;
		if (this.refusals >= this.state.participants().sources().size() - 1) {
			suspend();
			return false;
		}
		nextSource();
		completeOrRequest();
		return true;
	}

	/**
	 * Handle a timeout by retrying the same source first. Another member may no longer
	 * have the checkpoint, and switching does not make a slow member any faster.
	 */
	void tick() {
		if (this.active && this.requestInFlight && !this.working
				&& this.state.nowNanos() - this.requestedNanos >= this.timeoutNanos) {
			this.timeoutNanos = Math.min(2 * this.timeoutNanos, this.state.timing().viewChangeTimeoutNanos());
			this.unanswered++;
			if (this.unanswered < ATTEMPTS_PER_SOURCE && this.sources.isInContact(this.source)) {
				this.requestInFlight = false;
			}
			else {
				nextSource();
			}
		}
		completeOrRequest();
	}

	@Nullable TransferReport report() {
		CheckpointId current = this.id;
		return (current == null || !this.active) ? null : new TransferReport(current.opNumber(), this.source,
				this.progress, this.earlierBytes + this.fetchedBytes, this.pages);
	}

	/**
	 * Return the number of pages, or parts of large pages, received in all transfers.
	 */
	long receivedPages() {
		return this.receivedPages;
	}

	/**
	 * Return the number of page bytes received in all transfers.
	 */
	long receivedBytes() {
		return this.receivedBytes;
	}

	private void nextSource() {
		this.source = this.sources.withStateAfter(this.source);
		this.unanswered = 0;
		this.requestInFlight = false;
	}

	private void completeOrRequest() {
		CheckpointId current = this.id;
		CheckpointAssembly started = this.assembly;
		if (!this.active || this.working || started == null || current == null) {
			return;
		}
		if (started.isComplete()) {
			this.active = false;
			this.onComplete.accept(started.checkpoint());
		}
		else if (!this.requestInFlight) {
			this.requestInFlight = true;
			this.requestNumber++;
			this.requestedNanos = this.state.nowNanos();
			this.state.send(this.source,
					new GetPages(this.state.header(), current, this.requestNumber, started.offset(),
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
			this.requestInFlight = false;
			this.timeoutNanos = Math.max(this.timeoutNanos - this.timeoutNanos / TIMEOUT_DECAY_DIVISOR,
					minTimeoutNanos());
		}
		completeOrRequest();
	}

	private void failed(CheckpointId on, Throwable ex) {
		if (on == this.id) {
			this.state.stop(new Condition.Failed(Activity.INSTALL_CHECKPOINT, on.opNumber(), ex));
		}
	}

	/**
	 * The result of a background task. Computing page digests is too slow for the event
	 * loop.
	 *
	 * @param useful the number of useful pages or parts of pages
	 * @param missing the pages to request next
	 */
	private record Step(CheckpointAssembly assembly, int useful, List<MissingPages> missing) {

		private Step(CheckpointAssembly assembly, int useful) {
			this(assembly, useful, assembly.missing(PAGES_PER_REQUEST));
		}

	}

}
