package dev.viewstamped.simulator.groups;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;

import dev.viewstamped.CommandResult;
import dev.viewstamped.simulator.groups.Calls.Timer;
import dev.viewstamped.simulator.groups.Ledger.Access;
import dev.viewstamped.simulator.groups.Ledger.Ending;
import dev.viewstamped.simulator.groups.Ledger.Plan;
import dev.viewstamped.simulator.groups.Ledger.UpdateOnce;

/**
 * Makes random calls from all processes.
 */
final class GroupsWorkload {

	private static final int MAX_PENDING_PER_PROCESS = 3;

	/** In one of this many runs, the replicas sleep between the calls. */
	private static final int SEEDS_PER_LIGHT_TRAFFIC = 7;

	private static final int MAX_KEYS = 3;

	private static final int MAX_TIMER_MILLIS = 800;

	private final Deployment deployment;

	private final Calls calls;

	private final SplittableRandom random;

	private final Map<Application, List<Future<?>>> pending = new IdentityHashMap<>();

	private final List<UpdateOnce> repeatable = new ArrayList<>();

	private boolean active;

	private boolean paused;

	GroupsWorkload(Deployment deployment) {
		this.deployment = deployment;
		this.calls = deployment.calls();
		this.random = deployment.splitRandom();
	}

	void start() {
		this.active = true;
		scheduleCall();
	}

	void setPaused(boolean paused) {
		this.paused = paused;
	}

	void stop() {
		this.active = false;
	}

	/**
	 * Return whether all calls have ended, or their processes.
	 */
	boolean isIdle() {
		return this.pending.entrySet()
			.stream()
			.allMatch((entry) -> !entry.getKey().process().isAlive()
					|| entry.getValue().stream().allMatch(Future::isDone));
	}

	/**
	 * Calls come in bursts, so that they contend although they are few.
	 */
	private void scheduleCall() {
		long meanNanos = (this.deployment.options().seed() % SEEDS_PER_LIGHT_TRAFFIC == 5)
				? this.deployment.options().viewChangeTimeoutNanos() / 2
				: this.deployment.options().callIntervalNanos();
		this.deployment.events()
			.after(this.random.nextLong(this.random.nextInt(4) == 0 ? 7 * meanNanos : meanNanos / 3), () -> {
				if (this.active && this.paused) {
					scheduleCall();
				}
				else if (this.active) {
					Application caller = pick(this.deployment.callers());
					List<Future<?>> open = this.pending.computeIfAbsent(caller, (key) -> new ArrayList<>());
					open.removeIf(Future::isDone);
					if (open.size() < MAX_PENDING_PER_PROCESS) {
						open.add(call(caller));
					}
					scheduleCall();
				}
			});
	}

	private Future<?> call(Application caller) {
		List<String> keys = keys();
		return switch (this.random.nextInt(24)) {
			case 0, 1, 2, 3 -> this.calls.look(caller, keys.subList(0, 1), this.random.nextBoolean());
			case 4, 5, 6 -> this.calls.look(caller, keys, this.random.nextBoolean());
			case 7 -> this.calls.look(caller, Stream.concat(keys.stream(), Stream.of(Ledger.GLOBAL)).toList(), false);
			case 8 -> this.calls.lookStale(caller, keys.subList(0, 1));
			case 9 -> this.calls.scan(caller);
			case 10 -> this.random.nextBoolean() ? this.calls.update(caller, keys, plan(keys, global()))
					: this.calls.update(caller, List.of(), plan(List.of(), Access.WRITE));
			case 11, 12 -> updateOnce(caller, keys);
			case 13, 14 -> schedule(caller, keys);
			case 15 -> cancel(caller, keys);
			case 16 -> this.calls.update(caller, keys, failingPlan(keys));
			case 17 -> contend(caller, keys);
			default -> updateAndLook(caller, keys);
		};
	}

