package dev.viewstamped.internal.boot.config;

import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

import dev.viewstamped.autoconfigure.VrProperties;
import dev.viewstamped.autoconfigure.VrProperties.Mode;
import dev.viewstamped.autoconfigure.VrProperties.StorageMode;
import dev.viewstamped.autoconfigure.VrProperties.Timing;
import dev.viewstamped.autoconfigure.VrProperties.Transport;
import dev.viewstamped.autoconfigure.VrProperties.Upgrade;
import dev.viewstamped.internal.boot.address.MemberEntry;
import dev.viewstamped.internal.group.LinkSettings;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Placement;
import dev.viewstamped.internal.protocol.replica.options.CheckpointOptions;
import dev.viewstamped.internal.protocol.replica.options.UpgradeOptions;
import dev.viewstamped.internal.spi.StartupException;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.ssl.SslBundles;
import org.springframework.util.StringUtils;
import org.springframework.util.unit.DataSize;

/**
 * Validates {@link VrProperties} at startup, rejecting invalid or conflicting values.
 */
public final class VrPropertiesCheck {

	private static final Duration MIN_DURATION = Duration.ofMillis(1);

	private static final Duration MIN_LEASE = Duration.ofMillis(500);

	private static final Duration MAX_DURATION = Duration.ofDays(1);

	private static final Duration MAX_SOAK = Duration.ofDays(365);

	private static final Duration MAX_RETENTION = Duration.ofDays(3650);

	private static final DataSize MAX_COMMAND_SIZE = DataSize.ofMegabytes(64);

	/** The lowest command size limit that fits the commands sent between groups. */
	private static final DataSize MIN_COMMAND_SIZE_OF_GROUPS = DataSize.ofMegabytes(1);

	private static final DataSize MAX_LOG_SIZE = DataSize.ofTerabytes(1);

	private static final DataSize MIN_STATE_SIZE = DataSize.ofKilobytes(1);

	private static final DataSize MAX_STATE_SIZE = DataSize.ofTerabytes(1024);

	private static final Duration MIN_BACKUP_INTERVAL = Duration.ofMillis(100);

	private static final int MAX_RETAINED_BACKUPS = 1000;

	private static final int MIN_SECRET_LENGTH = 16;

	private static final int MAX_WINDOW = 1 << 20;

	private static final int MAX_SESSIONS = 1 << 20;

	private static final Pattern PATH = Pattern.compile("(/[A-Za-z0-9._~-]+)+");

	/** Matches an unresolved placeholder, which Spring Boot binds as literal text. */
	private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{[\\w.-]+}");

	private static final String DURATION_ACTION = "Use a positive duration such as '100ms' or '5s'.";

	private static final String NUMBER_ACTION = "Use a number in this range, or remove the property to use its default.";

	private final VrProperties properties;

	public VrPropertiesCheck(VrProperties properties) {
		this.properties = properties;
	}

