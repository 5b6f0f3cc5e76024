package dev.viewstamped.sample.config.security;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;

/**
 * Skips the auto-configurations for the parts of Spring Security that the access mode
 * does not use, because even evaluating their conditions delays the start of each
 * replica.
 */
class SecurityImportFilter implements AutoConfigurationImportFilter, EnvironmentAware {

	private static final String BOOT_SECURITY = "org.springframework.boot.security.";

	private static final String FILTER_REGISTRATION = BOOT_SECURITY
			+ "autoconfigure.web.servlet.SecurityFilterAutoConfiguration";

	private static final String SPRINGDOC_SECURITY = "org.springdoc.core.configuration.SpringDocSecurityConfiguration";

	private boolean users;

	private boolean oidc;

	@Override
	public void setEnvironment(Environment environment) {
		this.users = AccessMode.of(environment) == AccessMode.AUTHENTICATED;
		this.oidc = AccessMode.usesOidc(environment);
	}

	@Override
	public boolean[] match(@Nullable String[] classes, AutoConfigurationMetadata metadata) {
		boolean[] matches = new boolean[classes.length];
		for (int i = 0; i < classes.length; i++) {
			String name = classes[i];
			matches[i] = name == null || isUsed(name);
		}
		return matches;
	}

	private boolean isUsed(String name) {
		if (name.startsWith(BOOT_SECURITY + "oauth2.") || name.equals(SPRINGDOC_SECURITY)) {
			return this.oidc;
		}
		return this.users || !name.startsWith(BOOT_SECURITY) || name.equals(FILTER_REGISTRATION);
	}

}
