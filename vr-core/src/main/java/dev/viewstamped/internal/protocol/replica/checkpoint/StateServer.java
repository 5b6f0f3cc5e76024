package dev.viewstamped.internal.protocol.replica.checkpoint;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import dev.viewstamped.internal.protocol.message.GetPages;
import dev.viewstamped.internal.protocol.message.GetState;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.NewBase;
import dev.viewstamped.internal.protocol.message.NewCheckpoint;
import dev.viewstamped.internal.protocol.message.NewPages;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.PageRange;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.log.Log;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Condition.Failed.Activity;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import org.jspecify.annotations.Nullable;

/**
 * The serving side of state transfer. It sends entries to members that lack them (§5.2),
 * or pages of a checkpoint if those entries have been truncated (§5.1), one size-limited
 * message at a time. Pages are held in their wire format, but may have left the heap, so
 * another thread reads them.
 */
public final class StateServer {

	private static final int MAX_ENTRIES = 4096;

	/** Bounds the requests that pile up while the temporary disk hangs. */
	private static final int MAX_PENDING_RESPONSES = 48;

	private final ReplicaState state;

	private final Checkpoints checkpoints;

	private final FetchingMembers fetching;

	private final BackgroundExecutor background;

	private int pendingResponses;

	public StateServer(ReplicaState state, Checkpoints checkpoints, FetchingMembers fetching,
			BackgroundExecutor background) {
		this.background = background;
		this.state = state;
		this.checkpoints = checkpoints;
		this.fetching = fetching;
	}

	/**
	 * Handle another member's request for log entries. The member is offered a checkpoint
	 * instead if the entries have been truncated, or if its log is empty and it would
	 * have to replay the whole log. If this replica has no checkpoint to offer yet, it
	 * does not respond, and the member asks again or elsewhere.
	 */
	public void on(GetState message) {
		Log log = this.state.log();
		long from = message.fromOpNumber();
		boolean keepsState = message.skipBytes() == GetState.NEVER_SKIP;
		if (!keepsState && offersBase(message)) {
			return;
		}
		if (from < log.firstOpNumber() && this.state.kind().keepsState() && isStartingView(message.header().from())) {
			// The requester is the new primary and needs truncated entries. Tell it at
			// once, so that it can leave the role to another member
			this.state.send(message.header().from(),
					new NewState(headerOfLog(), log.base().viewstamp(), List.of(), this.state.commitNumber()));
		}
		if (from < log.firstOpNumber() || (keepsState && from == 1 && this.checkpoints.latestId() != null)) {
			offerLatest(message.header().from());
			return;
		}
		List<Entry> entries = log.slice(from, MAX_ENTRIES, this.state.limits().maxBatchBytes());
		this.fetching.onRequest(message.header().from(), from);
		long parent = Math.min(from - 1, log.opNumber());
		this.state.send(message.header().from(),
				new NewState(headerOfLog(), log.viewstamp(parent), entries, this.state.commitNumber()));
	}

	private boolean isStartingView(int memberId) {
		return this.state.status() == Status.VIEW_CHANGE && memberId == this.state.primary();
	}

	/**
	 * Let a log-only witness skip the entries that it lacks, if they are truncated here
	 * or would exceed its log size limit. This is safe, because entries that were
	 * committed without the witness are held by a replication quorum of full members.
	 * @return whether the witness was sent a position to skip to
	 */
	private boolean offersBase(GetState request) {
		Log log = this.state.log();
		long from = request.fromOpNumber();
		if (!this.state.kind().keepsState()
				|| (from >= log.firstOpNumber() && log.bytesAfter(from - 1) <= request.skipBytes())) {
			return false;
		}
		NewBase base = this.checkpoints.appliedBase(headerOfLog());
		if (base.history().opNumber() < from) {
			return false;
		}
		this.state.send(request.header().from(), base);
		return true;
	}

	/**
	 * Handle another member's request for pages.
	 */
	public void on(GetPages message) {
		int from = message.header().from();
		Checkpoint checkpoint = find(message.checkpoint());
		if (checkpoint == null) {
			this.fetching.release(from);
			offerLatest(from);
			return;
		}
		this.fetching.onRequest(message, checkpoint);
		if (this.pendingResponses == MAX_PENDING_RESPONSES) {
			this.state.network().ignored(message, "too many earlier requests wait for their pages");
			return;
		}
		this.pendingResponses++;
		Header header = this.state.header();
		int maxBytes = this.state.options().checkpoints().maxPageBytes();
		this.background.run(() -> response(header, checkpoint, message, maxBytes),
				(response) -> send(message, response),
				(ex) -> this.state.stop(new Condition.Failed(Activity.SEND_CHECKPOINT, checkpoint.opNumber(), ex)));
	}

	private void send(GetPages request, NewPages response) {
		this.pendingResponses--;
		if (response.pages().isEmpty()) {
			this.state.network().ignored(request, "the checkpoint does not contain the requested pages");
		}
		else if (this.state.status() != Status.STOPPED && response.header().equals(this.state.header())) {
			this.state.send(request.header().from(), response);
		}
	}

	/**
	 * Return a header with the view whose log this replica holds. During a view change,
	 * that is not yet the current view.
	 */
	private Header headerOfLog() {
		return new Header(this.state.groupId(), this.state.epoch(), this.state.lastNormalView(), this.state.self(),
				this.state.incarnation());
	}

	/**
	 * Build a response with as many of the requested pages as fit into one message, in
	 * order. A page that is larger than a message is sent in parts.
	 */
	private static NewPages response(Header header, Checkpoint checkpoint, GetPages request, int maxBytes) {
		List<byte[]> pages = new ArrayList<>();
		int capacity = maxBytes;
		int remainingBytes = 0;
		for (PageRange range : request.pages()) {
			for (int child = range.from(); child < range.to() && capacity > 0; child++) {
				byte[] page = checkpoint.page(range.path(), child);
				int offset = pages.isEmpty() ? request.offset() : 0;
				if (page == null || offset >= page.length || (page.length - offset > capacity && !pages.isEmpty())) {
					capacity = 0;
				}
				else {
					int length = Math.min(capacity, page.length - offset);
					pages.add((length == page.length) ? page : Arrays.copyOfRange(page, offset, offset + length));
					remainingBytes = page.length - offset - length;
					capacity -= length;
				}
			}
		}
		return new NewPages(header, request.checkpoint(), request.requestNumber(), pages, remainingBytes);
	}

	private void offerLatest(int memberId) {
		Checkpoint latest = this.checkpoints.demand();
		if (latest != null) {
			this.state.send(memberId, new NewCheckpoint(headerOfLog(), Checkpoints.idOf(latest),
					latest.snapshot().encodedBytes(), this.checkpoints.isStateSmall()));
		}
	}

	public void tick() {
		this.fetching.tick();
	}

	private @Nullable Checkpoint find(CheckpointId id) {
		Checkpoint pinned = this.fetching.find(id);
		return (pinned != null) ? pinned : this.checkpoints.find(id);
	}

}
