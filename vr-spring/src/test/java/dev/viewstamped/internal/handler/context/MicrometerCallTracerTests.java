package dev.viewstamped.internal.handler.context;

import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CopyOnWriteArrayList;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.handler.HandlerFailures;
import dev.viewstamped.internal.handler.execution.ServiceConnection;
import dev.viewstamped.internal.handler.execution.ServiceReplica;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Link;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.exporter.FinishedSpan;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

import org.springframework.http.HttpStatus;
import org.springframework.util.Assert;
import org.springframework.web.server.ResponseStatusException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for {@link MicrometerCallTracer}.
 */
@SuppressWarnings("NullAway")
class MicrometerCallTracerTests {

	private final ObservationRegistry registry = ObservationRegistry.create();

	private final List<FinishedSpan> spans = new CopyOnWriteArrayList<>();

	private final ServiceReplica replica = new ServiceReplica((state) -> new Handlers());

	private final ContextPropagation propagation = this.replica.service().propagation();

	private final ServiceConnection connection = new ServiceConnection(this.replica);

	private final VrOperations vr = this.connection.newCaller();

	@AfterEach
	void close() {
		this.connection.close();
	}

	@ParameterizedTest
	@EnumSource
	void oneTraceLeadsFromTheRequestToTheHandlers(Bridge bridge) {
		install(bridge);
		List<String> seen = request().observe(() -> List.of(this.propagation.traceId(),
				this.vr.submit(new Put()).join().value(), this.vr.query(new Get())));
		FinishedSpan request = span("request", null);
		assertThat(seen).containsOnly(request.getTraceId());
		for (String name : List.of("command put", "query get")) {
			FinishedSpan call = span(name, Span.Kind.CLIENT);
			assertThat(call.getParentId()).isEqualTo(request.getSpanId());
			assertThat(span(name, Span.Kind.SERVER).getParentId()).isEqualTo(call.getSpanId());
		}
		assertThat(span("query get", Span.Kind.CLIENT).getTags()).containsEntry("vr.kind", "query")
			.containsEntry("vr.name", "get");
		assertThat(this.spans).hasSize(5);
		assertThat(this.propagation.traceId()).isNull();
		assertThat(this.connection.onReplicaThread(this.propagation::traceId)).isNull();
	}

	@ParameterizedTest
	@EnumSource
	void timerStartsATraceThatLinksToItsCause(Bridge bridge) {
		install(bridge);
		this.vr.execute(new PutLater());
		this.connection.runTimer();
		FinishedSpan cause = span("command later", Span.Kind.SERVER);
		FinishedSpan timer = span("timer put", Span.Kind.CONSUMER);
		assertThat(timer.getTraceId()).isNotEqualTo(cause.getTraceId());
		assertThat(timer.getLinks()).map(Link::getTraceContext).singleElement().satisfies((link) -> {
			assertThat(link.traceId()).isEqualTo(cause.getTraceId());
			assertThat(link.spanId()).isEqualTo(cause.getSpanId());
		});
		assertThat(this.connection.onReplicaThread(this.propagation::traceId)).isNull();
	}

