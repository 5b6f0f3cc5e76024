package dev.viewstamped.internal.feature.kubernetes;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * A fake {@link Cluster} with a StatefulSet of three pods and no marker.
 */
final class FakeCluster implements Cluster {

	@Nullable Sets set = Sets.of(3);

	@Nullable Marker marker;

	/** The number of marker writes that fail because of a concurrent modification. */
	int conflicts;

	/** Whether the disruption budget refuses evictions. */
	boolean refusesEvictions;

	/** Called when the StatefulSet or the marker is read. May throw an exception. */
	Runnable onRead = () -> {
	};

	int reads;

	final List<String> actions = new ArrayList<>();

	static FakeCluster with(@Nullable Marker marker) {
		FakeCluster cluster = new FakeCluster();
		cluster.marker = marker;
		return cluster;
	}

	@Override
	public @Nullable ObservedStatefulSet read() {
		this.reads++;
		this.onRead.run();
		return (this.set != null) ? this.set.set() : null;
	}

	@Override
	public void scale(ObservedStatefulSet set, int replicas) {
		this.actions.add("scale " + set.replicas() + " to " + replicas);
	}

	@Override
	public boolean evict(ObservedPod pod) {
		this.actions.add("evict " + pod.name() + " " + pod.uid());
		return !this.refusesEvictions;
	}

	@Override
	public @Nullable Marker readMarker() {
		this.onRead.run();
		return this.marker;
	}

	@Override
	public boolean writeMarker(Marker marker) {
		if (this.conflicts-- > 0 || this.marker == null || !this.marker.version().equals(marker.version())) {
			return false;
		}
		int version = Integer.parseInt(marker.version()) + 1;
		this.marker = new Marker(marker.state(), marker.groupId(), Integer.toString(version));
		return true;
	}

}