	/**
	 * Often read at once after a command, when its changes may still be in progress.
	 */
	private Future<?> updateAndLook(Application caller, List<String> keys) {
		Plan plan = plan(keys, Access.NONE);
		int next = this.random.nextInt(8);
		String key = pick(plan.writes(keys));
		CompletableFuture<CommandResult<Ledger.Seen>> update = this.calls.update(caller, keys, plan);
		update.thenAccept((result) -> this.deployment.events().after(0, () -> {
			if (next == 0) {
				this.calls.lookAfter(pick(this.deployment.callers()), key, plan.token(), result.token());
			}
			else if (next == 1) {
				this.calls.look(pick(this.deployment.callers()), List.of(key), false);
			}
		}));
		return update;
	}

	/**
	 * Make several calls for the same partitions at once, so that they share their locks.
	 */
	private Future<?> contend(Application caller, List<String> keys) {
		CompletableFuture<?>[] all = new CompletableFuture<?>[this.random.nextInt(3, 6)];
		Arrays.setAll(all, (i) -> this.calls.update(caller, keys,
				(this.random.nextInt(8) == 0) ? failingPlan(keys) : plan(keys, Access.NONE)));
		return CompletableFuture.allOf(all);
	}

	private Future<?> updateOnce(Application caller, List<String> keys) {
		if (this.repeatable.isEmpty() || this.random.nextInt(3) == 0) {
			this.repeatable.add(new UpdateOnce("call-" + this.repeatable.size(), keys, plan(keys, Access.NONE)));
		}
		UpdateOnce command = this.random.nextBoolean() ? this.repeatable.get(this.repeatable.size() - 1)
				: pick(this.repeatable);
		return this.calls.updateOnce(caller, command, Duration.ofMillis(1L << this.random.nextInt(2, 12)));
	}

	private Future<?> schedule(Application caller, List<String> keys) {
		boolean global = this.random.nextInt(5) == 0;
		List<String> timerKeys = keysFrom(pick(keys));
		Timer timer = new Timer(timerKeys, plan(timerKeys, global ? global() : Access.NONE));
		return this.calls.schedule(caller, keys, plan(keys, global ? global() : Access.NONE), timer,
				this.random.nextInt(MAX_TIMER_MILLIS));
	}

	private Future<?> cancel(Application caller, List<String> otherwise) {
		List<Timer> timers = this.calls.timers().stream().filter(Timer::isCancellable).toList();
		if (timers.isEmpty()) {
			return updateAndLook(caller, otherwise);
		}
		Timer timer = timers.get(timers.size() - 1);
		List<String> keys = new ArrayList<>(keysFrom(timer.owner()));
		Collections.rotate(keys, this.random.nextInt(MAX_KEYS));
		return this.calls.cancel(caller, keys, plan(keys, Access.NONE), timer);
	}

	private Plan plan(List<String> keys, Access global) {
		return this.calls.plan(keys, keys.isEmpty() ? 0 : 1 + this.random.nextInt(keys.size()), global,
				this.random.nextInt(4) == 0, Ending.RETURN);
	}

	/**
	 * An oversized command is rare, because its megabyte costs as much as a whole run.
	 */
	private Plan failingPlan(List<String> keys) {
		boolean oversized = this.deployment.options().oversizedCommands() && this.random.nextInt(4) == 0;
		return this.calls.plan(keys, keys.size(), Access.NONE, false, oversized ? Ending.OVERSIZED : Ending.THROW);
	}

	private Access global() {
		return this.random.nextBoolean() ? Access.READ : Access.WRITE;
	}

	private List<String> keys() {
		return keysFrom(pick(this.deployment.options().keys()));
	}

	private List<String> keysFrom(String first) {
		Set<String> keys = new LinkedHashSet<>(List.of(first));
		for (int more = this.random.nextInt(MAX_KEYS); more > 0; more--) {
			keys.add(pick(this.deployment.options().keys()));
		}
		return List.copyOf(keys);
	}

	private <T> T pick(List<T> choices) {
		return choices.get(this.random.nextInt(choices.size()));
	}

}
