package dev.viewstamped.internal.feature.cache;

import java.time.DayOfWeek;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.viewstamped.Command;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.cache.autoconfigure.VrCacheProperties;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.aopalliance.intercept.MethodInterceptor;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static dev.viewstamped.internal.feature.cache.Catalog.NOTHING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link ReplicatedCaches} on a real group. The tests move the time, and decide
 * when each instance polls.
 */
@Tag("slow")
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
@SuppressWarnings("NullAway")
class ReplicatedCachesTests {

	private static final CacheSettings SETTINGS = new CacheSettings(Duration.ofMillis(9), 100, Duration.ofMillis(4),
			Map.of(), null);

	private static final EmbeddedVrCluster cluster = group();

	private final AtomicLong nanos = new AtomicLong();

	private final Map<Object, String> database = new ConcurrentHashMap<>(Map.of("a", "old", "b", "old"));

	private final TransactionTemplate transactions = new TransactionTemplate(
			new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")));

	private final Instance first = new Instance();

	private final Instance second = new Instance();

	private static EmbeddedVrCluster group() {
		return EmbeddedVrCluster.of(Application.class).size(1).property("vr.timing.request-timeout", "60s").build();
	}

	@BeforeAll
	static void start() {
		cluster.start();
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3 })
	void annotationsAndApiBehaveAsWithSpringsCaffeineCacheManager(int seed) {
		assertThat(observe(this.first.caches, seed)).isEqualTo(observe(new CaffeineCacheManager(), seed));
	}

	private static List<String> observe(CacheManager caches, int seed) {
		Random random = new Random(seed);
		Catalog catalog = Catalog.cachedBy(caches, new ConcurrentHashMap<>());
		List<Object> keys = List.of("1", 1, 1L, new SimpleKey("a", 1), Set.of(1));
		List<String> seen = new ArrayList<>();
		for (int step = 0; step < 600; step++) {
			Object key = keys.get(random.nextInt(keys.size()));
			String value = "v" + step;
			String nullable = random.nextBoolean() ? value : null;
			Runnable load = (random.nextInt(4) > 0) ? NOTHING : () -> {
				throw new ArithmeticException();
			};
			Cache cache = caches.getCache("catalog");
			List<Callable<?>> calls = List.of(() -> catalog.find(key, load), () -> catalog.findOnce(key, load),
					() -> catalog.findExisting(key), () -> catalog.save(key, value, load),
					call(() -> catalog.change(key, value)), call(catalog::deleteAll), () -> cache.get(key),
					() -> cache.get(key, String.class), () -> cache.get(key, Long.class),
					() -> cache.get(key, () -> nullable), () -> cache.get(key, call(load)),
					call(() -> cache.put(key, nullable)), () -> cache.putIfAbsent(key, nullable),
					() -> cache.evictIfPresent(key), cache::invalidate,
					() -> ((CaffeineCache) cache).getNativeCache().getIfPresent(key));
			int chosen = random.nextInt(calls.size());
			seen.add(chosen + " " + key + ": " + outcome(calls.get(chosen)) + ", " + catalog.loads());
		}
		return seen;
	}

	private static Callable<?> call(Runnable action) {
		return Executors.callable(action);
	}

	private static Object outcome(Callable<?> call) {
		try {
			return call.call();
		}
		catch (Exception ex) {
			return List.of(ex.getClass(), NestedExceptionUtils.getMostSpecificCause(ex).getClass());
		}
	}

	static Stream<BiConsumer<Catalog, Runnable>> loads() {
		return Stream.of((catalog, then) -> catalog.find("a", then), (catalog, then) -> catalog.findOnce("a", then),
				(catalog, then) -> catalog.findLater("a", then).join(),
				(catalog, then) -> catalog.findOnceLater("a", then).join());
	}

	@ParameterizedTest
	@MethodSource("loads")
	void loadIsCachedAndInvalidatesNobody(BiConsumer<Catalog, Runnable> load) {
		load.accept(this.first.catalog, NOTHING);
		load.accept(this.second.catalog, NOTHING);
		load.accept(this.first.poll(), NOTHING);
		assertThat(this.first.catalog.loads()).isOne();
	}

