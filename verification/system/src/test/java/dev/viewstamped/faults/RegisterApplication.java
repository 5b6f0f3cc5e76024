package dev.viewstamped.faults;

import java.time.Duration;
import java.util.HexFormat;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.HeldLock;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.util.Assert;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * An application with a large map of numbered entries, which also acquires locks on
 * request and remembers which of them it was told that it lost.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({ RegisterApplication.Register.class, RegisterApplication.RegisterController.class })
class RegisterApplication {

	private static String valueOf(int key) {
		return "A value that is as long as a typical setting, for entry " + key;
	}

	/**
	 * Writes the entries with the keys in a range, and returns the revision.
	 */
	record Write(int from, int to) implements Command<Long> {
	}

	/**
	 * Overwrites one entry with random text, which fills the log but not the state.
	 */
	record Churn(int bytes) implements Command<Long> {
	}

	/**
	 * Counts the entries in a range that have the expected value.
	 */
	record Count(int from, int to) implements Query<Long> {
	}

	static class Register {

		private final ReplicatedMap<Integer, String> entries;

		Register(ReplicatedState state) {
			this.entries = state.map("entries", Integer.class, String.class);
		}

		@ReplicatedCommand("register.write")
		long write(Write command, CommandContext context) {
			for (int key = command.from(); key < command.to(); key++) {
				this.entries.put(key, valueOf(key));
			}
			return context.opNumber();
		}

		@ReplicatedCommand("register.churn")
		long churn(Churn command, CommandContext context) {
			byte[] random = new byte[command.bytes() / 2];
			ThreadLocalRandom.current().nextBytes(random);
			this.entries.put(-1, HexFormat.of().formatHex(random));
			return context.opNumber();
		}

		@ReplicatedQuery("register.count")
		long count(Count query) {
			return this.entries.range(query.from(), query.to())
				.entries()
				.filter((entry) -> entry.getValue().equals(valueOf(entry.getKey())))
				.count();
		}

	}

	@RestController
	static class RegisterController {

		private final VrOperations vr;

		private final ReplicatedLocks locks;

		private final Set<String> lost = ConcurrentHashMap.newKeySet();

		RegisterController(VrOperations vr, ReplicatedLocks locks) {
			this.vr = vr;
			this.locks = locks;
		}

		@PostMapping("/entries")
		long write(@RequestParam int from, @RequestParam int to) {
			return this.vr.execute(new Write(from, to));
		}

		/**
		 * Write each entry with a command of its own.
		 */
		@PostMapping("/commands")
		int writeEach(@RequestParam int from, @RequestParam int to) {
			CompletableFuture<?>[] results = IntStream.range(from, to)
				.mapToObj((key) -> this.vr.submit(new Write(key, key + 1)))
				.toArray(CompletableFuture[]::new);
			CompletableFuture.allOf(results).join();
			return results.length;
		}

		@PostMapping("/churn")
		long churn(@RequestParam int bytes) {
			return this.vr.execute(new Churn(bytes));
		}

		@GetMapping("/entries")
		long count(@RequestParam int from, @RequestParam int to) {
			return this.vr.query(new Count(from, to));
		}

		@PostMapping("/locks/{name}")
		long lock(@PathVariable String name, @RequestParam(required = false) @Nullable Duration lease)
				throws InterruptedException {
			HeldLock lock = (lease != null) ? this.locks.tryLock(name, Duration.ZERO, lease)
					: this.locks.tryLock(name, Duration.ZERO);
			Assert.state(lock != null, "The lock is not free");
			lock.onLoss(() -> this.lost.add(name));
			return lock.fencingToken();
		}

		@GetMapping("/locks/{name}/lost")
		boolean isLost(@PathVariable String name) {
			return this.lost.contains(name);
		}

		@ExceptionHandler
		ResponseEntity<String> failed(VrException ex) {
			return ResponseEntity.status(HttpStatus.SERVICE_UNAVAILABLE).body(ex.toString());
		}

	}

}
