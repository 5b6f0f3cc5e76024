package dev.viewstamped.faults;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.MapChange;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * An application with commands for a whole map, and with more calls than its heap holds.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({ BulkApplication.Entries.class, BulkApplication.Pages.class })
class BulkApplication {

	enum Action {

		OVERWRITE, SHRINK, PUBLISH, SCHEDULE, CLEAR

	}

	record ForAll(Action action) implements Command<Void> {
	}

	record ClearLater() implements Command<Void> {
	}

	record Measure(String text) implements Command<Integer> {
	}

	record Seen(int key, String value) {
	}

	static class Entries {

		private static final int BATCH_BYTES = 500_000;

		private static final int MAX_BATCH_SIZE = 5000;

		private final ReplicatedMap<Integer, String> values;

		private final transient AtomicLong notifications = new AtomicLong();

		Entries(ReplicatedState state) {
			this.values = state.map("values", Integer.class, String.class);
		}

		@ReplicatedCommand("entries.add")
		void add(int length) {
			int size = (int) this.values.size();
			for (int key = size; key < size + Math.min(MAX_BATCH_SIZE, BATCH_BYTES / length); key++) {
				this.values.put(key, "a".repeat(length));
			}
		}

		@ReplicatedCommand("entries.trim")
		long trim() {
			this.values.keys().limit(4 * MAX_BATCH_SIZE).toList().forEach(this.values::remove);
			return this.values.size();
		}

		@ReplicatedCommand("entries.all")
		void forAll(ForAll command, CommandContext context) {
			switch (command.action()) {
				case OVERWRITE -> this.values.entries()
					.forEach((it) -> this.values.put(it.getKey(), it.getValue().replace('a', 'b')));
				case SHRINK -> this.values.keys().forEach((key) -> this.values.put(key, ""));
				case PUBLISH ->
					this.values.entries().forEach((it) -> context.publish(new Seen(it.getKey(), it.getValue())));
				case SCHEDULE ->
					this.values.values().forEach((value) -> context.schedule(context.time(), new Measure(value)));
				case CLEAR -> this.values.clear();
			}
		}

		@ReplicatedCommand("entries.later")
		void clearLater(ClearLater command, CommandContext context) {
			context.schedule(Instant.EPOCH, new ForAll(Action.CLEAR));
		}

		@ReplicatedCommand("entries.measure")
		int measure(Measure command) {
			return command.text().length();
		}

		@ReplicatedEventListener(map = "values", delivery = Delivery.EVERY_INSTANCE)
		void changed(MapChange<Integer, String> change) {
			this.notifications.incrementAndGet();
		}

		@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
		void seen(Seen event) {
			this.notifications.incrementAndGet();
		}

	}

	@RestController
	static class Pages {

		private final Entries entries;

		private final VrOperations vr;

		Pages(Entries entries, VrOperations vr) {
			this.entries = entries;
			this.vr = vr;
		}

		@GetMapping("/add")
		void add(@RequestParam int length) {
			this.entries.add(length);
		}

		@GetMapping("/trim")
		long trim() {
			return this.entries.trim();
		}

		@GetMapping("/all")
		void forAll(@RequestParam Action action) {
			this.vr.execute(new ForAll(action));
		}

		@GetMapping("/later")
		void clearLater() {
			this.vr.execute(new ClearLater());
		}

		/** Submit commands without waiting in between, and count their outcomes. */
		@GetMapping("/flood")
		Map<String, Long> flood(@RequestParam int count, @RequestParam int length) {
			Measure command = new Measure("a".repeat(length));
			List<CompletableFuture<String>> outcomes = Stream.generate(() -> this.vr.submit(command))
				.limit(count)
				.map((call) -> call.handle((result, ex) -> (ex != null) ? ex.getClass().getSimpleName() : "success"))
				.toList();
			return outcomes.stream().collect(Collectors.groupingBy(CompletableFuture::join, Collectors.counting()));
		}

		@ExceptionHandler
		ResponseEntity<String> failed(VrException ex) {
			boolean full = ex instanceof CommandRejectedException rejected
					&& rejected.getReason() == CommandRejectedException.Reason.STATE_FULL;
			HttpStatus other = (ex instanceof CommandFailedException) ? HttpStatus.UNPROCESSABLE_CONTENT
					: HttpStatus.SERVICE_UNAVAILABLE;
			return ResponseEntity.status(full ? HttpStatus.INSUFFICIENT_STORAGE : other).body(ex.toString());
		}

	}

}
