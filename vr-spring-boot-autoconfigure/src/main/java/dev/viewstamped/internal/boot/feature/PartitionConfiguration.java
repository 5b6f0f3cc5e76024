package dev.viewstamped.internal.boot.feature;

import java.time.Clock;
import java.util.Map;

import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.spi.actuate.EndpointContributor;
import dev.viewstamped.internal.spi.actuate.MeterContributor;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Configuration of the meters and the endpoint for partitions and several groups.
 */
@Configuration(proxyBeanMethods = false)
public final class PartitionConfiguration {

	@Bean
	EndpointContributor vrPartitionEndpointParts(ReplicaGroup group) {
		return () -> Map.of("groups", new ShardsPart(group, Clock.systemUTC()));
	}

	@Bean
	MeterContributor vrPartitionMeters(ReplicaGroup group) {
		return (meters) -> {
			if (!group.isWitness() && (group.maps().hasPartitioned() || !group.hasReplica())) {
				PartitionMeters.bind(meters, group.partitioning());
			}
		};
	}

}