	public void check(@Nullable SslBundles sslBundles) {
		checkMode();
		if (!this.properties.join().isEmpty()) {
			checkJoin(String.join(",", this.properties.join()));
		}
		checkRange("vr.drain.timeout", this.properties.drain().timeout(), Duration.ZERO, MAX_DURATION,
				"Use a duration such as '20s' that is shorter than the termination grace period of the process, "
						+ "or '0s' to stop immediately.");
		checkTiming(this.properties.timing());
		checkErasure();
		checkRange("vr.pipeline.max-requests", this.properties.pipeline().maxRequests(), 1, Integer.MAX_VALUE,
				NUMBER_ACTION);
		checkRange("vr.pipeline.max-batch", this.properties.pipeline().maxBatch(), 1, Integer.MAX_VALUE, NUMBER_ACTION);
		checkRange("vr.client.window", this.properties.client().window(), 1, MAX_WINDOW, NUMBER_ACTION);
		checkRange("vr.client.max-sessions", this.properties.client().maxSessions(), 1, MAX_SESSIONS, NUMBER_ACTION);
		checkRange("vr.checkpoint.interval", this.properties.checkpoint().interval(), 1, Integer.MAX_VALUE,
				NUMBER_ACTION);
		checkRange("vr.log.max-entries", this.properties.log().maxEntries(), 0, Integer.MAX_VALUE,
				"Use 0 to retain only the entries that the checkpoints need, or remove the "
						+ "property to use its default.");
		checkRange("vr.log.max-size", this.properties.log().maxSize(), DataSize.ofBytes(0), MAX_LOG_SIZE,
				"Use a size that fits in memory, such as '32MB', or '0B' to retain only the entries that the "
						+ "checkpoints need.");
		checkRange("vr.limits.command-size", this.properties.limits().commandSize(), DataSize.ofBytes(1),
				MAX_COMMAND_SIZE,
				"Use at most '64MB', because a command must fit into one message. Store larger values elsewhere.");
		checkRange("vr.limits.command-time", this.properties.limits().commandTime(), MIN_DURATION, MAX_DURATION,
				DURATION_ACTION);
		checkStateQuota(this.properties.limits());
		checkRange("vr.limits.parked", this.properties.limits().parked(), 1, 100_000,
				"Use a number that operators can work through, such as 1000.");
		checkRange("vr.embedded.replicas", this.properties.embedded().replicas(), 0, Integer.MAX_VALUE,
				"Use 0 for no embedded replicas, or an odd number such as 3.");
		checkGroups(this.properties.groups());
		checkDiscovery(this.properties.discovery());
		if (this.properties.group() != null && this.properties.group().isBlank()) {
			throw StartupException.ofProperty("vr.group", this.properties.group(), "the name is empty",
					"Give the group a name, or remove the property to use the application name.");
		}
		checkRange("vr.application.level", this.properties.application().level(), 0, Integer.MAX_VALUE,
				"Remove the property unless the application uses application levels.");
		checkRange("vr.locks.lease", this.properties.locks().lease(), MIN_LEASE, MAX_DURATION,
				"Use a duration such as '10s'. An application loses its locks when it has been down or "
						+ "disconnected for this long.");
		checkIdempotency(this.properties.idempotency());
		checkBackup(this.properties.backup());
		checkSoak(this.properties.upgrade());
		checkTransport(this.properties.transport(), sslBundles);
	}

	private void checkDiscovery(VrProperties.Discovery discovery) {
		boolean single = discovery.voters() == 1 && StorageChoice.of(this.properties.storage()).durable();
		if (!single && !List.of(3, 5, 7).contains(discovery.voters())) {
			throw StartupException.ofProperty("vr.discovery.voters", discovery.voters(),
					"the number of instances that vote must be 3, 5 or 7, or 1 in durable mode",
					"Use one of these. To start with fewer instances, set 'vr.discovery.min-instances'.");
		}
		if (discovery.minInstances() != null) {
			checkRange("vr.discovery.min-instances", discovery.minInstances(), 1,
					discovery.voters() + Membership.MAX_STANDBYS,
					"Use at most the number of instances that you start, or remove the property.");
		}
		String location = Objects.requireNonNullElse(discovery.location(), "").strip();
		String fix = "Name the failure domains from the widest to the narrowest, for example 'zone-a/node-1'.";
		if (location.contains("$(")) {
			throw StartupException.ofProperty("vr.discovery.location", location,
					"it has a variable that was not replaced", fix);
		}
		if (location.getBytes(StandardCharsets.UTF_8).length > Placement.MAX_LOCATION_BYTES
				|| location.split("/").length > Placement.MAX_DEPTH) {
			throw StartupException.ofProperty("vr.discovery.location", location, "it has more than %s parts or %s bytes"
				.formatted(Placement.MAX_DEPTH, Placement.MAX_LOCATION_BYTES), fix);
		}
		checkRange("vr.discovery.replace-after", discovery.replaceAfter(), MIN_DURATION, MAX_DURATION, DURATION_ACTION);
	}

