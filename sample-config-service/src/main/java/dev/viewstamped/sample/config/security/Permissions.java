package dev.viewstamped.sample.config.security;

import java.util.HashSet;
import java.util.Set;

import dev.viewstamped.sample.config.store.Scope;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpHeaders;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.stereotype.Component;

/**
 * Decides what the user of the current request may do. Controllers ask it after they have
 * parsed a request, so that it judges the same names that the store receives.
 */
@Component
public class Permissions {

	private static final String ALL_APPLICATIONS = "*";

	/**
	 * Return the name of the user.
	 * @return the name, or {@code null} if the service runs without users
	 */
	public @Nullable String user() {
		Authentication authentication = SecurityContextHolder.getContext().getAuthentication();
		return (authentication == null || authentication instanceof AnonymousAuthenticationToken) ? null
				: authentication.getName();
	}

	/**
	 * Return whether a request comes from a person, as opposed to an application that
	 * reads its configuration. An application uses no browser and no session, and its
	 * user can change nothing.
	 */
	public boolean isPerson(HttpServletRequest request) {
		if (request.getHeader("Sec-Fetch-Site") != null
				|| String.valueOf(request.getHeader(HttpHeaders.ACCEPT)).contains("application/xhtml+xml")) {
			return true;
		}
		Scope editable = scope(Role.EDITOR);
		return user() != null && (request.getHeader(HttpHeaders.AUTHORIZATION) == null || editable.all()
				|| !editable.applications().isEmpty());
	}

	/**
	 * Return the applications for which the user has the given role.
	 */
	public Scope scope(Role role) {
		Authentication authentication = SecurityContextHolder.getContext().getAuthentication();
		Set<String> authorities = (authentication != null)
				? AuthorityUtils.authorityListToSet(authentication.getAuthorities()) : Set.of();
		Set<String> applications = new HashSet<>();
		for (Role granted : Role.values()) {
			String prefix = granted.label() + ":";
			authorities.stream()
				.filter((authority) -> granted.includes(role) && authority.startsWith(prefix))
				.forEach((authority) -> applications.add(authority.substring(prefix.length())));
		}
		return applications.contains(ALL_APPLICATIONS) ? Scope.ALL : Scope.of(applications);
	}

	/**
	 * Require a role for one application.
	 * @throws AccessDeniedException if the user does not have it
	 */
	public void require(Role role, String application) {
		if (!scope(role).includes(application)) {
			throw denied(role, application);
		}
	}

	/**
	 * Require a role for the whole service.
	 * @throws AccessDeniedException if the user does not have it
	 */
	public void requireForAll(Role role) {
		if (!scope(role).all()) {
			throw denied(role, ALL_APPLICATIONS);
		}
	}

	/**
	 * Require a role for at least one application.
	 * @return the applications for which the user has the role
	 * @throws AccessDeniedException if there are none
	 */
	public Scope requireForAny(Role role) {
		Scope scope = scope(role);
		if (!scope.all() && scope.applications().isEmpty()) {
			throw denied(role, "<application>");
		}
		return scope;
	}

	private static AccessDeniedException denied(Role role, String application) {
		return new AccessDeniedException("This request requires the role '" + role.label() + ":" + application + "'");
	}

}
