package dev.viewstamped.internal.boot.actuate;

import java.time.Clock;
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
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.boot.feature.EventsPart;
import dev.viewstamped.internal.boot.feature.IndexesPart;
import dev.viewstamped.internal.boot.feature.LockOperations;
import dev.viewstamped.internal.boot.feature.MapsPart;
import dev.viewstamped.internal.boot.feature.MigrationsPart;
import dev.viewstamped.internal.boot.feature.ShardsPart;
import dev.viewstamped.internal.boot.feature.TimersPart;
import dev.viewstamped.internal.feature.activity.Activity;
import dev.viewstamped.internal.feature.backup.BackupExtension;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.spi.actuate.EndpointPart;
import dev.viewstamped.internal.spi.actuate.JsonObject;
import dev.viewstamped.internal.spi.actuate.ReadRequest;
import dev.viewstamped.internal.spi.platform.GroupControllers;
import dev.viewstamped.internal.transport.http.Exchange;
import dev.viewstamped.internal.web.ServletExchange;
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
import org.springframework.util.MimeTypeUtils;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;

/**
 * Actuator {@link Endpoint @Endpoint} that shows the status of this node and its group,
 * and accepts administrative requests such as reconfiguration. It blocks only while it
 * waits for the responses to those requests.
 */
@Endpoint(id = "vr", defaultAccess = Access.READ_ONLY)
public class VrEndpoint {

	static final String RECONFIGURATION = "reconfiguration";

	private static final String LOCKS = "locks";

	private static final String GROUPS = "groups";

	/** The parts that need the application's handlers and types. */
	private static final Set<String> SERVICE_PARTS = Set.of(LOCKS, "timers", "events", "maps", "indexes", "migrations",
			GROUPS);

	private static final EndpointPart UNKNOWN = new EndpointPart() {
	};

	private final VrNode node;

	private final GroupOperations group;

	private final Supplier<List<String>> addresses;

	private final GroupControllers controllers;

	private final @Nullable LockOperations locks;

	private final Map<String, EndpointPart> parts = new HashMap<>();

	private final Show showValues;

	private final BackupsPart backups;

	private @Nullable ShardsPart groups;

	private @Nullable ConsoleUrls consoleUrls;

	/**
	 * Create a new endpoint.
	 * @param node the local replica or client
	 * @param addresses the known addresses of the members, indexed by member ID; used
	 * where the node does not know the port
	 * @param controllers the controllers that change the group automatically
	 * @param operations the client for the replicated state, or {@code null} if there is
	 * none
	 * @param maps the maps that this instance declares, or {@code null} if there is no
	 * replicated state
	 * @param showValues when to show the application's data
	 * @param backups the backups of the local replica, or {@code null} if this process
	 * keeps no state
	 */
	public VrEndpoint(VrNode node, Supplier<List<String>> addresses, GroupControllers controllers,
			@Nullable VrOperations operations, @Nullable ReplicatedMaps maps, Show showValues,
			@Nullable BackupExtension backups) {
		this.node = node;
		this.group = new GroupOperations(node);
		this.addresses = addresses;
		this.controllers = controllers;
		this.locks = (operations != null) ? new LockOperations(operations, Clock.systemUTC()) : null;
		this.showValues = showValues;
		this.backups = new BackupsPart(node, backups);
		this.parts.put("backups", this.backups);
		this.parts.put("timeline", new TimelinePart(node));
		if (this.locks != null) {
			this.parts.put(LOCKS, this.locks);
		}
		if (operations != null) {
			this.parts.put("timers", new TimersPart(operations));
			this.parts.put("events", new EventsPart(operations));
		}
		if (operations != null && maps != null) {
			this.parts.put("maps", new MapsPart(operations, maps));
			this.parts.put("indexes", new IndexesPart(operations, maps));
			this.parts.put("migrations", new MigrationsPart(operations));
		}
	}

	/**
	 * Add {@code /actuator/vr/groups}. Call this before the endpoint is in use.
	 * @param own the group of this process
	 */
	public void addGroups(ReplicaGroup own) {
		this.groups = new ShardsPart(own, Clock.systemUTC());
		this.parts.put(GROUPS, this.groups);
	}

	/**
	 * Add the data that only the console needs. Call this before the endpoint is in use.
	 * @param activity the samples for the charts
	 * @param urls derives the URLs of the members' consoles
	 */
	public void addConsole(Activity activity, ConsoleUrls urls) {
		this.parts.put("activity", new ActivityPart(activity));
		this.consoleUrls = urls;
	}

