package dev.viewstamped.internal.protocol.replica.port;

import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a replica.
 *
 * @param memberId the member ID
 * @param boot the process ID, a random 128-bit value that changes with each start
 * @param configuration the initial configuration, which is either the first one or that
 * of the located group
 * @param mayForm whether the replica may bootstrap a new group if no member has state
 * @param formationDelayNanos how long the replica listens for peers that know of an
 * existing group before it bootstraps. Must exceed the time that those peers need to
 * connect.
 * @param located the group location discovered before this incarnation started. The
 * replica recovers as a member of that group or follows it as a standby. If {@code null},
 * it bootstraps or recovers with the members of the first configuration.
 * @param timing the intervals and timeouts
 * @param limits the limits
 * @param checkpoints the settings for checkpoints and log retention
 * @param upgrades the replica's build and the upgrade policy
 * @param advice the source of instructions for operators
 */
public record ReplicaOptions(int memberId, UUID boot, Configuration configuration, boolean mayForm,
		long formationDelayNanos, @Nullable GroupLocation located, ReplicaTiming timing, ReplicaLimits limits,
		CheckpointOptions checkpoints, UpgradeOptions upgrades, Advice advice) {

	/**
	 * Uncommitted entries get a quarter of the log's memory, which leaves the rest for
	 * committed ones.
	 */
	private static final int UNCOMMITTED_PART_OF_LOG = 4;

	public ReplicaOptions {
		boolean standby = located != null && located.membership().standby(memberId) != null;
		if (!standby && !configuration.contains(memberId)) {
			throw new IllegalArgumentException("Member " + memberId + " is not in " + configuration.members());
		}
	}

	/**
	 * Create settings for a replica that bootstraps or recovers with the members of its
	 * configuration, and supports only the versions of the oldest build.
	 */
	public ReplicaOptions(int memberId, UUID boot, Configuration configuration, boolean mayForm, ReplicaTiming timing,
			ReplicaLimits limits, CheckpointOptions checkpoints) {
		this(memberId, boot, configuration, mayForm, 0, null, timing, limits, checkpoints, UpgradeOptions.OLDEST,
				Advice.GENERIC);
	}

	/**
	 * Return settings for an incarnation in a located group. That incarnation never
	 * bootstraps a new group.
	 * @param location the location of the group
	 * @param id the ID of the member or standby in that group
	 * @param newBoot the process ID of the new incarnation
	 * @return the new settings
	 */
	public ReplicaOptions inGroup(GroupLocation location, int id, UUID newBoot) {
		return new ReplicaOptions(id, newBoot, location.membership().configuration(), false, this.formationDelayNanos,
				location, this.timing, this.limits, this.checkpoints, this.upgrades, this.advice);
	}

	/**
	 * Return settings for the next incarnation of this replica in the same process, after
	 * it has discarded its state. That incarnation never bootstraps a new group.
	 * @param newBoot the process ID of the new incarnation
	 * @return the new settings
	 */
	public ReplicaOptions ofNextIncarnation(UUID newBoot) {
		return new ReplicaOptions(this.memberId, newBoot, this.configuration, false, this.formationDelayNanos,
				this.located, this.timing, this.limits, this.checkpoints, this.upgrades, this.advice);
	}

	/**
	 * Return a copy of these settings with a different bootstrap delay.
	 * @param delayNanos how long to wait before bootstrapping
	 * @return the new settings
	 */
	public ReplicaOptions withFormationDelay(long delayNanos) {
		return new ReplicaOptions(this.memberId, this.boot, this.configuration, this.mayForm, delayNanos, this.located,
				this.timing, this.limits, this.checkpoints, this.upgrades, this.advice);
	}

	/**
	 * Return a copy of these settings with different upgrade options.
	 * @param newUpgrades the replica's build and the upgrade policy
	 * @return the new settings
	 */
	public ReplicaOptions withUpgrades(UpgradeOptions newUpgrades) {
		return new ReplicaOptions(this.memberId, this.boot, this.configuration, this.mayForm, this.formationDelayNanos,
				this.located, this.timing, this.limits, this.checkpoints, newUpgrades, this.advice);
	}

	/**
	 * Return a copy of these settings with different instructions for operators.
	 * @param newAdvice the source of the instructions
	 * @return the new settings
	 */
	public ReplicaOptions withAdvice(Advice newAdvice) {
		return new ReplicaOptions(this.memberId, this.boot, this.configuration, this.mayForm, this.formationDelayNanos,
				this.located, this.timing, this.limits, this.checkpoints, this.upgrades, newAdvice);
	}

	/**
	 * Return the memory limit for uncommitted entries. The same limit applies to requests
	 * that are waiting to be appended.
	 * @return the limit in bytes
	 */
	public long maxUncommittedBytes() {
		return this.checkpoints.maxLogBytes() / UNCOMMITTED_PART_OF_LOG;
	}

}
