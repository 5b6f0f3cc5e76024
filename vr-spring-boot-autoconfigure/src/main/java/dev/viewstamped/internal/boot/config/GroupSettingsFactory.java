package dev.viewstamped.internal.boot.config;

import java.security.SecureRandom;
import java.util.List;
import java.util.Set;
import java.util.UUID;

import dev.viewstamped.autoconfigure.VrConnectionDetails;
import dev.viewstamped.autoconfigure.VrDiscovery;
import dev.viewstamped.autoconfigure.VrProperties;
import dev.viewstamped.autoconfigure.VrProperties.Mode;
import dev.viewstamped.internal.boot.address.MemberEntry;
import dev.viewstamped.internal.diagnostics.ConditionText;
import dev.viewstamped.internal.feature.layout.StandardLayout;
import dev.viewstamped.internal.group.GroupSettings;
import dev.viewstamped.internal.group.GroupSettings.LocalReplica;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.runtime.DiscoverySettings;
import dev.viewstamped.internal.runtime.HeapBudget;
import dev.viewstamped.internal.runtime.JoinSettings;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.spi.boot.OnDeploymentCondition;
import dev.viewstamped.internal.spi.boot.StatefulSetPod;
import dev.viewstamped.internal.spi.platform.BootstrapGuard;
import dev.viewstamped.internal.spi.platform.Platform;
import dev.viewstamped.internal.transport.MemberAddresses;
import dev.viewstamped.internal.transport.TransportSettings;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.info.BuildProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Decides from the properties whether this application is a client, a member of the
 * initial configuration or a replica that joins later. Validates that choice and creates
 * the matching {@link GroupSettings}.
 */
public final class GroupSettingsFactory {

	private static final Log logger = LogFactory.getLog(GroupSettingsFactory.class);

	private static final int MIN_MEMBERS_WITH_WITNESS = 3;

	private final VrProperties properties;

	private final Environment environment;

	private final HeapBudget heap;

	private final NodeSettings settings;

	private final FormationSettings formation;

	private final UUID processId;

	public GroupSettingsFactory(FormationSettings formation, VrConnectionDetails connectionDetails,
			Environment environment, @Nullable SslBundles sslBundles, @Nullable BuildProperties buildProperties,
			HeapBudget heap) {
		this.formation = formation;
		this.properties = formation.properties();
		this.environment = environment;
		this.heap = heap;
		this.settings = new NodeSettings(formation, connectionDetails, environment, sslBundles, buildProperties, heap);
		SecureRandom random = new SecureRandom();
		this.processId = new UUID(random.nextLong(), random.nextLong());
	}

	/**
	 * Create the settings of an application that may use discovery. As elsewhere in
	 * Spring Boot, a connection details bean takes precedence over the properties.
	 * @throws StartupException if the properties cannot work in this application
	 */
	public GroupSettings create(ApplicationContext context) {
		WebStack stack = WebStack.of(context);
		DiscoverySource source = this.settings.fromProperties() ? DiscoverySource.find(this.properties,
				this.environment, context.getBeanProvider(VrDiscovery.class).getIfAvailable()) : null;
		if (this.properties.mode() != Mode.CLIENT) {
			this.formation.check(source != null || !this.settings.fromProperties() || this.settings.joins()
					|| !this.properties.members().isEmpty());
		}
		if (source == null) {
			return create();
		}
		MemberAddresses addresses = this.settings.discoveredAddresses(source, stack);
		if (this.properties.mode() == Mode.CLIENT) {
			return settings(TransportSettings.NO_MEMBER, 0, addresses, null, source.settings(null));
		}
		if (stack == WebStack.MOCK) {
			logger.info("Discovery is off, because a test with a mock web environment has no port");
			return create();
		}
		OnDeploymentCondition.check(this.environment, context.getClassLoader());
		this.settings.requireSecret();
		Platform platform = context.getBeanProvider(Platform.class).getIfAvailable();
		ReplicaOptions options = this.settings.discoveringReplica(this.processId, platform != null);
		return settings(TransportSettings.NO_MEMBER, 0, addresses, replica(options, null), source.settings(platform));
	}

