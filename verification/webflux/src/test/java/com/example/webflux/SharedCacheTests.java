package com.example.webflux;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.PartitionKey;
import dev.viewstamped.PartitionedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrException;
import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import dev.viewstamped.cache.autoconfigure.VrCacheAutoConfiguration;
import dev.viewstamped.test.EmbeddedVrCluster;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.cache.autoconfigure.RedisCacheManagerBuilderCustomizer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

/**
 * Runs the scenarios on the shared caches of three replicas, with what goes beyond Redis.
 */
@Tag("thorough")
@SuppressWarnings("NullAway")
class SharedCacheTests extends CacheScenarios {

	private static final String SECRET = "a-client-secret-of-more-than-32-characters";

	private static final Map<String, Object> CACHES = Map.of("vr.cache.enabled", true,
			"vr.cache.shared.store.time-to-live", "1h", "vr.cache.shared.store2.time-to-live", "1h",
			"vr.cache.shared.brief.time-to-live", "200ms", "vr.cache.shared.huge.time-to-live", "1h",
			"vr.cache.shared.huge.max-size", "1GB");

	private final EmbeddedVrCluster cluster = builder().build();

	private static EmbeddedVrCluster.Builder builder() {
		return EmbeddedVrCluster.of(Shop.class, Accounts.class, Notes.class)
			.properties(ReplicatedShopTests.PROPERTIES)
			.properties(CACHES)
			.property("vr.client.secret", SECRET)
			.property("vr.limits.state-size", "8MB");
	}

	@BeforeAll
	void start() {
		this.cluster.start();
	}

	@AfterAll
	void stop() {
		this.cluster.close();
	}

	@Override
	ApplicationContext instance(int number) {
		List<Integer> running = this.cluster.runningMembers();
		return this.cluster.replica(running.get(number % running.size()));
	}

	@Test
	void timesKeepTheirPrecision() {
		LocalDateTime time = LocalDateTime.of(2026, 1, 1, 12, 0);
		store(0).put(time, "noon");
		assertThat(store(0).get(time.plusSeconds(1))).isNull();
	}

	@Test
	void failoverLosesNoEntryAndAddsNoWinner() {
		int primary = this.cluster.primary();
		List<Cache> survivors = List.of(store(primary + 1), store(primary + 2));
		store(primary).put("revoked", true);
		CompletableFuture<Void> started = new CompletableFuture<>();
		CompletableFuture<Void> killed = started.thenRunAsync(() -> this.cluster.kill(primary));
		for (int key = 0, after = 0; after < 20; key++, after += killed.isDone() ? 1 : 0) {
			assertThat(survivors.get(key % 2).putIfAbsent(key, "first")).isNull();
			started.complete(null);
			assertThat(survivors.get((key + 1) % 2).putIfAbsent(key, "second").get()).isEqualTo("first");
			// A fast machine would fill the cache before the kill has ended
			survivors.get(0).evictIfPresent(key);
		}
		killed.join();
		assertThat(survivors).allMatch((cache) -> cache.get("revoked", Boolean.class));
		lockoutAdmitsFiveAttempts();
		tokenIsRevokedAtEveryInstance();
		entryExpires();
		this.cluster.restart(primary);
		this.cluster.awaitReady();
		assertThat(store(primary).get("revoked", Boolean.class)).isTrue();
	}

	@Test
	void fullCachesLeaveSessionsAndCommandsWorking() {
		Cache huge = cache(0, "huge");
		try {
			for (int bytes : List.of(100_000, 1000, 1)) {
				CommandRejectedException refusal = catchThrowableOfType(CommandRejectedException.class,
						() -> IntStream.range(0, 1000).forEach((i) -> huge.put(bytes + "/" + i, new byte[bytes])));
				assertThat(refusal).hasMessageContaining("vr.limits.state-shares.caches");
				assertThat(refusal.getReason()).isEqualTo(Reason.STATE_FULL);
			}
			huge.put("1000/0", new byte[1000]);
			assertThat(huge.get("100000/0")).isNotNull();
			MeterRegistry meters = instance(this.cluster.primary()).getBean(MeterRegistry.class);
			await()
				.untilAsserted(() -> assertThat(meters.get("vr.cache.shared.size").tag("cache", "huge").gauge().value())
					.isBetween(400_000.0, 420_000.0));
			Browser browser = new Browser(this.cluster.runningMembers().stream().map(this.cluster::baseUrl).toList())
				.logIn("ann");
			browser.post("/put/cart");
			assertThat(browser.get("/get/cart")).isEqualTo("[a]");
			assertThat(browser.post("/greet/object").body()).isEqualTo("Hello ann");
			assertThat(browser.post("/price").statusCode()).isEqualTo(200);
		}
		finally {
			huge.clear();
		}
	}

	@Test
	void eachCacheHasItsRoomWhileTheOthersAreFull() {
		List<Cache> caches = List.of(cache(0, "huge"), cache(0, "store2"), store(0));
		try {
			caches.forEach(Cache::clear);
			for (Cache cache : caches) {
				assertThatExceptionOfType(CommandRejectedException.class)
					.isThrownBy(() -> IntStream.range(0, 1000).forEach((key) -> cache.put(key, new byte[10_000])));
				assertThat(cache.get(38)).isNotNull();
			}
			cache(0, "brief").put("all", new byte[410_000]);
		}
		finally {
			caches.forEach(Cache::clear);
		}
	}

