package com.example.webflux;

import java.security.Principal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

import dev.viewstamped.Command;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.reactive.ReactiveVrOperations;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpStatus;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.security.core.session.ReactiveSessionRegistry;
import org.springframework.security.core.userdetails.MapReactiveUserDetailsService;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.web.server.SecurityWebFilterChain;
import org.springframework.security.web.server.authentication.SessionLimit;
import org.springframework.session.ReactiveFindByIndexNameSessionRepository;
import org.springframework.session.data.redis.ReactiveRedisIndexedSessionRepository;
import org.springframework.session.security.SpringSessionBackedReactiveSessionRegistry;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.WebSession;

/**
 * A WebFlux application with a form login. Its sessions are in the group, or in Redis if
 * {@code vr.enabled} is false.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({ Shop.Sessions.class, Shop.Commands.class })
class Shop {

	/**
	 * The requests that have loaded their session, and wait for a test to resume them.
	 */
	static final BlockingQueue<CompletableFuture<Void>> PAUSED = new LinkedBlockingQueue<>();

	@Bean
	SecurityWebFilterChain security(ServerHttpSecurity http) {
		return http.csrf(ServerHttpSecurity.CsrfSpec::disable)
			.formLogin(Customizer.withDefaults())
			.sessionManagement(
					(sessions) -> sessions.concurrentSessions((limit) -> limit.maximumSessions(SessionLimit.of(1))))
			.build();
	}

	@Bean
	MapReactiveUserDetailsService users() {
		return new MapReactiveUserDetailsService(
				User.withUsername("ann").password("{noop}secret").roles("USER").build(),
				User.withUsername("bob").password("{noop}secret").roles("USER").build(),
				User.withUsername("root").password("{noop}secret").roles("OPS").build());
	}

	@Bean
	@ConditionalOnProperty(name = "vr.enabled", havingValue = "false")
	ReactiveSessionRegistry redisRegistry(ReactiveRedisIndexedSessionRepository sessions) {
		return new SpringSessionBackedReactiveSessionRegistry<>(sessions, sessions);
	}

	@RestController
	static class Sessions {

		private final ReactiveFindByIndexNameSessionRepository<?> repository;

		Sessions(ReactiveFindByIndexNameSessionRepository<?> repository) {
			this.repository = repository;
		}

		@GetMapping("/me")
		Mono<String> me(Mono<Principal> user) {
			return user.map(Principal::getName).defaultIfEmpty("nobody");
		}

		@GetMapping("/get/{name}")
		String get(WebSession session, @PathVariable String name) {
			return Objects.toString(session.getAttribute(name));
		}

		@PostMapping("/put/{name}")
		void put(WebSession session, @PathVariable String name) {
			session.getAttributes().put(name, new ArrayList<>(List.of("a")));
		}

		@PostMapping("/add/{name}")
		void add(WebSession session, @PathVariable String name) {
			session.<List<String>>getRequiredAttribute(name).add("b");
		}

		/** Save the session after each step, as the gateway's SaveSession filter does. */
		@PostMapping("/save/{steps}")
		Mono<Void> save(WebSession session, @PathVariable List<String> steps) {
			return Flux.fromIterable(steps).concatMap((step) -> {
				switch (step) {
					case "start" -> session.start();
					case "put" -> put(session, "cart");
					case "remove" -> session.getAttributes().remove("cart");
					default -> session.getAttribute("cart");
				}
				return step.equals("change-id") ? session.changeSessionId() : session.save();
			}).then();
		}

		@PostMapping("/name/{user}")
		void name(WebSession session, @PathVariable String user) {
			session.getAttributes().put(ReactiveFindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME, user);
		}

		@GetMapping("/sessions/{user}")
		Mono<Integer> sessions(@PathVariable String user) {
			return this.repository.findByPrincipalName(user).map(Map::size);
		}

		@PostMapping("/expire")
		void expire(WebSession session) {
			session.setMaxIdleTime(Duration.ofSeconds(1));
		}

		@PostMapping("/invalidate")
		Mono<Void> invalidate(WebSession session) {
			return session.invalidate();
		}

		@GetMapping("/stream")
		Flux<String> stream(WebSession session) {
			// Flux.interval would fail if a tick came while the commit awaits the save
			return Flux.range(0, 3).delayElements(Duration.ofMillis(20)).map((tick) -> {
				session.getAttributes().put("tick", tick);
				return "tick";
			});
		}

		@PostMapping("/paused/{action}")
		Mono<Void> paused(WebSession session, @PathVariable String action) {
			CompletableFuture<Void> resumed = new CompletableFuture<>();
			PAUSED.add(resumed);
			return Mono.fromFuture(resumed).then(Mono.defer(() -> switch (action) {
				case "change-id" -> session.changeSessionId();
				case "refresh" -> Mono.fromRunnable(() -> session.getAttributes()
					.put("SPRING_SECURITY_CONTEXT",
							new SecurityContextImpl(new TestingAuthenticationToken("ann", "new", "ROLE_USER"))));
				default -> Mono.fromRunnable(() -> put(session, action));
			}));
		}

	}

	@RestController
	@EnableCaching(proxyTargetClass = true)
	@Import(Handlers.class)
	@ConditionalOnProperty(name = "vr.enabled", matchIfMissing = true)
	static class Commands {

		static volatile int price = 1;

		private final ReactiveVrOperations vr;

		private final Handlers handlers;

		private final ReplicatedLocks locks;

		Commands(ReactiveVrOperations vr, Handlers handlers, ReplicatedLocks locks) {
			this.vr = vr;
			this.handlers = handlers;
			this.locks = locks;
		}

		@PostMapping("/greet/{how}")
		Mono<String> greet(@PathVariable String how) throws InterruptedException {
			return switch (how) {
				case "method" -> this.vr.call(() -> this.handlers.hello());
				case "blocking" -> Mono.just(this.handlers.hello());
				case "lock" -> Mono.just(this.locks.lock("a").name());
				default -> this.vr.execute(new Greet(how.equals("refused")));
			};
		}

		@GetMapping("/price")
		@Cacheable(cacheNames = "prices", key = "1")
		Mono<Integer> price() {
			return Mono.fromSupplier(() -> price);
		}

		@PostMapping("/price")
		@CacheEvict(cacheNames = "prices", key = "1")
		Mono<Integer> raise() {
			return Mono.fromSupplier(() -> ++price);
		}

	}

	static class Handlers {

		@ReplicatedCommand("shop.hello")
		public String hello() {
			return greet(new Greet(false));
		}

		@ReplicatedCommand
		public String greet(Greet command) {
			if (command.refused()) {
				throw new ResponseStatusException(HttpStatus.CONFLICT, "Not today");
			}
			return "Hello " + Objects.requireNonNull(SecurityContextHolder.getContext().getAuthentication()).getName();
		}

	}

	record Greet(boolean refused) implements Command<String> {
	}

}
