package dev.viewstamped.simulator;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.internal.io.wire.OlderLink;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.port.UpgradeOptions;
import org.jspecify.annotations.Nullable;

/**
 * Which release each member runs, and what comes of that on a link: plays what the links
 * of production do, with their codec. A message is written in the version that both ends
 * know, without what is newer; what cannot be said in it is not sent. Once one end has
 * executed that the group has gone on, it refuses a process that cannot follow.
 */
public final class Releases {

	/** From the oldest to the newest. */
	static final List<Versions> ALL = List.of(Versions.FIRST, new Versions(Versions.NEWEST_PROTOCOL, 0),
			new Versions(Versions.NEWEST_PROTOCOL, 1));

	static final Versions NEWEST = ALL.get(ALL.size() - 1);

	private final Cluster cluster;

	private final SplittableRandom random;

	private final UpgradeChecker checker;

	private final Map<Integer, Versions> byMember = new TreeMap<>();

	private final Map<Integer, Integer> required = new TreeMap<>();

	private final OlderLink olderLink = new OlderLink(Versions.OLDEST_PROTOCOL);

	private boolean mixed;

	private long soakNanos;

	Releases(Cluster cluster) {
		this.cluster = cluster;
		this.random = new SplittableRandom(cluster.options().seed() * 53);
		this.checker = new UpgradeChecker(cluster);
		this.mixed = cluster.options().mixesReleases();
		this.soakNanos = this.mixed ? this.random.nextLong(2 * cluster.options().viewChangeTimeoutNanos())
				: UpgradeOptions.NEVER;
	}

	/**
	 * Say how long the group waits before it goes on to newer versions.
	 * @param nanos nanoseconds, or {@link UpgradeOptions#NEVER}
	 */
	public void setSoak(long nanos) {
		this.soakNanos = nanos;
	}

	/**
	 * Processes of a member that start from now on are of a release.
	 * @param memberId the member
	 * @param release what they can do
	 */
	public void set(int memberId, Versions release) {
		this.mixed = true;
		this.byMember.put(memberId, release);
	}

	/**
	 * What the processes of a member can do.
	 * @param memberId the member
	 * @return the newest versions
	 */
	public Versions of(int memberId) {
		if (!this.mixed) {
			return Versions.FIRST;
		}
		return this.byMember.computeIfAbsent(memberId, (id) -> {
			Versions any = ALL.get(this.cluster.options().mixesReleases() ? this.random.nextInt(ALL.size()) : 0);
			return any.cover(this.checker.raised()) ? any : NEWEST;
		});
	}

	/**
	 * A process of a member starts. A directory that a newer release has written refuses
	 * an older one, and an operator starts the newest.
	 */
	ReplicaOptions start(ReplicaOptions options, @Nullable SimulatedMachine machine) {
		int memberId = options.memberId();
		if (machine != null && !of(memberId).cover(machine.versions())) {
			this.byMember.put(memberId, NEWEST);
		}
		this.required.remove(memberId);
		this.checker.started(memberId, of(memberId));
		String name = Integer.toString(1 + ALL.indexOf(of(memberId)));
		return options.withUpgrades(new UpgradeOptions(new Build(of(memberId), name), this.soakNanos));
	}

	/**
	 * The newest versions that a primary has ever had in its log.
	 * @return the versions
	 */
	public Versions raised() {
		return this.checker.raised();
	}

	/**
	 * Whether a member runs a release that can go on with the group, also if what the
	 * primary has in its log is committed.
	 */
	boolean isFit(int memberId) {
		return !this.mixed || of(memberId).cover(this.checker.raised());
	}

	/**
	 * Whether a replica has stopped because its release is too old, as it has to. Nothing
	 * may ever reach a process of the oldest build that would make it do so.
	 */
	boolean isOutdated(ReplicaReport report) {
		Condition condition = report.condition();
		return condition != null && condition.code() == Code.OUTDATED
				&& of(report.memberId()).protocol() > Versions.OLDEST_PROTOCOL;
	}

	/**
	 * What checks how a group goes on.
	 */
	UpgradeChecker checker() {
		return this.checker;
	}

	/**
	 * A replica has made a step.
	 */
	void stepped(SimulatedReplica replica) {
		if (this.mixed) {
			this.checker.stepped(replica);
		}
	}

	/**
	 * A message as its receiver reads it.
	 * @param sender what its sender was able to do, and had agreed on
	 * @param receiver the member that it arrives at
	 * @param message what was sent
	 * @return {@code null} if it cannot be said in the version of the link, or there is
	 * no link
	 */
	@Nullable PeerMessage read(LinkEnd sender, SimulatedReplica receiver, PeerMessage message) {
		if (!this.mixed || !receiver.isUp()) {
			return message;
		}
		LinkEnd end = endOf(receiver.memberId());
		int version = Math.min(sender.able(), end.able());
		if (version < Math.max(sender.required(), end.required())) {
			return null;
		}
		return (version == Versions.OLDEST_PROTOCOL) ? this.olderLink.carry(message) : message;
	}

	/**
	 * A replica gets to a message that has arrived.
	 */
	void deliver(SimulatedReplica receiver, PeerMessage message) {
		if (this.mixed && message instanceof Ping ping) {
			this.checker.heard(receiver.memberId(), ping);
		}
		receiver.replica().onMessage(message);
	}

	/**
	 * The end of the links of a replica that is up.
	 */
	LinkEnd endOf(int memberId) {
		return (!this.mixed) ? LinkEnd.FIRST
				: new LinkEnd(of(memberId).protocol(), this.required.getOrDefault(memberId, 0));
	}

	/**
	 * A process refuses links that have an older version of the protocol from now on.
	 */
	void require(int memberId, int protocol) {
		this.required.put(memberId, protocol);
	}

	/**
	 * One end of a link.
	 *
	 * @param able the newest version of the protocol that its process speaks
	 * @param required the oldest one that it accepts
	 */
	record LinkEnd(int able, int required) {

		private static final LinkEnd FIRST = new LinkEnd(Versions.OLDEST_PROTOCOL, 0);

	}

}
