package dev.viewstamped.internal.runtime;

import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import org.jspecify.annotations.Nullable;

/**
 * Event loop handler for an instance for which discovery has yet to find or form a group.
 * It rejects all calls.
 *
 * @param publisher publishes the report
 * @param report says what the instance is waiting for
 */
record WaitingInstance(NodePublisher publisher, ReplicaReport report) implements EventLoop.Handler {

	@Override
	public void start() {
		this.publisher.publish(this.report);
	}

	@Override
	public void handle(LoopEvent event) {
		event.reject("This instance has not found group '" + this.publisher.group() + "' yet");
	}

	@Override
	public void tick() {
	}

	@Override
	public long idleNanos() {
		return Discovery.SEARCH_INTERVAL.toNanos();
	}

	@Override
	public boolean flush() {
		return false;
	}

	@Override
	public void onGap(Mailbox mailbox, long nanos) {
		mailbox.dropOutdated();
	}

	@Override
	public void onStop(Mailbox mailbox, @Nullable Throwable failure) {
	}

}