	/**
	 * Return the full status.
	 * @return the status of this member and its view of the group
	 */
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
		return read(part, new ReadRequest(from, null, this.showValues.isShown(true)));
	}

	WebEndpointResponse<OperationResponseBody> read(String part, ReadRequest request) {
		return switch (part) {
			case "view" -> new WebEndpointResponse<>(describe().only("view", "primary"));
			case "status" -> new WebEndpointResponse<>(describe().only("status", "role", "condition"));
			case "epoch" -> new WebEndpointResponse<>(description().describeEpoch());
			case RECONFIGURATION -> this.group.change();
			default -> call(part, (named) -> named.read(request));
		};
	}

	/**
	 * Return one item of a part.
	 * @param from for a list, the position at which to start
	 * @param size for a map, the maximum number of entries
	 * @param path the name of an {@link EndpointPart}, followed by the segments of the
	 * item's name
	 * @return the item, or 404 if a name is unknown
	 */
	@ReadOperation
	public WebEndpointResponse<OperationResponseBody> item(@Nullable String from, @Nullable Integer size,
			@Selector(match = Selector.Match.ALL_REMAINING) String... path) {
		return read(path, new ReadRequest(from, size, this.showValues.isShown(true)));
	}

	WebEndpointResponse<OperationResponseBody> read(String[] path, ReadRequest request) {
		return callItem(path, (part, item) -> part.read(item, request));
	}

	/**
	 * Act on one item of a part.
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
	 * Delete one item of a part.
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
	 * Split a path into a part and an item, and call that part. A separate selector for
	 * the part does not work, because Spring MVC repeats it in the remaining segments.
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
		if (SERVICE_PARTS.contains(part) && this.node.report().kind().isWitness()) {
			return EndpointPart.messageResponse(GroupOperations.CONFLICT,
					"This member is a witness, which does not know the group's " + part + ". Ask a full member");
		}
		try {
			return operation.apply(this.parts.getOrDefault(part, UNKNOWN));
		}
		catch (VrException ex) {
			return EndpointPart.messageResponse(WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE,
					String.valueOf(ex.getMessage()));
		}
	}

	/**
	 * Force-release a lock. The holder is notified of the loss.
	 * @param part must be {@code locks}
	 * @param name the name of the lock, or {@code null} to find it by its fencing token
	 * @param fencingToken the fencing token of the expected holder, so that a later
	 * holder is not affected
	 * @return 200 if the lock was released, 409 if that holder does not have the lock,
	 * 503 if no primary responds in time, or 404 if {@code part} is anything else
	 */
	@DeleteOperation
	public WebEndpointResponse<OperationResponseBody> forceRelease(@Selector String part, @Nullable String name,
			long fencingToken) {
		LockOperations operations = this.locks;
		return (LOCKS.equals(part) && operations != null)
				? call(part, (named) -> operations.forceRelease(name, fencingToken)) : EndpointPart.notFound();
	}

	/**
	 * Perform an action that takes no arguments. This is a separate operation because a
	 * web operation with more parameters requires a request body.
	 * @param action {@code repair} restarts a replica that stopped because its state
	 * diverged, as a new incarnation that recovers from the other members.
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
			case "backup" -> this.backups.download(servletRequest());
			case RECONFIGURATION -> this.group.reconfigure(expectedEpoch, members, replicationQuorumMax);
			case "leadership-transfer" -> this.group.perform(OperatorCommand.TRANSFER_LEADERSHIP);
			case "upgrade" -> this.group.perform(OperatorCommand.UPGRADE);
			default -> EndpointPart.notFound();
		};
	}

	private static @Nullable Exchange servletRequest() {
		RequestAttributes attributes = RequestContextHolder.getRequestAttributes();
		return (attributes != null) ? ServletExchange.of(attributes) : null;
	}

	private WebEndpointResponse<OperationResponseBody> recover(List<String> gone) {
		Integer groupNumber = (this.groups != null) ? this.groups.ownNumber() : null;
		return new RecoveryOperation(this.node, Objects.requireNonNullElse(groupNumber, 0)).perform(gone);
	}

	private NodeDescription description() {
		return new NodeDescription(this.node.report(), this.addresses.get(), this.consoleUrls);
	}

	private JsonObject describe() {
		return description().describe(this.controllers.reports())
			.with("groupNumber", this.groups, ShardsPart::ownNumber);
	}

}
