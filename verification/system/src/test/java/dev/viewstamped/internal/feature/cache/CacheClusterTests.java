package dev.viewstamped.internal.feature.cache;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import com.example.database.CacheConfiguration;
import com.github.benmanes.caffeine.cache.CacheLoader;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.CaffeineSpec;
import com.github.benmanes.caffeine.cache.Policy;
import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import dev.viewstamped.cache.autoconfigure.VrCacheAutoConfiguration;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.EmptyTargetSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration;
import org.springframework.boot.cache.autoconfigure.CacheManagerCustomizer;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.ReactiveTransactionManager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests the auto-configured cache manager.
 */
@Tag("slow")
@Timeout(300)
@ExtendWith(OutputCaptureExtension.class)
class CacheClusterTests {

	private static final Map<Object, String> database = new ConcurrentHashMap<>();

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class, VrCacheAutoConfiguration.class));

	private final ApplicationContextRunner enabled = this.runner.withPropertyValues("vr.cache.enabled=true");

	@Test
	void isOptInAndDisplacesNothing() {
		this.runner.run((context) -> assertThat(context).doesNotHaveBean(CacheManager.class));
		this.enabled.withPropertyValues("spring.cache.type=none")
			.run((context) -> assertThat(context).doesNotHaveBean(CacheManager.class));
		this.enabled.withBean(NoOpCacheManager.class)
			.run((context) -> assertThat(context).getBean(CacheManager.class).isInstanceOf(NoOpCacheManager.class));
	}

	static Stream<UnaryOperator<ApplicationContextRunner>> otherCaches() {
		return Stream.of((runner) -> runner.withBean(CaffeineCacheManager.class),
				(runner) -> runner.withBean("cacheResolver", CacheResolver.class, () -> (_) -> List.of()),
				(runner) -> runner.withUserConfiguration(OwnManagerConfigurer.class),
				(runner) -> runner.withPropertyValues("spring.cache.type=simple"),
				(runner) -> runner.withPropertyValues("spring.cache.redis.time-to-live=1h"),
				(runner) -> runner.withPropertyValues("spring.cache.redis.keyPrefix=shop"),
				(runner) -> runner.withPropertyValues("spring.cache.couchbase.expiration=1h"));
	}

	@ParameterizedTest
	@MethodSource("otherCaches")
	void otherCacheFailsTheStart(UnaryOperator<ApplicationContextRunner> other) {
		other.apply(this.enabled)
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("'vr.cache.enabled'"));
	}

	@Test
	void typeNoneAllowsAnyCache() {
		this.enabled.withBean(CaffeineCacheManager.class)
			.withPropertyValues("spring.cache.type=none", "spring.cache.redis.time-to-live=1h")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void witnessMayHaveAnyCache() {
		ApplicationContextRunner witness = this.enabled.withPropertyValues("vr.mode=witness", "vr.join=localhost:1",
				"vr.transport.trusted-network=true", "spring.cache.redis.time-to-live=1h");
		witness.run((context) -> assertThat(context).hasNotFailed());
		witness.withBean(CaffeineCacheManager.class).run((context) -> assertThat(context).hasNotFailed());
	}

	static Stream<UnaryOperator<ApplicationContextRunner>> settingsOfSpringBoot() {
		CacheManagerCustomizer<CaffeineCacheManager> customizer = new OwnCacheCustomizer();
		return Stream.of(
				(runner) -> runner.withPropertyValues("spring.cache.type=caffeine",
						"spring.cache.caffeine.spec=expireAfterWrite=2s,maximumSize=5"),
				(runner) -> runner.withPropertyValues("spring.cache.caffeine.spec=maximumSize=5",
						"spring.cache.cache-names=a"),
				(runner) -> runner.withBean(Caffeine.class, () -> Caffeine.newBuilder().maximumSize(6)),
				(runner) -> runner.withBean(CaffeineSpec.class, () -> CaffeineSpec.parse("maximumSize=7"))
					.withBean(CacheManagerCustomizer.class, () -> customizer));
	}

	@ParameterizedTest
	@MethodSource("settingsOfSpringBoot")
	void settingsApplyAsToSpringBootsOwnManager(UnaryOperator<ApplicationContextRunner> settings) {
		settings
			.apply(new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(CacheAutoConfiguration.class))
				.withUserConfiguration(CacheConfiguration.class))
			.run((boot) -> settings.apply(this.enabled)
				.run((context) -> assertThat(limits(context.getBean(ReplicatedCaches.class)))
					.isEqualTo(limits(boot.getBean(CacheManager.class)))));
	}

	private static List<String> limits(CacheManager caches) {
		return Stream.of("a", "b").map(caches::getCache).map((cache) -> {
			if (!(cache instanceof CaffeineCache caffeine)) {
				return "none";
			}
			Policy<Object, Object> policy = caffeine.getNativeCache().policy();
			return policy.eviction().map(Policy.Eviction::getMaximum) + " "
					+ policy.expireAfterWrite().map(Policy.FixedExpiration::getExpiresAfter);
		}).toList();
	}

	@Test
	void mistakesFailTheStart() {
		this.enabled.withPropertyValues("spring.cache.jcache.config=ehcache.xml")
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContaining("uses JCache, but 'vr.cache.enabled'"));
		this.enabled.withPropertyValues("spring.cache.caffeine.spec=refreshAfterWrite=1m")
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("'spring.cache.caffeine.spec'"));
		this.enabled.withBean(CacheLoader.class, () -> (key) -> key)
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("CacheLoader would escape"));
		this.enabled.withClassLoader(new FilteredClassLoader("com.github.benmanes"))
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("caffeine:caffeine"));
		this.enabled.withPropertyValues("vr.cache.max-staleness=5")
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContaining("'vr.cache.max-staleness' has the value '5ms'"));
	}

	@ParameterizedTest
	@CsvSource({ "codes.max-size=1MB, 'vr.cache.shared.codes.time-to-live'' is not set'",
			"codes.time-to-live=5, must be between", "codes.ttl=5m, vr.cache.shared.codes.ttl",
			"a.b.time-to-live=5m, vr.cache.shared.a.b.time-to-live", "codes=5m, vr.cache.shared.codes",
			"codes=, vr.cache.shared.codes" })
	void sharedCacheWithAMistakeFailsTheStart(String property, String message) {
		this.enabled.withPropertyValues("vr.cache.shared." + property)
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining(message));
	}

	@Test
	void sharedCacheNeedsTheCacheManager() {
		new ApplicationContextRunner().withUserConfiguration(Application.class)
			.withPropertyValues("vr.cache.shared.codes.time-to-live=5m")
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("'vr.cache.enabled' is not set"));
	}

	@Test
	void sharedCacheIsIgnoredIfTheCacheManagerIsDisabled() {
		new ApplicationContextRunner().withUserConfiguration(Application.class)
			.withPropertyValues("vr.cache.shared.codes.time-to-live=5m", "vr.cache.enabled=false")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void transactionManagerWithoutListenersIsReported(CapturedOutput output) {
		this.enabled
			.withBean("custom", ReactiveTransactionManager.class,
					() -> ProxyFactory.getProxy(ReactiveTransactionManager.class, EmptyTargetSource.INSTANCE))
			.run((context) -> await().until(() -> output.getAll().contains("transactions of the bean 'custom'")));
	}

	@Test
	@Tag("thorough")
	void raceOfLoadsAndEvictionsLeavesNoOldValueBeforeOrAfterAFailover() throws Exception {
		ExecutorService threads = Executors.newCachedThreadPool();
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(Application.class)
			.property("vr.cache.enabled", true)
			.property("vr.cache.max-staleness", "10m")
			.build()) {
			cluster.start();
			for (int key = 0; key < 200; key++) {
				if (key == 150) {
					cluster.kill(cluster.primary());
				}
				race(threads, catalogs(cluster), key);
			}
			await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> catalogs(cluster).forEach((catalog) -> {
				int loads = catalog.loads();
				database.forEach((key, value) -> assertThat(catalog.find(key)).isEqualTo(value));
				assertThat(catalog.loads()).isEqualTo(loads);
			}));
		}
		finally {
			threads.shutdownNow();
		}
	}

	private static List<Catalog> catalogs(EmbeddedVrCluster cluster) {
		return cluster.runningMembers().stream().map((id) -> cluster.replica(id).getBean(Catalog.class)).toList();
	}

	private static void race(ExecutorService threads, List<Catalog> catalogs, int key) throws Exception {
		Runnable delay = () -> LockSupport.parkNanos(key % 10 * 1_000_000L);
		List<Callable<Object>> calls = new ArrayList<>();
		for (Catalog catalog : catalogs) {
			calls.add(Executors.callable((Runnable) () -> catalog.find(key, delay)));
			calls.add(Executors.callable((Runnable) () -> catalog.findOnce(key, delay)));
		}
		calls.add(Executors.callable(() -> catalogs.get(key % catalogs.size()).change(key, "changed")));
		if (key % 7 == 0) {
			calls.add(() -> catalogs.get(0).save(key, "saved", delay));
		}
		for (Future<Object> call : threads.invokeAll(calls)) {
			call.get();
		}
		await().pollDelay(Duration.ZERO)
			.pollInterval(Duration.ofMillis(1))
			.atMost(Duration.ofMinutes(1))
			.untilAsserted(() -> catalogs.forEach((it) -> assertThat(it.find(key)).isEqualTo(database.get(key))));
	}

	static class OwnCacheCustomizer implements CacheManagerCustomizer<CaffeineCacheManager> {

		@Override
		public void customize(CaffeineCacheManager manager) {
			manager.registerCustomCache("b", Caffeine.newBuilder().expireAfterWrite(Duration.ofHours(1)).build());
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(CacheConfiguration.class)
	static class Application {

		@Bean
		Catalog catalog() {
			return new Catalog(database);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableCaching
	static class OwnManagerConfigurer implements CachingConfigurer {

		@Override
		public CacheManager cacheManager() {
			return new CaffeineCacheManager();
		}

	}

}
