package dev.viewstamped.internal.boot.feature;

import java.util.UUID;

import dev.viewstamped.Command;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.timer.TimerOperations.CountTimers;
import dev.viewstamped.internal.feature.timer.TimerOperations.DiscardTimer;
import dev.viewstamped.internal.feature.timer.TimerOperations.ListTimers;
import dev.viewstamped.internal.feature.timer.TimerOperations.ListedTimer;
import dev.viewstamped.internal.feature.timer.TimerOperations.ResolveParked;
import dev.viewstamped.internal.feature.timer.TimerOperations.ResolvedTimers;
import dev.viewstamped.internal.feature.timer.TimerOperations.RetryTimer;
import dev.viewstamped.internal.spi.actuate.EndpointPart;
import dev.viewstamped.internal.spi.actuate.JsonObject;
import dev.viewstamped.internal.spi.actuate.ReadRequest;
import dev.viewstamped.internal.support.Listing;
import dev.viewstamped.internal.support.OperatorOutcome;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * Implements {@code /actuator/vr/timers}.
 */
final class TimersPart extends WorkPart<UUID> {

	private final VrOperations operations;

	TimersPart(VrOperations operations) {
		super("timer", operations);
		this.operations = operations;
	}

	/** Retry one timer, or all parked timers of the command that the item names. */
	@Override
	public WebEndpointResponse<OperationResponseBody> write(String item) {
		return (parseOrNull(item) != null) ? super.write(item) : resolveParked(item, true);
	}

	/** Discard one timer, or all parked timers of the command that the item names. */
	@Override
	public WebEndpointResponse<OperationResponseBody> delete(String item) {
		return (parseOrNull(item) != null) ? super.delete(item) : resolveParked(item, false);
	}

	private WebEndpointResponse<OperationResponseBody> resolveParked(String command, boolean retry) {
		long total = 0;
		UUID from = null;
		do {
			ResolvedTimers batch = this.operations.execute(new ResolveParked(command, retry, from));
			total += batch.count();
			from = batch.next();
		}
		while (from != null);
		return (total == 0)
				? EndpointPart.messageResponse(WebEndpointResponse.STATUS_NOT_FOUND,
						"The path ends with neither the ID of a timer nor a command that has parked timers")
				: EndpointPart.messageResponse(WebEndpointResponse.STATUS_OK, "%s parked timers of '%s' %s"
					.formatted(total, command, retry ? "will be retried" : "were discarded"));
	}

	@Override
	UUID parse(String key) {
		return UUID.fromString(key);
	}

	@Override
	JsonObject count(VrOperations operations, ReadRequest request) {
		return JsonObject.of(operations.query(new CountTimers()));
	}

	@Override
	Listing<JsonObject> list(VrOperations operations, boolean parked, @Nullable UUID from, ReadRequest request) {
		Listing<ListedTimer> page = operations.query(new ListTimers(parked, from, request.showValues()));
		return new Listing<>(page.items().stream().map((timer) -> describe(timer, request)).toList(), page.next());
	}

	private static JsonObject describe(ListedTimer timer, ReadRequest request) {
		return new JsonObject().with("id", timer.id().toString())
			.with("command", timer.command())
			.with("value", request.json(timer.json()))
			.with("due", timer.due().toString())
			.with("attempts", timer.attempts())
			.with("failure", timer.failure(), (failure) -> describe(failure, request));
	}

	@Override
	Command<OperatorOutcome> retry(UUID key) {
		return new RetryTimer(key);
	}

	@Override
	Command<OperatorOutcome> discard(UUID key) {
		return new DiscardTimer(key);
	}

}
