package dev.viewstamped.internal.protocol.replica.options;

import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.internal.protocol.replica.port.BackupSource;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a replica.
 *
 * @param start how this incarnation of the replica starts
 * @param timing the intervals and timeouts
 * @param limits the limits
 * @param checkpoints the settings for checkpoints and log retention
 * @param upgrades the replica's build and the upgrade policy
 * @param advice the instructions for operators
 * @param backup the backup that a new group starts from, or {@code null} if it starts
 * empty
 * @param kind whether the replica is a full member or a witness
 * @param policy whether a group may form, and continue after a lost majority
 * @param autopilot how the group manages its own members, or {@code null} if an operator
 * does
 */
public record ReplicaOptions(StartOptions start, ReplicaTiming timing, ReplicaLimits limits,
		CheckpointOptions checkpoints, UpgradeOptions upgrades, Advice advice, @Nullable BackupSource backup,
		MemberKind kind, PolicySettings policy, @Nullable AutopilotOptions autopilot) {

	/**
	 * Uncommitted entries get a quarter of the log's memory, which leaves the rest for
	 * committed ones.
	 */
	private static final int UNCOMMITTED_LOG_DIVISOR = 4;

	public ReplicaOptions {
		Configuration configuration = start.configuration();
		if (kind.isWitness()) {
			// A witness must not be the first primary. A list of only one member is
			// exempt, because a process that has yet to join a group lists only itself
			if (configuration.epoch() == 0 && configuration.size() > 1
					&& configuration.primary(0) == start.memberId()) {
				throw new IllegalArgumentException("Member " + start.memberId()
						+ " bootstraps the group as its first member, so it cannot be a witness");
			}
			upgrades = new UpgradeOptions(upgrades.build().ofWitness(), upgrades.soakNanos(),
					upgrades.recordsFirstVersions());
		}
	}

	/**
	 * Create settings for a replica that bootstraps or recovers with the members of its
	 * configuration, and supports only the versions of the oldest build.
	 */
	public ReplicaOptions(int memberId, UUID processId, Configuration configuration, boolean mayBootstrap,
			ReplicaTiming timing, ReplicaLimits limits, CheckpointOptions checkpoints) {
		this(new StartOptions(memberId, processId, configuration, mayBootstrap), timing, limits, checkpoints,
				UpgradeOptions.OLDEST, Advice.GENERIC, null, MemberKind.FULL, PolicySettings.LISTED, null);
	}

	public ReplicaOptions withStart(StartOptions newStart) {
		return new ReplicaOptions(newStart, this.timing, this.limits, this.checkpoints, this.upgrades, this.advice,
				this.backup, this.kind, this.policy, this.autopilot);
	}

	public ReplicaOptions withUpgrades(UpgradeOptions newUpgrades) {
		return new ReplicaOptions(this.start, this.timing, this.limits, this.checkpoints, newUpgrades, this.advice,
				this.backup, this.kind, this.policy, this.autopilot);
	}

	public ReplicaOptions withAdvice(Advice newAdvice) {
		return new ReplicaOptions(this.start, this.timing, this.limits, this.checkpoints, this.upgrades, newAdvice,
				this.backup, this.kind, this.policy, this.autopilot);
	}

	public ReplicaOptions withBackup(@Nullable BackupSource source) {
		return new ReplicaOptions(this.start, this.timing, this.limits, this.checkpoints, this.upgrades, this.advice,
				source, this.kind, this.policy, this.autopilot);
	}

	public ReplicaOptions withKind(MemberKind newKind) {
		return new ReplicaOptions(this.start, this.timing, this.limits, this.checkpoints, this.upgrades, this.advice,
				this.backup, newKind, this.policy, this.autopilot);
	}

	public ReplicaOptions withPolicy(PolicySettings newPolicy) {
		return new ReplicaOptions(this.start, this.timing, this.limits, this.checkpoints, this.upgrades, this.advice,
				this.backup, this.kind, newPolicy, this.autopilot);
	}

	public ReplicaOptions withAutopilot(@Nullable AutopilotOptions newAutopilot) {
		return new ReplicaOptions(this.start, this.timing, this.limits, this.checkpoints, this.upgrades, this.advice,
				this.backup, this.kind, this.policy, newAutopilot);
	}

	/**
	 * Return the memory limit for uncommitted entries. The same limit applies to requests
	 * that are waiting to be appended.
	 */
	public long maxUncommittedBytes() {
		return this.checkpoints.maxLogBytes() / UNCOMMITTED_LOG_DIVISOR;
	}

}
