package dev.viewstamped.internal.boot.actuate;

import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.internal.diagnostics.WriteLimitText;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Obstacle;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.report.AutopilotReport;
import dev.viewstamped.internal.protocol.replica.report.CheckpointReport;
import dev.viewstamped.internal.protocol.replica.report.GroupFacts;
import dev.viewstamped.internal.protocol.replica.report.PeerReport;
import dev.viewstamped.internal.protocol.replica.report.QuorumReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.report.TransferReport;
import dev.viewstamped.internal.protocol.replica.report.UpgradeReport;
import dev.viewstamped.internal.protocol.replica.report.WriteLimit;
import dev.viewstamped.internal.protocol.state.StateArea;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.spi.actuate.JsonObject;
import dev.viewstamped.internal.spi.platform.ControllerReport;
import dev.viewstamped.internal.status.NodeReport;
import dev.viewstamped.internal.storage.StorageReport;
import org.jspecify.annotations.Nullable;

/**
 * Renders the status report of a replica or client as JSON for the Actuator endpoint.
 */
public final class NodeDescription {

	/** The digest reported for the empty state before the first command. */
	static final String EMPTY_DIGEST = "0".repeat(64);

	private static final String UNKNOWN_PORT = ":0";

	private final NodeReport report;

	private final Map<Integer, String> addresses = new LinkedHashMap<>();

	private final @Nullable ConsoleUrls consoleUrls;

	public NodeDescription(NodeReport report, List<String> knownAddresses, @Nullable ConsoleUrls consoleUrls) {
		this.consoleUrls = consoleUrls;
		this.report = report;
		if (report.replica() != null) {
			for (int memberId = 0; memberId < knownAddresses.size(); memberId++) {
				recordAddress(memberId, knownAddresses.get(memberId));
			}
			recordAddresses(report.replica().membership().oldConfiguration());
			recordAddresses(report.replica().configuration());
		}
		report.connections().forEach((connection) -> recordAddress(connection.memberId(), connection.address()));
	}

	private void recordAddresses(@Nullable Configuration configuration) {
		if (configuration != null) {
			configuration.members().forEach((member) -> recordAddress(member.memberId(), member.address()));
		}
	}

	/**
	 * Describe the size of the state and its limits.
	 * @return the description, or {@code null} if there is no quota
	 */
	private static @Nullable JsonObject describe(StateQuota quota) {
		if (!quota.isEnforced()) {
			return null;
		}
		JsonObject areas = new JsonObject();
		for (StateArea area : quota.layout().areas()) {
			areas.with(area.label(), new JsonObject().with("sizeBytes", quota.used().bytes(area))
				.with("limitBytes", quota.limitBytes(area)));
		}
		return new JsonObject().with("sizeBytes", quota.used().totalBytes())
			.with("quotaBytes", quota.quotaBytes())
			.with("areas", areas);
	}

	private void recordAddress(int memberId, String address) {
		if (memberId >= 0 && !address.isEmpty() && !address.endsWith(UNKNOWN_PORT)) {
			this.addresses.put(memberId, address);
		}
	}

	/**
	 * Return the full response of {@code /actuator/vr}. Most properties are absent for a
	 * client-only application, and for a replica that has no member ID yet.
	 */
	JsonObject describe(List<ControllerReport> controllers) {
		ReplicaReport replica = this.report.replica();
		ReplicaReport member = (replica != null && hasMemberId(replica)) ? replica : null;
		ReplicaReport withState = (member != null && this.report.kind().keepsState()) ? member : null;
		StorageReport storage = this.report.storage();
		return new JsonObject().with("group", this.report.group())
			.with("groupId", member, (it) -> groupId(it.groupId()))
			.with("memberId", member, ReplicaReport::memberId)
			.with("role", replica, (it) -> label(it.role()))
			.with("status", replica, (it) -> it.status().label())
			.with("obstacle", member, (it) -> obstacle(it.quorum().obstacle()))
			.with("view", member, ReplicaReport::view)
			.with("epoch", member, (it) -> it.configuration().epoch())
			.with("primary", primary())
			.with("opNumber", member, ReplicaReport::opNumber)
			.with("commitNumber", member, ReplicaReport::commitNumber)
			.with("checkpointNumber", withState, (it) -> it.statistics().checkpoints().opNumber())
			.with("state", withState, (it) -> describe(it.statistics().quota()))
			.with("lastWriteAt", withState,
					(it) -> GroupFacts.of(it).hasWrites()
							? Instant.ofEpochSecond(0, it.statistics().lastWriteNanos()).toString() : null)
			.with("storage", replica, (_) -> (storage != null) ? "durable" : "memory")
			.with("build", member, (it) -> build(it.membership().upgrade().build()))
			.with("versions", member, (it) -> versions(it.membership().versions()))
			.with("upgrade", member, (it) -> upgrade(it.membership().upgrade()))
			.with("condition", this.report.condition(),
					(it) -> new JsonObject().with("code", it.code().label()).with("message", it.message()))
			.with("writeLimit", (member != null) ? member.statistics().queue().limit() : null,
					NodeDescription::writeLimit)
			.with("configuration", member, (it) -> members(it.configuration()))
			.with("standbys", member, (it) -> standbys(it.membership().standbys()))
			.with("autopilot", (member != null) ? member.membership().autopilot() : null, NodeDescription::autopilot)
			.with("recovery", member, (it) -> RecoveryOperation.describe(it.membership().recovery()))
			.with("quorum", member, NodeDescription::quorum)
			.with("clock", member, ClockDescription::own)

			.with("witness", replica, (it) -> new WitnessDescription(it).describe())
			.with("checkpoint", withState, (it) -> checkpoint(it.statistics().checkpoints()))
			.with("log", member, NodeDescription::log)
			.with("journal", storage, NodeDescription::journal)
			.with("transfer", member, (it) -> transfer(it.statistics().transfer()))
			.with("peers", (member != null) ? peers(member.peers()) : targets())
			.with("controllers", controllers.isEmpty() ? null : controllers);
	}

