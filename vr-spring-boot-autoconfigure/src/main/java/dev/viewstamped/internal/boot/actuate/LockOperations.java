package dev.viewstamped.internal.boot.actuate;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.lock.BreakLock;
import dev.viewstamped.internal.feature.lock.ListLocks;
import dev.viewstamped.internal.feature.lock.ListLocks.ListedLock;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * Implements the Actuator endpoint's operations to list and force-release distributed
 * locks.
 */
final class LockOperations implements EndpointPart {

	private static final int PAGE_SIZE = 1000;

	private final VrOperations operations;

	private final Clock clock;

	LockOperations(VrOperations operations, Clock clock) {
		this.operations = operations;
		this.clock = clock;
	}

	/**
	 * List the locks with a stale read, so that this also works without a quorum.
	 */
	@Override
	public WebEndpointResponse<OperationResponseBody> read(ReadRequest request) {
		String from = request.from();
		List<ListedLock> locks = this.operations.query(new ListLocks((from != null) ? from : "", PAGE_SIZE + 1),
				ReadOptions.stale());
		Instant now = this.clock.instant();
		return new WebEndpointResponse<>(new JsonObject()
			.with("locks", locks.stream().limit(PAGE_SIZE).map((lock) -> describe(lock, now)).toList())
			.with("next", (locks.size() > PAGE_SIZE) ? locks.get(PAGE_SIZE).lock() : null));
	}

	private static JsonObject describe(ListedLock lock, Instant now) {
		return new JsonObject().with("name", lock.lock())
			.with("process", lock.process())
			.with("owner", lock.owner())
			.with("fencingToken", lock.fencingToken())
			.with("ageMillis", Math.max(0, Duration.between(lock.since(), now).toMillis()))
			.with("leaseMillis", lock.leaseMillis())
			.with("inUse", lock.inUse())
			.with("waiting", lock.waiting());
	}

	WebEndpointResponse<OperationResponseBody> forceRelease(String name, long fencingToken) {
		String holder = "'" + name + "' from the holder with fencing token " + fencingToken;
		try {
			return this.operations.execute(new BreakLock(name, fencingToken))
					? GroupOperations.messageResponse(WebEndpointResponse.STATUS_OK, "Revoked " + holder)
					: GroupOperations.messageResponse(GroupOperations.CONFLICT,
							"Could not revoke " + holder + ", because that token does not currently hold the lock");
		}
		catch (VrException ex) {
			return GroupOperations.messageResponse(WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE,
					ex.getMessage() + ". It is safe to repeat the same request");
		}
	}

}
