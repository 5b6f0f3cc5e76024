package dev.viewstamped.internal.boot.actuate;

import java.util.function.Function;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.feature.maintenance.EntryRefusal;
import dev.viewstamped.internal.feature.maintenance.MapQueries.SelectEntries;
import dev.viewstamped.internal.feature.maintenance.MapQueries.SelectedEntries;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.spi.actuate.EndpointPart;
import dev.viewstamped.internal.spi.actuate.JsonObject;
import dev.viewstamped.internal.support.LibraryNames;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * Finds the entries of a map for a caller of the endpoint, and turns refusals into
 * responses.
 *
 * @param group the local group
 */
public record EntrySearch(ReplicaGroup group) {

	static final int FORBIDDEN = 403;

	static final String LIBRARY = "The entries of the library's maps are never shown or corrected, because they may contain credentials";

	static final String EARLIER_RELEASE = "The replica that was asked runs an earlier release of the library, which cannot serve this request. "
			+ "Repeat it when all replicas have this release";

	/**
	 * Run a query, if the caller may see its result.
	 * @param respond creates the response, unless the query is refused
	 */
	public WebEndpointResponse<OperationResponseBody> find(SelectEntries query, ReadOptions options,
			Function<SelectedEntries, WebEndpointResponse<OperationResponseBody>> respond) {
		if (query.map().startsWith(LibraryNames.PREFIX)) {
			return EndpointPart.messageResponse(FORBIDDEN, LIBRARY);
		}
		if (!query.criteria().isEmpty() && !query.values()) {
			return EndpointPart.messageResponse(FORBIDDEN,
					"A search would reveal which keys and values exist, so it needs management.endpoint.vr.show-values");
		}
		if (!query.hasValidPosition()) {
			return EndpointPart.messageResponse(WebEndpointResponse.STATUS_BAD_REQUEST,
					"'from' is malformed. Use the value of 'next' from the previous page");
		}
		try {
			SelectedEntries found = this.group.operations().query(query, options);
			return (found.refusal() != null) ? refuse(found.refusal()) : respond.apply(found);
		}
		catch (VrException ex) {
			return EndpointPart.messageResponse(WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE,
					isUnknownCall(ex) ? EARLIER_RELEASE : String.valueOf(ex.getMessage()));
		}
	}

	static boolean isUnknownCall(VrException failure) {
		return (failure instanceof CommandFailedException failed && failed.getCode().equals("unknown-query"))
				|| (failure instanceof CommandRejectedException rejected
						&& rejected.getReason() == CommandRejectedException.Reason.UNKNOWN_COMMAND);
	}

	/**
	 * Say which part of a partitioned map a listing has.
	 */
	public String describePart() {
		return "These are only the entries of group %s. The other groups have the rest".formatted(ownNumber());
	}

	WebEndpointResponse<OperationResponseBody> refuse(EntryRefusal refusal) {
		int owner = (refusal.slot() != null) ? this.group.groups().ownerOf(refusal.slot()) : ownNumber();
		if (owner != ownNumber()) {
			return new WebEndpointResponse<>(new JsonObject()
				.with("message", "Group %s has this partition. Ask one of its members".formatted(owner))
				.with("owner", owner), GroupOperations.CONFLICT);
		}
		return EndpointPart.messageResponse(switch (refusal.kind()) {
			case INVALID -> WebEndpointResponse.STATUS_BAD_REQUEST;
			case NOT_FOUND -> WebEndpointResponse.STATUS_NOT_FOUND;
			case CONFLICT -> GroupOperations.CONFLICT;
			case CHANGED -> 412;
			case UNSTORABLE -> GroupOperations.UNPROCESSABLE;
		}, refusal.message());
	}

	private int ownNumber() {
		return this.group.settings().links().number();
	}

}
