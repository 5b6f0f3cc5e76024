package dev.viewstamped.internal.node;

import java.util.Collections;
import java.util.List;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupChange;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Condition.Failed.Activity;
import dev.viewstamped.internal.protocol.replica.report.Condition.Recovering.Phase;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryReport;
import dev.viewstamped.internal.protocol.replica.report.MembershipReport;
import dev.viewstamped.internal.protocol.replica.report.QuorumReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaStatistics;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.report.UpgradeReport;
import dev.viewstamped.internal.protocol.replica.report.WitnessReport;
import dev.viewstamped.internal.storage.StorageException;

/**
 * Static helpers for replica status reports. They build reports for a replica that is not
 * running, and classify why a replica has stopped.
 */
public final class ReplicaReports {

	/**
	 * The condition of a replica that has not been started.
	 */
	public static final Condition NOT_STARTED = new Condition.Recovering(Phase.NOT_STARTED);

	private static final int UNKNOWN = -1;

	private ReplicaReports() {
	}

	/**
	 * Return whether a replica has stopped or waits because its state is not that of the
	 * running group, so that fetching that group's state would fix it.
	 */
	public static boolean isRepairable(ReplicaReport report) {
		return switch (report.condition()) {
			case null -> false;
			case Condition.Discovering it -> it.code() == Code.GROUP_MISMATCH;
			case Condition.Succeeded _, Condition.Yielded _, Condition.Fenced _, Condition.OtherGroup _ ->
				report.status() == Status.STOPPED;
			case Condition other -> report.status() == Status.STOPPED && other.code() == Code.DIVERGED;
		};
	}

	/**
	 * Return whether a replica has stopped and restarting the process would fix it. This
	 * applies after a handler or storage error, and to a replica in memory mode whose
	 * group was replaced. The restart destroys nothing, because the state of a stopped
	 * replica cannot be read. A restart does not fix wrong settings, an old release or an
	 * unusable state on disk, and would compete with a newer process for the member ID.
	 * @param durable whether the replica keeps its state on disk
	 */
	public static boolean needsRestart(ReplicaReport report, boolean durable) {
		Condition condition = report.condition();
		return report.status() == Status.STOPPED && condition != null && (condition.code() == Code.HANDLER_ERROR
				|| condition.code() == Code.STORAGE_ERROR || (!durable && condition instanceof Condition.OtherGroup));
	}

	public static ReplicaReport beforeStart(ReplicaOptions options) {
		int size = options.start().configuration().size();
		return new ReplicaReport(Header.NO_GROUP, options.start().memberId(), Role.NONE, Status.RECOVERING, 0, UNKNOWN,
				0, 0, 0, options.start().configuration(), new QuorumReport(size, 1), NOT_STARTED, List.of(),
				ReplicaStatistics.NONE, withoutGroup(options.start().configuration(), options));
	}

	public static ReplicaReport notJoined(String address, Condition condition, ReplicaOptions options) {
		Configuration itself = new Configuration(0, List.of(new Member(UNKNOWN, address)));
		return new ReplicaReport(Header.NO_GROUP, UNKNOWN, Role.NONE, Status.RECOVERING, 0, UNKNOWN, 0, 0, 0, itself,
				new QuorumReport(1, 0), condition, List.of(), ReplicaStatistics.NONE, withoutGroup(itself, options));
	}

	private static MembershipReport withoutGroup(Configuration configuration, ReplicaOptions options) {
		MemberKind kind = options.kind();
		return new MembershipReport(false,
				new GroupChange(configuration.epoch(), GroupChange.Phase.NONE, List.of(), null), null, List.of(),
				Versions.FIRST, UpgradeReport.NONE, false, null, new WitnessReport(kind, Collections.emptySortedMap(),
						0, 0, false, kind.keepsState() ? 0 : options.checkpoints().maxLogBytes()),
				ForcedRecoveryReport.NONE);
	}

	public static Condition failure(Throwable failure) {
		if (failure instanceof StorageException ex) {
			return new Condition.DiskFailed(ex.getMessage() + ". " + ex.getRemedy(), ex);
		}
		return new Condition.Failed(Activity.EVENT_LOOP, 0, failure);
	}

}
