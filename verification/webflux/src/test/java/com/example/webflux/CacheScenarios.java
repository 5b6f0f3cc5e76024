package com.example.webflux;

import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.time.DayOfWeek;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.Timeout;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.cache.Cache;
import org.springframework.cache.Cache.ValueRetrievalException;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheConfig;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.context.ApplicationContext;
import org.springframework.security.authentication.ProviderManager;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.authentication.dao.DaoAuthenticationProvider;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.awaitility.Awaitility.await;

/**
 * What an application expects of a cache that it uses as a store. The cache {@code store}
 * keeps its entries for an hour, and {@code brief} for 200 ms.
 */
@TestInstance(Lifecycle.PER_CLASS)
@Timeout(120)
@SuppressWarnings("NullAway")
abstract class CacheScenarios {

	static final AtomicInteger LOADS = new AtomicInteger();

	private static volatile boolean classHasChanged;

	/** Return an instance of the application. The numbers wrap around. */
	abstract ApplicationContext instance(int number);

	Cache cache(int instance, String name) {
		return instance(instance).getBean(CacheManager.class).getCache(name);
	}

	Cache store(int instance) {
		return cache(instance, "store");
	}

	Accounts accounts(int instance) {
		return instance(instance).getBean(Accounts.class);
	}

	static <T> T onEventLoop(Callable<Mono<T>> call) {
		return Mono.fromCallable(call).flatMap((result) -> result).subscribeOn(Schedulers.parallel()).block();
	}

	@BeforeEach
	void empty() {
		store(0).invalidate();
		LOADS.set(0);
	}

	@Test
	void lockoutAdmitsFiveAttempts() {
		int admitted = 0;
		for (int attempt = 0; attempt < 60; attempt++) {
			int failures = Objects.requireNonNullElse(store(attempt).get("ann", Integer.class), 0);
			if (failures < 5) {
				admitted++;
				store(attempt).put("ann", failures + 1);
			}
		}
		assertThat(admitted).isEqualTo(5);
	}

	@Test
	void tokenIsRevokedAtEveryInstance() {
		assertThat(List.of(0, 1, 2)).noneMatch((i) -> accounts(i).isRevoked("token"));
		accounts(0).revoke("token");
		assertThat(List.of(0, 1, 2)).allMatch((i) -> accounts(i).isRevoked("token"));
	}

	@Test
	void putIfAbsentHasOneWinner() {
		ExecutorService threads = Executors.newFixedThreadPool(6);
		try {
			for (int round = 0; round < 20; round++) {
				String key = "proof" + round;
				List<Cache.ValueWrapper> found = IntStream.range(0, 6)
					.mapToObj((i) -> CompletableFuture.supplyAsync(() -> store(i).putIfAbsent(key, i), threads))
					.toList()
					.stream()
					.map(CompletableFuture::join)
					.toList();
				assertThat(found).containsOnlyOnce((Cache.ValueWrapper) null);
				assertThat(found).filteredOn(Objects::nonNull).allMatch((it) -> it.get().equals(found.indexOf(null)));
			}
		}
		finally {
			threads.shutdownNow();
		}
	}

	@Test
	void erasedPasswordStaysInTheCache() {
		for (int login = 0; login < 9; login++) {
			new ProviderManager(new DaoAuthenticationProvider(accounts(login)::loadUserByUsername))
				.authenticate(UsernamePasswordAuthenticationToken.unauthenticated("ann", "secret"));
		}
		assertThat(LOADS).hasValue(1);
	}

	@Test
	void keysWithTheSameTextAreTheSameKey() {
		UUID id = new UUID(1, 2);
		List<List<Object>> groups = List.of(List.of("42", 42, 42L, List.of(42), new int[] { 42 }),
				List.of("1,b", List.of(1, "b"), new Object[] { 1L, "b" }), List.of(id.toString(), id),
				List.of("MONDAY", DayOfWeek.MONDAY), List.of("{a=1}", Map.of("a", 1)),
				List.of("SimpleKey [a, 1]", new SimpleKey("a", 1), new SimpleKey("a", 1L),
						Set.of(new SimpleKey("a", 1))),
				List.of("Name[text=a]", new Name("a")), List.of("", List.of()),
				List.of("[Name[text=a],2]", List.of(new Name("a"), 2), new Object[] { new Name("a"), 2 }));
		groups.forEach((keys) -> store(0).put(keys.get(0), keys.get(0)));
		groups.forEach((keys) -> assertThat(keys)
			.allSatisfy((key) -> assertThat(store(1).get(key, String.class)).isEqualTo(keys.get(0))));
		store(1).evict(42);
		assertThat(store(2).get(42L)).isNull();
		assertThatIllegalStateException().isThrownBy(() -> store(0).get(new Object()))
			.withMessageContaining("toString()");
	}

	@Test
	void nullIsAValue() {
		store(0).put("nothing", null);
		assertThat(store(1).get("nothing").get()).isNull();
		assertThat(store(1).retrieve("nothing").join()).isInstanceOf(Cache.ValueWrapper.class);
		assertThat(store(2).putIfAbsent("nothing", "something").get()).isNull();
		assertThat(store(2).get("nothing", () -> "loaded")).isNull();
	}

