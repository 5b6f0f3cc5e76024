package dev.viewstamped.sample.config.security;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import com.nimbusds.jwt.JWTClaimsSet;
import dev.viewstamped.GroupMonitor;
import dev.viewstamped.QueryResult;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.sample.config.security.SignOuts.IsSignedOut;
import dev.viewstamped.sample.config.store.FullState;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.security.core.token.Sha512DigestUtils;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Keeps a browser signed in. The session is in a cookie rather than in the library's
 * replicated HTTP sessions, which need a quorum: an operator needs the console most when
 * there is none. It also keeps credentials out of backups.
 */
class BrowserSessions {

	private static final String COOKIE = "config-session";

	private static final String START = "start";

	private static final String ROLES = "roles";

	private static final String PASSWORD = "password";

	/** How long to wait for the sign-outs of a replica that may have no state. */
	private static final long UNAVAILABLE_WAIT_MILLIS = 250;

	private static final Log logger = LogFactory.getLog(BrowserSessions.class);

	private final EncryptedCookies cookies;

	private final ConfiguredUsers users;

	private final SignOuts signOuts;

	private final VrOperations operations;

	private final FullState fullState;

	private final GroupMonitor group;

	private final Duration timeout;

	private final Clock clock;

	BrowserSessions(EncryptedCookies cookies, ConfiguredUsers users, SignOuts signOuts, VrOperations operations,
			FullState fullState, GroupMonitor group, Duration timeout, Clock clock) {
		this.cookies = cookies;
		this.users = users;
		this.signOuts = signOuts;
		this.operations = operations;
		this.fullState = fullState;
		this.group = group;
		this.timeout = timeout;
		this.clock = clock;
	}

	/**
	 * Start a session. The session of a configured user follows the configuration, and
	 * that of any other user keeps its roles.
	 */
	void open(Authentication authentication, HttpServletRequest request, HttpServletResponse response) {
		JWTClaimsSet.Builder claims = new JWTClaimsSet.Builder().subject(authentication.getName())
			.claim(START, this.clock.millis());
		AccessProperties.User user = this.users.find(authentication.getName());
		if (user != null && authentication instanceof UsernamePasswordAuthenticationToken) {
			claims.claim(PASSWORD, fingerprint(user));
		}
		else {
			claims.claim(ROLES,
					AuthorityUtils.authorityListToSet(authentication.getAuthorities())
						.stream()
						.filter(Role::isAuthority)
						.toList());
		}
		this.cookies.write(COOKIE, claims, this.timeout, request, response);
	}

	boolean hasCookie(HttpServletRequest request) {
		return this.cookies.isPresent(COOKIE, request);
	}

	/**
	 * Return the filter that authenticates the requests of a session.
	 */
	Filter filter() {
		return new OncePerRequestFilter() {

			@Override
			protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
					throws ServletException, IOException {
				authenticate(request).map(SecurityContextImpl::new).ifPresent(SecurityContextHolder::setContext);
				chain.doFilter(request, response);
			}

		};
	}

	private Optional<Authentication> authenticate(HttpServletRequest request) {
		return this.cookies.read(COOKIE, request)
			.filter((session) -> !isSignedOut(session))
			.flatMap((session) -> rolesOf(session).map((roles) -> UsernamePasswordAuthenticationToken
				.authenticated(session.getSubject(), null, AuthorityUtils.createAuthorityList(roles))));
	}

	private Optional<List<String>> rolesOf(JWTClaimsSet session) {
		if (session.getClaim(ROLES) instanceof List<?> roles) {
			return Optional.of(roles.stream().map(String::valueOf).toList());
		}
		return Optional.ofNullable(this.users.find(session.getSubject()))
			.filter((user) -> fingerprint(user).equals(session.getClaim(PASSWORD)))
			.map(AccessProperties.User::roles);
	}

	private static String fingerprint(AccessProperties.User user) {
		return Sha512DigestUtils.shaHex(user.password()).substring(0, 32);
	}

	/**
	 * Ask the local state, which needs no quorum. If the replica has none, only the
	 * cookie counts, so that an operator can see why.
	 */
	private boolean isSignedOut(JWTClaimsSet session) {
		CompletableFuture<Boolean> answer = this.operations
			.submitQuery(new IsSignedOut(session.getSubject(), startMillis(session)), ReadOptions.stale())
			.thenApply(QueryResult::value);
		if (!this.group.status().available()) {
			answer.completeOnTimeout(false, UNAVAILABLE_WAIT_MILLIS, TimeUnit.MILLISECONDS);
		}
		return answer.exceptionally((failure) -> {
			logger.debug("Failed to look for a sign-out of " + session.getSubject(), failure);
			return false;
		}).join();
	}

	private static long startMillis(JWTClaimsSet session) {
		return ((Number) session.getClaim(START)).longValue();
	}

	/**
	 * Sign out, so that no replica accepts a copy of the cookie.
	 * @throws VrException if the group has not confirmed that. The browser then keeps the
	 * cookie, so that it can try again
	 */
	void close(HttpServletRequest request, HttpServletResponse response) {
		this.cookies.read(COOKIE, request)
			.ifPresent((session) -> this.fullState
				.makeRoomFor(() -> this.signOuts.signOut(session.getSubject(), startMillis(session), this.timeout)));
		this.cookies.delete(COOKIE, request, response);
	}

}
