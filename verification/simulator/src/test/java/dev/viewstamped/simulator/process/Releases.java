package dev.viewstamped.simulator.process;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.UpgradeOptions;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.simulator.check.UpgradeChecker;
import dev.viewstamped.simulator.disk.SimulatedMachine;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the release that each member runs. All releases use the same protocol version,
 * and differ in their application level, which a group raises in the same way.
 */
public final class Releases {

	/** All releases, from oldest to newest. */
	public static final List<Versions> ALL = List.of(atLevel(0), atLevel(1), atLevel(2));

	public static final Versions NEWEST = ALL.get(ALL.size() - 1);

	private final Cluster cluster;

	private final SplittableRandom random;

	private final UpgradeChecker checker;

	private final Map<Integer, Versions> byMember = new TreeMap<>();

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
	 * Return the versions that a release with the given application level supports.
	 */
	public static Versions atLevel(int level) {
		return new Versions(Versions.NEWEST_PROTOCOL, level);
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
	 * Return the options for a starting process. An older release cannot open a directory
	 * that a newer one wrote, so in that case the newest release is started instead, as
	 * an operator would do.
	 */
	ReplicaOptions start(ReplicaOptions options, @Nullable SimulatedMachine machine) {
		int memberId = options.start().memberId();
		if (machine != null && !of(memberId).cover(machine.versions())) {
			this.byMember.put(memberId, NEWEST);
		}
		if (options.kind().isWitness()) {
			// It is never deployed with the application, and must follow every level
			this.byMember.put(memberId, NEWEST);
			this.checker.started(memberId, NEWEST);
			return options.withUpgrades(upgrades(new Build(ALL.get(0), "1")));
		}
		this.checker.started(memberId, of(memberId));
		String name = Integer.toString(1 + ALL.indexOf(of(memberId)));
		return options.withUpgrades(upgrades(new Build(of(memberId), name)));
	}

	/**
	 * Random runs start their log as a deployed group does. Stories start with an empty
	 * one, so that their op-numbers count their commands.
	 */
	private UpgradeOptions upgrades(Build build) {
		return new UpgradeOptions(build, this.soakNanos, this.cluster.options().faultNanos() > 0);
	}

	/**
	 * Return the newest versions that any primary has had in its log.
	 */
	public Versions raised() {
		return this.checker.raised();
	}

	/**
	 * Return whether a member's release can stay in the group, even if an upgrade in the
	 * primary's log commits.
	 */
	public boolean isCompatible(int memberId) {
		return !this.mixed || of(memberId).cover(this.checker.raised());
	}

	/**
	 * Return whether a replica stopped, as required, because its release is too old.
	 */
	boolean isOutdated(ReplicaReport report) {
		Condition condition = report.condition();
		return condition != null && condition.code() == Code.OUTDATED
				&& !report.membership().upgrade().build().newest().cover(raised());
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
	 * Deliver a received message to a replica.
	 */
	void deliver(SimulatedReplica receiver, PeerMessage message) {
		if (this.mixed && message instanceof Ping ping) {
			this.checker.reported(receiver.memberId(), ping);
		}
		receiver.replica().onMessage(message);
	}

}
