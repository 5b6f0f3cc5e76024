package dev.viewstamped.internal.feature.timer;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.LongConsumer;

import dev.viewstamped.Command;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.internal.group.FeatureLayout.Maps;
import dev.viewstamped.internal.handler.CallEnvelope;
import dev.viewstamped.internal.handler.CallRouting;
import dev.viewstamped.internal.handler.Handler;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.handler.context.CallScope;
import dev.viewstamped.internal.handler.context.ContextPropagation;
import dev.viewstamped.internal.handler.execution.Admission;
import dev.viewstamped.internal.handler.execution.CallContext;
import dev.viewstamped.internal.handler.execution.CommandOrigin;
import dev.viewstamped.internal.handler.execution.CommandScheduler;
import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.json.UnreadableJsonException;
import dev.viewstamped.internal.map.Footprint;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.StateArea;
import dev.viewstamped.internal.protocol.state.StateArea.Reserve;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.WriteSet;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.internal.spi.HandlerRefusal;
import dev.viewstamped.internal.spi.StartupException;
import org.jspecify.annotations.Nullable;

/**
 * The timers of a service. When the primary receives {@link #runCommand()} and a timer is
 * due, it executes that timer's command and removes the timer in the same unit of work.
 * Timers therefore fire exactly once and in order, no matter who sends the trigger or how
 * often.
 * <p>
 * {@link TimerQueue} stores the timers, {@link TimerSelector} chooses the next one, and
 * {@link FailedTimers} deals with a timer whose command fails.
 */
public final class Timers implements CommandScheduler {

	private static final String RUN = "vr.timer.run";

	private final OverdueTimes overdueTimes = new OverdueTimes();

	private final ServiceStateMachine service;

	private final TimerQueue queue;

	private final TimerSelector selector;

	private Timers(ServiceStateMachine service) {
		this.service = service;
		this.queue = new TimerQueue(service.maps(), service.registry(), service.mapper(), service.maxCommandBytes());
		this.selector = new TimerSelector(this.queue, service);
	}

	/**
	 * Declare the maps of timers, with their share of the quota.
	 */
	public static List<Maps> maps(int percent) {
		// The quota is not checked for timers that expire sessions and lock leases,
		// because the number of sessions and leases is already limited
		return List.of(new Maps("vr.timer", new StateArea(3, "timers", percent, Reserve.ON_REMOVAL, true,
				StateArea.REJECTED,
				"Parked timers and their failures count towards this share, so retry or discard them through /actuator/vr/timers. Otherwise cancel timers"),
				true));
	}

	/**
	 * Add timers to a service that has not started.
	 */
	public static Timers plugInto(ServiceStateMachine service) {
		Timers timers = new Timers(service);
		service.plugins().setScheduler(timers);
		service.plugins().attach(TimerOwners.MAP, timers.queue);
		return timers;
	}

	/**
	 * Return the trigger command that executes the next timer, encoded as a client would
	 * send it.
	 */
	public static byte[] runCommand() {
		return PayloadMapper.header(RUN);
	}

	/**
	 * Check the settings for retries of all command handlers, once they are registered.
	 * @throws StartupException if they are invalid
	 */
	public void checkHandlers() {
		this.service.registry().applicationHandlers().forEach(TimerRetries::of);
	}

	/**
	 * Check that this release can execute a stored timer. May be called on any thread.
	 * @param stored a value of any map; only timers are checked
	 * @throws IllegalArgumentException if it cannot
	 */
	public void checkReadable(Object stored) {
		this.queue.checkReadable(stored);
	}

	/**
	 * Register a listener that learns when to send {@link #runCommand()}. Must be called
	 * before the replica starts.
	 * @param listener called on the replica's loop whenever the timers change. It
	 * receives the due time of the next timer in nanoseconds since the Unix epoch, or
	 * {@link Long#MAX_VALUE} if there is none
	 */
	public void onChanged(LongConsumer listener) {
		this.selector.listen(listener);
	}

	public TimerOperations operations() {
		return this.queue.operations();
	}

	/**
	 * Return how many attempts failed while this replica was the primary. May be called
	 * on any thread.
	 */
	public long failedAttempts() {
		return this.queue.failed().failedAttempts();
	}

