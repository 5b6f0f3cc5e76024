package dev.viewstamped.internal.feature.timer;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.internal.handler.Handler;
import dev.viewstamped.internal.handler.HandlerRegistry;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.handler.execution.Admission;
import dev.viewstamped.internal.handler.execution.ChangeListener;
import dev.viewstamped.internal.handler.execution.DecodedCall;
import dev.viewstamped.internal.handler.execution.Deferral;
import dev.viewstamped.internal.handler.execution.OutboxShare;
import dev.viewstamped.internal.handler.execution.QuotaRefusal;
import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.handler.execution.StalledHandlers;
import dev.viewstamped.internal.map.Ownership;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.ChangeSignal;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.StateGrowth;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.Tree;
import dev.viewstamped.internal.spi.HandlerRefusal;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Selects the timer that the primary runs next: the first one in the {@link TimerQueue}
 * that is due and that it has no reason to skip. Skipped timers are remembered only in
 * memory, until the next view change. Used on the loop.
 * <p>
 * A timer is skipped if the state quota refuses its command, if the command cannot be
 * served yet, if its partitions are locked or belong to another group, or if this release
 * cannot read it. Later timers overtake it, because they may remove the obstacle.
 */
final class TimerSelector {

	private static final long RESCAN_NANOS = TimeUnit.SECONDS.toNanos(1);

	/**
	 * Refused timers are retried at this interval even if they still appear not to fit.
	 */
	private static final long REFUSED_RETRY_NANOS = TimeUnit.SECONDS.toNanos(30);

	/** The maximum number of timers to skip per call, so that the loop is not held up. */
	private static final int MAX_SKIPPED = 100;

	private static final Log logger = NonBlockingLog.of(Timers.class);

	private final TypedMap<UUID, ScheduledCommand> timers;

	private final FailedTimers failed;

	private final ServiceStateMachine service;

	private final HandlerRegistry registry;

	private final PayloadMapper mapper;

	/**
	 * The queue key at which the search for a due timer resumes, or {@code null} for the
	 * head of the queue. The timers before it were skipped, because they cannot run now.
	 */
	private byte @Nullable [] start;

	private final Set<@Nullable String> unknown = new HashSet<>();

	/**
	 * When to examine the skipped timers again, as they may be able to run by then.
	 */
	private long rescanNanos = Long.MAX_VALUE;

	/**
	 * When to check whether a stalled handler may run again, if timers wait for that. A
	 * rescan would cost a log entry for every {@link #MAX_SKIPPED} of them.
	 */
	private long stallCheckNanos = Long.MAX_VALUE;

	/** {@link StalledHandlers#resumptions()} at the latest such check. */
	private long resumptions;

	/**
	 * The time of the first search for due timers in this view. A timer that was already
	 * due then may have crashed the previous primary.
	 */
	private long viewStartNanos = Long.MAX_VALUE;

	/** The pending timers that the quota has refused in this view. */
	private final Map<UUID, Refusal> refusals = new HashMap<>();

	/** The pending timers whose commands could not be served yet in this view. */
	private final Map<UUID, Postponement> postponements = new HashMap<>();

	private final WaitingTimers waiting = new WaitingTimers();

	/** The first timer that was scheduled for a past time since the latest search. */
	private final AtomicReference<@Nullable UUID> overdue = new AtomicReference<>();

	/** When the scan for due timers last restarted from the head of the queue. */
	private long rewoundNanos;

	/** The time of the latest call to {@link #next}. */
	private long lastNanos;

	private Runnable onNextChanged = () -> {
	};

	/** The due time of the next timer, as last reported to the listener. */
	private long nextNanos = Long.MAX_VALUE;

	TimerSelector(TimerQueue queue, ServiceStateMachine service) {
		this.timers = queue.pending();
		this.failed = queue.failed();
		this.service = service;
		this.registry = service.registry();
		this.mapper = service.mapper();
	}

