package dev.viewstamped.internal.feature.kubernetes;

import java.util.List;
import java.util.function.Supplier;

import dev.viewstamped.internal.spi.platform.Platform;
import dev.viewstamped.internal.spi.platform.ReplicaView;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

/**
 * Stands in for {@link DeploymentPods} in one simulated process, with the production
 * {@link BootstrapMarker}.
 */
public final class SimulatedPods implements Platform {

	static {
		// The event log shows what happens to the marker
		LoggingSystem.get(SimulatedPods.class.getClassLoader())
			.setLogLevel(SimulatedPods.class.getPackageName(), LogLevel.ERROR);
	}

	private final BootstrapMarker marker;

	private final Supplier<List<String>> pods;

	public SimulatedPods(MarkerStore store, Supplier<List<String>> pods) {
		this.marker = new BootstrapMarker(store, "marker");
		this.pods = pods;
	}

	public void reconcile(ReplicaView replica) {
		this.marker.reconcile(replica);
	}

	@Override
	public List<String> instances(String ownAddress) {
		return this.pods.get();
	}

	@Override
	public List<String> prepareBootstrap(String ownAddress) {
		this.marker.allowReplacement();
		return instances(ownAddress);
	}

	@Override
	public boolean hasRecordedGroup() {
		return this.marker.wouldReplaceGroup();
	}

	@Override
	public boolean mayBootstrap() {
		return true;
	}

	@Override
	public boolean admitsTraffic(ReplicaView replica) {
		return this.marker.admitsTraffic(replica);
	}

}
