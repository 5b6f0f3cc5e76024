package dev.viewstamped.internal.handler.execution;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongConsumer;

import dev.viewstamped.Command;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.internal.handler.CallEnvelope;
import dev.viewstamped.internal.handler.Footprint;
import dev.viewstamped.internal.handler.Handler;
import dev.viewstamped.internal.handler.HandlerKind;
import dev.viewstamped.internal.handler.HandlerRegistry;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.json.UnreadableJsonException;
import dev.viewstamped.internal.map.Ownership;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.map.StateView;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.map.UnitOfWork;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.state.ChangeSignal;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.PageTree;
import dev.viewstamped.internal.protocol.state.StateGrowth;
import dev.viewstamped.internal.protocol.state.StateMaps;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.Tree;
import dev.viewstamped.internal.support.HandlerRefusal;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * Priority queue of timers in the replicated state. A timer's ID starts with its due
 * time, so the map is ordered by time. When the primary receives {@link #runCommand()}
 * and the first timer is due, it executes that timer's command and removes the timer in
 * the same unit of work. Timers therefore fire exactly once and in order, no matter who
 * sends the trigger or how often.
 * <p>
 * A timer stays in the queue if the state quota refuses its command, or if the command
 * cannot be served yet. Later timers overtake it, because they may remove the obstacle.
 * {@link FailedTimers} deals with a timer whose command fails.
 */
public final class TimerQueue {

	static final String RUN = "vr.timer.run";

	/**
	 * The ID bits that number the timers of one command. The rest of the 62 bits hold the
	 * command's op-number, of which a restored group may lose the highest bits. IDs then
	 * still differ, unless two timers are scheduled exactly 2^48 op-numbers apart.
	 */
	private static final int NUMBER_BITS = 14;

	private static final Instant END_OF_TIME = Instant.ofEpochSecond(0, Long.MAX_VALUE);

	private static final long NANOS_PER_MICRO = 1000;

	private static final long NANOS_PER_SECOND = 1_000_000_000;

	private static final long RESCAN_NANOS = NANOS_PER_SECOND;

	/**
	 * Refused timers are retried at this interval even if they still appear not to fit.
	 */
	private static final long REFUSED_RETRY_NANOS = 30 * NANOS_PER_SECOND;

	/** The maximum number of timers to skip per call, so that the loop is not held up. */
	private static final int MAX_SKIPPED = 100;

	private static final Log logger = LogFactory.getLog(TimerQueue.class);

	private final TypedMap<UUID, ScheduledCommand> timers;

	private final FailedTimers failed;

	private final TimerOwners owners;

	private final HandlerRegistry registry;

	private final PayloadMapper mapper;

	private final int maxCommandBytes;

	/**
	 * The key at which the scan resumes. The timers before it were skipped because this
	 * process cannot execute them now. A new timer sorts before this key only if it comes
	 * from another group, because the skipped timers were already due when it was
	 * created.
	 */
	private byte @Nullable [] start;

	private final Set<@Nullable String> unknown = new HashSet<>();

	/**
	 * When to rescan the skipped timers. For example, the newer release that they were
	 * left for may be gone.
	 */
	private long rescanNanos = Long.MAX_VALUE;

	/**
	 * The time of the first scan in this view. Timers that were due by then may have
	 * caused an earlier primary to fail.
	 */
	private long viewStartNanos = Long.MAX_VALUE;

	/** The pending timers that the quota has refused in this view. */
	private final Map<UUID, Refusal> refusals = new HashMap<>();

	/** The pending timers whose commands could not be served yet in this view. */
	private final Map<UUID, Postponement> postponements = new HashMap<>();

	private final WaitingTimers waiting = new WaitingTimers();

	/** When {@link #start} was last reset. */
	private long rewoundNanos;

	/** The time of the latest call to {@link #next}. */
	private long lastNanos;

	private Runnable onNextChanged = () -> {
	};

	/** The due time of the next timer, as last reported to the listener. */
	private long nextNanos = Long.MAX_VALUE;

	TimerQueue(ReplicatedMaps maps, HandlerRegistry registry, PayloadMapper mapper, int maxCommandBytes,
			int maxParked) {
		this.timers = maps.createMap("vr.timers", UUID.class, ScheduledCommand.class);
		this.owners = new TimerOwners(maps);
		this.failed = new FailedTimers(maps, this.timers, this.owners, mapper, maxParked);
		this.registry = registry;
		this.mapper = mapper;
		this.maxCommandBytes = maxCommandBytes;
	}

	/**
	 * Return the trigger command that executes the next timer.
	 * @return the command, encoded as a client would send it
	 */
	public static byte[] runCommand() {
		return PayloadMapper.header(RUN);
	}

	/**
	 * Check that this release can execute a stored timer.
	 * @param stored a value of any map; others than timers are ignored
	 * @throws IllegalArgumentException if it cannot
	 */
	void checkReadable(Object stored) {
		if (!(stored instanceof ScheduledCommand timer)) {
			return;
		}
		String name = String.valueOf(this.mapper.nameIn(timer.command()));
		Handler handler = this.registry.command(name);
		if (handler == null) {
			// A feature of the library need not be enabled
			Assert.isTrue(name.startsWith(HandlerRegistry.OWN_PREFIX),
					() -> "No @ReplicatedCommand method handles the scheduled command '%s'".formatted(name));
			return;
		}
		try {
			this.mapper.decode(timer.command(), handler.type());
		}
		catch (UnreadableJsonException ex) {
			throw new IllegalArgumentException(
					"The scheduled command '%s' cannot be read: %s".formatted(name, ex.getMessage()), ex);
		}
	}

	FailedTimers failed() {
		return this.failed;
	}

	TimerOperations operations() {
		return new TimerOperations(this.timers, this.failed, this.owners, this.mapper);
	}

	/**
	 * Add a timer to the changes of the command that is running on this thread.
	 * @param opNumber the op-number of that command
	 * @param number the number of timers that the command has already added
	 * @param cause the span of that command, if it is to be stored
	 */
	UUID schedule(Instant when, long opNumber, int number, Command<?> command, @Nullable String cause) {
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
		Footprint footprint = handler.type().partitions().footprintOf(handler.name(), command);
		Partition owner = footprint.global() ? null : footprint.first();
		StateView view = viewOf(owner, handler.name());
		byte[] payload = this.mapper.encode(CallEnvelope.ofTimer(cause, owner), handler.name(), handler.type(),
				command);
		PayloadMapper.checkSize(HandlerKind.COMMAND, handler.name(), payload, this.maxCommandBytes);
		UUID id = position(when, (opNumber << NUMBER_BITS) | number);
		return this.timers.handlers().read(view, () -> {
			this.timers.put(id, new ScheduledCommand(payload));
			this.owners.add(owner, id);
			return id;
		});
	}

	/**
	 * Return the view of the group that has the timers of a partition or of the global
	 * state, provided that the running command has declared it.
	 */
	private StateView viewOf(@Nullable Partition owner, @Nullable String command) {
		UnitOfWork work = this.timers.handlers().forWriting(this.timers.name());
		if (owner == null) {
			work.scope().checkGlobal(new Use(command, null), work);
			return work;
		}
		return work.scope().viewOf(owner, new Use(command, owner), work);
	}

	/**
	 * Return the key under which a timer waits for a retry.
	 */
	static UUID position(Instant when, UUID timer) {
		return position(when, serial(timer));
	}

	private static UUID position(Instant when, long serial) {
		long micros = -Math.floorDiv(-(when.getEpochSecond() * NANOS_PER_SECOND + when.getNano()), NANOS_PER_MICRO);
		return CallContext.uuid((micros << 4 & ~0xffffL) | (micros & 0xfff), serial);
	}

	/**
	 * Return the number that is unique to a timer, and that its ID has in common with all
	 * of its positions.
	 */
	static long serial(UUID timer) {
		return timer.getLeastSignificantBits();
	}

	static Instant due(UUID position) {
		return Instant.ofEpochSecond(0, dueNanos(position));
	}

	static long dueNanos(UUID timer) {
		long upper = timer.getMostSignificantBits();
		return ((upper >>> 4 & ~0xfffL) | (upper & 0xfff)) * NANOS_PER_MICRO;
	}

	/**
	 * Remove a timer as part of the command that is running on this thread.
	 */
	boolean cancel(UUID timer) {
		UnitOfWork work = this.timers.handlers().forWriting(this.timers.name());
		Footprint footprint = work.scope().footprint();
		for (Partition owner : footprint.partitions()) {
			if (this.timers.handlers()
				.read(viewOf(owner, null), () -> this.owners.contains(owner, timer) && remove(timer, owner))) {
				return true;
			}
		}
		if (footprint.global() && work.tree(TimerOwners.MAP).size() == 0) {
			return remove(timer, null);
		}
		ScheduledCommand found = this.timers.containsKey(timer) ? this.timers.get(timer) : this.failed.commandOf(timer);
		if (found == null) {
			return false;
		}
		Partition owner = CallEnvelope.ownerIn(found.command());
		// Fails unless the timer is global, or a leftover of a partition that has moved
		Handler handler = this.registry.command(this.mapper.nameIn(found.command()));
		Partition named = (owner != null && handler != null)
				? new DecodedCall(handler, found.command(), this.mapper, Versions.PARTITIONS_PROTOCOL).footprint()
					.first()
				: null;
		// Only a partition from the decoded command knows its key, for the message
		viewOf(Objects.equals(named, owner) ? named : owner, this.mapper.nameIn(found.command()));
		return owner == null && remove(timer, null);
	}

	/**
	 * Variant of {@link #cancel} for a timer whose owner is known, which the running
	 * command need not have declared.
	 */
	boolean remove(UUID timer, @Nullable Partition owner) {
		this.owners.remove(owner, timer);
		if (!this.timers.containsKey(timer)) {
			return this.failed.cancel(timer);
		}
		this.timers.remove(timer);
		return true;
	}

	/**
	 * Return the first due timer that this process can execute.
	 * @param state the speculative state that the command will see
	 * @param invocation the invocation of the trigger command
	 * @param quota the quota, with the size of that state
	 */
	@Nullable DueTimer next(StateMaps state, Invocation invocation, StateQuota quota) {
		long nowNanos = invocation.timestampNanos();
		this.lastNanos = nowNanos;
		this.viewStartNanos = Math.min(this.viewStartNanos, nowNanos);
		PageTree queue = state.map(this.timers.name()).entries();
		if (nowNanos >= this.rescanNanos && isPassComplete(queue)) {
			rewind();
		}
		Cursor cursor = queue.cursor(this.start, null);
		for (int skipped = 0; skipped < MAX_SKIPPED && cursor.next(); skipped++) {
			UUID id = this.timers.keyCodec().decode(cursor.key());
			if (dueNanos(id) > nowNanos) {
				return null;
			}
			if (isStillRefused(id, quota)) {
				skipUntil(cursor.key(), nowNanos);
				continue;
			}
			Postponement postponement = this.postponements.get(id);
			if (postponement != null && nowNanos < postponement.untilNanos()) {
				skipUntil(cursor.key(), postponement.untilNanos());
				continue;
			}
			byte[] command = this.timers.valueCodec().decode(cursor.value()).command();
			Partition owner = CallEnvelope.ownerIn(command);
			if (this.waiting.holdsBack(id, owner, nowNanos)) {
				skipUntil(cursor.key(), nowNanos);
				continue;
			}
			if (owner != null && Ownership.in(state::entries).isForeign(owner)) {
				// The timer is on its way in, or is a leftover that will be removed
				this.waiting.add(id, owner, 0);
				skipUntil(cursor.key(), nowNanos);
				continue;
			}
			Handler handler = this.registry.command(this.mapper.nameIn(command));
			if (handler != null && this.mapper.canDecode(command, handler.type())) {
				if (!invocation.newerElsewhere() || this.mapper.readsAll(command, handler.type())) {
					return new DueTimer(id, command, handler, dueNanos(id) <= this.viewStartNanos, cursor.value(),
							this.failed.historyOf(id, state));
				}
				// Postpone the rescan until all such timers are skipped, because
				// executable ones may follow them
				this.rescanNanos = nowNanos + RESCAN_NANOS;
			}
			this.waiting.remove(id);
			skip(cursor.key(), this.mapper.nameIn(command));
		}
		return null;
	}

	/**
	 * Return whether all timers that were due at the last rewind have been examined.
	 * Rewinding earlier could starve them.
	 */
	private boolean isPassComplete(PageTree queue) {
		Cursor cursor = queue.cursor(this.start, null);
		return !cursor.next() || dueNanos(this.timers.keyCodec().decode(cursor.key())) > this.rewoundNanos;
	}

	/**
	 * Return whether the quota would refuse a timer again. The handler may behave
	 * differently by now, so a refusal is trusted only for a limited time.
	 */
	private boolean isStillRefused(UUID timer, StateQuota quota) {
		Refusal refusal = this.refusals.get(timer);
		return refusal != null && this.lastNanos - refusal.atNanos() < REFUSED_RETRY_NANOS
				&& quota.check(refusal.growth(), false) != null;
	}

	/**
	 * Skip the timer whose command the quota refused. Does nothing if a client sent the
	 * command.
	 */
	void onRefused(QuotaRefusal refusal) {
		DueTimer timer = refusal.timer();
		if (timer == null) {
			return;
		}
		if (this.refusals.isEmpty()) {
			logger.warn("Timer %s is due but is delayed until the state has capacity for its changes. %s"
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
	 * Skip a timer until a rescan, which happens no earlier than the given time requires,
	 * and at most once a second.
	 */
	private void skipUntil(byte[] key, long untilNanos) {
		this.start = Arrays.copyOf(key, key.length + 1);
		this.rescanNanos = Math.min(this.rescanNanos, Math.max(untilNanos, this.lastNanos + RESCAN_NANOS));
		this.onNextChanged.run();
	}

	/**
	 * Skip a timer that was not admitted. One that this group cannot run at all must not
	 * hold back the others of its partition.
	 */
	void defer(DueTimer timer, Admission admission) {
		Deferral deferral = admission.deferral();
		if (deferral == null || deferral.kind() != Deferral.Kind.NEEDS_GROUP_ZERO) {
			await(timer, admission.signal());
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
	 * Skip a timer whose partitions are not available, until a signal or the next rescan.
	 */
	void await(DueTimer timer, @Nullable ChangeSignal signal) {
		UUID position = timer.position();
		this.waiting.add(position, timer.owner(), this.lastNanos + RESCAN_NANOS);
		skipUntil(this.timers.keyCodec().encode(position), this.lastNanos);
		if (signal != null) {
			signal.subscribe(() -> {
				if (this.waiting.wake(position)) {
					resumeAt(position);
				}
			});
		}
	}

	/**
	 * Called when a timer's command is about to run, so that it holds back no others.
	 */
	void started(DueTimer timer) {
		this.waiting.remove(timer.position());
	}

	private void resumeAt(UUID position) {
		byte[] key = this.timers.keyCodec().encode(position);
		if (this.start != null && Arrays.compareUnsigned(key, this.start) < 0) {
			this.start = key;
			this.onNextChanged.run();
		}
	}

	/**
	 * Return the keys under which a timer may be stored.
	 * @param key the timer's key in {@link TimerOwners}
	 */
	List<StoredKey> keysOf(byte[] key, Function<String, Tree> state) {
		UUID id = this.owners.timerAt(key);
		List<StoredKey> keys = new ArrayList<>(this.failed.keysOf(id, state));
		keys.add(new StoredKey(this.timers.name(), this.timers.keyCodec().encode(id)));
		return keys;
	}

	private void skip(byte[] key, @Nullable String command) {
		this.start = Arrays.copyOf(key, key.length + 1);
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
		this.onNextChanged.run();
	}

	/**
	 * Register a listener that receives the due time of the next timer whenever it may
	 * have changed.
	 */
	void listen(ChangeFeed changes, StateMaps applied, LongConsumer listener) {
		this.onNextChanged = () -> {
			Cursor cursor = applied.map(this.timers.name()).entries().cursor(this.start, null);
			long dueNanos = cursor.next() ? dueNanos(this.timers.keyCodec().decode(cursor.key())) : Long.MAX_VALUE;
			this.nextNanos = Math.min(dueNanos, this.rescanNanos);
			listener.accept(this.nextNanos);
		};
		changes.listen(this.timers, new ChangeListener<>() {

			@Override
			public void onChange(Change<UUID, ScheduledCommand> change) {
				if (!TimerQueue.this.refusals.isEmpty()) {
					TimerQueue.this.refusals.remove(change.key());
				}
				TimerQueue.this.postponements.remove(change.key());
				if (!change.isRemoval() || TimerQueue.this.waiting.remove(change.key())) {
					resumeAt(change.key());
				}
				if (dueNanos(change.key()) <= TimerQueue.this.nextNanos) {
					TimerQueue.this.onNextChanged.run();
				}
			}

			@Override
			public void onRestore() {
				TimerQueue.this.onNextChanged.run();
			}

		});
	}

	/**
	 * The effect that a timer's command would have had, and the time at which the quota
	 * refused it.
	 */
	private record Refusal(StateGrowth growth, long atNanos) {

	}

	/**
	 * For how long, and until when, a timer is skipped.
	 */
	private record Postponement(long delayNanos, long untilNanos) {

	}

	/**
	 * Describes an access to a timer, which is formatted only if it is refused.
	 */
	private record Use(@Nullable String command, @Nullable Partition owner) {

		@Override
		public String toString() {
			return "timer for '%s'%s".formatted(this.command,
					(this.owner != null) ? " in the partition '%s'".formatted(this.owner) : "");
		}

	}

}
