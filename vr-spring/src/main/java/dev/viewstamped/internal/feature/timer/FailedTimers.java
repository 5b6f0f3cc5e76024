package dev.viewstamped.internal.feature.timer;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.handler.execution.AttachedEntries.StoredKey;
import dev.viewstamped.internal.handler.execution.CommandOrigin.FailureCause;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.StateArea;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.Tree;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.log.ThrottledLog;
import dev.viewstamped.internal.support.FailedAttempt;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Decides what becomes of a timer whose command failed, and keeps such timers in the
 * replicated state. A timer with attempts left moves to a later position in the
 * {@link TimerQueue}, and any other timer is parked. Only an operator or the application
 * removes it.
 */
final class FailedTimers {

	/**
	 * The size of the largest timer that can be retried or parked. It leaves space in the
	 * log entry for the reply and the {@link TimerFailure}.
	 */
	static final int MAX_MOVED_BYTES = Entry.MAX_PAYLOAD_BYTES - 64 * 1024;

	private static final Log logger = NonBlockingLog.of(Timers.class);

	private final TypedMap<UUID, ScheduledCommand> queue;

	private final ThrottledLog throttled = new ThrottledLog(logger, System::nanoTime);

	/** The parked timers, by ID. */
	private final TypedMap<UUID, ScheduledCommand> parked;

	/**
	 * The records of parked timers and of those that wait for a retry, by
	 * {@linkplain TimerQueue#serial serial number}.
	 */
	private final TypedMap<Long, TimerFailure> failures;

	private final PayloadMapper mapper;

	private final AtomicLong failed = new AtomicLong();

	FailedTimers(ReplicatedMaps maps, TypedMap<UUID, ScheduledCommand> queue, PayloadMapper mapper) {
		this.queue = queue;
		this.parked = maps.createMap("vr.timer.parked", UUID.class, ScheduledCommand.class);
		this.failures = maps.createMap("vr.timer.failures", Long.class, TimerFailure.class);
		this.mapper = mapper;
	}

	TypedMap<UUID, ScheduledCommand> parked() {
		return this.parked;
	}

	List<String> mapNames() {
		return List.of(this.parked.name(), this.failures.name());
	}

	/**
	 * Read a timer's earlier failures for {@link #fail}. This happens before the attempt,
	 * because a failed or aborted command can no longer access the state.
	 */
	History historyOf(UUID position, Function<String, Tree> state) {
		byte[] stored = state.apply(this.failures.name()).get(failureKey(position));
		return new History((stored != null) ? this.failures.valueCodec().decode(stored) : null, stored);
	}

	/**
	 * Return the keys of a failed timer's failure record and of its stored command.
	 */
	List<StoredKey> keysOf(UUID id, Function<String, Tree> state) {
		byte[] stored = state.apply(this.failures.name()).get(failureKey(id));
		if (stored == null) {
			return List.of();
		}
		UUID position = this.failures.valueCodec().decode(stored).position();
		return List.of(new StoredKey(this.failures.name(), failureKey(id)),
				(position != null) ? new StoredKey(this.queue.name(), this.queue.keyCodec().encode(position))
						: new StoredKey(this.parked.name(), this.parked.keyCodec().encode(id)));
	}

	private byte[] failureKey(UUID timer) {
		return this.failures.keyCodec().encode(TimerQueue.serial(timer));
	}

	/**
	 * Add the changes that reschedule or park a failed timer to the failed command's log
	 * entry. The changes are exempt from the quota, because the timer already counts
	 * towards it.
	 */
	void fail(DueTimer timer, FailureCause cause, byte[] reply, Invocation invocation, StateQuota quota,
			WriteSetWriter record) {
		record.remove(this.queue.name(), this.queue.keyCodec().encode(timer.position()), timer.stored());
		History history = timer.history();
		TimerFailure earlier = history.failure();
		int attempts = (earlier != null) ? earlier.attempts() + 1 : 1;
		boolean timedOut = cause == FailureCause.TIMEOUT;
		int timeouts = ((earlier != null) ? earlier.timeouts() : 0) + (timedOut ? 1 : 0);
		TimerRetries retries = timedOut ? TimerRetries.AFTER_TIMEOUTS : TimerRetries.of(timer.handler());
		int used = timedOut ? timeouts : attempts - timeouts;
		boolean retry = used < retries.attempts() && cause != FailureCause.ERROR && timer.loss() == null;
		Instant now = Instant.ofEpochSecond(0, invocation.timestampNanos());
		UUID position = retry ? TimerQueue.position(now.plus(retries.delayAfter(used)), timer.id()) : null;
		if (position != null) {
			record.put(this.queue.name(), this.queue.keyCodec().encode(position), timer.stored(), null);
		}
		else {
			record.put(this.parked.name(), this.parked.keyCodec().encode(timer.id()), timer.stored(), null);
		}
		TimerFailure failure = new TimerFailure(timer.id(), position, attempts, describe(reply, now, quota), timeouts);
		record.put(this.failures.name(), failureKey(timer.id()), this.failures.valueCodec().encode(failure),
				history.stored());
	}

