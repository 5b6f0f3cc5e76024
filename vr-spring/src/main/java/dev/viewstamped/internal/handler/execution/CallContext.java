package dev.viewstamped.internal.handler.execution;

import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import dev.viewstamped.CallerPrincipal;
import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.internal.handler.CallEnvelope;
import dev.viewstamped.internal.handler.CallRouting;
import dev.viewstamped.internal.handler.Footprint;
import dev.viewstamped.internal.handler.HandlerKind;
import dev.viewstamped.internal.handler.context.CallScope;
import dev.viewstamped.internal.handler.context.ContextPropagation;
import dev.viewstamped.internal.map.UnitOfWork;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.StateGrowth;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.internal.support.Publication;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * {@link CommandContext} for one execution of a command on the primary. Gives the handler
 * its op-number, time and ID, and lets it schedule timers and publish events.
 */
final class CallContext implements InternalCommandContext {

	private static final long VERSION_8 = 0x8000L;

	private static final long VERSION_MASK = 0xf000L;

	private static final long IETF_VARIANT = 1L << 63;

	private static final long MASK_62 = (1L << 62) - 1;

	/** Odd, so that multiplying by it maps distinct numbers to distinct numbers. */
	private static final long SPREAD = 0x9e3779b97f4a7c15L;

	private final Invocation invocation;

	private final CallEnvelope envelope;

	private final TimerQueue timers;

	private final EventPublisher publisher;

	private final @Nullable DueTimer timer;

	private final UnitOfWork work;

	private final StateQuota quota;

	private final long opNumberOffset;

	private @Nullable ContextPropagation propagation;

	private boolean exempt;

	private boolean mayUseReserve;

	private int scheduled;

	private @Nullable Publication published;

	/** The ID that follows from the idempotency key, if the call has one. */
	private @Nullable UUID keyedId;

	private boolean replayed;

	private Transactions.@Nullable Claim reservation;

	/**
	 * Create a new context.
	 * @param timer the timer that triggered the command, or {@code null} if a client sent
	 * it
	 * @param work the unit of work that collects the command's changes
	 * @param quota the quota, with the size of the state before the command
	 */
	CallContext(Invocation invocation, CallEnvelope envelope, TimerQueue timers, EventPublisher publisher,
			@Nullable DueTimer timer, UnitOfWork work, StateQuota quota, long opNumberOffset) {
		this.opNumberOffset = opNumberOffset;
		this.invocation = invocation;
		this.envelope = envelope;
		this.timers = timers;
		this.publisher = publisher;
		this.timer = timer;
		this.work = work;
		this.quota = quota;
	}

	@Override
	public long opNumber() {
		Assert.state(this.work.scope().footprint().partitions().isEmpty(),
				"A command with partition keys has no op-number, because "
						+ "those of different groups collide. Use id() to identify it, or count revisions in an entry of the partition");
		return localOpNumber();
	}

	/**
	 * Return the position of the command in the log of the group that executes it.
	 */
	long localOpNumber() {
		return this.invocation.opNumber();
	}

	@Override
	public Instant time() {
		return Instant.ofEpochSecond(0, this.invocation.timestampNanos());
	}

	/**
	 * Set up the user and the trace of this call on the handler's thread.
	 */
	CallScope open(ContextPropagation callPropagation, String name) {
		this.propagation = callPropagation;
		if (this.work.isReadOnly()) {
			this.work.calledBy(this.envelope, name);
			return callPropagation.receive(HandlerKind.QUERY, name, this.envelope);
		}
		this.work.calledBy(this, name);
		return (this.timer != null) ? callPropagation.follow("timer", name, CallEnvelope.causeIn(this.timer.command()))
				: callPropagation.receive(HandlerKind.COMMAND, name, this.envelope);
	}

	@Override
	public @Nullable String cause() {
		return (this.propagation != null && protocol() >= Versions.PROGRAMMING_MODEL_PROTOCOL)
				? this.propagation.cause() : null;
	}

	CallEnvelope envelope() {
		return this.envelope;
	}

	@Override
	public CallerPrincipal principal() {
		return this.envelope.principal();
	}