	/**
	 * Create the settings of an application with configured addresses.
	 * @throws StartupException if the properties cannot work in this application
	 */
	public GroupSettings create() {
		if (this.properties.mode() == Mode.CLIENT) {
			return client();
		}
		if (this.properties.witness().keep() == VrProperties.Witness.Keep.LOG && !this.settings.kind().isWitness()) {
			logger.warn("'vr.witness.keep' is ignored, because this application is a full member. "
					+ "Set 'vr.mode=witness' if it is meant to be the witness");
		}
		if (!this.settings.kind().keepsState() && StringUtils.hasText(this.properties.backup().directory())) {
			logger.warn("'vr.backup.directory' is ignored, because a witness with 'vr.witness.keep=log' has no state "
					+ "to back up. Schedule the backups on the full members, or set 'vr.witness.keep=state'");
		}
		if (this.properties.groups().number() > 0 && !this.settings.kind().isWitness()) {
			checkFirstGroup();
		}
		return this.settings.joins() ? joiningReplica() : initialMember();
	}

	private void checkFirstGroup() {
		VrProperties.Groups groups = this.properties.groups();
		List<MemberEntry> first = this.settings.firstGroupMembers();
		if (first.isEmpty()) {
			throw StartupException.ofProperty("vr.groups.first", null,
					"group " + groups.number() + " ('vr.groups.number') must register with group 0",
					"List members of group 0, for example 'vr.groups.first=host1:8080,host2:8080,host3:8080'.");
		}
		List<MemberEntry> own = this.settings.joins() ? MemberEntry.parseAll("vr.join", this.properties.join(), false)
				: this.settings.members();
		for (MemberEntry member : first) {
			if (member.port() != 0 && own.stream().anyMatch(member::hasSameAddress)) {
				throw StartupException.ofProperty("vr.groups.first", String.join(",", groups.first()),
						"'" + member.hostAndPort() + "' is a member of this group, which is group " + groups.number(),
						"List only members of group 0 in 'vr.groups.first', and only members of group "
								+ groups.number() + " in 'vr.members' or 'vr.join'.");
			}
		}
		this.settings.requireSecret();
	}

	private GroupSettings client() {
		if (this.settings.fromProperties() && this.properties.members().isEmpty()) {
			throw StartupException.ofProperty("vr.members", null,
					"'vr.mode=client' requires the addresses of the group, because this application has no replica",
					"List the members of the group, for example 'vr.members=host1:8080,host2:8080,host3:8080'.");
		}
		String secret = this.properties.transport().secret();
		String clientSecret = this.properties.client().secret();
		if (secret != null && (clientSecret == null || clientSecret.equals(secret))) {
			logger.info("This client uses the members' secret and could impersonate a member. "
					+ "To give clients their own secret, set 'vr.client.secret' on members "
					+ "and clients, and set 'vr.transport.secret' on members only");
		}
		return settings(TransportSettings.NO_MEMBER, this.settings.members().size(), this.settings.addresses(), null);
	}

	private GroupSettings initialMember() {
		List<MemberEntry> members = this.settings.members();
		boolean witness = this.properties.mode() == Mode.WITNESS;
		if (witness && members.size() < MIN_MEMBERS_WITH_WITNESS) {
			throw tooSmallForWitness();
		}
		Set<String> localHosts = LocalHosts.find();
		int memberId = this.settings.memberId(members, localHosts);
		MemberEntry own = members.get(memberId);
		if (witness && memberId == 0) {
			throw StartupException.ofProperty("vr.mode", "witness",
					"this application ('" + own.text() + "') is the first of 'vr.members', which is the first "
							+ "primary and therefore cannot be a witness",
					"Move the witness to the end of 'vr.members' on all members. If the group exists already, add "
							+ "a new witness with 'vr.join' and remove this member in the same reconfiguration.");
		}
		if (members.size() > 1) {
			this.settings.requireSecret();
		}
		requireVolume(
				members.size() == 1 || this.formation.guards().stream().anyMatch(BootstrapGuard::isAuthoritative));
		warnOfSize(members);
		if (localHosts.contains(own.host())) {
			this.settings.warnOnPortMismatch(own, memberId);
		}
		return settings(memberId, members.size(), this.settings.addresses(),
				replica(this.settings.replica(members, memberId, this.processId), rejoin(own)));
	}

