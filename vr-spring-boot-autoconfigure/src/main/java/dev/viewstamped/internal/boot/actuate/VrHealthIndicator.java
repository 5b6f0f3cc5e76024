package dev.viewstamped.internal.boot.actuate;

import java.util.List;
import java.util.function.Supplier;

import dev.viewstamped.GroupCondition;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.spi.platform.BootstrapGuard;
import dev.viewstamped.internal.spi.platform.ReplicaView;
import dev.viewstamped.internal.status.NodeReport;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * {@link HealthIndicator} that reports {@code UP} while this application can serve
 * requests. A client must know the primary. A replica must be in normal status, in
 * contact with a quorum, and able to send commands to the primary. In addition, any
 * {@link BootstrapGuard} must have recorded the group, the group initializers must have
 * succeeded, and the required data migrations must be complete.
 * <p>
 * The status is {@code DOWN} if a fault stopped the replica. Any other problem is
 * considered transient and reported as {@code OUT_OF_SERVICE}.
 */
public class VrHealthIndicator extends AbstractHealthIndicator {

	private final VrNode node;

	private final List<BootstrapGuard> guards;

	private final Supplier<@Nullable String> obstacle;

	private final Warnings warnings;

	/**
	 * Create a new health indicator.
	 * @param node the local replica or client
	 * @param guards the guards that must record a new group before it accepts traffic
	 * @param obstacle supplies why the application is not ready although its group is
	 * available
	 * @param warnings further details, which do not affect the status
	 */
	public VrHealthIndicator(VrNode node, List<BootstrapGuard> guards, Supplier<@Nullable String> obstacle,
			Warnings warnings) {
		super("Replica health check failed");
		this.node = node;
		this.obstacle = obstacle;
		this.warnings = warnings;
		this.guards = List.copyOf(guards);
	}

	@Override
	protected void doHealthCheck(Health.Builder builder) {
		NodeReport report = this.node.report();
		ReplicaReport replica = report.replica();
		ReplicaView view = report.replicaView();
		boolean admitted = view == null || this.guards.stream().allMatch((guard) -> guard.admitsTraffic(view));
		String reason = report.isAvailable() ? this.obstacle.get() : null;
		if (report.isAvailable() && admitted && reason == null) {
			builder.up();
		}
		else if (replica != null && replica.status() == Status.STOPPED) {
			builder.down();
		}
		else {
			builder.outOfService();
		}
		if (replica != null) {
			describe(builder, replica);
			describe(builder, replica.statistics().quota());
			if (!this.node.storageWarnings().setAside().isEmpty()) {
				builder.withDetail("setAside", this.node.storageWarnings().setAside());
			}
		}
		else if (report.primary() >= 0) {
			builder.withDetail("primary", report.primary());
		}
		builder.withDetails(this.warnings.details());
		if (!admitted) {
			builder.withDetail("reason", "The formation of this group has not been recorded yet");
		}
		else if (reason != null) {
			builder.withDetail("reason", reason);
		}
		GroupCondition condition = report.condition();
		if (condition != null) {
			builder.withDetail("condition", condition.code().label()).withDetail("message", condition.message());
		}
	}

	private static void describe(Health.Builder builder, StateQuota quota) {
		if (quota.isEnforced()) {
			builder.withDetail("stateSizeBytes", quota.used().totalBytes())
				.withDetail("stateQuotaBytes", quota.quotaBytes());
		}
	}

	private static void describe(Health.Builder builder, ReplicaReport replica) {
		if (NodeDescription.hasMemberId(replica)) {
			builder.withDetail("memberId", replica.memberId());
		}
		builder.withDetail("role", NodeDescription.label(replica.role()))
			.withDetail("status", replica.status().label());
		if (NodeDescription.hasMemberId(replica)) {
			builder.withDetail("view", replica.view())
				.withDetail("epoch", replica.configuration().epoch())
				.withDetail("members", replica.configuration().size())
				.withDetail("reachableMembers", replica.quorum().reachable())
				.withDetail("toleratedFailures", replica.quorum().toleratedFailures());
		}
		if (replica.membership().autopilot() != null) {
			builder.withDetail("voting", replica.configuration().contains(replica.memberId()));
		}
	}

}
