package dev.viewstamped.internal.runtime;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import dev.viewstamped.internal.protocol.client.ClientSessions;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Condition.Failed.Activity;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.status.Diagnosis;
import dev.viewstamped.internal.status.NodeReport;
import dev.viewstamped.internal.status.NodeWatch;
import dev.viewstamped.internal.transport.ClientTransport;
import dev.viewstamped.internal.transport.ConnectionReport;
import dev.viewstamped.internal.transport.TransportSettings;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Event loop handler for a client-only application. Feeds calls, replies and timer ticks
 * to the client session, and publishes its status.
 */
final class ClientLoop implements EventLoop.Handler {

	private static final Log logger = NonBlockingLog.of(ClientRuntime.class);

	private static final long PUBLISH_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	private final String group;

	private final ClientSessions sessions;

	private final ClientTransport transport;

	private final CompletionThreads completions;

	private final NodeWatch watch;

	private final Consumer<NodeReport> publisher;

	private final LongSupplier nanoTime;

	private final Consumer<Throwable> onFatalError;

	private long publishedNanos;

	/**
	 * Whether the last tick published a status report. Until one has, the loop keeps
	 * ticking, so that the report is not outdated while the loop sleeps.
	 */
	private boolean published;

	ClientLoop(String group, ClientSessions sessions, ClientTransport transport, CompletionThreads completions,
			LongSupplier nanoTime, long graceNanos, Consumer<NodeReport> publisher, Consumer<Throwable> onFatalError) {
		this.onFatalError = onFatalError;
		this.group = group;
		this.sessions = sessions;
		this.transport = transport;
		this.completions = completions;
		this.nanoTime = nanoTime;
		this.watch = new NodeWatch(logger, graceNanos);
		this.publisher = publisher;
	}

	@Override
	public void start() {
		publish(null);
	}

	@Override
	public void handle(LoopEvent event) {
		switch (event) {
			case LoopEvent.FromMember(var target, var message) -> this.sessions.onMessage(target, message);
			case LoopEvent.Call call -> call.dispatch(this.sessions);
			case LoopEvent.Members(var members) -> this.transport.updateTargets(members);
			case LoopEvent.ThreadFailed(var failure) ->
				throw new IllegalStateException("A thread that the client needs has failed: " + failure, failure);
			case LoopEvent.ForReplica _, LoopEvent.ForNode _, LoopEvent.Task _ -> {
			}
		}
	}

	@Override
	public void tick() {
		this.sessions.tick();
		this.completions.tick();
		this.published = this.nanoTime.getAsLong() - this.publishedNanos >= PUBLISH_NANOS;
		if (this.published) {
			publish(null);
		}
	}

	@Override
	public long idleNanos(boolean ticked) {
		boolean idle = ticked && this.published && this.sessions.first().primary() >= 0 && this.completions.isIdle();
		return idle ? this.sessions.idleNanos() : 0;
	}

	@Override
	public boolean flush() {
		this.transport.flush();
		this.completions.flush();
		return false;
	}

	@Override
	public void onLongPause(Mailbox mailbox, long nanos) {
		if (nanos > TransportSettings.LONGEST_PAUSE.toNanos()) {
			this.transport.reset();
		}
		mailbox.dropArrived();
	}

	@Override
	public void onStop(Mailbox mailbox, @Nullable Throwable failure) {
		try {
			if (failure != null) {
				this.onFatalError.accept(failure);
				logger.error("The client of group '" + this.group + "' is stopping because its event loop failed",
						failure);
				publish(new Condition.Failed(Activity.EVENT_LOOP, 0, failure));
			}
			this.sessions.close();
		}
		finally {
			mailbox.drain((event) -> event.reject("This instance has stopped"));
			this.completions.close();
			this.transport.close();
		}
	}

	private void publish(@Nullable Condition failure) {
		int primary = (failure == null) ? this.sessions.first().primary() : -1;
		List<ConnectionReport> connections = this.transport.connections();
		Diagnosis diagnosis = (failure != null) ? new Diagnosis(failure) : null;
		if (failure == null && primary < 0) {
			diagnosis = Diagnosis.ofClient(new Condition.NoPrimary(-1), connections, this.transport.condition());
		}
		NodeReport report = new NodeReport(this.group, null, primary, diagnosis, connections, this.transport.counters(),
				null);
		this.publisher.accept(report);
		this.publishedNanos = this.nanoTime.getAsLong();
		this.watch.accept(report, this.publishedNanos);
	}

}