	@Override
	public Map<String, String> headers() {
		return this.envelope.headers();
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
	public boolean isTimer() {
		return this.timer != null;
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
	public void reserve(Object job, @Nullable Partition partition) {
		this.reservation = new Transactions.Claim(job, job.toString(), Footprint.NONE.with(partition), null, 0,
				this.invocation.timestampNanos());
	}

	Transactions.@Nullable Claim reservation() {
		return this.reservation;
	}

	@Override
	public long quotaExcessBytes() {
		WriteSetWriter changes = new WriteSetWriter("", new byte[0]);
		this.work.addTo(changes);
		QuotaRefusal refusal = checkQuota(changes.growth());
		return (refusal != null) ? refusal.excess().bytes() : 0;
	}

	/**
	 * Check this command's changes against the quota.
	 * @return the refusal, or {@code null} if the changes fit
	 */
	@Nullable QuotaRefusal checkQuota(StateGrowth growth) {
		StateQuota.Excess excess = this.exempt ? null : this.quota.check(growth, this.mayUseReserve);
		return (excess != null) ? new QuotaRefusal(this.quota, growth, excess, this.timer) : null;
	}

	StateQuota quota() {
		return this.quota;
	}

	long quotaBytes() {
		return this.quota.quotaBytes();
	}

	/**
	 * Record that the call is answered with a remembered result.
	 */
	void markReplayed() {
		this.replayed = true;
	}

	boolean isReplayed() {
		return this.replayed;
	}

	void identifyBy(UUID idOfKey) {
		this.keyedId = idOfKey;
	}

	@Override
	public UUID id() {
		return (this.keyedId != null) ? this.keyedId : uniqueId();
	}

	/**
	 * Return an ID that no other call has, not even one that reuses an expired
	 * idempotency key. The upper half comes from the client's random ID. The lower half
	 * mixes in the session and the request number.
	 */
	UUID uniqueId() {
		return (this.timer != null) ? this.timer.id() : firstRequest().callId();
	}

	CallRouting.Retry firstRequest() {
		return firstRequest(this.invocation, this.envelope);
	}

	/**
	 * Return the ID and the time of the first request of a call. A call sends another
	 * request if its partitions were not available.
	 */
	static CallRouting.Retry firstRequest(Invocation invocation, CallEnvelope envelope) {
		CallRouting.Retry first = envelope.routing().retry();
		return (first != null) ? first : new CallRouting.Retry(requestId(invocation), invocation.timestampNanos());
	}

	static UUID requestId(Invocation invocation) {
		UUID client = invocation.client();
		return uuid(client.getMostSignificantBits(), client.getLeastSignificantBits()
				+ invocation.session() * SPREAD * SPREAD + invocation.requestNumber() * SPREAD);
	}

	/**
	 * Create a version 8 UUID from the given bits, overwriting the version and variant
	 * bits.
	 */
	static UUID uuid(long upper, long lower) {
		return new UUID((upper & ~VERSION_MASK) | VERSION_8, IETF_VARIANT | (lower & MASK_62));
	}

	@Override
	public UUID schedule(Instant when, Command<?> command) {
		return this.timers.schedule(when.isAfter(time()) ? when : time(), localOpNumber() + this.opNumberOffset,
				this.scheduled++, command, cause());
	}

	@Override
	public boolean cancel(UUID scheduledTimer) {
		return this.timers.cancel(Objects.requireNonNull(scheduledTimer, "'timer' must not be null"));
	}

	/**
	 * Remove the timer that triggered this call, as part of the call's unit of work.
	 */
	void consumeTimer() {
		if (this.timer != null) {
			this.timers.remove(this.timer.id(), this.timer.owner());
		}
	}

	/**
	 * Retry, park or discard the timer that triggered this call, because the call failed.
	 */
	void failTimer(FailedTimers.Cause cause, byte[] reply, WriteSetWriter record) {
		if (this.timer != null) {
			this.timers.failed().fail(this.timer, cause, reply, this.invocation, this.quota, record);
		}
	}

	/**
	 * Derive the ID of an item that belongs to a call, such as an event.
	 * @param id the ID of the call
	 * @param index the index of the item within the call
	 */
	static UUID deriveId(UUID id, int index) {
		// Use a different stride than for timers, requests and sessions
		long lower = id.getLeastSignificantBits() + index * SPREAD * SPREAD * SPREAD;
		return new UUID(id.getMostSignificantBits(), IETF_VARIANT | (lower & MASK_62));
	}

	@Override
	public void publish(Object event) {
		this.published = this.publisher.publish(this, this.published, event);
	}

}
