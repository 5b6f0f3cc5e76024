package dev.viewstamped.faults;

import java.security.Principal;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

import dev.viewstamped.Command;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.MapChange;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.faults.harness.Browser;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpSession;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.web.servlet.DelegatingFilterProxyRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * An application with a form login, a session for each visitor, and a map of values. It
 * does nothing to limit its own memory use.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableWebSecurity
@Import({ FloodedApplication.Values.class, FloodedApplication.Pages.class, FloodedApplication.ChangeCounter.class })
class FloodedApplication {

	@Bean
	SecurityFilterChain security(HttpSecurity http) {
		return http.csrf((csrf) -> csrf.ignoringRequestMatchers("/values/**", "/actuator/**"))
			.authorizeHttpRequests(
					(requests) -> requests.requestMatchers("/me").authenticated().anyRequest().permitAll())
			.formLogin(Customizer.withDefaults())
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
		return (name) -> new User(name, "{noop}" + Browser.PASSWORD, List.of());
	}

	record PutValue(String key, String value, int entries, boolean echo) implements Command<String> {

	}

	record RemoveValue(String key, int entries) implements Command<Void> {

	}

	record FindValue(String key) implements Query<Optional<String>> {

	}

	/**
	 * Stores each value in a given number of entries.
	 */
	static class Values {

		private final ReplicatedMap<String, String> values;

		Values(ReplicatedState state) {
			this.values = state.map("values", String.class, String.class);
		}

		@ReplicatedCommand("values.put")
		String put(PutValue command) {
			for (int i = 0; i < command.entries(); i++) {
				this.values.put(command.key() + "/" + i, command.value());
			}
			return command.echo() ? command.value() : "";
		}

		@ReplicatedCommand("values.remove")
		void remove(RemoveValue command) {
			for (int i = 0; i < command.entries(); i++) {
				this.values.remove(command.key() + "/" + i);
			}
		}

		@ReplicatedQuery("values.find")
		Optional<String> find(FindValue query) {
			return Optional.ofNullable(this.values.get(query.key() + "/0"));
		}

	}

	/**
	 * A listener that forces each replica to buffer the changes to the map.
	 */
	@ConditionalOnBooleanProperty("listener")
	static class ChangeCounter {

		private final AtomicLong changes = new AtomicLong();

		@ReplicatedEventListener(map = "values", delivery = Delivery.EVERY_INSTANCE)
		void changed(MapChange<String, String> change) {
			this.changes.incrementAndGet();
		}

	}

	@RestController
	static class Pages {

		private final VrOperations vr;

		Pages(VrOperations vr) {
			this.vr = vr;
		}

		@GetMapping("/visit")
		void visit(HttpSession session, @RequestParam int bytes) {
			byte[] cart = new byte[bytes];
			ThreadLocalRandom.current().nextBytes(cart);
			session.setAttribute("cart", cart);
		}

		@GetMapping("/me")
		String me(Principal user) {
			return user.getName();
		}

		@PutMapping("/values/{key}")
		void put(@PathVariable String key, @RequestBody String value, @RequestParam int entries,
				@RequestParam boolean echo) {
			this.vr.execute(new PutValue(key, value, entries, echo));
		}

		@DeleteMapping("/values/{key}")
		void remove(@PathVariable String key, @RequestParam int entries) {
			this.vr.execute(new RemoveValue(key, entries));
		}

		@GetMapping("/values/{key}")
		ResponseEntity<String> find(@PathVariable String key) {
			return ResponseEntity.of(this.vr.query(new FindValue(key)));
		}

		@GetMapping("/collect")
		void collectGarbage() {
			System.gc();
		}

		@ExceptionHandler
		ResponseEntity<String> failed(VrException ex) {
			HttpStatus status = HttpStatus.INTERNAL_SERVER_ERROR;
			if (ex instanceof CommandRejectedException rejected && rejected.getReason() == Reason.STATE_FULL) {
				status = HttpStatus.INSUFFICIENT_STORAGE;
			}
			else if (ex instanceof CommandRejectedException || ex instanceof ReplicaUnavailableException) {
				status = HttpStatus.SERVICE_UNAVAILABLE;
			}
			return ResponseEntity.status(status).body(ex.toString());
		}

	}

}