	private FailedAttempt describe(byte[] reply, Instant now, StateQuota quota) {
		CommandFailedException failure = Objects.requireNonNull(this.mapper.failureIn(reply));
		// Failure records may exceed the timers' quota, so omit the message if it is full
		StateArea area = Objects.requireNonNull(quota.layout().areaOf(this.failures.name()));
		boolean fits = quota.used().bytes(area) < quota.limitBytes(area);
		return new FailedAttempt(now, failure.getCode(), fits ? FailedAttempt.abbreviate(failure.getMessage()) : "");
	}

	/**
	 * Log and count the failure of a timer, if it failed, because a timer has no caller
	 * that could receive the failure. The primary does this before it replicates the
	 * entry, so that a crash cannot suppress the report, and a restart does not repeat
	 * it.
	 * @param state the state after the timer's entry
	 */
	void report(DueTimer timer, long opNumber, byte[] reply, Function<String, Tree> state) {
		CommandFailedException failure = this.mapper.failureIn(reply);
		if (failure == null) {
			return;
		}
		this.failed.incrementAndGet();
		TimerFailure kept = Objects.requireNonNull(historyOf(timer.id(), state).failure());
		UUID position = kept.position();
		String consequence;
		String advice;
		if (position == null) {
			consequence = "is parked";
			advice = "Retry it with POST /actuator/vr/timers/%s, or discard it with DELETE. For all parked timers of the command, use its name in place of the ID"
				.formatted(timer.id());
		}
		else {
			consequence = "will be retried at " + TimerQueue.due(position);
			advice = (kept.timeouts() > 0)
					? "This was attempt %s, and %s have timed out".formatted(kept.attempts(), kept.timeouts())
					: "This was attempt %s of at most %s".formatted(kept.attempts(),
							TimerRetries.of(timer.handler()).attempts());
		}
		this.throttled.warn(List.of(timer.handler().name(), failure.getCode(), position == null),
				"Timer %s failed at op-number %s and %s: command '%s', reason %s (%s). %s".formatted(timer.id(),
						opNumber, consequence, timer.handler().name(), failure.getCode(), failure.getMessage(), advice),
				null);
	}

	/**
	 * Find the record of a timer, from within a handler.
	 * @param timer the timer's ID or position
	 */
	@Nullable TimerFailure find(UUID timer) {
		return this.failures.get(TimerQueue.serial(timer));
	}

	/**
	 * Remove a timer that has failed, as part of the command that is running on this
	 * thread.
	 * @return whether there was such a timer
	 */
	boolean cancel(UUID id) {
		TimerFailure failure = find(id);
		if (failure == null || !failure.id().equals(id)) {
			return false;
		}
		take(failure);
		this.failures.remove(TimerQueue.serial(id));
		return true;
	}

	/**
	 * Make a timer due now, with all of its attempts, as part of the command that is
	 * running on this thread.
	 */
	void retry(TimerFailure failure, Instant now) {
		UUID position = TimerQueue.position(now, failure.id());
		this.queue.put(position, take(failure));
		this.failures.put(TimerQueue.serial(position), new TimerFailure(failure.id(), position, 0, failure.last(), 0));
	}

	/**
	 * Find the command of a timer that has failed, from within a handler.
	 */
	@Nullable ScheduledCommand commandOf(UUID id) {
		TimerFailure failure = find(id);
		if (failure == null || !failure.id().equals(id)) {
			return null;
		}
		UUID position = failure.position();
		return (position != null) ? this.queue.get(position) : this.parked.get(id);
	}

	private ScheduledCommand take(TimerFailure failure) {
		UUID position = failure.position();
		TypedMap<UUID, ScheduledCommand> map = (position != null) ? this.queue : this.parked;
		UUID key = (position != null) ? position : failure.id();
		ScheduledCommand command = Objects.requireNonNull(map.get(key));
		map.remove(key);
		return command;
	}

	/**
	 * Return how many attempts failed while this replica was the primary. May be called
	 * from any thread.
	 */
	long failedAttempts() {
		return this.failed.get();
	}

	/**
	 * A timer's earlier failures, read before an attempt.
	 *
	 * @param failure the record of the timer, or {@code null} if it has never failed
	 * @param stored the encoded form of that record
	 */
	record History(@Nullable TimerFailure failure, byte @Nullable [] stored) {

	}

}
