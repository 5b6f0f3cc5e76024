package dev.viewstamped.internal.boot.actuate;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.node.RepairResult;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorReply;
import dev.viewstamped.internal.protocol.message.OperatorRequest;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupChange;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.spi.actuate.EndpointPart;
import dev.viewstamped.internal.spi.actuate.JsonObject;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * Implements the Actuator endpoint's reconfiguration, leadership transfer and upgrade
 * operations by forwarding them to the primary. Unlike the rest of the endpoint, these
 * operations wait for a response.
 */
public final class GroupOperations {

	public static final int ACCEPTED = 202;

	public static final int CONFLICT = 409;

	public static final int UNPROCESSABLE = 422;

	private static final Duration RECONFIGURATION_TIMEOUT = Duration.ofSeconds(60);

	private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(10);

	private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(2);

	/** Extra time for a response that arrives just at the timeout. */
	private static final Duration GRACE = Duration.ofSeconds(1);

	private static final int MAX_ADDRESS_LENGTH = 255;

	/** The value of {@code replicationQuorumMax} that removes the limit. */
	private static final String NO_LIMIT = "null";

	private final VrNode node;

	GroupOperations(VrNode node) {
		this.node = node;
	}

	WebEndpointResponse<OperationResponseBody> repair() {
		RepairResult result = this.node.repair();
		return new WebEndpointResponse<>(
				new JsonObject().with("started", result.started()).with("message", result.message()),
				result.started() ? ACCEPTED : CONFLICT);
	}

	WebEndpointResponse<OperationResponseBody> reconfigure(@Nullable String expectedEpoch,
			@Nullable List<String> members, @Nullable String replicationQuorumMax) {
		String validationError = validationError(expectedEpoch, members, replicationQuorumMax);
		if (validationError != null || expectedEpoch == null) {
			return EndpointPart.messageResponse(UNPROCESSABLE, String.valueOf(validationError));
		}
		List<String> addresses = (members != null) ? members.stream().map(String::strip).toList() : List.of();
		OperatorReply reply;
		try {
			reply = send(OperatorCommand.RECONFIGURE, Long.parseLong(expectedEpoch.strip()), addresses,
					parseLimit(replicationQuorumMax), RECONFIGURATION_TIMEOUT);
		}
		catch (VrException ex) {
			return EndpointPart.messageResponse(WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE, ex.getMessage()
					+ ". The reconfiguration may still be in progress. Check GET …/reconfiguration; it is safe to "
					+ "repeat the same request");
		}
		return switch (reply.outcome()) {
			case ACCEPTED -> new WebEndpointResponse<>(
					new JsonObject().with("opNumber", reply.opNumber())
						.with("members", (members != null) ? configured(reply.change(), addresses) : currentMembers()),
					ACCEPTED);
			case CONFLICT -> EndpointPart.messageResponse(CONFLICT, reply.message());
			case INVALID -> EndpointPart.messageResponse(UNPROCESSABLE, reply.message());
			case NO_PRIMARY ->
				EndpointPart.messageResponse(WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE, reply.message());
		};
	}

	private static @Nullable String validationError(@Nullable String expectedEpoch, @Nullable List<String> members,
			@Nullable String replicationQuorumMax) {
		if (expectedEpoch == null) {
			return "expectedEpoch is missing. Set it to the current epoch, which GET …/epoch shows";
		}
		if (!expectedEpoch.strip().matches("\\d{1,18}")) {
			return "expectedEpoch must be a non-negative number, but was '" + truncate(expectedEpoch) + "'";
		}
		if (replicationQuorumMax != null && !isLimit(replicationQuorumMax.strip())) {
			return "replicationQuorumMax must be a whole number of at least " + Configuration.MIN_REPLICATION_QUORUM
					+ ", so that a command survives the loss of a member, but was '" + truncate(replicationQuorumMax)
					+ "'. Omit it to keep the current quorums, or set it to null to use majorities";
		}
		if (replicationQuorumMax != null && members != null && members.isEmpty()) {
			return "members is empty. List the addresses of all members of the new group, or omit it to keep the members";
		}
		if (members == null) {
			return (replicationQuorumMax != null) ? null
					: "members is missing. List the addresses of all members of the new group as host:port";
		}
		if (members.size() > Configuration.MAX_MEMBERS) {
			return "members lists " + members.size() + " addresses, but a group can have at most "
					+ Configuration.MAX_MEMBERS + " members";
		}
		for (String member : members) {
			if (member.isBlank() || member.length() > MAX_ADDRESS_LENGTH) {
				return "members contains '" + truncate(member) + "', which is not an address of the form host:port";
			}
		}
		return null;
	}

	private static boolean isLimit(String value) {
		return value.equals(NO_LIMIT)
				|| (value.matches("\\d{1,9}") && Integer.parseInt(value) >= Configuration.MIN_REPLICATION_QUORUM);
	}

