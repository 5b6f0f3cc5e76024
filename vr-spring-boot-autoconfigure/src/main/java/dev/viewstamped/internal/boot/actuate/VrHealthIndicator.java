package dev.viewstamped.internal.boot.actuate;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.viewstamped.GroupCondition;
import dev.viewstamped.internal.protocol.replica.report.ClockReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.StateQuota.Usage;
import dev.viewstamped.internal.runtime.StorageWarnings;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.spi.platform.BootstrapGuard;
import dev.viewstamped.internal.spi.platform.ReplicaView;
import dev.viewstamped.internal.status.NodeReport;
import dev.viewstamped.internal.status.TimeWarnings;
import dev.viewstamped.internal.status.VoterWarnings;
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

	private final List<Supplier<Map<String, String>>> warnings;

	/**
	 * Create a new health indicator.
	 * @param node the local replica or client
	 * @param guards the guards that must record a new group before it accepts traffic
	 * @param obstacle supplies why the application is not ready although its group is
	 * available
	 * @param warnings supply details about work that is unfinished or stuck. They do not
	 * affect the status, because taking replicas out of service would not help
	 */
	public VrHealthIndicator(VrNode node, List<BootstrapGuard> guards, Supplier<@Nullable String> obstacle,
			List<Supplier<Map<String, String>>> warnings) {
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
			this.warnings.forEach((details) -> builder.withDetails(details.get()));
		}
		else if (replica != null && replica.status() == Status.STOPPED) {
			builder.down();
		}
		else {
			builder.outOfService();
		}
		if (replica != null) {
			describe(builder, replica, report.storage() != null);
			describe(builder, replica.statistics().quota());
			describe(builder, report.clock());
			describe(builder, this.node.storageWarnings());
		}
		else if (report.primary() >= 0) {
			builder.withDetail("primary", report.primary());
		}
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

	/**
	 * Add the details of the state quota. An exhausted quota does not affect the status,
	 * because the replica still serves reads and commands that free space.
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

	/**
	 * Add a warning if the replicated time is wrong. That does not affect the status,
	 * because all replicas share that time and would go out of service together.
	 */
	private static void describe(Health.Builder builder, ClockReport clocks) {
		String warning = Stream.of(TimeWarnings.step(clocks), TimeWarnings.ahead(clocks))
			.filter(Objects::nonNull)
			.collect(Collectors.joining(". "));
		if (!warning.isEmpty()) {
			builder.withDetail("clockWarning", warning);
		}
	}

	private static void describe(Health.Builder builder, ReplicaReport replica, boolean durable) {
		if (NodeDescription.hasMemberId(replica)) {
			builder.withDetail("memberId", replica.memberId());
		}
		builder.withDetail("role", NodeDescription.label(replica.role()))
			.withDetail("status", replica.status().label());
		if (NodeDescription.hasMemberId(replica)) {
			builder.withDetail("view", replica.view()).withDetail("epoch", replica.configuration().epoch());
		}
		if (replica.membership().autopilot() != null) {
			builder.withDetail("voting", replica.configuration().contains(replica.memberId()));
		}
		warn(builder, "membersWarning", VoterWarnings.size(replica, durable));
		warn(builder, "arbiterWarning", VoterWarnings.arbiter(replica));
		warn(builder, "locationWarning", VoterWarnings.location(replica));
		warn(builder, "recoveryWarning", VoterWarnings.recovery(replica));
	}

	private static void describe(Health.Builder builder, StorageWarnings storage) {
		warn(builder, "storageWarning", storage.ephemeral());
		warn(builder, "volumeWarning", storage.smallVolume());
		if (!storage.setAside().isEmpty()) {
			builder.withDetail("setAside", storage.setAside());
		}
	}

	private static void warn(Health.Builder builder, String detail, @Nullable String message) {
		if (message != null) {
			builder.withDetail(detail, message);
		}
	}

}
