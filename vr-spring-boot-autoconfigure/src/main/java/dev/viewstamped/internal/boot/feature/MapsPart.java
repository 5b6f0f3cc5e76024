package dev.viewstamped.internal.boot.feature;

import java.time.Instant;
import java.util.List;
import java.util.Objects;

import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.boot.actuate.GroupOperations;
import dev.viewstamped.internal.feature.maintenance.DropCommands.DropMap;
import dev.viewstamped.internal.feature.maintenance.DropCommands.DropOutcome;
import dev.viewstamped.internal.feature.maintenance.Inventory.MapSummary;
import dev.viewstamped.internal.feature.maintenance.Inventory.MapType;
import dev.viewstamped.internal.feature.maintenance.MapQueries.ListEntries;
import dev.viewstamped.internal.feature.maintenance.MapQueries.ListedEntry;
import dev.viewstamped.internal.feature.maintenance.MapQueries.TakeInventory;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.map.key.KeyCodec;
import dev.viewstamped.internal.spi.actuate.EndpointPart;
import dev.viewstamped.internal.spi.actuate.JsonObject;
import dev.viewstamped.internal.spi.actuate.ReadRequest;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.log.UserText;
import dev.viewstamped.internal.support.Listing;
import org.apache.commons.logging.Log;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.util.Assert;

/**
 * Implements {@code /actuator/vr/maps}. Reads are stale, so that they also work without a
 * quorum.
 */
final class MapsPart implements EndpointPart {

	private static final Log logger = NonBlockingLog.of(MapsPart.class);

	private static final int DEFAULT_PAGE_SIZE = 100;

	private static final int MAX_PAGE_SIZE = 1000;

	private static final int DROP_BATCH_SIZE = 1024;

	private static final int FORBIDDEN = 403;

	private static final ObjectReader RECORD_READER = JsonMapper.shared()
		.reader(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES);

	private final VrOperations operations;

	private final ReplicatedMaps declared;

	MapsPart(VrOperations operations, ReplicatedMaps declared) {
		this.operations = operations;
		this.declared = declared;
	}

	@Override
	public WebEndpointResponse<OperationResponseBody> read(ReadRequest request) {
		List<MapSummary> maps = this.operations.query(new TakeInventory(), ReadOptions.stale()).maps();
		return new WebEndpointResponse<>(new JsonObject().with("maps", maps.stream().map(JsonObject::of).toList()));
	}

	@Override
	public WebEndpointResponse<OperationResponseBody> read(String map, ReadRequest request) {
		if (MapType.of(map, this.declared) == MapType.LIBRARY) {
			return EndpointPart.messageResponse(FORBIDDEN,
					"The entries of the library's maps are never shown, because they may contain credentials");
		}
		if (request.key() != null) {
			return lookUp(map, request.key(), request);
		}
		int size = Objects.requireNonNullElse(request.size(), DEFAULT_PAGE_SIZE);
		if (size < 1 || size > MAX_PAGE_SIZE) {
			return EndpointPart.messageResponse(WebEndpointResponse.STATUS_BAD_REQUEST,
					"'size' must be between 1 and %s, but is %s".formatted(MAX_PAGE_SIZE, size));
		}
		ListEntries query = new ListEntries(map, request.from(), size, request.showValues(), null);
		if (!query.hasValidPosition()) {
			return EndpointPart.messageResponse(WebEndpointResponse.STATUS_BAD_REQUEST,
					"'from' is malformed. Use the value of 'next' from the previous page");
		}
		return list(query, request);
	}

	private WebEndpointResponse<OperationResponseBody> lookUp(String map, String key, ReadRequest request) {
		if (!request.showValues()) {
			return EndpointPart.messageResponse(FORBIDDEN,
					"A lookup would reveal whether the key exists, so it needs management.endpoint.vr.show-values");
		}
		TypedMap<?, ?> known = this.declared.find(map);
		if (known == null) {
			return EndpointPart.messageResponse(WebEndpointResponse.STATUS_NOT_FOUND,
					"This instance does not declare a map named '%s', so it does not know the type of its keys"
						.formatted(map));
		}
		try {
			return list(new ListEntries(map, null, 1, true, encode(key, known.keyCodec().underlying())), request);
		}
		catch (JacksonException | IllegalArgumentException _) {
			return EndpointPart.messageResponse(WebEndpointResponse.STATUS_BAD_REQUEST,
					"'%s' is not a key of the type %s. Pass a record as JSON with all components, and any other key without quotes"
						.formatted(UserText.of(key), known.keyCodec().schema().type()));
		}
	}

	private static <K> byte[] encode(String text, KeyCodec<K> codec) {
		K key = codec.isRecord() ? RECORD_READER.forType(codec.type()).readValue(text)
				: JsonMapper.shared().convertValue(text, codec.type());
		Assert.notNull(key, "A key must not be null");
		return codec.encode(key);
	}

	private WebEndpointResponse<OperationResponseBody> list(ListEntries query, ReadRequest request) {
		Listing<ListedEntry> page = this.operations.query(query, ReadOptions.stale());
		return (page == null) ? notFound(query.map())
				: new WebEndpointResponse<>(new JsonObject()
					.with("entries", page.items().stream().map((entry) -> describe(entry, request)).toList())
					.with("next", page.next())
					.with("hint", request.hint()));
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
