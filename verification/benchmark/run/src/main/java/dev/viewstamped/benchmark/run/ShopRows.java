package dev.viewstamped.benchmark.run;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The rows of the lineup {@code jobs}, in which one shop runs on several systems. They
 * are named {@code job/system}.
 */
final class ShopRows {

	static final String OURS = "ours";

	/** The system over which the ratios are given. */
	static final String REFERENCE = "redis";

	static final String PUB_SUB = "redis-pub-sub";

	static final String HAZELCAST = "hazelcast";

	static final String FLOOR = "local";

	/** The titles of the jobs, by their names. */
	static final Map<String, String> JOBS = new LinkedHashMap<>();

	static {
		JOBS.put("read", "Read a session");
		JOBS.put("change", "Change a session");
		JOBS.put("login", "Log in and out");
		JOBS.put("rate-limit", "Rate limit");
		JOBS.put("new-lock", "Lock a new key");
		JOBS.put("reused-lock", "Lock a reused key");
		JOBS.put("shared-lock", "One shared lock");
		JOBS.put("shared-cache", "Hit in a shared cache");
	}

	/** A web stack has several times as much code to compile as a replica. */
	private static final int BURN_IN_FACTOR = 3;

	private static final String HEAP = "-Xmx512m";

	/** The suffix of a job whose processes are a millisecond apart. */
	static final String ONE_MILLI = "-1ms";

	/** The suffix of a job on systems that write to a disk. */
	static final String DISK = "-disk";

	/** The same with syncs of 2 ms and a round trip of 1 ms. */
	static final String NETWORK_DISK = "-network-disk";

	private static final List<String> DISK_JOBS = List.of("read", "change", "login", "new-lock", "rate-limit");

	private ShopRows() {
	}

	/** Return the rows, with those of each job next to each other. */
	static List<Row> all() {
		Row ours = ours("mixed");
		Row redis = redis("mixed");
		Row hazelcast = hazelcast("mixed");
		Row local = local("mixed");
		List<Row> rows = new ArrayList<>();
		for (String job : JOBS.keySet()) {
			rows.add(ours(job).burnIn(ours, BURN_IN_FACTOR));
			rows.add(redis(job).burnIn(redis, BURN_IN_FACTOR));
			if (job.equals("reused-lock") || job.equals("shared-lock")) {
				rows.add(redis(job, PUB_SUB, "-pub-sub").burnIn(redis, BURN_IN_FACTOR));
			}
			rows.add(hazelcast(job).burnIn(hazelcast, BURN_IN_FACTOR));
			rows.add(local(job).burnIn(local, 1));
		}
		return rows;
	}

	/** Return the rows with a round trip of 1 ms between the processes of each system. */
	static List<Row> apart() {
		Map<Row, Row> burnIns = new HashMap<>();
		return all().stream()
			.filter((row) -> !systemOf(row.name()).equals(FLOOR))
			.map((row) -> apart(row).burnIn(burnIns.computeIfAbsent(row.burnIn(), ShopRows::apart), BURN_IN_FACTOR))
			.toList();
	}

	private static Row apart(Row row) {
		return row.withRoundTrip(row.name().replace("/", ONE_MILLI + "/"), 1000);
	}

	/**
	 * Return the rows of durable mode beside Redis with an append-only file.
	 * @param suffix {@link #DISK} or {@link #NETWORK_DISK}
	 */
	static List<Row> onDisk(String suffix) {
		Row durable = durable("mixed", suffix);
		Row redis = appending("mixed", suffix, REFERENCE, "everysec");
		Row memory = ours("mixed");
		List<Row> rows = new ArrayList<>();
		for (String job : DISK_JOBS) {
			if (suffix.equals(DISK)) {
				rows.add(ours(job + suffix + "/memory", job, "this library in memory mode").burnIn(memory,
						BURN_IN_FACTOR));
			}
			rows.add(durable(job, suffix).burnIn(durable, BURN_IN_FACTOR));
			rows.add(appending(job, suffix, REFERENCE, "everysec").burnIn(redis, BURN_IN_FACTOR));
			rows.add(appending(job, suffix, "redis-always", "always").burnIn(redis, BURN_IN_FACTOR));
		}
		return rows;
	}

	private static Row durable(String job, String suffix) {
		return onDisk(ours(job + suffix + "/durable", job, "this library with a storage directory for each instance")
			.arguments("--vr.storage.mode=durable"), suffix);
	}

	private static Row appending(String job, String suffix, String system, String policy) {
		return onDisk(new Row(job + suffix + "/" + system, "shop-redis", "shop.redis.RedisShop",
				"shop.redis.AppendingJobs:" + policy + "/" + job,
				"the installed redis-server without a replica, with appendfsync " + policy)
			.needs("redis-server", "redis-server")
			.flags(HEAP), suffix);
	}

	private static Row onDisk(Row row, String suffix) {
		return suffix.equals(NETWORK_DISK) ? row.onDisk().slowed(2000, 1000) : row.onDisk();
	}

	static boolean isShop(Row row) {
		return row.name().contains("/");
	}

	static String jobOf(String row) {
		return row.substring(0, row.indexOf('/'));
	}

	static String systemOf(String row) {
		return row.substring(row.indexOf('/') + 1);
	}

	static Row ours(String job) {
		return ours(job + "/" + OURS, job, "this library in memory mode, with all data on three replicas");
	}

	private static Row ours(String name, String job, String settings) {
		return new Row(name, "shop-ours", "shop.ours.ReplicatedShop", "shop.Jobs:" + job, settings).flags(HEAP);
	}

	static Row redis(String job) {
		return redis(job, REFERENCE, "");
	}

	private static Row redis(String job, String system, String variant) {
		return new Row(job + "/" + system, "shop-redis", "shop.redis.RedisShop", "shop.Jobs:" + job + variant,
				"the installed redis-server without a replica or a disk")
			.needs("redis-server", "redis-server")
			.flags(HEAP);
	}

	static Row hazelcast(String job) {
		return new Row(job + "/" + HAZELCAST, "shop-hazelcast", "shop.hazelcast.HazelcastShop", "shop.Jobs:" + job,
				"Hazelcast 5.7.0, embedded, with its default timeouts and one backup")
			.flags(HEAP);
	}

	private static Row local(String job) {
		return new Row(job + "/" + FLOOR, "shop", "shop.LocalShop", "shop.Jobs:" + job,
				"instances that share nothing, with sticky clients")
			.flags(HEAP, "-Dbench.sticky=true");
	}

}
