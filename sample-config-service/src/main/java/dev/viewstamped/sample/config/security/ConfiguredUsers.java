package dev.viewstamped.sample.config.security;

import java.util.Map;
import java.util.regex.Pattern;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.context.event.EventListener;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.authentication.dao.DaoAuthenticationProvider;
import org.springframework.security.authentication.event.AuthenticationFailureBadCredentialsEvent;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.core.userdetails.UsernameNotFoundException;
import org.springframework.security.crypto.factory.PasswordEncoderFactories;
import org.springframework.security.web.authentication.WebAuthenticationDetails;

/**
 * The users in the service's configuration.
 */
class ConfiguredUsers {

	private static final Pattern PASSWORD = Pattern
		.compile("\\{bcrypt}\\$2[aby]\\$(0[4-9]|1\\d)\\$[./A-Za-z0-9]{53}|\\{SHA-256}[0-9a-f]{64}|\\{noop}.+");

	/** Spring Boot binds a placeholder that it cannot resolve as literal text. */
	private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{[\\w.-]+}");

	private static final Log logger = LogFactory.getLog(ConfiguredUsers.class);

	private final Map<String, AccessProperties.User> users;

	ConfiguredUsers(Map<String, AccessProperties.User> users) {
		users.forEach(ConfiguredUsers::check);
		this.users = users;
	}

	private static void check(String name, AccessProperties.User user) {
		String prefix = "config.security.users." + name;
		if (PLACEHOLDER.matcher(user.password()).find()) {
			throw new FailureAnalyzedException("'" + prefix + ".password' has a placeholder that was not resolved.",
					"Set the environment variable or property that it names.");
		}
		if (!PASSWORD.matcher(user.password()).matches()) {
			throw new FailureAnalyzedException("'" + prefix + ".password' is missing or has no valid format.",
					"Set it to {bcrypt} followed by a hash with a cost of 4 to 19, or for a generated password to {SHA-256} followed by its digest in hex or {noop} followed by the password. In YAML, put the value in quotes.");
		}
		if (user.roles().isEmpty() || !user.roles().stream().allMatch(Role::isAuthority)) {
			throw new FailureAnalyzedException(
					"'" + prefix + ".roles' has the value " + user.roles() + ", which is not a list of roles.",
					"List one or more of reader:<application>, client:<application>, editor:<application>, operator:<application> and monitor. Use * for all applications.");
		}
	}

	boolean isEmpty() {
		return this.users.isEmpty();
	}

	AccessProperties.@Nullable User find(String name) {
		return this.users.get(name);
	}

	AuthenticationProvider authenticationProvider() {
		DaoAuthenticationProvider provider = new DaoAuthenticationProvider(this::load);
		provider
			.setPasswordEncoder(new CachingPasswordEncoder(PasswordEncoderFactories.createDelegatingPasswordEncoder()));
		return provider;
	}

	private UserDetails load(String name) {
		AccessProperties.User user = find(name);
		if (user == null) {
			throw new UsernameNotFoundException("There is no such user");
		}
		return new User(name, user.password(), AuthorityUtils.createAuthorityList(user.roles()));
	}

	/**
	 * Log a failed attempt. An unknown name is left out, because it may be a password or
	 * a token.
	 */
	@EventListener
	void failed(AuthenticationFailureBadCredentialsEvent event) {
		Authentication attempt = event.getAuthentication();
		logger.info("Authentication failed for "
				+ (this.users.containsKey(attempt.getName()) ? attempt.getName() : "an unknown user")
				+ ((attempt.getDetails() instanceof WebAuthenticationDetails details)
						? " from " + details.getRemoteAddress() : ""));
	}

}
