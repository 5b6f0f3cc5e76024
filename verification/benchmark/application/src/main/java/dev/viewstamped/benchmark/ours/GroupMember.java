package dev.viewstamped.benchmark.ours;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

import dev.viewstamped.GroupMonitor;
import dev.viewstamped.benchmark.LoadAgent;
import dev.viewstamped.benchmark.Settings;

import org.springframework.boot.SpringApplication;

/**
 * A replica of the benchmark's group, as a Spring Boot application.
 */
public final class GroupMember {

	static final String GROUP = "benchmark";

	private GroupMember() {
	}

	/**
	 * Run a replica, and answer each line of the input with its role. Halt the process
	 * when the input ends.
	 * @param application the application class
	 * @param args the member ID, followed by Spring Boot command-line properties
	 * @throws IOException if the input cannot be read
	 */
	public static void run(Class<?> application, String[] args) throws IOException {
		int id = Integer.parseInt(args[0]);
		System.setProperty("server.port", Integer.toString(Settings.port(id)));
		System.setProperty("bench.member-port", Integer.toString(Settings.port(id)));
		System.setProperty("server.address", "127.0.0.1");
		System.setProperty("server.tomcat.max-keep-alive-requests", "-1");
		System.setProperty("spring.threads.virtual.enabled", "true");
		System.setProperty("spring.main.banner-mode", "off");
		System.setProperty("vr.group", GROUP);
		Settings.delay(id);
		System.setProperty("vr.members", Settings.members());
		System.setProperty("vr.transport.trusted-network", "true");
		System.setProperty("vr.bootstrap", "auto");
		System.setProperty("vr.member-id", Integer.toString(id));
		// The arguments of a durable row override the mode
		System.setProperty("vr.storage.mode", "memory");
		System.setProperty("vr.storage.directory", Settings.data().resolve("member-" + id).toString());
		GroupMonitor group = SpringApplication.run(application, args).getBean(GroupMonitor.class);
		BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		while (in.readLine() != null) {
			System.out.println(LoadAgent.PREFIX + "role " + group.status().role());
		}
		Runtime.getRuntime().halt(0);
	}

}
