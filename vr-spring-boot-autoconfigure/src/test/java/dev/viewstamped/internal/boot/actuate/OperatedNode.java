package dev.viewstamped.internal.boot.actuate;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorReply;
import dev.viewstamped.internal.protocol.message.OperatorRequest;
import dev.viewstamped.internal.protocol.model.GroupChange;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.status.NodeReport;

/**
 * A {@link VrNode} stub that records operator requests and returns a preset reply.
 */
public final class OperatedNode implements VrNode {

	private final List<String> requests = new ArrayList<>();

	private NodeReport report = Reports.reconfigured();

	private CompletableFuture<OperatorReply> reply = new CompletableFuture<>();

	public void setReport(NodeReport report) {
		this.report = report;
	}

	public void reply(CompletableFuture<OperatorReply> reply) {
		this.reply = reply;
	}

	public void reply(OperatorReply.Outcome outcome, String message, long opNumber) {
		reply(outcome, message, opNumber, GroupChange.Phase.TRANSITIONING);
	}

	public void reply(OperatorReply.Outcome outcome, String message, long opNumber, GroupChange.Phase phase) {
		this.reply = CompletableFuture
			.completedFuture(new OperatorReply(new UUID(1, 2), 3, outcome, message, opNumber, Reports.change(phase)));
	}

	/**
	 * Return the recorded requests as strings.
	 */
	public List<String> requests() {
		return List.copyOf(this.requests);
	}

	@Override
	public NodeReport report() {
		return this.report;
	}

	@Override
	public CompletableFuture<OperatorReply> operate(OperatorCommand command, long expectedEpoch, List<String> members,
			int replicationQuorumMax, Duration timeout) {
		String limit = (replicationQuorumMax != OperatorRequest.INHERIT) ? " limit " + replicationQuorumMax : "";
		this.requests.add(command + " " + expectedEpoch + " " + members + limit + " " + timeout);
		return this.reply;
	}

}
