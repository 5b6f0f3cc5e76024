package dev.viewstamped.internal.boot.actuate;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

import dev.viewstamped.internal.diagnostics.ForcedRecoveryText;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.spi.actuate.EndpointPart;
import dev.viewstamped.internal.spi.actuate.JsonObject;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * Implements {@code POST /actuator/vr/recovery}. It answers once the new group is
 * durable.
 */
final class RecoveryOperation {

	static final String NAME = "recovery";

	static final String GONE = "gone";

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final long POLL_MILLIS = 10;

	private final VrNode node;

	private final int groupNumber;

	RecoveryOperation(VrNode node, int groupNumber) {
		this.node = node;
		this.groupNumber = groupNumber;
	}

	/**
	 * Force a recovery.
	 * @param gone the IDs of the members that the operator confirms to be gone
	 */
	WebEndpointResponse<OperationResponseBody> perform(List<String> gone) {
		for (String memberId : gone) {
			if (!memberId.strip().matches("\\d{1,5}")) {
				return EndpointPart.messageResponse(GroupOperations.UNPROCESSABLE,
						"gone contains '%s', which is not a member ID. Use a body such as {\"gone\":[1,2]}"
							.formatted(GroupOperations.truncate(memberId)));
			}
		}
		if (this.groupNumber > 0) {
			return refusal(new ForcedRecoveryOutcome.Refused(ForcedRecoveryOutcome.Reason.SEVERAL_GROUPS));
		}
		try {
			return await(this.node
				.forceRecovery(gone.stream().map(String::strip).map(Integer::valueOf).collect(Collectors.toSet())));
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
			return unconfirmed();
		}
		catch (ExecutionException | TimeoutException _) {
			return unconfirmed();
		}
	}

	private WebEndpointResponse<OperationResponseBody> await(CompletableFuture<ForcedRecoveryOutcome> request)
			throws InterruptedException, ExecutionException, TimeoutException {
		long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();
		ForcedRecoveryOutcome outcome = request.get(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
		if (outcome instanceof ForcedRecoveryOutcome.Refused refused) {
			return refusal(refused);
		}
		while (true) {
			ReplicaReport replica = Objects.requireNonNull(this.node.report().replica());
			if (outcome.equals(replica.recovered())) {
				return new WebEndpointResponse<>(describe(outcome));
			}
			if (replica.status() == Status.STOPPED || System.nanoTime() - deadlineNanos > 0) {
				return unconfirmed();
			}
			Thread.sleep(POLL_MILLIS);
		}
	}

	private static WebEndpointResponse<OperationResponseBody> refusal(ForcedRecoveryOutcome.Refused refused) {
		return new WebEndpointResponse<>(describe(refused), GroupOperations.CONFLICT);
	}

	private static WebEndpointResponse<OperationResponseBody> unconfirmed() {
		return EndpointPart.messageResponse(WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE,
				"The recovery is not confirmed, and may still take effect. Check the groupId and the condition in GET /actuator/vr");
	}

	/**
	 * Describe the status of forced recovery: the group that this group replaced, if any,
	 * and the outcome of the latest attempt to recover.
	 * @return the description, or {@code null} if there is nothing to report
	 */
	static @Nullable JsonObject describe(ForcedRecoveryReport report) {
		List<UUID> predecessors = report.ancestry().predecessors();
		return (predecessors.isEmpty() && report.latest() == null) ? null
				: new JsonObject()
					.with("predecessor", predecessors.isEmpty() ? null : Header.format(predecessors.getFirst()))
					.with("absent", predecessors.isEmpty() ? null : members(report.ancestry().absent()))
					.with("latest", report.latest(), RecoveryOperation::describe);
	}

	private static JsonObject describe(ForcedRecoveryOutcome outcome) {
		JsonObject described = new JsonObject().with("message", ForcedRecoveryText.of(outcome));
		return switch (outcome) {
			case ForcedRecoveryOutcome.Refused it ->
				described.with("reason", NodeDescription.label(it.reason()).replace('_', '-'))
					.with("members", members(it.replicas()));
			case ForcedRecoveryOutcome.Recovered it -> described.with("groupId", Header.format(it.groupId()))
				.with("predecessor", Header.format(it.predecessor()))
				.with("lastOpNumber", it.lastOpNumber())
				.with("opNumber", it.foundingOpNumber())
				.with("lostMembers", it.lost())
				.with("mayHaveLostCommands", !it.complete())
				.with("outOfContactMillis", TimeUnit.NANOSECONDS.toMillis(it.succession().outOfContactNanos()))
				.with("sessionsEnded", it.succession().sessionsEnded());
		};
	}

	private static List<JsonObject> members(List<Member> members) {
		return members.stream()
			.map((member) -> NodeDescription.member(member.memberId(),
					member.address().isEmpty() ? null : member.address()))
			.toList();
	}

}
