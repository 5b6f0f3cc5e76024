package dev.viewstamped.internal.boot.actuate;

import dev.viewstamped.internal.protocol.replica.report.ViewChangeReport;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.spi.actuate.EndpointPart;
import dev.viewstamped.internal.spi.actuate.JsonObject;
import dev.viewstamped.internal.spi.actuate.ReadRequest;
import dev.viewstamped.internal.status.TimelineEvent;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * The {@code timeline} part of the endpoint: view changes and other events, as this
 * replica saw them.
 */
final class TimelinePart implements EndpointPart {

	private final VrNode node;

	TimelinePart(VrNode node) {
		this.node = node;
	}

	@Override
	public boolean worksOnWitness() {
		return true;
	}

	@Override
	public WebEndpointResponse<OperationResponseBody> read(ReadRequest request) {
		return new WebEndpointResponse<>(
				new JsonObject().with("events", this.node.timeline().stream().map(TimelinePart::describe).toList()));
	}

	private static JsonObject describe(TimelineEvent event) {
		ViewChangeReport change = event.viewChange();
		return new JsonObject().with("time", event.time().toString())
			.with("type", code(event.type()))
			.with("view", event.view())
			.with("epoch", event.epoch())
			.with("primary", (event.primary() >= 0) ? event.primary() : null)
			.with("previousPrimary", change, ViewChangeReport::previousPrimary)
			.with("skippedPrimaries", change, (it) -> it.skippedPrimaries().isEmpty() ? null : it.skippedPrimaries())
			.with("reason", change, (it) -> code(it.reason()))
			.with("message", event.message())
			.with("pauseMillis", change, (it) -> (it.pauseNanos() >= 0) ? Math.round(it.pauseNanos() / 1e6) : null);
	}

	private static String code(Enum<?> constant) {
		return NodeDescription.label(constant).replace('_', '-');
	}

}
