package com.example.groups;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import com.example.groups.NoteCache.AllNotes;
import com.example.groups.Wallets.Booked;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.EventsMissed;
import dev.viewstamped.PartitionKey;
import dev.viewstamped.PartitionedMap;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.aop.Advisor;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Role;
import org.springframework.util.Assert;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Runs the examples of {@code docs/guide/events.md} and {@code docs/operations/groups.md}
 * with two groups.
 */
@Tag("slow")
class SeveralGroupsTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final UnreliableStatements statements = new UnreliableStatements();

	private static final EmbeddedVrCluster cluster = EmbeddedVrCluster.of(Application.class)
		.size(1)
		.groups(2)
		.properties(Map.of("vr.timing.request-timeout", TIMEOUT, "vr.limits.command-time", TIMEOUT,
				"vr.limits.state-size", "64MB", "management.endpoints.web.exposure.include", "vr",
				"management.endpoint.vr.show-values", "always"))
		.timeout(TIMEOUT)
		.build();

	@BeforeAll
	static void start() {
		cluster.start();
		cluster.awaitBalanced();
	}

	@AfterAll
	static void close() {
		cluster.close();
	}

	@Test
	void receiverHasEachEventOnceAndInTheOrderOfItsKey() {
		String here = keysIn(0, 1).get(0);
		List<String> there = keysIn(1, 2);
		Wallets wallets = bean(Wallets.class);
		wallets.pay(there.get(0), there.get(1), UnreliableStatements.LATE);
		wallets.pay(here, there.get(1), 2);
		await().atMost(TIMEOUT).until(() -> statements.arrivals.contains(new Booked(there.get(1), 2, 2)));
		assertThat(statements.of(there.get(1))).as("group 0 has overtaken group 1").isEmpty();
		statements.reachable = true;
		await().atMost(TIMEOUT).until(() -> statements.arrivals.size() >= 8);
		assertThat(statements.of(there.get(1))).extracting(Booked::cents)
			.containsExactly(UnreliableStatements.LATE, 2L);
		assertThat(statements.of(here)).extracting(Booked::cents).containsExactly(-2L);
	}

	@Test
	@Tag("thorough")
	void cacheReloadsMoreThanFitsIntoAReply() {
		List<String> keys = Stream.concat(keysIn(0, 2).stream(), keysIn(1, 35).stream()).toList();
		keys.forEach((key) -> bean(Notes.class).write(key, 500_000));
		VrOperations vr = bean(VrOperations.class);
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(() -> vr.queryAll(new AllNotes()))
			.withMessageContaining("Send it with queryAllInPages");
		NoteCache cache = new NoteCache(vr);
		cache.notes.put("removed", "");
		cache.missed(new EventsMissed(1));
		assertThat(cache.notes.keySet()).containsExactlyInAnyOrderElementsOf(keys);
		assertThat(vr.queryAllInPages(new AllNotes()).spliterator().trySplit()).as("pages that are read ahead")
			.isNull();
		assertThat(vr.queryAllInPages(new AllNotes()).mapToInt(Map::size).max()).hasValue(2);
	}

	@Test
	void adviceThatCatchesCommitsTheFailedAttemptInNoGroup() {
		List<String> keys = List.of(keysIn(0, 1).get(0), keysIn(1, 1).get(0));
		Counters counters = bean(Counters.class);
		assertThat(counters.count(keys, true)).isEqualTo(List.of(1L, 1L));
		assertThat(counters.count(keys, false)).isEqualTo(List.of(2L, 2L));
	}

	@Test
	void endpointNamesTheGroupOfAKey() {
		String owners = get("").get("slotOwners").stringValue();
		for (String path : List.of("/notes/ann/2026", "/notes/42", "/pages/42", "/shelves/TOP")) {
			assertThat(get(path).get("group").intValue())
				.isEqualTo(owners.charAt(get(path).get("slot").intValue()) - '0');
		}
		assertThat(get("/notes/42").get("slot")).as("the type of a key decides")
			.isNotEqualTo(get("/pages/42").get("slot"));
		assertThat(get("/pages/ann").get("message").stringValue()).contains("is not a Long");
		assertThat(get("/nothing/ann").get("message").stringValue()).contains("no partitioned map");
		assertThat(get("/notes").get("message").stringValue()).contains("/groups/{map}/{key}");
	}

	@Test
	void listingSaysWhichPartItIsAndLookupNamesTheGroup() {
		String key = keysIn(1, 2).get(1);
		bean(Counters.class).count(List.of(key), false);
		for (String part : List.of("maps", "maps/counts", "indexes", "migrations", "timers", "events/pending")) {
			assertThat(read(part).path("groupNumber").asInt(-1)).as(part).isZero();
		}
		JsonNode listing = read("maps/counts");
		assertThat(listing.path("partial").asString()).contains("only the entries of group 0");
		assertThat(listing.findValuesAsString("key")).doesNotContain(key);
		for (String path : List.of("maps/counts", "entries/counts")) {
			await().atMost(TIMEOUT)
				.untilAsserted(() -> assertThat(read(path + "?key=" + key).path("message").asString())
					.startsWith("Group 1 has this partition"));
		}
	}

	private static List<String> keysIn(int group, int count) {
		return Stream.iterate(0, (number) -> number + 1)
			.map((number) -> "key" + number)
			.filter((key) -> get("/notes/" + key).get("group").intValue() == group)
			.limit(count)
			.toList();
	}

	private static JsonNode get(String path) {
		return read("groups" + path);
	}

	private static JsonNode read(String path) {
		return RestClient.create()
			.get()
			.uri(cluster.baseUrl(0) + "/actuator/vr/" + path)
			.exchangeForRequiredValue((request, response) -> JsonMapper.shared().readTree(response.getBody()));
	}

	private static <T> T bean(Class<T> type) {
		return cluster.replica(0).getBean(type);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ Notes.class, NoteCache.class, Wallets.class, Counters.class })
	static class Application {

		@Bean
		Statements statements() {
			return statements;
		}

		@Bean
		@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
		static Advisor fallback() {
			NameMatchMethodPointcutAdvisor advisor = new NameMatchMethodPointcutAdvisor((MethodInterceptor) (call) -> {
				try {
					return call.proceed();
				}
				catch (IllegalStateException ex) {
					return call.getMethod().invoke(call.getThis(), call.getArguments()[0], false);
				}
			});
			advisor.setMappedName("count");
			advisor.setClassFilter(Counters.class::equals);
			return advisor;
		}

	}

	static class Counters {

		private final PartitionedMap<String, Long> counts;

		Counters(ReplicatedState state) {
			this.counts = state.partitionedMap("counts", String.class, Long.class);
			state.partitionedMap("shelves", Shelf.class, String.class);
		}

		@ReplicatedCommand("count")
		public List<Long> count(@PartitionKey List<String> keys, boolean fails) {
			List<Long> counted = keys.stream().map((key) -> this.counts.merge(key, 1L, Long::sum)).toList();
			Assert.state(!fails, "The gateway is down");
			return counted;
		}

	}

	enum Shelf {

		TOP;

		@Override
		public String toString() {
			return "The top shelf";
		}

	}

	/**
	 * Is unreachable for the events of one payment, and loses its first reply to each
	 * event.
	 */
	static class UnreliableStatements extends Statements {

		static final long LATE = 7;

		final List<Booked> arrivals = new CopyOnWriteArrayList<>();

		volatile boolean reachable;

		@Override
		void receive(UUID id, Booked event) {
			Assert.state(this.reachable || Math.abs(event.cents()) != LATE, "No connection");
			boolean repeated = this.arrivals.contains(event);
			super.receive(id, event);
			this.arrivals.add(event);
			Assert.state(repeated, "No reply");
		}

	}

}
