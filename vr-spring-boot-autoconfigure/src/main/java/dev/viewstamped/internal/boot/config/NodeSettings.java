package dev.viewstamped.internal.boot.config;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;

import javax.net.ssl.SSLEngine;

import dev.viewstamped.autoconfigure.VrConnectionDetails;
import dev.viewstamped.autoconfigure.VrProperties;
import dev.viewstamped.autoconfigure.VrProperties.Mode;
import dev.viewstamped.autoconfigure.VrProperties.Witness.Keep;
import dev.viewstamped.internal.boot.address.MemberEntry;
import dev.viewstamped.internal.diagnostics.PolicyConflict;
import dev.viewstamped.internal.diagnostics.SettingText;
import dev.viewstamped.internal.feature.backup.RestoreFile;
import dev.viewstamped.internal.feature.backup.RestoreSource;
import dev.viewstamped.internal.feature.layout.StandardLayout;
import dev.viewstamped.internal.group.LinkSettings;
import dev.viewstamped.internal.protocol.client.ClientOptions;
import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.options.Advice;
import dev.viewstamped.internal.protocol.replica.options.AutopilotOptions;
import dev.viewstamped.internal.protocol.replica.options.CheckpointOptions;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.Peers;
import dev.viewstamped.internal.protocol.replica.options.ReplicaLimits;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaTiming;
import dev.viewstamped.internal.protocol.replica.options.ShellCommands;
import dev.viewstamped.internal.protocol.replica.options.UpgradeOptions;
import dev.viewstamped.internal.protocol.replica.port.BackupSource;
import dev.viewstamped.internal.runtime.HeapBudget;
import dev.viewstamped.internal.runtime.HeapShortage;
import dev.viewstamped.internal.runtime.JoinSettings;
import dev.viewstamped.internal.runtime.OverflowSpace;
import dev.viewstamped.internal.runtime.StorageSettings;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.storage.DurableOptions;
import dev.viewstamped.internal.storage.FileDirectory;
import dev.viewstamped.internal.transport.MemberAddresses;
import dev.viewstamped.internal.transport.SharedSecret;
import dev.viewstamped.internal.transport.TransportSettings;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.boot.info.BuildProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Converts {@link VrProperties} to the options of replica, client, storage and transport.
 */
class NodeSettings {

	private static final Log logger = LogFactory.getLog(NodeSettings.class);

	private static final String APPLICATION_NAME = "spring.application.name";

	private static final String APPLICATION_VERSION = "spring.application.version";

	private static final int MAX_GROUP_LENGTH = 200;

	private static final int MAX_BATCH_BYTES = 512 * 1024;

	private static final long CHECKPOINT_BYTES = 8L * 1024 * 1024;

	private static final Duration CHECKPOINT_PAUSE = Duration.ofMillis(200);

	/**
	 * Up to this state size, a checkpoint is so cheap (about 1 ms) that one is taken
	 * after every checkpoint interval. A larger state is checkpointed less often.
	 */
	private static final long SMALL_STATE_BYTES = 1024 * 1024;

	/**
	 * How often members compare their state digests to detect divergence. It is short
	 * enough to keep the documented bound of ten minutes, even if a comparison is
	 * delayed.
	 */
	private static final Duration COMPARISON_PERIOD = Duration.ofMinutes(2);

	/**
	 * The maximum size of a checkpoint page. A page must fit into a connection's 128 KB
	 * read buffer, because a larger message needs a new buffer.
	 */
	private static final int PAGE_BYTES = 120 * 1024;

	private static final int RETRIES_PER_VIEW_CHANGE_TIMEOUT = 8;

	private static final int LOCATIONS_PER_VIEW_CHANGE_TIMEOUT = 2;

	private static final Duration MIN_SESSION_IDLE = Duration.ofMinutes(1);

	private static final Duration ACKNOWLEDGE_AFTER = Duration.ofSeconds(2);

	private static final Duration SHORTEST_IO_TIMEOUT = Duration.ofSeconds(2);

	private final VrProperties properties;

	private final VrConnectionDetails connectionDetails;

	private final Environment environment;

	private final @Nullable SslBundles sslBundles;

	private final @Nullable BuildProperties buildProperties;

	private final HeapBudget heap;

	private final QuotaSettings quota;

