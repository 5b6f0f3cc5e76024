package dev.viewstamped.internal.handler.failure;

import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.InsufficientAuthenticationException;
import org.springframework.security.authorization.AuthorityAuthorizationDecision;
import org.springframework.security.authorization.AuthorizationDecision;
import org.springframework.security.authorization.AuthorizationResult;
import org.springframework.security.authorization.FactorAuthorizationDecision;
import org.springframework.security.authorization.RequiredFactor;
import org.springframework.security.authorization.RequiredFactorError;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.core.authority.AuthorityUtils;

/**
 * Support for transmitting Spring Security's exceptions. Loaded only if it is present.
 */
final class SecurityErrors {

	private static final FieldCodec RESULT = FieldCodec.via(AuthorizationResult.class, Missing.class, Missing::of,
			Missing::toResult);

	private SecurityErrors() {
	}

	static @Nullable FieldCodec codecOf(Class<?> type) {
		return (type == AuthorizationResult.class) ? RESULT : null;
	}

	static boolean isDenial(Class<?> type) {
		return AuthenticationException.class.isAssignableFrom(type)
				|| AccessDeniedException.class.isAssignableFrom(type);
	}

	static @Nullable Denial denialOf(Throwable failure) {
		if (failure instanceof AuthenticationException) {
			return Denial.AUTHENTICATION;
		}
		return (failure instanceof AccessDeniedException) ? Denial.ACCESS : null;
	}

	static RuntimeException exceptionOf(Denial denial, String message) {
		return (denial == Denial.ACCESS) ? new AccessDeniedException(message)
				: new InsufficientAuthenticationException(message);
	}

	/**
	 * The authorities and authentication factors that a denied caller lacks.
	 */
	private record Missing(List<String> authorities, List<Factor> factors) {

		static Missing of(AuthorizationResult result) {
			return new Missing(
					(result instanceof AuthorityAuthorizationDecision decision)
							? List.copyOf(AuthorityUtils.authorityListToSet(decision.getAuthorities())) : List.of(),
					(result instanceof FactorAuthorizationDecision decision)
							? decision.getFactorErrors().stream().map(Factor::of).toList() : List.of());
		}

		AuthorizationResult toResult() {
			if (!this.factors.isEmpty()) {
				return new FactorAuthorizationDecision(this.factors.stream().map(Factor::toError).toList());
			}
			return this.authorities.isEmpty() ? new AuthorizationDecision(false)
					: new AuthorityAuthorizationDecision(false, AuthorityUtils.createAuthorityList(this.authorities));
		}

	}

	private record Factor(String authority, @Nullable Duration validDuration, boolean expired) {

		static Factor of(RequiredFactorError error) {
			RequiredFactor factor = error.getRequiredFactor();
			return new Factor(factor.getAuthority(), factor.getValidDuration(), error.isExpired());
		}

		RequiredFactorError toError() {
			RequiredFactor.Builder factor = RequiredFactor.withAuthority(this.authority);
			if (this.validDuration != null) {
				factor.validDuration(this.validDuration);
			}
			return this.expired ? RequiredFactorError.createExpired(factor.build())
					: RequiredFactorError.createMissing(factor.build());
		}

	}

}