	/**
	 * Refuse an empty directory that is not on a volume.
	 * @param forming whether the replica is certain to find no running group
	 */
	private void requireVolume(boolean forming) {
		String problem = this.formation.missingVolume();
		if (problem != null) {
			throw new StartupException(problem, ConditionText.mountVolume(forming) + ".");
		}
	}

	private StartupException tooSmallForWitness() {
		List<String> members = this.properties.members();
		boolean embedded = members.isEmpty() && this.properties.embedded().replicas() > 0;
		return StartupException.ofProperty("vr.members", members.isEmpty() ? null : String.join(",", members),
				"a witness needs at least two other members" + (embedded ? ", and cannot be an embedded replica" : ""),
				"List two or four full members and then the witness, for example "
						+ "'vr.members=host1:8080,host2:8080,witness:8080', or set 'vr.join' to add the witness to a "
						+ "running group.");
	}

	/**
	 * Return the settings with which this member rejoins as a new replica if the group
	 * removes it. Only a StatefulSet pod rejoins automatically, because its properties
	 * cannot be changed individually. Returns {@code null} elsewhere.
	 */
	private @Nullable JoinSettings rejoin(MemberEntry own) {
		boolean pod = StatefulSetPod.find(this.environment) != null;
		return pod ? new JoinSettings(own::hostAndPort, this.settings.addresses()) : null;
	}

	private GroupSettings joiningReplica() {
		this.settings.requireSecret();
		requireVolume(false);
		JoinSettings join = this.settings.join();
		return settings(TransportSettings.NO_MEMBER, 0, this.settings.noAddresses(),
				replica(this.settings.newReplica(join.address().get(), this.processId), join));
	}

	private LocalReplica replica(ReplicaOptions options, @Nullable JoinSettings join) {
		return new LocalReplica(options, this.settings.storage(), this.settings.overflow(), join,
				this.properties.drain().timeout(), this.properties.handlers().inline());
	}

	private GroupSettings settings(int memberId, int memberCount, MemberAddresses addresses,
			@Nullable LocalReplica replica) {
		return settings(memberId, memberCount, addresses, replica, null);
	}

	private GroupSettings settings(int memberId, int memberCount, MemberAddresses addresses,
			@Nullable LocalReplica replica, @Nullable DiscoverySettings discovery) {
		VrProperties.Timing timing = this.properties.timing();
		VrProperties.Limits.StateShares shares = this.properties.limits().stateShares();
		return new GroupSettings(this.settings.client(), this.settings.transport(memberId, memberCount, this.processId),
				addresses, this.settings.links(), timing.requestTimeout(), timing.viewChangeTimeout(),
				StandardLayout.of(shares.sessions(), shares.outbox(), shares.timers(), shares.caches()),
				this.properties.limits().parked(), this.heap, replica, discovery);
	}

	private void warnOfSize(List<MemberEntry> members) {
		if (this.settings.fromProperties() && this.properties.members().isEmpty()
				&& this.properties.mode() != Mode.SINGLE) {
			logger.warn("'vr.members' is not set, so this replica forms a group of one, which cannot tolerate any "
					+ "failure. To run three or more instances, set 'vr.discovery.dns' or 'vr.members' on each");
		}
		else if (members.size() % 2 == 0) {
			logger.warn("The group has " + members.size()
					+ " members, an even number, so it tolerates no more failures than a group of "
					+ (members.size() - 1) + ". Add or remove a member in 'vr.members'");
		}
	}

}
