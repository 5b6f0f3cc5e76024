package com.example.status;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.viewstamped.GroupEvent;
import dev.viewstamped.GroupMonitor;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the example of status events in {@code docs/guide/handlers.md}.
 */
@ExtendWith(OutputCaptureExtension.class)
class StatusTests {

	@Test
	void failoverIsPublished(CapturedOutput output) {
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(Application.class)
			.property("logging.level.com.example.status", "info")
			.size(3)
			.build()) {
			cluster.start();
			List<GroupEvent> events = new CopyOnWriteArrayList<>();
			int primary = cluster.primary();
			cluster.replica((primary + 1) % 3).getBean(GroupMonitor.class).addListener(events::add);
			cluster.stop(primary);
			Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
				assertThat(events).hasAtLeastOneElementOfType(GroupEvent.ViewChanged.class);
				assertThat(output).contains("This instance is the primary", "This instance is not the primary");
			});
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(FailoverLog.class)
	static class Application {

	}

}
