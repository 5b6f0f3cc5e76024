package dev.viewstamped.internal.boot.feature;

import java.util.Map;

import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.maintenance.MaintenanceExtension;
import dev.viewstamped.internal.feature.maintenance.ReleaseCheck;
import dev.viewstamped.internal.group.BuiltInFeature;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.spi.actuate.EndpointContributor;
import dev.viewstamped.internal.spi.actuate.MeterContributor;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;

/**
 * Configuration of the background work on maps: expiry, indexes and migrations.
 */
@Configuration(proxyBeanMethods = false)
public final class MapConfiguration {

	@Bean
	@Order(40)
	BuiltInFeature vrMaintenanceExtension() {
		return (group) -> group.isWitness() ? null
				: new MaintenanceExtension(group.service(), group.settings().replica(), group.operations(),
						group.monitor(), group::groupTimeNanos, group.threads());
	}

	@Bean
	@Order(50)
	BuiltInFeature vrReleaseCheckExtension() {
		return (group) -> {
			if (!group.hasFullReplica()) {
				return null;
			}
			return new ReleaseCheck(group.service(), group.operations(), group.monitor(),
					() -> group.node().report().replica(), group.replica()::onStateChecked, group.threads());
		};
	}

	@Bean
	EndpointContributor vrMapEndpointParts(ReplicaGroup group, ObjectProvider<VrOperations> operations) {
		return () -> Map.of("maps", new MapsPart(operations.getObject(), group), "indexes",
				new IndexesPart(operations.getObject(), group.maps()), "migrations",
				new MigrationsPart(operations.getObject(), group.node()));
	}

	@Bean
	MeterContributor vrMapMeters(ReplicaGroup group) {
		return new MapMeters(group);
	}

}
