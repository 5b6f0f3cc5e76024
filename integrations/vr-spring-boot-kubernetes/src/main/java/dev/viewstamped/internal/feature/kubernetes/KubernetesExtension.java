package dev.viewstamped.internal.feature.kubernetes;

import java.time.Duration;
import java.util.List;

import dev.viewstamped.internal.spi.GroupContext;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.spi.Stage;
import dev.viewstamped.internal.spi.platform.GroupControllers;
import dev.viewstamped.internal.spi.platform.PodAddresses;
import dev.viewstamped.internal.spi.thread.Worker;

/**
 * Runs the {@link ClusterReconciliation} of a group once a second. It stops before the
 * replica drains, so that a stopping primary does not evict other pods.
 */
public final class KubernetesExtension implements GroupExtension {

	private static final Duration RECONCILE_INTERVAL = Duration.ofSeconds(1);

	private static final Duration GRACE_PERIOD = Duration.ofMinutes(2);

	private final Runnable pass;

	private final GroupControllers controllers;

	private final Worker worker;

	public KubernetesExtension(GroupContext group, Cluster cluster, BootstrapMarker marker, PodAddresses addresses) {
		ClusterReconciliation reconciliation = new ClusterReconciliation(group.managedReplica(), cluster, marker,
				addresses, GRACE_PERIOD.toNanos(), System::nanoTime);
		this.pass = reconciliation::reconcile;
		this.controllers = reconciliation;
		this.worker = group.newWorker("kubernetes");
	}

	/**
	 * Create the extension for a Deployment. Such a group manages its own members, so the
	 * extension only maintains the bootstrap marker.
	 */
	public KubernetesExtension(GroupContext group, DeploymentPods pods) {
		this.pass = () -> pods.marker().reconcile(group.managedReplica().view());
		this.controllers = () -> List.of(pods.marker().report());
		this.worker = group.newWorker("kubernetes");
	}

	public GroupControllers controllers() {
		return this.controllers;
	}

	@Override
	public Stage stage() {
		return Stage.APPLICATION;
	}

	@Override
	public void start() {
		this.worker.startRepeating(() -> {
			this.pass.run();
			return RECONCILE_INTERVAL;
		});
	}

	@Override
	public void stop() {
		this.worker.stop();
	}

}
