package dev.viewstamped.simulator.autopilot.fleet;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * The DNS records of the instances. An answer can be missing, outdated or incomplete, and
 * can list an address at which no process runs.
 */
public final class Dns {

	private final Fleet fleet;

	/** The records, by the time since which DNS has had them. */
	private final TreeMap<Long, List<Listing>> history = new TreeMap<>(Map.of(Long.MIN_VALUE, List.of()));

	/** The hosts that are listed whether or not a process runs there. */
	private final Set<Integer> pinned = new TreeSet<>();

	private final Set<Instance> hidden = new HashSet<>();

	private long maxAgeNanos;

	private long frozenNanos = Long.MAX_VALUE;

	private boolean down;

	private long minLookupNanos;

	private long maxLookupNanos;

	Dns(Fleet fleet) {
		this.fleet = fleet;
	}

	/**
	 * Return the addresses of an installation, or none while DNS is down.
	 */
	List<String> lookUp(String installation) {
		if (this.down) {
			return List.of();
		}
		long nanos = Math.min(this.frozenNanos,
				this.fleet.nowNanos() - this.fleet.random().nextLong(this.maxAgeNanos + 1));
		return Objects.requireNonNull(this.history.floorEntry(nanos))
			.getValue()
			.stream()
			.filter((it) -> it.installation().equals(installation) && !this.hidden.contains(it.instance()))
			.map((it) -> this.fleet.address(it.host()))
			.toList();
	}

	/**
	 * Publish the processes that run now.
	 */
	void update() {
		this.history.put(this.fleet.nowNanos(),
				Stream
					.concat(this.fleet.everyone().stream().map((it) -> new Listing(it.host(), it.installation(), it)),
							this.pinned.stream()
								.filter(this.fleet::isFree)
								.map((host) -> new Listing(host, Template.INSTALLATION, null)))
					.toList());
	}

	/**
	 * List a host even without a process, as Kubernetes does for as long as its pod
	 * exists.
	 */
	void pin(int host) {
		this.pinned.add(host);
		update();
	}

	public void unpin(int host) {
		this.pinned.remove(host);
		update();
	}

	boolean isPinned(int host) {
		return this.pinned.contains(host);
	}

	/**
	 * Let each answer be outdated by a random time up to the given one.
	 */
	public void staleAnswers(long nanos) {
		this.maxAgeNanos = nanos;
	}

	/**
	 * Keep giving the present answer, or end that.
	 */
	void setFrozen(boolean frozen) {
		this.frozenNanos = frozen ? Math.min(this.frozenNanos, this.fleet.nowNanos() - 1) : Long.MAX_VALUE;
	}

	/**
	 * Let each answer take a random time within a range to arrive.
	 */
	public void slowLookups(long minNanos, long maxNanos) {
		this.minLookupNanos = minNanos;
		this.maxLookupNanos = maxNanos;
	}

	long lookupNanos() {
		return (this.maxLookupNanos > 0) ? this.fleet.random().nextLong(this.minLookupNanos, this.maxLookupNanos + 1)
				: 0;
	}

	boolean isDown() {
		return this.down;
	}

	public void setDown(boolean isDown) {
		this.down = isDown;
	}

	public void hide(Instance instance) {
		this.hidden.add(instance);
	}

	/**
	 * List exactly the running processes again.
	 */
	public void repair() {
		this.down = false;
		this.hidden.clear();
		this.pinned.clear();
		update();
	}

	private record Listing(int host, String installation, @Nullable Instance instance) {
	}

}