	/**
	 * Return the first due timer that this process can execute.
	 * @param invocation the invocation of the trigger command
	 * @param quota the quota, with the size of the state that the command will see
	 */
	@Nullable DueTimer next(Invocation invocation, StateQuota quota) {
		long nowNanos = invocation.timestampNanos();
		this.lastNanos = nowNanos;
		this.viewStartNanos = Math.min(this.viewStartNanos, nowNanos);
		if (nowNanos >= this.stallCheckNanos) {
			checkStall();
		}
		UUID added = this.overdue.getAndSet(null);
		if (added != null) {
			resumeAt(added);
		}
		Tree queue = this.service.headTree(this.timers.name());
		if (nowNanos >= this.rescanNanos && isPassComplete(queue)) {
			rewind();
		}
		for (int skipped = 0; skipped < MAX_SKIPPED; skipped++) {
			UUID id = first(queue);
			if (id == null || TimerQueue.dueNanos(id) > nowNanos) {
				break;
			}
			this.waiting.examined(id);
			DueTimer timer = examine(id, queue, invocation, quota);
			if (timer != null) {
				return timer;
			}
		}
		return null;
	}

	/**
	 * Return the queue key of the next timer to examine: the next one in the scan, or an
	 * earlier one that was skipped and has since been woken.
	 */
	private @Nullable UUID first(Tree queue) {
		Cursor cursor = queue.cursor(this.start, null);
		UUID scanned = cursor.next() ? this.timers.keyCodec().decode(cursor.key()) : null;
		UUID ready = this.waiting.firstReady();
		return (scanned == null || (ready != null && ready.compareTo(scanned) < 0)) ? ready : scanned;
	}

	/**
	 * Prepare a due timer to run, or skip it and return {@code null}.
	 */
	private @Nullable DueTimer examine(UUID id, Tree queue, Invocation invocation, StateQuota quota) {
		long nowNanos = invocation.timestampNanos();
		byte[] key = this.timers.keyCodec().encode(id);
		byte[] stored = queue.get(key);
		if (stored == null) {
			this.waiting.remove(id);
			this.onNextChanged.run();
			return null;
		}
		Postponement postponement = this.postponements.get(id);
		boolean postponed = postponement != null && nowNanos < postponement.untilNanos();
		if (postponed || isStillRefused(id, quota) || this.waiting.isPaused(id, nowNanos)) {
			skipUntil(key, (postponement != null && postponed) ? postponement.untilNanos() : nowNanos);
			return null;
		}
		ScheduledCommand scheduled = this.timers.valueCodec().decode(stored);
		byte[] command = scheduled.command();
		Partition owner = scheduled.owner();
		if (owner != null && Ownership.in(this.service::headTree).isForeign(owner)) {
			// Skip the timer, because its partition is still moving in or has moved away
			this.waiting.add(id, owner, 0);
			skipUntil(key, nowNanos);
			return null;
		}
		Handler handler = this.registry.command(PayloadMapper.nameIn(command));
		FailedTimers.History history = this.failed.historyOf(id, this.service::headTree);
		TimerFailure failure = history.failure();
		if (handler != null
				&& this.service.stalledHandlers().holdsTimer(handler, (failure != null) ? failure.id() : null)) {
			this.waiting.remove(id);
			this.stallCheckNanos = Math.min(this.stallCheckNanos, nowNanos + RESCAN_NANOS);
			skipUntil(key, Long.MAX_VALUE);
			return null;
		}
		// Decoding calls constructors of the application, which may block like a handler
		boolean decodes = invocation.mayBlockLoop();
		if (handler != null && (!decodes || this.mapper.canDecode(command, handler.type()))) {
			if (this.waiting.queue(id, owner, () -> partitionsOf(handler, command))) {
				pass(key);
				this.onNextChanged.run();
				return null;
			}
			DueTimer timer = new DueTimer(id, scheduled, stored, handler,
					decodes ? this.mapper.lossInCommand(command, handler.type()) : null,
					this.waiting.sinceNanos(id, nowNanos), TimerQueue.dueNanos(id) <= this.viewStartNanos, history);
			// If this release cannot read all of the command, running the timer makes it
			// fail. Allow that only if no member runs a newer release
			if (timer.loss() == null || !invocation.newerElsewhere()) {
				return timer;
			}
			// Delay the next scan from the head of the queue, so that this scan can reach
			// the executable timers behind the unreadable ones
			this.rescanNanos = nowNanos + RESCAN_NANOS;
		}
		this.waiting.remove(id);
		skip(key, PayloadMapper.nameIn(command));
		return null;
	}

