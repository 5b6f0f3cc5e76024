package dev.viewstamped.internal.boot.diagnostics;

import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;

/**
 * Fails startup if the Spring Boot version is too old, before a missing class causes a
 * less helpful error.
 */
class SpringBootCheck implements ApplicationListener<ApplicationEnvironmentPreparedEvent> {

	private static final int MIN_MAJOR_VERSION = 4;

	@Override
	public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
		check(SpringBootVersion.getVersion());
	}

	static void check(String version) {
		if (Integer.parseInt(version.substring(0, version.indexOf('.'))) < MIN_MAJOR_VERSION) {
			throw new IllegalStateException("vr-spring-boot-starter requires Spring Boot " + MIN_MAJOR_VERSION
					+ " or later, but this application uses " + version + ". Upgrade spring-boot-starter-parent or "
					+ "spring-boot-dependencies, or remove vr-spring-boot-starter");
		}
	}

}
