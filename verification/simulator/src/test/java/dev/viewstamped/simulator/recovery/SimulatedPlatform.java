package dev.viewstamped.simulator.recovery;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import dev.viewstamped.internal.protocol.replica.port.InstanceInventory;

/**
 * What an orchestrator knows: the machines that are up, and pods that a story adds.
 */
final class SimulatedPlatform implements InstanceInventory {

	private final World world;

	private final Map<String, Instance> pods = new TreeMap<>();

	private Runnable afterInventory = () -> {
	};

	SimulatedPlatform(World world) {
		this.world = world;
	}

	/**
	 * List a pod that does not answer.
	 */
	void addSilent(int id) {
		this.pods.put(RecoveryOptions.address(id), new Instance(RecoveryOptions.address(id), null, null));
	}

	/**
	 * List a pod whose new process waits to join.
	 */
	void addWaiting(int id) {
		this.pods.put(RecoveryOptions.address(id),
				new Instance(RecoveryOptions.address(id), this.world.randomId(), null));
	}

	void delete(int id) {
		this.pods.remove(RecoveryOptions.address(id));
	}

	void afterEachInventory(Runnable action) {
		this.afterInventory = action;
	}

	@Override
	public Set<Instance> take() {
		Map<String, Instance> all = new TreeMap<>(this.pods);
		this.world.running()
			.stream()
			.map((machine) -> RecoveryOptions.address(machine.memberId()))
			.forEach((address) -> all.put(address, new Instance(address, null, null)));
		this.afterInventory.run();
		return Set.copyOf(all.values());
	}

}