	private void checkStall() {
		long current = this.service.stalledHandlers().resumptions();
		if (current != this.resumptions) {
			this.resumptions = current;
			this.rescanNanos = this.lastNanos;
		}
		this.stallCheckNanos = this.lastNanos + RESCAN_NANOS;
		this.onNextChanged.run();
	}

	private Set<Partition> partitionsOf(Handler handler, byte[] command) {
		return new DecodedCall(handler, command, this.mapper).footprint().partitions();
	}

	private void pass(byte[] key) {
		if (this.start == null || Arrays.compareUnsigned(key, this.start) >= 0) {
			this.start = KeyRange.successor(key);
		}
	}

	/**
	 * Return whether the scan has passed all timers that were due when it last restarted
	 * from the head of the queue. Restarting sooner could starve the later timers.
	 */
	private boolean isPassComplete(Tree queue) {
		Cursor cursor = queue.cursor(this.start, null);
		return !cursor.next() || TimerQueue.dueNanos(this.timers.keyCodec().decode(cursor.key())) > this.rewoundNanos;
	}

	/**
	 * Return whether the quota would refuse a timer again. The handler may behave
	 * differently by now, so a refusal is trusted only for a limited time.
	 */
	private boolean isStillRefused(UUID timer, StateQuota quota) {
		Refusal refusal = this.refusals.get(timer);
		return refusal != null && this.lastNanos - refusal.atNanos() < REFUSED_RETRY_NANOS
				&& (quota.check(refusal.growth(), false) != null
						|| OutboxShare.isLeftToCallers(quota, refusal.growth()));
	}

	void onRefused(DueTimer timer, QuotaRefusal refusal) {
		if (this.refusals.isEmpty()) {
			logger.warn(
					"Timer %s is due but is delayed until the state has capacity for its changes. Timers leave half of the outbox's share to callers. %s"
						.formatted(timer.id(), refusal.message(timer.handler().name())));
		}
		this.refusals.put(timer.position(), new Refusal(refusal.growth(), this.lastNanos));
		skipUntil(this.timers.keyCodec().encode(timer.position()), this.lastNanos);
	}

	/**
	 * Skip a timer whose command cannot be served yet, for twice as long as the last
	 * time.
	 */
	void postpone(DueTimer timer, HandlerRefusal refusal) {
		if (this.postponements.isEmpty()) {
			logger.warn("Timer %s is due but is delayed until its command '%s' can be served. %s".formatted(timer.id(),
					timer.handler().name(), refusal.getMessage()));
		}
		Postponement earlier = this.postponements.get(timer.position());
		long delayNanos = (earlier != null) ? Math.min(2 * earlier.delayNanos(), REFUSED_RETRY_NANOS) : RESCAN_NANOS;
		this.postponements.put(timer.position(), new Postponement(delayNanos, this.lastNanos + delayNanos));
		skipUntil(this.timers.keyCodec().encode(timer.position()), this.lastNanos + delayNanos);
	}

	/**
	 * Skip a timer, and schedule a rescan for the given time, but at least a second from
	 * now.
	 */
	private void skipUntil(byte[] key, long untilNanos) {
		pass(key);
		this.rescanNanos = Math.min(this.rescanNanos, Math.max(untilNanos, this.lastNanos + RESCAN_NANOS));
		this.onNextChanged.run();
	}

	/**
	 * Skip a timer whose command cannot start now. If this group can never run it, let
	 * the later timers of its partition go ahead.
	 */
	void defer(DueTimer timer, Admission admission) {
		Deferral deferral = admission.deferral();
		if (deferral == null || deferral.kind() != Deferral.Kind.NEEDS_GROUP_ZERO) {
			skipUntilSignal(timer, admission.signal());
			return;
		}
		this.waiting.remove(timer.position());
		postpone(timer,
				new HandlerRefusal(
						"The timer belongs to a partition outside group 0, but this release's "
								+ "handler uses the global state. Deploy a handler that does not, or discard the timer",
						CommandRejectedException.Reason.BUSY));
	}

