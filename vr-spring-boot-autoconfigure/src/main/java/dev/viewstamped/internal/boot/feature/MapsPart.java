package dev.viewstamped.internal.boot.feature;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.boot.actuate.EntrySearch;
import dev.viewstamped.internal.boot.actuate.GroupOperations;
import dev.viewstamped.internal.feature.maintenance.DropCommands.DropMap;
import dev.viewstamped.internal.feature.maintenance.DropCommands.DropOutcome;
import dev.viewstamped.internal.feature.maintenance.Inventory.MapSummary;
import dev.viewstamped.internal.feature.maintenance.Inventory.MapType;
import dev.viewstamped.internal.feature.maintenance.MapQueries.ListedEntry;
import dev.viewstamped.internal.feature.maintenance.MapQueries.SelectEntries;
import dev.viewstamped.internal.feature.maintenance.MapQueries.TakeInventory;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.spi.actuate.EndpointPart;
import dev.viewstamped.internal.spi.actuate.JsonObject;
import dev.viewstamped.internal.spi.actuate.ReadRequest;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.log.UserText;
import org.apache.commons.logging.Log;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * Implements {@code /actuator/vr/maps}. Reads are stale, so that they also work without a
 * quorum.
 */
final class MapsPart implements EndpointPart {

	private static final Log logger = NonBlockingLog.of(MapsPart.class);

	private static final int DEFAULT_PAGE_SIZE = 100;

	private static final int MAX_PAGE_SIZE = 1000;

	private static final int DROP_BATCH_SIZE = 1024;

	private final VrOperations operations;

	private final ReplicatedMaps declared;

	private final EntrySearch search;

	MapsPart(VrOperations operations, ReplicaGroup group) {
		this.operations = operations;
		this.declared = group.maps();
		this.search = new EntrySearch(group);
	}

	@Override
	public WebEndpointResponse<OperationResponseBody> read(ReadRequest request) {
		List<MapSummary> maps = this.operations.query(new TakeInventory(), ReadOptions.stale()).maps();
		return new WebEndpointResponse<>(new JsonObject().with("maps", maps.stream().map(JsonObject::of).toList()));
	}

	@Override
	public WebEndpointResponse<OperationResponseBody> read(String map, ReadRequest request) {
		int size = Objects.requireNonNullElse(request.size(), DEFAULT_PAGE_SIZE);
		if (size < 1 || size > MAX_PAGE_SIZE) {
			return badRequest("'size' must be between 1 and %s, but is %s".formatted(MAX_PAGE_SIZE, size));
		}
		Map<String, String> criteria = new HashMap<>(request.selection());
		String order = Objects.requireNonNullElse(criteria.remove("order"), "ascending");
		if (!order.equals("ascending") && !order.equals("descending")) {
			return badRequest("'order' must be 'ascending' or 'descending', but is '%s'".formatted(UserText.of(order)));
		}
		SelectEntries query = new SelectEntries(map, criteria, order.equals("descending"), request.from(), size,
				request.showValues());
		return this.search.find(query, ReadOptions.stale(),
				(found) -> new WebEndpointResponse<>(new JsonObject()
					.with("entries", found.page().items().stream().map((entry) -> describe(entry, request)).toList())
					.with("next", found.page().next())
					.with("partial", found.partial() ? this.search.describePart() : null)
					.with("hint", request.hint())));
	}

	private static WebEndpointResponse<OperationResponseBody> badRequest(String message) {
		return EndpointPart.messageResponse(WebEndpointResponse.STATUS_BAD_REQUEST, message);
	}

	private static JsonObject describe(ListedEntry entry, ReadRequest request) {
		return new JsonObject().with("key", (entry.rawKey() == null) ? request.json(entry.key()) : null)
			.with("rawKey", entry.rawKey())
			.with("value", request.json(entry.value()))
			.with("bytes", entry.bytes())
			.with("expiresAt", entry.expiresAt(), Instant::toString);
	}

	@Override
	public WebEndpointResponse<OperationResponseBody> delete(String map) {
		return switch (MapType.of(map, this.declared)) {
			case LIBRARY -> refuse(map, "it belongs to the library");
			case APPLICATION -> refuse(map, "this instance declares it");
			case UNDECLARED -> drop(map);
		};
	}

	private WebEndpointResponse<OperationResponseBody> drop(String map) {
		DropMap command = new DropMap(map, DROP_BATCH_SIZE);
		DropOutcome outcome = this.operations.execute(command);
		if (outcome == DropOutcome.NOT_FOUND) {
			return notFound(map);
		}
		if (outcome != DropOutcome.DECLARED) {
			logger.info("Dropping the replicated map '%s' at the request of an operator".formatted(map));
		}
		while (outcome == DropOutcome.UNFINISHED) {
			outcome = this.operations.execute(command);
			if (outcome == DropOutcome.DECLARED) {
				return EndpointPart.messageResponse(GroupOperations.CONFLICT,
						"The map '%s' was dropped only in part, because the new primary declares it".formatted(map));
			}
		}
		return (outcome == DropOutcome.DECLARED) ? refuse(map, "the primary declares it") : EndpointPart
			.messageResponse(WebEndpointResponse.STATUS_OK, "The map '%s' was dropped".formatted(map));
	}

	private static WebEndpointResponse<OperationResponseBody> refuse(String map, String reason) {
		return EndpointPart.messageResponse(GroupOperations.CONFLICT,
				"The map '%s' cannot be dropped, because %s".formatted(map, reason));
	}

	private static WebEndpointResponse<OperationResponseBody> notFound(String map) {
		return EndpointPart.messageResponse(WebEndpointResponse.STATUS_NOT_FOUND,
				"There is no map named '%s'".formatted(UserText.of(map)));
	}

}
