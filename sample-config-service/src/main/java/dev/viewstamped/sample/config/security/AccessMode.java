package dev.viewstamped.sample.config.security;

import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Who may use the service. The mode follows from the configuration, and is known before
 * any bean is created.
 */
public enum AccessMode {

	/** There are no users, and the service is open to this machine only. */
	LOCAL("No users are configured. The service listens on loopback only, "
			+ "and everyone on this machine can read and change everything."),

	/** Security is disabled, and the service is open on any address. */
	OPEN("Security is disabled. Everyone who can reach the service can read and change everything."),

	/** Callers authenticate as a configured user or through OpenID Connect. */
	AUTHENTICATED(null);

	private final @Nullable String notice;

	AccessMode(@Nullable String notice) {
		this.notice = notice;
	}

	/**
	 * Return the warning for the log and for every page, if the mode needs one.
	 */
	public @Nullable String notice() {
		return this.notice;
	}

	public static AccessMode of(Environment environment) {
		if (!Binder.get(environment).bind("config.security.enabled", Boolean.class).orElse(true)) {
			return OPEN;
		}
		return (hasProperties(environment, "config.security.users") || hasOidcProperties(environment)) ? AUTHENTICATED
				: LOCAL;
	}

	static boolean usesOidc(Environment environment) {
		return of(environment) == AUTHENTICATED && hasOidcProperties(environment);
	}

	private static boolean hasOidcProperties(Environment environment) {
		return hasProperties(environment, "spring.security.oauth2.client.registration") || acceptsTokens(environment);
	}

	static boolean acceptsTokens(Environment environment) {
		return hasProperties(environment, "spring.security.oauth2.resourceserver.jwt");
	}

	private static boolean hasProperties(Environment environment, String prefix) {
		return !Binder.get(environment)
			.bind(prefix, Bindable.mapOf(String.class, String.class))
			.orElse(Map.of())
			.isEmpty();
	}

	/**
	 * Matches if callers authenticate.
	 */
	static class WithUsers implements Condition {

		@Override
		public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
			return of(context.getEnvironment()) == AUTHENTICATED;
		}

	}

	/**
	 * Matches if callers do not authenticate.
	 */
	static class WithoutUsers implements Condition {

		@Override
		public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
			return of(context.getEnvironment()) != AUTHENTICATED;
		}

	}

	/**
	 * Matches if callers authenticate through OpenID Connect.
	 */
	static class WithOidc implements Condition {

		@Override
		public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
			return usesOidc(context.getEnvironment());
		}

	}

}
