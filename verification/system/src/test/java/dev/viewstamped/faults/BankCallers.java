package dev.viewstamped.faults;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import dev.viewstamped.faults.harness.Browser.Response;
import dev.viewstamped.faults.harness.Browser;
import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.history.ListCall;
import dev.viewstamped.simulator.history.ListCall.Append;
import dev.viewstamped.simulator.history.ListCall.Outcome;
import dev.viewstamped.simulator.history.ListCall.Read;
import dev.viewstamped.simulator.history.ListCall.Step;
import dev.viewstamped.simulator.history.SerializabilityChecker;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Transfers money and reads accounts at the processes of a {@link BankApplication}, and
 * checks the history. No call is repeated, so the history also shows whether an error
 * response told the truth.
 */
final class BankCallers {

	static final List<String> ACCOUNTS = IntStream.range(0, 100).mapToObj((number) -> "a" + number).toList();

	static final String TOTAL = "/total?accounts=" + String.join(",", ACCOUNTS);

	private static final int WRITERS = Integer.getInteger("groups.writers", 6);

	private static final int ACCOUNTS_PER_READ = 3;

	private static final Duration PAUSE = Duration.ofMillis(50);

	private static final Duration PAUSE_BETWEEN_TOTALS = Duration.ofMillis(300);

	private final Supplier<List<Integer>> processes;

	private final Queue<ListCall> history = new ConcurrentLinkedQueue<>();

	private final Map<Integer, Long> statuses = new ConcurrentSkipListMap<>();

	private final AtomicLong tokens = new AtomicLong();

	private final AtomicLong totals = new AtomicLong();

	private final AtomicLong maxNanos = new AtomicLong();

	private final List<Future<?>> loops = new ArrayList<>();

	private volatile boolean running = true;

	/**
	 * Start the callers.
	 * @param processes returns the IDs of the processes that they may call
	 */
	BankCallers(ExecutorService threads, Supplier<List<Integer>> processes) {
		this.processes = processes;
		for (int i = 0; i < WRITERS; i++) {
			repeat(threads, PAUSE, this::transfer);
		}
		repeat(threads, PAUSE, () -> read(pick(ACCOUNTS_PER_READ)));
		repeat(threads, PAUSE, () -> read(pick(1)));
		repeat(threads, PAUSE_BETWEEN_TOTALS, this::checkTotal);
	}

	private void repeat(ExecutorService threads, Duration pause, Runnable call) {
		this.loops.add(threads.submit(() -> {
			while (this.running) {
				call.run();
				Thread.sleep(pause.toMillis());
			}
			return null;
		}));
	}

	private static List<String> pick(int count) {
		return ThreadLocalRandom.current()
			.ints(0, ACCOUNTS.size())
			.distinct()
			.limit(count)
			.mapToObj(ACCOUNTS::get)
			.toList();
	}

	private void transfer() {
		List<String> accounts = pick(2);
		long number = this.tokens.incrementAndGet();
		String token = ("t" + number).intern();
		long begin = System.nanoTime();
		Response response = send("POST", "/transfers?from=%s&to=%s&cents=%d&token=%s".formatted(accounts.get(0),
				accounts.get(1), 1 + number % 997, token));
		Outcome outcome = switch (response.status()) {
			case 200 -> Outcome.SUCCEEDED;
			case 504, Response.NONE -> Outcome.UNKNOWN;
			default -> Outcome.FAILED;
		};
		this.history.add(new ListCall(token, begin, System.nanoTime(), outcome,
				accounts.stream().<Step>map((account) -> new Append(account, token)).toList()));
	}

	private boolean read(List<String> accounts) {
		long begin = System.nanoTime();
		Response response = send("GET", "/statements?accounts=" + String.join(",", accounts));
		long end = System.nanoTime();
		if (response.status() != 200) {
			return false;
		}
		Map<String, List<String>> statements = JsonMapper.shared().readValue(response.body(), new TypeReference<>() {
		});
		assertThat(statements).containsOnlyKeys(accounts);
		List<Step> steps = new ArrayList<>();
		statements
			.forEach((account, booked) -> steps.add(new Read(account, booked.stream().map(String::intern).toList())));
		this.history.add(new ListCall("read of " + accounts, begin, end, Outcome.SUCCEEDED, steps));
		return true;
	}

