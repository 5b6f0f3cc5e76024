package dev.viewstamped.faults;

import java.io.Serializable;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.session.ReplicatedSession;
import dev.viewstamped.session.ReplicatedSessionRepository;

import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.authority.FactorGrantedAuthority;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.web.authentication.WebAuthenticationDetails;
import org.springframework.security.web.csrf.DefaultCsrfToken;
import org.springframework.security.web.csrf.HttpSessionCsrfTokenRepository;
import org.springframework.session.events.SessionExpiredEvent;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Adds endpoints to the {@link FloodedApplication} that act for a range of numbered
 * users, which is much faster than a request for each. A session holds what the
 * benchmark's shop has after a login.
 */
@RestController
@Import(FloodedApplication.class)
class FullShopApplication {

	private static final String CONTEXT = "SPRING_SECURITY_CONTEXT";

	private static final List<String> PRODUCTS = List.of("Espresso cup", "Linen napkin", "Oak chopping board",
			"Pepper mill", "Cast iron pan");

	private final ReplicatedSessionRepository sessions;

	private final AtomicInteger expired = new AtomicInteger();

	FullShopApplication(ReplicatedSessionRepository sessions) {
		this.sessions = sessions;
	}

	/** Log users in until one is refused, and return how many have succeeded. */
	@GetMapping("/users/log-in")
	int logIn(@RequestParam int from, @RequestParam int to, @RequestParam int noiseBytes) {
		for (int user = from; user < to; user++) {
			ReplicatedSession session = this.sessions.createSession();
			session.setAttribute(CONTEXT, new SecurityContextImpl(login(nameOf(user))));
			session.setAttribute(HttpSessionCsrfTokenRepository.class.getName() + ".CSRF_TOKEN",
					new DefaultCsrfToken("X-CSRF-TOKEN", "_csrf", UUID.randomUUID().toString()));
			session.setAttribute("cart", (noiseBytes > 0) ? noise(noiseBytes) : Cart.withFiveLines());
			try {
				this.sessions.save(session);
			}
			catch (CommandRejectedException ex) {
				if (ex.getReason() == CommandRejectedException.Reason.STATE_FULL) {
					return user - from;
				}
				throw ex;
			}
		}
		return to - from;
	}

	private static Authentication login(String name) {
		UserDetails user = User.withUsername(name).password("").roles("CUSTOMER").build();
		List<GrantedAuthority> authorities = new ArrayList<>(user.getAuthorities());
		authorities.add(FactorGrantedAuthority.fromAuthority(FactorGrantedAuthority.PASSWORD_AUTHORITY));
		UsernamePasswordAuthenticationToken login = UsernamePasswordAuthenticationToken.authenticated(user, null,
				authorities);
		login.setDetails(new WebAuthenticationDetails("127.0.0.1", UUID.randomUUID().toString()));
		return login;
	}

	private static byte[] noise(int length) {
		byte[] bytes = new byte[length];
		ThreadLocalRandom.current().nextBytes(bytes);
		return bytes;
	}

	@GetMapping("/users/logged-in")
	long countLoggedIn(@RequestParam int from, @RequestParam int to) {
		return sessionsOf(from, to)
			.filter((session) -> session.getAttribute(CONTEXT) instanceof SecurityContext
					&& session.getAttribute("cart") != null)
			.count();
	}

	/**
	 * Let the sessions time out at the same moment, as they would after an outage, or at
	 * once if that has passed.
	 */
	@GetMapping("/users/time-out")
	long timeOut(@RequestParam int from, @RequestParam int to, @RequestParam Instant at) {
		List<ReplicatedSession> found = sessionsOf(from, to).toList();
		for (ReplicatedSession session : found) {
			session.setLastAccessedTime(Instant.now());
			// A session expires a tenth after its timeout
			session.setMaxInactiveInterval(
					Duration.ofMillis(Math.max(1000, Duration.between(Instant.now(), at).toMillis() * 10 / 11)));
			this.sessions.save(session);
		}
		return found.size();
	}

	private Stream<ReplicatedSession> sessionsOf(int from, int to) {
		return IntStream.range(from, to)
			.boxed()
			.flatMap((user) -> this.sessions.findByPrincipalName(nameOf(user)).values().stream());
	}

	private static String nameOf(int user) {
		return "%08x@example.com".formatted(user);
	}

	@EventListener
	void on(SessionExpiredEvent event) {
		if (event.getSession().getAttribute("cart") != null) {
			this.expired.incrementAndGet();
		}
	}

	@GetMapping("/users/expired")
	int expired() {
		return this.expired.get();
	}

	private record Cart(ArrayList<Line> lines, Instant changedAt) implements Serializable {

		static Cart withFiveLines() {
			return new Cart(PRODUCTS.stream()
				.map((name) -> new Line(UUID.randomUUID(), name,
						BigDecimal.valueOf(ThreadLocalRandom.current().nextInt(100, 10_000), 2), 0))
				.collect(Collectors.toCollection(ArrayList::new)), Instant.now());
		}

	}

	private record Line(UUID product, String name, BigDecimal price, int quantity) implements Serializable {
	}

}
