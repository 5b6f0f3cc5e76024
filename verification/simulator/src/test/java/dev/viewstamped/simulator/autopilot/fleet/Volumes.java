package dev.viewstamped.simulator.autopilot.fleet;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * Which volume is attached to which host. A detached one has a number beyond the hosts.
 */
public final class Volumes {

	private final Fleet fleet;

	private final Map<Integer, Volume> byHost = new HashMap<>();

	Volumes(Fleet fleet) {
		this.fleet = fleet;
	}

	/** Move a volume that no process uses to a host, whose own volume takes its place. */
	void attach(Volume volume, int host) {
		int from = this.byHost.keySet()
			.stream()
			.filter((it) -> this.byHost.get(it) == volume)
			.findFirst()
			.orElseThrow();
		check(this.fleet.isFree(from) && this.fleet.isFree(host), "STORY", "a process uses host %d or %d", from, host);
		if (from != host) {
			this.fleet.log().note("the volume at host " + from + " moves to host " + host);
			this.fleet.note("DIRECTORY_MOVED");
			volume.onMounted();
		}
		this.byHost.put(from, at(host));
		this.byHost.put(host, volume);
	}

	/** Return a snapshot of an instance's volume. */
	public Volume copyOf(Instance original) {
		Volume copy = at(Fleet.HOSTS + this.fleet.nextNumber());
		copy.machine().copyDiskOf(original.volume().machine());
		return copy;
	}

	/**
	 * Take the volume off a host without a process, so that a start there cannot erase
	 * it.
	 */
	public Volume detach(int host) {
		Volume volume = at(host);
		this.byHost.put(Fleet.HOSTS + this.fleet.nextNumber(), this.byHost.remove(host));
		return volume;
	}

	public List<Volume> all() {
		return this.byHost.keySet().stream().sorted().map(this::at).toList();
	}

	public List<Volume> unused() {
		return this.byHost.keySet().stream().sorted().filter(this.fleet::isFree).map(this::at).toList();
	}

	Volume at(int host) {
		return this.byHost.computeIfAbsent(host, (it) -> new Volume(this.fleet, host));
	}

	public void erase(int host) {
		if (this.byHost.containsKey(host)) {
			at(host).machine().loseDisk();
		}
	}

}
