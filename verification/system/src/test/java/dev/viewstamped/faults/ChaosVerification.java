package dev.viewstamped.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.faults.ChaosApplication.Firing;
import dev.viewstamped.faults.LedgerHistory.Write;
import dev.viewstamped.faults.Nemesis.Fault;
import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.LocalGroup;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.fail;

/**
 * Runs three processes under random faults, and checks every write, read, lock and timer.
 * {@code verification/chaos} starts it. See "Fault injection" in
 * {@code docs/internals/simulator.md}.
 */
class ChaosVerification {

	/** The ledger of a longer run would reach the quota. */
	private static final int MAX_MINUTES = 120;

	private static final Duration CLIENT_PAUSE = Duration.ofMillis(30);

	private static final Duration CALM = Duration.ofSeconds(5);

	private static final int SHOWN_VIOLATIONS = 5;

	private final int minutes = Integer.parseInt(System.getProperty("chaos.minutes", "5"));

	private final String storage = System.getProperty("chaos.storage", "memory");

	private final long seed = Long.parseLong(System.getProperty("chaos.seed", "" + System.currentTimeMillis()));

	private final LedgerClients clients = new LedgerClients();

	private final List<Fault> faults = new ArrayList<>();

	private final List<String> violations = new ArrayList<>();

	@Test
	void nothingIsLostReorderedOrAppliedTwice() throws Exception {
		assertThat(this.minutes).as("chaos.minutes").isBetween(1, MAX_MINUTES);
		assertThat(this.storage).as("chaos.storage").isIn("memory", "durable");
		System.out.printf("%d minutes in %s mode, -Dchaos.seed=%d%n", this.minutes, this.storage, this.seed);
		try (GuardedResource resource = new GuardedResource();
				LocalGroup group = new LocalGroup(StarterPrograms.of(ChaosApplication.class, "512m"),
						"chaos/" + this.storage, LocalGroup.MEMBERS, "--resource=" + resource.port(),
						"--vr.storage.mode=" + this.storage, "--vr.locks.lease=3s",
						"--management.endpoints.web.exposure.include=health,vr");
				GroupDriver driver = new GroupDriver(group)) {
			driver.awaitAllNormal();
			long startNanos = System.nanoTime();
			for (int id = 0; id < LocalGroup.MEMBERS; id++) {
				int replica = id;
				driver.repeat(CLIENT_PAUSE, () -> this.clients.write(replica, 0));
				driver.repeat(CLIENT_PAUSE, () -> this.clients.write(replica, 0));
				driver.repeat(CLIENT_PAUSE, () -> this.clients.read(replica));
			}
			attempt("Did not serve again", () -> injectFaults(group, driver, resource, startNanos));
			attempt("A client failed", driver::finishLoad);
			LedgerHistory history = this.clients.history();

			attempt("The final state cannot be read", () -> checkLedger(history));
			checkLocks(resource);
			draw(group.folder().resolve("latency.png"), startNanos, history);
			System.out.printf("Logs:   %s%n", group.folder());
			report(group.folder().resolve("violations.txt"));
		}
	}

	/**
	 * Record a failure and continue, because the later checks show what damage it did.
	 */
	private void attempt(String kind, ThrowingCallable step) {
		Throwable failure = catchThrowable(step);
		if (failure != null) {
			this.violations.add(kind + ": " + failure);
		}
	}

	private void injectFaults(LocalGroup group, GroupDriver driver, GuardedResource resource, long startNanos)
			throws Exception {
		Nemesis nemesis = new Nemesis(group, driver, this.clients, this.storage.equals("durable"), this.seed);
		awaitService(driver, resource);
		Thread.sleep(CALM.toMillis());
		while (System.nanoTime() - startNanos < TimeUnit.MINUTES.toNanos(this.minutes)) {
			Fault fault = nemesis.injectNext();
			this.faults.add(fault);
			System.out.printf(Locale.ROOT, "%6.1f s  %-42s for %4.1f s%n", (fault.startNanos() - startNanos) / 1e9,
					fault.description(), (fault.endNanos() - fault.startNanos()) / 1e9);
			awaitService(driver, resource);
			Thread.sleep(CALM.toMillis());
		}
	}

