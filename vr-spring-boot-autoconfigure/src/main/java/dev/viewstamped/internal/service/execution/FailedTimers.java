package dev.viewstamped.internal.service.execution;

import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.internal.protocol.state.WriteSet;
import dev.viewstamped.internal.service.handler.PayloadMapper;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Logs and counts timers whose command failed, because a timer has no caller that could
 * receive the failure. Every replica reports the failure when it applies the entry.
 * Reporting at execution time would be wrong, because a failover may discard that
 * execution, and the primary may crash before it reports.
 */
final class FailedTimers implements ChangeListener<UUID, ScheduledCommand> {

	private static final Log logger = LogFactory.getLog(TimerQueue.class);

	private final PayloadMapper mapper;

	private final AtomicLong count = new AtomicLong();

	private @Nullable WriteSet writeSet;

	FailedTimers(PayloadMapper mapper) {
		this.mapper = mapper;
	}

	/**
	 * Set the write set whose changes are reported next.
	 */
	void beforeNotify(WriteSet applied) {
		this.writeSet = applied;
	}

	/**
	 * The only change that a failed command can make is the removal of its own timer.
	 */
	@Override
	public void onChange(Change<UUID, ScheduledCommand> change) {
		WriteSet applied = this.writeSet;
		CommandFailedException failure = (applied != null) ? this.mapper.failureIn(applied.reply()) : null;
		if (applied != null && failure != null) {
			this.count.incrementAndGet();
			logger
				.warn("Timer %s failed at op-number %s and will not run again: command '%s', reason %s (%s)".formatted(
						change.key(), change.opNumber(), applied.command(), failure.getCode(), failure.getMessage()));
		}
	}

	@Override
	public void onRestore() {
		// A checkpoint does not record which timers failed
	}

	long count() {
		return this.count.get();
	}

}
