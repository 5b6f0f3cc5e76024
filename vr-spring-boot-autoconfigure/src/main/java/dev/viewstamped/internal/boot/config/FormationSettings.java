package dev.viewstamped.internal.boot.config;

import java.nio.file.Path;
import java.time.Clock;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;

import dev.viewstamped.autoconfigure.VrProperties;
import dev.viewstamped.autoconfigure.VrProperties.Mode;
import dev.viewstamped.internal.diagnostics.ConditionText;
import dev.viewstamped.internal.diagnostics.SettingText;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.Bootstrap;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.spi.platform.BootstrapGuard;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * Decides what a replica must be told before it forms or joins a group. In development,
 * it needs nothing. A directory that holds a group resumes it regardless.
 *
 * @param guards may give or withhold the permission to form a group
 * @param clock gives the date that a message suggests
 */
public record FormationSettings(VrProperties properties, Launch launch, List<BootstrapGuard> guards, Clock clock) {

	/**
	 * Refuse a replica that would keep its data to itself, or lose it at a restart, only
	 * because a setting is missing.
	 * @param hasPeers whether a property or a bean names the members
	 */
	void check(boolean hasPeers) {
		boolean single = this.properties.mode() == Mode.SINGLE;
		if (single && hasPeers) {
			throw StartupException.ofProperty("vr.mode", "single", "this application also names its peers",
					"Remove either 'vr.mode', or 'vr.discovery.dns', 'vr.members', 'vr.join' and any bean that replaces them.");
		}
		if (!this.launch.isDeployed()) {
			return;
		}
		StorageChoice storage = StorageChoice.of(this.properties.storage());
		boolean namesStorage = this.properties.storage().mode() != null || storage.explicit();
		boolean embedded = this.properties.embedded().replicas() == 1 && this.launch != Launch.CLOUD_PLATFORM;
		if (!hasPeers && !single && !embedded && !storage.holdsGroup()) {
			String next = storage.durable() ? ConditionText.CHECK_MOUNT : "An empty value counts as unset";
			throw new StartupException(
					"This application does not say how its replica finds the others, so each instance would have its own data. "
							+ this.launch.describe(),
					"To run several instances, set %s, or %s. To run only one, set %s. %s.".formatted(
							SettingText.of("vr.discovery.dns", "<a name that resolves to all instances>"),
							SettingText.of("vr.members", "<host:port of each>"), SettingText.of("vr.mode", "single"),
							namesStorage ? next : StorageChoice.REMEDY));
		}
		if (!namesStorage) {
			throw StorageChoice.notNamed();
		}
	}

	/**
	 * Return why the replica must not store a group in its empty directory, if it must
	 * not.
	 */
	@Nullable String missingVolume() {
		StorageChoice storage = StorageChoice.of(this.properties.storage());
		boolean matters = this.launch.isDeployed() && this.properties.bootstrap() != VrProperties.Bootstrap.AUTO;
		return (matters && storage.durable() && !storage.holdsGroup()) ? storage.whyEphemeral() : null;
	}

	Bootstrap bootstrap() {
		return switch (this.properties.bootstrap()) {
			case AUTO -> Bootstrap.AUTO;
			case NEVER -> Bootstrap.NEVER;
			case FIRST_ROLLOUT -> throw StartupException.ofProperty("vr.bootstrap", "first-rollout",
					"if it is left over, a later rollout can replace the data with an empty group",
					"Remove it. Only for the rollout that adds this library, set %s."
						.formatted(SettingText.of("vr.bootstrap-date", LocalDate.now(this.clock))));
			case null -> isPermittedByDefault() ? Bootstrap.AUTO : Bootstrap.ON_DATE;
		};
	}

	private boolean isPermittedByDefault() {
		Path backup = this.properties.restore().from();
		boolean startsEmptyInMemory = !StorageChoice.of(this.properties.storage()).durable()
				&& (backup == null || backup.toString().isBlank());
		boolean permitted = startsEmptyInMemory || !this.launch.isDeployed() || this.properties.mode() == Mode.WITNESS;
		for (BootstrapGuard guard : this.guards) {
			permitted = guard.permitsBootstrap(permitted);
		}
		return permitted;
	}

	@Nullable LocalDate bootstrapDate() {
		String date = this.properties.bootstrapDate();
		try {
			return StringUtils.hasText(date) ? LocalDate.parse(date.strip()) : null;
		}
		catch (DateTimeParseException _) {
			throw StartupException.ofProperty("vr.bootstrap-date", date, "the value is not a date",
					"Use year, month and day, as in %s."
						.formatted(SettingText.of("vr.bootstrap-date", LocalDate.now(this.clock))));
		}
	}

}