	private final FormationSettings formation;

	NodeSettings(FormationSettings formation, VrConnectionDetails connectionDetails, Environment environment,
			@Nullable SslBundles sslBundles, @Nullable BuildProperties buildProperties, HeapBudget heap) {
		this.heap = heap;
		this.formation = formation;
		this.properties = formation.properties();
		this.connectionDetails = connectionDetails;
		this.environment = environment;
		this.sslBundles = sslBundles;
		this.buildProperties = buildProperties;
		this.quota = new QuotaSettings(this.properties, environment, heap, kind().keepsState());
	}

	boolean fromProperties() {
		return this.connectionDetails instanceof PropertiesVrConnectionDetails;
	}

	List<MemberEntry> members() {
		String source = VrConnectionDetails.class.getSimpleName();
		if (fromProperties()) {
			source = this.properties.members().isEmpty() ? "vr.address" : "vr.members";
		}
		List<String> members = this.connectionDetails.getMembers();
		if (members.isEmpty()) {
			throw StartupException.ofProperty(source, null, "a group needs at least one member",
					"Return one address for each member. Use port 0 for an address that is not known yet.");
		}
		boolean unknownPorts = this.properties.members().isEmpty() || !fromProperties();
		return MemberEntry.parseAll(source, members, unknownPorts);
	}

	int memberId(List<MemberEntry> members, Set<String> localHosts) {
		return new MemberIdResolver(this.environment, localHosts).resolve(members, this.properties.memberId(),
				this.properties.address());
	}

	/**
	 * Warn if this member's entry in the member list has a port on which the application
	 * does not listen. This is not an error, because the port may be forwarded.
	 */
	void warnOnPortMismatch(MemberEntry own, int memberId) {
		TransportPort port = TransportPort.of(this.environment);
		if (this.properties.address() == null && own.port() > 0 && port.number() > 0 && own.port() != port.number()) {
			logger.warn("Member " + memberId + " is '" + own.hostAndPort() + "', but this application listens on port "
					+ port.number() + ". The other members cannot reach "
					+ "it unless the port is forwarded. Check 'vr.member-id', 'vr.members' and '" + port.property()
					+ "'");
		}
	}

	MemberAddresses addresses() {
		return addresses(this.connectionDetails);
	}

	private MemberAddresses addresses(VrConnectionDetails details) {
		return new ConnectionAddresses(details, sslBundle() != null, path());
	}

	boolean joins() {
		return !this.properties.join().isEmpty();
	}

	/**
	 * Return an empty address list, for a replica that does not know the initial
	 * configuration.
	 */
	MemberAddresses noAddresses() {
		return addresses(List::of);
	}

	/**
	 * Return an empty address list, for a process that discovers all addresses.
	 */
	MemberAddresses discoveredAddresses(DiscoverySource source, WebStack stack) {
		return new ConnectionAddresses(List::of, sslBundle() != null, path()) {

			@Override
			public @Nullable String sharedName() {
				return source.sharedName();
			}

			@Override
			public @Nullable URI applicationBase(String address, boolean refused) {
				return source.applicationBase(address, refused, stack);
			}

		};
	}

	/**
	 * Return the options for a replica that has yet to discover its group and its
	 * address.
	 */
	ReplicaOptions discoveringReplica(UUID processId, boolean hasPlatform) {
		VrProperties.Discovery discovery = this.properties.discovery();
		PolicySettings policy = policy(hasPlatform ? Peers.PLATFORM : Peers.DISCOVERED);
		return replica(List.of(new Member(0, "")), 0, processId, false).withPolicy(policy)
			.withBackup(backup())
			.withAutopilot(new AutopilotOptions(discovery.voters(), discovery.replaceAfter().toNanos(),
					this.properties.drain().timeout().toNanos(),
					Objects.requireNonNullElse(discovery.location(), "").strip(), this.formation.missingVolume(),
					null));
	}