	private static int parseLimit(@Nullable String value) {
		if (value == null) {
			return OperatorRequest.INHERIT;
		}
		return value.strip().equals(NO_LIMIT) ? Configuration.MAJORITIES : Integer.parseInt(value.strip());
	}

	public static String truncate(String value) {
		return (value.length() > 50) ? value.substring(0, 50) + "…" : value;
	}

	/**
	 * Return the members of the new configuration. A replaced member and its replacement
	 * may share an address, in which case only the one with the higher ID is returned.
	 */
	private static List<JsonObject> configured(GroupChange change, Collection<String> addresses) {
		Map<String, Integer> latest = new HashMap<>();
		for (GroupChange.MemberProgress progress : change.members()) {
			if (addresses.contains(progress.address())) {
				latest.merge(progress.address(), progress.memberId(), Math::max);
			}
		}
		return latest.entrySet()
			.stream()
			.sorted(Map.Entry.comparingByValue())
			.map((member) -> NodeDescription.member(member.getValue(), member.getKey()))
			.toList();
	}

	private List<JsonObject> currentMembers() {
		return Objects.requireNonNull(this.node.report().replica())
			.configuration()
			.members()
			.stream()
			.map((member) -> NodeDescription.member(member.memberId(), member.address()))
			.toList();
	}

	/**
	 * Ask the primary to perform an operation other than a reconfiguration.
	 */
	WebEndpointResponse<OperationResponseBody> perform(OperatorCommand command, String... members) {
		OperatorReply reply;
		try {
			reply = send(command, 0, List.of(members), OperatorRequest.INHERIT, SHORT_TIMEOUT);
		}
		catch (VrException ex) {
			return EndpointPart.messageResponse(WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE,
					String.valueOf(ex.getMessage()));
		}
		return switch (reply.outcome()) {
			case ACCEPTED -> EndpointPart.messageResponse(ACCEPTED, reply.message());
			case CONFLICT, INVALID -> new WebEndpointResponse<>(new JsonObject().with("message", reply.message())
				.with("retryable", reply.outcome() == OperatorReply.Outcome.CONFLICT), CONFLICT);
			case NO_PRIMARY ->
				EndpointPart.messageResponse(WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE, reply.message());
		};
	}

	/**
	 * Report the progress of the latest reconfiguration. The primary's report is
	 * preferred, with this member's own view as the fallback.
	 */
	WebEndpointResponse<OperationResponseBody> change() {
		ReplicaReport replica = this.node.currentReport().replica();
		GroupChange local = (replica != null) ? replica.membership().change() : null;
		if (local != null && replica != null && replica.role() == Role.PRIMARY) {
			return new WebEndpointResponse<>(describe(local));
		}
		String failureMessage;
		try {
			OperatorReply reply = send(OperatorCommand.REPORT, 0, List.of(), OperatorRequest.INHERIT, REPORT_TIMEOUT);
			if (reply.outcome() == OperatorReply.Outcome.ACCEPTED
					&& (local == null || reply.change().epoch() >= local.epoch())) {
				return new WebEndpointResponse<>(describe(reply.change()));
			}
			failureMessage = reply.message();
		}
		catch (VrException ex) {
			failureMessage = String.valueOf(ex.getMessage());
		}
		return (local != null) ? new WebEndpointResponse<>(describe(local))
				: EndpointPart.messageResponse(WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE, failureMessage);
	}

	private static JsonObject describe(GroupChange change) {
		return new JsonObject().with("epoch", change.epoch())
			.with("state", NodeDescription.label(change.phase()))
			.with("members", change.members().stream().map(GroupOperations::describe).toList())
			.with("waitingFor", change.waitingFor());
	}

	private static JsonObject describe(GroupChange.MemberProgress progress) {
		return NodeDescription.member(progress.memberId(), progress.address())
			.with("state", progress.state())
			.with("lag", (progress.lag() >= 0) ? progress.lag() : null);
	}

	private OperatorReply send(OperatorCommand command, long expectedEpoch, List<String> members,
			int replicationQuorumMax, Duration timeout) {
		try {
			return this.node.operate(command, expectedEpoch, members, replicationQuorumMax, timeout)
				.get(timeout.plus(GRACE).toNanos(), TimeUnit.NANOSECONDS);
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
			throw new ReplicaUnavailableException(
					"This application is shutting down and stopped waiting for the response");
		}
		catch (TimeoutException | CancellationException _) {
			throw new ReplicaUnavailableException("No primary responded within " + timeout.toSeconds() + " s");
		}
		catch (ExecutionException ex) {
			if (ex.getCause() instanceof VrException known) {
				throw known;
			}
			throw new IllegalStateException("An operator request failed", ex.getCause());
		}
	}

}