	@ParameterizedTest
	@MethodSource("loads")
	void valueThatWasLoadedBeforeAnEvictionIsNotCachedAfterIt(BiConsumer<Catalog, Runnable> load) {
		load.accept(this.first.catalog, () -> {
			this.second.catalog.change("a", "new");
			assertThat(this.first.poll().findOnce("a", NOTHING)).isEqualTo("new");
		});
		assertThat(this.first.catalog.find("a")).isEqualTo("new");
	}

	@Test
	void handleThatIsKeptDoesNotCacheAnOutdatedLoadEither() {
		Cache kept = this.first.caches.getCache("catalog");
		kept.get("b");
		kept.get("a");
		this.first.catalog.change("a", "new");
		kept.put("a", "old");
		assertThat(kept.get("a")).isNull();
	}

	@Test
	void putInvalidatesTheOthersEvenAfterAMissThatStoredNothing() {
		this.second.catalog.find("c");
		this.first.catalog.findExisting("c");
		this.first.catalog.save("c", "new", NOTHING);
		assertThat(this.second.poll().find("c")).isEqualTo("new");
		assertThat(this.first.poll().find("c")).isEqualTo("new");
		assertThat(this.first.catalog.loads()).isOne();
	}

	@Test
	void overtakenPutIsNotCached() {
		this.first.catalog.save("a", "earlier", () -> {
			this.second.catalog.save("a", "later", NOTHING);
			this.first.poll();
		});
		assertThat(this.first.catalog.find("a")).isEqualTo("later");
	}

	static Stream<Supplier<Object>> stableKeys() {
		return Stream.of(() -> 7L, () -> DayOfWeek.MONDAY, () -> new Pair("a", new UUID(1, 2)), SimpleKey::new,
				() -> new SimpleKey("a", null, new Pair(1, Locale.UK)), () -> Arrays.asList(1, 2));
	}

	@ParameterizedTest
	@MethodSource("stableKeys")
	void stableKeyIsEvictedAlone(Supplier<Object> key) {
		assertThat(loadsAfterEvicting(key.get(), key.get())).isOne();
	}

	static Stream<Consumer<com.github.benmanes.caffeine.cache.Cache<Object, Object>>> nativeEvictions() {
		return Stream.of((cache) -> cache.invalidate("a"), (cache) -> cache.invalidateAll(List.of("a")),
				(cache) -> cache.invalidateAll(), (cache) -> cache.put("a", "new"), (cache) -> cache.asMap().clear(),
				(cache) -> cache.asMap().remove("a"), (cache) -> cache.asMap().keySet().remove("a"),
				(cache) -> cache.asMap().keySet().removeIf((key) -> key.toString().startsWith("a")),
				(cache) -> cache.asMap().entrySet().removeIf((entry) -> entry.getKey().equals("a")),
				(cache) -> cache.asMap().values().removeIf("old"::equals));
	}

	@ParameterizedTest
	@MethodSource("nativeEvictions")
	void evictionThroughTheNativeCacheReachesKeysThatOnlyOthersHave(
			Consumer<com.github.benmanes.caffeine.cache.Cache<Object, Object>> eviction) {
		this.second.catalog.find("a");
		this.database.put("a", "new");
		eviction.accept(((CaffeineCache) this.first.caches.getCache("catalog")).getNativeCache());
		assertThat(this.second.poll().find("a")).isEqualTo("new");
	}

	@Test
	void nativeCacheShowsTheApplicationsEntriesAndRefusesLocalChanges(CapturedOutput output) {
		this.first.catalog.find("a");
		Map<Object, Object> entries = ((CaffeineCache) this.first.caches.getCache("catalog")).getNativeCache().asMap();
		assertThat(Map.copyOf(entries)).isEqualTo(Map.of("a", "old"));
		assertThat(output).contains("lists only the entries of this instance");
		assertThatExceptionOfType(UnsupportedOperationException.class).isThrownBy(() -> entries.replace("a", "new"));
		Iterator<Object> keys = entries.keySet().iterator();
		keys.next();
		assertThatExceptionOfType(UnsupportedOperationException.class).isThrownBy(keys::remove);
	}