	private void awaitService(GroupDriver driver, GuardedResource resource) throws Exception {
		long nowNanos = System.nanoTime();
		driver.awaitAllNormal();
		driver.await("each replica acknowledges a write", () -> IntStream.range(0, LocalGroup.MEMBERS)
			.allMatch((id) -> this.clients.isServedSince(id, nowNanos)));
		driver.await("each contender acquires a lock",
				() -> resource.latest()
					.values()
					.stream()
					.filter((nanos) -> nanos > nowNanos)
					.count() == LocalGroup.MEMBERS * ChaosApplication.CONTENDERS);
	}

	private void checkLedger(LedgerHistory history) throws InterruptedException {
		// The last timers become due, and writes with an unknown outcome take effect or
		// expire
		Thread.sleep(2L * ChaosApplication.MAX_TIMER_MILLIS);
		int primary = IntStream.range(0, LocalGroup.MEMBERS).filter(GroupDriver::isPrimary).findFirst().orElseThrow();
		List<Long> ledger = LedgerClients.readAll(primary, "/writes", Long[].class);
		List<Firing> firings = LedgerClients.readAll(primary, "/firings", Firing[].class);
		this.violations.addAll(history.violations(ledger));
		this.violations.addAll(LedgerHistory.timerViolations(ledger, firings));
		System.out.printf("Writes: %s, of which %d are in the ledger%nReads:  %d%nTimers: %d%n",
				history.writes()
					.stream()
					.collect(Collectors.groupingBy(Write::outcome, TreeMap::new, Collectors.counting())),
				ledger.size(), history.reads().size(), firings.size());
		for (int id = 0; id < LocalGroup.MEMBERS; id++) {
			if (!GroupDriver.describe(id, "").path("status").asString("").equals("normal")) {
				this.violations.add("Not normal in the end: replica " + id);
			}
			else if (!ledger.equals(LedgerClients.readAll(id, "/writes", Long[].class))
					|| !firings.equals(LedgerClients.readAll(id, "/firings", Firing[].class))) {
				this.violations.add("Diverged: replica %d differs from replica %d".formatted(id, primary));
			}
		}
	}

	private void checkLocks(GuardedResource resource) {
		List<Hold> holds = resource.holds();
		Stream.concat(resource.violations().stream(), new HoldHistory(holds, List.of()).violations().stream())
			.forEach((violation) -> this.violations.add("Lock: " + violation));
		System.out.printf("Locks:  %d holds, and %d requests with a stale fencing token%n", holds.size(),
				resource.refused());
	}

	/**
	 * A machine without fonts cannot draw the chart, which must not cost the verdict.
	 */
	private void draw(Path file, long startNanos, LedgerHistory history) {
		String title = "Three replicas in %s mode under %d faults".formatted(this.storage, this.faults.size());
		Throwable failure = catchThrowable(
				() -> new LatencyChart(title, startNanos, history.writes(), this.faults).write(file));
		System.out.printf("Chart:  %s%n",
				(failure != null) ? "cannot be drawn. Are fontconfig and a font installed? " + failure : file);
	}

	private void report(Path file) throws IOException {
		Files.write(file, this.violations);
		List<String> summary = new ArrayList<>();
		this.violations.stream()
			.collect(Collectors.groupingBy((violation) -> violation.substring(0, violation.indexOf(':')), TreeMap::new,
					Collectors.toList()))
			.forEach((kind, all) -> {
				summary.add("%d times '%s'".formatted(all.size(), kind));
				all.stream().limit(SHOWN_VIOLATIONS).map("  "::concat).forEach(summary::add);
			});
		if (!summary.isEmpty()) {
			fail("%s lists all violations:%n%s", file, String.join(System.lineSeparator(), summary));
		}
		System.out.printf("No violation under %d faults%n", this.faults.size());
	}

}