	/**
	 * Resolve the settings of the policy, and refuse a forbidden combination.
	 */
	private PolicySettings policy(Peers peers) {
		VrProperties vr = this.properties;
		PolicySettings policy = PolicySettings
			.resolve(peers, StorageChoice.of(vr.storage()).durable(), this.formation.bootstrap(),
					(vr.onStateLoss() != null) ? PolicySettings.OnStateLoss.valueOf(vr.onStateLoss().name()) : null,
					vr.discovery().minInstances(), vr.groups().number() > 0 || vr.embedded().groups() > 1)
			.withBootstrapDate(this.formation.bootstrapDate());
		PolicyConflict.in(policy).ifPresent((conflict) -> {
			throw refusal(conflict.property(), conflict.reason(), conflict.action());
		});
		return policy;
	}

	private StartupException refusal(String property, String reason, String action) {
		String value = Binder.get(this.environment).bind(property, String.class).orElse(null);
		return StartupException.ofProperty(property, value, reason, action);
	}

	JoinSettings join() {
		List<MemberEntry> seeds = MemberEntry.parseAll("vr.join", this.properties.join(), false);
		return new JoinSettings(
				new JoinAddress(this.properties.address(), seeds, this.environment, LocalHosts::hostName),
				addresses(this.properties::join));
	}

	private String path() {
		return TransportPath.of(this.environment, this.properties.transport()).full();
	}

	/**
	 * Return the options for a replica that has no member ID yet.
	 * @return options whose configuration contains only this process
	 */
	ReplicaOptions newReplica(String address, UUID processId) {
		return replica(List.of(new Member(0, address)), 0, processId, false).withPolicy(policy(Peers.LISTED));
	}

	ReplicaOptions replica(List<MemberEntry> entries, int memberId, UUID processId) {
		List<Member> members = new ArrayList<>();
		for (MemberEntry entry : entries) {
			members.add(new Member(members.size(), entry.hostAndPort()));
		}
		PolicySettings policy = policy(this.properties.members().isEmpty() ? Peers.NONE : Peers.LISTED);
		return replica(members, memberId, processId, policy.mayBootstrap()).withPolicy(policy).withBackup(backup());
	}

	MemberKind kind() {
		if (this.properties.mode() != Mode.WITNESS) {
			return MemberKind.FULL;
		}
		return (this.properties.witness().keep() == Keep.LOG) ? MemberKind.LOG_WITNESS : MemberKind.STATE_WITNESS;
	}

	private @Nullable BackupSource backup() {
		VrProperties.Restore restore = this.properties.restore();
		Path from = restore.from();
		if (from == null || from.toString().isBlank()) {
			return null;
		}
		if (isOwnStorage(from)) {
			throw StartupException.ofProperty("vr.restore.from", from,
					"it is this replica's own 'vr.storage.directory'",
					"To restore from it, give the new group " + SettingText.BOOTSTRAP_DATE
							+ " and another, empty 'vr.storage.directory'. To resume from it, remove 'vr.restore.from'.");
		}
		return new RestoreSource(new RestoreFile(from.toAbsolutePath(), this.properties.groups().number(),
				upgrades().build().newest(), this.heap, restore.resetTime()), restore.salvage(),
				StandardLayout.DEFAULT);
	}

	private boolean isOwnStorage(Path path) {
		StorageChoice storage = StorageChoice.of(this.properties.storage());
		try {
			return storage.durable()
					&& path.toFile().getCanonicalFile().equals(storage.directory().toFile().getCanonicalFile());
		}
		catch (IOException ex) {
			throw StartupException.ofProperty("vr.restore.from", path, "the path cannot be resolved (" + ex + ")",
					"Use the path of a backup file or a storage directory.");
		}
	}

	private ReplicaOptions replica(List<Member> members, int memberId, UUID processId, boolean mayBootstrap) {
		ReplicaTiming timing = new ReplicaTiming(this.properties.timing().heartbeatInterval().toNanos(),
				this.properties.timing().viewChangeTimeout().toNanos(), this.properties.reads().lease());
		ReplicaLimits limits = new ReplicaLimits(this.properties.pipeline().maxRequests(),
				this.properties.pipeline().maxBatch(), MAX_BATCH_BYTES, this.properties.client().window(),
				this.properties.client().maxSessions(), this.heap.resultBytes(), MIN_SESSION_IDLE.toNanos(),
				commandBytes(), this.properties.limits().commandTime().toNanos(), this.quota.checkedBytes(),
				this.quota.reason(), HeapShortage::ofFetching);
		return new ReplicaOptions(memberId, processId, new Configuration(0, members), mayBootstrap, timing, limits,
				checkpoints())
			.withUpgrades(upgrades())
			.withAdvice(new Advice("Start a replica there with vr.join=%s", "POST /actuator/vr/upgrade",
					ShellCommands.GENERIC))
			.withKind(kind());
	}

