package dev.viewstamped.simulator.autopilot;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

import dev.viewstamped.simulator.SimulationFailure;
import dev.viewstamped.simulator.network.PacketOptions;
import dev.viewstamped.simulator.network.PacketSimulator;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.autopilot.FleetOptions.SECOND;

/**
 * A random run. Under load and with stale DNS answers, instances start and stop. In most
 * runs they also crash, reuse addresses and are cut off. Once that ends, the group must
 * return to its size, unless it has lost a majority through more failures at a time than
 * it tolerates.
 */
public final class AutopilotRun {

	private final Fleet fleet;

	private final SplittableRandom random;

	private final List<Instance> ended = new ArrayList<>();

	AutopilotRun(long seed, boolean printing) {
		this.fleet = new Fleet(FleetOptions.fromSeed(seed), printing);
		this.random = new SplittableRandom(seed * 31);
	}

	/**
	 * Perform runs until one fails.
	 * @return the failure, or {@code null} if there is none
	 */
	public static @Nullable Throwable firstFailure(long firstSeed, long seeds) {
		try {
			LongStream.range(firstSeed, firstSeed + seeds).forEach((seed) -> new AutopilotRun(seed, false).run());
			return null;
		}
		catch (SimulationFailure ex) {
			return ex;
		}
	}

	/**
	 * Perform the run.
	 * @return the situations that it has reached
	 */
	Set<String> run() {
		boolean faulty = this.random.nextInt(5) > 0;
		this.fleet.run(this.fleet.options().members() + this.random.nextInt(3), (formed) -> {
			this.fleet.load(this.random.nextDouble(1, 8));
			this.fleet.staleAnswers(this.random.nextLong(10 * SECOND));
			if (faulty && this.random.nextBoolean()) {
				this.fleet.packets()
					.setOptions(new PacketOptions(100_000, this.random.nextLong(100_000, 20_000_000),
							this.random.nextDouble(0.01), 2 * SECOND, this.random.nextDouble(0.1),
							this.random.nextDouble(0.1), 0.5, 200));
			}
			for (int steps = this.random.nextInt(6, 20); steps > 0 && !this.fleet.instances().isEmpty(); steps--) {
				step(this.random.nextInt(faulty ? 100 : 55));

				this.fleet.later(this.random.nextDouble(this.random.nextBoolean() ? 0.4 : 2.5));
				note(this.fleet.checker().voters().size() == 1, "ONE_VOTER");
				note(this.fleet.checker().voters().size() == 2, "TWO_VOTERS");
			}
			settle(faulty);
		});
		this.fleet.checker().decisions().forEach((decision) -> this.fleet.note(decision.reason().name()));
		note(this.fleet.checker().rejoins() > 0, "REJOINED");
		return this.fleet.seen();
	}

	private void step(int dice) {
		Instance instance = this.fleet.any();
		if (dice < 30) {
			start();
		}
		else if (dice < 52) {
			stop(instance);
		}
		else if (dice < 55) {
			this.fleet.deployNextRelease();
		}
		else if (dice < 72) {
			crash(instance);
		}
		else if (dice < 86) {
			PacketSimulator.Direction direction = this.random.nextBoolean() ? PacketSimulator.Direction.BOTH
					: PacketSimulator.Direction.values()[this.random.nextInt(3)];
			this.fleet.isolate(direction, instance, this.random.nextBoolean() ? instance : this.fleet.any());
		}
		else {
			this.fleet.heal();
		}
	}

	private void start() {
		if (this.fleet.instances().size() >= this.fleet.options().members() + 3) {
			return;
		}
		Instance earlier = (this.ended.isEmpty() || this.random.nextBoolean()) ? null
				: this.ended.remove(this.ended.size() - 1);
		if (earlier == null || !this.fleet.isFree(earlier.host())) {
			this.fleet.start();
			return;
		}
		this.fleet.note("ADDRESS_REUSED");
		if (this.random.nextInt(4) > 0) {
			this.fleet.resumeAt(earlier.host());
		}
		else {
			this.fleet.startAt(earlier.host());
		}
	}

	private void stop(Instance instance) {
		if (!instance.isStopping() && this.fleet.instances()
			.stream()
			.anyMatch((it) -> it != instance && !it.isStopping() && it.isReady())) {
			instance.stop();
			this.ended.add(instance);
		}
	}

	private void crash(Instance instance) {
		if (this.fleet.checker().isWithinTolerance(instance) || this.random.nextInt(30) == 0) {
			note(!this.fleet.checker().isWithinTolerance(instance), "CRASH_BEYOND_TOLERANCE");
			instance.kill();
			this.ended.remove(instance);
			this.ended.add(instance);
		}
	}

	private void settle(boolean faulty) {
		this.fleet.heal();
		this.fleet.packets().setOptions(PacketOptions.reliable());
		while (this.fleet.instances().stream().filter((it) -> !it.isStopping()).count() < this.fleet.options()
			.members()) {
			this.fleet.start();
		}
		// Delayed messages still arrive, and a durable standby needs time to resume
		this.fleet.later(2);
		this.fleet.until("the group has its size",
				() -> this.fleet.isSettled() || !this.fleet.checker().isWithinTolerance(null));
		if (!this.fleet.isSettled()) {

			return;
		}
		this.fleet.settle();
		this.fleet.note("SIZE_RESTORED");
		if (!faulty) {
			this.fleet.checkSeamless();
		}
	}

	private void note(boolean happened, String situation) {
		if (happened) {
			this.fleet.note(situation);
		}
	}

	long hash() {
		return this.fleet.log().hash();
	}

}