	@Test
	void instanceCanClearACacheThatOnlyOthersHaveUsed() {
		this.second.caches.getCache("rare").get("a", () -> "old");
		Awaitility.await().until(() -> {
			this.first.poll();
			return this.first.caches.getCacheNames().contains("rare");
		});
		this.first.caches.resetCaches();
		this.second.poll();
		assertThat(this.second.caches.getCache("rare").get("a")).isNull();
	}

	@Test
	void localCacheThatIsUsedAsAStoreWarnsOnce(CapturedOutput output) {
		this.first.caches.getCache("first").put("a", "b");
		loads().forEach((load) -> load.accept(this.second.catalog, () -> this.first.catalog.change("a", "new")));
		this.second.catalog.find("a");
		this.second.catalog.findExisting("c");
		Cache aside = this.first.caches.getCache("aside");
		Cache counter = this.first.caches.getCache("counter");
		for (int i = 0; i < 3; i++) {
			aside.get(i);
			aside.put(i, "loaded");
			aside.get("other", () -> "loaded");
			counter.get("ann");
			counter.put("ann", i);
			this.first.caches.getCache("codes").put(i, "1234");
			this.first.caches.getCache("proofs").putIfAbsent(i, true);
			this.first.catalog.save(i, "revoked", NOTHING);
		}
		this.first.caches.getCache("last").put("a", "b");
		Awaitility.await().until(() -> output.getAll().contains("'vr.cache.shared.last.time-to-live'"));
		assertThat(Pattern.compile("vr.cache.shared.(\\w+).time").matcher(output).results().map((it) -> it.group(1)))
			.endsWith("first", "codes", "proofs", "catalog", "counter", "last");
	}

	@ParameterizedTest
	@ValueSource(strings = { "auth:tokens", "com.example.Tokens", "revoked/tokens", "revoked_Tokens-2" })
	void warningNamesAPropertyThatSharesTheCache(String name, CapturedOutput output) {
		this.first.caches.getCache(name).put("a", "b");
		Pattern warning = Pattern.compile(Pattern.quote("The cache '" + name + "' is local") + ".*setting '([^']+)'");
		String property = Awaitility.await().until(() -> warning.matcher(output), Matcher::find).group(1);
		Binder binder = new Binder(new MapConfigurationPropertySource(Map.of(property, "1h")));
		assertThat(binder.bindOrCreate("vr.cache", VrCacheProperties.class).shared()).containsOnlyKeys(name);
	}

	@Test
	void localKeyWhoseTextNeverEndsIsEvicted() {
		Object entity = new Object() {
			@Override
			public String toString() {
				return "Owner" + List.of(this);
			}
		};
		this.second.catalog.find("a");
		this.first.caches.getCache("catalog").evict(entity);
		assertThat(this.second.poll().loads()).isOne();
		this.second.catalog.find("a");
		assertThat(this.second.catalog.loads()).isEqualTo(2);
	}

	@Test
	void writesReachBothKindsDuringARollout() {
		Catalog shared = new Instance("catalog", 10_000).catalog;
		List<BiConsumer<Catalog, String>> writes = List.of((catalog, value) -> catalog.change(7L, value),
				(catalog, value) -> catalog.save(7L, value, NOTHING), (catalog, value) -> {
					catalog.deleteAll();
					this.database.put(7L, value);
				});
		int step = 0;
		for (BiConsumer<Catalog, String> write : writes) {
			for (Catalog writer : List.of(shared, this.first.catalog)) {
				shared.find(7L);
				this.first.poll().find(7L);
				write.accept(writer, "v" + ++step);
				assertThat(List.of(this.first.poll().find(7L), shared.find(7L))).containsOnly("v" + step);
			}
		}
		shared.deleteAll();
	}

	@Test
	void localCacheRemovesNoSharedEntryUnasked() {
		Cache shared = shared("revoked", 10_000);
		shared.put("token", true);
		Cache local = this.first.caches.getCache("revoked");
		local.evict(Set.of("without a hash"));
		local.evict(new Object());
		this.first.group = null;
		assertThatExceptionOfType(ReplicaUnavailableException.class).isThrownBy(() -> local.evict("other"));
		this.first.group = cluster;
		this.first.poll();
		assertThat(shared.get("token")).isNotNull();
	}

