package dev.viewstamped.internal.feature.lock;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.time.Clock;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.runtime.SystemTime;
import dev.viewstamped.test.EmbeddedVr;
import org.junit.jupiter.api.Tag;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Runs a test class in an application that simulates two lock-using processes, one with a
 * replica and one without. All annotated classes share the application context.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@SpringBootTest(classes = TwoProcesses.Application.class,
		properties = { "management.endpoints.web.exposure.include=vr", "management.endpoint.vr.access=unrestricted",
				"management.endpoint.vr.show-values=when-authorized" })
@EmbeddedVr
@Tag("slow")
public @interface TwoProcesses {

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	class Application {

		@Bean(destroyMethod = "shutdownNow")
		ScheduledExecutorService remoteThread() {
			return Executors.newSingleThreadScheduledExecutor();
		}

		/**
		 * The locks of the process without a replica.
		 */
		@Bean(defaultCandidate = false)
		ReplicatedLocks remoteLocks(VrOperations operations, ScheduledExecutorService remoteThread) {
			SystemTime time = new SystemTime(Clock.systemUTC());
			LocalLockRequests requests = new LocalLockRequests(operations, Duration.ofSeconds(10), () -> "remote", time,
					UUID::randomUUID, remoteThread, (task) -> new Thread(task).start());
			return new LeasedLocks(requests, operations, () -> true, time);
		}

	}

}
