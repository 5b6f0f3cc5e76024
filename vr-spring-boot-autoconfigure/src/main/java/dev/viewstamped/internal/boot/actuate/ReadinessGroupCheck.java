package dev.viewstamped.internal.boot.actuate;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroup;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthContributors;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.http.HttpStatus;

/**
 * Evaluates the health group {@code readiness} as its probe would, but without the
 * components that wait for the replica group.
 *
 * @param groups the health groups
 * @param contributors all health contributors
 */
public record ReadinessGroupCheck(HealthEndpointGroups groups,
		HealthContributors contributors) implements ReadinessCheck {

	private static final Set<String> LEFT_OUT = Set.of("vr", "readinessState");

	@Override
	public boolean passes() {
		HealthEndpointGroup group = this.groups.get("readiness");
		if (group == null) {
			return true;
		}
		Set<Status> statuses = statuses(group, "", this.contributors).collect(Collectors.toSet());
		return statuses.isEmpty() || group.getHttpCodeStatusMapper()
			.getStatusCode(group.getStatusAggregator().getAggregateStatus(statuses)) < HttpStatus.BAD_REQUEST.value();
	}

	private static Stream<Status> statuses(HealthEndpointGroup group, String path, HealthContributors parent) {
		return parent.stream().flatMap((entry) -> {
			String name = path + entry.name();
			if (entry.contributor() instanceof HealthContributors children) {
				return statuses(group, name + "/", children);
			}
			Health health = (group.isMember(name) && !LEFT_OUT.contains(name))
					? ((HealthIndicator) entry.contributor()).health(false) : null;
			return Stream.ofNullable(health).map(Health::getStatus);
		});
	}

}
