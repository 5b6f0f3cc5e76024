package dev.viewstamped.kubernetes.autoconfigure;

import java.util.Map;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import dev.viewstamped.autoconfigure.VrEndpointAutoConfiguration;
import dev.viewstamped.groups.autoconfigure.VrGroupsAutoConfiguration;
import dev.viewstamped.internal.boot.actuate.VrEndpoint;
import dev.viewstamped.internal.feature.kubernetes.BootstrapMarker;
import dev.viewstamped.internal.feature.kubernetes.MockKubernetesApi;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.spi.GroupContext;
import dev.viewstamped.internal.spi.Stage;
import dev.viewstamped.internal.spi.platform.ControllerReport;
import dev.viewstamped.internal.spi.platform.Departure;
import dev.viewstamped.internal.spi.platform.GroupControllers;
import io.fabric8.kubernetes.client.KubernetesClient;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("slow")
class VrKubernetesAutoConfigurationTests {

	private static final String MEMBERS = "vr.members=vr-0.vr-peers:8080,vr-1.vr-peers:8080,vr-2.vr-peers:8080";

	private static final String KUBERNETES = "spring.main.cloud-platform=kubernetes";

	private final MockKubernetesApi api = MockKubernetesApi.crud();

	private final WebApplicationContextRunner runner = new WebApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, VrAutoConfiguration.class,
				EndpointAutoConfiguration.class, VrEndpointAutoConfiguration.class,
				VrKubernetesAutoConfiguration.class))
		.withBean(KubernetesClient.class, this.api::client)
		.withBean(Adder.class)
		.withPropertyValues(MEMBERS, "POD_NAME=vr-0", "POD_NAMESPACE=ns", "vr.member-id=0",
				"management.endpoints.web.exposure.include=vr", "vr.drain.timeout=1ms",
				"vr.transport.secret=hush-hush-hush-hush");

	@AfterEach
	void close() {
		this.api.close();
	}

	@Test
	void podOfAStatefulSetReconciles() {
		this.api.createMarker(Map.of());
		this.runner.withPropertyValues(KUBERNETES).run((context) -> {
			assertThat(context).hasSingleBean(GroupControllers.class)
				.hasSingleBean(BootstrapMarker.class)
				.hasSingleBean(Departure.class);
			assertThat(context.getBean(ReplicaGroup.class).isRunning(Stage.APPLICATION)).isTrue();
			assertThat(context.getBean(VrEndpoint.class).node()).asInstanceOf(InstanceOfAssertFactories.MAP)
				.containsKey("controllers");
			assertThat(context.getBean(GroupControllers.class).reports()).extracting(ControllerReport::name)
				.containsExactly("bootstrap-marker", "membership", "rollout");
		});
	}

	@Test
	void podBesideAWitnessReconciles() {
		this.api.createMarker(Map.of("state", "FORMED", "groupId", "abc"));
		this.runner
			.withPropertyValues(KUBERNETES,
					"vr.members=vr-0.vr-peers:8080,vr-1.vr-peers:8080,vr-witness-0.vr-peers:8080")
			.run((context) -> {
				assertThat(context).hasSingleBean(GroupControllers.class).hasSingleBean(Departure.class);
				assertThat(context.getBean(BootstrapMarker.class).mayBootstrap()).isFalse();
			});
	}

	@Test
	void backsOffOutsideKubernetes() {
		this.runner.run((context) -> assertThat(context).hasSingleBean(ReplicaGroup.class)
			.doesNotHaveBean(GroupControllers.class));
	}

	@Test
	void backsOffWhenKubernetesSupportIsDisabled() {
		this.runner.withPropertyValues(KUBERNETES, "vr.kubernetes.enabled=false")
			.run((context) -> assertThat(context).hasSingleBean(ReplicaGroup.class)
				.doesNotHaveBean(GroupControllers.class)
				.doesNotHaveBean(BootstrapMarker.class));
	}

	@Test
	void backsOffWithoutClientLibrary() {
		this.runner.withPropertyValues(KUBERNETES)
			.withClassLoader(new FilteredClassLoader("io.fabric8"))
			.run((context) -> assertThat(context).doesNotHaveBean(GroupControllers.class));
	}

	@Test
	void backsOffWhenMembersAreNotPods() {
		this.runner.withPropertyValues(KUBERNETES, "vr.members=localhost:9001,localhost:9002,localhost:9003")
			.run((context) -> assertThat(context).hasSingleBean(ReplicaGroup.class)
				.doesNotHaveBean(GroupControllers.class));
	}

	@Test
	void furtherGroupDoesNotReadTheMarkerOfGroupZero() {
		this.api.createMarker(Map.of("state", "FORMED", "groupId", "abc"));
		this.runner.withPropertyValues(KUBERNETES, "vr.groups.number=1", "vr.groups.first=localhost:1")
			.withConfiguration(AutoConfigurations.of(VrGroupsAutoConfiguration.class))
			.withBean(Accounts.class)
			.run((context) -> assertThat(context.getBean(BootstrapMarker.class).mayBootstrap()).isTrue());
	}

	@Test
	void bootstrappedGroupIsNotBootstrappedAgain() {
		this.api.createMarker(Map.of("state", "FORMED", "groupId", "abc"));
		this.runner.withPropertyValues(KUBERNETES).run((context) -> {
			BootstrapMarker marker = context.getBean(BootstrapMarker.class);
			assertThat(marker.mayBootstrap()).isFalse();
			assertThat(context).hasSingleBean(ReplicaGroup.class);
		});
	}

	record Add(int amount) implements Command<Integer> {

	}

	static class Accounts {

		Accounts(ReplicatedState state) {
			state.partitionedMap("accounts", String.class, Long.class);
		}

	}

	static class Adder {

		@ReplicatedCommand("add")
		Integer add(Add command, CommandContext context) {
			return command.amount();
		}

	}

	@Test
	void kubernetesApiIsNotUsedWithoutMarker() {
		new WebApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class, VrKubernetesAutoConfiguration.class))
			.withPropertyValues(KUBERNETES, "vr.discovery.dns=shop.invalid", "vr.transport.secret=hush-hush-hush-hush")
			.run((context) -> assertThat(context).hasNotFailed()
				.hasSingleBean(GroupContext.class)
				.doesNotHaveBean(KubernetesClient.class));
	}

}
