package dev.viewstamped.simulator.groups;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.port.BackupSource;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.BackupHeader;
import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.check.StateChecker;
import org.jspecify.annotations.Nullable;

/**
 * One of the groups of a {@link Deployment}.
 */
final class SimulatedGroup {

	private final Deployment deployment;

	private final int number;

	private final List<SimulatedMember> members = new ArrayList<>();

	private final Map<UUID, StateChecker> stateCheckers = new HashMap<>();

	private @Nullable BackupFile backup;

	private Release release = Release.LEDGER_ONLY;

	private long quotaBytes = Long.MAX_VALUE;

	private boolean started;

	private boolean established;

	private boolean lost;

	SimulatedGroup(Deployment deployment, int number, int size, long skewNanos) {
		this.deployment = deployment;
		this.number = number;
		for (int memberId = 0; memberId < size; memberId++) {
			this.members.add(new SimulatedMember(deployment, this, memberId, skewNanos));
		}
	}

	int number() {
		return this.number;
	}

	List<SimulatedMember> members() {
		return this.members;
	}

	Map<UUID, StateChecker> stateCheckers() {
		return this.stateCheckers;
	}

	List<Integer> nodes() {
		return this.members.stream().map(SimulatedMember::node).toList();
	}

	void start() {
		this.started = true;
		this.members.forEach(SimulatedMember::start);
	}

	/**
	 * Start all members with another release, after a crash if they are running.
	 */
	void deploy(Release next) {
		stop();
		this.release = next;
		start();
	}

	/**
	 * Set the release of the members that start from now on.
	 */
	void setRelease(Release next) {
		this.release = next;
	}

	/**
	 * Set the quota of the members that start from now on.
	 */
	void setQuota(long bytes) {
		this.quotaBytes = bytes;
	}

	long quotaBytes() {
		return this.quotaBytes;
	}

	Release release() {
		return this.release;
	}

	/**
	 * Shut down all members, which nobody restarts.
	 */
	void stop() {
		this.started = false;
		this.members.stream().filter(SimulatedMember::isUp).forEach(SimulatedMember::crash);
	}

	/**
	 * Lose all processes and disks.
	 */
	void loseState() {
		this.deployment.log().note("group " + this.number + " loses its state");
		discardState();
		this.lost = true;
	}

	/**
	 * Replace the group with a new one that starts from a backup.
	 */
	void restore(BackupFile file) {
		discardState();
		this.lost = false;

		this.backup = file;
		start();
	}

	/**
	 * Variant of {@link #restore} for a backup from which the group must not serve.
	 */
	void restoreUnfit(BackupFile file) {
		restore(file);
		this.lost = true;
	}

	void discardState() {
		stop();
		this.members.forEach(SimulatedMember::replaceDisk);
		this.established = false;
		this.backup = null;
	}

	ReplicaOptions replicaOptions(int memberId, UUID processId) {
		List<Member> configuration = new ArrayList<>();
		this.members.forEach((member) -> configuration.add(new Member(configuration.size(), member.address())));
		BackupFile file = this.backup;
		return this.deployment.options()
			.replicaOptions(memberId, processId, new Configuration(0, configuration), !this.established,
					this.release.level(), this.quotaBytes)
			.withBackup((file != null) ? new FixedBackup(file) : null);
	}

	/**
	 * Take note of a member's new status or view.
	 */
	void changed(SimulatedMember member, ReplicaReport report) {
		InvariantViolation.check(report.status() != Status.STOPPED || this.lost, "NOT-STOPPED", "%s stopped: %s",
				member.name(), report.condition());

	}

	/**
	 * Return whether the group still has its state if a member crashes now.
	 */
	boolean survivesCrashOf(SimulatedMember victim) {
		if (!this.established) {
			this.established = this.members.stream()
				.allMatch((member) -> member.hasState() && member.replica().report().appliedNumber() > 0);
		}
		return this.established && (this.deployment.options().durable() || (this.members.size() > 1
				&& this.members.stream().allMatch((member) -> member == victim || member.hasState())));
	}

	/**
	 * Return the primary of the latest view.
	 * @return the member, or {@code null} if there is none
	 */
	@Nullable SimulatedMember primary() {
		return this.members.stream()
			.filter(SimulatedMember::isPrimary)
			.max(Comparator.comparingLong((member) -> member.report().view()))
			.orElse(null);
	}

	boolean isStarted() {
		return this.started;
	}

	/**
	 * Return whether the group has lost its state. Its members may run again, as a new
	 * group under the old number.
	 */
	boolean isLost() {
		return this.lost;
	}

	private record FixedBackup(BackupFile read) implements BackupSource {

		@Override
		public BackupHeader readHeader() {
			return this.read.header();
		}

	}

}
