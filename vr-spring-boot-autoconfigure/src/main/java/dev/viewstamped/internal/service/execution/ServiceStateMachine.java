package dev.viewstamped.internal.service.execution;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.state.ChangeSignal;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.SpeculativeState;
import dev.viewstamped.internal.protocol.state.StateMachine;
import dev.viewstamped.internal.protocol.state.StateMaps;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.StateShares;
import dev.viewstamped.internal.protocol.state.WriteSet;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.internal.service.common.LongPoll;
import dev.viewstamped.internal.service.handler.Handler;
import dev.viewstamped.internal.service.handler.HandlerFailures;
import dev.viewstamped.internal.service.handler.HandlerRegistry;
import dev.viewstamped.internal.service.handler.PayloadMapper;
import dev.viewstamped.internal.service.map.ReplicatedMaps;
import dev.viewstamped.internal.service.map.UnitOfWork;
import org.jspecify.annotations.Nullable;

/**
 * {@link StateMachine} that calls the application's handlers. A command's handler runs
 * once, at the primary, before the replicas agree (VR Revisited §4.4); what it changed
 * and returned is what its log entry carries, and what every replica applies. So handlers
 * need not be deterministic.
 */
public final class ServiceStateMachine implements StateMachine {

	/**
	 * How often {@link #watch()} is to be called within the time limit of a command.
	 */
	public static final int CHECKS_PER_TIME_LIMIT = 20;

	/** Each has a thread, and what it has read. */
	private static final int MOST_LOST = 4;

	private final HandlerRegistry registry;

	private final PayloadMapper mapper;

	private final ReplicatedMaps maps;

	private final EventPublisher events;

	private final HandlerFailures failures;

	private final int maxReplyBytes;

	private final StateShares shares;

	private final boolean inlineHandlers;

	private final LongSupplier nanoTime;

	private final StateMaps applied = new StateMaps();

	private final ChangeFeed changes = new ChangeFeed(this.applied);

	private final SpeculativeState head = new SpeculativeState(this.applied, this.changes);

	private final TimerQueue timers;

	private final FailedTimers failedTimers;

	/** The command that runs on another thread. */
	private @Nullable CommandExecution running;

	/** The command whose entry is appended next. */
	private @Nullable CommandExecution latest;

	private final AtomicLong refusals = new AtomicLong();

	/** Commands that were given up and have not ended since. */
	private final List<CommandExecution> lost = new ArrayList<>();

	/** The command that runs on the loop. */
	private volatile @Nullable CommandExecution onLoop;

	/** The command that {@link #watch()} found on the loop last time. */
	private @Nullable CommandExecution watched;

	/** How many further checks have found the same command. */
	private int checks;

	/** The applied state; {@code null} if nobody has asked since it was changed. */
	private @Nullable Snapshot view;

	/**
	 * Create a service.
	 * @param registry the handlers
	 * @param mapper encodes and decodes commands, queries and results
	 * @param maps the replicated maps of the handlers
	 * @param maxReplyBytes the maximum size of a command's result
	 * @param shares the parts of the state quota that features may use
	 * @param inlineHandlers whether fast handlers may run on the event loop
	 * @param nanoTime the clock that measures how long handlers take
	 * @param onFatalError called on any thread when the process should be restarted,
	 * because a handler ran out of memory or because timed-out handlers ignore interrupts
	 */
	public ServiceStateMachine(HandlerRegistry registry, PayloadMapper mapper, ReplicatedMaps maps, int maxReplyBytes,
			StateShares shares, boolean inlineHandlers, LongSupplier nanoTime, Runnable onFatalError) {
		this.shares = shares;
		this.inlineHandlers = inlineHandlers;
		this.maxReplyBytes = maxReplyBytes;
		this.registry = registry;
		this.mapper = mapper;
		this.maps = maps;
		this.events = new EventPublisher(maps, mapper);
		this.nanoTime = nanoTime;
		this.failures = new HandlerFailures(mapper, onFatalError);
		this.timers = new TimerQueue(maps, registry, mapper, maxReplyBytes);
		this.failedTimers = new FailedTimers(mapper);
		this.changes.listen(this.timers.map(), this.failedTimers);
	}

