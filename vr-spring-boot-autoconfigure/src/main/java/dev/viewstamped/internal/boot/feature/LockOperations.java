package dev.viewstamped.internal.boot.feature;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.boot.actuate.GroupOperations;
import dev.viewstamped.internal.boot.actuate.LockRelease;
import dev.viewstamped.internal.feature.lock.BreakLock;
import dev.viewstamped.internal.feature.lock.ListLocks;
import dev.viewstamped.internal.feature.lock.ListLocks.ListedLock;
import dev.viewstamped.internal.spi.actuate.EndpointPart;
import dev.viewstamped.internal.spi.actuate.JsonObject;
import dev.viewstamped.internal.spi.actuate.ReadRequest;
import dev.viewstamped.internal.spi.log.UserText;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * Implements the Actuator endpoint's operations to list and force-release distributed
 * locks.
 */
final class LockOperations implements EndpointPart, LockRelease {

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
		// If the caller may not see lock names, the page cursor is an offset. A name as
		// the cursor would leak in 'next', and could be probed through 'from'
		if (!request.showValues() && from != null && !from.matches("\\d{1,9}")) {
			return EndpointPart.messageResponse(WebEndpointResponse.STATUS_BAD_REQUEST,
					"'from' is malformed. Use the value of 'next' from the previous page");
		}
		int skipped = (request.showValues() || from == null) ? 0 : Integer.parseInt(from);
		int end = skipped + PAGE_SIZE;
		List<ListedLock> locks = this.operations
			.query(new ListLocks((request.showValues() && from != null) ? from : "", end + 1), ReadOptions.stale());
		String next = (locks.size() <= end) ? null
				: request.showValues() ? locks.get(end).lock() : Integer.toString(end);
		Instant now = this.clock.instant();
		return new WebEndpointResponse<>(new JsonObject()
			.with("locks", locks.stream().limit(end).skip(skipped).map((lock) -> describe(lock, now, request)).toList())
			.with("next", next)
			.with("hint", request.hint()));
	}

	private static JsonObject describe(ListedLock lock, Instant now, ReadRequest request) {
		return new JsonObject().with("name", request.text(lock.lock()))
			.with("process", lock.process())
			.with("owner", lock.owner())
			.with("fencingToken", lock.fencingToken())
			.with("ageMillis", Math.max(0, Duration.between(lock.since(), now).toMillis()))
			.with("leaseMillis", lock.leaseMillis())
			// The group cannot tell a cached lock from one that is in use again
			.with("inUse", lock.inUse() ? true : null)
			.with("waiting", lock.waiting());
	}

	/**
	 * Return the name of the lock that is held with a fencing token, or {@code null}.
	 */
	private @Nullable String nameOf(long fencingToken) {
		for (String from = "";;) {
			List<ListedLock> page = this.operations.query(new ListLocks(from, PAGE_SIZE + 1));
			Optional<ListedLock> held = page.stream().filter((lock) -> lock.fencingToken() == fencingToken).findFirst();
			if (held.isPresent() || page.size() <= PAGE_SIZE) {
				return held.map(ListedLock::lock).orElse(null);
			}
			from = page.get(PAGE_SIZE).lock();
		}
	}

	@Override
	public WebEndpointResponse<OperationResponseBody> forceRelease(@Nullable String name, long fencingToken) {
		String holder = ((name != null) ? "'" + UserText.of(name) + "'" : "the lock")
				+ " from the holder with fencing token " + fencingToken;
		try {
			String lock = (name != null) ? name : nameOf(fencingToken);
			return (lock != null && this.operations.execute(new BreakLock(lock, fencingToken)))
					? EndpointPart.messageResponse(WebEndpointResponse.STATUS_OK, "Revoked " + holder)
					: EndpointPart.messageResponse(GroupOperations.CONFLICT,
							"Could not revoke " + holder + ", because that token does not currently hold the lock");
		}
		catch (VrException ex) {
			return EndpointPart.messageResponse(WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE,
					ex.getMessage() + ". It is safe to repeat the same request");
		}
	}

}
