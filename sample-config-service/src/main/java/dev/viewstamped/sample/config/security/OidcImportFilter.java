package dev.viewstamped.sample.config.security;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;

/**
 * Skips Spring Boot's auto-configurations for OAuth 2.0 unless the service uses them,
 * because even evaluating their conditions delays the start.
 */
class OidcImportFilter implements AutoConfigurationImportFilter, EnvironmentAware {

	private boolean used;

	@Override
	public void setEnvironment(Environment environment) {
		this.used = AccessMode.usesOidc(environment);
	}

	@Override
	public boolean[] match(@Nullable String[] classes, AutoConfigurationMetadata metadata) {
		boolean[] matches = new boolean[classes.length];
		for (int i = 0; i < classes.length; i++) {
			String name = classes[i];
			matches[i] = this.used || name == null || !name.startsWith("org.springframework.boot.security.oauth2.");
		}
		return matches;
	}

}
