package dev.viewstamped.internal.protocol.replica.port;

import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import org.jspecify.annotations.Nullable;

/**
 * Settings of a replica.
 *
 * @param memberId its member id
 * @param boot identity of this process: random, 128 bits, new with each start
 * @param configuration the configuration that it begins with: the first one, or that of
 * the group that was located
 * @param mayForm whether it takes part in forming a new group when no member has state
 * @param formationDelayNanos how long the members of a new group wait first for replicas
 * that know of one; longer than these take to dial them
 * @param located where the group was found to be before this life began, so that it
 * recovers as a member of that group, or follows it as a standby; {@code null} to form a
 * group or recover with the members of the first configuration
 * @param timing how long it waits
 * @param limits how much it takes
 * @param checkpoints settings of checkpoints and of the log's length
 * @param upgrades what it runs, and when the group goes on to newer versions
 * @param advice what it tells operators to do
 */
public record ReplicaOptions(int memberId, UUID boot, Configuration configuration, boolean mayForm,
		long formationDelayNanos, @Nullable GroupLocation located, ReplicaTiming timing, ReplicaLimits limits,
		CheckpointOptions checkpoints, UpgradeOptions upgrades, Advice advice) {

	/** So that the rest of the log may have the other parts. */
	private static final int UNCOMMITTED_PART_OF_LOG = 4;

	public ReplicaOptions {
		boolean standby = located != null && located.membership().standby(memberId) != null;
		if (!standby && !configuration.contains(memberId)) {
			throw new IllegalArgumentException("Member " + memberId + " is not in " + configuration.members());
		}
	}

	/**
	 * Settings of a replica that forms a group, or recovers, with the members of its
	 * configuration, and does no more than the oldest build can.
	 */
	public ReplicaOptions(int memberId, UUID boot, Configuration configuration, boolean mayForm, ReplicaTiming timing,
			ReplicaLimits limits, CheckpointOptions checkpoints) {
		this(memberId, boot, configuration, mayForm, 0, null, timing, limits, checkpoints, UpgradeOptions.OLDEST,
				Advice.GENERIC);
	}

	/**
	 * Settings of a life in a group that was located, which never takes part in forming a
	 * new one.
	 * @param location where the group is
	 * @param id the id there, of a member or of a standby
	 * @param newBoot identity of that life
	 * @return the settings
	 */
	public ReplicaOptions inGroup(GroupLocation location, int id, UUID newBoot) {
		return new ReplicaOptions(id, newBoot, location.membership().configuration(), false, this.formationDelayNanos,
				location, this.timing, this.limits, this.checkpoints, this.upgrades, this.advice);
	}

	/**
	 * Settings of a further life of the replica in the same process, which has given up
	 * the state that it had: it takes no part in forming a new group.
	 * @param newBoot identity of that life
	 * @return the settings
	 */
	public ReplicaOptions ofNextIncarnation(UUID newBoot) {
		return new ReplicaOptions(this.memberId, newBoot, this.configuration, false, this.formationDelayNanos,
				this.located, this.timing, this.limits, this.checkpoints, this.upgrades, this.advice);
	}

	/**
	 * These settings with another delay before a new group is formed.
	 * @param delayNanos how long to wait
	 * @return the settings
	 */
	public ReplicaOptions withFormationDelay(long delayNanos) {
		return new ReplicaOptions(this.memberId, this.boot, this.configuration, this.mayForm, delayNanos, this.located,
				this.timing, this.limits, this.checkpoints, this.upgrades, this.advice);
	}

	/**
	 * These settings of a replica that does more than the oldest build can.
	 * @param newUpgrades what it runs, and when the group goes on to newer versions
	 * @return the settings
	 */
	public ReplicaOptions withUpgrades(UpgradeOptions newUpgrades) {
		return new ReplicaOptions(this.memberId, this.boot, this.configuration, this.mayForm, this.formationDelayNanos,
				this.located, this.timing, this.limits, this.checkpoints, newUpgrades, this.advice);
	}

	/**
	 * These settings with instructions for operators.
	 * @param newAdvice has the instructions
	 * @return the settings
	 */
	public ReplicaOptions withAdvice(Advice newAdvice) {
		return new ReplicaOptions(this.memberId, this.boot, this.configuration, this.mayForm, this.formationDelayNanos,
				this.located, this.timing, this.limits, this.checkpoints, this.upgrades, newAdvice);
	}

	/**
	 * Memory that entries may take before they are committed, and so may requests that
	 * wait for a place in the log.
	 * @return bytes
	 */
	public long maxUncommittedBytes() {
		return this.checkpoints.maxLogBytes() / UNCOMMITTED_PART_OF_LOG;
	}

}