	@Nullable OverflowSpace overflow() {
		return this.quota.overflow();
	}

	private UpgradeOptions upgrades() {
		int level = kind().isWitness() ? Versions.EVERY_LEVEL : this.properties.application().level();
		Versions newest = new Versions(Versions.NEWEST_PROTOCOL, level);
		return new UpgradeOptions(new Build(newest, release()), soakNanos(this.properties.upgrade()));
	}

	/**
	 * Parse the soak time.
	 * @throws IllegalArgumentException if it is neither a duration nor "never"
	 */
	static long soakNanos(VrProperties.Upgrade upgrade) {
		String soak = upgrade.soak().strip();
		return soak.equalsIgnoreCase("never") ? UpgradeOptions.NEVER : DurationStyle.detectAndParse(soak).toNanos();
	}

	/**
	 * Return the application's release, taken from the property, the build information or
	 * the manifest version that Spring Boot reads, in that order. The build time
	 * distinguishes builds of the same version, such as snapshots.
	 * @return the release, or an empty string if it is unknown
	 */
	private String release() {
		String release = this.properties.application().release();
		BuildProperties build = this.buildProperties;
		if (!StringUtils.hasText(release) && build != null && StringUtils.hasText(build.getVersion())) {
			release = build.getVersion() + ((build.getTime() != null) ? "+" + build.getTime() : "");
		}
		if (!StringUtils.hasText(release)) {
			release = this.environment.getProperty(APPLICATION_VERSION);
		}
		return (release != null) ? release.strip() : "";
	}

	private CheckpointOptions checkpoints() {
		VrProperties.Log log = this.properties.log();
		long retainedBytes = Math.min(log.maxSize().toBytes(), this.heap.retainedLogBytes());
		long maxBytes = kind().keepsState() ? this.heap.logBytes() : this.heap.witnessLogBytes();
		return new CheckpointOptions(this.properties.checkpoint().interval(), CHECKPOINT_BYTES,
				CHECKPOINT_PAUSE.toNanos(), log.maxEntries(), retainedBytes, maxBytes, PAGE_BYTES, SMALL_STATE_BYTES,
				COMPARISON_PERIOD.toNanos(),
				this.properties.storage().eraseWithin().toNanos() / CheckpointOptions.PURGES_TO_ERASE);
	}

	/**
	 * Return the settings for storing the replica's persistent state.
	 * @return the settings, or {@code null} in memory mode
	 */
	@Nullable StorageSettings storage() {
		StorageChoice storage = StorageChoice.of(this.properties.storage());
		if (!storage.durable()) {
			storage.warnOfIgnoredData();
			return null;
		}
		return new StorageSettings(group(), () -> FileDirectory.open(storage.directory()), (kind().keepsState()
				? DurableOptions.defaults().withQuota(this.quota.bytes()).withLoadLimit(this.heap.copyableStateBytes())
				: DurableOptions.withoutState())
			.withBacklogAtMost(this.heap.diskBacklogBytes()), storage::ephemeralWarning);
	}

	ClientOptions client() {
		long viewChangeTimeoutNanos = this.properties.timing().viewChangeTimeout().toNanos();
		return new ClientOptions(this.properties.client().window(), this.properties.pipeline().maxRequests(),
				commandBytes(), viewChangeTimeoutNanos / RETRIES_PER_VIEW_CHANGE_TIMEOUT, ACKNOWLEDGE_AFTER.toNanos(),
				viewChangeTimeoutNanos / LOCATIONS_PER_VIEW_CHANGE_TIMEOUT);
	}

