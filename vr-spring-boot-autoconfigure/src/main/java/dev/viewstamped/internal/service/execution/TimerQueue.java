package dev.viewstamped.internal.service.execution;

import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongConsumer;

import dev.viewstamped.Command;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.PageTree;
import dev.viewstamped.internal.protocol.state.StateGrowth;
import dev.viewstamped.internal.protocol.state.StateMaps;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.internal.service.handler.Handler;
import dev.viewstamped.internal.service.handler.HandlerKind;
import dev.viewstamped.internal.service.handler.HandlerRegistry;
import dev.viewstamped.internal.service.handler.PayloadMapper;
import dev.viewstamped.internal.service.map.ReplicatedMaps;
import dev.viewstamped.internal.service.map.TypedMap;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.util.Assert;

/**
 * Priority queue of timers in the replicated state. The id of a timer begins with its
 * time, so the map is ordered by that. Whoever sends {@link #runCommand()} has the
 * primary execute the command of the first timer, if it is due, in the same unit of work
 * that removes it: exactly once and in order, however often and by whomever it is sent.
 * <p>
 * A timer whose command the state quota refuses stays in the queue. Later timers pass it,
 * because they may be the ones that free space.
 */
public final class TimerQueue {

	static final String RUN = "vr.timer.run";

	/** What one command can schedule, and what is left of 62 bits for its op-number. */
	private static final int NUMBER_BITS = 14;

	private static final Instant END_OF_TIME = Instant.ofEpochSecond(0, Long.MAX_VALUE);

	private static final long NANOS_PER_MICRO = 1000;

	private static final long NANOS_PER_SECOND = 1_000_000_000;

	private static final long AGAIN_NANOS = NANOS_PER_SECOND;

	/** Refused timers are retried this often even if they seem not to fit. */
	private static final long REFUSED_RETRY_NANOS = 30 * NANOS_PER_SECOND;

	/** The loop has other work too. */
	private static final int MOST_PASSED = 100;

	private static final Log logger = LogFactory.getLog(TimerQueue.class);

	private final TypedMap<UUID, ScheduledCommand> timers;

	private final HandlerRegistry registry;

	private final PayloadMapper mapper;

	private final int maxCommandBytes;

	/**
	 * The key to go on from: those before have no handler in this process that can read
	 * them. A new timer is never before it, since it is not due when it is made, and
	 * these were.
	 */
	private byte @Nullable [] start;

	private final Set<@Nullable String> unknown = new HashSet<>();

	/** When to look again at those that are left to a newer release: it may be gone. */
	private long againNanos = Long.MAX_VALUE;

	/** What was due by then may be why an earlier primary is gone. */
	private long beganNanos = Long.MAX_VALUE;

	/** The pending timers that the quota has refused in this view. */
	private final Map<UUID, Refusal> refusals = new HashMap<>();

	/** When {@link #start} was last reset. */
	private long rewoundNanos;

	/** The time of the latest call of {@link #next}. */
	private long lastNanos;

	private Runnable whenNextChanged = () -> {
	};

	/** When the next timer is due, as the listener knows it. */
	private long nextNanos = Long.MAX_VALUE;

	TimerQueue(ReplicatedMaps maps, HandlerRegistry registry, PayloadMapper mapper, int maxCommandBytes) {
		this.timers = maps.createMap("vr.timers", UUID.class, ScheduledCommand.class);
		this.registry = registry;
		this.mapper = mapper;
		this.maxCommandBytes = maxCommandBytes;
	}

	/**
	 * The command that executes the next timer.
	 * @return the command, as clients send it
	 */
	public static byte[] runCommand() {
		return PayloadMapper.header(RUN);
	}

	TypedMap<UUID, ScheduledCommand> map() {
		return this.timers;
	}

	/**
	 * Add a timer to what the command on this thread changes.
	 * @param opNumber op-number of that command
	 * @param number how many it has added before
	 */
	UUID schedule(Instant when, long opNumber, int number, Command<?> command) {
		Assert.isTrue(when.isBefore(END_OF_TIME),
				() -> "'when' is %s, but must be before %s".formatted(when, END_OF_TIME));
		Assert.isTrue(number < 1 << NUMBER_BITS,
				() -> "A command can schedule at most %s other commands. Split the work across several commands"
					.formatted(1 << NUMBER_BITS));
		Objects.requireNonNull(command, "'command' must not be null");
		Handler handler = this.registry.commandOf(command.getClass());
		Assert.notNull(handler,
				() -> "%s cannot be scheduled because no @ReplicatedCommand method of this application handles it"
					.formatted(command.getClass().getName()));
		byte[] payload = this.mapper.encode(handler.name(), handler.type(), command);
		PayloadMapper.checkSize(HandlerKind.COMMAND, handler.name(), payload, this.maxCommandBytes);
		long micros = -Math.floorDiv(-(when.getEpochSecond() * NANOS_PER_SECOND + when.getNano()), NANOS_PER_MICRO);
		UUID id = CallContext.uuid((micros << 4 & ~0xffffL) | (micros & 0xfff), (opNumber << NUMBER_BITS) | number);
		this.timers.put(id, new ScheduledCommand(payload));
		return id;
	}

	private static long dueNanos(UUID timer) {
		long upper = timer.getMostSignificantBits();
		return ((upper >>> 4 & ~0xfffL) | (upper & 0xfff)) * NANOS_PER_MICRO;
	}

	/**
	 * Remove a timer in the command on this thread.
	 */
	boolean cancel(UUID timer) {
		boolean present = this.timers.containsKey(timer);
		if (present) {
			this.timers.remove(timer);
		}
		return present;
	}

