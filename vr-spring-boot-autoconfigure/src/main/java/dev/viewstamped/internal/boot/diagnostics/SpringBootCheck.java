package dev.viewstamped.internal.boot.diagnostics;

import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;

/**
 * Fails startup if the Spring Boot version is too old, before a missing class causes a
 * less helpful error.
 */
class SpringBootCheck implements ApplicationListener<ApplicationEnvironmentPreparedEvent> {

	private static final Runtime.Version OLDEST = Runtime.Version.parse("4.2");

	@Override
	public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
		check(SpringBootVersion.getVersion());
	}

	static void check(String version) {
		// Strip the qualifier and trailing zeros, which Runtime.Version cannot parse
		if (Runtime.Version.parse(version.replaceFirst("(\\.0)*([-.][A-Za-z].*)?$", "")).compareTo(OLDEST) < 0) {
			throw new IllegalStateException("vr-spring-boot-starter requires Spring Boot " + OLDEST
					+ " or later, but this application uses " + version + ". Upgrade spring-boot-starter-parent or "
					+ "spring-boot-dependencies, or remove vr-spring-boot-starter");
		}
	}

}
