package dev.viewstamped.faults;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.CursorPage;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/**
 * Keeps orders, and has the handlers that ordinary code gets wrong: queries without a
 * limit, and a command that allocates too much.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({ CrowdedApplication.Orders.class, CrowdedApplication.Pages.class })
class CrowdedApplication {

	record Line(String item, int count, long cents) {
	}

	record Order(String customer, Instant time, List<Line> lines) {
	}

	record Pay(int id) implements Command<Void> {
	}

	record Allocate() implements Command<Integer> {
	}

	static class Orders {

		private final ReplicatedMap<Integer, Order> orders;

		private final ReplicatedMap<Integer, Integer> payments;

		private final CommandContext context;

		Orders(ReplicatedState state, CommandContext context) {
			this.context = context;
			this.orders = state.map("orders", Integer.class, Order.class);
			this.payments = state.map("payments", Integer.class, Integer.class);
		}

		@ReplicatedCommand("orders.add")
		void add() {
			for (int i = 0, first = (int) this.orders.size(); i < 500; i++) {
				this.orders.put(first + i, new Order("customer-" + i, Instant.EPOCH,
						IntStream.range(0, 12).mapToObj((line) -> new Line("item-" + line, line, 1)).toList()));
			}
		}

		@ReplicatedQuery("orders.all")
		List<Order> all() {
			return this.orders.values().toList();
		}

		/** Return about 2 MB. */
		List<Order> some() {
			return this.orders.values().limit(3000).toList();
		}

		@ReplicatedQuery("orders.page")
		CursorPage<Order> page() {
			return this.orders.range(null, null).page(null, Integer.MAX_VALUE);
		}

		@ReplicatedQuery("orders.lines")
		int countLines() {
			return this.orders.values()
				.flatMap((order) -> order.lines().stream())
				.map((line) -> line.toString().repeat(3))
				.toList()
				.size();
		}

		@ReplicatedQuery("orders.total")
		long total() {
			return this.orders.values().mapToLong((order) -> order.lines().size()).sum();
		}

		@ReplicatedCommand
		void pay(Pay command) {
			this.payments.compute(command.id(), (_, count) -> (count != null) ? count + 1 : 1);
		}

		@ReplicatedQuery("payments.all")
		Map<Integer, Integer> payments() {
			return this.payments.entries().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
		}

		@ReplicatedCommand
		int allocate(Allocate command) {
			return new ArrayList<>(2_000_000_000).size();
		}

		@ReplicatedCommand("allocate.later")
		void allocateLater() {
			this.context.schedule(this.context.time(), new Allocate());
		}

	}

	@RestController
	static class Pages {

		private final List<byte[]> leaked = new LinkedList<>();

		private final Orders orders;

		private final VrOperations vr;

		Pages(Orders orders, VrOperations vr) {
			this.orders = orders;
			this.vr = vr;
		}

		@GetMapping("/do/{action}")
		Object run(@PathVariable String action) {
			switch (action) {
				case "add" -> this.orders.add();
				case "all" -> this.orders.all();
				case "page" -> this.orders.page();
				case "lines" -> this.orders.countLines();
				case "read" -> this.vr.read(this.orders::all);
				case "some" -> this.vr.read(this.orders::some);
				case "sum" -> this.vr.read(this.orders::total);
				case "ballast" -> fillHeap();
				case "allocate" -> this.vr.execute(new Allocate());
				case "allocate-later" -> this.orders.allocateLater();
				default -> {
					while (true) {
						this.leaked.add(new byte[64]);
					}
				}
			}
			return "";
		}

		/** Make 81 % of the heap live. */
		private void fillHeap() {
			System.gc();
			Runtime jvm = Runtime.getRuntime();
			long bytes = jvm.maxMemory() / 100 * 81 - (jvm.totalMemory() - jvm.freeMemory());
			for (; bytes > 0; bytes -= 1040) {
				this.leaked.add(new byte[1000]);
			}
		}

		@GetMapping("/total")
		long total() {
			return this.orders.total();
		}

		@GetMapping("/payments")
		Map<Integer, Integer> payments() {
			return this.orders.payments();
		}

		@GetMapping("/pay/{id}")
		void pay(@PathVariable int id) {
			this.vr.execute(new Pay(id));
		}

		@GetMapping("/pay-later/{id}")
		CompletableFuture<Boolean> payLater(@PathVariable int id) {
			return this.vr.submit(new Pay(id)).thenApply((_) -> true);
		}

		@ExceptionHandler
		ResponseEntity<String> failed(VrException ex) {
			return ResponseEntity.status((ex instanceof CommandOutcomeUnknownException) ? 504 : 503)
				.body(ex.getMessage());
		}

	}

}