	@Test
	void loaderRunsOnlyForAMiss() {
		assertThatExceptionOfType(ValueRetrievalException.class).isThrownBy(() -> store(0).get("a", () -> {
			throw new IOException();
		})).withCauseInstanceOf(IOException.class);
		assertThat(store(0).get("a", () -> "first")).isEqualTo("first");
		assertThat(store(1).get("a", () -> "second")).isEqualTo("first");
		assertThat(store(1).retrieve("b").join()).isNull();
		assertThat(store(1).retrieve("b", () -> CompletableFuture.completedFuture("first")).join()).isEqualTo("first");
		assertThat(store(2).retrieve("b", () -> CompletableFuture.completedFuture("other")).join()).isEqualTo("first");
	}

	@Test
	void clearingAffectsOneCache() {
		cache(0, "store2").put("a", "kept");
		store(0).put("a", "cleared");
		assertThat(store(1).invalidate()).isTrue();
		assertThat(store(2).invalidate()).isFalse();
		assertThat(store(0).get("a")).isNull();
		assertThat(cache(0, "store2").get("a", String.class)).isEqualTo("kept");
	}

	@Test
	void entryExpires() {
		cache(0, "brief").put("code", "1234");
		await().atMost(Duration.ofMinutes(1)).until(() -> cache(1, "brief").get("code") == null);
		assertThat(cache(2, "brief").putIfAbsent("code", "5678")).isNull();
	}

	@Test
	void valueThatCannotBeWrittenOrReadThrows() {
		assertThatRuntimeException().isThrownBy(() -> store(0).put("a", new Object()));
		store(0).put("a", new Changing());
		classHasChanged = true;
		try {
			assertThatRuntimeException().isThrownBy(() -> store(1).get("a"));
			assertThatRuntimeException().isThrownBy(() -> store(1).retrieve("a").join());
			store(1).evict("a");
			assertThat(store(2).get("a")).isNull();
		}
		finally {
			classHasChanged = false;
		}
	}

	@Test
	void rollbackDoesNotUndoAWrite() {
		new TransactionTemplate(new NoResource()).executeWithoutResult((status) -> {
			store(0).evict("failures");
			store(0).put("failures", 1);
			assertThat(store(1).get("failures", Integer.class)).isOne();
			status.setRollbackOnly();
		});
		assertThat(store(2).get("failures", Integer.class)).isOne();
	}

	@Test
	void reactiveMethodsShareTheirValues() {
		assertThat(onEventLoop(() -> accounts(0).name("ann"))).isEqualTo("ann1");
		await().until(() -> store(1).get("ann") != null);
		assertThat(onEventLoop(() -> accounts(1).name("ann"))).isEqualTo("ann1");
		assertThat(onEventLoop(() -> accounts(1).roles("roles").collectList())).containsExactly("a", "b");
		assertThat(onEventLoop(() -> accounts(2).roles("roles").collectList())).containsExactly("a", "b");
		assertThat(LOADS).hasValue(2);
		accounts(2).forget("ann").block();
		await().until(() -> store(0).get("ann") == null);
	}

	@Test
	void readReturnsACopy() {
		List<String> list = new ArrayList<>(List.of("a"));
		store(0).put("list", list);
		list.clear();
		store(0).get("list", List.class).clear();
		assertThat(store(0).get("list").get()).isEqualTo(List.of("a"));
	}

	record Name(String text) {
	}

	@SuppressWarnings("serial")
	static class Changing implements Serializable {

		private void readObject(ObjectInputStream in) throws IOException {
			if (classHasChanged) {
				throw new InvalidObjectException("The class has changed");
			}
		}

	}

	@CacheConfig(cacheNames = "store")
	static class Accounts {

		@Cacheable
		public boolean isRevoked(String token) {
			return false;
		}

		@CachePut
		public boolean revoke(String token) {
			return true;
		}

		@Cacheable
		public UserDetails loadUserByUsername(String name) {
			LOADS.incrementAndGet();
			return User.withUsername(name).password("{noop}secret").build();
		}

		@Cacheable(sync = true)
		public Mono<String> name(String user) {
			return Mono.fromSupplier(() -> user + LOADS.incrementAndGet());
		}

		@Cacheable(sync = true)
		public Flux<String> roles(String user) {
			return Flux.just("a", "b").doOnComplete(LOADS::incrementAndGet);
		}

		@CacheEvict(beforeInvocation = true)
		public Mono<Void> forget(String user) {
			return Mono.empty();
		}

	}

	/** Runs the synchronizations of a transaction that has no database. */
	@SuppressWarnings("serial")
	private static final class NoResource extends AbstractPlatformTransactionManager {

		@Override
		protected Object doGetTransaction() {
			return this;
		}

		@Override
		protected void doBegin(Object transaction, TransactionDefinition definition) {
		}

		@Override
		protected void doCommit(DefaultTransactionStatus status) {
		}

		@Override
		protected void doRollback(DefaultTransactionStatus status) {
		}

	}

}
