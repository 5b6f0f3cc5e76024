package dev.viewstamped.sample.config.security;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.viewstamped.sample.config.secret.Secrets;
import dev.viewstamped.sample.config.store.Scope;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType;
import org.springframework.core.env.Environment;
import org.springframework.http.MediaType;
import org.springframework.security.web.csrf.CsrfToken;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller that tells the pages who the user is and what to offer.
 */
@RestController
@Tag(name = "Session")
class SessionController {

	private final Permissions permissions;

	private final Secrets secrets;

	private final AccessMode mode;

	private final boolean consoleOnThisPort;

	SessionController(Permissions permissions, Secrets secrets, Environment environment) {
		this.permissions = permissions;
		this.secrets = secrets;
		this.mode = AccessMode.of(environment);
		this.consoleOnThisPort = environment.getProperty("vr.console.enabled", Boolean.class, false)
				&& ManagementPortType.get(environment) == ManagementPortType.SAME;
	}

	@GetMapping(path = "/api/v1/session", produces = MediaType.APPLICATION_JSON_VALUE)
	@Operation(summary = "Describe the current user and the user's roles")
	Session session(HttpServletRequest request) {
		Roles roles = new Roles(this.permissions.scope(Role.READER), this.permissions.scope(Role.EDITOR),
				this.permissions.scope(Role.OPERATOR));
		Csrf csrf = (request.getAttribute(CsrfToken.class.getName()) instanceof CsrfToken token)
				? new Csrf(token.getHeaderName(), token.getToken()) : null;
		return new Session(this.permissions.user(), this.mode.notice(), roles, csrf, this.secrets.activeKey() != null,
				(this.mode == AccessMode.AUTHENTICATED) ? request.getContextPath() + "/logout" : null,
				(this.consoleOnThisPort && roles.operator().all()) ? request.getContextPath() + "/vr-console/" : null);
	}

	/**
	 * The current user.
	 *
	 * @param user the name, unless the service has no users
	 * @param notice a warning to show on every page
	 * @param roles the applications for which the user has each role
	 * @param csrf the token that a signed-in browser must send with each write
	 * @param secrets whether secrets can be stored
	 * @param logoutUrl the URL to which a browser posts to sign out
	 * @param consoleUrl the URL of the console, if the user can open it on this port
	 */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	record Session(@Nullable String user, @Nullable String notice, Roles roles, @Nullable Csrf csrf, boolean secrets,
			@Nullable String logoutUrl, @Nullable String consoleUrl) {

	}

	record Roles(Scope reader, Scope editor, Scope operator) {

	}

	record Csrf(String header, String token) {

	}

}
