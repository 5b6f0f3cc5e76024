package dev.viewstamped;

import java.time.Instant;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * The user on whose behalf a command or query was sent. The calling process takes it from
 * Spring Security, and the replicas do not verify it: it is as trustworthy as that
 * process. Credentials and the application's own principal object are not part of it.
 *
 * @param kind how the user was authenticated
 * @param name the name of the user, which is empty if there is none
 * @param authorities the authorities of the user, including authentication factors
 * @see CallerContext#principal()
 */
public record CallerPrincipal(Kind kind, String name, List<Authority> authorities) {

	/** The principal of a call that has no user, such as a timer. */
	public static final CallerPrincipal NONE = new CallerPrincipal(Kind.NONE, "", List.of());

	public CallerPrincipal {
		Objects.requireNonNull(kind, "'kind' must not be null");
		Objects.requireNonNull(name, "'name' must not be null");
		authorities = List.copyOf(authorities);
	}

	/**
	 * Return whether the user is authenticated. An anonymous user is not.
	 * @return {@code true} if the kind is {@link Kind#REMEMBERED} or {@link Kind#FULL}
	 */
	public boolean isAuthenticated() {
		return this.kind == Kind.REMEMBERED || this.kind == Kind.FULL;
	}

	/**
	 * Return whether the user was granted an authority. Role hierarchies do not apply.
	 * @param authority the full name of the authority, such as {@code ROLE_ADMIN}
	 * @return {@code true} if it is one of the {@link #authorities()}
	 */
	public boolean hasAuthority(String authority) {
		return this.authorities.stream().anyMatch((granted) -> granted.name().equals(authority));
	}

	/**
	 * How a user was authenticated.
	 */
	public enum Kind {

		/** There is no user. */
		NONE,

		/** The user has not logged in. */
		ANONYMOUS,

		/** The user was recognized by a remember-me token. */
		REMEMBERED,

		/** The user has logged in. */
		FULL

	}

	/**
	 * An authority of a user.
	 *
	 * @param name the name, such as {@code ROLE_ADMIN} or {@code FACTOR_PASSWORD}
	 * @param issuedAt when the user presented this authentication factor, or {@code null}
	 * if the authority is not a factor
	 */
	public record Authority(String name, @Nullable Instant issuedAt) {

		public Authority {
			Objects.requireNonNull(name, "'name' must not be null");
		}

	}

}
