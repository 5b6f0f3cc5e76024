package dev.viewstamped.internal.handler.context;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

import dev.viewstamped.CallerPrincipal;
import dev.viewstamped.CallerPrincipal.Authority;
import dev.viewstamped.CallerPrincipal.Kind;
import dev.viewstamped.internal.handler.CallEnvelope;
import org.jspecify.annotations.Nullable;

import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.authentication.AuthenticationTrustResolver;
import org.springframework.security.authentication.RememberMeAuthenticationToken;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.AuthenticatedPrincipal;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.authority.FactorGrantedAuthority;
import org.springframework.security.core.authority.SimpleGrantedAuthority;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolderStrategy;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * {@link PrincipalHolder} for Spring Security. A handler gets a token of the same kind as
 * its caller's, because Spring Security recognizes anonymous and remembered users by the
 * class of their token.
 */
public final class SpringSecurityPrincipalHolder implements PrincipalHolder {

	/** A placeholder key for anonymous and remember-me tokens. It is never checked. */
	private static final String KEY = "vr";

	private final Supplier<SecurityContextHolderStrategy> strategy;

	private final AuthenticationTrustResolver trustResolver;

	/**
	 * Create a holder.
	 * @param strategy supplies the application's strategy, which it may replace at any
	 * time
	 * @param trustResolver recognizes the tokens of anonymous and remembered users
	 */
	public SpringSecurityPrincipalHolder(Supplier<SecurityContextHolderStrategy> strategy,
			AuthenticationTrustResolver trustResolver) {
		this.strategy = strategy;
		this.trustResolver = trustResolver;
	}

	@Override
	public CallerPrincipal get() {
		Authentication authentication = this.strategy.get().getContext().getAuthentication();
		if (authentication == null || !authentication.isAuthenticated()) {
			return CallerPrincipal.NONE;
		}
		List<Authority> authorities = new ArrayList<>();
		for (GrantedAuthority granted : authentication.getAuthorities()) {
			// The name is null if the authority cannot be expressed as a string
			String name = granted.getAuthority();
			if (StringUtils.hasText(name)) {
				authorities.add(new Authority(name,
						(granted instanceof FactorGrantedAuthority factor) ? factor.getIssuedAt() : null));
			}
		}
		return new CallerPrincipal(kindOf(authentication), Objects.requireNonNullElse(authentication.getName(), ""),
				authorities);
	}

	private Kind kindOf(Authentication authentication) {
		if (this.trustResolver.isAnonymous(authentication)) {
			return Kind.ANONYMOUS;
		}
		return this.trustResolver.isRememberMe(authentication) ? Kind.REMEMBERED : Kind.FULL;
	}

	@Override
	public void set(CallEnvelope envelope) {
		SecurityContextHolderStrategy holder = this.strategy.get();
		if (isGlobal(holder)) {
			return;
		}
		if (!envelope.hasPrincipal()) {
			// Avoid setDeferredContext, because a custom strategy may resolve it at once
			holder.setContext(new RefusingContext(envelope));
		}
		else if (envelope.principal().kind() != Kind.NONE) {
			holder.setDeferredContext(SingletonSupplier.of(() -> {
				SecurityContext context = holder.createEmptyContext();
				context.setAuthentication(tokenFor(envelope.principal()));
				return context;
			}));
		}
	}

	@Override
	public void clear() {
		SecurityContextHolderStrategy holder = this.strategy.get();
		if (!isGlobal(holder)) {
			holder.clearContext();
		}
	}

	/**
	 * Return whether the strategy shares one user among all threads, so that a handler
	 * must not replace it. The strategy's class is not public, so its name is compared.
	 */
	private static boolean isGlobal(SecurityContextHolderStrategy holder) {
		return holder.getClass()
			.getName()
			.equals("org.springframework.security.core.context.GlobalSecurityContextHolderStrategy");
	}

	private static Authentication tokenFor(CallerPrincipal principal) {
		List<GrantedAuthority> authorities = principal.authorities()
			.stream()
			.map(SpringSecurityPrincipalHolder::toGrantedAuthority)
			.toList();
		// Wrap an empty name in an object, because some tokens reject an empty string
		Object user = principal.name().isEmpty() ? (AuthenticatedPrincipal) principal::name : principal.name();
		if (principal.kind() == Kind.ANONYMOUS) {
			return new AnonymousAuthenticationToken(KEY, user,
					authorities.isEmpty() ? AuthorityUtils.createAuthorityList("ROLE_ANONYMOUS") : authorities);
		}
		return (principal.kind() == Kind.REMEMBERED) ? new RememberMeAuthenticationToken(KEY, user, authorities)
				: UsernamePasswordAuthenticationToken.authenticated(user, null, authorities);
	}

	private static GrantedAuthority toGrantedAuthority(Authority authority) {
		Instant issuedAt = authority.issuedAt();
		return (issuedAt != null) ? FactorGrantedAuthority.withAuthority(authority.name()).issuedAt(issuedAt).build()
				: new SimpleGrantedAuthority(authority.name());
	}

	/**
	 * The context of a call whose principal could not be transmitted. It refuses the call
	 * if the handler asks for the user, unless the handler has set one itself.
	 */
	@SuppressWarnings("serial")
	private static final class RefusingContext implements SecurityContext {

		private Supplier<@Nullable Authentication> authentication;

		RefusingContext(CallEnvelope envelope) {
			this.authentication = () -> tokenFor(envelope.principal());
		}

		@Override
		public @Nullable Authentication getAuthentication() {
			return this.authentication.get();
		}

		@Override
		public void setAuthentication(@Nullable Authentication authentication) {
			this.authentication = () -> authentication;
		}

	}

}
