package dev.viewstamped.simulator.autopilot;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.replica.options.PolicySettings;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.Bootstrap;
import dev.viewstamped.simulator.SimulationFailure;
import dev.viewstamped.simulator.autopilot.fleet.DeployedSettings;
import dev.viewstamped.simulator.autopilot.fleet.Fleet;
import dev.viewstamped.simulator.autopilot.fleet.FleetOperator;
import dev.viewstamped.simulator.autopilot.fleet.FleetOptions;
import dev.viewstamped.simulator.autopilot.fleet.Instance;
import dev.viewstamped.simulator.autopilot.fleet.ServiceRule;
import dev.viewstamped.simulator.autopilot.fleet.Template;
import dev.viewstamped.simulator.autopilot.fleet.Zones;
import dev.viewstamped.simulator.network.PacketOptions;
import dev.viewstamped.simulator.network.PacketSimulator;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.autopilot.fleet.FleetOptions.SECOND;
import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * A random run of an application with discovery. Under load and with stale DNS answers,
 * instances in three zones start, stop and are rolled out, some with a release that never
 * becomes ready. In most runs there are faults as well, in some from the very start:
 * crashes, partitions, slow probes, damaged disks, and addresses that another process or
 * installation takes over. The run ends with any number of instances, all of which must
 * serve. An operator helps only in the exceptions of the {@link ServiceRule}.
 * <p>
 * The settings are any that {@code PolicyConflict} permits, or those of an overlay. A
 * minute after the end, no move may be able to even out the zones (L13).
 */
public final class AutopilotRun {

	private final Fleet fleet;

	private final Template template;

	private final FleetOperator operator;

	private final SplittableRandom random;

	private final Zones zones;

	private final VolumeEvents volumes;

	private final boolean faulty;

	private final List<Instance> ended = new ArrayList<>();

	AutopilotRun(long seed, boolean printing) {
		this(FleetOptions.fromSeed(seed).inMemory(), printing);
	}

	AutopilotRun(FleetOptions options, boolean printing) {
		this.random = new SplittableRandom(options.seed() * 31);
		this.zones = Zones.values()[this.random.nextInt(Zones.values().length)];
		this.fleet = new Fleet(options, printing).spreadOver(this.zones);
		this.template = this.fleet.template();
		this.operator = new FleetOperator(this.fleet);
		this.faulty = this.random.nextInt(5) > 0;
		this.volumes = new VolumeEvents(this.fleet, this.random);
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

		PolicySettings settings = DeployedSettings.draw(this.random, this.fleet.options());
		this.fleet.use(settings);
		this.template.usesFeatures = settings.continues() || settings.durable();
		this.template.expendable = this.random.nextBoolean();
		this.fleet.run(0, (empty) -> {
			install(settings);
			for (int steps = this.random.nextInt(6, 20); steps > 0 && !this.fleet.instances().isEmpty(); steps--) {
				if (steps == 5 && this.fleet.options().seed() % 3 == 0) {
					this.fleet.pauseLoad(2);
					if (this.fleet.instances().isEmpty()) {
						break;
					}
				}
				if (this.faulty && settings.durable() && this.random.nextInt(4) == 0) {
					this.volumes.happen();
				}
				else if (this.faulty && this.random.nextInt(100) < 45) {
					fault(this.random.nextInt(100));
				}
				else {
					deploy(this.random.nextInt(100));
				}
				this.fleet.later(this.random.nextDouble(this.random.nextBoolean() ? 0.4 : 2.5));
				noteVoters();
			}
			settle();
		});
		return this.fleet.seen();
	}

	/**
	 * Form the first group as the guide says for each value of {@code vr.bootstrap}.
	 */
	private void install(PolicySettings settings) {
		if (settings.bootstrapDate() != null && settings.mayBootstrap()) {
			this.fleet.note("BOOTSTRAP_DATE");
			IntStream.range(0, this.random.nextInt(4)).forEach((index) -> this.fleet.endpoints().startWithoutLibrary());
		}
		if (!Fleet.permitsGroup(settings)) {
			this.template.bootstrap = Bootstrap.AUTO;
		}
		form();
		this.fleet.endpoints().stopThoseWithoutLibrary();
		if (!Fleet.permitsGroup(settings) && !this.fleet.groups().isEmpty()) {
			// Roll out the setting, which is only for the time after the first start
			this.template.use(settings);
			for (int count = this.fleet.instances().size(); count > 0 && !this.fleet.instances().isEmpty(); count--) {
				replaceOldest();
				this.fleet.later(2);
			}
		}
	}