	@Test
	void unexpectedExceptionIsLoggedWithTheTraceIdAndMarksBothSpans() {
		install(Bridge.BRAVE);
		List<String> logged = new CopyOnWriteArrayList<>();
		AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {

			@Override
			protected void append(ILoggingEvent event) {
				logged.add(event.getMDCPropertyMap().get("traceId"));
			}

		};
		appender.start();
		Logger logger = (Logger) LoggerFactory.getLogger(HandlerFailures.class);
		logger.addAppender(appender);
		try {
			assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> this.vr.execute(new Fail()));
		}
		finally {
			logger.detachAppender(appender);
		}
		assertThat(logged).containsExactly(span("command fail", Span.Kind.CLIENT).getTraceId());
		assertThat(this.spans).hasSize(2).allMatch((span) -> span.getError() != null);
	}

	@Test
	void declinedCallMarksNoSpan() {
		install(Bridge.BRAVE);
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> this.vr.execute(new Book()))
			.matches(CommandFailedException::isDeclined);
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> this.vr.query(new Find()))
			.matches(CommandFailedException::isDeclined);
		assertThat(this.spans).hasSize(4).allMatch((span) -> span.getError() == null);
	}

	@Test
	void callThatCannotBeSentEndsItsSpan() {
		install(Bridge.BRAVE);
		this.propagation.configure(null, List.of((headers) -> headers.put("large", "x".repeat(40_000))),
				new MicrometerCallTracer(this.registry, Tracer.NOOP));
		assertThatIllegalArgumentException().isThrownBy(() -> this.vr.execute(new Put()));
		assertThat(span("command put", Span.Kind.CLIENT).getError()).isInstanceOf(IllegalArgumentException.class);
	}

	@Test
	void ownCallIsNoObservation() {
		install(Bridge.OPEN_TELEMETRY);
		request().observe(() -> this.vr.execute(new Own()));
		assertThat(this.spans).map(FinishedSpan::getName).containsExactly("request");
	}

	@Test
	void disabledObservationsIncludeTimers() {
		install(Bridge.OPEN_TELEMETRY);
		this.registry.observationConfig().observationPredicate((name, context) -> !name.startsWith("vr."));
		this.vr.execute(new PutLater());
		this.connection.runTimer();
		assertThat(this.spans).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void observationHandlerThatFailsDoesNotAffectTheCall(boolean onStart) {
		this.registry.observationConfig().observationHandler(new ObservationHandler<>() {

			@Override
			public boolean supportsContext(Observation.Context context) {
				return true;
			}

			@Override
			public void onStart(Observation.Context context) {
				Assert.state(!onStart, "Broken");
			}

			@Override
			public void onStop(Observation.Context context) {
				throw new IllegalStateException("Broken");
			}

		});
		install(Bridge.OPEN_TELEMETRY);
		assertThatNoException().isThrownBy(() -> this.vr.execute(new Put()));
		assertThat(this.connection.onReplicaThread(this.propagation::traceId)).isNull();
	}

	private void install(Bridge bridge) {
		this.propagation.configure(null, List.of(),
				new MicrometerCallTracer(this.registry, bridge.install(this.registry, this.spans::add)));
	}

	private Observation request() {
		return Observation.createNotStarted("request", this.registry);
	}

	private FinishedSpan span(String name, Span.Kind kind) {
		return assertThat(this.spans)
			.filteredOn((span) -> span.getName().equals(name) && (kind == null || span.getKind() == kind))
			.singleElement()
			.actual();
	}

	record Put() implements Command<String> {
	}

	record PutLater() implements Command<Void> {
	}

	record Get() implements Query<String> {
	}

	record Fail() implements Command<Void> {
	}

	record Book() implements Command<Void> {
	}

	record Find() implements Query<String> {
	}

	record Own() implements Command<Void> {
	}

	final class Handlers {

		@ReplicatedCommand("put")
		String put(Put command) {
			return MicrometerCallTracerTests.this.propagation.traceId();
		}

		@ReplicatedCommand("later")
		void later(PutLater command, CommandContext context) {
			context.schedule(context.time(), new Put());
		}

		@ReplicatedQuery("get")
		String get(Get query) {
			return MicrometerCallTracerTests.this.propagation.traceId();
		}

		@ReplicatedCommand("fail")
		void fail(Fail command) {
			throw new NullPointerException("Unexpected");
		}

		@ReplicatedCommand("book")
		void book(Book command) {
			throw new ResponseStatusException(HttpStatus.CONFLICT, "Sold out");
		}

		@ReplicatedQuery("find")
		String find(Find query) throws NoSuchElementException {
			throw new NoSuchElementException("No such show");
		}

		@ReplicatedCommand("vr.own")
		void own(Own command) {
		}

	}

}
