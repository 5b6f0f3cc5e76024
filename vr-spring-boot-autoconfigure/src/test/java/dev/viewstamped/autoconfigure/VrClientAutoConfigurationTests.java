package dev.viewstamped.autoconfigure;

import java.time.Duration;
import java.util.List;

import dev.viewstamped.GroupCondition;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.boot.context.DrainLifecycle;
import dev.viewstamped.internal.boot.web.TransportEndpoints;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.spi.Stage;
import dev.viewstamped.internal.spi.StartupException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

@ExtendWith(OutputCaptureExtension.class)
class VrClientAutoConfigurationTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, VrAutoConfiguration.class,
				VrWebSocketAutoConfiguration.class))
		.withPropertyValues("vr.mode=client");

	@Test
	void runHasClientAndTemplateButNoReplica() {
		this.contextRunner.withPropertyValues("vr.members=localhost:1,localhost:2", "vr.group=g").run((context) -> {
			assertThat(context).hasSingleBean(VrOperations.class)
				.doesNotHaveBean(DrainLifecycle.class)
				.doesNotHaveBean(TransportEndpoints.class);
			assertThat(context.getBean(ReplicaGroup.class).isRunning(Stage.SERVICE)).isTrue();
			VrNode node = context.getBean(VrNode.class);
			assertThat(node.report().replica()).isNull();
			assertThat(node.report().group()).isEqualTo("g");
			assertThat(node.report().primary()).isEqualTo(-1);
		});
	}

	@Test
	void runWithUnreachableAddressReportsCondition() {
		this.contextRunner.withPropertyValues("vr.members=localhost:1")
			.run((context) -> Awaitility.await()
				.untilAsserted(() -> assertThat(context.getBean(VrNode.class).report().condition())
					.isEqualTo(new GroupCondition(GroupCondition.Code.NO_QUORUM, List.of("localhost:1"),
							"Waiting for a primary: localhost:1 (connection refused). Only the replicas can tell whether data is at risk. See docs/reference/troubleshooting.md"))));
	}

	@Test
	void clientRejectsOperatorCommands() {
		this.contextRunner.withPropertyValues("vr.members=localhost:1").run((context) -> {
			VrNode node = context.getBean(VrNode.class);
			assertThat(node.operate(OperatorCommand.TRANSFER_LEADERSHIP, 0, List.of(), Duration.ofMinutes(1)))
				.isCompletedWithValueMatching((reply) -> reply.outcome() == Outcome.INVALID)
				.isCompletedWithValueMatching(
						(reply) -> reply.message().contains("Send the request to the endpoint of a member"));
		});
	}

	@Test
	void runWithOnlyTransportSecretWarns(CapturedOutput output) {
		this.contextRunner
			.withPropertyValues("vr.members=localhost:1", "vr.client.secret=only-for-the-clients",
					"vr.transport.secret=hush-hush-hush-hush")
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).doesNotContain("vr.client.secret");
		this.contextRunner.withPropertyValues("vr.members=localhost:1", "vr.transport.secret=hush-hush-hush-hush")
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).contains("client uses the members' secret");
	}

	@Test
	void runWithTransportSecretAsClientSecretWarns(CapturedOutput output) {
		this.contextRunner
			.withPropertyValues("vr.members=localhost:1", "vr.client.secret=hush-hush-hush-hush",
					"vr.transport.secret=hush-hush-hush-hush")
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).contains("client uses the members' secret");
	}

	@Test
	void runWithoutMembersFails() {
		this.contextRunner.run((context) -> assertThat(context.getStartupFailure()).rootCause()
			.isInstanceOf(StartupException.class)
			.hasMessageStartingWith(
					"Property 'vr.members' is not set: 'vr.mode=client' requires the addresses of the group"));
	}

	@Test
	void runWithUserDefinedConnectionDetailsNeedsNoMembers() {
		this.contextRunner.withBean(VrConnectionDetails.class, () -> () -> List.of("localhost:0"))
			.run((context) -> assertThat(context).hasSingleBean(VrOperations.class));
	}

	@Test
	void runWhenDisabledHasNoBeans() {
		this.contextRunner.withPropertyValues("vr.enabled=false")
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(VrNode.class));
	}

}