	private void checkGroups(VrProperties.Groups groups) {
		checkEmbeddedGroups(this.properties.embedded().groups());
		checkRange("vr.groups.number", groups.number(), 0, LinkSettings.MAX_GROUPS - 1,
				"Number the groups consecutively. The first group is 0, and needs no setting.");
		String first = String.join(",", groups.first());
		if (this.properties.mode() == Mode.CLIENT && (groups.number() > 0 || !first.isEmpty())) {
			String property = (groups.number() > 0) ? "vr.groups.number" : "vr.groups.first";
			throw StartupException.ofProperty(property, (groups.number() > 0) ? groups.number() : first,
					"with 'vr.mode=client', this application belongs to no group",
					"Remove 'vr.groups.*', and list members of group 0 in 'vr.members'. "
							+ "A client finds the other groups by itself.");
		}
		if (groups.number() == 0 && !first.isEmpty()) {
			throw StartupException.ofProperty("vr.groups.first", first,
					"'vr.groups.number' is 0, so this replica would belong to group 0 itself",
					"Set 'vr.groups.number' to the number of this group, or remove 'vr.groups.first' in group 0.");
		}
		DataSize commandSize = this.properties.limits().commandSize();
		if (groups.number() > 0 && commandSize.compareTo(MIN_COMMAND_SIZE_OF_GROUPS) < 0) {
			throw StartupException.ofProperty("vr.limits.command-size", commandSize,
					"the commands with which several groups commit transactions and move entries do not fit",
					"Use at least '1MB' in all groups, or remove the property to use its default.");
		}
	}

	/**
	 * Check the value of {@code vr.embedded.groups}, which is needed before the
	 * properties are bound.
	 */
	public static void checkEmbeddedGroups(int groups) {
		checkRange("vr.embedded.groups", groups, 1, LinkSettings.MAX_GROUPS, NUMBER_ACTION);
	}

	private static void checkStateQuota(VrProperties.Limits limits) {
		if (limits.stateSize() != null) {
			checkRange("vr.limits.state-size", limits.stateSize(), MIN_STATE_SIZE, MAX_STATE_SIZE,
					"Use a size such as '256MB', or remove the property to derive the quota from the heap.");
		}
		String action = "Use a percentage of the state quota, such as 25.";
		checkRange("vr.limits.state-shares.sessions", limits.stateShares().sessions(), 1, 100, action);
		checkRange("vr.limits.state-shares.outbox", limits.stateShares().outbox(), 1, 100, action);
		checkRange("vr.limits.state-shares.timers", limits.stateShares().timers(), 1, 100, action);
		checkRange("vr.limits.state-shares.caches", limits.stateShares().caches(), 1, 100, action);
	}

	private static void checkIdempotency(VrProperties.Idempotency idempotency) {
		checkRange("vr.idempotency.retention", idempotency.retention(), MIN_DURATION, MAX_RETENTION,
				"Use a duration such as '24h' that is longer than any client keeps retrying.");
		if (idempotency.maxSize() != null) {
			checkRange("vr.idempotency.max-size", idempotency.maxSize(), DataSize.ofBytes(1), MAX_STATE_SIZE,
					"Use a size such as '64MB', or remove the property to derive the limit from the state quota.");
		}
	}

	private void checkBackup(VrProperties.Backup backup) {
		checkRange("vr.backup.interval", backup.interval(), MIN_BACKUP_INTERVAL, MAX_RETENTION,
				"Use a duration such as '1h'.");
		checkRange("vr.backup.retain", backup.retain(), 1, MAX_RETAINED_BACKUPS, NUMBER_ACTION);
		String directory = backup.directory();
		if (!StringUtils.hasText(directory)) {
			return;
		}
		if (this.properties.mode() == Mode.CLIENT) {
			throw StartupException.ofProperty("vr.backup.directory", directory,
					"with 'vr.mode=client', this application has no state to back up",
					"Remove 'vr.backup.directory'. Backups are configured on the members of the group.");
		}
		Path path;
		try {
			path = Path.of(directory).toAbsolutePath().normalize();
		}
		catch (InvalidPathException ex) {
			throw StartupException.ofProperty("vr.backup.directory", directory, "it is not a path: " + ex.getReason(),
					"Use the path of a directory.");
		}
		StorageChoice storage = StorageChoice.of(this.properties.storage());
		if (storage.durable() && path.startsWith(storage.directory().toAbsolutePath().normalize())) {
			throw StartupException.ofProperty("vr.backup.directory", directory,
					"it is within 'vr.storage.directory', so the backups would be lost with the state",
					"Use another directory, preferably on another disk.");
		}
	}

