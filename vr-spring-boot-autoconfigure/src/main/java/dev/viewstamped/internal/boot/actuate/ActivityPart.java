package dev.viewstamped.internal.boot.actuate;

import java.util.Objects;

import dev.viewstamped.internal.feature.activity.Activity;
import dev.viewstamped.internal.spi.actuate.EndpointPart;
import dev.viewstamped.internal.spi.actuate.JsonObject;
import dev.viewstamped.internal.spi.actuate.ReadRequest;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * The {@code activity} part of the endpoint: the throughput and latency of the last
 * minutes.
 */
public final class ActivityPart implements EndpointPart {

	private final Activity activity;

	public ActivityPart(Activity activity) {
		this.activity = activity;
	}

	@Override
	public boolean worksOnWitness() {
		return true;
	}

	@Override
	public WebEndpointResponse<OperationResponseBody> read(ReadRequest request) {
		String from = Objects.requireNonNullElse(request.from(), "0");
		if (!from.matches("\\d{1,18}")) {
			return EndpointPart.messageResponse(WebEndpointResponse.STATUS_BAD_REQUEST,
					"'from' must be a time in milliseconds since the epoch, but is '" + from + "'");
		}
		return new WebEndpointResponse<>(new JsonObject().with("samples",
				this.activity.samplesFrom(Long.parseLong(from)).stream().map(ActivityPart::describe).toList()));
	}

	private static JsonObject describe(Activity.Sample sample) {
		return new JsonObject().with("time", sample.epochMillis())
			.with("commands", sample.commandsPerSecond())
			.with("latencyMillis", sample.latency(),
					(it) -> new JsonObject().with("p50", NodeDescription.millis(it.medianNanos()))
						.with("p99", NodeDescription.millis(it.p99Nanos())))
			.with("load", sample.load(),
					(it) -> new JsonObject().with("queueDelayMillis", NodeDescription.millis(it.queueDelayNanos()))
						.with("refusals", it.refusals())
						.with("shares", it.shares()));
	}

}