	private void form() {
		boolean small = this.template.fullCount() < 3 && this.template.bootstrapDate == null
				&& this.random.nextInt(5) == 0;
		this.fleet.dns().slowLookups(0, (this.faulty && this.random.nextInt(3) == 0) ? 3 * SECOND : SECOND / 20);
		if (this.random.nextInt(4) == 0) {
			this.fleet.note("SLOW_PROBES");
			this.fleet.slowProbes(0, this.random.nextLong(SECOND, 8 * SECOND));
		}
		for (int count = small ? this.random.nextInt(this.template.fullCount(), 3) : Math.max(this.template.fullCount(),
				this.template.members + this.random.nextInt(4)); count > 0; count--) {
			start();
		}
		if (this.faulty && this.random.nextInt(3) == 0) {
			this.fleet.note("FAULTS_DURING_FORMATION");
			disturbPackets();
			this.fleet.dns().staleAnswers(this.random.nextLong(3 * SECOND));
			double seconds = this.random.nextDouble(0.1);
			this.fleet.until("an instance is a founder",
					() -> this.fleet.instances().stream().anyMatch((it) -> it.memberId() >= 0));
			for (int faults = this.random.nextInt(1, 4); faults > 0 && !this.fleet.instances().isEmpty(); faults--) {
				this.fleet.later(seconds * this.random.nextInt(10));
				fault(this.random.nextInt(55));
			}
		}
		else {
			this.fleet.until("the group is formed", this.fleet::isSettled);
			if (this.faulty && this.random.nextBoolean()) {
				disturbPackets();
			}
		}
		if (!this.faulty || this.random.nextBoolean()) {
			this.fleet.slowProbes(0, SECOND / 100);
		}
		this.fleet.load(this.random.nextDouble(1, 8));
		this.fleet.dns().staleAnswers(this.random.nextLong(10 * SECOND));
	}

	private void disturbPackets() {
		this.fleet.packets()
			.setOptions(
					new PacketOptions(100_000, this.random.nextLong(100_000, 20_000_000), this.random.nextDouble(0.01),
							2 * SECOND, this.random.nextDouble(0.1), this.random.nextDouble(0.1), 0.5, 200));
	}

	private void deploy(int dice) {
		if (dice < 38) {
			start();
		}
		else if (dice < 72) {
			stop(this.fleet.any());
		}
		else if (dice < 78) {
			this.template.release++;
		}
		else if (dice < 90) {
			replaceOldest();
		}
		else {
			startBrokenRelease();
		}
	}

	private void fault(int dice) {
		Instance instance = this.fleet.any();
		if (dice < 8) {
			restartInPlace(instance);
		}
		else if (dice < 30) {
			if (this.fleet.groups().isEmpty() || this.fleet.checker().isWithinTolerance(instance)) {
				crash(instance);
			}
		}
		else if (dice < 55) {
			PacketSimulator.Direction direction = this.random.nextBoolean() ? PacketSimulator.Direction.BOTH
					: PacketSimulator.Direction.values()[this.random.nextInt(3)];
			this.fleet.isolate(direction, instance, this.random.nextBoolean() ? instance : this.fleet.any());
		}
		else if (dice < 76) {
			this.fleet.heal();
			this.fleet.dns().setDown(false);
			this.fleet.apiServer(Template.INSTALLATION).setDown(this.random.nextInt(4) == 0);
		}
		else if (dice < 78) {
			this.fleet.note("POD_WITHOUT_PROCESS");
			this.fleet.createPod();
		}
		else if (dice < 80) {
			formSecondGroup();
		}
		else if (dice < 83) {
			this.fleet.dns().setDown(true);
		}
		else if (dice < 86) {
			crashMany(this.random.nextInt(3));
		}
		else if (dice < 91) {
			this.operator.recoverAt(instance);
		}
		else if (dice < 93) {
			replaceAll();
		}
		else {
			startNeighbor();
		}
	}

