package dev.viewstamped.internal.protocol.client;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.viewstamped.internal.protocol.message.Refused;
import org.jspecify.annotations.Nullable;

/**
 * The commands of evicted sessions whose refusals may still be on their way. A command
 * can be sent in a new session once all of its transmissions have been refused. If that
 * does not happen in time, its outcome is unknown.
 */
final class EvictedCommands {

	private static final String REASON = "The group evicted the client session";

	/** The client ID under which each command was sent. */
	private final Map<PendingRequest, UUID> clients = new LinkedHashMap<>();

	int size() {
		return this.clients.size();
	}

	void add(PendingRequest request, UUID client, long untilNanos) {
		request.retryAt(untilNanos);
		this.clients.put(request, client);
	}

	/**
	 * Record a refusal.
	 * @return the command if all of its transmissions have now been refused
	 */
	@Nullable PendingRequest onRefused(Refused refused) {
		for (PendingRequest request : List.copyOf(this.clients.keySet())) {
			if (refused.client().equals(this.clients.get(request)) && refused.requestNumber() == request.number()
					&& request.refused(refused.attempt(), refused.reason()) && request.isCertainlyNotLogged()) {
				this.clients.remove(request);
				return request;
			}
		}
		return null;
	}

	void tick(long now) {
		for (PendingRequest request : List.copyOf(this.clients.keySet())) {
			if (request.isRetryDue(now) || request.isExpired(now)) {
				fail(request, now);
			}
		}
	}

	void failAll(long now) {
		List.copyOf(this.clients.keySet()).forEach((request) -> fail(request, now));
	}

	private void fail(PendingRequest request, long now) {
		// An earlier completion may have closed the client
		if (this.clients.remove(request) != null) {
			request.completion().failed(request.toException(REASON, now));
		}
	}

}
