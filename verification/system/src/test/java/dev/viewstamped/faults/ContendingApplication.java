package dev.viewstamped.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;

import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.faults.harness.Program;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * An application whose processes compete for locks and share a scheduled job.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import(Reminders.class)
class ContendingApplication {

	static final Program PROGRAM = new Program(ContendingApplication.class, List.of("-Xmx384m", "-XX:+UseSerialGC"));

	@Bean
	@ConditionalOnProperty("threads")
	ApplicationRunner contenders(ReplicatedLocks locks, @Value("${threads}") int threads,
			@Value("${locks}") int lockCount, @Value("${resource}") int resource, @Value("${name}") int process) {
		return (args) -> {
			for (int i = 0; i < threads; i++) {
				new Thread(new Contender(locks, lockCount, Duration.ofMillis(5), resource, process, i),
						"contender-" + i)
					.start();
			}
		};
	}

	/**
	 * A scheduled job that records each run in a file.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnProperty("job")
	@EnableScheduling
	@EnableSchedulerLock(defaultLockAtMostFor = Job.AT_MOST)
	static class Job {

		/**
		 * Short enough that the lock of a crashed holder expires before the next tick.
		 */
		static final String AT_MOST = "4s";

		/**
		 * Long enough that a late process does not repeat the job, and short enough that
		 * a late run does not block the next tick.
		 */
		private static final String AT_LEAST = "2500ms";

		static final Duration TICK = Duration.ofSeconds(5);

		private final Path runs;

		private final String name;

		Job(@Value("${folder}") Path folder, @Value("${name}") String name) {
			this.runs = folder.resolve("runs");
			this.name = name;
		}

		@Scheduled(cron = "*/5 * * * * *")
		@SchedulerLock(name = "job", lockAtLeastFor = AT_LEAST)
		void run() throws IOException {
			long now = System.currentTimeMillis();
			Files.writeString(this.runs,
					"%d %s after %d ms%n".formatted(now / TICK.toMillis(), this.name, now % TICK.toMillis()),
					StandardOpenOption.CREATE, StandardOpenOption.APPEND);
		}

	}

}
