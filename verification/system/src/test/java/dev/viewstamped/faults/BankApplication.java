package dev.viewstamped.faults;

import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import dev.viewstamped.Command;
import dev.viewstamped.PartitionKey;
import dev.viewstamped.PartitionedMap;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * An application with partitioned maps: accounts whose bookings form a history, and
 * numbered entries that make the state large. It uses only the API.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({ BankApplication.Bank.class, BankApplication.BankController.class, JournalApplication.Journal.class,
		JournalApplication.JournalController.class })
class BankApplication {

	public static void main(String[] args) {
		SpringApplication.run(BankApplication.class, args);
	}

	/**
	 * Moves money, and appends the token to the bookings of both accounts. An account
	 * starts with nothing, and may be overdrawn.
	 */
	record Transfer(@PartitionKey String from, @PartitionKey String to, long cents,
			String token) implements Command<Void> {
	}

	/**
	 * Returns the sum of the balances, which is 0 for all accounts together.
	 */
	record Total(@PartitionKey List<String> accounts) implements Query<Long> {
	}

	/**
	 * Returns the tokens of each account, in the order of their booking.
	 */
	record Statements(@PartitionKey List<String> accounts) implements Query<Map<String, List<String>>> {
	}

	/**
	 * Returns the number of the group that owns an account.
	 */
	record Locate(@PartitionKey String account) implements Query<Integer> {
	}

	record Write(@PartitionKey List<Long> keys, int length) implements Command<Void> {
	}

	/**
	 * Stores markers. With one in each slot, their number shows how many slots a group
	 * owns.
	 */
	record Mark(@PartitionKey List<Long> keys) implements Command<Void> {
	}

	record Count() implements Query<Share> {
	}

	/**
	 * What one part of {@code queryAll} has found.
	 */
	record Share(int group, long markers, long entries) {
	}

	record Account(long cents, int bookings) {
	}

	record BookingKey(String account, int number) {
	}

	/**
	 * The result of callers that ran inside a process.
	 */
	record Load(long calls, long failures, String firstFailure, long maxMillis, double seconds) {

	}

	static class Bank {

		private static final Account EMPTY = new Account(0, 0);

		private final PartitionedMap<String, Account> accounts;

		private final PartitionedMap<BookingKey, String> bookings;

		private final PartitionedMap<Long, String> entries;

		private final PartitionedMap<Long, Boolean> markers;

		private final int group;

		Bank(ReplicatedState state, @Value("${vr.groups.number:0}") int group) {
			this.accounts = state.partitionedMap("accounts", String.class, Account.class);
			this.bookings = state.partitionedMap("bookings", BookingKey.class, String.class);
			this.entries = state.partitionedMap("entries", Long.class, String.class);
			this.markers = state.partitionedMap("markers", Long.class, Boolean.class);

			this.group = group;
		}

		@ReplicatedCommand("bank.transfer")
		void transfer(Transfer command) {
			book(command.from(), -command.cents(), command.token());
			book(command.to(), command.cents(), command.token());
		}

		private void book(String account, long cents, String token) {
			Account before = this.accounts.getOrDefault(account, EMPTY);
			this.accounts.put(account, new Account(before.cents() + cents, before.bookings() + 1));
			this.bookings.put(new BookingKey(account, before.bookings()), token);
		}

		@ReplicatedQuery("bank.total")
		long total(Total query) {
			return query.accounts()
				.stream()
				.mapToLong((account) -> this.accounts.getOrDefault(account, EMPTY).cents())
				.sum();
		}

		@ReplicatedQuery("bank.statements")
		Map<String, List<String>> statements(Statements query) {
			return query.accounts()
				.stream()
				.collect(Collectors.toMap((account) -> account,
						(account) -> this.bookings.startingWith(account).values().toList()));
		}

		@ReplicatedQuery("bank.locate")
		int locate(Locate query) {
			return this.group;
		}

		@ReplicatedCommand("bank.write")
		void write(Write command) {
			command.keys().forEach((key) -> this.entries.put(key, newValue(command.length())));
		}

		private static String newValue(int length) {
			return Character.toString('a' + ThreadLocalRandom.current().nextInt(26)).repeat(length);
		}

		@ReplicatedCommand("bank.mark")
		void mark(Mark command) {
			command.keys().forEach((key) -> this.markers.put(key, true));
		}

		@ReplicatedQuery("bank.count")
		Share count(Count query) {
			return new Share(this.group, this.markers.size(), this.entries.size());
		}

	}

	@RestController
	static class BankController {

		private final VrOperations vr;

		BankController(VrOperations vr) {
			this.vr = vr;
		}

		@PostMapping("/transfers")
		void transfer(@RequestParam String from, @RequestParam String to, @RequestParam long cents,
				@RequestParam String token) {
			this.vr.execute(new Transfer(from, to, cents, token));
		}

		@GetMapping("/total")
		long total(@RequestParam List<String> accounts) {
			return this.vr.query(new Total(accounts));
		}

		@GetMapping("/statements")
		Map<String, List<String>> statements(@RequestParam List<String> accounts) {
			return this.vr.query(new Statements(accounts));
		}

		@GetMapping("/accounts/{account}/group")
		int locate(@PathVariable String account) {
			return this.vr.query(new Locate(account));
		}

		@PostMapping("/entries")
		void write(@RequestParam long from, @RequestParam long to, @RequestParam int length) {
			this.vr.execute(new Write(LongStream.range(from, to).boxed().toList(), length));
		}

		@PostMapping("/markers")
		void mark(@RequestParam List<Long> keys) {
			this.vr.execute(new Mark(keys));
		}

		@GetMapping("/shares")
		List<Share> count() {
			return this.vr.queryAll(new Count());
		}

		/**
		 * Send transfers between two accounts from threads of this process.
		 */
		@PostMapping("/load")
		Load load(@RequestParam int callers, @RequestParam long millis, @RequestParam List<String> accounts)
				throws InterruptedException {
			LongSummaryStatistics durations = new LongSummaryStatistics();
			Queue<VrException> failures = new ConcurrentLinkedQueue<>();
			long start = System.nanoTime();
			Callable<LongSummaryStatistics> caller = () -> {
				LongSummaryStatistics own = new LongSummaryStatistics();
				for (long begin = System.nanoTime(); begin - start < TimeUnit.MILLISECONDS
					.toNanos(millis); begin = System.nanoTime()) {
					try {
						this.vr.execute(transferBetween(accounts));
						own.accept(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin));
					}
					catch (VrException ex) {
						failures.add(ex);
					}
				}
				return own;
			};
			ExecutorService threads = Executors.newFixedThreadPool(callers);
			try {
				for (Future<LongSummaryStatistics> result : threads.invokeAll(Collections.nCopies(callers, caller))) {
					durations.combine(result.get());
				}
			}
			catch (ExecutionException ex) {
				throw new IllegalStateException(ex);
			}
			finally {
				threads.shutdown();
			}
			return new Load(durations.getCount(), failures.size(), String.valueOf(failures.peek()), durations.getMax(),
					(System.nanoTime() - start) / 1e9);
		}

		private static Transfer transferBetween(List<String> accounts) {
			int direction = ThreadLocalRandom.current().nextInt(2);
			return new Transfer(accounts.get(direction), accounts.get(1 - direction), 1, "");
		}

	}

}
