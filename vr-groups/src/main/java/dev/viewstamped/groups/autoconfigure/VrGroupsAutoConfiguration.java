package dev.viewstamped.groups.autoconfigure;

import java.time.Clock;
import java.util.Map;

import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import dev.viewstamped.internal.feature.backup.BackupExtension;
import dev.viewstamped.internal.group.BuiltInFeature;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.group.SeveralGroups;
import dev.viewstamped.internal.partitioning.Partitioning;
import dev.viewstamped.internal.partitioning.actuate.PartitionMeters;
import dev.viewstamped.internal.partitioning.actuate.ShardsPart;
import dev.viewstamped.internal.partitioning.backup.Cuts;
import dev.viewstamped.internal.spi.actuate.EndpointContributor;
import dev.viewstamped.internal.spi.actuate.MeterContributor;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;

/**
 * Experimental. {@link EnableAutoConfiguration Auto-configuration} for partitioned maps
 * and several groups, which stays idle unless the application uses them.
 */
@AutoConfiguration(after = VrAutoConfiguration.class)
@ConditionalOnBean(ReplicaGroup.class)
public final class VrGroupsAutoConfiguration {

	@Bean
	SeveralGroups.Factory vrSeveralGroups() {
		return Partitioning::new;
	}

	/** Follows the feature that takes the backups of one group. */
	@Bean
	@Order(111)
	BuiltInFeature vrBackupsOfAllGroups() {
		return (group) -> {
			group.extension(BackupExtension.class)
				.map(BackupExtension::backups)
				.ifPresent((backups) -> backups.setAllGroups(
						new Cuts(backups, Partitioning.of(group), group.settings(), group.time(), group.threads())));
			return null;
		};
	}

	@Bean
	EndpointContributor vrPartitionEndpointParts(ReplicaGroup group) {
		return () -> Map.of("groups", new ShardsPart(group, Clock.systemUTC()));
	}

	@Bean
	MeterContributor vrPartitionMeters(ReplicaGroup group) {
		return (meters) -> {
			if (!group.isWitness() && (group.maps().hasPartitioned() || !group.hasReplica())) {
				PartitionMeters.bind(meters, Partitioning.of(group));
			}
		};
	}

}
