package dev.viewstamped.internal.handler.context;

import java.util.function.Consumer;

import brave.Tracing;
import brave.context.slf4j.MDCScopeDecorator;
import brave.handler.MutableSpan;
import brave.handler.SpanHandler;
import brave.propagation.ThreadLocalCurrentTraceContext;
import io.micrometer.observation.ObservationHandler.FirstMatchingCompositeObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.brave.bridge.BraveCurrentTraceContext;
import io.micrometer.tracing.brave.bridge.BraveFinishedSpan;
import io.micrometer.tracing.brave.bridge.BravePropagator;
import io.micrometer.tracing.brave.bridge.BraveTracer;
import io.micrometer.tracing.exporter.FinishedSpan;
import io.micrometer.tracing.handler.DefaultTracingObservationHandler;
import io.micrometer.tracing.handler.PropagatingReceiverTracingObservationHandler;
import io.micrometer.tracing.handler.PropagatingSenderTracingObservationHandler;
import io.micrometer.tracing.otel.bridge.OtelCurrentTraceContext;
import io.micrometer.tracing.otel.bridge.OtelFinishedSpan;
import io.micrometer.tracing.otel.bridge.OtelPropagator;
import io.micrometer.tracing.otel.bridge.OtelTracer;
import io.micrometer.tracing.propagation.Propagator;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;

/**
 * The bridges of Micrometer Tracing, wired as Spring Boot wires them.
 */
public enum Bridge {

	OPEN_TELEMETRY {

		@Override
		public Tracer install(ObservationRegistry registry, Consumer<FinishedSpan> finished) {
			io.opentelemetry.api.trace.Tracer otel = SdkTracerProvider.builder().addSpanProcessor(new SpanProcessor() {

				@Override
				public void onStart(Context parent, ReadWriteSpan span) {
				}

				@Override
				public boolean isStartRequired() {
					return false;
				}

				@Override
				public void onEnd(ReadableSpan span) {
					finished.accept(OtelFinishedSpan.fromOtel(span.toSpanData()));
				}

				@Override
				public boolean isEndRequired() {
					return true;
				}

			}).build().get("test");
			return install(registry, new OtelTracer(otel, new OtelCurrentTraceContext(), (event) -> {
			}), new OtelPropagator(ContextPropagators.create(W3CTraceContextPropagator.getInstance()), otel));
		}

	},

	/** Also puts the trace ID into the logging context. */
	BRAVE {

		@Override
		public Tracer install(ObservationRegistry registry, Consumer<FinishedSpan> finished) {
			Tracing tracing = Tracing.newBuilder()
				.supportsJoin(false)
				.traceId128Bit(true)
				.currentTraceContext(
						ThreadLocalCurrentTraceContext.newBuilder().addScopeDecorator(MDCScopeDecorator.get()).build())
				.addSpanHandler(new SpanHandler() {

					@Override
					public boolean end(brave.propagation.TraceContext context, MutableSpan span, Cause cause) {
						finished.accept(BraveFinishedSpan.fromBrave(span));
						return true;
					}

				})
				.build();
			return install(registry,
					new BraveTracer(tracing.tracer(), new BraveCurrentTraceContext(tracing.currentTraceContext())),
					new BravePropagator(tracing));
		}

	};

	/**
	 * Make a registry trace its observations.
	 * @param finished receives each span when it ends
	 */
	public abstract Tracer install(ObservationRegistry registry, Consumer<FinishedSpan> finished);

	static Tracer install(ObservationRegistry registry, Tracer tracer, Propagator propagator) {
		registry.observationConfig()
			.observationHandler(new FirstMatchingCompositeObservationHandler(
					new PropagatingReceiverTracingObservationHandler<>(tracer, propagator),
					new PropagatingSenderTracingObservationHandler<>(tracer, propagator),
					new DefaultTracingObservationHandler(tracer)));
		return tracer;
	}

}
