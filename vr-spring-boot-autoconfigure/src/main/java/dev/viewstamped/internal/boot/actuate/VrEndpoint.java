package dev.viewstamped.internal.boot.actuate;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.viewstamped.VrException;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.spi.actuate.EndpointContributor;
import dev.viewstamped.internal.spi.actuate.EndpointPart;
import dev.viewstamped.internal.spi.actuate.JsonObject;
import dev.viewstamped.internal.spi.actuate.ReadRequest;
import dev.viewstamped.internal.spi.platform.GroupControllers;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.util.Assert;
import org.springframework.util.MimeTypeUtils;

/**
 * Actuator {@link Endpoint @Endpoint} that shows the status of this node and its group,
 * and accepts administrative requests such as reconfiguration. It blocks only while it
 * waits for the responses to those requests.
 */
@Endpoint(id = "vr", defaultAccess = Access.READ_ONLY)
public class VrEndpoint {

	static final String RECONFIGURATION = "reconfiguration";

	/** The parts that show nothing of other groups, and so must name their own. */
	private static final Set<String> PARTS_OF_OWN_GROUP = Set.of("maps", "indexes", "migrations", "timers", "events");

	private final VrNode node;

	private final GroupOperations group;

	private final Supplier<List<String>> addresses;

	private final GroupControllers controllers;

	private final Map<String, EndpointPart> parts = new HashMap<>();

	private final Show showValues;

	private final Supplier<@Nullable Integer> groupNumber;

	private final @Nullable ConsoleUrls consoleUrls;

	/**
	 * Create a new endpoint.
	 * @param node the local replica or client
	 * @param addresses the known addresses of the members, indexed by member ID; used
	 * where the node does not know the port
	 * @param controllers the controllers that change the group automatically
	 * @param features the features that have parts in this endpoint
	 * @param showValues when to show the application's data
	 * @param groupNumber supplies the number of this process's group, or {@code null} if
	 * the process does not use partitions
	 * @param consoleUrls derives the URLs of the members' consoles, or {@code null} if
	 * the console is off
	 */
	public VrEndpoint(VrNode node, Supplier<List<String>> addresses, GroupControllers controllers,
			List<EndpointContributor> features, Show showValues, Supplier<@Nullable Integer> groupNumber,
			@Nullable ConsoleUrls consoleUrls) {
		this.node = node;
		this.group = new GroupOperations(node);
		this.addresses = addresses;
		this.controllers = controllers;
		this.showValues = showValues;
		this.groupNumber = groupNumber;
		this.consoleUrls = consoleUrls;
		this.parts.put("timeline", new TimelinePart(node));
		this.parts.put("leadership-transfer", new LeadershipTransferPart(this.group));
		features.forEach((feature) -> feature.parts().forEach(this::add));
	}

	private void add(String name, EndpointPart part) {
		Assert.state(this.parts.putIfAbsent(name, part) == null,
				() -> "Two features have the part '%s' of the endpoint. Rename one of them".formatted(name));
	}

	@ReadOperation
	public OperationResponseBody node() {
		return describe();
	}

	/**
	 * Return one part of the status.
	 * @param part {@code view}, {@code status}, {@code epoch}, {@code reconfiguration},
	 * or the name of an {@link EndpointPart}
	 * @param from for a list, the position at which to start
	 * @return the part; 404 if the name is unknown, or 503 if the information requires a
	 * primary and none responds
	 */
	@ReadOperation
	public WebEndpointResponse<OperationResponseBody> part(@Selector String part, @Nullable String from) {
		return read(part, new ReadRequest(from, null, Map.of(), this.showValues.isShown(true)));
	}

	WebEndpointResponse<OperationResponseBody> read(String part, ReadRequest request) {
		return switch (part) {
			case "view" -> new WebEndpointResponse<>(describe().only("view", "primary"));
			case "status" -> new WebEndpointResponse<>(describe().only("status", "role", "condition"));
			case "epoch" -> new WebEndpointResponse<>(description().describeEpoch());
			case RECONFIGURATION -> this.group.change();
			default -> withGroupNumber(part, call(part, (named) -> named.read(request)));
		};
	}