	TransportSettings transport(int memberId, int memberCount, UUID processId) {
		Duration viewChangeTimeout = this.properties.timing().viewChangeTimeout();
		Duration ioTimeout = (viewChangeTimeout.compareTo(SHORTEST_IO_TIMEOUT) > 0) ? viewChangeTimeout
				: SHORTEST_IO_TIMEOUT;
		VrProperties.Transport transport = this.properties.transport();
		VrProperties.Client client = this.properties.client();
		String memberSecret = memberSecret();
		SharedSecret secret = new SharedSecret(memberSecret, transport.acceptedSecret());
		SharedSecret clientSecret = (client.secret() != null && !client.secret().equals(transport.secret()))
				? new SharedSecret(client.secret(), client.acceptedSecret())
				: new SharedSecret(memberSecret, transport.acceptedSecret(), client.acceptedSecret());
		return new TransportSettings(group(), memberId, processId, memberCount, secret, clientSecret, tlsEngines(),
				commandBytes(), this.heap.sendQueueBytes(commandBytes()), ioTimeout);
	}

	/**
	 * Return the secret of the members. Embedded replicas have their own, and a replica
	 * with only a client secret has one that nobody knows.
	 */
	private @Nullable String memberSecret() {
		if (!SecretCheck.isMissing(this.properties.transport()) || this.properties.mode() == Mode.CLIENT) {
			return this.properties.transport().secret();
		}
		if (this.connectionDetails instanceof SecretCheck.OwnSecret embedded) {
			return embedded.secret();
		}
		return (this.properties.client().secret() != null) ? UUID.randomUUID().toString() : null;
	}

	/**
	 * Refuse a replica with peers whose connections would not be authenticated.
	 */
	void requireSecret() {
		if (SecretCheck.isMissing(this.properties.transport())
				&& !(this.connectionDetails instanceof SecretCheck.OwnSecret)) {
			throw SecretCheck.refusal();
		}
	}

	String group() {
		return LinkSettings.nameOf(firstGroupName(), this.properties.groups().number());
	}

	LinkSettings links() {
		return new LinkSettings(firstGroupName(), this.properties.groups().number(),
				(this.properties.groups().number() == 0 || kind().isWitness()) ? null : addresses(this::firstGroup));
	}

	/**
	 * Return the known members of group 0, which may be none.
	 */
	List<MemberEntry> firstGroupMembers() {
		boolean discovered = !this.connectionDetails.getFirstGroupMembers().isEmpty();
		return MemberEntry.parseAll(discovered ? VrConnectionDetails.class.getSimpleName() : "vr.groups.first",
				firstGroup(), discovered);
	}

	private List<String> firstGroup() {
		List<String> discovered = this.connectionDetails.getFirstGroupMembers();
		return discovered.isEmpty() ? this.properties.groups().first() : discovered;
	}

	private String firstGroupName() {
		String group = this.properties.group();
		if (group != null) {
			return checked("vr.group", group);
		}
		String application = this.environment.getProperty(APPLICATION_NAME);
		return StringUtils.hasText(application) ? checked(APPLICATION_NAME, application) : "vr";
	}

	private static String checked(String property, String group) {
		if (group.length() > MAX_GROUP_LENGTH) {
			throw StartupException.ofProperty(property, group,
					"the name of a replica group must not exceed " + MAX_GROUP_LENGTH + " characters",
					"Set 'vr.group' to a shorter name, and use the same name on all members and clients.");
		}
		return group;
	}

	int commandBytes() {
		return Math.toIntExact(this.properties.limits().commandSize().toBytes());
	}

	/**
	 * Return the name of the SSL bundle for outbound connections. If none is configured,
	 * a replica uses its web server's bundle, assuming that the other members are set up
	 * alike. A client does not, since its web server says nothing about the members.
	 */
	private @Nullable String sslBundle() {
		String bundle = this.properties.transport().sslBundle();
		boolean sameAsPort = bundle == null && this.properties.mode() != Mode.CLIENT
				&& this.environment.getProperty("server.ssl.enabled", Boolean.class, true);
		return sameAsPort ? this.environment.getProperty("server.ssl.bundle") : bundle;
	}

	private @Nullable BiFunction<String, Integer, SSLEngine> tlsEngines() {
		String bundle = sslBundle();
		SslBundles bundles = this.sslBundles;
		if (bundle == null || bundles == null) {
			return null;
		}
		if (bundles.getBundle(bundle).getOptions().isSpecified()) {
			// Fail the start instead of each connection
			PortTls.createClientEngine(bundles.getBundle(bundle), "localhost", 0);
		}
		return (host, port) -> PortTls.createClientEngine(bundles.getBundle(bundle), host, port);
	}

}