	/**
	 * Enforce the time limit of a command that runs on the loop, where it cannot be
	 * aborted. The command is interrupted when it exceeds the limit, and the process is
	 * reported as broken when it exceeds twice the limit.
	 * <p>
	 * To be called on one thread other than the loop, {@value #CHECKS_PER_TIME_LIMIT}
	 * times per time limit with a fixed delay. Time is measured in calls, so that a pause
	 * of the process counts as a single interval, however long it is.
	 */
	public void watch() {
		CommandExecution current = this.onLoop;
		if (current == null || current != this.watched) {
			this.watched = current;
			this.checks = 0;
		}
		else if (++this.checks % CHECKS_PER_TIME_LIMIT == 0) {
			current.interrupt();
			if (this.checks > CHECKS_PER_TIME_LIMIT) {
				this.failures.wornOut();
			}
		}
	}

	/**
	 * Return how many timers were removed because their command failed, among the entries
	 * that this replica has applied. May be called on any thread.
	 * @return the number of failed timers
	 */
	public long failedTimers() {
		return this.failedTimers.count();
	}

	/**
	 * Return how many commands the state quota refused while this replica was the
	 * primary. May be called on any thread.
	 * @return the number of refusals
	 */
	public long quotaRefusals() {
		return this.refusals.get();
	}

	@Override
	public StateQuota quota(long quotaBytes) {
		return new StateQuota(quotaBytes, this.shares, this.applied.size());
	}

	/**
	 * What committed commands change in the state of this replica.
	 * @return the feed
	 */
	public ChangeFeed changes() {
		return this.changes;
	}

	/**
	 * Be told when there is something to do for {@link TimerQueue#runCommand()}. To be
	 * called before the replica starts.
	 * @param listener called on the replica's loop when the timers have changed, with the
	 * time at which the next one is due, in nanoseconds of the Unix epoch;
	 * {@link Long#MAX_VALUE} if there is none
	 */
	public void whenTimersChange(LongConsumer listener) {
		this.timers.listen(this.changes, this.applied, listener);
	}

	/**
	 * What commands publish.
	 * @return the publisher of their events
	 */
	public EventPublisher events() {
		return this.events;
	}

	/**
	 * Return whether the calling thread is inside a handler. May be called on any thread.
	 * @return {@code true} inside a handler
	 */
	public boolean isHandling() {
		return this.maps.handlers().isRunning();
	}

	@Override
	public Snapshot snapshot() {
		Snapshot present = this.view;
		if (present == null) {
			present = this.applied.snapshot();
			this.view = present;
		}
		return present;
	}

	@Override
	public void restore(long opNumber, Snapshot snapshot) {
		this.maps.seal();
		this.head.forget();
		this.applied.restore(snapshot);
		this.view = null;
		this.changes.restored(opNumber);
	}

	@Override
	public boolean knows(byte[] command) {
		String name = this.mapper.nameIn(command);
		return this.registry.command(name) != null || TimerQueue.RUN.equals(name);
	}

	@Override
	public boolean readsAll(byte[] command) {
		String name = this.mapper.nameIn(command);
		Handler handler = this.registry.command(name);
		return (handler != null) ? this.mapper.readsAll(command, handler.type()) : TimerQueue.RUN.equals(name);
	}

	@Override
	public boolean answers(byte[] query) {
		return this.registry.query(this.mapper.nameIn(query)) != null;
	}

	/**
	 * {@inheritDoc} Commands of a kind that is known to be quick run here, others on
	 * another thread; so do those that were sent again, or scheduled for before the view,
	 * since they may be why an earlier primary is gone. In the place of
	 * {@link TimerQueue#runCommand()} comes the command of the next timer.
	 */
	@Override
	public HandlerResult execute(Invocation invocation, byte[] command) {
		this.maps.seal();
		String name = this.mapper.nameIn(command);
		StateQuota quota = new StateQuota(invocation.stateQuotaBytes(), this.shares, this.head.maps().size());
		if (TimerQueue.RUN.equals(name)) {
			DueTimer due = this.timers.next(this.head.maps(), invocation, quota);
			return (due != null) ? execute(due.handler(), due.command(), invocation, due, quota)
					: HandlerResult.of(new WriteSetWriter(TimerQueue.RUN, this.mapper.encodeNothing()).toByteArray());
		}
		Handler handler = this.registry.command(name);
		if (handler == null) {
			throw new IllegalStateException("No @ReplicatedCommand method handles the command '%s'".formatted(name));
		}
		return execute(handler, command, invocation, null, quota);
	}

