package dev.viewstamped.benchmark.shop.ours;

import java.io.File;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Stream;

import dev.viewstamped.CommandContext;
import dev.viewstamped.GroupMonitor;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.benchmark.Settings;
import dev.viewstamped.benchmark.shop.Locks;
import dev.viewstamped.benchmark.shop.RateLimit;
import dev.viewstamped.benchmark.shop.Records;
import dev.viewstamped.benchmark.shop.Shop;

import org.springframework.context.annotation.Bean;
import org.springframework.integration.support.locks.LockRegistry;

/** The shop on this library, with its defaults. */
public class ReplicatedShop {

	public static void main(String[] args) throws IOException {
		System.setProperty("vr.group", "shop");
		Settings.delay(Integer.parseInt(args[0]));
		System.setProperty("vr.members", Settings.members());
		System.setProperty("vr.transport.trusted-network", "true");
		System.setProperty("vr.bootstrap", "auto");
		System.setProperty("vr.member-id", args[0]);
		// The arguments of a durable row override the mode
		System.setProperty("vr.storage.mode", "memory");
		System.setProperty("vr.storage.directory", Settings.data().resolve("member-" + args[0]).toString());
		System.setProperty("vr.cache.enabled", "true");
		System.setProperty("vr.cache.shared." + Shop.CACHE + ".time-to-live", "1d");
		Shop.run(ReplicatedShop.class, args, (context) -> context.getBean(GroupMonitor.class).status().isPrimary());
	}

	@Bean
	Locks locks(LockRegistry<?> registry) {
		return Locks.of(registry);
	}

	@Bean
	Buckets rateLimit(ReplicatedState state, CommandContext context) {
		return new Buckets(state, context);
	}

	@Bean
	ReplicatedRecords records(ReplicatedState state, GroupMonitor group) {
		return new ReplicatedRecords(state, group);
	}

	static class ReplicatedRecords implements Records {

		private final ReplicatedMap<String, String> values;

		private final GroupMonitor group;

		ReplicatedRecords(ReplicatedState state, GroupMonitor group) {
			this.values = state.map("records", String.class, String.class);
			this.group = group;
		}

		@Override
		@ReplicatedQuery("records.read")
		public String read(String key) {
			return this.values.get(key);
		}

		@Override
		@ReplicatedCommand("records.write")
		public void write(Map<String, String> records) {
			records.forEach(this.values::put);
		}

		@Override
		public String latestFile() {
			return Stream.of(new File(System.getProperty("vr.storage.directory")).list())
				.filter((name) -> name.matches("checkpoint-\\d+-\\d+"))
				.max(Comparator.comparingLong((name) -> Long.parseLong(name.split("-")[1])))
				.orElse("none");
		}

		@Override
		public long view() {
			return this.group.status().replica().view();
		}

	}

	static class Buckets implements RateLimit {

		private final ReplicatedMap<String, Long> fullAt;

		private final CommandContext context;

		Buckets(ReplicatedState state, CommandContext context) {
			this.fullAt = state.map("rate-limit", String.class, Long.class);
			this.context = context;
		}

		@Override
		@ReplicatedCommand("rate-limit.acquire")
		public boolean acquire(String caller) {
			long after = RateLimit.take(this.fullAt.get(caller), this.context.time().toEpochMilli());
			if (after != 0) {
				this.fullAt.putUntil(caller, after, Instant.ofEpochMilli(after));
			}
			return after != 0;
		}

	}

}
