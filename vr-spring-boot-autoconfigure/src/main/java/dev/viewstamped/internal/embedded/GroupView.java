package dev.viewstamped.internal.embedded;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.status.NodeReport;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationContext;

/**
 * Status snapshot of the replicas in this JVM, used to find the primary and to determine
 * whether the group is ready.
 *
 * @param reports one report for each running member
 */
public record GroupView(List<NodeReport> reports) {

	public static GroupView of(List<? extends ApplicationContext> contexts) {
		List<NodeReport> reports = new ArrayList<>();
		for (ApplicationContext context : contexts) {
			reports.add(context.getBean(VrNode.class).report());
		}
		return new GroupView(reports);
	}

	/**
	 * Return whether all members are available and agree on the primary.
	 */
	public boolean ready() {
		ReplicaReport primary = primary();
		return primary != null && this.reports.stream()
			.map(NodeReport::replica)
			.allMatch((replica) -> replica != null && replica.available() && replica.view() == primary.view()
					&& replica.groupId().equals(primary.groupId()));
	}

	/**
	 * Find the primary.
	 * @return the available primary of the latest view, or {@code null} if there is none
	 */
	public @Nullable ReplicaReport primary() {
		long latestView = this.reports.stream()
			.map(NodeReport::replica)
			.filter(Objects::nonNull)
			.mapToLong(ReplicaReport::view)
			.max()
			.orElse(0);
		for (NodeReport report : this.reports) {
			ReplicaReport replica = report.replica();
			if (replica != null && replica.view() == latestView && report.status().isPrimary()) {
				return replica;
			}
		}
		return null;
	}

	public String describe() {
		List<String> members = new ArrayList<>();
		for (NodeReport report : this.reports) {
			ReplicaReport replica = report.replica();
			if (replica != null) {
				String condition = (report.condition() != null) ? " (" + report.condition().message() + ")" : "";
				members.add("member " + replica.memberId() + " " + replica.status().label() + " in view "
						+ replica.view() + condition);
			}
		}
		return String.join(", ", members);
	}

}
