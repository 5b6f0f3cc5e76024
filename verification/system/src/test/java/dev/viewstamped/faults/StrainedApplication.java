package dev.viewstamped.faults;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.HeldLock;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrException;
import dev.viewstamped.autoconfigure.VrDiscovery;
import jakarta.servlet.http.HttpSession;
import org.apache.catalina.connector.Connector;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * An application with a slow and a cheap command, sessions, a lock, and endpoints that
 * exhaust its request threads and its heap. A second port with threads of its own lets a
 * test in when the first is busy.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({ StrainedApplication.Counters.class, StrainedApplication.Pages.class })
class StrainedApplication {

	static final int SLOW_MILLIS = 50;

	static final int SECOND_PORT = 100;

	private static final AtomicBoolean lookupFails = new AtomicBoolean();

	private static final AtomicLong lookups = new AtomicLong();

	@Bean
	WebServerFactoryCustomizer<TomcatServletWebServerFactory> secondPort(@Value("${server.port}") int port) {
		return (factory) -> {
			Connector connector = new Connector();
			connector.setPort(port + SECOND_PORT);
			connector.setProperty("address", "127.0.0.1");
			factory.addAdditionalConnectors(connector);
		};
	}

	@Bean
	@ConditionalOnProperty("discovered")
	VrDiscovery discovery(@Value("${discovered}") List<String> addresses) {
		return () -> {
			if (lookupFails.getAndSet(false)) {
				throw new OutOfMemoryError("The heap is full for a moment");
			}
			lookups.incrementAndGet();
			return addresses;
		};
	}

	/**
	 * Counts how often each call has been executed.
	 */
	static class Counters {

		private final ReplicatedMap<Integer, Integer> counts;

		Counters(ReplicatedState state) {
			this.counts = state.map("counts", Integer.class, Integer.class);
		}

		@ReplicatedCommand("counters.slow")
		public void slow(int call) throws InterruptedException {
			Thread.sleep(SLOW_MILLIS);
			cheap(call);
		}

		@ReplicatedCommand("counters.cheap")
		public void cheap(int call) {
			this.counts.put(call, Objects.requireNonNullElse(this.counts.get(call), 0) + 1);
		}

		@ReplicatedQuery("counters.all")
		public Map<Integer, Integer> all() {
			return this.counts.entries().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
		}

	}

	@RestController
	static class Pages {

		private final Counters counters;

		private final ReplicatedLocks locks;

		private volatile @Nullable HeldLock held;

		Pages(Counters counters, ReplicatedLocks locks) {
			this.counters = counters;
			this.locks = locks;
		}

		@PostMapping("/slow/{call}")
		void slow(@PathVariable int call) throws InterruptedException {
			this.counters.slow(call);
		}

		@PostMapping("/cheap/{call}")
		void cheap(@PathVariable int call) {
			this.counters.cheap(call);
		}

		@GetMapping("/counts")
		Map<Integer, Integer> counts() {
			return this.counters.all();
		}

		@PostMapping("/visit")
		int visit(HttpSession session) {
			int visits = (session.getAttribute("visits") instanceof Integer before) ? before + 1 : 1;
			session.setAttribute("visits", visits);
			return visits;
		}

		@PostMapping("/lock/{name}")
		void lock(@PathVariable String name) throws InterruptedException {
			this.held = this.locks.lock(name);
		}

		@PostMapping("/unlock")
		boolean unlock() {
			return Objects.requireNonNull(this.held).release();
		}

		@GetMapping("/report")
		void report() throws InterruptedException {
			TimeUnit.SECONDS.sleep(10);
		}

		@PostMapping("/lookups/fail")
		void failLookup() {
			lookupFails.set(true);
		}

		@GetMapping("/lookups")
		long lookups() {
			return lookups.get();
		}

		/**
		 * Fill the heap, keep it full for a second, and return the number of arrays.
		 */
		@PostMapping("/exhaust")
		int exhaust() throws InterruptedException {
			List<byte[]> arrays = new ArrayList<>(1 << 16);
			for (int bytes = 1 << 18; bytes > 16; bytes /= 4) {
				try {
					while (true) {
						arrays.add(new byte[bytes]);
					}
				}
				catch (OutOfMemoryError ex) {
					Thread.sleep(150);
				}
			}
			return arrays.size();
		}

		@ExceptionHandler
		ResponseEntity<String> failed(VrException ex) {
			HttpStatus status = HttpStatus.GATEWAY_TIMEOUT;
			if (ex instanceof CommandRejectedException) {
				status = HttpStatus.TOO_MANY_REQUESTS;
			}
			else if (ex instanceof ReplicaUnavailableException) {
				status = HttpStatus.SERVICE_UNAVAILABLE;
			}
			return ResponseEntity.status(status).body(ex.toString());
		}

	}

}
