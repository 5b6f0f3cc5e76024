package dev.viewstamped.internal.protocol.replica.transfer;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.message.GetPages;
import dev.viewstamped.internal.protocol.message.NewPages;
import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.PageRange;
import dev.viewstamped.internal.protocol.replica.checkpoint.Checkpoints;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Condition.Failed.Activity;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.report.TransferReport;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.protocol.state.CheckpointAssembly;
import dev.viewstamped.internal.protocol.state.CheckpointAssembly.Lane;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the pages of one checkpoint (§5.1) without changing this replica's state.
 * Several requests are in flight, as the {@link TransferWindow} allows, while earlier
 * responses are verified in the background. Each has a lane of its own, so responses may
 * arrive in any order. A lane sends its next request only after that verification, which
 * bounds the unverified bytes.
 * <p>
 * Pages are identified by their digests, so any member that has the checkpoint can be the
 * source. Received pages are retained when the source changes or the transfer is
 * suspended, and another checkpoint reuses those that are identical.
 */
final class PageTransfer {

	private static final int MIN_PAGES_PER_REQUEST = 8;

	private static final int MAX_PAGES_PER_REQUEST = 256;

	/** The number of attempts with one source before switching to another. */
	private static final int ATTEMPTS_PER_SOURCE = 2;

	private static final int TIMEOUT_DECAY_DIVISOR = 8;

	/** Responses may queue up for a heartbeat interval divided by this number. */
	private static final int QUEUEING_DIVISOR = 4;

	private final ReplicaState state;

	private final BackgroundExecutor background;

	private final Checkpoints checkpoints;

	private final TransferSources sources;

	private final Consumer<Checkpoint> onComplete;

	private @Nullable CheckpointId id;

	/**
	 * The pages received so far. While a fetch is starting, these still belong to the
	 * previous checkpoint.
	 */
	private @Nullable CheckpointAssembly assembly;

	/** The result of the current fetch, once it is complete. */
	private @Nullable Checkpoint fetched;

	private final TransferWindow window;

	private final RepeatedFetches repetitions;

	/** The lanes that wait neither for a response nor for its verification. */
	private final Deque<Lane> ready = new ArrayDeque<>();

	/** The requests that wait for a useful response, by number. */
	private final NavigableMap<Long, Request> inFlight = new TreeMap<>();

	/**
	 * Enough pages to fill a response. More would leave no large pages to other lanes.
	 */
	private int pagesPerRequest = MIN_PAGES_PER_REQUEST;

	private double progress;

	private long fetchedBytes;

	private boolean active;

	/** The number of background tasks of the current fetch. */
	private int tasks;

	/** Incremented to ignore the background tasks of an earlier fetch. */
	private long generation;