	private void start() {
		if (this.fleet.instances().size() >= this.template.members + 3) {
			return;
		}
		if (this.template.readyAfterNanos != Template.NEVER) {
			this.template.readyAfterNanos = this.random.nextBoolean() ? 0 : this.random.nextLong(8 * SECOND);
		}
		Instance earlier = (this.ended.isEmpty() || this.random.nextBoolean()) ? null
				: this.ended.remove(this.ended.size() - 1);
		if (earlier != null && this.fleet.isFree(earlier.host())) {
			restart(earlier);
		}
		else {
			this.fleet.start();
		}
	}

	/**
	 * Crash a process, whether or not the group tolerates that, and start another at its
	 * address.
	 */
	private void restartInPlace(Instance instance) {
		instance.crash();
		this.fleet.later(this.random.nextDouble(2));
		this.fleet.resumeAt(instance.host());
	}

	/**
	 * Let instances that see no others form a group, and let either side die soon after
	 * the two have met.
	 */
	private void formSecondGroup() {
		if (this.template.fullCount() > (this.fleet.options().durable() ? 1 : 3)) {
			return;
		}
		List<Instance> first = this.fleet.instances();
		first.forEach(this.fleet.dns()::hide);
		List<Instance> second = Stream.generate(this.fleet::start).limit(this.template.fullCount()).toList();
		this.fleet.isolate(second.toArray(Instance[]::new));
		this.fleet.later(25);
		this.fleet.dns().repair();
		this.fleet.heal();
		this.fleet.later(this.random.nextDouble(8));
		(this.random.nextBoolean() ? first : second).stream().filter(Instance::isUp).forEach(this::crash);
	}

	private void restart(Instance earlier) {
		this.fleet.note("ADDRESS_REUSED");
		if (this.random.nextInt(4) > 0) {
			this.fleet.resumeAt(earlier.host());
		}
		else {
			this.fleet.startAt(earlier.host());
		}
	}

	private void startBrokenRelease() {
		this.fleet.note("BROKEN_RELEASE");
		this.template.release++;
		this.template.readyAfterNanos = Template.NEVER;
		for (int count = this.random.nextInt(1, 3); count > 0; count--) {
			start();
		}
		this.template.readyAfterNanos = 0;
	}

	/**
	 * Take one step of a rollout.
	 */
	private void replaceOldest() {
		Instance oldest = this.fleet.instances().get(0);
		start();
		Instance latest = this.fleet.instances().get(this.fleet.instances().size() - 1);
		for (int i = 0; i < 100 && !latest.isReady(); i++) {
			this.fleet.later(0.1);
		}
		stop(oldest);
	}

	private void replaceAll() {
		this.fleet.note("ALL_STOPPED");
		List<Instance> old = this.fleet.instances();
		this.fleet.start();
		old.stream().filter((it) -> !it.isStopping()).forEach(Instance::stop);
	}

	private void startNeighbor() {
		Instance earlier = this.ended.isEmpty() ? null : this.ended.remove(this.ended.size() - 1);
		if (earlier != null && this.fleet.isFree(earlier.host()) && this.fleet.everyone().size() < Fleet.HOSTS / 2) {
			this.fleet.note("OTHER_INSTALLATION");
			this.fleet.startNeighborAt(earlier.host());
		}
	}

	private void stop(Instance instance) {
		if (this.fleet.options().durable() && !this.faulty && this.template.members > 1
				&& !this.fleet.checker().toleratesStopOf(instance)) {
			// A durable group does not shrink, so this stop would be an outage
			return;
		}
		if (instance.isUp() && !instance.isStopping()
				&& this.fleet.instances()
					.stream()
					.anyMatch((it) -> it != instance && !it.isStopping() && it.isReady())) {
			instance.stop();
			this.ended.add(instance);
		}
	}