	/**
	 * Return the response of {@code /actuator/vr/epoch}.
	 * @return the response, which includes the previous configuration only if there was
	 * one
	 */
	JsonObject describeEpoch() {
		ReplicaReport replica = this.report.replica();
		return describe(List.of()).only("epoch", "configuration")
			.with("oldConfiguration", (replica != null) ? replica.membership().oldConfiguration() : null,
					this::members);
	}

	public @Nullable JsonObject primary() {
		return (this.report.primary() >= 0) ? member(this.report.primary()) : null;
	}

	private List<JsonObject> members(Configuration configuration) {
		return configuration.members()
			.stream()
			.map((member) -> withConsoleUrl(member.memberId(), this.addresses.get(member.memberId())))
			.toList();
	}

	private JsonObject withConsoleUrl(int memberId, @Nullable String address) {
		return member(memberId, address)
			.with("witness", this.report.replica(), (it) -> new WitnessDescription(it).describe(memberId))
			.with("consoleUrl", this.consoleUrls,
					(urls) -> (address != null) ? urls.of(memberId, address, this.addresses.values()) : null);
	}

	private JsonObject member(int memberId) {
		return member(memberId, this.addresses.get(memberId));
	}

	static JsonObject member(int memberId, @Nullable String address) {
		return new JsonObject().with("memberId", memberId).with("address", address);
	}

	private @Nullable List<JsonObject> standbys(List<Standby> standbys) {
		return standbys.isEmpty() ? null
				: standbys.stream().map((standby) -> withConsoleUrl(standby.memberId(), standby.address())).toList();
	}

	/**
	 * Return whether a replica has a member ID. A joining replica has none until it
	 * becomes a standby, and its report has no information about the group until then.
	 */
	static boolean hasMemberId(ReplicaReport replica) {
		return replica.memberId() >= 0;
	}

	private static JsonObject autopilot(AutopilotReport autopilot) {
		return new JsonObject().with("members", autopilot.options().voters())
			.with("replaceAfterMillis", TimeUnit.NANOSECONDS.toMillis(autopilot.options().replaceAfterNanos()))
			.with("location", autopilot.options().location().isEmpty() ? null : autopilot.options().location())
			.with("domainOfMajority", autopilot.domainOfMajority());
	}

	private static JsonObject build(Build build) {
		JsonObject described = new JsonObject().with("release", build.release().isEmpty() ? null : build.release());
		described.putAll(versions(build.newest()));
		return described;
	}

	/**
	 * Describe the protocol version and the application's feature level. The feature
	 * level is omitted if the application declares none, and for a witness.
	 */
	private static JsonObject versions(Versions versions) {
		return new JsonObject().with("protocol", versions.protocol())
			.with("level",
					(versions.level() > 0 && versions.level() != Versions.EVERY_LEVEL) ? versions.level() : null);
	}

	private static @Nullable JsonObject upgrade(UpgradeReport upgrade) {
		return (upgrade.waitingFor() != null) ? new JsonObject().with("waitingFor", upgrade.waitingFor()) : null;
	}

	private static JsonObject quorum(ReplicaReport replica) {
		QuorumReport quorum = replica.quorum();
		int max = replica.configuration().replicationQuorumMax();
		return new JsonObject().with("size", replica.configuration().size())
			.with("reachable", quorum.reachable())
			.with("replication", quorum.replication())
			.with("viewChange", quorum.viewChange())
			.with("replicationQuorumMax", (max != Configuration.MAJORITIES) ? max : null)
			.with("tolerates", toleratedFailures(quorum, replica.configuration().size()))
			.with("toleratesNow", toleratedFailures(quorum, quorum.hasQuorum() ? replica.acknowledging() : 0));
	}

