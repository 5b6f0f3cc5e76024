package dev.viewstamped.benchmark.run;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Times each feature through the Java API of three durable instances, beside the same job
 * on Redis. The callers are threads of one instance.
 */
final class ApiLineup {

	static final String NAME = "api";

	private static final String ALWAYS = "redis-always";

	private static final String REPLICATED = "redis-replicated";

	private static final String AT_BACKUP = "at-backup";

	/** The instance that has started the sample. */
	private static final String SAMPLE = "sample";

	private static final int MANY = 32;

	private static final int TURN_SECONDS = 300;

	private final List<Job> jobs = new ArrayList<>();

	private final Map<String, Child> processes = new HashMap<>();

	private ApiLineup(String selected) {
		writes(0, List.of(1, MANY), "command-method", "keyed", "session-write", "lock", "rate-limit", "put-shared");
		writes(0, List.of(MANY), "command-record", AT_BACKUP, "evict-shared", "evict-local", "timer", "outbox", "feed");
		reads(2000, "events-unkeyed", "events-keyed");
		writes(2, List.of(MANY), "login");
		for (int factor : List.of(1, 10)) {
			writes(10_000 * factor, List.of(1), "text");
			writes(20 * factor, List.of(1), "session-create");
			writes(300 * factor, List.of(1), "session-change");
			reads(30 * factor, "range", "page", "index");
			reads(10_000 * factor, "count-range", "count-index", "offset");
			reads(1000 * factor, "sample-json", "sample-yml");
		}
		reads(0, "get-query", "get-linearizable", "get-lease", "get-causal", "get-stale", "session-read", "hit-shared",
				"hit-local", "listener");
		this.jobs.removeIf((job) -> !job.name().matches(selected));
	}

	private void writes(int size, List<Integer> callers, String... names) {
		Stream.of(names)
			.forEach((name) -> callers.forEach((count) -> this.jobs
				.add(new Job(name, size, count, List.of(ShopRows.OURS, ShopRows.REFERENCE, ALWAYS, REPLICATED)))));
	}

	private void reads(int size, String... names) {
		Stream.of(names)
			.forEach((name) -> this.jobs.add(new Job(name, size, 1, List.of(ShopRows.OURS, ShopRows.REFERENCE))));
	}

	static void measure(Options options, Results results) throws IOException, InterruptedException {
		Row ours = new Row(NAME + "/" + ShopRows.OURS, "shop-ours", "shop.ours.ReplicatedShop", "", "").onDisk()
			.flags("-Dbench.sample="
					+ options.systems().resolve("../../sample-config-service/target/sample-config-service.jar"))
			.arguments("--vr.storage.mode=durable", "--vr.idempotency.retention=20s",
					"--spring.main.sources=dev.viewstamped.benchmark.shop.ours.ReplicatedApi");
		Row redis = new Row(NAME + "/" + ShopRows.REFERENCE, "shop-redis", "shop.redis.RedisShop", "", "").onDisk()
			.needs("redis-server", "redis-server")
			.arguments("--spring.main.sources=dev.viewstamped.benchmark.shop.redis.RedisApiJobs");
		redis.checkInstalled();
		ApiLineup lineup = new ApiLineup(System.getProperty("bench.jobs", ".*"));
		try (Clusters clusters = new Clusters()) {
			Cluster group = clusters.start(ours, options);
			Cluster servers = clusters.start(redis, options);
			lineup.processes.put(ShopRows.REFERENCE, servers.replica(0));
			lineup.takeTurns(group, options, results);
		}
	}

	/** The first three rounds are the burn-in. */
	private void takeTurns(Cluster group, Options options, Results results) throws InterruptedException {
		long millis = options.seconds() * 200L;
		for (int turn = -2; turn <= options.turns(); turn++) {
			System.out.println("  turn " + turn);
			Child primary = group.findPrimary();
			this.processes.put(ShopRows.OURS, primary);
			this.processes.put(AT_BACKUP, group.replica((primary == group.replica(0)) ? 1 : 0));
			this.processes.putIfAbsent(SAMPLE, primary);
			for (Job job : this.jobs) {
				for (String system : (turn % 2 == 0) ? job.systems() : job.systems().reversed()) {
					// Three processes compile this library's code, and one that of the
					// clients of Redis
					run(job, system, (turn <= 0 && system.equals(ShopRows.OURS)) ? 2 * millis : millis / 4);
					String[] figures = run(job, system, (turn > 0) ? millis : millis / 2);
					Series series = new Series(NAME, job.row() + "/" + system, job.callers());
					if (turn > 0) {
						results.add(series, turn, Metric.THROUGHPUT, Double.parseDouble(figures[0]));
						results.add(series, turn, Metric.WRONG, Double.parseDouble(figures[1]));
					}
				}
			}
		}
	}

	private String[] run(Job job, String system, long millis) throws InterruptedException {
		boolean atBackup = job.name().equals(AT_BACKUP);
		String own = atBackup ? AT_BACKUP : job.name().startsWith(SAMPLE) ? SAMPLE : ShopRows.OURS;
		Child process = this.processes.get(system.equals(ShopRows.OURS) ? own : ShopRows.REFERENCE);
		process.tell("turn %s %s %s %s %s".formatted(system, atBackup ? "command-method" : job.name(), job.size(),
				job.callers(), millis));
		return process.await("rate", TURN_SECONDS).split(" ");
	}

	/** Return a line for each job, worst first beside the Redis that is most alike. */
	static Table table(Results results) {
		List<String> others = List.of(REPLICATED, ALWAYS, ShopRows.REFERENCE);
		Function<Series, List<Figure>> ratios = (series) -> others.stream()
			.map((other) -> results.ratio(series, List.of(ShopRows.jobOf(series.row()) + "/" + other),
					Metric.THROUGHPUT))
			.toList();
		return new Table(
				List.of("job", "callers", "ops/s", "over " + REPLICATED, "over " + ALWAYS,
						"over " + ShopRows.REFERENCE),
				results.series(NAME)
					.stream()
					.filter((series) -> ShopRows.systemOf(series.row()).equals(ShopRows.OURS))
					.sorted(Comparator.comparingDouble((series) -> ratios.apply(series)
						.stream()
						.filter((ratio) -> !ratio.isEmpty())
						.findFirst()
						.orElseThrow()
						.median()))
					.map((series) -> Stream
						.concat(Stream.of(ShopRows.jobOf(series.row()), series.clients(),
								results.figure(series, Metric.THROUGHPUT)), ratios.apply(series).stream())
						.map(Object::toString)
						.toList())
					.toList());
	}

	private record Job(String name, int size, int callers, List<String> systems) {

		String row() {
			return (this.size > 0) ? this.name + "-" + this.size : this.name;
		}

	}

}
