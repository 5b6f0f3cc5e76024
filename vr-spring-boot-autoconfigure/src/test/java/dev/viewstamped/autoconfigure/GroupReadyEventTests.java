package dev.viewstamped.autoconfigure;

import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import dev.viewstamped.Command;
import dev.viewstamped.GroupInitializer;
import dev.viewstamped.GroupReadyEvent;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.VrOperations;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for using the group during application startup.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class GroupReadyEventTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class))
		.withBean(Doubler.class);

	@Test
	void listenerCanExecuteCommands() {
		this.runner.withBean(Listener.class).withPropertyValues("vr.group=numbers").run((context) -> {
			Queue<Object> results = context.getBean(Listener.class).results;
			Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> results.size() == 2);
			assertThat(results).containsExactly("numbers", 42);
		});
	}

	@Test
	void initializerIsRetriedAndHoldsBackReadiness() {
		Semaphore failures = new Semaphore(0);
		CountDownLatch repaired = new CountDownLatch(1);
		AtomicInteger earlier = new AtomicInteger();
		this.runner.withConfiguration(AutoConfigurations.of(VrHealthContributorAutoConfiguration.class))
			.withBean(Listener.class)
			.withBean("earlier", GroupInitializer.class, () -> earlier::incrementAndGet)
			.withBean("seed", GroupInitializer.class, () -> () -> {
				if (repaired.getCount() > 0) {
					failures.release();
					throw new IOException("The file of the seed is missing");
				}
			})
			.run((context) -> {
				HealthIndicator health = context.getBean(HealthIndicator.class);
				Queue<Object> results = context.getBean(Listener.class).results;
				assertThat(failures.tryAcquire(2, 20, TimeUnit.SECONDS)).as("Two attempts").isTrue();
				assertThat(Objects.requireNonNull(health.health()).getStatus()).isEqualTo(Status.OUT_OF_SERVICE);
				assertThat(Objects.requireNonNull(health.health()).getDetails().get("reason")).asString()
					.contains("'seed'");
				assertThat(results).isEmpty();
				repaired.countDown();
				Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> results.size() == 2);
				assertThat(Objects.requireNonNull(health.health()).getStatus()).isEqualTo(Status.UP);
				assertThat(earlier).hasValue(1);
			});
	}

	@Test
	void commandDuringBeanCreationFailsImmediately() {
		this.runner.withBean(EarlyCaller.class)
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.isInstanceOf(ReplicaUnavailableException.class)
				.hasMessageContaining("has not started yet; the call was not executed"));
	}

	@Test
	void commandThatFailsStartupIsExplained(CapturedOutput output) {
		SpringApplication application = new SpringApplicationBuilder(RunnerApplication.class)
			.web(WebApplicationType.NONE)
			.build();
		assertThatExceptionOfType(ReplicaUnavailableException.class).isThrownBy(() -> application
			.run("--vr.mode=client", "--vr.members=localhost:1", "--vr.timing.request-timeout=100ms"));
		assertThat(output).contains("APPLICATION FAILED TO START")
			.contains("Send it from a dev.viewstamped.GroupInitializer");
	}

	record Double(int number) implements Command<Integer> {

	}

	static class Doubler {

		@ReplicatedCommand
		Integer execute(Double command) {
			return 2 * command.number();
		}

	}

	static class Listener {

		private final Queue<Object> results = new ConcurrentLinkedQueue<>();

		private final VrOperations vr;

		Listener(VrOperations vr) {
			this.vr = vr;
		}

		@EventListener
		void onGroupReady(GroupReadyEvent event) {
			this.results.add(event.group());
			this.results.add(this.vr.execute(new Double(21)));
		}

	}

	record EarlyCaller(VrOperations vr) implements InitializingBean {

		@Override
		public void afterPropertiesSet() {
			this.vr.execute(new Double(1));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class RunnerApplication {

		@Bean
		ApplicationRunner runner(VrOperations vr) {
			return (arguments) -> vr.execute(new Double(1));
		}

	}

}
