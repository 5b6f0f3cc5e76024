package dev.viewstamped.internal.feature.timer;

import java.time.Instant;
import java.util.Iterator;
import java.util.Objects;
import java.util.UUID;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.map.Ownership;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.spi.HandlerRefusal;
import dev.viewstamped.internal.spi.InternalCommandContext;
import dev.viewstamped.internal.spi.LocalQuery;
import dev.viewstamped.internal.support.FailedAttempt;
import dev.viewstamped.internal.support.LibraryNames;
import dev.viewstamped.internal.support.Listing;
import dev.viewstamped.internal.support.OperatorOutcome;
import org.jspecify.annotations.Nullable;

/**
 * The queries and commands with which operators inspect, retry and discard timers.
 */
public final class TimerOperations {

	private static final int MAX_BATCH_TIMERS = 250;

	private static final int MAX_BATCH_BYTES = 512 * 1024;

	private final TypedMap<UUID, ScheduledCommand> queue;

	private final FailedTimers failed;

	private final TimerOwners owners;

	TimerOperations(TypedMap<UUID, ScheduledCommand> queue, FailedTimers failed, TimerOwners owners) {
		this.owners = owners;
		this.queue = queue;
		this.failed = failed;

	}

	@ReplicatedQuery("vr.timer.count")
	TimerCounts count(CountTimers query) {
		Instant nextDue = this.queue.keys().findFirst().map(TimerQueue::due).orElse(null);
		return new TimerCounts(this.queue.size(), this.failed.parked().size(), nextDue);
	}

	@ReplicatedQuery("vr.timer.list")
	Listing<ListedTimer> list(ListTimers query) {
		TypedMap<UUID, ScheduledCommand> timers = query.parked() ? this.failed.parked() : this.queue;
		UUID from = query.from();
		return Listing.of(timers.range(from, null).entries(), UUID::toString,
				(key, timer) -> describe(key, timer, query.values()), ListedTimer::json);
	}

	private ListedTimer describe(UUID key, ScheduledCommand timer, boolean values) {
		// Hide the library's own commands, since their session IDs are credentials
		boolean shown = values && !isOwn(timer);
		String command = String.valueOf(PayloadMapper.nameIn(timer.command()));
		String json = shown ? PayloadMapper.jsonIn(timer.command()) : null;
		TimerFailure failure = this.failed.find(key);
		if (failure == null) {
			return new ListedTimer(key, command, json, TimerQueue.due(key), 0, null);
		}
		return new ListedTimer(failure.id(), command, json, TimerQueue.due(key), failure.attempts(),
				shown ? failure.last() : failure.last().withoutMessage());
	}

	private boolean isOwn(ScheduledCommand timer) {
		return String.valueOf(PayloadMapper.nameIn(timer.command())).startsWith(LibraryNames.PREFIX);
	}

	/**
	 * Retry a timer that has failed. Any other timer must not fire early.
	 */
	@ReplicatedCommand("vr.timer.retry")
	OperatorOutcome retry(RetryTimer command, CommandContext context) {
		TimerFailure failure = this.failed.find(command.id());
		if (failure == null) {
			return this.queue.containsKey(command.id()) ? OperatorOutcome.NOT_ALLOWED : OperatorOutcome.NOT_FOUND;
		}
		if (!failure.id().equals(command.id())) {
			return OperatorOutcome.NOT_FOUND;
		}
		ownerOf(Objects.requireNonNull(this.failed.commandOf(command.id())));
		InternalCommandContext.of(context).exemptFromQuota();
		this.failed.retry(failure, context.time());
		return OperatorOutcome.DONE;
	}

