package dev.viewstamped.internal.toy;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import dev.viewstamped.Command;
import dev.viewstamped.GroupMonitor;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;
import dev.viewstamped.VrOperations;
import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import dev.viewstamped.autoconfigure.VrEndpointAutoConfiguration;
import dev.viewstamped.autoconfigure.VrMetricsAutoConfiguration;
import dev.viewstamped.internal.boot.actuate.VrEndpoint;
import dev.viewstamped.internal.spi.GroupContext;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.spi.actuate.EndpointContributor;
import dev.viewstamped.internal.spi.actuate.EndpointPart;
import dev.viewstamped.internal.spi.actuate.JsonObject;
import dev.viewstamped.internal.spi.actuate.MeterContributor;
import dev.viewstamped.internal.spi.actuate.ReadRequest;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that an integration gets a command, a meter and a part of the endpoint from its
 * own auto-configuration alone. The architecture guide shows this example.
 */
@Tag("slow")
class ToyIntegrationTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class, EndpointAutoConfiguration.class,
				VrEndpointAutoConfiguration.class, MetricsAutoConfiguration.class, VrMetricsAutoConfiguration.class,
				TallyAutoConfiguration.class))
		.withBean(SimpleMeterRegistry.class)
		.withPropertyValues("management.endpoints.web.exposure.include=vr");

	@Test
	void integrationGetsACommandAMeterAndAPartOfTheEndpoint() {
		this.runner.run((context) -> {
			Awaitility.await()
				.atMost(Duration.ofSeconds(60))
				.until(() -> context.getBean(GroupMonitor.class).status().available());
			context.getBean(VrOperations.class).execute(new Tally.Add(3));
			context.getBean(VrOperations.class).execute(new Tally.Add(4));
			assertThat(context.getBean(SimpleMeterRegistry.class).get("vr.tally").gauge().value()).isEqualTo(7);
			assertThat(context.getBean(VrEndpoint.class).part("tally", null).getBody()).isEqualTo(Map.of("total", 7L));
		});
	}

	@Test
	void partThatAnotherFeatureHasIsRefused() {
		this.runner.withBean(EndpointContributor.class, () -> () -> Map.of("locks", new EndpointPart() {
		}))
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("Two features have the part 'locks'"));
	}

	@AutoConfiguration(after = VrAutoConfiguration.class)
	@ConditionalOnBean(GroupContext.class)
	static class TallyAutoConfiguration {

		@Bean
		GroupExtension.Factory vrTallyExtension() {
			return (group) -> new Tally(group.maps());
		}

		@Bean
		MeterContributor vrTallyMeters(GroupContext group) {
			return (meters) -> meters.gauge("vr.tally", "Sum of all additions", () -> Tally.total(group));
		}

		@Bean
		EndpointContributor vrTallyEndpointParts(GroupContext group) {
			return () -> Map.of("tally", new TallyPart(group));
		}

	}

	static final class Tally implements GroupExtension {

		private final ReplicatedValue<Long> total;

		Tally(ReplicatedState state) {
			this.total = state.value("vr.tally", Long.class, 0L);
		}

		static long total(GroupContext group) {
			return group.operations().query(new Total());
		}

		@Override
		public List<Object> handlers() {
			return List.of(this);
		}

		@ReplicatedCommand("vr.tally.add")
		void add(Add command) {
			this.total.set(this.total.get() + command.amount());
		}

		@ReplicatedQuery("vr.tally.total")
		long read(Total query) {
			return this.total.get();
		}

		record Add(long amount) implements Command<Void> {
		}

		record Total() implements Query<Long> {
		}

	}

	record TallyPart(GroupContext group) implements EndpointPart {

		@Override
		public WebEndpointResponse<OperationResponseBody> read(ReadRequest request) {
			return new WebEndpointResponse<>(new JsonObject().with("total", Tally.total(this.group)));
		}

	}

}
