package dev.viewstamped.benchmark.shop;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

import dev.viewstamped.benchmark.Kv;
import dev.viewstamped.benchmark.Operation;
import dev.viewstamped.benchmark.Settings;

/** The load on a shop. Each lane is a {@link Customer} who repeats one job. */
public final class Jobs implements Kv {

	private static final Map<String, Job> JOBS = Map.of("read", Customer::read, "change", Customer::change, "login",
			Customer::logInAndOut, "new-lock", (customer) -> customer.lockNewKey("locks"), "reused-lock",
			(customer) -> customer.lockReusedKey("locks"), "shared-lock", (customer) -> customer.lockSharedKey("locks"),
			"rate-limit", Customer::acquirePermit, "shared-cache", Customer::readCachedProduct);

	/** The start of the name of a job that ends with its requests per second. */
	private static final String PACED = "browse-";

	private final Customer[] customers;

	private final Job job;

	private final int avoidedInstance;

	/**
	 * Create the load.
	 * @param lanes the number of customers
	 * @param job the name of the job, optionally with {@code @} and an instance to leave
	 * out
	 */
	public Jobs(int lanes, String job) {
		this.customers = new Customer[lanes];
		String[] words = job.split("@");
		this.avoidedInstance = (words.length > 1) ? Integer.parseInt(words[1]) : -1;
		this.job = switch (words[0]) {
			case "mixed" -> mixed();
			case "shared-lock-pub-sub" -> (customer) -> customer.lockSharedKey("pubSubLocks");
			case "reused-lock-pub-sub" -> (customer) -> customer.lockReusedKey("pubSubLocks");
			case "browse" -> browse();
			default -> words[0].startsWith(PACED)
					? paced(browse(), Integer.parseInt(words[0].substring(PACED.length()))) : JOBS.get(words[0]);
		};
	}

	/** Mix the jobs, so that the JIT compilers see all of them at once. */
	private static Job mixed() {
		List<Job> jobs = List.copyOf(JOBS.values());
		return (customer) -> jobs.get(ThreadLocalRandom.current().nextInt(jobs.size())).run(customer);
	}

	/**
	 * Of ten requests, eight read the session, one changes it, and one is rate-limited.
	 */
	private static Job browse() {
		AtomicInteger requests = new AtomicInteger();
		return (customer) -> switch (requests.incrementAndGet() % 10) {
			case 0 -> customer.change();
			case 5 -> customer.acquirePermit();
			default -> customer.read();
		};
	}

	/**
	 * Run a job at random times, which are the same for every system.
	 */
	private static Job paced(Job job, int perSecond) {
		Random random = new Random(1);
		AtomicLong dueNanos = new AtomicLong(System.nanoTime());
		return (customer) -> {
			boolean right = job.run(customer);
			LockSupport
				.parkNanos(dueNanos.addAndGet((long) (1e9 * random.nextExponential() / perSecond)) - System.nanoTime());
			return right;
		};
	}

	@Override
	public void connect() throws IOException {
		try (Customer probe = new Customer(0, this.avoidedInstance)) {
			for (int i = 0; i < Settings.REPLICAS; i++) {
				probe.acquirePermit();
			}
		}
	}

	@Override
	public CompletableFuture<Long> put(Operation operation) {
		int lane = operation.lane();
		if (this.customers[lane] == null) {
			this.customers[lane] = new Customer(lane, this.avoidedInstance);
		}
		try {
			return CompletableFuture.completedFuture(this.job.run(this.customers[lane]) ? RIGHT : WRONG);
		}
		catch (IOException ex) {
			// The state of this customer is unknown now
			Customer failed = this.customers[lane];
			this.customers[lane] = null;
			try (failed) {
				return CompletableFuture.failedFuture(ex);
			}
			catch (IOException closing) {
				return CompletableFuture.failedFuture(closing);
			}
		}
	}

	@Override
	public void close() throws IOException {
		for (Customer customer : this.customers) {
			if (customer != null) {
				customer.close();
			}
		}
	}

	@FunctionalInterface
	private interface Job {

		boolean run(Customer customer) throws IOException;

	}

}