	/** The number of the latest request. */
	private long requestNumber;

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
	 * @param onComplete receives the completed checkpoint
	 */
	PageTransfer(ReplicaState state, TransferSources sources, BackgroundExecutor background, Checkpoints checkpoints,
			RepeatedFetches repetitions, Consumer<Checkpoint> onComplete) {
		this.state = state;
		this.sources = sources;
		this.background = background;
		this.checkpoints = checkpoints;
		this.onComplete = onComplete;
		this.repetitions = repetitions;
		this.lastProgressNanos = state.nowNanos();
		this.timeoutNanos = minTimeoutNanos();
		this.window = new TransferWindow(state.timing().heartbeatIntervalNanos() / QUEUEING_DIVISOR,
				state.options().checkpoints().maxPageBytes());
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
	 * itself is processing pages or making room for them.
	 */
	long lastProgressNanos() {
		boolean busy = this.tasks > 0 || !this.checkpoints.hasRoomForPages();
		return (this.active && busy) ? this.state.nowNanos() : this.lastProgressNanos;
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
		abandon();
		this.progress = 0;
		this.id = started;
		this.repetitions.onStarted();
		Supplier<List<Checkpoint>> known = this.checkpoints.localPages();
		CheckpointAssembly earlier = this.assembly;
		work(() -> new CheckpointAssembly(started.digest(), known.get(), earlier), (created) -> {
			this.assembly = created;
			Stream.generate(created::newLane).limit(TransferWindow.MAX_REQUESTS).forEach(this.ready::add);
			onProgress(created);
		});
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
		this.checkpoints.onFetched(null);
		abandon();
	}

	private void abandon() {
		cancelRequests();
		this.ready.clear();
		this.generation++;
		this.tasks = 0;
		this.fetched = null;
		this.fetchedBytes = 0;
	}

	/**
	 * Handle a response. One to a cancelled request is dropped, because the same pages
	 * are requested again.
	 */
	void on(NewPages message) {
		this.receivedPages += message.pages().size();
		this.receivedBytes += message.bytes();
		Request request = this.inFlight.remove(message.requestNumber());
		if (request == null) {
			this.state.network().ignored(message, "this replica is not waiting for these pages");
			return;
		}
		this.window.onResponse(this.state.nowNanos() - request.sentNanos(), message.bytes());
		work(() -> request.lane().verify(message.pages(), message.remainingBytes()), (useful) -> {
			if (useful == 0) {
				// Let the request time out, instead of repeating it at once
				this.inFlight.put(message.requestNumber(), request);
				return;
			}
			request.lane().install();
			this.ready.add(request.lane());
			this.pages += useful;
			this.repetitions.onPagesReceived();
			this.pagesPerRequest = Math.min(MIN_PAGES_PER_REQUEST + 2 * useful, MAX_PAGES_PER_REQUEST);
			onProgress(Objects.requireNonNull(this.assembly));
		});
		completeOrRequest();
	}

	private void onProgress(CheckpointAssembly current) {
		this.checkpoints.onFetched(current);
		this.progress = current.progress();
		this.fetchedBytes = current.fetchedBytes();
		this.lastProgressNanos = this.state.nowNanos();
		this.refusals = 0;
		this.unanswered = 0;
		this.timeoutNanos = Math.max(this.timeoutNanos - this.timeoutNanos / TIMEOUT_DECAY_DIVISOR, minTimeoutNanos());
		if (current.isComplete()) {
			this.repetitions.onCompleted();
			work(current::checkpoint, (checkpoint) -> this.fetched = checkpoint);
		}
	}

	/**
	 * Handle the source's response that it does not have the checkpoint.
	 * @return whether there is another source to try
	 */
	boolean refused() {
		this.refusals++;
		if (this.refusals >= this.state.knownMembership().sources().size() - 1) {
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
		if (this.active && !this.inFlight.isEmpty()
				&& this.state.nowNanos() - this.inFlight.firstEntry().getValue().sentNanos() >= this.timeoutNanos) {
			this.timeoutNanos = Math.min(2 * this.timeoutNanos, this.state.timing().viewChangeTimeoutNanos());
			this.unanswered++;
			if (this.unanswered < ATTEMPTS_PER_SOURCE && this.sources.isInContact(this.source)) {
				cancelRequests();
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
		cancelRequests();
	}

	/**
	 * Give up the requests in flight, so that their pages are the next to be requested.
	 */
	private void cancelRequests() {
		this.inFlight.descendingMap().values().forEach((request) -> this.ready.addFirst(request.lane()));
		this.inFlight.clear();
		this.window.reset();
	}

	private void completeOrRequest() {
		if (!this.active) {
			return;
		}
		if (this.fetched != null) {
			this.active = false;
			this.onComplete.accept(this.fetched);
			return;
		}
		if (!this.checkpoints.hasRoomForPages()) {
			return;
		}
		for (int left = this.ready.size(); left > 0 && this.inFlight.size() < this.window.requests(); left--) {
			request(this.ready.remove());
		}
	}

	private void request(Lane lane) {
		List<PageRange> missing = lane.missing(this.pagesPerRequest)
			.stream()
			.map((pages) -> new PageRange(pages.path(), pages.from(), pages.to()))
			.toList();
		if (missing.isEmpty()) {
			this.ready.add(lane);
			return;
		}
		this.inFlight.put(++this.requestNumber, new Request(lane, this.state.nowNanos()));
		this.state.send(this.source, new GetPages(this.state.header(), Objects.requireNonNull(this.id),
				this.requestNumber, lane.offset(), missing));
	}

	private <T> void work(Supplier<T> task, Consumer<T> done) {
		long started = this.generation;
		long opNumber = Objects.requireNonNull(this.id).opNumber();
		this.tasks++;
		this.background.run(task, (result) -> {
			if (started == this.generation && this.state.status() != Status.STOPPED) {
				this.state.readClock();
				this.tasks--;
				done.accept(result);
				completeOrRequest();
			}
		}, (ex) -> {
			if (started == this.generation) {
				this.state.stop(new Condition.Failed(Activity.INSTALL_CHECKPOINT, opNumber, ex));
			}
		});
	}

	private record Request(Lane lane, long sentNanos) {
	}

}
