package dev.viewstamped.internal.handler.context;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.VrOperations;
import dev.viewstamped.autoconfigure.VrConnectionDetails;
import dev.viewstamped.test.EmbeddedVrCluster;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.exporter.FinishedSpan;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.Banner.Mode;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolderStrategy;
import org.springframework.security.core.context.SecurityContextImpl;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the auto-configured propagation between processes.
 */
@SuppressWarnings("NullAway")
@Tag("thorough")
class ContextPropagationClusterTests {

	private static final List<FinishedSpan> spans = new CopyOnWriteArrayList<>();

	private static final EmbeddedVrCluster cluster = EmbeddedVrCluster.of(Application.class, Orders.class)
		.property("vr.transport.trusted-network", true)
		.build();

	@BeforeAll
	static void start() {
		cluster.start();
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@Test
	void traceLeadsFromABackupToThePrimaryAndIsLinkedFromTheOutbox() {
		ConfigurableApplicationContext backup = cluster.replica((cluster.primary() + 1) % cluster.size());
		logIn(backup, "ann");
		Observation.createNotStarted("request", backup.getBean(ObservationRegistry.class))
			.observe(() -> assertThat(backup.getBean(VrOperations.class).execute(new Place())).isEqualTo("ann"));
		FinishedSpan handler = span("command Place", Span.Kind.SERVER);
		assertThat(handler.getTraceId()).isEqualTo(span("request", null).getTraceId());
		FinishedSpan delivery = span("outbox mail", Span.Kind.CONSUMER);
		assertThat(delivery.getTraceId()).isNotEqualTo(handler.getTraceId());
		assertThat(delivery.getLinks()).map((link) -> link.getTraceContext().spanId())
			.containsExactly(handler.getSpanId());
		MeterRegistry meters = backup.getBean(MeterRegistry.class);
		assertThat(meters.get("vr.call").tag("vr.name", "Place").timer().count()).isOne();
		assertThat(meters.get("vr.request").tag("command", "Place").timer().count()).isOne();
	}

	@Test
	void firstCallOfAClientCarriesItsUser() {
		VrConnectionDetails members = () -> IntStream.range(0, cluster.size())
			.mapToObj((member) -> URI.create(cluster.baseUrl(member)).getAuthority())
			.toList();
		try (ConfigurableApplicationContext client = new SpringApplicationBuilder(Application.class)
			.bannerMode(Mode.OFF)
			.web(WebApplicationType.NONE)
			.properties("vr.mode=client")
			.initializers((context) -> context.getBeanFactory().registerSingleton("members", members))
			.run()) {
			logIn(client, "ann");
			assertThat(client.getBean(VrOperations.class).execute(new Greet())).isEqualTo("Hello, ann");
		}
	}

	private static void logIn(ApplicationContext context, String name) {
		context.getBean(SecurityContextHolderStrategy.class)
			.setContext(new SecurityContextImpl(new TestingAuthenticationToken(name, "", "ROLE_USER")));
	}

	private static FinishedSpan span(String name, Span.Kind kind) {
		return Awaitility.await()
			.until(() -> spans.stream()
				.filter((span) -> span.getName().equals(name) && (kind == null || span.getKind() == kind))
				.findFirst(), Optional::isPresent)
			.orElseThrow();
	}

	record Place() implements Command<String> {
	}

	record Greet() implements Command<String> {
	}

	record Placed(String customer) {
	}

	static class Orders {

		@ReplicatedCommand
		@PreAuthorize("authentication.name == 'ann'")
		public String place(Place command, CommandContext context) {
			context.publish(new Placed(context.principal().name()));
			return context.principal().name();
		}

		@ReplicatedCommand
		@PreAuthorize("hasRole('USER')")
		public String greet(Greet command, CommandContext context) {
			return "Hello, " + context.principal().name();
		}

		@ReplicatedEventListener(id = "mail", delivery = ReplicatedEventListener.Delivery.ONE_INSTANCE)
		public void mail(Placed event) {
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableMethodSecurity
	static class Application {

		@Bean
		Tracer tracer(ObservationRegistry registry) {
			return Bridge.OPEN_TELEMETRY.install(registry, spans::add);
		}

		@Bean
		static SecurityContextHolderStrategy strategy() {
			return new OwnStrategy();
		}

	}

	/**
	 * A strategy that shares nothing with {@link SecurityContextHolder}.
	 */
	static class OwnStrategy implements SecurityContextHolderStrategy {

		private final ThreadLocal<SecurityContext> contexts = ThreadLocal.withInitial(this::createEmptyContext);

		@Override
		public void clearContext() {
			this.contexts.remove();
		}

		@Override
		public SecurityContext getContext() {
			return this.contexts.get();
		}

		@Override
		public void setContext(SecurityContext context) {
			this.contexts.set(context);
		}

		@Override
		public SecurityContext createEmptyContext() {
			return new SecurityContextImpl();
		}

	}

}
