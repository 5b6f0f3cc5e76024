package dev.viewstamped.internal.handler.context;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.viewstamped.internal.handler.HandlerKind;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import io.micrometer.tracing.Link;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.TraceContext;
import io.micrometer.tracing.Tracer;
import org.jspecify.annotations.Nullable;

/**
 * {@link CallTracer} for Micrometer. A call is one observation at its caller and another
 * around its handler. The application's observation handlers propagate the trace between
 * them, in the format that they use for HTTP.
 */
public final class MicrometerCallTracer implements CallTracer {

	private static final String CALL = "vr.call";

	private static final String HANDLER = "vr.handler";

	private static final String KIND = "vr.kind";

	private static final String NAME = "vr.name";

	/** A stored span: the ID of its trace, its own ID, and whether it is sampled. */
	private static final Pattern SPAN = Pattern.compile("([0-9a-f]{16}|[0-9a-f]{32})-([0-9a-f]{16})-([01])");

	private final ObservationRegistry registry;

	private final Tracer tracer;

	public MicrometerCallTracer(ObservationRegistry registry, Tracer tracer) {
		this.registry = registry;
		this.tracer = tracer;
	}

	@Override
	public CallScope send(HandlerKind kind, String name, Map<String, String> trace) {
		SenderContext<Map<String, String>> context = new SenderContext<>((_, key, value) -> {
			if (value != null) {
				trace.put(key, value);
			}
		}, Kind.CLIENT);
		context.setCarrier(trace);
		return new Observed(observation(CALL, kind.toString(), name, context).start(), Observation.Scope.NOOP);
	}

	@Override
	public CallScope receive(HandlerKind kind, String name, Map<String, String> trace) {
		ReceiverContext<Map<String, String>> context = new ReceiverContext<>(Map::get, Kind.SERVER);
		context.setCarrier(trace);
		Observation observation = observation(HANDLER, kind.toString(), name, context).start();
		return new Observed(observation, observation.openScope());
	}

	/**
	 * {@inheritDoc} An observation cannot have a link, so this creates the span directly,
	 * unless the application has disabled the observations of handlers.
	 */
	@Override
	public CallScope follow(String kind, String name, @Nullable String cause) {
		if (observation(HANDLER, kind, name, new Observation.Context()).isNoop()) {
			return CallScope.NONE;
		}
		Span.Builder builder = this.tracer.spanBuilder()
			.setNoParent()
			.kind(Span.Kind.CONSUMER)
			.name(kind + " " + name)
			.tag(KIND, kind)
			.tag(NAME, name);
		Matcher stored = SPAN.matcher((cause != null) ? cause : "");
		if (stored.matches()) {
			builder.addLink(new Link(this.tracer.traceContextBuilder()
				.traceId(stored.group(1))
				.spanId(stored.group(2))
				.sampled(stored.group(3).equals("1"))
				.build()));
		}
		Span span = builder.start();
		return new Traced(span, this.tracer.withSpan(span));
	}

	private Observation observation(String observation, String kind, String name, Observation.Context context) {
		return Observation.createNotStarted(observation, () -> context, this.registry)
			.contextualName(kind + " " + name)
			.lowCardinalityKeyValue(KIND, kind)
			.lowCardinalityKeyValue(NAME, name);
	}

	@Override
	public @Nullable String currentSpan() {
		TraceContext context = this.tracer.currentTraceContext().context();
		return (context != null)
				? context.traceId() + "-" + context.spanId() + (Boolean.TRUE.equals(context.sampled()) ? "-1" : "-0")
				: null;
	}

	@Override
	public @Nullable String currentTraceId() {
		TraceContext context = this.tracer.currentTraceContext().context();
		return (context != null) ? context.traceId() : null;
	}

	private record Observed(Observation observation, Observation.Scope scope) implements CallScope {

		@Override
		public void failed(Throwable failure) {
			this.observation.error(failure);
		}

		@Override
		public void close() {
			this.scope.close();
			this.observation.stop();
		}

	}

	private record Traced(Span span, Tracer.SpanInScope scope) implements CallScope {

		@Override
		public void failed(Throwable failure) {
			this.span.error(failure);
		}

		@Override
		public void close() {
			this.scope.close();
			this.span.end();
		}

	}

}
