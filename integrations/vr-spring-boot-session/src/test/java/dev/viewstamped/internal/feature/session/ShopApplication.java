package dev.viewstamped.internal.feature.session;

import java.io.IOException;
import java.io.InvalidClassException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.security.Principal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;

import jakarta.servlet.AsyncContext;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.web.servlet.DelegatingFilterProxyRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.oauth2.client.oidc.authentication.OidcIdTokenDecoderFactory;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;
import org.springframework.security.oauth2.client.registration.InMemoryClientRegistrationRepository;
import org.springframework.security.oauth2.core.AuthorizationGrantType;
import org.springframework.security.oauth2.core.OAuth2AccessToken.TokenType;
import org.springframework.security.oauth2.core.endpoint.OAuth2AccessTokenResponse;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoderFactory;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.session.SessionRepository;
import org.springframework.session.web.http.SessionRepositoryFilter;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.annotation.SessionScope;

/**
 * An application with Spring Security that runs on any session store.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableWebSecurity
@Import({ ShopApplication.Pages.class, ShopApplication.Counter.class })
class ShopApplication {

	/**
	 * Whether deserializing a {@link Customer} fails, as it would after an incompatible
	 * class change.
	 */
	static volatile boolean customerChanged;

	static volatile CountDownLatch polling = new CountDownLatch(0);

	static volatile CountDownLatch resume = new CountDownLatch(0);

	@Bean
	SecurityFilterChain security(HttpSecurity http, @Value("${shop.limit-sessions:true}") boolean limit) {
		if (limit) {
			http.sessionManagement((sessions) -> sessions.maximumSessions(2));
		}
		return http.csrf((csrf) -> csrf.disable())
			.authorizeHttpRequests(
					(requests) -> requests.requestMatchers("/me", "/quit").authenticated().anyRequest().permitAll())
			.formLogin(Customizer.withDefaults())
			.oauth2Login((login) -> login.tokenEndpoint((endpoint) -> endpoint
				.accessTokenResponseClient((grant) -> OAuth2AccessTokenResponse.withToken("token")
					.tokenType(TokenType.BEARER)
					.scopes(Set.of("openid"))
					.additionalParameters(
							Map.of("id_token", grant.getAuthorizationExchange().getAuthorizationResponse().getCode()))
					.build())))
			.build();
	}

	@Bean
	DelegatingFilterProxyRegistrationBean securityFilter() {
		DelegatingFilterProxyRegistrationBean registration = new DelegatingFilterProxyRegistrationBean(
				"springSecurityFilterChain");
		registration.setOrder(-100);
		registration.setDispatcherTypes(EnumSet.allOf(DispatcherType.class));
		return registration;
	}

	@Bean
	UserDetailsService users() {
		return Customer::new;
	}

	@Bean
	ClientRegistrationRepository providers() {
		return new InMemoryClientRegistrationRepository(ClientRegistration.withRegistrationId("idp")
			.clientId("shop")
			.scope("openid")
			.authorizationGrantType(AuthorizationGrantType.AUTHORIZATION_CODE)
			.redirectUri("{baseUrl}/login/oauth2/code/idp")
			.authorizationUri("https://idp.example/authorize")
			.tokenUri("https://idp.example/token")
			.build());
	}

	/**
	 * Create a decoder that skips signature verification and uses the token value as the
	 * nonce. Spring Security's own converter determines the claim types.
	 */
	@Bean
	JwtDecoderFactory<ClientRegistration> idTokens() {
		return (registration) -> (nonce) -> Jwt.withTokenValue(nonce)
			.header("alg", "RS256")
			.claims((claims) -> claims.putAll(OidcIdTokenDecoderFactory.createDefaultClaimTypeConverter()
				.convert(Map.of("iss", "https://idp.example", "sub", "olga", "aud", List.of("shop"), "nonce", nonce,
						"iat", Instant.now(), "exp", Instant.now().plusSeconds(600), "logins", 7L))))
			.build();
	}

	@SuppressWarnings("serial")
	static class Customer extends User {

		Customer(String name) {
			super(name, "{noop}secret", List.of());
		}

		private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
			if (customerChanged) {
				throw new InvalidClassException(Customer.class.getName(), "local class incompatible");
			}
			in.defaultReadObject();
		}

	}

	@SessionScope
	@SuppressWarnings("serial")
	static class Counter implements Serializable {

		private int count;

		int increment() {
			return ++this.count;
		}

	}

	@RestController
	static class Pages {

		private final Counter counter;

		Pages(Counter counter) {
			this.counter = counter;
		}

		@GetMapping("/public")
		String open() {
			return "open";
		}

		@GetMapping("/me")
		String me(Principal user) {
			return user.getName();
		}

		@GetMapping("/count")
		String count() {
			return "" + this.counter.increment();
		}

		@GetMapping("/cart")
		String cart(HttpSession session) {
			return cartOf(session).toString();
		}

		@GetMapping("/add")
		String add(HttpSession session) {
			cartOf(session).add("plain");
			return "";
		}

		@GetMapping("/add-and-fail")
		String addAndFail(HttpSession session) {
			cartOf(session).add("failed");
			throw new IllegalStateException("Expected by the test");
		}

		@GetMapping("/add-late")
		void addLate(HttpSession session, HttpServletResponse response) throws IOException {
			List<String> cart = cartOf(session);
			response.flushBuffer();
			cart.add("late");
		}

		@GetMapping("/add-callable")
		Callable<String> addInCallable(HttpSession session) {
			return () -> "" + cartOf(session).add("callable");
		}

		@GetMapping("/add-async")
		void addAsync(HttpServletRequest request, HttpServletResponse response) {
			HttpSession session = request.getSession();
			AsyncContext async = request.startAsync();
			async.start(() -> {
				cartOf(session).add("async");
				async.complete();
			});
		}

		@GetMapping("/poll")
		Callable<String> poll(HttpSession session) {
			cartOf(session);
			return () -> {
				polling.countDown();
				resume.await();
				return "news";
			};
		}

		@GetMapping("/read-again")
		String readAgain(HttpServletRequest request) throws InterruptedException {
			String id = request.getSession().getId();
			polling.countDown();
			resume.await();
			SessionRepository<?> sessions = (SessionRepository<?>) request
				.getAttribute(SessionRepositoryFilter.SESSION_REPOSITORY_ATTR);
			return Objects.requireNonNull(sessions.findById(id)).getRequiredAttribute("cart").toString();
		}

		@GetMapping("/fail-slowly")
		void failSlowly(HttpSession session, HttpServletResponse response) throws InterruptedException, IOException {
			polling.countDown();
			resume.await();
			response.sendError(404);
		}

		@GetMapping("/quit-slowly")
		String quitSlowly(HttpSession session) throws InterruptedException {
			polling.countDown();
			resume.await();
			session.invalidate();
			return "out";
		}

		@GetMapping("/change-id")
		String changeId(HttpServletRequest request) {
			return request.changeSessionId();
		}

		@GetMapping("/quit")
		String quit(HttpServletRequest request) {
			request.changeSessionId();
			request.changeSessionId();
			request.getSession().invalidate();
			return cart(request.getSession());
		}

		@GetMapping("/timeout")
		String timeout(HttpSession session, @RequestParam(defaultValue = "") String seconds) {
			if (!seconds.isEmpty()) {
				session.setMaxInactiveInterval(Integer.parseInt(seconds));
			}
			return "" + session.getMaxInactiveInterval();
		}

		@SuppressWarnings("unchecked")
		private static List<String> cartOf(HttpSession session) {
			if (session.getAttribute("cart") instanceof List<?> cart) {
				return (List<String>) cart;
			}
			List<String> cart = new ArrayList<>();
			session.setAttribute("cart", cart);
			return cart;
		}

	}

}
