package dev.viewstamped.autoconfigure;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.boot.context.DrainLifecycle;
import dev.viewstamped.internal.boot.context.GroupLifecycle;
import dev.viewstamped.internal.boot.web.OwnPort;
import dev.viewstamped.internal.boot.web.TransportEndpoints;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.spi.StartupException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.assertj.ApplicationContextAssertProvider;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.ContextConsumer;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.Ordered;
import org.springframework.web.socket.WebSocketHandler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class VrReplicaAutoConfigurationTests {

	private static final AutoConfigurations AUTO_CONFIGURATIONS = AutoConfigurations.of(SslAutoConfiguration.class,
			VrAutoConfiguration.class, VrWebSocketAutoConfiguration.class);

	private static final String THREE = "vr.members=localhost:9001,localhost:9002,localhost:9003";

	private final WebApplicationContextRunner webRunner = new WebApplicationContextRunner()
		.withConfiguration(AUTO_CONFIGURATIONS)
		.withBean(Adder.class);

	private final WebApplicationContextRunner trustedRunner = this.webRunner
		.withPropertyValues("vr.transport.trusted-network=true");

	private final ApplicationContextRunner plainRunner = new ApplicationContextRunner()
		.withConfiguration(AUTO_CONFIGURATIONS)
		.withBean(Adder.class);

	@Test
	void transportOfLoneReplicaPrecedesOtherFiltersOnlyWithSecret() {
		this.webRunner.run((context) -> assertThat(context.getBean("vrTransportFilter", Ordered.class).getOrder())
			.isEqualTo(Ordered.LOWEST_PRECEDENCE));
		this.webRunner.withPropertyValues("vr.transport.secret=hush-hush-hush-hush")
			.run((context) -> assertThat(context.getBean("vrTransportFilter", Ordered.class).getOrder())
				.isEqualTo(Ordered.HIGHEST_PRECEDENCE));
	}

	@Test
	void runHasReplicaEndpointsAndTemplate(CapturedOutput output) {
		this.trustedRunner.withPropertyValues(THREE, "vr.member-id=1", "spring.application.name=config")
			.run((context) -> {
				assertThat(context).hasSingleBean(VrNode.class).hasSingleBean(VrOperations.class);
				assertThat(context.getBean(VrNode.class).report().group()).isEqualTo("config");
				ReplicaReport replica = Objects.requireNonNull(context.getBean(VrNode.class).report().replica());
				assertThat(replica.memberId()).isEqualTo(1);
				assertThat(replica.configuration().size()).isEqualTo(3);
				assertThat(context).hasSingleBean(TransportEndpoints.class);
			});
		assertThat(output).containsOnlyOnce("'vr.transport.secret' is not set").doesNotContain("even number");
	}

	@Test
	void runFindsItsMemberIdByServerPort() {
		this.trustedRunner.withPropertyValues(THREE, "server.port=9003")
			.run((context) -> assertThat(memberId(context.getBean(VrNode.class))).isEqualTo(2));
	}

	@Test
	void runWithSecretDoesNotWarn(CapturedOutput output) {
		this.trustedRunner
			.withPropertyValues(THREE, "vr.member-id=1", "vr.transport.secret=hush-hush-hush-hush",
					"vr.transport.path=/p")
			.run((context) -> assertThat(
					context.getBean("vrTransportFilter", FilterRegistrationBean.class).getUrlPatterns().toArray())
				.containsOnly("/p/*"));
		assertThat(output).doesNotContain("'vr.transport.secret' is not set").doesNotContain("hush");
	}

	@Test
	void runWithPeersAndNoSecretFails() {
		for (String members : List.of("vr.members=localhost:8080,localhost:8081", "vr.join=localhost:1")) {
			this.webRunner.withPropertyValues(members)
				.run(failure("Property 'vr.transport.secret' is not set: this replica has peers"));
		}
	}

	@Test
	void runWithEvenGroupWarns(CapturedOutput output) {
		this.webRunner
			.withPropertyValues("vr.members=a:1,b:1,c:1,d:1", "vr.member-id=1", "vr.transport.trusted-network=true")
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).contains("The group has 4 members, an even number");
	}

	@Test
	void fullMemberWarnsOfWitnessSettingUnlessItIsTheDefault(CapturedOutput output) {
		this.plainRunner.withPropertyValues("vr.witness.keep=state")
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).doesNotContain("vr.witness.keep");
		this.plainRunner.withPropertyValues("vr.witness.keep=log").run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).contains("'vr.witness.keep' is ignored");
	}

	@Test
	void runWhereOwnPortIsNotTheServerPortWarns(CapturedOutput output) {
		this.trustedRunner.withPropertyValues(THREE, "vr.member-id=1", "server.port=9009")
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).contains("Member 1 is 'localhost:9002', but this application listens on port 9009");
	}

	@Test
	void runWithoutMembersIsGroupOfOneThatExecutesCommands(CapturedOutput output) {
		this.plainRunner.run((context) -> {
			VrOperations vr = context.getBean(VrOperations.class);
			assertThat(vr.execute(new Add(2))).isEqualTo(2);
			assertThat(vr.execute(new Add(3))).isEqualTo(5);
			assertThat(context.getBean(OwnPort.class).isRunning()).isFalse();
			assertThat(context.getBean(ReplicaGroup.class).replica().isRunning()).isTrue();
		});
		assertThat(output).contains("'vr.members' is not set, so this replica forms a group of one");
	}

	@Test
	void lifecycleStopsAfterGracefulShutdownAndIsNotPauseable() {
		this.plainRunner.run((context) -> {
			GroupLifecycle lifecycle = context.getBean("vrServiceLifecycle", GroupLifecycle.class);
			assertThat(lifecycle.getPhase()).isLessThan(WebServerApplicationContext.GRACEFUL_SHUTDOWN_PHASE)
				.isGreaterThan(WebServerApplicationContext.START_STOP_LIFECYCLE_PHASE);
			assertThat(lifecycle.isPauseable()).isFalse();
			assertThat(lifecycle.isRunning()).isTrue();
			context.getSourceApplicationContext().close();
			assertThat(lifecycle.isRunning()).isFalse();
		});
	}

	@Test
	void drainStopsBeforeTheWebServerRefusesRequests() {
		this.plainRunner.run((context) -> {
			GroupLifecycle lifecycle = context.getBean(DrainLifecycle.class);
			assertThat(lifecycle.getPhase()).isGreaterThan(WebServerApplicationContext.GRACEFUL_SHUTDOWN_PHASE)
				.isLessThan(SmartLifecycle.DEFAULT_PHASE);
			assertThat(lifecycle.isPauseable()).isFalse();
			assertThat(lifecycle.isRunning()).isTrue();
			List<Object> states = new ArrayList<>();
			context.getSourceApplicationContext()
				.addApplicationListener(
						(PayloadApplicationEvent<ReadinessState> event) -> states.add(event.getPayload()));
			context.getSourceApplicationContext().close();
			assertThat(lifecycle.isRunning()).isFalse();
			assertThat(states).contains(ReadinessState.REFUSING_TRAFFIC);
		});
	}

	@Test
	void joiningReplicaHasNoMemberIdAndReportsWhatItIsWaitingFor(CapturedOutput output) {
		this.trustedRunner.withPropertyValues("vr.join=localhost:1,localhost:2", "server.port=9004").run((context) -> {
			VrNode node = context.getBean(VrNode.class);
			Awaitility.await()
				.atMost(Duration.ofMinutes(1))
				.until(() -> message(node).contains("Connecting to the group"));
			ReplicaReport replica = Objects.requireNonNull(node.report().replica());
			assertThat(replica.memberId()).isNegative();
			assertThat(replica.role()).isEqualTo(Role.NONE);
			assertThat(replica.status()).isEqualTo(Status.RECOVERING);
			assertThat(replica.configuration().members()).extracting(Member::address).containsExactly("localhost:9004");
			assertThat(context).hasSingleBean(TransportEndpoints.class);
			assertThatExceptionOfType(ReplicaUnavailableException.class)
				.isThrownBy(() -> context.getBean(VrOperations.class).execute(new Add(1)))
				.withMessageContaining("has not joined group 'vr' yet");
		});
		assertThat(output).doesNotContain("'vr.members' is not set").doesNotContain("even number");
	}

	@Test
	void runWithoutMemberIdFails() {
		this.webRunner.withPropertyValues("vr.members=a:1,b:1,c:1")
			.run((context) -> assertThat(context.getStartupFailure()).rootCause()
				.isInstanceOf(StartupException.class)
				.hasMessageStartingWith("Property 'vr.member-id' is not set: no entry of [a:1, b:1, c:1]"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"',
			value = { THREE + " vr.member-id=0 | is the first of 'vr.members' | Move the witness to the end",
					"vr.members=a:1,b:1 vr.member-id=1 | at least two other members | List two or four full members",
					"vr.embedded.replicas=3 | cannot be an embedded replica | set 'vr.join'" })
	void runAsWitnessWithSettingsThatCannotWorkFails(String properties, String problem, String fix) {
		this.webRunner.withPropertyValues("vr.mode=witness")
			.withPropertyValues(properties.split(" "))
			.run((context) -> assertThat(context.getStartupFailure()).rootCause()
				.isInstanceOf(StartupException.class)
				.hasMessageContainingAll(problem, fix));
	}

	@Test
	void runWithBadMemberFails() {
		this.webRunner.withPropertyValues("vr.members=a:1,b:x,c:1", "vr.member-id=0")
			.run(failure("Property 'vr.members' has the value 'b:x': the value is not a valid member address"));
	}

	@Test
	void runWithoutHandlerLogsHint(CapturedOutput output) {
		ApplicationContextRunner runner = new ApplicationContextRunner().withConfiguration(AUTO_CONFIGURATIONS);
		runner.withBean(Reader.class).run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).doesNotContain("No bean has a method with @ReplicatedCommand");
		runner
			.withInitializer((context) -> AutoConfigurationPackages
				.register((BeanDefinitionRegistry) context.getBeanFactory(), "com.example.shop"))
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).contains("No bean has a method with @ReplicatedCommand or @ReplicatedQuery")
			.contains("This application scans the package com.example.shop and its subpackages");
	}

	@Test
	void runWithUnreplicatedHandlerStateFails() {
		ApplicationContextRunner runner = new ApplicationContextRunner().withConfiguration(AUTO_CONFIGURATIONS)
			.withBean("sums", Forgetful.class);
		runner.run((context) -> assertThat(context).getFailure()
			.isInstanceOf(StartupException.class)
			.hasMessageContaining("Bean 'sums' handles commands, but its field 'sum' (int) of "));
		runner.withPropertyValues("vr.mode=client", "vr.members=localhost:1")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void runWithBadAddressNamesThatProperty() {
		this.webRunner.withPropertyValues("vr.address=nowhere")
			.run(failure("Property 'vr.address' has the value 'nowhere': the value is not a valid member address"));
		this.trustedRunner.withPropertyValues(THREE, "vr.address=localhost:x")
			.run(failure("Property 'vr.address' has the value 'localhost:x': the value is not a valid member address"));
	}

	@Test
	void runWithInvalidModeListsValidModes(CapturedOutput output) {
		SpringApplication application = new SpringApplicationBuilder(Caller.class).web(WebApplicationType.NONE).build();
		assertThatException().isThrownBy(() -> application.run("--vr.mode=clinet"));
		assertThat(output).contains("APPLICATION FAILED TO START")
			.containsPattern("Property: +vr.mode")
			.containsPattern("Value: +\"clinet\"")
			.contains("CLIENT", "REPLICA");
	}

	@Test
	void modeIsCaseInsensitive() {
		this.webRunner.withPropertyValues("vr.mode=nonsense", "vr.enabled=false")
			.run((context) -> assertThat(context).hasNotFailed());
		this.plainRunner.withPropertyValues("vr.mode=Replica")
			.run((context) -> assertThat(context.getBean(ReplicaGroup.class).hasReplica()).isTrue());
		this.plainRunner.withPropertyValues("vr.mode=Client", "vr.members=localhost:1")
			.run((context) -> assertThat(context.getBean(ReplicaGroup.class).hasReplica()).isFalse());
	}

	@Test
	void runWithLongGroupNameFails() {
		this.trustedRunner.withPropertyValues(THREE, "vr.member-id=1", "vr.group=" + "g".repeat(201))
			.run((context) -> assertThat(context.getStartupFailure()).rootCause()
				.isInstanceOf(StartupException.class)
				.hasMessageStartingWith("Property 'vr.group' has the value 'ggg")
				.hasMessageContaining("the name of a replica group must not exceed 200 characters"));
		this.trustedRunner.withPropertyValues(THREE, "vr.member-id=1", "spring.application.name=" + "a".repeat(201))
			.run(failure("Property 'spring.application.name' has the value 'aaa"));
	}

	@Test
	void runWithUserDefinedConnectionDetailsUsesTheirMembers(CapturedOutput output) {
		this.webRunner.withBean(VrConnectionDetails.class, () -> () -> List.of("h:0", "h:0", "h:0"))
			.withPropertyValues("vr.members=a:1", "vr.member-id=2", "server.port=0",
					"vr.transport.secret=hush-hush-hush-hush")
			.run((context) -> {
				assertThat(memberId(context.getBean(VrNode.class))).isEqualTo(2);
				ReplicaReport replica = Objects.requireNonNull(context.getBean(VrNode.class).report().replica());
				assertThat(replica.configuration().size()).isEqualTo(3);
			});
		assertThat(output).doesNotContain("'vr.members' is not set");
	}

	@Test
	void runWithoutAnyMemberInConnectionDetailsFails() {
		this.webRunner.withBean(VrConnectionDetails.class, () -> List::of)
			.run((context) -> assertThat(context.getStartupFailure()).rootCause()
				.hasMessageContaining("a group needs at least one member"));
	}

	@Test
	void runWhenDisabledOrWithoutWebSocketHasNoBeans() {
		this.webRunner.withPropertyValues("vr.enabled=false")
			.run((context) -> assertThat(context).doesNotHaveBean(VrNode.class).doesNotHaveBean(VrOperations.class));
		this.webRunner.withClassLoader(new FilteredClassLoader(WebSocketHandler.class))
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(VrNode.class));
	}

	private static <C extends ApplicationContextAssertProvider<?, ?>> ContextConsumer<C> failure(String message) {
		return (context) -> assertThat(context.getStartupFailure()).rootCause().hasMessageStartingWith(message);
	}

	private static String message(VrNode node) {
		return Objects.requireNonNull(node.report().condition()).message();
	}

	private static int memberId(VrNode node) {
		return Objects.requireNonNull(node.report().replica()).memberId();
	}

	record Add(int amount) implements Command<Integer> {

	}

	@EnableAutoConfiguration
	record Caller(VrOperations vr) {

	}

	record Look() implements Query<Integer> {

	}

	static class Reader {

		@ReplicatedQuery
		Integer look(Look query) {
			return 1;
		}

	}

	static class Adder {

		private final transient Map<String, Integer> sums = new HashMap<>();

		@ReplicatedCommand("add")
		Integer add(Add command, CommandContext context) {
			return this.sums.merge("sum", command.amount(), Integer::sum);
		}

	}

	static class Forgetful {

		private int sum;

		@ReplicatedCommand("add")
		Integer add(Add command) {
			this.sum += command.amount();
			return this.sum;
		}

	}

}