	private static void checkSoak(Upgrade upgrade) {
		String action = "Use a duration such as '10m', '0s' to upgrade immediately, or 'never' to let an operator "
				+ "trigger the upgrade.";
		long nanos;
		try {
			nanos = NodeSettings.soakNanos(upgrade);
		}
		catch (IllegalArgumentException | ArithmeticException _) {
			throw StartupException.ofProperty("vr.upgrade.soak", upgrade.soak(), "the value is not a duration", action);
		}
		if (nanos != UpgradeOptions.NEVER) {
			checkRange("vr.upgrade.soak", Duration.ofNanos(nanos), Duration.ZERO, MAX_SOAK, action);
		}
	}

	private void checkMode() {

		if (this.properties.storage().mode() == StorageMode.DURABLE && this.properties.mode() == Mode.CLIENT) {
			throw StartupException.ofProperty("vr.storage.mode", "durable",
					"with 'vr.mode=client', this application has no replica and stores no state",
					"Remove 'vr.storage.mode'. Storage is configured on the members of the group.");
		}
	}

	/**
	 * Validate {@code vr.join}. A joining replica is not an initial member, and the group
	 * assigns its member ID.
	 */
	private void checkJoin(String join) {
		if (this.properties.mode() == Mode.CLIENT) {
			throw StartupException.ofProperty("vr.join", join,
					"with 'vr.mode=client', this application has no replica that could join a group",
					"Use 'vr.members' instead of 'vr.join'. A client can find the group "
							+ "through any of its members.");
		}
		if (!this.properties.members().isEmpty()) {
			throw StartupException.ofProperty("vr.join", join,
					"'vr.members' is also set (" + String.join(",", this.properties.members())
							+ "), but a joining replica cannot be a member of the initial configuration",
					"Remove 'vr.members' to join a running group, or remove 'vr.join' if this replica is one of "
							+ "the initial members.");
		}
		if (this.properties.memberId() != null) {
			throw StartupException.ofProperty("vr.join", join,
					"'vr.member-id' is also set (" + this.properties.memberId()
							+ "), but the group assigns the ID of a joining replica",
					"Remove 'vr.member-id'. For an embedded group, remove 'vr.join' instead, because embedded "
							+ "replicas have fixed IDs and cannot join another group.");
		}
		MemberEntry.parseAll("vr.join", this.properties.join(), false);
		if (this.properties.address() != null) {
			MemberEntry.parse("vr.address", this.properties.address(), false);
		}
	}

	private void checkTiming(Timing timing) {
		checkRange("vr.timing.heartbeat-interval", timing.heartbeatInterval(), MIN_DURATION, MAX_DURATION,
				DURATION_ACTION);
		checkRange("vr.timing.view-change-timeout", timing.viewChangeTimeout(), MIN_DURATION, MAX_DURATION,
				DURATION_ACTION);
		checkRange("vr.timing.request-timeout", timing.requestTimeout(), MIN_DURATION, MAX_DURATION, DURATION_ACTION);
		if (timing.heartbeatInterval().compareTo(timing.viewChangeTimeout()) >= 0) {
			throw StartupException.ofProperty("vr.timing.heartbeat-interval", format(timing.heartbeatInterval()),
					"the interval is not shorter than 'vr.timing.view-change-timeout' ("
							+ format(timing.viewChangeTimeout()) + "), so backups would suspect a healthy primary",
					"Make the heartbeat interval several times shorter than the view-change timeout.");
		}
	}

