package dev.viewstamped.simulator.autopilot;

import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.simulator.network.Packet;
import dev.viewstamped.simulator.network.PacketSimulator;
import dev.viewstamped.simulator.network.PacketSimulator.Verdict;

/**
 * The steps of stories about a group in memory mode with the default settings.
 */
abstract class DefaultSettingsStories extends FleetStories {

	DefaultSettingsStories() {
		this.fleet.template().useDefaults();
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
