package dev.viewstamped.internal.service.execution;

import java.time.Instant;
import java.util.UUID;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.StateGrowth;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.internal.service.common.Publication;
import dev.viewstamped.internal.service.map.UnitOfWork;
import org.jspecify.annotations.Nullable;

/**
 * {@link CommandContext} for one execution of a command at the primary: gives the handler
 * its op-number, time and id, and lets it set timers and publish events.
 */
final class CallContext implements InternalCommandContext {

	private static final long VERSION_8 = 0x8000L;

	private static final long VERSION_MASK = 0xf000L;

	private static final long IETF_VARIANT = 1L << 63;

	private static final long MASK_62 = (1L << 62) - 1;

	/** Odd, so that different numbers stay different. */
	private static final long SPREAD = 0x9e3779b97f4a7c15L;

	private final Invocation invocation;

	private final TimerQueue timers;

	private final EventPublisher publisher;

	private final @Nullable DueTimer timer;

	private final UnitOfWork work;

	private final StateQuota quota;

	private boolean exempt;

	private boolean mayUseReserve;

	private int scheduled;

	private @Nullable Publication published;

	/**
	 * Create a context.
	 * @param timer the timer that has called; {@code null} if a client has
	 * @param work the changes of the command
	 * @param quota the quota, with the size of the state before the command
	 */
	CallContext(Invocation invocation, TimerQueue timers, EventPublisher publisher, @Nullable DueTimer timer,
			UnitOfWork work, StateQuota quota) {
		this.invocation = invocation;
		this.timers = timers;
		this.publisher = publisher;
		this.timer = timer;
		this.work = work;
		this.quota = quota;
	}

	@Override
	public long opNumber() {
		return this.invocation.opNumber();
	}

	@Override
	public Instant time() {
		return Instant.ofEpochSecond(0, this.invocation.timestampNanos());
	}

	@Override
	public int level() {
		return this.invocation.level();
	}

	@Override
	public int protocol() {
		return this.invocation.protocol();
	}

	@Override
	public void exemptFromQuota() {
		this.exempt = true;
	}

	@Override
	public void useQuotaReserve() {
		this.mayUseReserve = true;
	}

	@Override
	public long quotaExcessBytes() {
		WriteSetWriter changes = new WriteSetWriter("", new byte[0]);
		this.work.addTo(changes);
		QuotaRefusal refusal = checkQuota(changes.growth());
		return (refusal != null) ? refusal.excess().bytes() : 0;
	}

	/**
	 * Check the changes of this command against the quota.
	 * @return {@code null} if they fit
	 */
	@Nullable QuotaRefusal checkQuota(StateGrowth growth) {
		StateQuota.Excess excess = this.exempt ? null : this.quota.check(growth, this.mayUseReserve);
		return (excess != null) ? new QuotaRefusal(this.quota, growth, excess, this.timer) : null;
	}

	/**
	 * {@inheritDoc} The upper half is that of the client's random id. In the lower half,
	 * the session and the number of the request lead to another number for each call.
	 */
	@Override
	public UUID id() {
		if (this.timer != null) {
			return this.timer.id();
		}
		UUID client = this.invocation.client();
		return uuid(client.getMostSignificantBits(), client.getLeastSignificantBits()
				+ this.invocation.session() * SPREAD * SPREAD + this.invocation.requestNumber() * SPREAD);
	}

	/**
	 * Make an id of all but the bits that say what kind it is.
	 */
	static UUID uuid(long upper, long lower) {
		return new UUID((upper & ~VERSION_MASK) | VERSION_8, IETF_VARIANT | (lower & MASK_62));
	}

	@Override
	public UUID schedule(Instant when, Command<?> command) {
		return this.timers.schedule(when.isAfter(time()) ? when : time(), opNumber(), this.scheduled++, command);
	}

	@Override
	public boolean cancel(UUID scheduledTimer) {
		return this.timers.cancel(scheduledTimer);
	}

	/**
	 * The call begins: its timer is no more.
	 */
	void takeTimer() {
		if (this.timer != null) {
			this.timers.cancel(this.timer.id());
		}
	}

	/**
	 * The call has failed: its timer is no more all the same.
	 */
	void removeTimer(WriteSetWriter record) {
		if (this.timer != null) {
			this.timers.remove(this.timer, record);
		}
	}

	/**
	 * The id of something that belongs to a call.
	 * @param id the id of the call
	 * @param index which one of several
	 */
	static UUID next(UUID id, int index) {
		// Another step than that between timers, requests or sessions
		long lower = id.getLeastSignificantBits() + index * SPREAD * SPREAD * SPREAD;
		return new UUID(id.getMostSignificantBits(), IETF_VARIANT | (lower & MASK_62));
	}

	@Override
	public void publish(Object event) {
		this.published = this.publisher.publish(this, this.published, event);
	}

}