	private void checkTotal() {
		Response response = send("GET", TOTAL);
		if (response.status() == 200) {
			assertThat(response.body()).as("total of all accounts").isEqualTo("0");
			this.totals.incrementAndGet();
		}
	}

	private Response send(String method, String path) {
		List<Integer> ids = this.processes.get();
		long begin = System.nanoTime();
		Response response = new Browser().send(ids.get(ThreadLocalRandom.current().nextInt(ids.size())), method, path,
				method.equals("POST") ? "" : null);
		this.maxNanos.accumulateAndGet(System.nanoTime() - begin, Math::max);
		this.statuses.merge(response.status(), 1L, Long::sum);
		// A handler that is paused with its process exceeds its time limit
		if (!response.body().contains("\"timeout\"")) {
			assertThat(response.status()).as("status of %s (%s)", path, response.body())
				.isIn(200, 429, 503, 504, Response.NONE);
		}
		return response;
	}

	/**
	 * Fail if a caller has failed.
	 */
	void check() throws Exception {
		for (Future<?> loop : this.loops) {
			if (loop.isDone()) {
				loop.get();
			}
		}
	}

	long successes() {
		return this.statuses.getOrDefault(200, 0L);
	}

	/**
	 * Stop the callers, read each account once more, and check the history.
	 */
	void finish() throws Exception {
		this.running = false;
		for (Future<?> loop : this.loops) {
			loop.get();
		}
		for (String account : ACCOUNTS) {
			assertThat(read(List.of(account))).as("last read of %s succeeds", account).isTrue();
		}
		checkTotal();
		System.out.printf(
				"%d transfers, %d reads, %d totals. Responses by status (0 means none): %s. Longest call: %d ms%n",
				this.tokens.get(), this.history.size() - this.tokens.get(), this.totals.get(), this.statuses,
				TimeUnit.NANOSECONDS.toMillis(this.maxNanos.get()));
		assertThat(this.totals).as("totals").hasValueGreaterThan(1);
		assertEachTransferIsBookedOnce();
		SerializabilityChecker.check(this.history);
	}

	private void assertEachTransferIsBookedOnce() {
		List<ListCall> calls = List.copyOf(this.history);
		Map<String, List<String>> accountsByToken = new HashMap<>();
		for (ListCall last : calls.subList(calls.size() - ACCOUNTS.size(), calls.size())) {
			Read read = (Read) last.steps().get(0);
			read.tokens()
				.forEach(
						(token) -> accountsByToken.computeIfAbsent(token, (key) -> new ArrayList<>()).add(read.list()));
		}
		for (ListCall call : calls) {
			if (call.steps().get(0) instanceof Append
					&& (call.outcome() == Outcome.SUCCEEDED || accountsByToken.containsKey(call.name()))) {
				assertThat(accountsByToken.get(call.name())).as("bookings of %s", call)
					.containsExactlyInAnyOrderElementsOf(call.steps().stream().map(Step::list).toList());
			}
		}
	}

	void assertNoCallFailed() {
		assertThat(this.statuses).containsOnlyKeys(200);
	}

	/**
	 * Check the checker: let one read of several accounts miss a transfer that was
	 * acknowledged before it began.
	 */
	void assertAlteredHistoryIsRejected() {
		List<ListCall> calls = new ArrayList<>(this.history);
		Map<String, Long> acknowledged = new HashMap<>();
		for (int i = 0; i < calls.size(); i++) {
			ListCall call = calls.get(i);
			if (call.steps().get(0) instanceof Append && call.outcome() == Outcome.SUCCEEDED) {
				acknowledged.put(call.name(), call.endNanos());
			}
			if (i > calls.size() / 2 && call.steps().size() > 1 && call.steps().get(0) instanceof Read read
					&& !read.tokens().isEmpty()
					&& acknowledged.getOrDefault(read.tokens().get(read.tokens().size() - 1), Long.MAX_VALUE) < call
						.beginNanos()) {
				List<Step> steps = new ArrayList<>(call.steps());
				steps.set(0, new Read(read.list(), read.tokens().subList(0, read.tokens().size() - 1)));
				calls.set(i, new ListCall("altered read", call.beginNanos(), call.endNanos(), call.outcome(), steps));
				assertThatExceptionOfType(InvariantViolation.class)
					.isThrownBy(() -> SerializabilityChecker.check(calls))
					.withMessageContaining("altered read");
				return;
			}
		}
		throw new AssertionError("The history has no read that could be altered");
	}

}
