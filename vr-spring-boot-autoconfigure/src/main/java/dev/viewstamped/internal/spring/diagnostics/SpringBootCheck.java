package dev.viewstamped.internal.spring.diagnostics;

import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;

/**
 * Fails the start of an application whose Spring Boot is too old, before some class turns
 * out to be missing.
 */
class SpringBootCheck implements ApplicationListener<ApplicationEnvironmentPreparedEvent> {

	private static final int FIRST_GENERATION = 4;

	@Override
	public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
		check(SpringBootVersion.getVersion());
	}

	static void check(String version) {
		if (Integer.parseInt(version.substring(0, version.indexOf('.'))) < FIRST_GENERATION) {
			throw new IllegalStateException("vr-spring-boot-starter requires Spring Boot " + FIRST_GENERATION
					+ " or later, but this application uses " + version + ". Upgrade spring-boot-starter-parent or "
					+ "spring-boot-dependencies, or remove vr-spring-boot-starter");
		}
	}

}