	/**
	 * Respond to {@code GET /actuator/vr/<part>/<item>}, where the item is, for example,
	 * the name of a map.
	 * @param from the position at which a paged response starts
	 * @param size the maximum number of map entries to return
	 * @param key the key of the only map entry to return: a record as JSON, and any other
	 * key as plain text
	 * @param path the name of an {@link EndpointPart}, followed by the segments of the
	 * item's name
	 * @return the item, or 404 if a name is unknown
	 */
	@ReadOperation
	public WebEndpointResponse<OperationResponseBody> item(@Nullable String from, @Nullable Integer size,
			@Nullable String key, @Selector(match = Selector.Match.ALL_REMAINING) String... path) {
		Map<String, String> selection = (key != null) ? Map.of("key", key) : Map.of();
		return read(path, new ReadRequest(from, size, selection, this.showValues.isShown(true)));
	}

	WebEndpointResponse<OperationResponseBody> read(String[] path, ReadRequest request) {
		WebEndpointResponse<OperationResponseBody> response = callItem(path, (part, item) -> part.read(item, request));
		return (path.length > 0) ? withGroupNumber(path[0], response) : response;
	}

	private WebEndpointResponse<OperationResponseBody> withGroupNumber(String part,
			WebEndpointResponse<OperationResponseBody> response) {
		if (PARTS_OF_OWN_GROUP.contains(part) && response.getBody() instanceof JsonObject body) {
			body.with("groupNumber", this.groupNumber.get());
		}
		return response;
	}

	/**
	 * Respond to {@code POST /actuator/vr/<part>/<item>}.
	 * @param path the name of an {@link EndpointPart}, followed by the segments of the
	 * item's name
	 * @return the outcome, or 404 if a name is unknown
	 */
	@WriteOperation
	public WebEndpointResponse<OperationResponseBody> writeItem(
			@Selector(match = Selector.Match.ALL_REMAINING) String... path) {
		return callItem(path, EndpointPart::write);
	}

	/**
	 * Respond to {@code DELETE /actuator/vr/<part>/<item>}.
	 * @param path the name of an {@link EndpointPart}, followed by the segments of the
	 * item's name
	 * @return the outcome, or 404 if a name is unknown
	 */
	@DeleteOperation
	public WebEndpointResponse<OperationResponseBody> deleteItem(
			@Selector(match = Selector.Match.ALL_REMAINING) String... path) {
		return callItem(path, EndpointPart::delete);
	}

	/**
	 * Call the {@link EndpointPart} that the first path segment names, with the other
	 * segments as the item's name. The first segment cannot have its own
	 * {@code @Selector}, because Spring MVC would also include it in the remaining
	 * segments.
	 */
	private WebEndpointResponse<OperationResponseBody> callItem(String[] path,
			BiFunction<EndpointPart, String, WebEndpointResponse<OperationResponseBody>> operation) {
		if (path.length < 2) {
			return EndpointPart.notFound();
		}
		String item = String.join("/", Arrays.copyOfRange(path, 1, path.length));
		return call(path[0], (part) -> operation.apply(part, item));
	}

	private WebEndpointResponse<OperationResponseBody> call(String part,
			Function<EndpointPart, WebEndpointResponse<OperationResponseBody>> operation) {
		EndpointPart named = this.parts.get(part);
		if (named == null) {
			return EndpointPart.notFound();
		}
		if (!named.worksOnWitness() && this.node.report().kind().isWitness()) {
			return EndpointPart.messageResponse(GroupOperations.CONFLICT,
					"This member is a witness, which does not know the group's " + part + ". Ask a full member");
		}
		try {
			return operation.apply(named);
		}
		catch (VrException ex) {
			return EndpointPart.messageResponse(WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE,
					String.valueOf(ex.getMessage()));
		}
	}