	/**
	 * The group keeps a reply for one purge period, which must outlast the retries of its
	 * call. The default is always allowed.
	 */
	private void checkErasure() {
		Duration least = this.properties.timing().requestTimeout().multipliedBy(CheckpointOptions.PURGES_TO_ERASE);
		checkRange("vr.storage.erase-within", this.properties.storage().eraseWithin(),
				Collections.min(List.of(least, MAX_DURATION)), MAX_RETENTION,
				"Use a duration such as '1d' that is at least four times 'vr.timing.request-timeout'.");
	}

	private static <T extends Comparable<T>> void checkRange(String property, T value, T min, T max, String action) {
		if (value.compareTo(min) < 0 || value.compareTo(max) > 0) {
			throw StartupException.ofProperty(property, format(value),
					"the value is not between " + format(min) + " and " + format(max), action);
		}
	}

	private static String format(Object value) {
		if (!(value instanceof Duration duration)) {
			return value.toString();
		}
		return (duration.toMillisPart() == 0) ? duration.toSeconds() + "s" : duration.toMillis() + "ms";
	}

	private static void checkSecret(String property, @Nullable String secret, String where, String unless) {
		if (secret != null && secret.isBlank()) {
			throw StartupException.ofProperty(property, "", "the secret is empty",
					"Set the same secret on " + where + ", or remove the property " + unless + ".");
		}
		if (secret != null && PLACEHOLDER.matcher(secret).matches()) {
			throw StartupException.ofProperty(property, secret, "the placeholder was not resolved",
					"Set the environment variable or property that it names.");
		}
		if (secret != null && secret.strip().codePoints().count() < MIN_SECRET_LENGTH) {
			throw StartupException.ofProperty(property, "******",
					"the secret has fewer than " + MIN_SECRET_LENGTH + " characters, so it can be guessed",
					"Generate a secret with 'openssl rand -hex 32', and set it on " + where + ".");
		}
	}

	/**
	 * Validate the additional secret that is accepted during a rotation. An empty value
	 * counts as unset, so that a deployment can keep the property between rotations.
	 */
	private static void checkAcceptedSecret(String prefix, @Nullable String accepted, boolean hasSecret) {
		if (!StringUtils.hasText(accepted)) {
			return;
		}
		checkSecret(prefix + ".accepted-secret", accepted, "all members", "after the rotation");
		if (!hasSecret) {
			throw StartupException.ofProperty(prefix + ".accepted-secret", "******",
					"'" + prefix + ".secret' is not set, and a group cannot get its first secret while it runs",
					"Remove the property. Stop all members, and start them with '" + prefix + ".secret'.");
		}
	}

	private void checkTransport(Transport transport, @Nullable SslBundles sslBundles) {
		if (!PATH.matcher(transport.path()).matches()) {
			throw StartupException.ofProperty("vr.transport.path", transport.path(),
					"the path must start with a slash and must not end with one", "Use a path such as '/vr'.");
		}
		checkSecret("vr.transport.secret", transport.secret(), "all members", "if this replica has no peers");
		checkSecret("vr.client.secret", this.properties.client().secret(), "all members and clients",
				"to use 'vr.transport.secret' for both");
		checkAcceptedSecret("vr.transport", transport.acceptedSecret(), transport.secret() != null);
		checkAcceptedSecret("vr.client", this.properties.client().acceptedSecret(),
				transport.secret() != null || this.properties.client().secret() != null);
		String bundle = transport.sslBundle();
		if (bundle != null) {
			List<String> known = (sslBundles != null) ? sslBundles.getBundleNames() : List.of();
			if (!known.contains(bundle)) {
				throw StartupException.ofProperty("vr.transport.ssl-bundle", bundle,
						"there is no SSL bundle with that name; the available bundles are " + known,
						"Define the bundle under 'spring.ssl.bundle', or use the name of an existing bundle.");
			}
		}
	}

}
