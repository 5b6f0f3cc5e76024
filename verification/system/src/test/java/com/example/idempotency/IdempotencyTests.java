package com.example.idempotency;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import dev.viewstamped.CallInterceptor;
import dev.viewstamped.CommandContext;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.IdempotencyKeyReusedException;
import dev.viewstamped.InvalidIdempotencyKeyException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.VrOperations;
import dev.viewstamped.test.EmbeddedVrCluster;
import io.micrometer.core.instrument.MeterRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.core.context.SecurityContextHolder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Runs the examples in {@code docs/guide/idempotency.md} on three replicas.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class IdempotencyTests {

	private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private static volatile Map<String, String> headers = Map.of();

	private static EmbeddedVrCluster cluster;

	@BeforeAll
	static void start() {
		cluster = EmbeddedVrCluster.of(IdempotencyApplication.class, Extras.class)
			.size(3)
			.property("vr.idempotency.retention", "1h")
			.property("vr.idempotency.max-size", "20KB")
			.property("vr.idempotency.scope-headers", "tenant")
			.build();
		cluster.start();
		cluster.awaitReady();
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@AfterEach
	void clear() {
		headers = Map.of();
		SecurityContextHolder.clearContext();
	}

	@Test
	void concurrentRequestsAtAllReplicasTakeEffectOnce() {
		double replays = meters().get("vr.idempotency.replays").functionCounter().count();
		List<CompletableFuture<HttpResponse<String>>> responses = IntStream.range(0, 9)
			.mapToObj((i) -> post(i % 3, "first", "ann", 500))
			.toList();
		assertThat(responses).allSatisfy((response) -> assertThat(response.join().body()).isEqualTo("500"));
		assertThat(post(0, "second", "ann", 1).join().body()).isEqualTo("501");
		assertThat(meters().get("vr.idempotency.replays").functionCounter().count()).isEqualTo(replays + 8);
	}

	@Test
	@Order(Integer.MAX_VALUE)
	void nextPrimaryReplays() {
		int old = cluster.primary();
		assertThat(cluster.replica(old).getBean(Wallets.class).topUp("failover", "bob", 7)).isEqualTo(7);
		cluster.kill(old);
		assertThat(cluster.replica((old + 1) % 3).getBean(Wallets.class).topUp("failover", "bob", 7)).isEqualTo(7);
	}

	@Test
	void misusedKeysAreProblemDetails() {
		post(0, "used", "cem", 1).join();
		assertProblem(post(1, "used", "cem", 2), 422, "idempotency-key-reused");
		assertProblem(post(1, "k".repeat(256), "cem", 2), 400, "invalid-idempotency-key");
		assertThatExceptionOfType(IdempotencyKeyReusedException.class)
			.isThrownBy(() -> bean(Wallets.class).topUp("used", "cem", 2));
		assertThatExceptionOfType(InvalidIdempotencyKeyException.class)
			.isThrownBy(() -> bean(Wallets.class).topUp(null, "cem", 2));
		assertThat(bean(Wallets.class).topUp("k".repeat(255), "cem", 2)).isEqualTo(3);
	}

	@Test
	void headersOfTheAnnotationAndOfThePropertyAreScope() {
		IssueVoucher command = new IssueVoucher(UUID.randomUUID(), 100);
		List<UUID> ids = new ArrayList<>();
		for (String header : List.of("other", "shop", "tenant")) {
			headers = Map.of(header, "x");
			ids.add(bean(VrOperations.class).execute(command));
		}
		headers = Map.of();
		assertThat(ids).doesNotHaveDuplicates().startsWith(bean(VrOperations.class).execute(command));
	}

	@Test
	void replayRunsNoAdvice() {
		SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("dan", "", "ROLE_CLERK"));
		assertThat(bean(Counter.class).topUpTwice("both", "dan")).isEqualTo(2);
		SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("dan", "", "ROLE_FORMER"));
		assertThat(bean(Counter.class).topUpTwice("both", "dan")).isEqualTo(2);
		SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("eve", "", "ROLE_FORMER"));
		assertThatExceptionOfType(AccessDeniedException.class)
			.isThrownBy(() -> bean(Counter.class).topUpTwice("both", "dan"));
	}

	@Test
	void firstJoinedCallWithTheOuterKeyIsRemembered() {
		SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("fay", "", "ROLE_CLERK"));
		assertThat(bean(Counter.class).topUpTwice("joined", "fay")).isEqualTo(2);
		assertThat(bean(Wallets.class).topUp("joined", "fay", 1)).isEqualTo(1);
	}

	@Test
	void fullStoreIsBusyUntilItsKeysExpire() {
		assertThat(bean(Wallets.class).topUp("early", "gus", 1)).isEqualTo(1);
		bean(Counter.class).repeat("large", 20_000);
		try {
			assertProblem(post(1, "late", "gus", 1), 429, "busy");
			assertThat(post(1, "early", "gus", 1).join().body()).isEqualTo("1");
			assertThat(meters().get("vr.idempotency.refusals").functionCounter().count()).isEqualTo(1);
			assertThat(meters().get("vr.idempotency.size").gauge().value()).isGreaterThan(20_000);
		}
		finally {
			cluster.clock().advance(Duration.ofHours(1));
		}
		Awaitility.await().until(() -> meters().get("vr.idempotency.keys").gauge().value() == 0);
		assertThat(bean(Wallets.class).topUp("early", "gus", 1)).isEqualTo(2);
	}

	private static void assertProblem(CompletableFuture<HttpResponse<String>> response, int status, String code) {
		assertThat(response.join().statusCode()).isEqualTo(status);
		assertThat(response.join().body()).contains("\"code\":\"" + code + "\"");
	}

	private static CompletableFuture<HttpResponse<String>> post(int replica, String key, String wallet, long cents) {
		URI uri = URI.create("%s/wallets/%s/top-ups?cents=%s".formatted(cluster.baseUrl(replica), wallet, cents));
		return HTTP.sendAsync(HttpRequest.newBuilder(uri)
			.header("Idempotency-Key", key)
			.POST(HttpRequest.BodyPublishers.noBody())
			.build(), HttpResponse.BodyHandlers.ofString());
	}

	private static <T> T bean(Class<T> type) {
		return cluster.replica(0).getBean(type);
	}

	private static MeterRegistry meters() {
		return cluster.replica(cluster.primary()).getBean(MeterRegistry.class);
	}

	@EnableMethodSecurity
	@Import(Counter.class)
	static class Extras {

		@Bean
		CallInterceptor testHeaders() {
			return (outgoing) -> outgoing.putAll(headers);
		}

	}

	static class Counter {

		private final Wallets wallets;

		Counter(Wallets wallets) {
			this.wallets = wallets;
		}

		@ReplicatedCommand
		public UUID issue(IssueVoucher command, CommandContext context) {
			return context.id();
		}

		@ReplicatedCommand("counter.top-up-twice")
		@PreAuthorize("hasRole('CLERK')")
		public long topUpTwice(@IdempotencyKey String key, String wallet) {
			this.wallets.topUp(key, wallet, 1);
			return this.wallets.topUp(key, wallet, 1);
		}

		@ReplicatedCommand("counter.repeat")
		public String repeat(@IdempotencyKey String key, int length) {
			return "x".repeat(length);
		}

	}

}
