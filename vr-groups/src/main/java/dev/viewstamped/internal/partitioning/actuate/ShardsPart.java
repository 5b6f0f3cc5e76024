package dev.viewstamped.internal.partitioning.actuate;

import java.time.Clock;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.internal.boot.actuate.GroupOperations;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.partitioning.Partitioning;
import dev.viewstamped.internal.spi.actuate.EndpointPart;
import dev.viewstamped.internal.spi.actuate.ReadRequest;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.StringNode;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.Assert;

/**
 * Implements {@code /actuator/vr/groups}.
 */
public final class ShardsPart implements EndpointPart {

	private static final Log logger = NonBlockingLog.of(ShardsPart.class);

	/**
	 * How long to wait for a drain request, in case a stalled event loop misses the
	 * request's own, shorter timeout.
	 */
	private static final long TIMEOUT_SECONDS = 10;

	private final ReplicaGroup group;

	private final Clock clock;

	public ShardsPart(ReplicaGroup group, Clock clock) {
		this.group = group;
		this.clock = clock;
	}

	@Override
	public WebEndpointResponse<OperationResponseBody> read(ReadRequest request) {
		return new WebEndpointResponse<>(new ShardOverview(this.group, this.clock).describe());
	}

	/**
	 * Return the slot and the group of a partition, given as {@code map/key}. The map
	 * determines the type of the key, on which the slot depends.
	 */
	@Override
	public WebEndpointResponse<OperationResponseBody> read(String item, ReadRequest request) {
		String[] mapAndKey = item.split("/", 2);
		if (mapAndKey.length < 2) {
			return EndpointPart.messageResponse(WebEndpointResponse.STATUS_NOT_FOUND,
					"Name a partitioned map and a partition key, as in /groups/{map}/{key}");
		}
		TypedMap<?, ?> map = this.group.service().maps().find(mapAndKey[0]);
		Class<?> type = (map != null) ? map.keyCodec().partitionKeyType() : null;
		if (type == null) {
			return EndpointPart.messageResponse(WebEndpointResponse.STATUS_NOT_FOUND,
					"This instance declares no partitioned map named '%s'. Other maps belong to group 0"
						.formatted(GroupOperations.truncate(mapAndKey[0])));
		}
		int slot;
		try {
			Object key = JsonMapper.shared()
				.readerFor(type)
				.without(EnumFeature.READ_ENUMS_USING_TO_STRING)
				.readValue(StringNode.valueOf(mapAndKey[1]));
			Assert.notNull(key, "The key is null");
			slot = Partition.of(key).slot();
		}
		catch (IllegalArgumentException | JacksonException _) {
			return EndpointPart.messageResponse(WebEndpointResponse.STATUS_BAD_REQUEST,
					"'%s' is not a %s that can be a partition key".formatted(GroupOperations.truncate(mapAndKey[1]),
							type.getSimpleName()));
		}
		return new WebEndpointResponse<>(new ShardOverview(this.group, this.clock).describeSlot(slot));
	}

	@Override
	public WebEndpointResponse<OperationResponseBody> delete(String item) {
		if (!item.matches("[0-9]{1,9}")) {
			return EndpointPart.messageResponse(WebEndpointResponse.STATUS_BAD_REQUEST,
					"'%s' is not the number of a group".formatted(GroupOperations.truncate(item)));
		}
		if (!this.group.hasReplica()) {
			return EndpointPart.messageResponse(GroupOperations.CONFLICT,
					"This application is only a client. Send the request to the endpoint of a member");
		}
		int number = Integer.parseInt(item);
		if (number == 0) {
			return EndpointPart.messageResponse(GroupOperations.CONFLICT,
					"Group 0 has the global state, and cannot be drained");
		}
		return this.group.groups().isActive() ? drain(number) : notFound(number);
	}

	private WebEndpointResponse<OperationResponseBody> drain(int number) {
		Partitioning partitioning = Partitioning.of(this.group);
		// Refuse an unreachable group: its drain could neither finish nor be canceled
		if (partitioning.topology()
			.groups()
			.stream()
			.anyMatch((entry) -> entry.number() == number && !entry.draining()
					&& partitioning.reportWithPrimary(entry) == null)) {
			return EndpointPart.messageResponse(WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE,
					"Group %s has no reachable primary, so it cannot hand over its slots. Repair it first"
						.formatted(number));
		}
		try {
			partitioning.admin().drain(number).orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
		}
		catch (CompletionException ex) {
			return refusal(number, NestedExceptionUtils.getMostSpecificCause(ex));
		}
		logger.info("Draining group %s at the request of an operator".formatted(number));
		return EndpointPart.messageResponse(GroupOperations.ACCEPTED,
				"Group %s is draining. Keep it running for as long as group 0 lists it".formatted(number));
	}

	private WebEndpointResponse<OperationResponseBody> refusal(int number, Throwable failure) {
		if (failure instanceof CommandRejectedException rejected && !rejected.isRetryable()) {
			return (Partitioning.of(this.group).topology().groups().size() <= number) ? notFound(number)
					: EndpointPart.messageResponse(GroupOperations.CONFLICT, String.valueOf(rejected.getMessage()));
		}
		return EndpointPart.messageResponse(WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE,
				"Group 0 has not confirmed the drain, which is safe to request again: "
						+ Objects.requireNonNullElse(failure.getMessage(), "no answer"));
	}

	private static WebEndpointResponse<OperationResponseBody> notFound(int number) {
		return EndpointPart.messageResponse(WebEndpointResponse.STATUS_NOT_FOUND,
				"There is no group %s. It has never joined, or it has retired".formatted(number));
	}

}