	/**
	 * Describe how many of the given members may fail without an outage. The two numbers
	 * are for failures that may include the primary, and for failures of backups only.
	 */
	private static JsonObject toleratedFailures(QuorumReport quorum, int members) {
		return new JsonObject().with("anyMembers", Math.max(0, members - quorum.viewChange()))
			.with("backups", Math.max(0, members - quorum.replication()));
	}

	private static JsonObject checkpoint(CheckpointReport checkpoint) {
		return (checkpoint.digest() != null)
				? new JsonObject().with("opNumber", checkpoint.opNumber())
					.with("digest", checkpoint.digest().toString())
					.with("ageMillis", TimeUnit.NANOSECONDS.toMillis(checkpoint.ageNanos()))
				: new JsonObject().with("opNumber", 0).with("digest", EMPTY_DIGEST);
	}

	private static JsonObject log(ReplicaReport replica) {
		long first = replica.statistics().firstOpNumber();
		return new JsonObject().with("firstOpNumber", first)
			.with("entries", Math.max(0, replica.opNumber() - first + 1))
			.with("bytes", replica.statistics().logBytes());
	}

	private static JsonObject journal(StorageReport storage) {
		return new JsonObject().with("directory", storage.location())
			.with("bytes", storage.journalBytes())
			.with("segments", storage.segments())
			.with("syncs", storage.syncCount())
			.with("lastSyncMillis", millis(storage.lastSyncNanos()))
			.with("checkpointNumber", storage.checkpointOpNumber())
			.with("checkpointBytes", storage.checkpointBytes());
	}

	private static @Nullable JsonObject transfer(@Nullable TransferReport transfer) {
		return (transfer != null) ? new JsonObject().with("opNumber", transfer.opNumber())
			.with("percent", Math.floor(transfer.progress() * 1000) / 10)
			.with("bytes", transfer.bytes())
			.with("from", transfer.source()) : null;
	}

	private static JsonObject writeLimit(WriteLimit limit) {
		return new JsonObject().with("cause", limit.cause().label())
			.with("memberId", limit.memberId())
			.with("bytesPerSecond", limit.bytesPerSecond())
			.with("message", WriteLimitText.of(limit));
	}

	private static @Nullable String obstacle(Obstacle obstacle) {
		return (obstacle != Obstacle.NONE) ? label(obstacle).replace('_', '-') : null;
	}

	static String label(Enum<?> constant) {
		return constant.name().toLowerCase(Locale.ROOT);
	}

	private static @Nullable String groupId(UUID groupId) {
		return groupId.equals(Header.NO_GROUP) ? null : Header.format(groupId);
	}

	/**
	 * Describe a client's connections. They need not cover all members, and may be in any
	 * order.
	 */
	private List<JsonObject> targets() {
		return this.report.connections()
			.stream()
			.map((connection) -> new JsonObject()
				.with("memberId", (connection.memberId() >= 0) ? connection.memberId() : null)
				.with("address", connection.address())
				.with("connected", connection.connected()))
			.toList();
	}

	private Collection<JsonObject> peers(List<PeerReport> peers) {
		Map<Integer, JsonObject> described = new LinkedHashMap<>();
		Set<Integer> present = this.report.peerIds();
		this.report.connections()
			.stream()
			.filter((connection) -> connection.memberId() < 0 || present.contains(connection.memberId()))
			.forEach((connection) -> described.put(connection.memberId(),
					peer(connection.memberId(), connection.connected()).with("reachable", connection.responds())));
		for (PeerReport peer : peers) {
			boolean reachable = this.report.reaches(peer);
			described.computeIfAbsent(peer.memberId(), (memberId) -> peer(memberId, false))
				.with("reachable", reachable)
				.with("status", reachable ? peer.status() : null, Status::label)
				.with("role", reachable ? label(peer.role()) : null)
				.with("obstacle", obstacle(peer.obstacle()))
				.with("silentMillis",
						(peer.silentNanos() >= 0) ? TimeUnit.NANOSECONDS.toMillis(peer.silentNanos()) : null)
				.with("build", (peer.silentNanos() >= 0) ? build(peer.build()) : null)
				.with("clock", this.report.replica(), (replica) -> ClockDescription.peer(replica, peer.memberId()))
				.with("lag", (peer.lag() >= 0) ? peer.lag() : null)
				.with("roundTripMillis", (peer.roundTripNanos() >= 0) ? millis(peer.roundTripNanos()) : null);
		}
		return described.values();
	}

	private static JsonObject peer(int memberId, boolean connected) {
		return new JsonObject().with("memberId", memberId).with("connected", connected);
	}

	static double millis(long nanos) {
		return Math.round(nanos / 1000.0) / 1000.0;
	}

}
