package dev.viewstamped.internal.boot.feature;

import java.util.Map;

import dev.viewstamped.autoconfigure.VrProperties;
import dev.viewstamped.internal.boot.actuate.BackupsPart;
import dev.viewstamped.internal.feature.backup.BackupExtension;
import dev.viewstamped.internal.feature.backup.BackupSettings;
import dev.viewstamped.internal.feature.backup.Backups;
import dev.viewstamped.internal.group.BuiltInFeature;
import dev.viewstamped.internal.group.GroupSettings;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.spi.actuate.EndpointContributor;
import dev.viewstamped.internal.spi.actuate.MeterContributor;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;

/**
 * Configuration of backups, which every replica with state can take.
 */
@Configuration(proxyBeanMethods = false)
public final class BackupConfiguration {

	@Bean
	@Order(110)
	BuiltInFeature vrBackupExtension(VrProperties properties) {
		return (group) -> {
			GroupSettings.LocalReplica replica = group.settings().replica();
			if (replica == null || !replica.options().kind().keepsState()) {
				return null;
			}
			VrProperties.Backup backup = properties.backup();
			Backups backups = new Backups(group.settings(), group.replica(), group.service().changes(), group.time());
			return new BackupExtension(new BackupSettings(backup.directory(), backup.interval(), backup.retain()),
					group.settings(), backups, group.monitor(), group.time(), group.threads());
		};
	}

	@Bean
	EndpointContributor vrBackupEndpointParts(ReplicaGroup group) {
		return () -> {
			BackupsPart backups = new BackupsPart(group.node(), group.extension(BackupExtension.class).orElse(null));
			return Map.of("backups", backups, "backup", backups.downloadAction());
		};
	}

	@Bean
	MeterContributor vrBackupMeters(ReplicaGroup group) {
		return (meters) -> group.extension(BackupExtension.class)
			.ifPresent((backups) -> BackupMeters.bind(meters, backups));
	}

}
