package dev.viewstamped.internal.feature.kubernetes;

import java.util.function.Supplier;

import dev.viewstamped.internal.feature.kubernetes.Marker.State;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.platform.BootstrapGuard;
import dev.viewstamped.internal.spi.platform.ControllerReport;
import dev.viewstamped.internal.spi.platform.ReplicaView;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.util.function.SingletonSupplier;

/**
 * Records in a Kubernetes ConfigMap that the group has been bootstrapped, and prevents
 * pods that have lost their state from bootstrapping a new one.
 * <p>
 * When all pods start without state, the marker distinguishes the first start from a
 * restart of the whole group. A first start bootstraps a group. After a restart, an empty
 * group must not replace the lost one. The replicas then remain without a group and
 * report the condition {@code state-lost} until an operator resets the marker to
 * {@code NEW} or restores the state.
 * <p>
 * A new group is recorded in the marker before it reports that it is ready for traffic.
 */
public final class BootstrapMarker implements BootstrapGuard {

	private static final Log logger = NonBlockingLog.of(BootstrapMarker.class);

	private final MarkerStore store;

	private final String name;

	private final ReconcilerStatus status = new ReconcilerStatus("bootstrap-marker");

	/**
	 * The ID of the group that is already recorded in the bootstrap ConfigMap, or that
	 * needs no record because the ConfigMap does not exist.
	 */
	private volatile @Nullable String settled;

	private volatile @Nullable String refusal;

	private final Supplier<Boolean> allowsBootstrap = SingletonSupplier.of(this::readAtStart)::obtain;

	/**
	 * The content of the bootstrap ConfigMap just before a new group was formed. The new
	 * group may overwrite the record of the group that it names, but of no other.
	 */
	private volatile @Nullable Marker replaceable;

	/**
	 * Create a marker.
	 * @param store holds the marker
	 * @param name the name shown to operators, such as {@code ConfigMap 'vr-cluster'}
	 */
	public BootstrapMarker(MarkerStore store, String name) {
		this.store = store;
		this.name = name;
	}

	/**
	 * {@inheritDoc} The marker permits if it exists and records no group. That permission
	 * ends once the group is recorded.
	 */
	@Override
	public boolean permitsBootstrap(boolean byDefault) {
		return mayBootstrap() && this.refusal == null;
	}

	/**
	 * {@inheritDoc} Returns {@code false} if the marker cannot be read. The replica can
	 * still recover from a running group.
	 */
	@Override
	public boolean mayBootstrap() {
		return this.allowsBootstrap.get();
	}

	private boolean readAtStart() {
		Marker marker;
		try {
			marker = this.store.readMarker();
		}
		catch (RuntimeException ex) {
			this.refusal = "could not be read when this pod started, so this replica will not bootstrap a group. "
					+ "If this is the first start of the group, restart the pod (" + ex.getMessage() + ")";
			logger.warn("The " + this.name + " cannot be read, so this replica will not bootstrap a new group. "
					+ "If this is the first start of the group, restart this pod once the "
					+ "Kubernetes API is available", ex);
			return false;
		}
		if (marker == null) {
			this.refusal = "does not exist. Create it without data and restart the pods, or name the ConfigMap with vr.kubernetes.bootstrap-marker=<name> (VR_KUBERNETES_BOOTSTRAPMARKER=<name>)";
			logger.warn("The " + this.name + " " + this.refusal
					+ ". Until then, a new group needs vr.bootstrap-date=<today> (VR_BOOTSTRAPDATE=<today>)");
		}
		else if (marker.state() == State.FORMED) {
			this.refusal = "records that a group was formed, but no member has its state. "
					+ "Check that any volumes are mounted, and bring back a member that has the state. "
					+ "To discard the state instead, set the marker's state to NEW and restart all pods";
			logger.info("The " + this.name + " records that group " + marker.groupId()
					+ " was formed, so this replica will not bootstrap a new one");
			return false;
		}
		return true;
	}

	/**
	 * Read the bootstrap ConfigMap, and allow a newly formed group to overwrite the group
	 * ID that it holds now, but not an ID that is written later.
	 */
	void allowReplacement() {
		this.replaceable = this.store.readMarker();
		if (this.replaceable == null) {
			throw new IllegalStateException(
					"There is no " + this.name + ". Create it without data, or remove vr.kubernetes.bootstrap-marker");
		}
	}

	/**
	 * {@inheritDoc} A replica that took part in bootstrapping the group may not accept
	 * traffic until the marker records the bootstrap.
	 */
	@Override
	public boolean admitsTraffic(ReplicaView replica) {
		return (this.settled != null && this.settled.equals(replica.groupId())) || !replica.formedGroup();
	}

	/**
	 * Write the group's ID to the bootstrap ConfigMap once the group can serve. A group
	 * that a forced recovery has created overwrites the ID of the group that it replaced.
	 * @return the reason why the marker cannot be updated, or
	 * {@link ReconcilerAction#NONE}
	 */
	ReconcilerAction advance(@Nullable ReplicaView replica) {
		if (replica == null) {
			return ReconcilerAction.NONE;
		}
		String groupId = replica.groupId();
		if (groupId == null) {
			return withoutGroup(replica);
		}
		if (groupId.equals(this.settled)) {
			return ReconcilerAction.NONE;
		}
		Marker marker = this.store.readMarker();
		if (marker == null) {
			this.settled = groupId;
			return ReconcilerAction.NONE;
		}
		if (marker.state() == State.FORMED && marker.groupId().equals(groupId)) {
			this.settled = groupId;
			return ReconcilerAction.NONE;
		}
		boolean unrelated = marker.state() == State.FORMED && !replica.succeeds(marker.groupId());
		Marker earlier = this.replaceable;
		if (unrelated && (earlier == null || !earlier.groupId().equals(marker.groupId()))) {
			return new ReconcilerAction.Wait("marker-mismatch",
					"The " + this.name + " records that group " + marker.groupId() + " was formed, but this is group "
							+ groupId
							+ ". If the earlier group was discarded on purpose, set the marker's state to NEW");
		}
		// A primary that has joined later may not replace the record of a lost group
		boolean records = replica.isPrimary() || (unrelated && replica.formedGroup());
		return records ? recordBootstrap(marker, groupId, unrelated) : ReconcilerAction.NONE;
	}

	void reconcile(@Nullable ReplicaView replica) {
		try {
			this.status.recordDecision(advance(replica));
		}
		catch (RuntimeException ex) {
			this.status.recordFailure("api-error", "The marker cannot be read or written: " + ex.getMessage());
		}
	}

	boolean wouldReplaceGroup() {
		Marker marker = this.replaceable;
		return marker != null && marker.state() == State.FORMED;
	}

	ControllerReport report() {
		return this.status.report();
	}

	private ReconcilerAction withoutGroup(ReplicaView replica) {
		String reason = this.refusal;
		return (reason != null && replica.hasLostState())
				? new ReconcilerAction.Wait("marker-refuses", "The " + this.name + " " + reason)
				: ReconcilerAction.NONE;
	}

	private ReconcilerAction recordBootstrap(Marker marker, String groupId, boolean stateLost) {
		if (!this.store.writeMarker(new Marker(State.FORMED, groupId, marker.version()))) {
			return new ReconcilerAction.Wait("marker-conflict",
					"The " + this.name + " was modified concurrently; retrying");
		}
		if (stateLost) {
			logger.warn("The state of group " + marker.groupId() + " is lost, because all of its pods have stopped");
		}
		logger.info("The " + this.name + " now records that group " + groupId + " was formed");
		this.settled = groupId;
		return ReconcilerAction.NONE;
	}

}
