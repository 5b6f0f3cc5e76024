package dev.viewstamped.sample.config.watch;

import java.util.List;
import java.util.function.Consumer;

/**
 * An open stream and its position in the change log. It accepts a batch only when it has
 * sent the previous one, so a client that does not read falls behind in the log instead
 * of filling a queue. Only one thread at a time may advance it.
 */
class Watcher {

	private final EventStream stream;

	private final Selection selection;

	private final Consumer<ResetReason> onReset;

	private final long openedNanos;

	private long heartbeatNanos;

	private Position position;

	Watcher(EventStream stream, Selection selection, Position start, Position latest, long nowNanos,
			Consumer<ResetReason> onReset) {
		this.stream = stream;
		this.selection = selection;
		this.onReset = onReset;
		this.openedNanos = nowNanos;
		this.heartbeatNanos = nowNanos;
		this.position = start;
		boolean reached = latest.includes(start);
		stream.send(Events.ready(reached ? start : null, latest));
		if (!reached) {
			reset(latest, start.isInGroupOf(latest) ? ResetReason.FUTURE_REVISION : ResetReason.OTHER_GROUP);
		}
	}

	EventStream stream() {
		return this.stream;
	}

	long revision() {
		return this.position.revision();
	}

	void offer(Batch batch) {
		if (!this.stream.isIdle()) {
			return;
		}
		ResetReason reason = batch.resetReason(this.position, this.selection);
		if (reason != null) {
			reset(batch.latest(), reason);
		}
		else if (batch.continues(this.position)) {
			List<byte[]> events = batch.eventsAfter(this.position, this.selection);
			this.position = batch.end();
			if (!events.isEmpty()) {
				this.stream.send(events);
			}
		}
	}

	private void reset(Position latest, ResetReason reason) {
		this.position = latest;
		this.onReset.accept(reason);
		this.stream.send(Events.reset(latest, reason));
	}

	/**
	 * Send a heartbeat or end the stream, if either is due.
	 */
	void tick(long nowNanos, WatchProperties properties) {
		boolean expired = nowNanos - this.openedNanos >= properties.maxDuration().toNanos();
		if (this.stream.isIdle()
				&& (expired || nowNanos - this.heartbeatNanos >= properties.heartbeatInterval().toNanos())) {
			this.heartbeatNanos = nowNanos;
			this.stream.send(Events.heartbeat(this.position));
		}
		if (expired) {
			this.stream.end();
		}
	}

}
