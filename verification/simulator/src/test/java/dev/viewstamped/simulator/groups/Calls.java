package dev.viewstamped.simulator.groups;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

import dev.viewstamped.Command;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.CommandResult;
import dev.viewstamped.Query;
import dev.viewstamped.QueryResult;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrException;
import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.groups.Ledger.Access;
import dev.viewstamped.simulator.groups.Ledger.Cancel;
import dev.viewstamped.simulator.groups.Ledger.Contents;
import dev.viewstamped.simulator.groups.Ledger.Ending;
import dev.viewstamped.simulator.groups.Ledger.Look;
import dev.viewstamped.simulator.groups.Ledger.LookAtBoth;
import dev.viewstamped.simulator.groups.Ledger.Plan;
import dev.viewstamped.simulator.groups.Ledger.Scan;
import dev.viewstamped.simulator.groups.Ledger.Schedule;
import dev.viewstamped.simulator.groups.Ledger.ScheduleGlobal;
import dev.viewstamped.simulator.groups.Ledger.Seen;
import dev.viewstamped.simulator.groups.Ledger.Update;
import dev.viewstamped.simulator.groups.Ledger.UpdateBoth;
import dev.viewstamped.simulator.groups.Ledger.UpdateGlobal;
import dev.viewstamped.simulator.groups.Ledger.UpdateOnce;
import org.jspecify.annotations.Nullable;

/**
 * Makes calls to the {@link Ledger}, and enters them into the history. Random runs and
 * stories use the same calls.
 * <p>
 * A timer may run only if it was scheduled and not cancelled.
 */
final class Calls {

	private final Deployment deployment;

	private final LedgerHistory history;

	private final List<Timer> timers = new ArrayList<>();

	private int lastToken;

	private int lastQuery;

	Calls(Deployment deployment) {
		this.deployment = deployment;
		this.history = new LedgerHistory(deployment.events()::nowNanos);
	}

	LedgerHistory history() {
		return this.history;
	}

	/**
	 * Create a plan with a new token, which may take effect from now on.
	 */
	Plan plan(List<String> keys, int written, Access global, boolean detailed, Ending ending) {
		Plan plan = new Plan(++this.lastToken, written, global, detailed, ending);
		this.history.began(plan.token(), plan.writes(keys));
		return plan;
	}

	CompletableFuture<CommandResult<Seen>> update(Application caller, List<String> keys, Plan plan) {
		Command<Seen> command = (plan.global() == Access.NONE) ? new Update(keys, plan)
				: keys.isEmpty() ? new UpdateGlobal(plan) : new UpdateBoth(keys, plan);
		return submit(caller, command, plan, (seen) -> this.history.succeeded(plan.token(), seen));
	}

	/**
	 * Send a command that is sent again at other times, so no failure is final.
	 */
	CompletableFuture<CommandResult<Seen>> updateOnce(Application caller, UpdateOnce command, Duration timeout) {
		return observe(caller, command, caller.operations().submit(command, timeout), false,
				(result) -> this.history.succeeded(command.plan().token(), result.value()), (failure) -> {
				});
	}

	/**
	 * Send a command that also schedules one.
	 */
	CompletableFuture<CommandResult<Seen>> schedule(Application caller, List<String> keys, Plan plan, Timer timer,
			int delayMillis) {
		timer.scheduledBy = plan.token();
		this.timers.add(timer);
		Command<Seen> command = (plan.global() == Access.NONE)
				? new Schedule(keys, plan, timer.keys, timer.plan, delayMillis)
				: new ScheduleGlobal(keys, plan, timer.keys, timer.plan, delayMillis);
		return submit(caller, command, plan, (seen) -> {
			timer.id = seen.timer();
			this.history.succeeded(plan.token(), seen);
		});
	}

	/**
	 * Try to cancel a timer, at most once. If that is too late, the timer has run.
	 */
	CompletableFuture<CommandResult<Seen>> cancel(Application caller, List<String> keys, Plan plan, Timer timer) {
		timer.cancelledBy = plan.token();
		return submit(caller, new Cancel(keys, plan, Objects.requireNonNull(timer.id)), plan, (seen) -> {
			boolean cancelled = !seen.contents().isEmpty();
			this.deployment.count(cancelled ? Situation.TIMER_CANCELLED : Situation.TIMER_CANCELLED_TOO_LATE);
			this.history.succeeded((cancelled ? plan : timer.plan).token(), seen);
			this.history.failed((cancelled ? timer.plan : plan).token());
		});
	}

	private CompletableFuture<CommandResult<Seen>> submit(Application caller, Command<Seen> command, Plan plan,
			Consumer<Seen> succeeded) {
		return observe(caller, command, caller.operations().submit(command, timeoutOf(plan)),
				plan.ending() != Ending.RETURN, (result) -> succeeded.accept(result.value()), (failure) -> {
					if (failure instanceof CommandOutcomeUnknownException) {
						this.deployment.count(Situation.UNKNOWN_OUTCOME);
					}
					else {
						this.history.failed(plan.token());
					}
				});
	}

	/**
	 * Some callers have so little patience during the faults that they often miss the
	 * outcome.
	 */
	private Duration timeoutOf(Plan plan) {
		return (this.deployment.faults().isActive() && plan.token() % 11 == 0)
				? Duration.ofMillis(1 + plan.token() % 40) : this.deployment.options().requestTimeout();
	}

