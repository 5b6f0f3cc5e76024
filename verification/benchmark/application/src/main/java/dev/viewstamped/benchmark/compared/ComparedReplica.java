package dev.viewstamped.benchmark.compared;

import java.io.IOException;

import dev.viewstamped.benchmark.ours.GroupMember;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/**
 * A replica of either version under comparison, with the Actuator endpoints exposed.
 */
@SpringBootApplication(scanBasePackageClasses = { ComparedReplica.class, GroupMember.class })
public class ComparedReplica {

	/**
	 * Start a replica.
	 * @param args the member ID, followed by Spring Boot command-line properties
	 * @throws IOException if the benchmark's instructions cannot be read
	 */
	public static void main(String[] args) throws IOException {
		System.setProperty("management.endpoints.web.exposure.include", "health,vr");
		GroupMember.run(ComparedReplica.class, args);
	}

}