	/**
	 * Revoke a lock. The holder is notified of the loss.
	 * @param part must be {@code locks}
	 * @param name the name of the lock, or {@code null} to find it by its fencing token
	 * @param fencingToken the fencing token of the expected holder, so that a later
	 * holder is not affected
	 * @return 200 if the lock was revoked, 409 if that holder does not have the lock, 503
	 * if no primary responds in time, or 404 if {@code part} is anything else
	 */
	@DeleteOperation
	public WebEndpointResponse<OperationResponseBody> forceRelease(@Selector String part, @Nullable String name,
			long fencingToken) {
		return (this.parts.get(part) instanceof LockRelease locks)
				? call(part, (_) -> locks.forceRelease(name, fencingToken)) : EndpointPart.notFound();
	}

	/**
	 * Perform an action that takes no arguments. This is a separate operation because a
	 * web operation with more parameters requires a request body.
	 * @param action {@code repair} makes a replica whose state has diverged or belongs to
	 * another group fetch the running group's state. Its old directory is set aside.
	 * {@code recovery} continues as a new group with this replica's state and log, and
	 * answers 200 once it has. {@code leadership-transfer} transfers leadership to an
	 * up-to-date backup. {@code upgrade} immediately upgrades the group to the newest
	 * versions that all members support. {@code backup} sends a backup as the HTTP
	 * response, whatever the client accepts
	 * @return 202 if the action has started, 409 if it is not possible now, 503 if no
	 * primary responds in time, or 404 if the action is unknown
	 */
	@WriteOperation(produces = MimeTypeUtils.ALL_VALUE)
	public WebEndpointResponse<OperationResponseBody> act(@Selector String action) {
		WebEndpointResponse<OperationResponseBody> response = actWith(action, null, null, null, null);
		// Respond with JSON whatever the client accepts, as the action has already run
		return new WebEndpointResponse<>(response.getBody(), response.getStatus(), MimeTypeUtils.APPLICATION_JSON);
	}

	/**
	 * Perform an action on this member or the group.
	 * @param action one of the actions of {@link #act}, or {@code reconfiguration}, which
	 * changes the group's membership once the new members have caught up
	 * @param expectedEpoch the current epoch, which the reconfiguration ends
	 * @param members the addresses of all members in the new configuration. May be
	 * omitted if only the replication quorum changes
	 * @param replicationQuorumMax the new limit of the replication quorum, or the text
	 * {@code null} to remove the limit. If omitted, the limit stays as it is
	 * @param gone for a recovery, the IDs of silent members that are confirmed to be gone
	 * @return the same statuses as {@link #act}, or 422 if the request is invalid
	 */
	@WriteOperation
	public WebEndpointResponse<OperationResponseBody> actWith(@Selector String action, @Nullable String expectedEpoch,
			@Nullable List<String> members, @Nullable String replicationQuorumMax, @Nullable List<String> gone) {
		return switch (action) {
			case "repair" -> this.group.repair();
			case RecoveryOperation.NAME -> recover(Objects.requireNonNullElse(gone, List.of()));
			case RECONFIGURATION -> this.group.reconfigure(expectedEpoch, members, replicationQuorumMax);
			case "upgrade" -> this.group.perform(OperatorCommand.UPGRADE);
			default -> call(action, EndpointPart::write);
		};
	}

	private WebEndpointResponse<OperationResponseBody> recover(List<String> gone) {
		return new RecoveryOperation(this.node, Objects.requireNonNullElse(this.groupNumber.get(), 0)).perform(gone);
	}

	private NodeDescription description() {
		return new NodeDescription(this.node.currentReport(), this.addresses.get(), this.consoleUrls);
	}

	private JsonObject describe() {
		return description().describe(this.controllers.reports()).with("groupNumber", this.groupNumber.get());
	}

}
