package dev.viewstamped.internal.boot.feature;

import java.util.UUID;

import dev.viewstamped.Command;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.timer.TimerOperations.CountTimers;
import dev.viewstamped.internal.feature.timer.TimerOperations.DiscardTimer;
import dev.viewstamped.internal.feature.timer.TimerOperations.ListTimers;
import dev.viewstamped.internal.feature.timer.TimerOperations.ListedTimer;
import dev.viewstamped.internal.feature.timer.TimerOperations.RetryTimer;
import dev.viewstamped.internal.spi.actuate.JsonObject;
import dev.viewstamped.internal.spi.actuate.ReadRequest;
import dev.viewstamped.internal.support.Listing;
import dev.viewstamped.internal.support.OperatorOutcome;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code /actuator/vr/timers}.
 */
final class TimersPart extends WorkPart<UUID> {

	TimersPart(VrOperations operations) {
		super("timer", operations);
	}

	@Override
	UUID parse(String key) {
		return UUID.fromString(key);
	}

	@Override
	JsonObject count(VrOperations operations) {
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
