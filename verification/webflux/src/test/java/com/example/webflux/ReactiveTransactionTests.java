package com.example.webflux;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import dev.viewstamped.test.EmbeddedVrCluster;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheConfig;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;

import static com.example.webflux.CacheScenarios.onEventLoop;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Tests local caches in the transactions of R2DBC. */
@Tag("thorough")
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
@SuppressWarnings("NullAway")
class ReactiveTransactionTests {

	private static final ConnectionFactory CONNECTIONS = ConnectionFactories
		.get("r2dbc:h2:mem:///prices?options=DB_CLOSE_DELAY=-1");

	private static final DatabaseClient DATABASE = DatabaseClient.create(CONNECTIONS);

	private static final EmbeddedVrCluster cluster = EmbeddedVrCluster.of(Application.class)
		.size(2)
		.properties(ReplicatedShopTests.PROPERTIES)
		.property("vr.cache.max-staleness", "10m")
		.build();

	@BeforeAll
	static void start() {
		DATABASE.sql("create table price (amount int); insert into price values (1)").then().block();
		cluster.start();
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@BeforeEach
	void reset() {
		prices(0).change(1).block();
		awaitInvalidations();
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 300 })
	void evictionIsRepeatedAfterTheCommit(int earlierWrites) {
		onEventLoop(() -> transactions(TransactionDefinition.PROPAGATION_REQUIRED).transactional(outside(() -> {
			IntStream.range(0, earlierWrites).forEach(cache(0, "prices")::evict);
			return "evicted";
		}).then(prices(0).change(2)).then(outside(() -> {
			awaitInvalidations();
			return assertThat(cachedPrices()).containsOnly(1);
		})).publishOn(Schedulers.parallel())));
		assertThat(prices(0).find().block()).isEqualTo(2);
		await().untilAsserted(() -> assertThat(cachedPrices()).containsOnly(2));
	}

	@Test
	void putIsKeptOnlyIfItsTransactionCommits() {
		TransactionalOperator transactions = transactions(TransactionDefinition.PROPAGATION_REQUIRED);
		onEventLoop(() -> transactions.transactional(prices(0).save(2)));
		assertThat(cache(0, "prices").get("tea", Integer.class)).isEqualTo(2);
		onEventLoop(() -> failAfter(transactions, prices(0).save(3)));
		assertThat(prices(0).find().block()).isEqualTo(2);
	}

	@Test
	void putIsDroppedWithItsSavepoint() {
		onEventLoop(() -> transactions(TransactionDefinition.PROPAGATION_REQUIRED)
			.transactional(failAfter(transactions(TransactionDefinition.PROPAGATION_NESTED), prices(0).save(2))));
		assertThat(prices(0).find().block()).isOne();
	}

	@Test
	void secondSubscriptionIsNotTakenForAStore(CapturedOutput output) {
		assertThat(prices(1).findElsewhere().repeat(1).collectList().block()).containsExactly(1, 1);
		assertThat(output).doesNotContain("vr.cache.shared.elsewhere");
	}

	private static Mono<Object> failAfter(TransactionalOperator transactions, Mono<?> work) {
		return transactions.transactional(work.then(Mono.error(new ArithmeticException())))
			.onErrorComplete(ArithmeticException.class);
	}

	/** Run blocking code, whose subscriptions are not part of the transaction. */
	private static Mono<Object> outside(Supplier<Object> work) {
		return Mono.fromSupplier(work).subscribeOn(Schedulers.boundedElastic());
	}

	private static void awaitInvalidations() {
		cache(1, "marker").get("marker", () -> true);
		cache(0, "marker").evict("marker");
		await().until(() -> cache(1, "marker").get("marker") == null);
	}

	private static List<Integer> cachedPrices() {
		return List.of(prices(0).find().block(), prices(1).find().block());
	}

	private static Prices prices(int instance) {
		return cluster.replica(instance).getBean(Prices.class);
	}

	private static Cache cache(int instance, String name) {
		return cluster.replica(instance).getBean(CacheManager.class).getCache(name);
	}

	private static TransactionalOperator transactions(int propagation) {
		return TransactionalOperator.create(cluster.replica(0).getBean(ReactiveTransactionManager.class),
				new DefaultTransactionDefinition(propagation));
	}

	@CacheConfig(cacheNames = "prices")
	static class Prices {

		@Cacheable(key = "'tea'")
		public Mono<Integer> find() {
			return DATABASE.sql("select amount from price").mapValue(Integer.class).one();
		}

		@Cacheable("elsewhere")
		public Mono<Integer> findElsewhere() {
			return find();
		}

		@CacheEvict(key = "'tea'")
		public Mono<Void> change(int amount) {
			return DATABASE.sql("update price set amount = " + amount).then();
		}

		@CachePut(key = "'tea'")
		public Mono<Integer> save(int amount) {
			return change(amount).thenReturn(amount);
		}

	}

	@EnableAutoConfiguration
	@EnableCaching
	@Import(Prices.class)
	static class Application {

		@Bean
		ReactiveTransactionManager transactionManager() {
			return new R2dbcTransactionManager(CONNECTIONS);
		}

	}

}
