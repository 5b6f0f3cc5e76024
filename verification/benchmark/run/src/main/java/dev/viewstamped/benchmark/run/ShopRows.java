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
		return new Row(job + "/" + OURS, "shop-ours", "shop.ours.ReplicatedShop", "shop.Jobs:" + job,
				"this library with its defaults, which keep all data on three replicas")
			.flags(HEAP);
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
