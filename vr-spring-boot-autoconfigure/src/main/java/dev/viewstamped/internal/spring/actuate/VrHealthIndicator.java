package dev.viewstamped.internal.spring.actuate;

import java.util.List;

import dev.viewstamped.GroupCondition;
import dev.viewstamped.internal.io.runtime.BootstrapGuard;
import dev.viewstamped.internal.io.runtime.NodeReport;
import dev.viewstamped.internal.io.runtime.VrNode;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.port.Status;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.StateQuota.Usage;

import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * {@link HealthIndicator} that is up while this application can serve: its replica is
 * normal, in contact with a quorum, and can send commands to the primary, or, if it is
 * only a client, a primary is known. A new group is not up before it is remembered. A
 * fault that stopped the replica is down; anything else passes, and is out of service.
 */
public class VrHealthIndicator extends AbstractHealthIndicator {

	private final VrNode node;

	private final List<BootstrapGuard> guards;

	/**
	 * Create a health indicator.
	 * @param node what runs in this application
	 * @param guards those who have to know of a new group before it takes traffic
	 */
	public VrHealthIndicator(VrNode node, List<BootstrapGuard> guards) {
		super("Replica health check failed");
		this.node = node;
		this.guards = List.copyOf(guards);
	}

	@Override
	protected void doHealthCheck(Health.Builder builder) {
		NodeReport report = this.node.report();
		ReplicaReport replica = report.replica();
		boolean admitted = replica == null || this.guards.stream().allMatch((guard) -> guard.admitsTraffic(replica));
		if (report.isAvailable() && admitted) {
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
			describe(builder, replica.figures().quota());
		}
		else if (report.primary() >= 0) {
			builder.withDetail("primary", report.primary());
		}
		if (!admitted) {
			builder.withDetail("reason", "The formation of this group has not been recorded yet");
		}
		GroupCondition condition = report.condition();
		if (condition != null) {
			builder.withDetail("condition", condition.code().label()).withDetail("message", condition.message());
		}
	}

	/**
	 * A full state does not change the status: the replica still serves reads, and the
	 * commands that free space.
	 */
	private static void describe(Health.Builder builder, StateQuota quota) {
		if (!quota.isEnforced()) {
			return;
		}
		builder.withDetail("stateSizeBytes", quota.used().totalBytes())
			.withDetail("stateQuotaBytes", quota.quotaBytes());
		List<String> warnings = quota.usages()
			.stream()
			.filter((usage) -> usage.percent() >= Usage.WARNING_PERCENT)
			.map(Usage::describe)
			.toList();
		if (!warnings.isEmpty()) {
			builder.withDetail("quotaWarning", String.join(". ", warnings));
		}
	}

	private static void describe(Health.Builder builder, ReplicaReport replica) {
		if (NodeDescription.hasPlace(replica)) {
			builder.withDetail("memberId", replica.memberId());
		}
		builder.withDetail("role", NodeDescription.label(replica.role()))
			.withDetail("status", replica.status().label());
		if (NodeDescription.hasPlace(replica)) {
			builder.withDetail("view", replica.view()).withDetail("epoch", replica.configuration().epoch());
		}
	}

}
