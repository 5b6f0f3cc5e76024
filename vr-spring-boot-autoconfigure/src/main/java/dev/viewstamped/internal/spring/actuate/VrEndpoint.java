package dev.viewstamped.internal.spring.actuate;

import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;

import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.io.runtime.GroupControllers;
import dev.viewstamped.internal.io.runtime.RepairResult;
import dev.viewstamped.internal.io.runtime.VrNode;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * Actuator {@link Endpoint @Endpoint} that shows the status of this node and its group,
 * and takes administrative requests such as reconfiguration. It waits for nothing but the
 * answers to these.
 */
@Endpoint(id = "vr", defaultAccess = Access.READ_ONLY)
public class VrEndpoint {

	static final String RECONFIGURATION = "reconfiguration";

	private static final String LOCKS = "locks";

	private final VrNode node;

	private final GroupOperations group;

	private final Supplier<List<String>> addresses;

	private final GroupControllers controllers;

	private final @Nullable LockOperations locks;

	/**
	 * Create an endpoint.
	 * @param node what runs in this application
	 * @param addresses the members' addresses, by member id, as far as they are known;
	 * they stand in where the node does not know the port
	 * @param controllers what changes the group by itself
	 * @param operations the service that has the locks; {@code null} if there is none
	 */
	public VrEndpoint(VrNode node, Supplier<List<String>> addresses, GroupControllers controllers,
			@Nullable VrOperations operations) {
		this.node = node;
		this.group = new GroupOperations(node);
		this.addresses = addresses;
		this.controllers = controllers;
		this.locks = (operations != null) ? new LockOperations(operations, Clock.systemUTC()) : null;
	}

	/**
	 * Everything.
	 * @return this member and what it sees of the group
	 */
	@ReadOperation
	public OperationResponseBody node() {
		return describe();
	}

	/**
	 * A part of it.
	 * @param part {@code view}, {@code status}, {@code epoch}, {@code reconfiguration} or
	 * {@code locks}
	 * @param from of the locks, the name to begin at
	 * @return the part; 404 if there is none of that name, 503 if only a primary could
	 * tell and none does
	 */
	@ReadOperation
	public WebEndpointResponse<OperationResponseBody> part(@Selector String part, @Nullable String from) {
		return switch (part) {
			case "view" -> new WebEndpointResponse<>(describe().only("view", "primary"));
			case "status" -> new WebEndpointResponse<>(describe().only("status", "role", "condition"));
			case "epoch" -> new WebEndpointResponse<>(description().describeEpoch());
			case RECONFIGURATION -> this.group.change();
			case LOCKS -> (this.locks != null) ? this.locks.list(from) : notFound();
			default -> notFound();
		};
	}

	private static WebEndpointResponse<OperationResponseBody> notFound() {
		return new WebEndpointResponse<>(WebEndpointResponse.STATUS_NOT_FOUND);
	}

	/**
	 * Take a lock away from its holder, who is told so.
	 * @param part {@code locks}
	 * @param name the lock's name
	 * @param fencingToken the fencing number of the holder, so that nobody else loses the
	 * lock
	 * @return 200 if that was done, 409 if that holder does not have the lock, 503 if no
	 * primary answers in time, 404 if {@code part} is anything else
	 */
	@DeleteOperation
	public WebEndpointResponse<OperationResponseBody> takeAway(@Selector String part, String name, long fencingToken) {
		return (LOCKS.equals(part) && this.locks != null) ? this.locks.takeAway(name, fencingToken) : notFound();
	}

	/**
	 * Do something with this member or the group, for which nothing more is to be said.
	 * (A web operation with further parameters insists on a body.)
	 * @param action {@code repair}: give a replica that has stopped because its state
	 * differs from that of the others a new life, in which it recovers from them.
	 * {@code hand-over}: let the primary give its role to a backup that is up to date.
	 * {@code upgrade}: have the group go on to the newest versions that all members can
	 * do, without waiting any longer
	 * @return 202 if that has begun, 409 if it cannot be now, 503 if no primary answers
	 * in time, 404 if there is no action of that name
	 */
	@WriteOperation
	public WebEndpointResponse<OperationResponseBody> act(@Selector String action) {
		return actWith(action, null, null);
	}

	/**
	 * Do something with this member or the group.
	 * @param action as above, or {@code reconfiguration}: change the members of the
	 * group, which waits until new ones are up to date
	 * @param expectedEpoch the epoch that a reconfiguration is to end
	 * @param members the addresses of all members of the new configuration
	 * @return as above; 422 if it cannot be at all
	 */
	@WriteOperation
	public WebEndpointResponse<OperationResponseBody> actWith(@Selector String action, @Nullable String expectedEpoch,
			@Nullable List<String> members) {
		return switch (action) {
			case "repair" -> repair();
			case RECONFIGURATION -> this.group.reconfigure(expectedEpoch, members);
			case "hand-over" -> this.group.carryOut(OperatorCommand.HAND_OVER);
			case "upgrade" -> this.group.carryOut(OperatorCommand.UPGRADE);
			default -> notFound();
		};
	}

	private WebEndpointResponse<OperationResponseBody> repair() {
		RepairResult answer = this.node.repair();
		return new WebEndpointResponse<>(
				new JsonObject().with("begun", answer.begun()).with("message", answer.message()),
				answer.begun() ? GroupOperations.ACCEPTED : GroupOperations.CONFLICT);
	}

	private NodeDescription description() {
		return new NodeDescription(this.node.report(), this.addresses.get());
	}

	private JsonObject describe() {
		return description().describe(this.controllers.reports());
	}

}
