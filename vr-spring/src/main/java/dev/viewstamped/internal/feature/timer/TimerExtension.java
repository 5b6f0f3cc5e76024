package dev.viewstamped.internal.feature.timer;

import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;

import dev.viewstamped.internal.group.GroupSettings;
import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.runtime.NodeRuntime;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.thread.Worker;
import dev.viewstamped.internal.thread.GroupThreads;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * Adds timers to a group: plugs in the {@link Timers}, runs the {@link TimerDispatcher}
 * of the local replica, and provides the operations for operators.
 */
public final class TimerExtension implements GroupExtension {

	private static final Log logger = NonBlockingLog.of(TimerExtension.class);

	private final Timers timers;

	private final @Nullable TimerDispatcher dispatcher;

	private final Worker worker;

	private volatile boolean paused;

	public TimerExtension(ServiceStateMachine service, GroupSettings settings, NodeRuntime node,
			LongSupplier groupTimeNanos, GroupThreads threads) {
		this.timers = Timers.plugInto(service);
		this.dispatcher = (settings.replica() != null) ? new TimerDispatcher(node.client(), settings.requestTimeout(),
				() -> !this.paused && node.monitor().status().isPrimary(), groupTimeNanos) : null;
		if (this.dispatcher != null) {
			this.timers.onChanged(this.dispatcher);
		}
		this.worker = new Worker(threads, "timers");
	}

	private Duration dispatch() throws InterruptedException {
		try {
			dispatcher().run();
		}
		catch (RuntimeException ex) {
			logger.error("Failed to dispatch due timers. Retrying", ex);
		}
		// Throttle this thread when the timers change frequently
		return Duration.ofMillis(1);
	}

	public Timers timers() {
		return this.timers;
	}

	/**
	 * Return the dispatcher of the local replica.
	 * @throws IllegalStateException in client mode
	 */
	public TimerDispatcher dispatcher() {
		Assert.state(this.dispatcher != null, "This process is only a client of the group");
		return this.dispatcher;
	}

	@Override
	public List<Object> handlers() {
		return List.of(this.timers.operations());
	}

	@Override
	public void register(List<CandidateBean> beans) {
		this.timers.checkHandlers();
	}

	@Override
	public void start() {
		if (this.dispatcher != null) {
			this.worker.startRepeating(this::dispatch);
		}
	}

	@Override
	public void setPaused(boolean paused) {
		this.paused = paused;
	}

	@Override
	public void stop() {
		this.worker.stop();
	}

}
