package dev.viewstamped.benchmark.ours;

import dev.viewstamped.benchmark.Settings;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.util.ClassUtils;

/**
 * A replica of the benchmark's group, as a Spring Boot application.
 */
public final class GroupMember {

	static final String GROUP = "benchmark";

	private static final String MONITOR = "dev.viewstamped.GroupMonitor";

	private static final String EARLIER_MONITOR = "dev.viewstamped.runtime.VrNode";

	private GroupMember() {
	}

	/**
	 * Start a replica.
	 * @param application the application class
	 * @param args the member ID, followed by Spring Boot command-line properties
	 * @return the application context
	 */
	public static ConfigurableApplicationContext start(Class<?> application, String[] args) {
		int id = Integer.parseInt(args[0]);
		System.setProperty("server.port", Integer.toString(Settings.port(id)));
		System.setProperty("server.address", "127.0.0.1");
		System.setProperty("server.tomcat.max-keep-alive-requests", "-1");
		// Virtual threads take effect on Java 21 and later
		System.setProperty("spring.threads.virtual.enabled", "true");
		System.setProperty("spring.main.banner-mode", "off");
		System.setProperty("vr.group", GROUP);
		System.setProperty("vr.members", String.join(",", Settings.addresses()));
		System.setProperty("vr.member-id", Integer.toString(id));
		System.setProperty("vr.storage.directory", Settings.data().resolve("member-" + id).toString());
		return SpringApplication.run(application, args);
	}

	/**
	 * Return the role of an application's replica.
	 * @param application the application context
	 * @return the role, in upper case
	 */
	public static String role(ConfigurableApplicationContext application) {
		// This class also runs with earlier builds, which have no GroupMonitor
		boolean hasMonitor = ClassUtils.isPresent(MONITOR, null);
		Object bean = application.getBean(ClassUtils.resolveClassName(hasMonitor ? MONITOR : EARLIER_MONITOR, null));
		return new SpelExpressionParser().parseExpression(hasMonitor ? "status().role()" : "report().replica().role()")
			.getValue(bean, String.class);
	}

}
