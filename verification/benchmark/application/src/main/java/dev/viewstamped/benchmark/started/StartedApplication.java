package dev.viewstamped.benchmark.started;

import java.util.List;

import dev.viewstamped.VrOperations;
import dev.viewstamped.benchmark.CpuTime;
import dev.viewstamped.benchmark.LoadAgent;
import dev.viewstamped.benchmark.Parent;
import dev.viewstamped.benchmark.ours.Put;
import dev.viewstamped.benchmark.ours.ValueStore;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/**
 * A web application that is a group of one member, or that runs without this library if
 * {@code vr.enabled} is {@code false}.
 */
@SpringBootApplication
public class StartedApplication {

	/**
	 * Start, execute a command if the library is enabled, and print the CPU time in
	 * seconds that the process had used after each of these steps.
	 * @param args Spring Boot command-line properties
	 */
	public static void main(String[] args) {
		Parent.follow();
		List<Long> self = List.of(ProcessHandle.current().pid());
		ApplicationContext context = SpringApplication.run(StartedApplication.class, args);
		double started = CpuTime.seconds(self);
		if (context.getEnvironment().getRequiredProperty("vr.enabled", Boolean.class)) {
			context.getBean(VrOperations.class).execute(new Put("key", "value"));
		}
		System.out.println(LoadAgent.PREFIX + "cpu " + started + " " + CpuTime.seconds(self));
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnBooleanProperty("vr.enabled")
	@Import(ValueStore.class)
	static class Replicated {

	}

}