	@Override
	public UUID schedule(CallContext context, int number, Instant when, Command<?> command) {
		boolean overdue = when.isBefore(context.time());
		UUID timer = this.queue.schedule(overdue ? this.overdueTimes.dueTime(when, context) : when,
				context.offsetOpNumber(), number, command, context.cause());
		if (overdue) {
			this.selector.onOverdue(timer);
		}
		return timer;
	}

	@Override
	public boolean cancel(UUID timer) {
		return this.queue.cancel(Objects.requireNonNull(timer, "'timer' must not be null"));
	}

	@Override
	public String triggerName() {
		return RUN;
	}

	@Override
	public @Nullable CommandOrigin next(Invocation invocation, StateQuota quota) {
		DueTimer timer = this.selector.next(invocation, quota);
		return (timer != null) ? new Firing(timer, invocation, quota) : null;
	}

	@Override
	public void reset() {
		this.selector.reset();
	}

	/**
	 * One attempt to run a timer. If its command succeeds or fails, the timer leaves its
	 * place in the queue. If the command is refused or deferred, the timer stays there
	 * and is skipped for a while.
	 */
	private final class Firing implements CommandOrigin {

		private final DueTimer timer;

		private final Invocation invocation;

		private final StateQuota quota;

		Firing(DueTimer timer, Invocation invocation, StateQuota quota) {
			this.timer = timer;
			this.invocation = invocation;
			this.quota = quota;
		}

		@Override
		public Handler handler() {
			return this.timer.handler();
		}

		@Override
		public byte[] payload() {
			return this.timer.scheduled().command();
		}

		@Override
		public CallEnvelope envelope() {
			return CallEnvelope.EMPTY;
		}

		@Override
		public CallRouting.Retry firstRequest() {
			return new CallRouting.Retry(this.timer.id(), this.timer.sinceNanos());
		}

		@Override
		public boolean isScheduled() {
			return true;
		}

		@Override
		public boolean mayHaveCrashedPrimary() {
			return this.timer.suspicious();
		}

		@Override
		public Footprint footprint(Footprint declared) {
			return declared.with(this.timer.owner());
		}

		@Override
		public Object claimKey() {
			return this.timer.position();
		}

		@Override
		public HandlerResult defer(Admission admission) {
			Timers.this.selector.defer(this.timer, admission);
			return ServiceStateMachine.withoutChanges(RUN, Timers.this.service.mapper().encodeVoid());
		}

		@Override
		public CallScope openScope(ContextPropagation propagation) {
			return propagation.follow("timer", handler().name(), this.timer.scheduled().cause());
		}

		@Override
		public void admitted() {
			Timers.this.selector.started(this.timer);
		}

		@Override
		public void beforeHandler() {
			String loss = this.timer.loss();
			if (loss != null) {
				throw new UnreadableJsonException(loss);
			}
			if (!this.invocation.mayBlockLoop()) {
				checkReadable();
			}
			Timers.this.queue.remove(this.timer.id(), this.timer.owner());
		}

		/** Make the check that the {@link TimerSelector} has left to this thread. */
		private void checkReadable() {
			PayloadMapper mapper = Timers.this.service.mapper();
			if (!mapper.canDecode(payload(), handler().type())
					|| mapper.lossInCommand(payload(), handler().type()) != null) {
				throw new HandlerRefusal("This release of the application cannot read the command completely",
						CommandRejectedException.Reason.BUSY);
			}
		}

		@Override
		public void failed(FailureCause cause, byte[] reply, WriteSetWriter record) {
			Timers.this.queue.failed().fail(this.timer, cause, reply, this.invocation, this.quota, record);
		}

		@Override
		public void appended(long opNumber, byte[] entry, Outcome outcome) {
			if (outcome.quotaRefusal() != null) {
				Timers.this.selector.onRefused(this.timer, outcome.quotaRefusal());
			}
			else if (outcome.handlerRefusal() != null) {
				Timers.this.selector.postpone(this.timer, outcome.handlerRefusal());
			}
			else if (outcome.deferred()) {
				Timers.this.selector.skipUntilSignal(this.timer, null);
			}
			else {
				Timers.this.queue.failed()
					.report(this.timer, opNumber, WriteSet.decode(entry).reply(), Timers.this.service::headTree);
			}
		}

	}

}