	/**
	 * Read lists atomically.
	 * @param keys the lists, of which the last may be the global one
	 */
	CompletableFuture<QueryResult<Seen>> look(Application caller, List<String> keys, boolean detailed) {
		Query<Seen> query = keys.contains(Ledger.GLOBAL) ? new LookAtBoth(keys.subList(0, keys.size() - 1))
				: new Look(keys, detailed);
		String name = "query " + ++this.lastQuery;
		long beginNanos = this.deployment.events().nowNanos();
		return query(caller, name, query, ReadOptions.linearizable(),
				(seen) -> this.history.read(name, beginNanos, seen.contents()));
	}

	CompletableFuture<QueryResult<Seen>> lookStale(Application caller, List<String> keys) {
		String name = "stale query " + ++this.lastQuery;
		return query(caller, name, new Look(keys, true), ReadOptions.stale(), (seen) -> seen.contents()
			.forEach((contents) -> this.history.read(name, LedgerHistory.ANY_TIME, List.of(contents))));
	}

	/**
	 * Read a list to which a command has appended, with the command's read token.
	 */
	CompletableFuture<QueryResult<Seen>> lookAfter(Application caller, String key, int token, String readToken) {
		String name = "causal query " + ++this.lastQuery;
		return query(caller, name, new Look(List.of(key), false), ReadOptions.causalAfter(readToken), (seen) -> {
			Contents contents = seen.contents().get(0);
			InvariantViolation.check(contents.tokens().contains(token), "S13-CAUSAL-READ",
					"%s follows token %d, but read %s", name, token, contents);
			this.history.read(name, LedgerHistory.ANY_TIME, seen.contents());
		});
	}

	private CompletableFuture<QueryResult<Seen>> query(Application caller, String name, Query<Seen> query,
			ReadOptions options, Consumer<Seen> succeeded) {
		return observe(caller, List.of(name, query), caller.operations().submitQuery(query, options), false,
				(result) -> succeeded.accept(result.value()), (failure) -> {
				});
	}

	CompletableFuture<List<Seen>> scan(Application caller) {
		String name = "scan " + ++this.lastQuery;
		long beginNanos = this.deployment.events().nowNanos();
		return observe(caller, name,
				(this.lastQuery % 2 == 0) ? caller.queryAllInPages(new Scan()) : caller.queryAll(new Scan()), false,
				(parts) -> {
					this.deployment.count(Situation.SCAN);
					this.history.scanned(name, beginNanos, parts);
				}, (failure) -> {
				});
	}

	/**
	 * Handle the outcome of a call in an event of its own, because a future would swallow
	 * the failure of a check.
	 * @return a future that completes after that
	 */
	private <T> CompletableFuture<T> observe(Application caller, Object call, CompletableFuture<T> future,
			boolean mayFail, Consumer<T> succeeded, Consumer<Throwable> failed) {
		CompletableFuture<T> observed = new CompletableFuture<>();
		int node = caller.process().node();
		this.deployment.log().note(() -> "node " + node + " calls " + call);
		future.whenComplete((result, thrown) -> this.deployment.events().after(0, () -> {
			Throwable failure = (thrown instanceof CompletionException) ? thrown.getCause() : thrown;
			this.deployment.log()
				.note(() -> "node " + node + " gets for " + call + ": " + ((failure != null) ? failure : result));
			if (failure == null) {
				this.deployment.count(Situation.SUCCESSFUL_CALL);
				succeeded.accept(result);
				observed.complete(result);
				return;
			}
			InvariantViolation.check(
					failure instanceof VrException && (mayFail || !(failure instanceof CommandFailedException)),
					"NO-HANDLER-FAILURE", "%s failed with %s", call, failure);
			this.deployment.count(Situation.FAILED_CALL);
			failed.accept(failure);
			observed.completeExceptionally(failure);
		}));
		return observed;
	}

	List<Timer> timers() {
		return this.timers;
	}

	/**
	 * A command that is meant to be scheduled.
	 */
	static final class Timer {

		private final List<String> keys;

		private final Plan plan;

		private int scheduledBy;

		private int cancelledBy;

		private @Nullable UUID id;

		Timer(List<String> keys, Plan plan) {
			this.keys = keys;
			this.plan = plan;
		}

		int token() {
			return this.plan.token();
		}

		String owner() {
			return this.keys.get(0);
		}

		boolean isCancellable() {
			return this.id != null && this.cancelledBy == 0 && this.plan.global() == Access.NONE;
		}

		/**
		 * Return whether the timer has yet to run, and check that it runs only if it was
		 * scheduled and not cancelled.
		 * @param committed tells whether a token has taken effect
		 */
		boolean isPending(IntPredicate committed) {
			boolean due = committed.test(this.scheduledBy) && !committed.test(this.cancelledBy);
			InvariantViolation.check(due || !committed.test(this.plan.token()), "S20-TIMER",
					"%s has run, but was cancelled or never scheduled", this);
			return due && !committed.test(this.plan.token());
		}

		@Override
		public String toString() {
			return "the timer with token %d on %s".formatted(this.plan.token(), this.keys);
		}

	}

}
