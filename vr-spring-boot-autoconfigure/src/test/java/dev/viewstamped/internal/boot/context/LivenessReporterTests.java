package dev.viewstamped.internal.boot.context;

import org.junit.jupiter.api.Test;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LivenessReporter}.
 */
class LivenessReporterTests {

	@Test
	void livenessIsBrokenAfterReport() {
		try (ConfigurableApplicationContext context = run("never")) {
			assertThat(liveness(context)).isEqualTo(LivenessState.CORRECT);
			context.getBean(LivenessReporter.class).report();
			assertThat(liveness(context)).isEqualTo(LivenessState.BROKEN);
		}
	}

	@Test
	void livenessStaysBrokenWhenReplicaStopsDuringStartup() {
		try (ConfigurableApplicationContext context = run("start")) {
			assertThat(liveness(context)).isEqualTo(LivenessState.BROKEN);
		}
	}

	@Test
	void stuckLoopBreaksLivenessOnlyWhileItLasts() {
		try (ConfigurableApplicationContext context = run("never")) {
			LivenessReporter reporter = context.getBean(LivenessReporter.class);
			reporter.reportStuckLoop(true);
			assertThat(liveness(context)).isEqualTo(LivenessState.BROKEN);
			reporter.reportStuckLoop(false);
			assertThat(liveness(context)).isEqualTo(LivenessState.CORRECT);
			reporter.reportStuckLoop(true);
			reporter.report();
			reporter.reportStuckLoop(false);
			assertThat(liveness(context)).as("after a fatal error").isEqualTo(LivenessState.BROKEN);
		}
	}

	@Test
	void livenessThatTheApplicationHasBrokenOutlastsAStuckLoop() {
		try (ConfigurableApplicationContext context = run("never")) {
			AvailabilityChangeEvent.publish(context, LivenessState.BROKEN);
			context.getBean(LivenessReporter.class).reportStuckLoop(true);
			context.getBean(LivenessReporter.class).reportStuckLoop(false);
			assertThat(liveness(context)).isEqualTo(LivenessState.BROKEN);
		}
	}

	private static ConfigurableApplicationContext run(String failurePhase) {
		SpringApplication application = new SpringApplicationBuilder(Application.class)
			.properties("worn-out-at=" + failurePhase, "spring.main.web-application-type=none")
			.build();
		return application.run();
	}

	private static LivenessState liveness(ApplicationContext context) {
		return context.getBean(ApplicationAvailability.class).getLivenessState();
	}

	@Configuration(proxyBeanMethods = false)
	@Import(ApplicationAvailabilityBean.class)
	static class Application {

		@Bean
		LivenessReporter process(ApplicationContext context) {
			return new LivenessReporter(context);
		}

		@Bean
		SmartLifecycle replica(LivenessReporter process, ApplicationContext context) {
			return new SmartLifecycle() {

				@Override
				public void start() {
					if ("start".equals(context.getEnvironment().getProperty("worn-out-at"))) {
						process.report();
					}
				}

				@Override
				public void stop() {
				}

				@Override
				public boolean isRunning() {
					return false;
				}

			};
		}

	}

}
