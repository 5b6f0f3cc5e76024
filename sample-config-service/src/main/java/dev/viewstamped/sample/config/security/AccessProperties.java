package dev.viewstamped.sample.config.security;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.convert.DurationUnit;
import org.springframework.util.Assert;

/**
 * Configuration properties for the users of the service.
 *
 * @param enabled Whether to restrict access. If disabled, everyone who can reach the
 * service can read and change everything.
 * @param users Users by name.
 * @param sessionTimeout Time after signing in at which a browser must sign in again.
 * @param sessionKey Secret from which the key of the session cookies is derived. Defaults
 * to the active key in 'config.secrets.keys', or else to a random one of this JVM.
 * @param rolesClaim Claim of an OpenID Connect user or a bearer token that lists the
 * roles. Dots select a nested claim.
 */
@ConfigurationProperties(prefix = "config.security", ignoreUnknownFields = false)
record AccessProperties(@DefaultValue("true") boolean enabled, @DefaultValue Map<String, User> users,
		@DefaultValue("8h") @DurationUnit(ChronoUnit.SECONDS) Duration sessionTimeout,
		@DefaultValue("") String sessionKey, @DefaultValue("roles") String rolesClaim) {

	AccessProperties {
		Assert.isTrue(sessionTimeout.toSeconds() > 0, "'config.security.session-timeout' must be at least one second");
	}

	@Override
	public String toString() {
		return "AccessProperties[users=" + this.users + "]";
	}

	/**
	 * A user who authenticates with a password.
	 *
	 * @param password Password hash prefixed with {bcrypt} or {SHA-256}, or the password
	 * itself prefixed with {noop}.
	 * @param roles Roles, such as editor:shop or operator:*.
	 */
	record User(@DefaultValue("") String password, @DefaultValue List<String> roles) {

		@Override
		public String toString() {
			return "User" + this.roles;
		}

	}

}
