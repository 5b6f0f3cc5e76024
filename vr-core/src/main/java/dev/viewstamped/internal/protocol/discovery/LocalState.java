package dev.viewstamped.internal.protocol.discovery;

import java.util.List;

import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import org.jspecify.annotations.Nullable;

/**
 * What a process is doing when a round of discovery starts or ends.
 *
 * @param waiting whether it neither runs a replica nor asks a group for admission
 * @param report the report of its replica, if it runs one
 * @param memberId the ID of that replica, or of the one in its directory
 * @param group the group of that replica, if it has state
 * @param voters the replicas whose consent its automatic forced recovery is asking for
 * @param mayLoseCommands whether its suspended replica or its retained state may serve
 * without an operator, although it may lack acknowledged commands
 * @param shutdown the application's shutdown, if it has begun
 */
public record LocalState(boolean waiting, @Nullable ReplicaReport report, int memberId, @Nullable GroupSummary group,
		List<Member> voters, boolean mayLoseCommands, @Nullable Shutdown shutdown) {

	@Nullable Condition condition() {
		return (this.report != null) ? this.report.condition() : null;
	}

	/**
	 * A shutdown in progress.
	 *
	 * @param sinceNanos when the application announced it
	 * @param foundedGroup whether the process has completed a forced recovery since, so
	 * that the other instances have yet to fetch the state from it
	 */
	public record Shutdown(long sinceNanos, boolean foundedGroup) {
	}

}
