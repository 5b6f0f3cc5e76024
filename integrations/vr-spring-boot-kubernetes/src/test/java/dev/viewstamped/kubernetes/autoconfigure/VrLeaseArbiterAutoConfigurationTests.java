package dev.viewstamped.kubernetes.autoconfigure;

import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import dev.viewstamped.internal.feature.kubernetes.LeaseArbiter;
import dev.viewstamped.internal.spi.arbiter.Arbiter;
import io.fabric8.kubernetes.client.KubernetesClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("slow")
class VrLeaseArbiterAutoConfigurationTests {

	private final ApplicationContextRunner group = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class, VrKubernetesAutoConfiguration.class,
				VrLeaseArbiterAutoConfiguration.class))
		.withPropertyValues("spring.main.cloud-platform=kubernetes", "vr.discovery.arbiter=lease",
				"vr.discovery.dns=shop.invalid:7640", "vr.transport.port=0", "vr.transport.secret=hush-hush-hush-hush");

	@Test
	void groupUsesTheLeaseWithoutTheRestOfTheIntegration() {
		this.group.withPropertyValues("vr.kubernetes.enabled=false").run((context) -> {
			assertThat(context.getBeanFactory().getSingleton("leaseArbiter")).isInstanceOf(LeaseArbiter.class);
			assertThat(context).doesNotHaveBean(KubernetesClient.class);
		});
	}

	@Test
	void refusesToStartOutsideAPodOrWithoutTheClientLibrary() {
		String fix = "Add 'io.fabric8:kubernetes-client', and run in a pod.";
		this.group.withPropertyValues("spring.main.cloud-platform=none")
			.run((context) -> assertThat(context).getFailure().hasMessageContaining(fix));
		this.group.withClassLoader(new FilteredClassLoader("io.fabric8"))
			.run((context) -> assertThat(context).getFailure().hasMessageContaining(fix));
	}

	@Test
	void refusesAnInvalidName() {
		this.group.withPropertyValues("vr.kubernetes.lease=shop/arbiter")
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContaining("'vr.kubernetes.lease' has the value 'shop/arbiter'"));
	}

	@Test
	void groupOfOneCreatesNoClient() {
		this.group.withPropertyValues("vr.discovery.dns=")
			.run((context) -> assertThat(context.getBeanNamesForType(Arbiter.class)).singleElement()
				.matches((name) -> !context.getBeanFactory().containsSingleton(name)));
	}

	@Test
	void backsOffForAnotherArbiter() {
		this.group.withPropertyValues("vr.discovery.arbiter=jdbc")
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("DataSource"));
	}

}
