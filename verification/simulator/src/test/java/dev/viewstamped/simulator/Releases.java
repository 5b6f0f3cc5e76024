package dev.viewstamped.simulator;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.port.UpgradeOptions;
import dev.viewstamped.internal.wire.OlderVersionConnection;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the release that each member runs, and simulates version negotiation on
 * connections with the production codec. A message is encoded in the newest version that
 * both ends support, without any newer fields. A message that this version cannot express
 * is not sent. Once a replica has applied an upgrade, it rejects processes that do not
 * support the new version.
 */
public final class Releases {

	/** All releases, from oldest to newest. */
	static final List<Versions> ALL = List.of(Versions.FIRST, new Versions(Versions.NEWEST_PROTOCOL, 0),
			new Versions(Versions.NEWEST_PROTOCOL, 1));

	static final Versions NEWEST = ALL.get(ALL.size() - 1);

	private final Cluster cluster;

	private final SplittableRandom random;

	private final UpgradeChecker checker;

	private final Map<Integer, Versions> byMember = new TreeMap<>();

	private final Map<Integer, Integer> required = new TreeMap<>();

	private final OlderVersionConnection olderConnection = new OlderVersionConnection(Versions.OLDEST_PROTOCOL);

	private boolean mixed;

	private long soakNanos;

	Releases(Cluster cluster) {
		this.cluster = cluster;
		this.random = new SplittableRandom(cluster.options().seed() * 53);
		this.checker = new UpgradeChecker(cluster);
		this.mixed = cluster.options().mixesReleases();
		this.soakNanos = this.mixed ? this.random.nextLong(2 * cluster.options().viewChangeTimeoutNanos())
				: cluster.options().changesQuorums() ? 0 : UpgradeOptions.NEVER;
		// The first release can neither restore a backup nor change the quorums
		this.mixed |= cluster.options().witnesses().hasWitnesses() || cluster.options().restores()
				|| cluster.options().changesQuorums();
	}

	/**
	 * Set how long the group waits before it upgrades to newer versions.
	 * @param nanos the delay in nanoseconds, or {@link UpgradeOptions#NEVER}
	 */
	public void setSoak(long nanos) {
		this.soakNanos = nanos;
	}

	/**
	 * Set the release for the processes of a member that start from now on.
	 * @param memberId the member
	 * @param release the versions that the release supports
	 */
	public void set(int memberId, Versions release) {
		this.mixed = true;
		this.byMember.put(memberId, release);
	}

	/**
	 * Return the versions that the processes of a member support.
	 * @param memberId the member
	 * @return the newest supported versions
	 */
	public Versions of(int memberId) {
		if (!this.mixed) {
			return Versions.FIRST;
		}
		return this.byMember.computeIfAbsent(memberId, (id) -> {
			int oldest = this.cluster.options().startsWithNewestProtocol() ? 1 : 0;
			Versions any = ALL
				.get(this.cluster.options().mixesReleases() ? oldest + this.random.nextInt(ALL.size() - oldest)
						: this.cluster.options().changesQuorums() ? 1 : 0);
			return any.cover(this.checker.raised()) ? usable(any) : NEWEST;
		});
	}

	/**
	 * Return the given release, or the next one if it cannot connect to the witnesses of
	 * this run.
	 */
	Versions usable(Versions release) {
		boolean tooOld = this.cluster.options().witnesses().hasWitnesses()
				&& release.protocol() < Versions.WITNESS_PROTOCOL;
		return tooOld ? ALL.get(1) : release;
	}

	/**
	 * Return the options for a starting process. An older release cannot open a directory
	 * that a newer one wrote, so in that case the newest release is started instead, as
	 * an operator would do.
	 */
	ReplicaOptions start(ReplicaOptions options, @Nullable SimulatedMachine machine) {
		int memberId = options.memberId();
		if (machine != null && !of(memberId).cover(machine.versions())) {
			this.byMember.put(memberId, NEWEST);
		}
		this.required.remove(memberId);
		if (options.kind().isWitness()) {
			// It is never deployed with the application, and must follow every level
			this.byMember.put(memberId, NEWEST);
			this.checker.started(memberId, NEWEST);
			return options.withUpgrades(new UpgradeOptions(new Build(ALL.get(1), "1"), this.soakNanos));
		}
		this.checker.started(memberId, of(memberId));
		String name = Integer.toString(1 + ALL.indexOf(of(memberId)));
		return options.withUpgrades(new UpgradeOptions(new Build(of(memberId), name), this.soakNanos));
	}

	/**
	 * Return the newest versions that any primary has had in its log.
	 * @return the versions
	 */
	public Versions raised() {
		return this.checker.raised();
	}

	/**
	 * Return whether a member's release can stay in the group, even if an upgrade in the
	 * primary's log commits.
	 */
	boolean isCompatible(int memberId) {
		return !this.mixed || of(memberId).cover(this.checker.raised());
	}

	/**
	 * Return whether a replica stopped, as required, because its release is too old. A
	 * process of the oldest build must never receive a message that would make it stop.
	 */
	boolean isOutdated(ReplicaReport report) {
		Condition condition = report.condition();
		return condition != null && condition.code() == Code.OUTDATED
				&& of(report.memberId()).protocol() > Versions.OLDEST_PROTOCOL;
	}

	/**
	 * Return the checker for upgrades.
	 */
	UpgradeChecker checker() {
		return this.checker;
	}

	/**
	 * Check a replica after a step.
	 */
	void onStep(SimulatedReplica replica) {
		if (this.mixed) {
			this.checker.onStep(replica);
		}
	}

	/**
	 * Return a message as its receiver decodes it.
	 * @param sender the versions that the sender supported and required
	 * @param receiver the receiving member
	 * @param message the message that was sent
	 * @return the decoded message, or {@code null} if the connection's version cannot
	 * express it or the two ends cannot connect
	 */
	@Nullable PeerMessage read(ConnectionEnd sender, SimulatedReplica receiver, PeerMessage message) {
		if (!this.mixed || !receiver.isUp()) {
			return message;
		}
		ConnectionEnd end = endOf(receiver.memberId());
		int version = Math.min(sender.supported(), end.supported());
		if (version < Math.max(sender.required(), end.required())) {
			return null;
		}
		return (version == Versions.OLDEST_PROTOCOL) ? this.olderConnection.transmit(message) : message;
	}

	/**
	 * Deliver a received message to a replica.
	 */
	void deliver(SimulatedReplica receiver, PeerMessage message) {
		if (this.mixed && message instanceof Ping ping) {
			this.checker.reported(receiver.memberId(), ping);
		}
		receiver.replica().onMessage(message);
	}

	/**
	 * Return the connection endpoint of a running replica.
	 */
	ConnectionEnd endOf(int memberId) {
		return (!this.mixed) ? ConnectionEnd.FIRST
				: new ConnectionEnd(of(memberId).protocol(), this.required.getOrDefault(memberId, 0));
	}

	/**
	 * Make a process reject connections with an older protocol version from now on.
	 */
	void require(int memberId, int protocol) {
		this.required.put(memberId, protocol);
	}

	/**
	 * One end of a connection.
	 *
	 * @param supported the newest protocol version that the process supports
	 * @param required the oldest protocol version that it accepts
	 */
	record ConnectionEnd(int supported, int required) {

		private static final ConnectionEnd FIRST = new ConnectionEnd(Versions.OLDEST_PROTOCOL, 0);

	}

}