	@Test
	void standardMetersCountLookups() {
		FunctionCounter misses = instance(0).getBean(MeterRegistry.class)
			.get("cache.gets")
			.tags("cache", "store", "result", "miss")
			.functionCounter();
		double before = misses.count();
		store(0).get("missing");
		assertThat(misses.count()).isEqualTo(before + 1);
	}

	@Test
	void customizerForRedisFailsTheStart() {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class, VrCacheAutoConfiguration.class))
			.withPropertyValues("vr.cache.enabled=true")
			.withBean(RedisCacheManagerBuilderCustomizer.class, () -> (builder) -> builder.enableStatistics())
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContainingAll("would ignore", "RedisCacheManagerBuilderCustomizer"));
	}

	@Test
	void operatorsSeeNoEntries() {
		store(0).put("key", "value");
		Browser root = new Browser(List.of(this.cluster.baseUrl(0))).logIn("root");
		assertThat(root.get("/actuator/vr/maps")).contains("vr.cache.shared.entries");
		assertThat(root.send("GET", "/actuator/vr/maps/vr.cache.shared.entries").join().statusCode()).isEqualTo(403);
	}

	@Test
	void eventLoopIsNeverBlocked() {
		assertThatIllegalStateException()
			.isThrownBy(() -> onEventLoop(() -> Mono.justOrEmpty(store(0).putIfAbsent("a", "b"))))
			.withMessageContaining("would block");
		assertThatIllegalStateException().isThrownBy(() -> onEventLoop(() -> accounts(0).forget("ann")))
			.withMessageContaining("ReactiveVrOperations.call");
		String thread = onEventLoop(() -> accounts(0).name("ann").map((name) -> Thread.currentThread().getName()));
		assertThat(thread).startsWith("parallel-");
	}

	@Test
	void clientSharesTheEntries() {
		Map<String, Object> properties = new HashMap<>(ReplicatedShopTests.PROPERTIES);
		properties.putAll(CACHES);
		properties.putAll(Map.of("vr.mode", "client", "vr.client.secret", SECRET, "vr.members",
				this.cluster.status(0).replica().members().get(0).address()));
		try (ConfigurableApplicationContext client = new SpringApplicationBuilder(Client.class)
			.web(WebApplicationType.NONE)
			.properties(properties)
			.run()) {
			Cache remote = client.getBean(CacheManager.class).getCache("store");
			assertThat(remote.get("a")).isNull();
			assertThat(remote.putIfAbsent("a", "client")).isNull();
			assertThat(store(0).putIfAbsent("a", "replica").get()).isEqualTo("client");
			assertThat(remote.get("a", String.class)).isEqualTo("client");
			assertThat(remote.evictIfPresent("a")).isTrue();
		}
	}

	@Test
	void restoredGroupHasTheEntriesAndFailsWithoutAQuorum(@TempDir Path directory) throws Exception {
		Path backup = directory.resolve("backup");
		store(0).put("personal-key", "kept");
		this.cluster.takeBackup(0, backup);
		assertThat(Files.readString(backup, StandardCharsets.ISO_8859_1)).contains("kept")
			.doesNotContain("personal-key");
		try (EmbeddedVrCluster restored = builder().size(2)
			.property("vr.restore.from", backup.toUri())
			.property("vr.timing.request-timeout", "3s")
			.build()) {
			restored.start();
			Cache cache = restored.replica(0).getBean(CacheManager.class).getCache("store");
			assertThat(cache.get("personal-key", String.class)).isEqualTo("kept");
			restored.kill(1);
			await().atMost(Duration.ofMinutes(1)).until(() -> !restored.status(0).available());
			assertThatExceptionOfType(VrException.class).isThrownBy(() -> cache.get("personal-key"));
			assertThatExceptionOfType(VrException.class).isThrownBy(() -> cache.putIfAbsent("b", "c"));
			Accounts accounts = restored.replica(0).getBean(Accounts.class);
			assertThatExceptionOfType(VrException.class).isThrownBy(() -> onEventLoop(() -> accounts.name("ann")));
			assertThatExceptionOfType(VrException.class).isThrownBy(() -> accounts.forget("ann").block());
		}
	}

	@Test
	void severalGroupsShareTheEntries() {
		try (EmbeddedVrCluster groups = builder().size(1).groups(2).build()) {
			groups.start();
			List<Cache> caches = List.of(0, 1)
				.stream()
				.map((group) -> groups.group(group).replica(0).getBean(CacheManager.class).getCache("store"))
				.toList();
			assertThat(caches.get(1).putIfAbsent("a", "first")).isNull();
			assertThat(caches).allMatch((cache) -> "first".equals(cache.get("a", String.class)));
			assertThat(caches.get(1).invalidate()).isTrue();
			assertThat(caches).allMatch((cache) -> cache.get("a") == null);
		}
	}

	/** Several groups need a partitioned map. */
	static class Notes {

		private final PartitionedMap<String, String> texts;

		Notes(ReplicatedState state) {
			this.texts = state.partitionedMap("notes", String.class, String.class);
		}

		@ReplicatedQuery("notes.find")
		public String find(@PartitionKey String id) {
			return this.texts.get(id);
		}

	}

	@EnableAutoConfiguration
	static class Client {

	}

}
