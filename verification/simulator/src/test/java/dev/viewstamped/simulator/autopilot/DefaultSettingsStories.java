package dev.viewstamped.simulator.autopilot;

import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

import dev.viewstamped.internal.protocol.message.Join;
import dev.viewstamped.internal.protocol.message.ProposeSuccessor;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.simulator.autopilot.fleet.GroupChecker;
import dev.viewstamped.simulator.autopilot.fleet.Instance;
import dev.viewstamped.simulator.network.Packet;
import dev.viewstamped.simulator.network.PacketSimulator;
import dev.viewstamped.simulator.network.PacketSimulator.Verdict;

/**
 * The steps of stories about a group in memory mode with the default settings. Its state
 * is expendable, unless a story says otherwise.
 */
abstract class DefaultSettingsStories extends FleetStories {

	DefaultSettingsStories() {
		this.fleet.template().useDefaults();
		this.fleet.template().expendable = true;
	}

	/**
	 * Let a member give up its vote and end its drain, but keep running.
	 */
	Instance release(int memberId) {
		Instance member = this.fleet.member(memberId);
		announceStop(member);
		this.fleet.later(2);
		return member;
	}

	void cut(Instance one, Instance other) {
		this.fleet.packets().partition(List.of(one.host()), List.of(other.host()), PacketSimulator.Direction.BOTH);
	}

	/**
	 * Let users log in and out for a while.
	 * @return their group
	 */
	GroupChecker logIn() {
		this.fleet.load(5);
		this.fleet.later(10);
		return this.fleet.checker();
	}

	Instance crashAndRestart(Instance instance) {
		instance.crash();
		return this.fleet.startAt(instance.host());
	}

	/**
	 * Let a group start with one instance and grow to three, out of reach of an older
	 * one.
	 */
	List<Instance> formSecondGroup(Instance older) {
		this.fleet.dns().hide(older);
		this.fleet.isolate(older);
		this.fleet.template().minInstances = 1;
		return List.of(this.fleet.startReady(), this.fleet.startReady(), this.fleet.startReady());
	}

	/**
	 * Let a member continue the group, and both standbys end their incarnations.
	 * @return the survivor, which no other instance can join yet
	 */
	Instance continueAndDiscard() {
		this.fleet.settle();
		Instance survivor = this.fleet.member(0);
		drop((packet) -> packet.message() instanceof Join
				|| (packet.message() instanceof ProposeSuccessor && packet.from() != survivor.host()));
		List.of(this.fleet.member(1), this.fleet.member(2)).forEach(this::crashAndRestart);
		this.fleet.until("only the survivor has state",
				() -> hasContinued() && this.fleet.instances().stream().filter(Instance::hasState).count() == 1);
		return survivor;
	}

	boolean hasContinued() {
		return this.fleet.seen().contains("CONTINUED");
	}

	void drop(Predicate<Packet> lost) {
		this.fleet.packets().setFilter((packet) -> lost.test(packet) ? Verdict.DROP : Verdict.PASS);
	}

	/**
	 * Stop at the very moment when a condition holds.
	 */
	void await(BooleanSupplier condition) {
		for (int i = 0; i < 300_000 && !condition.getAsBoolean(); i++) {
			this.fleet.later(0.0001);
		}
		expect(condition.getAsBoolean(), "the moment comes");
	}

	/**
	 * Let a replica announce a stop, although its process does not exit.
	 */
	static void announceStop(Instance instance) {
		Objects.requireNonNull(instance.group()).onStopping(instance.memberId());
		instance.replica().input((replica) -> replica.announce(Lifecycle.STOPPING));
	}

}