	private HandlerResult execute(Handler handler, byte[] command, Invocation invocation, @Nullable DueTimer timer,
			StateQuota quota) {
		boolean suspicious = (timer != null) ? timer.suspicious() : invocation.repeated();
		boolean inline = mayRunInline(handler) && !suspicious;
		StateMaps state = this.head.maps();
		UnitOfWork work = new UnitOfWork(inline ? (map) -> state.map(map).entries() : state.snapshot()::map);
		CallContext context = new CallContext(invocation, this.timers, this.events, timer, work, quota);
		CommandExecution run = new CommandExecution(handler, command, context, work, this.mapper, this.failures,
				this.maps.handlers(), this.maxReplyBytes);
		this.latest = run;
		if (inline) {
			this.onLoop = run;
			byte[] payload = run.run(this.nanoTime);
			this.onLoop = null;
			return HandlerResult.of(payload);
		}

		this.running = run;
		return HandlerResult.by(() -> run.run(this.nanoTime));
	}

	private boolean mayRunInline(Handler handler) {
		return this.inlineHandlers && handler.cost().isSmall();
	}

	@Override
	public byte[] giveUp() {
		CommandExecution given = this.running;
		if (given == null) {
			throw new IllegalStateException("No command is running on another thread");
		}
		this.running = null;
		this.latest = null;
		byte[] payload = given.giveUp();
		this.lost.removeIf((run) -> !run.isRunning());
		this.lost.add(given);
		if (this.lost.size() > MOST_LOST) {
			this.failures.wornOut();
		}
		return payload;
	}

	@Override
	public void appended(long opNumber, byte[] payload) {
		this.running = null;
		this.head.appended(opNumber, payload);
		QuotaRefusal refusal = (this.latest != null) ? this.latest.refusal() : null;
		this.latest = null;
		if (refusal != null) {
			this.refusals.incrementAndGet();
			this.timers.refused(refusal);
		}
	}

	@Override
	public void forgetAppended() {
		this.latest = null;
		this.timers.beginAnew();
		this.head.forget();
	}

	@Override
	public byte[] apply(Viewstamp viewstamp, long timestampNanos, byte[] payload) {
		this.changes.applying(viewstamp.opNumber());
		WriteSet call = this.head.apply(viewstamp.opNumber(), payload);
		this.view = null;
		this.failedTimers.applying(call);
		this.changes.applied();
		if (this.failures.isTookTooLong(call.reply())) {
			Handler handler = this.registry.command(call.command());
			if (handler != null) {
				handler.cost().isNeverSmall();
			}
		}
		return call.reply();
	}

	@Override
	public byte[] query(byte[] query) {
		String name = this.mapper.nameIn(query);
		Handler handler = this.registry.query(name);
		return (handler != null) ? reader().answer(handler, query) : unknown(name);
	}

	/**
	 * {@inheritDoc} A query is answered elsewhere, unless those of its kind are quicker
	 * than handing them over, or it waits for news, of which it must miss none.
	 */
	@Override
	public HandlerResult answer(byte[] query) {
		String name = this.mapper.nameIn(query);
		Handler handler = this.registry.query(name);
		if (handler == null) {
			return HandlerResult.of(unknown(name));
		}
		ServiceReader reader = reader();
		LongPoll<Object> poll = handler.isLongPoll() ? longPoll(handler, query) : null;
		if (poll != null) {
			return reader.answer(handler, poll, () -> newsFor(poll));
		}
		return mayRunInline(handler) ? HandlerResult.of(reader.answer(handler, query))
				: HandlerResult.by(() -> reader.answer(handler, query));
	}

	/**
	 * @return {@code null} if it does not want to wait, or cannot be read, which those
	 * who answer it as any other say
	 */
	@SuppressWarnings("unchecked")
	private @Nullable LongPoll<Object> longPoll(Handler handler, byte[] query) {
		if (!this.mapper.reads(query, handler.type())) {
			return null;
		}
		LongPoll<Object> poll = (LongPoll<Object>) this.mapper.decode(query, handler.type());
		return (poll.waitMillis() > 0) ? poll : null;
	}

	private ChangeSignal newsFor(LongPoll<?> poll) {
		Object key = poll.key();
		return this.changes.awaited()
			.of(poll.maps(), (key != null) ? this.maps.encodeKey(poll.maps().get(0), key) : null);
	}

	private ServiceReader reader() {
		this.maps.seal();
		return new ServiceReader(this.registry, this.mapper, this.failures, this.maps.handlers(), snapshot(),
				this.nanoTime);
	}

	private byte[] unknown(@Nullable String name) {
		return this.mapper.encodeFailure("unknown-query",
				"No @ReplicatedQuery method of the replica handles the query '%s'".formatted(name));
	}

}
