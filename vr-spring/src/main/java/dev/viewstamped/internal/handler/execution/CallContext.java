package dev.viewstamped.internal.handler.execution;

import java.lang.ScopedValue.CallableOp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;

import dev.viewstamped.CallerPrincipal;
import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.internal.handler.CallEnvelope;
import dev.viewstamped.internal.handler.HandlerSignature;
import dev.viewstamped.internal.map.Footprint;
import dev.viewstamped.internal.map.UnitOfWork;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.StateGrowth;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.internal.spi.InternalCommandContext;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * {@link CommandContext} for one execution of a command on the primary. Gives the handler
 * its op-number, time and ID, and passes what it schedules and publishes to the
 * {@link Plugins}.
 */
public final class CallContext implements InternalCommandContext, JobContext {

	private final CommandOrigin origin;

	private final Invocation invocation;

	private final UnitOfWork work;

	private final StateQuota quota;

	private final Transaction transaction;

	private final HandlerEnvironment environment;

	private final RollbackScope rollback;

	private final OutboxShare outboxShare;

	private boolean exempt;

	private boolean mayUseReserve;

	private boolean awaited = true;

	private int scheduled;

	private @Nullable Consumer<Object> published;

	/** The ID derived from the call's idempotency key, if it has one. */
	private @Nullable UUID keyedId;

	private @Nullable List<Deduplicator.KeyedCall> keyedCalls;

	private boolean replayed;

	private Transactions.@Nullable Claim reservation;

	/**
	 * Create a new context.
	 * @param work the unit of work that collects the command's changes
	 * @param quota the quota, with the size of the state before the command
	 */
	CallContext(CommandOrigin origin, Invocation invocation, UnitOfWork work, StateQuota quota, Transaction transaction,
			HandlerEnvironment environment) {
		this.origin = origin;
		this.invocation = invocation;
		this.work = work;
		this.quota = quota;
		this.outboxShare = new OutboxShare(quota, !origin.handler().isOwn());
		this.transaction = transaction;
		this.environment = environment;
		this.rollback = new RollbackScope(work, () -> {
			this.published = null;
			origin.beforeHandler();
		});
	}

	public RollbackScope rollback() {
		return this.rollback;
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
	public long localOpNumber() {
		return this.invocation.opNumber();
	}

	/**
	 * Return the op-number plus a per-group offset, so that IDs derived from it differ
	 * between groups.
	 */
	public long offsetOpNumber() {
		return localOpNumber() + this.environment.plugins().transactions().opNumberOffset();
	}

	@Override
	public Instant time() {
		return Instant.ofEpochSecond(0, this.invocation.timestampNanos());
	}

	@Override
	public @Nullable String cause() {
		return this.environment.propagation().cause();
	}

	public String commandName() {
		return this.origin.handler().name();
	}

	public CallEnvelope envelope() {
		return this.origin.envelope();
	}

	@Override
	public CallerPrincipal principal() {
		return envelope().principal();
	}

	@Override
	public Map<String, String> headers() {
		return envelope().headers();
	}

	@Override
	public int level() {
		return this.work.level();
	}

	@Override
	public boolean isScheduled() {
		return this.origin.isScheduled();
	}

	public UnitOfWork work() {
		return this.work;
	}

	@Override
	public void exemptFromQuota() {
		this.exempt = true;
	}

	@Override
	public void setAwaited(boolean awaited) {
		this.awaited = awaited;
	}

	boolean isAwaited() {
		return this.awaited;
	}

	@Override
	public void useQuotaReserve() {
		this.mayUseReserve = true;
	}

	@Override
	public void reserve(Object job, @Nullable Partition partition) {
		this.reservation = new Transactions.Claim(job, job.toString(), Footprint.NONE.with(partition), null, 0,
				this.invocation.timestampNanos(), false);
	}

	Transactions.@Nullable Claim reservation() {
		return this.reservation;
	}

	@Override
	public long quotaExcessBytes() {
		WriteSetWriter changes = new WriteSetWriter("", new byte[0]);
		this.work.addTo(changes);
		QuotaRefusal refusal = checkQuota(changes);
		return (refusal != null) ? refusal.excess().bytes() : 0;
	}

	/**
	 * Check this command's changes against the quota.
	 * @return the refusal, or {@code null} if the changes fit
	 */
	@Nullable QuotaRefusal checkQuota(WriteSetWriter changes) {
		return checkQuota(changes, this.quota);
	}

	/**
	 * Variant of {@link #checkQuota(WriteSetWriter)} that ignores the space which
	 * transactions in progress temporarily occupy or reserve.
	 */
	@Nullable QuotaRefusal checkSettledQuota(WriteSetWriter changes) {
		return checkQuota(changes, this.environment.plugins().transactions().settled(this.quota, this.work::tree));
	}

	private @Nullable QuotaRefusal checkQuota(WriteSetWriter changes, StateQuota limits) {
		StateGrowth growth = changes.growth(limits.layout());
		return this.exempt ? null : this.outboxShare.check(limits, growth, this.mayUseReserve,
				this.origin.isScheduled() && !this.origin.handler().isOwn());
	}

	@Override
	public long shareBytes(String map) {
		return this.quota.limitBytes(Objects.requireNonNull(this.quota.layout().areaOf(map)));
	}

	public OutboxShare outboxShare() {
		return this.outboxShare;
	}

	public StateQuota quota() {
		return this.quota;
	}

	/**
	 * Return the quota of the group that stores a declared partition, or the global
	 * state.
	 */
	public StateQuota quotaOf(@Nullable Partition partition) {
		StateQuota remote = (partition != null) ? this.transaction.quotaOf(partition, this.quota.layout()) : null;
		return (remote != null) ? remote : this.quota;
	}

	/**
	 * Record that the call is answered with the result stored for its idempotency key.
	 */
	public void markReplayed() {
		this.replayed = true;
	}

	boolean isReplayed() {
		return this.replayed;
	}

	/** Return the calls with a key that are running in this command, outermost first. */
	public List<Deduplicator.KeyedCall> keyedCalls() {
		if (this.keyedCalls == null) {
			this.keyedCalls = new ArrayList<>(2);
		}
		return this.keyedCalls;
	}

	/**
	 * Call a handler that declares an idempotency key from within this command. A timer
	 * ignores keys, because it has no caller that could retry.
	 */
	public @Nullable Object join(HandlerSignature inner, Object message, CallableOp<@Nullable Object, Throwable> call)
			throws Throwable {
		return isScheduled() ? call.call()
				: this.rollback.run(() -> this.environment.plugins().deduplicator().join(inner, message, this, call));
	}

	public void identifyBy(UUID idOfKey) {
		this.keyedId = idOfKey;
	}

	@Override
	public UUID id() {
		return (this.keyedId != null) ? this.keyedId : uniqueId();
	}

	/**
	 * Return an ID that no other call has, not even one that reuses an idempotency key.
	 */
	public UUID uniqueId() {
		return this.origin.firstRequest().callId();
	}

	@Override
	public UUID schedule(Instant when, Command<?> command) {
		return this.environment.plugins().scheduler().schedule(this, this.scheduled++, when, command);
	}

	@Override
	public boolean cancel(UUID id) {
		return this.environment.plugins().scheduler().cancel(id);
	}

	@Override
	public void publish(Object event) {
		if (this.published == null) {
			this.published = this.environment.plugins().publisher().open(this);
		}
		this.published.accept(event);
	}

}