	@Test
	void fullSharedCacheRefusesUntilEntriesLeave(CapturedOutput output) {
		Cache cache = shared("full", 3500);
		cache.put(0, new byte[800]);
		cluster.clock().advance(Duration.ofMinutes(30));
		cache.put(1, new byte[800]);
		cache.put(2, new byte[800]);
		assertFull(cache);
		cache.put(2, new byte[800]);
		assertThat(cache.putIfAbsent(2, new byte[2000])).isNotNull();
		shared("full2", 3500).put(0, new byte[800]);
		assertThat(List.of(0, 1, 2)).allMatch((key) -> cache.get(key) != null);
		assertThat(cache.evictIfPresent(2)).isTrue();
		assertThat(cache.evictIfPresent(2)).isFalse();
		cache.put(3, new byte[800]);
		assertFull(cache);
		cluster.clock().advance(Duration.ofMinutes(30));
		assertThat(cache.get(0)).isNull();
		cache.put(4, new byte[800]);
		Awaitility.await()
			.untilAsserted(() -> assertThat(output).containsOnlyOnce("vr.cache.shared.full.reloadable=true"));
		assertFull(cache);
	}

	@Test
	void entryThatCanNeverFitIsTooLarge() {
		assertThatExceptionOfType(CommandRejectedException.class)
			.isThrownBy(() -> shared("small", 1024).put("a", new byte[1024]))
			.withMessageContaining("vr.cache.shared.small.max-size")
			.extracting(CommandRejectedException::getReason)
			.isEqualTo(CommandRejectedException.Reason.TOO_LARGE);
	}

	@Test
	void reloadableCacheEvictsOnlyItsOwnEntries() {
		List<Cache> neighbors = List.of(shared("user", 3500), shared("users2", 3500));
		neighbors.forEach((neighbor) -> neighbor.put("a", "kept"));
		Cache cache = new Instance("users", 3500, true).caches.getCache("users");
		for (int key = 0; key < 40; key++) {
			cache.get(key, () -> new byte[800]);
			assertThat(cache.get(key)).isNotNull();
		}
		assertThat(IntStream.range(0, 40).filter((key) -> cache.get(key) != null)).hasSize(3);
		cache.put(39, new byte[4000]);
		assertThat(cache.get(39)).as("a value that cannot fit still replaces the old one").isNull();
		assertThat(IntStream.range(0, 40).filter((key) -> cache.get(key) != null)).hasSize(2);
		assertThat(neighbors).allMatch((neighbor) -> neighbor.get("a") != null);
	}

	@Test
	void reloadableValueMayBeLargerThanACommand() {
		Cache cache = new Instance("pictures", 4 << 20, true).caches.getCache("pictures");
		byte[] large = new byte[1_500_000];
		cache.put("a", "old");
		assertThat(cache.putIfAbsent("a", large).get()).isEqualTo("old");
		cache.put("a", large);
		assertThat(cache.get("a")).isNull();
		cache.put("a", "old");
		onEventLoop(() -> cache.put("a", large));
		assertThat(cache.get("a", () -> large)).isSameAs(large);
	}

	@Test
	void valueThatAFullCacheRefusesIsLoadedOnce() {
		Instance full = new Instance("catalog", 10);
		assertThat(full.catalog.findOnce("a", NOTHING)).isEqualTo("old");
		assertThat(full.catalog.loads()).isOne();
		assertThat(
				full.caches.getCache("catalog").retrieve("a", () -> CompletableFuture.completedFuture("loaded")).join())
			.isEqualTo("loaded");
		assertThat(full.errors).containsExactly("handleCachePutError", "handleCachePutError");
	}