	/**
	 * Discard a timer, unless one of the library's features still relies on it.
	 */
	@ReplicatedCommand("vr.timer.discard")
	OperatorOutcome discard(DiscardTimer command) {
		if (this.failed.find(command.id()) != null) {
			ScheduledCommand timer = this.failed.commandOf(command.id());
			if (timer == null) {
				return OperatorOutcome.NOT_FOUND;
			}
			this.owners.remove(ownerOf(timer), command.id());
			this.failed.cancel(command.id());
			return OperatorOutcome.DONE;
		}
		ScheduledCommand timer = this.queue.get(command.id());
		if (timer == null) {
			return OperatorOutcome.NOT_FOUND;
		}
		if (isOwn(timer)) {
			return OperatorOutcome.NOT_ALLOWED;
		}
		this.owners.remove(ownerOf(timer), command.id());
		this.queue.remove(command.id());
		return OperatorOutcome.DONE;
	}

	/** Retry or discard one batch of the parked timers of a command. */
	@ReplicatedCommand("vr.timer.resolve")
	ResolvedTimers resolve(ResolveParked request, CommandContext context) {
		int resolved = 0;
		int seen = 0;
		long bytes = 0;
		for (Iterator<UUID> ids = this.failed.parked().range(request.from(), null).keys().iterator(); ids.hasNext();) {
			UUID id = ids.next();
			byte[] command = Objects.requireNonNull(this.failed.parked().get(id)).command();
			bytes += command.length;
			if (++seen > MAX_BATCH_TIMERS || (seen > 1 && bytes > MAX_BATCH_BYTES)) {
				return new ResolvedTimers(resolved, id);
			}
			if (request.command().equals(PayloadMapper.nameIn(command))) {
				OperatorOutcome outcome = request.retry() ? retry(new RetryTimer(id), context)
						: discard(new DiscardTimer(id));
				resolved += (outcome == OperatorOutcome.DONE) ? 1 : 0;
			}
		}
		return new ResolvedTimers(resolved, null);
	}

	/**
	 * Return the partition that a timer belongs to.
	 * @throws HandlerRefusal if this group must not change that partition now
	 */
	private @Nullable Partition ownerOf(ScheduledCommand timer) {
		Partition owner = timer.owner();
		Ownership ownership = this.queue.handlers().forReading(this.queue.name()).ownership();
		if (ownership.isLocked(owner) || ownership.isForeign(owner)) {
			throw new HandlerRefusal(
					"The partition of the timer is locked, or belongs to another group. Retry at the group that owns it",
					CommandRejectedException.Reason.BUSY);
		}
		return owner;
	}

	public record CountTimers() implements LocalQuery<TimerCounts> {

	}

	/**
	 * The numbers of timers.
	 *
	 * @param pending the timers that wait for their first attempt or for a retry
	 * @param parked the timers that wait for an operator
	 * @param nextDue when the first pending timer is due, if there is one
	 */
	public record TimerCounts(long pending, long parked, @Nullable Instant nextDue) {

	}

	/**
	 * Query for a page of timers, ordered by due time.
	 *
	 * @param parked whether to list the parked timers instead of the pending ones
	 * @param from the position at which to start, or {@code null} for the first page
	 * @param values whether to include the application's data
	 */
	public record ListTimers(boolean parked, @Nullable UUID from,
			boolean values) implements LocalQuery<Listing<ListedTimer>> {

	}

	/**
	 * A timer.
	 *
	 * @param id the ID
	 * @param command the name of the command
	 * @param json the command, or {@code null} if it was withheld
	 * @param due when the next attempt is due or, for a parked timer, when the first was
	 * @param attempts the number of attempts that it has used
	 * @param failure the latest failure, if there was one
	 */
	public record ListedTimer(UUID id, String command, @Nullable String json, Instant due, int attempts,
			@Nullable FailedAttempt failure) {

	}

	public record RetryTimer(UUID id) implements Command<OperatorOutcome> {

	}

	/**
	 * Retries or discards one batch of a command's parked timers.
	 *
	 * @param from where the previous batch has ended, or {@code null} for the first
	 */
	public record ResolveParked(String command, boolean retry, @Nullable UUID from) implements Command<ResolvedTimers> {
	}

	/**
	 * The result of a batch.
	 *
	 * @param next where the next batch starts, or {@code null} if this was the last
	 */
	public record ResolvedTimers(int count, @Nullable UUID next) {
	}

	public record DiscardTimer(UUID id) implements Command<OperatorOutcome> {

	}

}
