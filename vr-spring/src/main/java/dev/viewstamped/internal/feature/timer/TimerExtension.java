package dev.viewstamped.internal.feature.timer;

import java.util.List;

import dev.viewstamped.internal.group.GroupExtension;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.handler.execution.TimerOperations;
import dev.viewstamped.internal.runtime.ReplicaRuntime;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * Adds timers to a group: runs the {@link TimerDispatcher} of the local replica, and
 * provides the operations for operators.
 */
public final class TimerExtension implements GroupExtension {

	private static final Log logger = LogFactory.getLog(TimerExtension.class);

	private final TimerOperations operations;

	private @Nullable TimerDispatcher dispatcher;

	private final @Nullable Thread thread;

	public TimerExtension(ReplicaGroup group) {
		this.operations = group.service().timerOperations();
		this.thread = group.hasReplica() ? dispatcherThread(group) : null;
	}

	private Thread dispatcherThread(ReplicaGroup group) {
		ReplicaRuntime replica = group.replica();
		TimerDispatcher dispatcher = new TimerDispatcher(replica.client(), group.settings().requestTimeout(),
				() -> group.monitor().status().isPrimary(), group::groupTimeNanos);
		group.service().onTimersChanged(dispatcher);
		this.dispatcher = dispatcher;
		return group.threads().newThread("timers", () -> dispatch(dispatcher));
	}

	private static void dispatch(TimerDispatcher dispatcher) {
		try {
			while (true) {
				try {
					dispatcher.run();
				}
				catch (RuntimeException ex) {
					logger.error("Failed to dispatch due timers. Retrying", ex);
				}
				// Throttle this thread when the timers change frequently
				Thread.sleep(1);
			}
		}
		catch (InterruptedException ex) {
			logger.debug("The timer dispatcher stops with its group");
		}
	}

	/**
	 * Return the dispatcher of the local replica.
	 * @return the dispatcher
	 * @throws IllegalStateException in client mode
	 */
	public TimerDispatcher dispatcher() {
		Assert.state(this.dispatcher != null, "This process is only a client of the group");
		return this.dispatcher;
	}

	@Override
	public List<Object> handlers() {
		return List.of(this.operations);
	}

	@Override
	public void start() {
		if (this.thread != null) {
			this.thread.start();
		}
	}

	@Override
	public void stop() {
		if (this.thread != null) {
			this.thread.interrupt();
		}
	}

}
