package dev.viewstamped.benchmark.compared;

import java.io.IOException;

import dev.viewstamped.VrOperations;
import dev.viewstamped.benchmark.LoadAgent;
import dev.viewstamped.benchmark.ours.GroupMember;
import dev.viewstamped.benchmark.ours.OperationsKv;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * A replica of either version under comparison, with the Actuator endpoints exposed.
 */
@SpringBootApplication(scanBasePackageClasses = { ComparedReplica.class, OperationsKv.class })
public class ComparedReplica {

	/**
	 * Start a replica.
	 * @param args the member ID, followed by Spring Boot command-line properties
	 * @throws IOException if the benchmark's instructions cannot be read
	 */
	public static void main(String[] args) throws IOException {
		System.setProperty("management.endpoints.web.exposure.include", "health,vr");
		ConfigurableApplicationContext application = GroupMember.start(ComparedReplica.class, args);
		VrOperations operations = application.getBean(VrOperations.class);
		new LoadAgent(
				(name, lanes) -> name.contains("ScanKv") ? new ScanKv(operations, name)
						: new OperationsKv(operations, OperationsKv.consistency(name)),
				() -> GroupMember.role(application))
			.run();
	}

}
