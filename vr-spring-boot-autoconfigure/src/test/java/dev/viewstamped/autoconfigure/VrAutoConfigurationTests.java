package dev.viewstamped.autoconfigure;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import dev.viewstamped.CallerContext;
import dev.viewstamped.GroupMonitor;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;
import dev.viewstamped.autoconfigure.VrProperties.Bootstrap;
import dev.viewstamped.autoconfigure.VrProperties.Mode;
import dev.viewstamped.internal.boot.config.LocalHosts;
import dev.viewstamped.internal.handler.context.CallTracer;
import dev.viewstamped.internal.spi.StartupException;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Tracer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.unit.DataSize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

@Tag("slow")
class VrAutoConfigurationTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, VrAutoConfiguration.class));

	@Test
	void runHasBeans() {
		this.contextRunner.run((context) -> assertThat(context).hasSingleBean(VrConnectionDetails.class)
			.hasSingleBean(ReplicatedState.class)
			.hasSingleBean(VrOperations.class)
			.hasSingleBean(ReplicatedLocks.class)
			.hasSingleBean(GroupMonitor.class));
	}

	@Test
	void runWhenDisabledHasNoBeans() {
		this.contextRunner.withPropertyValues("vr.enabled=false", "vr.storage.mode=durable")
			.run((context) -> assertThat(context).hasNotFailed()
				.doesNotHaveBean(VrProperties.class)
				.doesNotHaveBean(VrConnectionDetails.class)
				.doesNotHaveBean(ReplicatedState.class));
	}

	@Test
	void runWithoutSecurityAndTracingStillHasTheCallerContext() {
		this.contextRunner.withClassLoader(new FilteredClassLoader("org.springframework.security", "io.micrometer"))
			.run((context) -> assertThat(context).hasSingleBean(CallerContext.class)
				.doesNotHaveBean("vrPrincipalHolder")
				.doesNotHaveBean("vrCallTracer"));
	}

	@Test
	void runWithATracerThatDoesNothingObservesNoCall() {
		this.contextRunner.withBean(ObservationRegistry.class, ObservationRegistry::create)
			.withBean(Tracer.class, () -> Tracer.NOOP)
			.run((context) -> assertThat(context.getBeanProvider(CallTracer.class).getIfAvailable()).isNull());
	}

	@Test
	void runWithoutJacksonHasNoBeans() {
		this.contextRunner.withClassLoader(new FilteredClassLoader(JsonMapper.class))
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(VrProperties.class));
	}

	@Test
	void runWithUserDefinedBeansBacksOff() {
		VrConnectionDetails connectionDetails = () -> List.of("a:1");
		VrOperations operations = mock(VrOperations.class);
		ReplicatedLocks locks = mock(ReplicatedLocks.class);
		this.contextRunner.withBean(VrConnectionDetails.class, () -> connectionDetails)
			.withBean(VrOperations.class, () -> operations)
			.withBean(ReplicatedLocks.class, () -> locks)
			.run((context) -> {
				assertThat(context.getBean(VrConnectionDetails.class)).isSameAs(connectionDetails);
				assertThat(context.getBean(VrOperations.class)).isSameAs(operations);
				assertThat(context.getBean(ReplicatedLocks.class)).isSameAs(locks);
			});
	}

	@Test
	void meterRegistryMayDependOnTheGroup() {
		this.contextRunner.withConfiguration(AutoConfigurations.of(VrMetricsAutoConfiguration.class))
			.withUserConfiguration(DependentRegistry.class)
			.withPropertyValues("vr.timing.request-timeout=60s")
			.run((context) -> {
				context.getBean(ReplicatedLocks.class).lock("any").close();
				assertThat(context.getBean(MeterRegistry.class).find("vr.request").timers()).isNotEmpty();
			});
	}

	@Test
	void propertiesHaveTheirDefaults() {
		this.contextRunner.run((context) -> {
			VrProperties properties = context.getBean(VrProperties.class);
			assertThat(properties.enabled()).isTrue();
			assertThat(properties.mode()).isEqualTo(Mode.REPLICA);
			assertThat(properties.group()).isNull();
			assertThat(properties.members()).isEmpty();
			assertThat(properties.address()).isNull();
			assertThat(properties.memberId()).isNull();
			assertThat(properties.join()).isEmpty();
			assertThat(properties.bootstrap()).isNull();
			assertThat(properties.embedded().replicas()).isZero();
			assertThat(properties.storage().mode()).isNull();
			assertThat(properties.storage().directory()).isNull();
			assertThat(properties.timing().heartbeatInterval()).isEqualTo(Duration.ofMillis(100));
			assertThat(properties.timing().viewChangeTimeout()).isEqualTo(Duration.ofSeconds(1));
			assertThat(properties.timing().requestTimeout()).isEqualTo(Duration.ofSeconds(5));
			assertThat(properties.pipeline().maxRequests()).isEqualTo(8192);
			assertThat(properties.pipeline().maxBatch()).isEqualTo(512);
			assertThat(properties.client().window()).isEqualTo(1024);
			assertThat(properties.client().maxSessions()).isEqualTo(1024);
			assertThat(properties.checkpoint().interval()).isEqualTo(1000);
			assertThat(properties.log().maxEntries()).isEqualTo(100_000);
			assertThat(properties.log().maxSize()).isEqualTo(DataSize.ofMegabytes(32));
			assertThat(properties.limits().commandSize()).isEqualTo(DataSize.ofMegabytes(1));
			assertThat(properties.reads().lease()).isFalse();
			assertThat(properties.transport().path()).isEqualTo("/vr");
			assertThat(properties.transport().secret()).isNull();
			assertThat(properties.transport().trustedNetwork()).isFalse();
			assertThat(properties.client().secret()).isNull();
			assertThat(properties.transport().sslBundle()).isNull();
		});
	}

	@Test
	void propertiesBind() {
		this.contextRunner.withPropertyValues("vr.mode=client", "vr.group=g", "vr.members=a:1,b:2", "vr.address=b:2",
				"vr.member-id=1", "vr.bootstrap=never", "vr.embedded.replicas=3", "vr.storage.directory=dev",
				"vr.timing.heartbeat-interval=10ms", "vr.timing.view-change-timeout=200ms",
				"vr.timing.request-timeout=1s", "vr.pipeline.max-requests=1", "vr.pipeline.max-batch=2",
				"vr.client.window=3", "vr.client.max-sessions=4", "vr.checkpoint.interval=5", "vr.log.max-entries=6",
				"vr.log.max-size=7KB", "vr.limits.command-size=8KB", "vr.reads.lease=true", "vr.transport.path=/a/b",
				"vr.transport.secret=hush-hush-hush-hush", "vr.client.secret=hush-of-the-clients")
			.run((context) -> {
				VrProperties properties = context.getBean(VrProperties.class);
				assertThat(properties.mode()).isEqualTo(Mode.CLIENT);
				assertThat(properties.group()).isEqualTo("g");
				assertThat(properties.members()).containsExactly("a:1", "b:2");
				assertThat(properties.address()).isEqualTo("b:2");
				assertThat(properties.memberId()).isEqualTo(1);
				assertThat(properties.bootstrap()).isEqualTo(Bootstrap.NEVER);
				assertThat(properties.embedded().replicas()).isEqualTo(3);
				assertThat(properties.storage().directory()).isEqualTo(Path.of("dev"));
				assertThat(properties.timing().heartbeatInterval()).isEqualTo(Duration.ofMillis(10));
				assertThat(properties.timing().viewChangeTimeout()).isEqualTo(Duration.ofMillis(200));
				assertThat(properties.timing().requestTimeout()).isEqualTo(Duration.ofSeconds(1));
				assertThat(properties.pipeline().maxRequests()).isEqualTo(1);
				assertThat(properties.pipeline().maxBatch()).isEqualTo(2);
				assertThat(properties.client().window()).isEqualTo(3);
				assertThat(properties.client().maxSessions()).isEqualTo(4);
				assertThat(properties.checkpoint().interval()).isEqualTo(5);
				assertThat(properties.log().maxEntries()).isEqualTo(6);
				assertThat(properties.log().maxSize()).isEqualTo(DataSize.ofKilobytes(7));
				assertThat(properties.limits().commandSize()).isEqualTo(DataSize.ofKilobytes(8));
				assertThat(properties.reads().lease()).isTrue();
				assertThat(properties.transport().path()).isEqualTo("/a/b");
				assertThat(properties.transport().secret()).isEqualTo("hush-hush-hush-hush");
				assertThat(properties.client().secret()).isEqualTo("hush-of-the-clients");
				assertThat(properties.toString()).doesNotContain("hush");
				assertThat(context.getBean(VrConnectionDetails.class).getMembers()).containsExactly("a:1", "b:2");
			});
	}

	@Test
	void connectionDetailsWithoutMembersDefaultToLocalAddress() {
		this.contextRunner.withPropertyValues("server.port=9000")
			.run((context) -> assertThat(context.getBean(VrConnectionDetails.class).getMembers())
				.containsExactly(LocalHosts.hostName() + ":9000"));
		this.contextRunner.withPropertyValues("server.port=0", "local.server.port=9001")
			.run((context) -> assertThat(context.getBean(VrConnectionDetails.class).getMembers())
				.containsExactly(LocalHosts.hostName() + ":9001"));
		this.contextRunner.withPropertyValues("vr.address=here:1")
			.run((context) -> assertThat(context.getBean(VrConnectionDetails.class).getMembers())
				.containsExactly("here:1"));
	}

	@Test
	void sslBundleThatExistsIsAccepted() {
		this.contextRunner
			.withPropertyValues("vr.transport.ssl-bundle=links", "spring.ssl.bundle.pem.links.truststore.certificate=x")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void zeroLogRetentionIsAccepted() {
		this.contextRunner.withPropertyValues("vr.log.max-entries=0", "vr.log.max-size=0B", "vr.checkpoint.interval=1")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void clientCannotBeDurable() {
		this.contextRunner.withPropertyValues("vr.mode=client", "vr.storage.mode=durable")
			.run((context) -> assertThat(context.getStartupFailure()).rootCause()
				.hasMessageStartingWith(
						"Property 'vr.storage.mode' has the value 'durable': with 'vr.mode=client', this application has "
								+ "no replica and stores no state"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					vr.join=a | Property 'vr.join' has the value 'a': the value is not a valid member address
					vr.join=a:0 | Property 'vr.join' has the value 'a:0': the port is not between 1 and 65535
					vr.drain.timeout=-1s | has the value '-1s': the value is not between 0s and 86400s
					vr.timing.heartbeat-interval=0ms | the value is not between 1ms and 86400s
					vr.timing.heartbeat-interval=1s | is not shorter than 'vr.timing.view-change-timeout' (1s)
					vr.timing.view-change-timeout=-1s | the value is not between 1ms and 86400s
					vr.timing.request-timeout=400d | the value is not between 1ms and 86400s
					vr.storage.erase-within=19s | the value is not between 20s and
					vr.storage.erase-within=400000d | the value is not between 20s and
					vr.pipeline.max-requests=0 | has the value '0': the value is not between 1 and 2147483647
					vr.pipeline.max-batch=-1 | has the value '-1': the value is not between 1 and
					vr.client.window=0 | the value is not between 1 and
					vr.client.window=1048577 | the value is not between 1 and 1048576
					vr.client.max-sessions=0 | the value is not between 1 and
					vr.client.max-sessions=1048577 | the value is not between 1 and 1048576
					vr.checkpoint.interval=0 | the value is not between 1 and
					vr.log.max-entries=-1 | has the value '-1': the value is not between 0 and
					vr.log.max-size=-1B | the value is not between 0B and 1099511627776B
					vr.log.max-size=2TB | the value is not between 0B and 1099511627776B
					vr.upgrade.soak=soon | has the value 'soon': the value is not a duration
					vr.upgrade.soak=-5m | the value is not between 0s and
					vr.application.level=-1 | the value is not between 0 and
					vr.limits.command-size=0B | the value is not between 1B and 67108864B
					vr.limits.command-size=1GB | a command must fit into one message
					vr.embedded.replicas=-1 | the value is not between 0 and
					vr.group=   | the name is empty
					vr.transport.path=vr | must start with a slash and must not end with one
					vr.transport.path=/vr/ | must start with a slash and must not end with one
					vr.transport.secret= | the secret is empty
					vr.client.secret= | the secret is empty
					vr.transport.ssl-bundle=none | has the value 'none': there is no SSL bundle with that name; the available bundles are []
					""")
	void invalidValueFailsStartup(String property, String reason) {
		this.contextRunner.withPropertyValues(property).run((context) -> {
			assertThat(context).hasFailed();
			assertThat(context.getStartupFailure()).rootCause()
				.isInstanceOf(StartupException.class)
				.hasMessageStartingWith("Property '" + property.substring(0, property.indexOf('=')) + "'")
				.hasMessageContaining(reason);
		});
	}

	@Configuration(proxyBeanMethods = false)
	static class DependentRegistry {

		@Bean
		MeterRegistry registry(ReplicatedState state) {
			return new SimpleMeterRegistry();
		}

	}

	@Test
	void cacheWithoutItsModuleIsRefused() {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class))
			.withPropertyValues("vr.cache.enabled=true")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("the module of the cache is missing"));
	}

}
