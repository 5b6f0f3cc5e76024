package dev.viewstamped.simulator.autopilot;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.simulator.autopilot.fleet.Fleet;
import dev.viewstamped.simulator.autopilot.fleet.FleetOptions;
import dev.viewstamped.simulator.autopilot.fleet.Instance;
import dev.viewstamped.simulator.autopilot.fleet.Volume;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * The steps that the stories of a {@link Fleet} share.
 */
abstract class FleetStories {

	static final FleetOptions DURABLE = new FleetOptions(1, 3, 10 * FleetOptions.SECOND, true, false, 10);

	final Fleet fleet;

	FleetStories() {
		this(FleetOptions.DEFAULTS);
	}

	FleetStories(FleetOptions options) {
		this.fleet = new Fleet(options, false);
	}

	Instance restart(Instance instance) {
		instance.kill();
		return this.fleet.startAt(instance.host());
	}

	/**
	 * Stop instances, and wait for them to exit.
	 * @return the seconds that it took
	 */
	double stop(Instance... instances) {
		Stream.of(instances).forEach(Instance::stop);
		return this.fleet.until("they have exited", () -> Stream.of(instances).noneMatch(Instance::isUp));
	}

	Membership membership() {
		return Objects.requireNonNull(this.fleet.checker().membership());
	}

	void expectVoters(Integer... memberIds) {
		expect(this.fleet.checker().voters().equals(List.of(memberIds)),
				"the voters are " + List.of(memberIds) + ", not " + this.fleet.checker().voters());
	}

	static void expectCondition(Instance instance, String... phrases) {
		String text = instance.message();
		expect(Stream.of(phrases).allMatch(text::contains), "its condition has " + List.of(phrases) + ": " + text);
	}

	static void expect(boolean holds, String expectation) {
		check(holds, "STORY", "expected that %s", expectation);
	}

	Volume volumeOfSingleInstance() {
		Instance instance = this.fleet.startSingle();
		this.fleet.settle();
		return takeVolume(instance);
	}

	List<Volume> volumesOfThree() {
		List<Instance> all = List.of(this.fleet.start(), this.fleet.start(), this.fleet.start());
		this.fleet.settle();
		return all.stream().map(this::takeVolume).toList();
	}

	Volume takeVolume(Instance instance) {
		instance.kill();
		return this.fleet.volumes().detach(instance.host());
	}

}
