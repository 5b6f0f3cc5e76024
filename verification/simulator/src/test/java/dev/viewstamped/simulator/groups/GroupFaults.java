package dev.viewstamped.simulator.groups;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

import dev.viewstamped.simulator.network.PacketOptions;
import dev.viewstamped.simulator.network.PacketSimulator.Direction;
import dev.viewstamped.simulator.network.Partition;

/**
 * Injects faults into the members and between the groups. No group loses its state
 * because of them.
 */
final class GroupFaults {

	private static final long MILLI = 1_000_000;

	private final Deployment deployment;

	private final SplittableRandom random;

	private boolean active;

	GroupFaults(Deployment deployment) {
		this.deployment = deployment;
		this.random = deployment.splitRandom();
	}

	/**
	 * Start the faults. Each run has its own selection of them, at its own rates.
	 */
	void start() {
		this.active = true;
		this.deployment.packets().setOptions(this.deployment.options().packets());
		List<Consumer<SimulatedMember>> faults = List.of(this::crash, this::pause, this::transferLeadership,
				this::isolateInGroup, this::partitionGroup, this::cutGroups, this::clog, this::breakConnections,
				this::stepClock, this::losePower);
		long timeoutNanos = this.deployment.options().viewChangeTimeoutNanos();
		for (Consumer<SimulatedMember> fault : faults) {
			if (this.random.nextBoolean()) {
				repeat(this.random.nextLong(2 * timeoutNanos, 12 * timeoutNanos), fault);
			}
		}
	}

	void stop() {
		this.active = false;
		this.deployment.log().note("faults end");
		this.deployment.packets().setOptions(PacketOptions.reliable());
		this.deployment.packets().heal();
		this.deployment.packets().unclog();
		this.deployment.members().forEach(GroupFaults::revive);
	}

	private static void revive(SimulatedMember member) {
		if (member.isPaused()) {
			member.resume();
		}
		else if (!member.isUp() && member.group().isStarted()) {
			member.start();
		}
	}

	boolean isActive() {
		return this.active;
	}

	/**
	 * Perhaps strike a primary that has just appended a step of a transaction or a move.
	 * Faults at random times rarely hit the moment between that and the commit.
	 */
	void ambush(SimulatedMember primary) {
		if (this.active && this.random.nextDouble() < this.deployment.options().ambushProbability()) {
			List<Consumer<SimulatedMember>> faults = List.of(this::crash, this::pause, this::transferLeadership,
					this::isolateInGroup, this::cutGroups, this::clog);
			Consumer<SimulatedMember> fault = pick(faults);
			this.deployment.events().after(this.random.nextBoolean() ? 0 : this.random.nextLong(2 * MILLI), () -> {
				if (this.active && primary.isRunning()) {
					fault.accept(primary);
				}
			});
		}
	}

	private void repeat(long intervalNanos, Consumer<SimulatedMember> fault) {
		this.deployment.events().after(this.random.nextLong(2 * intervalNanos), () -> {
			if (this.active) {
				SimulatedMember any = pick(this.deployment.members());
				SimulatedMember primary = any.group().primary();
				SimulatedMember victim = (primary != null && this.random.nextBoolean()) ? primary : any;
				if (victim.isRunning()) {
					fault.accept(victim);
				}
				repeat(intervalNanos, fault);
			}
		});
	}

	private void crash(SimulatedMember victim) {
		if (victim.isUp() && victim.group().survivesCrashOf(victim)) {
			this.deployment.count(Situation.CRASH);
			victim.crash();
			later(() -> revive(victim));
		}
	}

	private void losePower(SimulatedMember victim) {
		if (this.deployment.options().durable()) {
			victim.group().members().forEach(this::crash);
		}
	}

	private void pause(SimulatedMember victim) {
		this.deployment.count(Situation.PAUSE);
		victim.pause();
		later(() -> revive(victim));
	}

	private void transferLeadership(SimulatedMember victim) {
		victim.transferLeadership();
	}

	/**
	 * Cut a member off from its own group, while the other groups still reach it.
	 */
	private void isolateInGroup(SimulatedMember victim) {
		List<Integer> others = victim.group().nodes().stream().filter((node) -> node != victim.node()).toList();
		cut(List.of(victim.node()), others);
	}

	private void partitionGroup(SimulatedMember victim) {
		List<Integer> nodes = victim.group().nodes();
		if (nodes.size() > 1) {
			Partition partition = Partition.random(nodes.size(), this.random);
			this.deployment.log().note("partition of " + nodes + ": " + partition);
			this.deployment.packets().cut(partition, nodes);
			later(this::heal);
		}
	}

	private void cutGroups(SimulatedMember victim) {
		SimulatedGroup other = pick(this.deployment.groups());
		if (other != victim.group()) {
			this.deployment.count(Situation.CUT_BETWEEN_GROUPS);
			cut(this.random.nextBoolean() ? victim.group().nodes() : List.of(victim.node()), other.nodes());
		}
	}

	private void cut(List<Integer> some, List<Integer> others) {
		Direction direction = pick(List.of(Direction.values()));
		this.deployment.log().note("cut between " + some + " and " + others + ", " + direction);
		this.deployment.packets().partition(some, others, direction);
		later(this::heal);
	}

	private void heal() {
		this.deployment.log().note("cut links are restored");
		this.deployment.packets().heal();
	}

	/**
	 * Hold back what a member sends to a group, which makes its requests arrive late.
	 */
	private void clog(SimulatedMember victim) {
		SimulatedGroup group = pick(this.deployment.groups());
		this.deployment.log().note("links from " + victim.node() + " to " + group.nodes() + " are clogged");
		long nanos = durationNanos();
		group.nodes().forEach((node) -> this.deployment.packets().clog(victim.node(), node, nanos));
	}

	private void breakConnections(SimulatedMember victim) {
		this.deployment.log().note(victim.name() + " loses the connections from its clients");
		victim.closeConnections();
	}

	private void stepClock(SimulatedMember victim) {
		this.deployment.log().note("the wall clock of " + victim.name() + " steps");
		victim.clock().jumpWallClock(this.random.nextLong(-200 * MILLI, 200 * MILLI));
	}

	private void later(Runnable repair) {
		this.deployment.events().after(durationNanos(), () -> {
			if (this.active) {
				repair.run();
			}
		});
	}

	private long durationNanos() {
		long maxNanos = 4 * this.deployment.options().viewChangeTimeoutNanos();
		return this.random.nextLong(MILLI, this.random.nextBoolean() ? maxNanos : maxNanos / 4);
	}

	private <T> T pick(List<T> choices) {
		return choices.get(this.random.nextInt(choices.size()));
	}

}
