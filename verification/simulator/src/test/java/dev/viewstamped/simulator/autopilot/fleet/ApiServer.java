package dev.viewstamped.simulator.autopilot.fleet;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import dev.viewstamped.internal.feature.kubernetes.Marker;
import dev.viewstamped.internal.feature.kubernetes.MarkerStore;
import dev.viewstamped.internal.feature.kubernetes.SimulatedPods;

import static dev.viewstamped.simulator.autopilot.fleet.FleetOptions.SECOND;

/**
 * The Kubernetes API of one installation: its pods and its marker. It lists every process
 * that runs, even behind a partition, and learns late of one that has ended.
 */
public final class ApiServer implements MarkerStore {

	private final Fleet fleet;

	private final String installation;

	/** Until when the pod of an ended process is still listed, by host. */
	private final Map<Integer, Long> listedUntilNanos = new HashMap<>();

	private Marker marker = new Marker(Marker.State.NEW, "", "0");

	private boolean down;

	ApiServer(Fleet fleet, String installation) {
		this.fleet = fleet;
		this.installation = installation;
	}

	SimulatedPods connect() {
		return new SimulatedPods(this, this::pods);
	}

	void onEnded(Instance instance, Instance.Exit exit) {
		long maxNanos = (exit == Instance.Exit.FAULT) ? 30 * SECOND : 2 * SECOND;
		this.listedUntilNanos.put(instance.host(), this.fleet.nowNanos() + this.fleet.random().nextLong(maxNanos));
	}

	public void setDown(boolean isDown) {
		this.down = isDown;
	}

	private List<String> pods() {
		checkUp();
		return IntStream.range(0, Fleet.HOSTS).filter(this::hasPod).mapToObj(this.fleet::address).toList();
	}

	private boolean hasPod(int host) {
		if (this.fleet.isFree(host)) {
			return this.fleet.nowNanos() < this.listedUntilNanos.getOrDefault(host, 0L)
					|| (this.installation.equals(Template.INSTALLATION) && this.fleet.dns().isPinned(host));
		}
		return this.fleet.everyone()
			.stream()
			.anyMatch((it) -> it.host() == host && it.installation().equals(this.installation));
	}

	@Override
	public Marker readMarker() {
		checkUp();
		return this.marker;
	}

	@Override
	public boolean writeMarker(Marker next) {
		if (!readMarker().version().equals(next.version())) {
			return false;
		}
		this.fleet.log().note("the marker of " + this.installation + " records group " + next.groupId());
		this.marker = new Marker(next.state(), next.groupId(), String.valueOf(Integer.parseInt(next.version()) + 1));
		return true;
	}

	private void checkUp() {
		if (this.down) {
			throw new IllegalStateException("the API server does not answer");
		}
	}

}
