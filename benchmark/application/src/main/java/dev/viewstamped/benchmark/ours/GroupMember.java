package dev.viewstamped.benchmark.ours;

import dev.viewstamped.benchmark.Settings;
import dev.viewstamped.internal.io.runtime.VrNode;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * A replica of the benchmark's group, as a Spring Boot application.
 */
public final class GroupMember {

	static final String GROUP = "benchmark";

	private GroupMember() {
	}

	/**
	 * Start a replica.
	 * @param application the class of the application
	 * @param args the member id, and properties as Spring Boot takes them
	 * @return the application
	 */
	public static ConfigurableApplicationContext start(Class<?> application, String[] args) {
		int id = Integer.parseInt(args[0]);
		System.setProperty("server.port", Integer.toString(Settings.port(id)));
		System.setProperty("server.address", "127.0.0.1");
		System.setProperty("server.tomcat.max-keep-alive-requests", "-1");
		// Java has them from version 21 on
		System.setProperty("spring.threads.virtual.enabled", "true");
		System.setProperty("spring.main.banner-mode", "off");
		System.setProperty("vr.group", GROUP);
		System.setProperty("vr.members", String.join(",", Settings.addresses()));
		System.setProperty("vr.member-id", Integer.toString(id));
		System.setProperty("vr.storage.directory", Settings.data().resolve("member-" + id).toString());
		return SpringApplication.run(application, args);
	}

	/**
	 * The role of the replica in an application.
	 * @param application the application
	 * @return the role in upper case
	 */
	public static String role(ConfigurableApplicationContext application) {
		// Without its type, which earlier builds have in another package
		var replica = application.getBean(VrNode.class).report().replica();
		return (replica != null) ? replica.role().name() : "NONE";
	}

}
