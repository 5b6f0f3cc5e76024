package dev.viewstamped.internal.boot.feature;

import java.util.List;

import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.boot.actuate.GroupOperations;
import dev.viewstamped.internal.feature.maintenance.DropCommands.DropIndex;
import dev.viewstamped.internal.feature.maintenance.Inventory.IndexSummary;
import dev.viewstamped.internal.feature.maintenance.MapQueries.TakeInventory;
import dev.viewstamped.internal.map.MapIndex;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.spi.actuate.EndpointPart;
import dev.viewstamped.internal.spi.actuate.JsonObject;
import dev.viewstamped.internal.spi.actuate.ReadRequest;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * Implements {@code /actuator/vr/indexes}. An item is the name of a map, a slash, and the
 * name of an index.
 */
final class IndexesPart implements EndpointPart {

	private final VrOperations operations;

	private final ReplicatedMaps declared;

	IndexesPart(VrOperations operations, ReplicatedMaps declared) {
		this.operations = operations;
		this.declared = declared;
	}

	@Override
	public WebEndpointResponse<OperationResponseBody> read(ReadRequest request) {
		List<IndexSummary> indexes = this.operations.query(new TakeInventory(), ReadOptions.stale()).indexes();
		return new WebEndpointResponse<>(
				new JsonObject().with("indexes", indexes.stream().map((index) -> describe(index, request)).toList()));
	}

	private static JsonObject describe(IndexSummary index, ReadRequest request) {
		return JsonObject.of(index).with("failure", index.failure(), request::loggedFailure);
	}

	@Override
	public WebEndpointResponse<OperationResponseBody> delete(String item) {
		int slash = item.lastIndexOf('/');
		if (slash < 0) {
			return EndpointPart.messageResponse(WebEndpointResponse.STATUS_BAD_REQUEST,
					"The path must end with the names of the map and the index");
		}
		String mapName = item.substring(0, slash);
		String name = item.substring(slash + 1);
		TypedMap<?, ?> map = this.declared.find(mapName);
		List<String> declaredTrees = (map != null) ? map.indexes().stream().map(MapIndex::treeName).toList()
				: List.of();
		String subject = "The index '%s' of '%s' ".formatted(name, mapName);
		return switch (this.operations.execute(new DropIndex(mapName, name, declaredTrees))) {
			case DROPPED, UNFINISHED ->
				EndpointPart.messageResponse(GroupOperations.ACCEPTED, subject + "is being removed");
			case DECLARED -> EndpointPart.messageResponse(GroupOperations.CONFLICT,
					subject + "cannot be dropped, because this instance or the primary declares it");
			case NOT_FOUND -> EndpointPart.messageResponse(WebEndpointResponse.STATUS_NOT_FOUND, subject
					+ "does not exist in a map that the primary declares. The indexes of an undeclared map are dropped with the map");
		};
	}

}