	private static void assertFull(Cache cache) {
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(() -> cache.put("new", new byte[800]))
			.withMessageContaining("vr.cache.shared.full.max-size");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void largeSharedCacheIsClearedInBatches(boolean blocking) {
		Cache cache = new Instance("large", 1 << 20, true).caches.getCache("large");
		int count = 2 * CacheStore.MAX_REMOVED + 1;
		onEventLoop(() -> IntStream.range(0, count).forEach((key) -> cache.put(key, key)));
		assertThat(IntStream.range(0, count)).allMatch((key) -> key.equals(cache.get(key, Integer.class)));
		if (blocking) {
			cache.clear();
		}
		else {
			onEventLoop(cache::clear);
		}
		assertThat(IntStream.range(0, count)).allMatch((key) -> cache.get(key) == null);
		assertThat(cluster.replica(0).getBean(VrOperations.class).query(new CacheCommands.Measure("large"))).isZero();
	}

	@Test
	void instanceSeesItsWritesInOrderWithoutWaitingForThem() {
		Instance instance = new Instance("ordered", 1 << 20, true);
		Cache cache = instance.caches.getCache("ordered");
		CompletableFuture<Void> network = new CompletableFuture<>();
		instance.delay = network;
		onEventLoop(() -> cache.put("a", "cleared"));
		instance.delay = null;
		onEventLoop(() -> {
			cache.clear();
			cache.put("b", "replaced");
			cache.put("b", "kept");
		});
		List<CompletableFuture<?>> reads = List.of(cache.retrieve("a"), cache.retrieve("b"));
		assertThatExceptionOfType(CommandRejectedException.class)
			.isThrownBy(
					() -> onEventLoop(() -> IntStream.range(0, 2).forEach((i) -> cache.put("c", new byte[9 << 20]))))
			.withMessageContaining("Too many writes");
		assertThat(reads).noneMatch(CompletableFuture::isDone);
		network.complete(null);
		assertThat(reads.get(0).join()).isNull();
		assertThat(((Cache.ValueWrapper) reads.get(1).join()).get()).isEqualTo("kept");
		assertThat(cache.get("c")).isNull();
	}

	@Test
	void loadDoesNotReplaceASharedValueThatWasPutMeanwhile() {
		Cache cache = shared("loaded", 10_000);
		assertThat(cache.get("token", () -> {
			cache.put("token", "revoked");
			return "valid";
		})).isEqualTo("revoked");
	}

	@Test
	void failureOnAnEventLoopReachesTheErrorHandler() {
		this.first.delay = CompletableFuture.failedFuture(new ReplicaUnavailableException("partitioned"));
		onEventLoop(() -> this.first.catalog.change("a", "new"));
		Awaitility.await().untilAsserted(() -> assertThat(this.first.errors).containsExactly("handleCacheEvictError"));
	}

	@Test
	void writeThatCannotWaitIsRefusedUnlessTheCacheIsReloadable() {
		Cache cache = shared("revoked", 10_000);
		cache.put("old", true);
		for (Runnable write : List.<Runnable>of(() -> cache.put("new", true), () -> cache.evict("old"), cache::clear)) {
			assertThatIllegalStateException().isThrownBy(() -> onEventLoop(write))
				.withMessageContaining("ReactiveVrOperations.call");
		}
		assertThat(cache.get("new")).isNull();
		assertThat(cache.get("old")).isNotNull();
	}

	@Test
	void sharedWriteOnAnEventLoopThrowsDuringAnOutage() {
		Instance instance = new Instance("refused", 10_000, true);
		instance.delay = CompletableFuture.failedFuture(new ReplicaUnavailableException("partitioned"));
		assertThatExceptionOfType(ReplicaUnavailableException.class)
			.isThrownBy(() -> onEventLoop(() -> instance.caches.getCache("refused").put("token", true)));
	}

	@Test
	void cacheWhoseNameAPropertyHasChangedIsRefused() {
		assertThatExceptionOfType(IllegalStateException.class)
			.isThrownBy(() -> new Instance("otpcodes", 10_000).caches.getCache("otp:Codes"))
			.withMessageContaining("vr.cache.shared[otp:Codes].time-to-live");
	}

	private Cache shared(String name, long maxBytes) {
		return new Instance(name, maxBytes).caches.getCache(name);
	}

	private static void onEventLoop(Runnable action) {
		Mono.fromRunnable(action).subscribeOn(Schedulers.parallel()).block();
	}

	@Test
	void lifetimeAndSizeApplyUnlessACacheHasItsOwn() {
		this.first.caches.registerCustomCache("own",
				Caffeine.newBuilder().expireAfterWrite(Duration.ofDays(1)).maximumSize(1000).build());
		this.first.caches.registerCustomCache("unbounded", Caffeine.newBuilder().build());
		List<Cache> caches = Stream.of("own", "unbounded").map(this.first.caches::getCache).toList();
		caches.forEach((cache) -> IntStream.range(0, 200).forEach((key) -> cache.get(key, () -> "value")));
		assertThat(caches).map((cache) -> cache.get(0) != null).containsExactly(true, false);
		assertThat(caches).map((cache) -> cache.get(199) != null).containsExactly(true, true);
		for (int i = 0; i < 3; i++) {
			this.nanos.addAndGet(SETTINGS.timeToLive().toNanos() / 3);
			this.first.poll();
		}
		assertThat(caches).map((cache) -> cache.get(199) != null).containsExactly(true, false);
	}

	@Test
	void keyWithoutStableEncodingClearsTheCache() {
		assertThat(loadsAfterEvicting(new SimpleKey(1, Set.of(1)), new SimpleKey(1, Set.of(1)))).isEqualTo(2);
		assertThat(loadsAfterEvicting(new Name("ann"), new Name("ANN"))).isEqualTo(2);
	}

	private int loadsAfterEvicting(Object cached, Object evicted) {
		this.first.catalog.find(cached);
		this.first.catalog.find("b");
		int before = this.first.catalog.loads();
		this.second.catalog.change(evicted, "new");
		assertThat(this.first.poll().find(cached)).isEqualTo("new");
		this.first.catalog.find("b");
		return this.first.catalog.loads() - before;
	}

	@Test
	void instanceThatHasMissedAnInvalidationClearsItsCaches() {
		this.first.catalog.find("a");
		this.second.catalog.change("a", "new");
		IntStream.range(0, InvalidationLog.CAPACITY).forEach(this.second.caches.getCache("other")::evict);
		assertThat(this.first.poll().find("a")).isEqualTo("new");
	}

	@Test
	void instanceClearsItsCachesIfTheGroupIsReplaced() {
		try (EmbeddedVrCluster one = group(); EmbeddedVrCluster successor = group()) {
			one.start();
			successor.start();
			this.first.group = one;
			this.first.poll().find("a");
			this.database.put("a", "new");
			this.first.group = successor;
			assertThat(this.first.poll().find("a")).isEqualTo("new");
		}
	}

	@Test
	void cachesAreBypassedWithoutContactAndClearedAfterwards() {
		this.first.catalog.find("a");
		this.first.catalog.find("b");
		this.database.replaceAll((key, value) -> "new");
		this.first.group = null;
		this.nanos.addAndGet(SETTINGS.maxStaleness().toNanos() - 1);
		assertThat(this.first.poll().find("a")).isEqualTo("old");
		this.nanos.incrementAndGet();
		assertThat(this.first.poll().findOnce("a", NOTHING)).isEqualTo("new");
		assertThat(this.first.caches.statistics().bypassed()).isTrue();
		this.first.group = cluster;
		assertThat(this.first.poll().find("b")).isEqualTo("new");
		assertThat(this.first.caches.statistics().bypassed()).isFalse();
	}

	@Test
	void timeToLiveBoundsALostEviction() {
		this.first.catalog.find("a");
		this.database.put("a", "new");
		for (String expected : List.of("old", "old", "new")) {
			this.nanos.addAndGet(SETTINGS.timeToLive().toNanos() / 3);
			assertThat(this.first.poll().find("a")).isEqualTo(expected);
		}
	}

	@Test
	void failedEvictionIsReportedAndSentLater() {
		this.first.catalog.find("a");
		this.second.catalog.find("a");
		this.first.group = null;
		assertThatExceptionOfType(ReplicaUnavailableException.class)
			.isThrownBy(() -> this.first.catalog.changeInTwoCaches("a", "new"));
		assertThat(this.first.catalog.find("a")).isEqualTo("new");
		this.first.group = cluster;
		this.first.poll();
		assertThat(this.second.poll().find("a")).isEqualTo("new");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void evictionIsRepeatedAfterItsTransaction(boolean decorated) {
		Catalog catalog = decorated
				? Catalog.cachedBy(new TransactionAwareCacheManagerProxy(this.first.caches), this.database)
				: this.first.catalog;
		this.transactions.executeWithoutResult((status) -> {
			catalog.find("a");
			catalog.prepareChange("a");
			CompletableFuture.runAsync(() -> List.of(catalog.find("a"), this.second.poll().find("a"))).join();
			// Only now do other transactions see the change
			this.database.put("a", "new");
		});
		assertThat(catalog.find("a")).isEqualTo("new");
		assertThat(this.second.poll().find("a")).isEqualTo("new");
	}

	@Test
	void putIsKeptOnlyIfItsTransactionCommits() {
		this.transactions.executeWithoutResult((status) -> this.first.catalog.save("a", "new", NOTHING));
		this.transactions.executeWithoutResult((status) -> {
			this.first.catalog.save("b", "new", () -> this.database.put("b", "old"));
			status.setRollbackOnly();
		});
		assertThat(Stream.of("a", "b").map(this.first.catalog::find)).containsExactly("new", "old");
		assertThat(this.first.catalog.loads()).isOne();
	}

	@Test
	void putIsDroppedWithItsSavepoint() {
		TransactionTemplate nested = new TransactionTemplate(this.transactions.getTransactionManager());
		nested.setPropagationBehavior(TransactionTemplate.PROPAGATION_NESTED);
		this.transactions.executeWithoutResult((outer) -> nested.executeWithoutResult((status) -> {
			this.first.caches.getCache("catalog").put("a", "new");
			status.setRollbackOnly();
		}));
		assertThat(this.first.catalog.find("a")).isEqualTo("old");
	}

	@Test
	void recursiveLoadFailsInsteadOfWaitingForItself() {
		assertThatExceptionOfType(IllegalStateException.class)
			.isThrownBy(() -> this.first.catalog.findOnce("a", () -> this.first.catalog.findOnce("a", NOTHING)));
	}

	@Test
	void failureAfterTheTransactionReachesTheErrorHandler() {
		this.transactions.executeWithoutResult((status) -> {
			this.first.catalog.change("a", "new");
			this.first.group = null;
		});
		assertThat(this.first.errors).containsExactly("handleCacheEvictError");
	}

	private final class Instance {

		/** The group that this instance reaches, if any. */
		private volatile EmbeddedVrCluster group = cluster;

		/** What the commands that do not block wait for, if anything. */
		private volatile CompletableFuture<Void> delay;

		private final List<String> errors = new CopyOnWriteArrayList<>();

		private final ReplicatedCaches caches;

		private final Catalog catalog;

		Instance() {
			this(SETTINGS);
		}

		Instance(String sharedCache, long maxBytes) {
			this(sharedCache, maxBytes, false);
		}

		Instance(String sharedCache, long maxBytes, boolean reloadable) {
			this(new CacheSettings(SETTINGS.timeToLive(), SETTINGS.maxEntries(), SETTINGS.maxStaleness(),
					Map.of(sharedCache,
							new CacheSettings.Shared(Duration.ofHours(1), maxBytes, reloadable, List.of(maxBytes))),
					null));
		}

		private Instance(CacheSettings settings) {
			MethodInterceptor connection = (call) -> {
				if (this.group == null) {
					throw new ReplicaUnavailableException("partitioned");
				}
				if (this.delay != null && call.getMethod().getName().equals("submit")) {
					return this.delay.thenCompose((over) -> cluster.replica(0)
						.getBean(VrOperations.class)
						.submit((Command<?>) call.getArguments()[0]));
				}
				return AopUtils.invokeJoinpointUsingReflection(this.group.replica(0).getBean(VrOperations.class),
						call.getMethod(), call.getArguments());
			};
			MethodInterceptor recorder = (call) -> this.errors.add(call.getMethod().getName());
			this.caches = new ReplicatedCaches(ProxyFactory.getProxy(VrOperations.class, connection), settings,
					ReplicatedCachesTests.this.nanos::get, UUID.randomUUID(),
					() -> ProxyFactory.getProxy(CacheErrorHandler.class, recorder));
			this.catalog = Catalog.cachedBy(this.caches, ReplicatedCachesTests.this.database);
			this.caches.invalidations().start();
			poll();
		}

		Catalog poll() {
			this.caches.invalidations().poll();
			return this.catalog;
		}

	}

	record Pair(Object first, Object second) {
	}

	record Name(String text) {

		@Override
		public boolean equals(Object other) {
			return other instanceof Name name && name.text.equalsIgnoreCase(this.text);
		}

		@Override
		public int hashCode() {
			return this.text.length();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
