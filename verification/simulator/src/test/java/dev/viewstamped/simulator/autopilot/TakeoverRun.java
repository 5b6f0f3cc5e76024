package dev.viewstamped.simulator.autopilot;

import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;

import dev.viewstamped.internal.protocol.replica.report.ArbiterReport;
import dev.viewstamped.simulator.autopilot.SimulatedArbiter.Mode;
import dev.viewstamped.simulator.network.PacketOptions;
import dev.viewstamped.simulator.network.PacketSimulator.Direction;

import static dev.viewstamped.simulator.autopilot.FleetOptions.SECOND;
import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * A random run of two instances with an arbiter, under load. In half of the runs, the
 * faults come one at a time, and each must end without an operator and without a loss. In
 * the others they overlap, with short pauses around the time of a claim.
 */
final class TakeoverRun {

	/** How long a single fault may stop the service, if the arbiter is reliable. */
	private static final double MAX_OUTAGE_SECONDS = 8;

	private final Fleet fleet;

	private final SplittableRandom random;

	private final SimulatedArbiter arbiter;

	TakeoverRun(long seed, boolean printing) {
		this.random = new SplittableRandom(seed * 37);
		this.fleet = new Fleet(new FleetOptions(seed, 3, 10 * SECOND, false, this.random.nextBoolean(),
				this.random.nextBoolean() ? 10 : 1000), printing);
		this.arbiter = this.fleet.useArbiter();
		this.fleet.use(DeployedSettings.draw(this.random, this.fleet.options(),
				(it) -> it.hasArbiter() && (it.minInstances() == null || it.minInstances() <= 2)));
		this.fleet.dns().slowLookups(0, (this.random.nextInt(4) == 0) ? 2 * SECOND : SECOND / 20);
	}

	/**
	 * Wait until a fleet has settled, and all instances have checked the arbiter.
	 */
	static void awaitProtection(Fleet fleet) {
		fleet.until("the instances have checked the arbiter",
				() -> fleet.isSettled() && fleet.instances().stream().allMatch((it) -> {
					ArbiterReport report = it.report().membership().recovery().arbiter();
					return Objects.requireNonNull(report).isReady();
				}));
	}

	/**
	 * Perform the run.
	 * @return the situations that it has reached
	 */
	Set<String> run() {
		this.fleet.run(2, (formed) -> {
			awaitProtection(this.fleet);
			this.fleet.load(this.random.nextDouble(2, 12));
			this.fleet.dns().staleAnswers(this.random.nextLong(5 * SECOND));
			if (this.random.nextBoolean()) {
				this.fleet.packets()
					.setOptions(new PacketOptions(100_000, 20_000_000, 0.005, SECOND, 0.02, 0.05, 0.5, 200));
			}
			if (this.random.nextInt(4) == 0) {
				this.arbiter.slowBackgroundWork();
			}
			if (this.random.nextBoolean()) {
				singleFaults();
			}
			else {
				overlappingFaults();
			}
			this.fleet.settle();
		});
		return this.fleet.seen();
	}

	private void singleFaults() {
		this.fleet.note("SINGLE_FAULTS");
		for (int faults = this.random.nextInt(1, 4); faults > 0; faults--) {
			this.fleet.later(this.random.nextDouble(1, 2));
			if (this.fleet.options().seed() % 3 == 0) {
				this.fleet.pauseLoad(2);
			}
			Mode mode = anyMode();
			this.arbiter.setMode(mode);
			fault();
			if (mode == Mode.DOWN || mode == Mode.READ_ONLY || mode == Mode.NO_REPLIES || mode == Mode.UNREPLICATED) {
				this.fleet.later(this.random.nextDouble(10));
				this.arbiter.setMode(Mode.RELIABLE);
			}
			double seconds = 1.5;
			this.fleet.later(seconds);
			seconds += this.fleet.until("an instance serves",
					() -> this.fleet.instances().stream().anyMatch((it) -> !it.isPaused() && it.isReady()));
			check(seconds <= MAX_OUTAGE_SECONDS || mode == Mode.SLOW || mode == Mode.LOSSY, "L15-TAKEOVER",
					"the service returns after %.1f s", seconds);
			this.fleet.later(this.random.nextDouble(3));
			repair();
			awaitProtection(this.fleet);
		}
		check(!this.fleet.seen().contains("LOSS_REPORTED") && !this.fleet.continuity().hasLostWrites(), "L15-TAKEOVER",
				"a single fault has caused a loss");
	}

	private void overlappingFaults() {
		for (int steps = this.random.nextInt(3, 12); steps > 0; steps--) {
			int dice = this.random.nextInt(100);
			if (dice < 35) {
				fault();
			}
			else if (dice < 42) {
				restartServingInstance();
			}
			else if (dice < 55) {
				this.arbiter.setMode(anyMode());
				this.fleet.apiServer(Template.INSTALLATION).setDown(this.random.nextInt(3) == 0);
			}
			else if (dice < 75) {
				this.fleet.heal();
			}
			else if (dice < 90 && this.fleet.instances().size() < 4) {
				this.fleet.start();
			}
			else if (this.fleet.instances().size() > 1) {
				stopAny();
			}
			this.fleet.later(this.random.nextBoolean() ? this.random.nextDouble(2.8, 4) : this.random.nextDouble(6));
		}
		repair();
		this.fleet.later(2);
		this.fleet.until("the drains have ended",
				() -> this.fleet.instances().stream().noneMatch(Instance::isStopping));
		repair();
		new ServiceRule(this.fleet).awaitService();
	}

	/**
	 * Restart an instance that may just have taken over, and let it meet the loser.
	 */
	private void restartServingInstance() {
		this.fleet.instances().stream().filter(Instance::isReady).findFirst().ifPresent((serving) -> {
			serving.crash();
			this.fleet.heal();
			this.fleet.startAt(serving.host());
		});
	}

	private void stopAny() {
		Instance instance = this.fleet.any();
		// The loop of a paused process would drop the signal like a message
		if (!instance.isStopping() && !instance.isPaused()) {
			instance.stop();
		}
	}

	private Mode anyMode() {
		return Mode.values()[this.random.nextBoolean() ? 0 : this.random.nextInt(Mode.values().length)];
	}

	private void fault() {
		if (this.fleet.instances().isEmpty()) {
			return;
		}
		Instance victim = this.fleet.any();
		switch (this.random.nextInt(8)) {
			case 0 -> victim.kill();
			case 1 -> victim.vanish();
			case 2 -> {
				victim.crash();
				this.fleet.events().after(this.random.nextLong(6 * SECOND), () -> restartAt(victim.host()));
			}
			case 3 -> victim.pause(this.random.nextDouble(2, 12));
			case 4 -> this.fleet.isolate(Direction.values()[this.random.nextInt(Direction.values().length)], victim);
			default -> this.fleet.isolate(victim);
		}
	}

	private void restartAt(int host) {
		if (this.fleet.isFree(host) && this.fleet.instances().size() < 2) {
			this.fleet.startAt(host);
		}
	}

	private void repair() {
		this.fleet.apiServer(Template.INSTALLATION).setDown(false);
		this.arbiter.setMode(Mode.RELIABLE);
		this.fleet.heal();
		this.fleet.until("the pauses have ended", () -> this.fleet.instances().stream().noneMatch(Instance::isPaused));
		while (this.fleet.instances().size() < 2) {
			this.fleet.start();
		}
	}

}