	/**
	 * Skip a timer whose partitions are not available. It is examined again when the
	 * signal fires, or at the next periodic rescan of the queue.
	 */
	void skipUntilSignal(DueTimer timer, @Nullable ChangeSignal signal) {
		UUID position = timer.position();
		if (signal != null) {
			this.waiting.asked(position, timer.owner(), partitionsOf(timer.handler(), timer.scheduled().command()),
					this.lastNanos + RESCAN_NANOS);
			signal.subscribe(() -> {
				this.waiting.wake(position);
				this.onNextChanged.run();
			});
		}
		else {
			this.waiting.add(position, timer.owner(), this.lastNanos + RESCAN_NANOS);
		}
		skipUntil(this.timers.keyCodec().encode(position), this.lastNanos);
	}

	/**
	 * Record that a timer is about to run, so that later timers no longer wait for it.
	 */
	void started(DueTimer timer) {
		this.waiting.remove(timer.position());
		if (this.waiting.firstReady() != null) {
			this.onNextChanged.run();
		}
	}

	/**
	 * Make the next search find a new timer that may precede skipped ones, even if its
	 * entry has not been applied by then. May be called on any thread.
	 */
	void onOverdue(UUID timer) {
		this.overdue.updateAndGet((first) -> (first == null || timer.compareTo(first) < 0) ? timer : first);
	}

	private void resumeAt(UUID position) {
		byte[] key = this.timers.keyCodec().encode(position);
		if (this.start != null && Arrays.compareUnsigned(key, this.start) < 0) {
			this.start = key;
			this.onNextChanged.run();
		}
	}

	private void skip(byte[] key, @Nullable String command) {
		pass(key);
		if (this.unknown.add(command)) {
			logger.warn(("The scheduled command '%s' is due, but this release of the application has no handler "
					+ "that can read it completely. It is delayed until a primary runs a release that can")
				.formatted(command));
		}
		this.onNextChanged.run();
	}

	/**
	 * Reset the scan at the start of a view, so that all timers are examined again.
	 */
	void reset() {
		this.refusals.clear();
		this.postponements.clear();
		this.waiting.clear();
		this.viewStartNanos = Long.MAX_VALUE;
		rewind();
	}

	private void rewind() {
		this.start = null;
		this.rewoundNanos = this.lastNanos;
		this.rescanNanos = Long.MAX_VALUE;
		this.stallCheckNanos = Long.MAX_VALUE;
		this.onNextChanged.run();
	}

	/**
	 * Register a listener that receives the due time of the next timer whenever it may
	 * have changed.
	 */
	void listen(LongConsumer listener) {
		this.onNextChanged = () -> {
			UUID first = first(this.service.appliedTree(this.timers.name()));
			this.nextNanos = Math.min((first != null) ? TimerQueue.dueNanos(first) : Long.MAX_VALUE,
					Math.min(this.rescanNanos, this.stallCheckNanos));
			listener.accept(this.nextNanos);
		};
		this.service.changes().listen(this.timers, new ChangeListener<>() {

			@Override
			public void onChange(Change<UUID, ScheduledCommand> change) {
				if (!TimerSelector.this.refusals.isEmpty()) {
					TimerSelector.this.refusals.remove(change.key());
				}
				TimerSelector.this.postponements.remove(change.key());
				if (change.isRemoval()) {
					TimerSelector.this.waiting.forget(change.key());
				}
				else {
					resumeAt(change.key());
				}
				if (TimerQueue.dueNanos(change.key()) <= TimerSelector.this.nextNanos) {
					TimerSelector.this.onNextChanged.run();
				}
			}

			@Override
			public void onRestore() {
				TimerSelector.this.onNextChanged.run();
			}

		});
	}

	/**
	 * How much a timer's command would have grown the state, and when the quota refused
	 * it.
	 */
	private record Refusal(StateGrowth growth, long atNanos) {

	}

	private record Postponement(long delayNanos, long untilNanos) {

	}

}