	/**
	 * Remove a timer in a command that changes nothing else.
	 */
	void remove(DueTimer timer, WriteSetWriter record) {
		record.remove(this.timers.name(), this.timers.keys().encode(timer.id()), timer.stored());
	}

	/**
	 * The first timer that is due and that this process can execute.
	 * @param head the state that the command will find
	 * @param invocation the command that asks for it
	 * @param quota the quota, with the size of that state
	 */
	@Nullable DueTimer next(StateMaps head, Invocation invocation, StateQuota quota) {
		long nowNanos = invocation.timestampNanos();
		this.lastNanos = nowNanos;
		this.beganNanos = Math.min(this.beganNanos, nowNanos);
		PageTree queue = head.map(this.timers.name()).entries();
		if (nowNanos >= this.againNanos && isPassComplete(queue)) {
			lookAgain();
		}
		Cursor cursor = queue.cursor(this.start, null);
		for (int passed = 0; passed < MOST_PASSED && cursor.next(); passed++) {
			UUID id = this.timers.keys().decode(cursor.key());
			if (dueNanos(id) > nowNanos) {
				return null;
			}
			if (isStillRefused(id, quota)) {
				passRefused(cursor.key());
				continue;
			}
			byte[] command = this.timers.values().decode(cursor.value()).command();
			Handler handler = this.registry.command(this.mapper.nameIn(command));
			if (handler != null && this.mapper.reads(command, handler.type())) {
				if (!invocation.newerElsewhere() || this.mapper.readsAll(command, handler.type())) {
					return new DueTimer(id, command, handler, dueNanos(id) <= this.beganNanos, cursor.value());
				}
				// Not before all are passed: others may be behind them
				this.againNanos = nowNanos + AGAIN_NANOS;
			}
			pass(cursor.key(), this.mapper.nameIn(command));
		}
		return null;
	}

	/**
	 * Whether all timers that were due at the last rewind have been looked at. Rewinding
	 * earlier could starve them.
	 */
	private boolean isPassComplete(PageTree queue) {
		Cursor cursor = queue.cursor(this.start, null);
		return !cursor.next() || dueNanos(this.timers.keys().decode(cursor.key())) > this.rewoundNanos;
	}

	/**
	 * Whether the quota would refuse a timer again. Its handler may decide differently by
	 * now, so a refusal is trusted for a limited time only.
	 */
	private boolean isStillRefused(UUID timer, StateQuota quota) {
		Refusal refusal = this.refusals.get(timer);
		return refusal != null && this.lastNanos - refusal.atNanos() < REFUSED_RETRY_NANOS
				&& quota.check(refusal.growth(), false) != null;
	}

	/**
	 * Pass the timer of a command that the quota refused, if a timer ran it.
	 */
	void refused(QuotaRefusal refusal) {
		DueTimer timer = refusal.timer();
		if (timer == null) {
			return;
		}
		if (this.refusals.isEmpty()) {
			logger.warn("Timer %s is due but is delayed until the state has capacity for its changes. %s"
				.formatted(timer.id(), refusal.message(timer.handler().name())));
		}
		this.refusals.put(timer.id(), new Refusal(refusal.growth(), this.lastNanos));
		passRefused(this.timers.keys().encode(timer.id()));
	}

	private void passRefused(byte[] key) {
		this.start = Arrays.copyOf(key, key.length + 1);
		this.againNanos = Math.min(this.againNanos, this.lastNanos + AGAIN_NANOS);
		this.whenNextChanged.run();
	}

	private void pass(byte[] key, @Nullable String command) {
		this.start = Arrays.copyOf(key, key.length + 1);
		if (this.unknown.add(command)) {
			logger.warn(("The scheduled command '%s' is due, but this release of the application has no handler "
					+ "that can read it completely. It is delayed until a primary runs a release that can")
				.formatted(command));
		}
		this.whenNextChanged.run();
	}

	/**
	 * Look at all timers again, since a view begins.
	 */
	void beginAnew() {
		this.refusals.clear();
		this.beganNanos = Long.MAX_VALUE;
		lookAgain();
	}

	private void lookAgain() {
		this.start = null;
		this.rewoundNanos = this.lastNanos;
		this.againNanos = Long.MAX_VALUE;
		this.whenNextChanged.run();
	}

	/**
	 * Tell a listener when the next timer is due, whenever that may have changed.
	 */
	void listen(ChangeFeed changes, StateMaps applied, LongConsumer listener) {
		this.whenNextChanged = () -> {
			Cursor cursor = applied.map(this.timers.name()).entries().cursor(this.start, null);
			long dueNanos = cursor.next() ? dueNanos(this.timers.keys().decode(cursor.key())) : Long.MAX_VALUE;
			this.nextNanos = Math.min(dueNanos, this.againNanos);
			listener.accept(this.nextNanos);
		};
		changes.listen(this.timers, new ChangeListener<>() {

			@Override
			public void changed(Change<UUID, ScheduledCommand> change) {
				if (!TimerQueue.this.refusals.isEmpty()) {
					TimerQueue.this.refusals.remove(change.key());
				}
				if (dueNanos(change.key()) <= TimerQueue.this.nextNanos) {
					TimerQueue.this.whenNextChanged.run();
				}
			}

			@Override
			public void restored() {
				TimerQueue.this.whenNextChanged.run();
			}

		});
	}

	/**
	 * The effect that a timer's command would have had, and when the quota refused it.
	 */
	private record Refusal(StateGrowth growth, long atNanos) {

	}

}
