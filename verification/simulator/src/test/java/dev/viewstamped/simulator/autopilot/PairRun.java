package dev.viewstamped.simulator.autopilot;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.simulator.SimulationFailure;
import dev.viewstamped.simulator.autopilot.fleet.Deployment;
import dev.viewstamped.simulator.autopilot.fleet.Fleet;
import dev.viewstamped.simulator.autopilot.fleet.FleetOptions;
import dev.viewstamped.simulator.autopilot.fleet.Instance;
import dev.viewstamped.simulator.autopilot.fleet.ServiceRule;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.autopilot.fleet.FleetOptions.SECOND;
import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * A run in which two events happen to a settled {@link Deployment} with the default
 * settings and a map in its state, under load.
 *
 * @param instances the number of instances at the start
 * @param offsetSeconds the time between the events
 * @param durable whether each pod has a volume
 */
record PairRun(int instances, PlatformEvent first, PlatformEvent second, double offsetSeconds, boolean durable) {

	/**
	 * An offset on each side of every timer: the heartbeat (0.1 s), the notice of a stop
	 * (0.3), the view change (1), a restart and the replacement of a process that has
	 * exited (2), an automatic recovery and a stable answer (3), discovery's patience
	 * (5), the replacement of a silent member (10), the drain (20), the end of a fault
	 * (22), stopped replicas (30), and a group's resumption (60).
	 */
	static final List<Double> OFFSETS = List.of(0.0, 0.2, 0.6, 1.5, 2.3, 4.0, 7.0, 12.0, 17.0, 21.0, 24.5, 35.0, 65.0);

	/**
	 * Perform the runs of two events. Once the group has settled before the second, a
	 * later one would show nothing new.
	 */
	List<Result> atAllOffsets() {
		List<Result> results = new ArrayList<>();
		for (double offset : OFFSETS) {
			Result result = withOffset(offset).run(false);
			results.add(result);
			if (result.apart()) {
				break;
			}
		}
		return results;
	}

	/**
	 * Return whether the events take several instances down to one, if none is added.
	 */
	boolean scalesDownToOne() {
		long steps = Stream.of(this.first, this.second)
			.filter((it) -> it.type() == PlatformEvent.Type.SCALE_DOWN)
			.count();
		return this.instances > 1 && this.instances - 2 * steps <= 1;
	}

	PairRun withOffset(double seconds) {
		return new PairRun(this.instances, this.first, this.second, seconds, this.durable);
	}

	Result run(boolean printing) {
		Fleet fleet = new Fleet(new FleetOptions(toString().hashCode(), 3, 10 * SECOND, this.durable, false, 1000),
				printing);
		fleet.template().useDefaults();
		fleet.template().usesFeatures = true;
		AtomicBoolean apart = new AtomicBoolean();
		try {
			fleet.run(this.durable ? 0 : this.instances, (settled) -> perform(fleet, apart));
			return new Result(this, Outcome.of(fleet), apart.get(), fleet.seen(), null);
		}
		catch (SimulationFailure ex) {
			return new Result(this, Outcome.WAITS, apart.get(), fleet.seen(), ex);
		}
	}

	private void perform(Fleet fleet, AtomicBoolean apart) {
		if (this.durable) {
			// Grow from one, as the guide says
			fleet.startSingle();
			IntStream.range(1, this.instances).forEach((index) -> fleet.start());
		}
		fleet.settle();
		fleet.load(4);
		fleet.later(1.5);
		fleet.template().readyAfterNanos = SECOND;
		Deployment deployment = new Deployment(fleet);
		Instance victim = this.first.happen(fleet, deployment, null);
		fleet.later(this.offsetSeconds);
		apart.set(this.offsetSeconds > 0 && deployment.isDone());
		this.second.happen(fleet, deployment, victim);
		ServiceRule rule = new ServiceRule(fleet);
		while (!deployment.isDone()) {
			fleet.later(0.1);
			if (deployment.quietNanos() >= ServiceRule.SECONDS * SECOND) {
				check(!rule.waiting().isEmpty(), "L13-LIVENESS-SIZE", "the group serves, but does not settle");
				deployment.act(rule::intervene);
			}
		}
		fleet.settle();
		check(!this.durable || !fleet.continuity().hasLostWrites() || fleet.seen().contains("OPERATOR_NEEDED")
				|| fleet.continuity().hasLostState(), "S38-NO-LOSS",
				"acknowledged writes are lost without an operator");
	}

	@Override
	public String toString() {
		return (this.durable ? "DURABLE," : "")
				+ "%s,%s,%s,%s".formatted(this.instances, this.first, this.second, this.offsetSeconds);
	}

	/**
	 * What users and operators have noticed.
	 */
	enum Outcome {

		SURVIVES("Survives"), RECOVERS("Recovers"), WAITS("Waits"), EMPTY("Empty");

		private final String label;

		Outcome(String label) {
			this.label = label;
		}

		/**
		 * Return the words of the documentation.
		 */
		String label() {
			return this.label;
		}

		private static Outcome of(Fleet fleet) {
			if (fleet.seen().contains("OPERATOR_NEEDED")) {
				return WAITS;
			}
			if (fleet.continuity().hasLostState()) {
				return EMPTY;
			}
			return fleet.seen().contains("LOSS_REPORTED") ? RECOVERS : SURVIVES;
		}

	}

	/**
	 * The result of a run.
	 *
	 * @param apart whether the group had settled between the events
	 * @param situations the situations that it has reached
	 * @param failure the check that has failed, if any
	 */
	record Result(PairRun run, Outcome outcome, boolean apart, Set<String> situations,
			@Nullable SimulationFailure failure) {
	}

}
