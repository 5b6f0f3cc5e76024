package dev.viewstamped.benchmark.shop;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/**
 * Runs the jobs of the lineup {@code api} on threads of an instance, and checks each
 * result.
 */
public abstract class ApiJobs {

	private static final int KEYS = 16;

	private static final String SMALL = "v".repeat(128);

	private final Map<String, CompletableFuture<Void>> awaited = new ConcurrentHashMap<>();

	private final Map<String, Api> apis = new HashMap<>();

	private final Map<String, Job> jobs = new HashMap<>();

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final AtomicLong numbers = new AtomicLong();

	/** Return the API of a system for a caller. */
	protected abstract Api connect(String system);

	/** Report that a listener has received an ID. */
	public final void heard(String id) {
		CompletableFuture<Void> caller = this.awaited.remove(id);
		if (caller != null) {
			caller.complete(null);
		}
	}

	/**
	 * Run a job for a while.
	 * @return the rate per second, and the number of wrong results
	 */
	final String turn(String system, String job, int size, int callers, long millis)
			throws InterruptedException, ExecutionException {
		List<Job> own = IntStream.range(0, callers)
			.mapToObj((caller) -> this.jobs.computeIfAbsent("%s %s %s %s".formatted(system, job, size, caller),
					(_) -> create(job, size, this.apis.computeIfAbsent(system + caller, (_) -> connect(system)),
							"caller-" + caller)))
			.toList();
		LongAdder done = new LongAdder();
		LongAdder wrong = new LongAdder();
		long startNanos = System.nanoTime();
		for (Future<Object> caller : this.threads.invokeAll(own.stream().<Callable<Object>>map((each) -> () -> {
			for (; System.nanoTime() - startNanos < millis * 1_000_000; done.increment()) {
				wrong.add(each.run(this.numbers.incrementAndGet()) ? 0 : 1);
			}
			return null;
		}).toList())) {
			caller.get();
		}
		return done.sum() * 1e9 / (System.nanoTime() - startNanos) + " " + wrong;
	}

	private Job create(String job, int size, Api api, String caller) {
		String variant = job.substring(job.indexOf('-') + 1);
		return switch (job) {
			case "command-method", "command-record" -> write((n) -> api.put(variant, caller + n % KEYS, SMALL + n));
			case "text" -> {
				String text = "A line of \"text\", with some more words.\n".repeat(size / 40);
				yield write((n) -> api.put("method", caller + "-text", n + text));
			}
			case "keyed" -> write((n) -> api.putOnce(UUID.randomUUID().toString(), caller + n % KEYS, SMALL + n));
			case "get-query", "get-linearizable", "get-lease", "get-causal", "get-stale" ->
				(n) -> api.get(variant, idOf(n)).id() == idOf(n);
			case "range" -> (n) -> api.range(idOf(n), size).getLast().id() == idOf(n) + size - 1;
			case "page" -> (n) -> api.page(idOf(n), size).getLast().id() == idOf(n) + size - 1;
			case "index" -> (_) -> api.group(size).size() == size;
			case "count-range" -> (_) -> api.countRange(size) == size;
			case "count-index" -> (_) -> api.countGroup(size) == size;
			case "offset" -> (_) -> api.skip(size).getLast().id() == size + 19;
			case "timer" -> write((n) -> api.schedule("t" + n));
			case "listener" -> await((id) -> api.announce(caller, id));
			case "outbox" -> await(api::enqueue);
			case "events-unkeyed", "events-keyed" -> await((id) -> api.enqueueAll(variant, size, id));
			case "feed" -> write((n) -> api.putWithFeed(caller + n % KEYS, SMALL + n));
			case "lock" -> (n) -> api.locks().whileLocked("lock-" + n, () -> {
				api.confirm();
				return true;
			});
			case "rate-limit" -> confirmed(api, (n) -> api.rateLimit().acquire("caller-" + n));
			case "put-shared" -> confirmed(api, write((n) -> api.cache(variant).put(caller + n % KEYS, SMALL + n)));
			case "evict-shared", "evict-local" -> confirmed(api, write((n) -> api.cache(variant).evict("absent-" + n)));
			case "hit-shared", "hit-local" -> {
				api.cache(variant).put(caller, SMALL);
				yield (_) -> SMALL.equals(api.cache(variant).get(caller, String.class));
			}
			case "sample-json", "sample-yml" -> (_) -> api.readConfiguration(variant, size);
			default -> SessionJobs.create(job, size, api.sessions(), api::confirm);
		};
	}

	private static int idOf(long number) {
		return (int) (number * 7919 % (Api.ITEMS - 1000));
	}

	private static Job write(LongConsumer write) {
		return (n) -> {
			write.accept(n);
			return true;
		};
	}

	private static Job confirmed(Api api, Job job) {
		return (n) -> {
			boolean right = job.run(n);
			api.confirm();
			return right;
		};
	}

	private Job await(Consumer<String> send) {
		return (n) -> {
			CompletableFuture<Void> heard = new CompletableFuture<>();
			this.awaited.put("e" + n, heard);
			send.accept("e" + n);
			heard.get(30, TimeUnit.SECONDS);
			return true;
		};
	}

	/** One operation of a caller. */
	@FunctionalInterface
	interface Job {

		/**
		 * Run the operation.
		 * @param number a number that no other operation has
		 * @return whether the result is right
		 */
		boolean run(long number) throws Exception;

	}

}
