package dev.viewstamped.embedded;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.EventContext;
import dev.viewstamped.EventsMissed;
import dev.viewstamped.MapChange;
import dev.viewstamped.PartitionKey;
import dev.viewstamped.PartitionedMap;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedName;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;
import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import dev.viewstamped.groups.autoconfigure.VrGroupsAutoConfiguration;
import dev.viewstamped.internal.boot.console.Http;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.test.EmbeddedVrCluster;
import io.micrometer.core.instrument.MeterRegistry;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.util.Assert;
import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for what listeners and operators see while an application grows to two groups and
 * shrinks again. Each test continues where the previous one has ended.
 */
@Tag("slow")
@TestMethodOrder(OrderAnnotation.class)
@Tag("thorough")
class GrowingApplicationTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final int ITEMS = 64;

	private static final EmbeddedVrCluster cluster = builder().build();

	private static final Http http = new Http();

	private static final AnnotationConfigApplicationContext client = new AnnotationConfigApplicationContext();

	/** Holds up the handler of {@link Swap}. */
	private static final Semaphore swaps = new Semaphore(0);

	@BeforeAll
	static void start() {
		cluster.start();
		IntStream.range(0, ITEMS).forEach((item) -> vr(0).execute(new Put("old" + item, 1 + item)));
		TestPropertyValues
			.of("vr.mode=client", "vr.group=store", "vr.timing.request-timeout=60s",
					"vr.members=" + cluster.baseUrl(0).replace("http://", ""))
			.applyTo(client);
		client.register(VrAutoConfiguration.class, VrGroupsAutoConfiguration.class, Cache.class, Journal.class);
		client.refresh();
	}

	@AfterAll
	static void close() {
		client.close();
		cluster.close();
	}

	@Test
	@Order(1)
	void singleGroupOwnsEverything() {
		JsonNode overview = overview(0);
		assertThat(overview.get("groups")).singleElement().satisfies((group) -> {
			assertThat(group.get("state").stringValue()).isEqualTo("active");
			assertThat(group.get("slots").intValue()).isEqualTo(4096);
			assertThat(group.get("entries").intValue()).isEqualTo(ITEMS);
		});
		assertThat(meters(0).get("vr.groups.reachable").gauge().value()).isEqualTo(1);
		assertRefused("0", 409, "Group 0 has the global state");
		assertRefused("1", 404, "There is no group 1");
		assertRefused("-1", 400, "'-1' is not the number of a group");
	}

	@Test
	@Order(2)
	void cachesEqualTheStateAfterAGroupHasJoinedUnderLoad() {
		Journal remote = client.getBean(Journal.class);
		await(() -> assertThat(remote.missedUpTo).containsKey(0));
		long before = vr(0).executeForResult(new Put("busy0", 1)).viewstamp().opNumber();
		underLoad(() -> {
			cluster.addGroup();
			cluster.awaitBalanced();
		});
		for (ApplicationContext listening : List.of(member(0), member(1), client)) {
			Map<Integer, Long> missedUpTo = listening.getBean(Journal.class).missedUpTo;
			await(() -> assertThat(missedUpTo.getOrDefault(0, 0L)).as("the old owner reports the move")
				.isGreaterThan(before));
		}
		for (ApplicationContext listening : List.of(member(0), client)) {
			await(() -> assertThat(listening.getBean(Journal.class).missedUpTo).as("the new group is followed")
				.containsKey(1));
		}
		assertCachesEqualTheState(member(0), member(1), client);
	}

	@Test
	@Order(3)
	void listenersHearEachGroupUnderItsNumber() {
		for (int group = 0; group < 2; group++) {
			String item = itemIn(group, "heard");
			long opNumber = vr(0).executeForResult(new Put(item, 1)).viewstamp().opNumber();
			String origin = " in %s at %s".formatted(group, opNumber);
			for (ApplicationContext listening : List.of(member(0), member(1), client)) {
				await(() -> assertThat(listening.getBean(Journal.class).lines)
					.containsOnlyOnce("changed " + item + origin, "published " + item + origin));
			}
			Mailer mailer = member(group).getBean(Mailer.class);
			await(() -> assertThat(mailer.sent).contains(item + origin));
			assertThat(member(1 - group).getBean(Mailer.class).sent).doesNotContain(item + origin);
		}
	}

	@Test
	@Order(3)
	void furtherGroupHearsTheGlobalState() {
		long opNumber = vr(1).executeForResult(new Announce("sale")).viewstamp().opNumber();
		for (ApplicationContext listening : List.of(member(1), client)) {
			await(() -> assertThat(listening.getBean(Journal.class).lines)
				.contains("announced sale in 0 at " + opNumber));
		}
	}

	@Test
	@Order(3)
	void eitherGroupDescribesBoth() {
		for (int asked = 0; asked < 2; asked++) {
			int own = asked;
			assertThat(http.json(url(own, "")).get("groupNumber").intValue()).isEqualTo(own);
			await(() -> {
				JsonNode overview = overview(own);
				assertThat(overview.get("slotsToMove").intValue()).isZero();
				assertThat(overview.get("moves")).isEmpty();
				for (int number = 0; number < 2; number++) {
					JsonNode group = overview.get("groups").get(number);
					JsonNode node = http.json(url(number, ""));
					assertThat(group.get("id")).isEqualTo(node.get("groupId"));
					assertThat(group.at("/primary/memberId")).isEqualTo(node.get("memberId"));
					assertThat(group.get("slots").intValue()).isEqualTo(group.get("targetSlots").intValue())
						.isEqualTo(
								StringUtils.countOccurrencesOf(overview.get("slotOwners").stringValue(), "" + number))
						.isEqualTo((int) meters(number).get("vr.slots.owned").gauge().value());
				}
				assertThat(overview.at("/groups/0/entries").intValue() + overview.at("/groups/1/entries").intValue())
					.isEqualTo(state(vr(0)).size());
				assertThat(meters(own).get("vr.groups.reachable").gauge().value()).isEqualTo(2);
			});
		}
		assertThat(meters(1).get("vr.slots.moved").functionCounter().count()).isPositive();
	}

	@Test
	@Order(4)
	void lockIsShownWithItsCommandAndCoordinator() {
		CompletableFuture<?> swap = vr(0).submit(new Swap(itemIn(0, "swap"), itemIn(1, "swap")));
		try {
			await(() -> assertThat(overview(1).get("oldestLocks")).singleElement().satisfies((lock) -> {
				assertThat(lock.get("command").stringValue()).isEqualTo("store.swap");
				assertThat(lock.get("group").intValue()).isEqualTo(1);
				assertThat(lock.get("coordinator").intValue()).isZero();
				assertThat(lock.get("partitions").intValue()).isEqualTo(1);
			}));
			await(() -> assertThat(meters(1).get("vr.partition.lock.oldest").timeGauge().value()).isPositive());
		}
		finally {
			swaps.release();
		}
		assertThat(swap).succeedsWithin(TIMEOUT);
		await(() -> {
			assertThat(meters(1).get("vr.partition.lock.oldest").timeGauge().value()).isZero();
			assertThat(meters(0).get("vr.transactions").tag("outcome", "committed").functionCounter().count())
				.isPositive();
		});
		assertThat(meters(0).getMeters()).extracting((meter) -> meter.getId().getName())
			.contains("vr.transaction.fetches", "vr.partition.waits");
	}

	@Test
	@Order(5)
	void drainWaitsForAParkedEventAndLeavesTheCachesCorrect() {
		vr(0).execute(new Put(itemIn(1, Mailer.UNDELIVERABLE), 1));
		await(() -> assertThat(http.json(url(1, "/events/parked")).get("events")).hasSize(1));
		assertRefused("2", 404, "There is no group 2");
		underLoad(() -> {
			assertThat(http.status("DELETE", url(1, "/groups/1"))).isEqualTo(202);
			await(() -> assertThat(overview(0).at("/groups/1/waitingFor").asString(""))
				.startsWith("the delivery of 1 pending or parked events"));
		});
		assertThat(http.status("DELETE", url(0, "/groups/1"))).isEqualTo(202);
		assertThat(overview(0).at("/groups/1/state").stringValue()).isEqualTo("draining");
		String key = http.json(url(1, "/events/parked")).at("/events/0/key").stringValue();
		assertThat(http.status("DELETE", url(1, "/events/" + key))).isEqualTo(200);
		await(() -> {
			assertThat(overview(0).get("groups")).hasSize(1);
			assertThat(overview(1).at("/groups/1/state").stringValue()).isEqualTo("retired");
		});
		assertCachesEqualTheState(member(0), member(1), client);
		await(() -> assertThat(Thread.getAllStackTraces().keySet()).extracting(Thread::getName)
			.doesNotContain("vr-event-poll-1"));
	}

	@Test
	@Order(6)
	void entriesThatOnlyMovedWereNeverReportedAsChanges() {
		assertThat(member(0).getBean(Journal.class).lines).filteredOn((line) -> line.startsWith("changed old"))
			.hasSize(ITEMS);
		assertThat(member(1).getBean(Journal.class).lines).noneMatch((line) -> line.startsWith("changed old"));
	}

	@Test
	@Order(7)
	void unreachableGroupAffectsNeitherTheOverviewNorReadiness() {
		cluster.kill(0);
		JsonNode overview = overview(1);
		assertThat(overview.at("/groups/0/reachable").booleanValue()).isFalse();
		assertThat(overview.at("/groups/0/problem").stringValue()).isNotEmpty();
		assertThat(overview.at("/groups/0/slots").intValue()).isEqualTo(4096);
		assertThat(overview.at("/groups/0").has("primary")).isFalse();
		assertThat(overview.at("/groups/1/reachable").booleanValue()).isTrue();
		assertThat(http.status("GET", cluster.group(1).baseUrl(0) + "/actuator/health/readiness")).isEqualTo(200);
	}

	@Test
	@Order(8)
	void groupThatIsDownIsNotDrained() {
		try (EmbeddedVrCluster two = builder().groups(2).build()) {
			two.start();
			String groups = two.baseUrl(0) + "/actuator/vr/groups";
			two.group(1).kill(0);
			await(() -> assertThat(http.json(groups).at("/groups/1/reachable").booleanValue()).isFalse());
			HttpResponse<String> response = http.send("DELETE", groups + "/1");
			assertThat(response.body()).contains("Group 1 has no reachable primary");
			assertThat(response.statusCode()).isEqualTo(503);
			assertThat(http.json(groups).at("/groups/1/state").stringValue()).isEqualTo("active");
		}
	}

	private static EmbeddedVrCluster.Builder builder() {
		return EmbeddedVrCluster.of(Application.class)
			.property("vr.transport.trusted-network", true)
			.size(1)
			.properties(Map.of("vr.group", "store", "vr.timing.request-timeout", TIMEOUT, "vr.limits.command-time",
					TIMEOUT, "management.endpoints.web.exposure.include", "health,vr", "management.endpoint.vr.access",
					"unrestricted"))
			.timeout(TIMEOUT);
	}

	/**
	 * Add, change and remove entries while the action runs.
	 */
	private static void underLoad(Runnable action) {
		AtomicBoolean done = new AtomicBoolean();
		VrOperations vr = vr(0);
		CompletableFuture<?> load = CompletableFuture.runAsync(() -> {
			Random random = new Random(1);
			while (!done.get()) {
				vr.execute(new Put("busy" + random.nextInt(ITEMS), random.nextInt(4)));
			}
		}, (task) -> new Thread(task).start());
		try {
			action.run();
		}
		finally {
			done.set(true);
		}
		assertThat(load).succeedsWithin(TIMEOUT);
	}

	private static void assertCachesEqualTheState(ApplicationContext... listening) {
		Map<String, Integer> state = state(vr(0));
		for (ApplicationContext context : listening) {
			await(() -> assertThat(context.getBean(Cache.class).stock).isEqualTo(state));
		}
	}

	private static void assertRefused(String group, int status, String message) {
		HttpResponse<String> response = http.send("DELETE", url(0, "/groups/" + group));
		assertThat(response.body()).contains(message);
		assertThat(response.statusCode()).isEqualTo(status);
	}

	private static void await(ThrowingRunnable assertion) {
		Awaitility.await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(10)).untilAsserted(assertion);
	}

	private static Map<String, Integer> state(VrOperations vr) {
		Map<String, Integer> all = new HashMap<>();
		vr.queryAll(new AllStock()).forEach(all::putAll);
		return all;
	}

	private static String itemIn(int group, String prefix) {
		String owners = overview(0).get("slotOwners").stringValue();
		return IntStream.range(0, 100)
			.mapToObj((number) -> prefix + number)
			.filter((item) -> owners.charAt(Partition.of(item).slot()) == '0' + group)
			.findFirst()
			.orElseThrow();
	}

	private static JsonNode overview(int group) {
		return http.json(url(group, "/groups"));
	}

	private static String url(int group, String path) {
		return cluster.group(group).baseUrl(0) + "/actuator/vr" + path;
	}

	private static ApplicationContext member(int group) {
		return cluster.group(group).replica(0);
	}

	private static VrOperations vr(int group) {
		return member(group).getBean(VrOperations.class);
	}

	private static MeterRegistry meters(int group) {
		return member(group).getBean(MeterRegistry.class);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ Store.class, Cache.class, Journal.class, Mailer.class })
	static class Application {

	}

	/**
	 * Sets the stock of an item, or removes the item if there is none.
	 */
	record Put(@PartitionKey String item, int count) implements Command<Void> {

	}

	@ReplicatedName("store.swap")
	record Swap(@PartitionKey String first, @PartitionKey String second) implements Command<Void> {

	}

	record Announce(String text) implements Command<Void> {

	}

	record AllStock() implements Query<Map<String, Integer>> {

	}

	record Stocked(String item) {

	}

	static class Store {

		private final PartitionedMap<String, Integer> stock;

		private final ReplicatedMap<String, Boolean> announcements;

		Store(ReplicatedState state) {
			this.stock = state.partitionedMap("stock", String.class, Integer.class);
			this.announcements = state.map("announcements", String.class, Boolean.class);
		}

		@ReplicatedCommand
		void put(Put command, CommandContext context) {
			if (command.count() == 0) {
				this.stock.remove(command.item());
			}
			else {
				this.stock.put(command.item(), command.count());
			}
			if (!command.item().startsWith("busy")) {
				context.publish(new Stocked(command.item()));
			}
		}

		@ReplicatedCommand
		void swap(Swap command) {
			swaps.acquireUninterruptibly();
			int first = this.stock.getOrDefault(command.first(), 1);
			this.stock.put(command.first(), this.stock.getOrDefault(command.second(), 2));
			this.stock.put(command.second(), first);
		}

		@ReplicatedCommand
		void announce(Announce command) {
			this.announcements.put(command.text(), true);
		}

		@ReplicatedQuery
		Map<String, Integer> all(AllStock query) {
			return this.stock.entries().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
		}

	}

	static class Cache {

		final Map<String, Integer> stock = new ConcurrentHashMap<>();

		private final VrOperations vr;

		Cache(VrOperations vr) {
			this.vr = vr;
		}

		@ReplicatedEventListener(map = "stock", delivery = Delivery.EVERY_INSTANCE)
		void changed(MapChange<String, Integer> change) {
			this.stock.compute(change.key(), (item, before) -> change.after());
		}

		@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
		void missed(EventsMissed missed) {
			Map<String, Integer> all = state(this.vr);
			this.stock.keySet().retainAll(all.keySet());
			this.stock.putAll(all);
		}

	}

	static class Journal {

		final Queue<String> lines = new ConcurrentLinkedQueue<>();

		final Map<Integer, Long> missedUpTo = new ConcurrentHashMap<>();

		@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
		void missed(EventsMissed missed) {
			this.missedUpTo.put(missed.group(), missed.opNumber());
		}

		@ReplicatedEventListener(map = "stock", delivery = Delivery.EVERY_INSTANCE)
		void changed(MapChange<String, Integer> change) {
			if (!change.key().startsWith("busy")) {
				this.lines.add("changed %s in %s at %s".formatted(change.key(), change.group(), change.opNumber()));
			}
		}

		@ReplicatedEventListener(map = "announcements", delivery = Delivery.EVERY_INSTANCE)
		void announced(MapChange<String, Boolean> change) {
			this.lines.add("announced %s in %s at %s".formatted(change.key(), change.group(), change.opNumber()));
		}

		@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
		void published(Stocked event, EventContext context) {
			this.lines.add("published %s in %s at %s".formatted(event.item(), context.group(), context.opNumber()));
		}

	}

	static class Mailer {

		static final String UNDELIVERABLE = "undeliverable";

		final Queue<String> sent = new ConcurrentLinkedQueue<>();

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "Mailer.send", maxAttempts = 1)
		void send(Stocked event, EventContext context) {
			Assert.state(!event.item().startsWith(UNDELIVERABLE), "No such address");
			this.sent.add("%s in %s at %s".formatted(event.item(), context.group(), context.opNumber()));
		}

	}

}