	private void crash(Instance instance) {
		switch (this.random.nextInt(5)) {
			case 0, 1 -> instance.crash();
			case 2 -> instance.vanish();
			default -> instance.kill();
		}
		this.ended.remove(instance);
		this.ended.add(instance);
	}

	/**
	 * Crash all instances outside a zone. They may restart, in durable mode with damaged
	 * journals.
	 */
	private void crashMany(int sparedZone) {
		boolean restart = this.random.nextInt(4) > 0;
		boolean damage = restart && this.fleet.options().durable() && this.random.nextInt(4) > 0;
		for (Instance victim : this.fleet.instances()) {
			if (damage && victim.memberId() >= 0 && victim.volume().machine().hasState()
					&& victim.replica().inside().commitNumber() > 3) {
				this.fleet.note("DAMAGED_DISK");
				victim.damageJournal();
			}
			else if (Zones.of(victim.host()) != sparedZone) {
				victim.crash();
			}
			if (restart && !victim.isUp()) {
				this.fleet.resumeAt(victim.host());
			}
		}
	}

	private void noteVoters() {
		int voters = this.fleet.groups().isEmpty() ? 0 : this.fleet.checker().voters().size();
		if (voters == 1 || voters == 2) {
			this.fleet.note((voters == 1) ? "ONE_VOTER" : "TWO_VOTERS");
		}
	}

	private void settle() {
		this.fleet.heal();
		this.fleet.dns().repair();
		this.fleet.dns().slowLookups(0, SECOND / 20);
		this.fleet.apiServer(Template.INSTALLATION).setDown(false);
		this.fleet.slowProbes(0, SECOND / 100);
		this.fleet.packets().setOptions(PacketOptions.reliable());
		this.fleet.instances().stream().filter((it) -> it.hangs() && !it.isStopping()).forEach(Instance::stop);
		this.template.readyAfterNanos = 0;
		int count = this.random.nextInt(1, this.template.members + 2);
		List<Instance> staying = this.fleet.instances().stream().filter((it) -> !it.isStopping()).toList();
		staying.stream().limit(Math.max(0, staying.size() - count)).forEach(this::stop);
		IntStream.range(staying.size(), count).forEach((index) -> this.fleet.start());
		// Delayed messages still arrive, and a durable standby needs time to resume
		this.fleet.later(2);
		this.fleet.until("the drains have ended",
				() -> this.fleet.instances().stream().noneMatch(Instance::isStopping));
		if (this.fleet.options().durable() && this.random.nextInt(8) > 0) {
			this.volumes.bringBackVoters();
		}
		new ServiceRule(this.fleet).awaitService();
		this.fleet.note((this.fleet.instances().size() < 3) ? "ENDS_WITH_FEW" : "ENDS_WITH_MANY");
		this.fleet.settle();
		if (!this.faulty) {
			this.fleet.checkSeamless();
		}
		if (this.zones != Zones.UNKNOWN && this.fleet.instances().size() >= this.template.members
				&& this.random.nextInt(this.fleet.options().durable() ? 12 : 3) == 0) {
			checkSpread();
		}
	}

	/**
	 * Check that the votes end up where no move can even out the zones, and stay there.
	 */
	private void checkSpread() {
		this.fleet.later(62 + 2 * this.template.members);
		int decisions = this.fleet.checker().decisions().size();
		this.fleet.later(3);
		check(this.fleet.checker().decisions().size() == decisions, "L13-LIVENESS-SPREAD", "the votes keep moving");
		int[] votes = new int[3];
		List<Integer> voters = this.fleet.checker().voters();
		voters.forEach((memberId) -> votes[Zones.of(this.fleet.member(memberId).host())]++);
		for (Instance standby : this.fleet.instances()) {
			// The subnets of zones 0 and 1 share one more bit, and so count as one domain
			// first
			int fullest = Arrays.stream(votes).max().orElseThrow();
			check(voters.contains(standby.memberId()) || votes[Zones.of(standby.host())] + 1 >= fullest
					|| this.zones == Zones.SUBNETS && voters.size() > 3, "L13-LIVENESS-SPREAD",
					"%s has no vote, but the zones have %s", standby, Arrays.toString(votes));
		}
	}

	long hash() {
		return this.fleet.log().hash();
	}

}
