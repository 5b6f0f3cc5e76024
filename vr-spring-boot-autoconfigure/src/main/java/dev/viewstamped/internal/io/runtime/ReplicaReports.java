package dev.viewstamped.internal.io.runtime;

import dev.viewstamped.internal.protocol.replica.port.Condition.Recovering.Phase;
import dev.viewstamped.internal.protocol.replica.port.Condition.Failed.Activity;
import dev.viewstamped.GroupCondition.Code;
import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.io.storage.StorageException;
import dev.viewstamped.internal.io.transport.ConnectionReport;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.QuorumReport;
import dev.viewstamped.internal.protocol.replica.port.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.port.ReplicaStatistics;
import dev.viewstamped.internal.protocol.replica.port.Role;
import dev.viewstamped.internal.protocol.replica.port.Status;

/**
 * Static helpers for replica status reports: build them for a replica that is not
 * running, fill in current addresses, and classify why a replica has stopped.
 */
final class ReplicaReports {

	/**
	 * What a replica waits for that was not started.
	 */
	static final Condition NOT_STARTED = new Condition.Recovering(Phase.NOT_STARTED);

	private static final int UNKNOWN = -1;

	private ReplicaReports() {
	}

	/**
	 * Whether a replica has stopped because its state cannot be trusted, so that it helps
	 * to take that of the other members.
	 * @param report its report
	 * @return {@code true} if it has
	 */
	static boolean isRepairable(ReplicaReport report) {
		Condition condition = report.condition();
		return report.status() == Status.STOPPED && condition != null && condition.code() == Code.DIVERGED;
	}

	/**
	 * Whether a replica has stopped because of what happened in its process, such as a
	 * lack of memory. A new process takes the state from the others, or from its disk. A
	 * disk that fails, or a later process with the same identity, would be there again.
	 * @param report its report
	 * @return {@code true} if it has
	 */
	static boolean isMendedByRestart(ReplicaReport report) {
		Condition condition = report.condition();
		return report.status() == Status.STOPPED && condition != null && condition.code() == Code.HANDLER_ERROR;
	}

	/**
	 * A replica that was not started.
	 * @param options its settings
	 * @return the report
	 */
	static ReplicaReport beforeStart(ReplicaOptions options) {
		int size = options.configuration().size();
		return new ReplicaReport(Header.NO_GROUP, options.memberId(), Role.NONE, Status.RECOVERING, 0, UNKNOWN, 0, 0, 0,
				options.configuration(), new QuorumReport(size, 1), NOT_STARTED, List.of(), ReplicaStatistics.NONE,
				false);
	}

	/**
	 * A process that has no place in its group yet.
	 * @param address where it is reached
	 * @param condition what it waits for
	 * @return the report, with no member id
	 */
	static ReplicaReport withoutPlace(String address, Condition condition) {
		Configuration itself = new Configuration(0, List.of(new Member(UNKNOWN, address)));
		return new ReplicaReport(Header.NO_GROUP, UNKNOWN, Role.NONE, Status.RECOVERING, 0, UNKNOWN, 0, 0, 0, itself,
				new QuorumReport(1, 0), condition, List.of(), ReplicaStatistics.NONE, false);
	}

	/**
	 * What has ended the loop of a replica.
	 * @param failure what was thrown
	 * @return the condition
	 */
	static Condition failure(Throwable failure) {
		if (failure instanceof StorageException ex) {
			return new Condition.DiskFailed(ex.getMessage() + ". " + ex.getCure(), ex);
		}
		return new Condition.Failed(Activity.EVENT_LOOP, 0, failure);
	}

	/**
	 * A report with the addresses that are in use now.
	 * @param report the report
	 * @param ownAddress the replica's own address
	 * @param links its links
	 * @return the report
	 */
	static ReplicaReport withAddresses(ReplicaReport report, String ownAddress, List<ConnectionReport> links) {
		List<Member> members = new ArrayList<>();
		for (Member member : report.configuration().members()) {
			String address = member.address();
			if (member.memberId() == report.memberId()) {
				address = ownAddress;
			}
			for (ConnectionReport link : links) {
				if (link.memberId() == member.memberId() && !link.address().isEmpty()) {
					address = link.address();
				}
			}
			members.add(new Member(member.memberId(), address));
		}
		return report.withConfiguration(new Configuration(report.configuration().epoch(), members));
	}

}
