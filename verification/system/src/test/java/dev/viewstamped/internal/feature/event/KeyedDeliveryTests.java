package dev.viewstamped.internal.feature.event;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import dev.viewstamped.CommandContext;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.EventContext;
import dev.viewstamped.PartitionKey;
import dev.viewstamped.PartitionedMap;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.event.OutboxOperations.CountEvents;
import dev.viewstamped.internal.feature.event.OutboxOperations.ListEvents;
import dev.viewstamped.internal.feature.event.OutboxOperations.RetryEvent;
import dev.viewstamped.internal.feature.lock.BreakLock;
import dev.viewstamped.internal.feature.lock.ListLocks;
import dev.viewstamped.internal.feature.lock.ListLocks.ListedLock;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.handler.execution.ChangeFeed;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.web.context.WebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests outbox listeners with an ordering key.
 */
@Tag("thorough")
@Timeout(120)
class KeyedDeliveryTests {

	private static final Queue<Posted> RECEIVED = new ConcurrentLinkedQueue<>();

	private static final AtomicInteger FAILURES = new AtomicInteger();

	private static final AtomicInteger FAILURES_BEFORE = new AtomicInteger();

	private static volatile Consumer<Posted> receiver = (_) -> {
	};

	@BeforeEach
	void reset() {
		RECEIVED.clear();
		FAILURES.set(0);
		receiver = (_) -> {
		};
	}

	private static EmbeddedVrCluster start(Class<?> listener, int size) {
		EmbeddedVrCluster cluster = EmbeddedVrCluster.of(Application.class, Mailbox.class, listener)
			.size(size)
			.property("vr.locks.lease", "2s")
			.build();
		cluster.start();
		return cluster;
	}

	private static void refuse(Predicate<Posted> refused) {
		receiver = (event) -> {
			if (refused.test(event)) {
				FAILURES.incrementAndGet();
				throw new IllegalStateException("Refused");
			}
		};
	}

	private static List<Integer> numbersOf(int tenant) {
		return RECEIVED.stream().filter((event) -> event.tenant() == tenant).map(Posted::number).distinct().toList();
	}

	private static void awaitReceived(int count) {
		Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> Set.copyOf(RECEIVED).size() == count);
	}

	@Test
	void keysRunAtOnceUpToTheConcurrency() {
		CyclicBarrier together = new CyclicBarrier(4);
		AtomicInteger inside = new AtomicInteger();
		AtomicInteger most = new AtomicInteger();
		receiver = (event) -> {
			most.accumulateAndGet(inside.incrementAndGet(), Math::max);
			if (event.number() == 0) {
				assertThatCode(together::await).doesNotThrowAnyException();
			}
			inside.decrementAndGet();
		};
		try (EmbeddedVrCluster cluster = start(Keyed.class, 1)) {
			cluster.replica(0).getBean(Mailbox.class).post(0, 4, 0, 50);
			cluster.replica(0).getBean(Mailbox.class).post(0, 12, 50, 60);
			awaitReceived(320);
			assertThat(most).hasValue(4);
			assertThat(RECEIVED).hasSize(320);
			IntStream.range(0, 12).forEach((tenant) -> assertThat(numbersOf(tenant)).isSorted());
		}
	}

	@Test
	void otherKeysGoOnBesideAFailingOneAlsoAfterAFailover() {
		refuse((event) -> event.tenant() == 0);
		try (EmbeddedVrCluster cluster = start(Keyed.class, 3)) {
			int primary = cluster.primary();
			Mailbox mailbox = cluster.replica((primary + 1) % 3).getBean(Mailbox.class);
			mailbox.post(0, 1, 0, 300);
			mailbox.post(1, 3, 0, 10);
			awaitReceived(20);
			cluster.kill(primary);
			mailbox.post(1, 3, 10, 20);
			awaitReceived(40);
			refuse((_) -> false);
			awaitReceived(340);
			IntStream.range(0, 3).forEach((tenant) -> assertThat(numbersOf(tenant)).isSorted());
			VrOperations vr = cluster.replica((primary + 1) % 3).getBean(VrOperations.class);
			Awaitility.await().until(() -> vr.query(new CountEvents()).isEmpty());
		}
	}

	@Test
	void hangingKeyHoldsUpNoOtherAfterItsLockWasLost() {
		CompletableFuture<Void> answer = new CompletableFuture<>();
		AtomicInteger calls = new AtomicInteger();
		receiver = (event) -> {
			if (event.tenant() == 0) {
				calls.incrementAndGet();
				answer.join();
			}
		};
		try (EmbeddedVrCluster cluster = start(Keyed.class, 1)) {
			Mailbox mailbox = cluster.replica(0).getBean(Mailbox.class);
			mailbox.post(0, 2, 0, 1);
			awaitReceived(1);
			VrOperations vr = cluster.replica(0).getBean(VrOperations.class);
			ListedLock held = vr.query(new ListLocks("outbox:", 1)).getFirst();
			vr.execute(new BreakLock(held.lock(), held.fencingToken()));
			Awaitility.await()
				.atMost(Duration.ofSeconds(30))
				.until(() -> vr.query(new ListLocks("outbox:", 1))
					.stream()
					.anyMatch((next) -> next.fencingToken() > held.fencingToken()));
			mailbox.post(1, 2, 1, 2);
			awaitReceived(2);
			assertThat(calls).hasValue(1);
			answer.complete(null);
			awaitReceived(3);
		}
	}

	@Test
	void formerPrimaryGivesUpAKeyThatHangs() {
		CompletableFuture<Void> answer = new CompletableFuture<>();
		receiver = (event) -> {
			if (event.tenant() == 0) {
				answer.join();
			}
		};
		try (EmbeddedVrCluster cluster = start(Keyed.class, 3)) {
			int primary = cluster.primary();
			Mailbox mailbox = cluster.replica(primary).getBean(Mailbox.class);
			mailbox.post(0, 2, 0, 1);
			awaitReceived(1);
			cluster.replica(primary)
				.getBean(VrNode.class)
				.operate(OperatorCommand.TRANSFER_LEADERSHIP, 0, List.of(), Duration.ofMinutes(1))
				.join();
			Awaitility.await().until(() -> cluster.primary() != primary);
			mailbox.post(1, 2, 1, 2);
			try {
				awaitReceived(2);
			}
			finally {
				answer.complete(null);
			}
			awaitReceived(3);
		}
	}

	@Test
	void failingKeyIsRefusedAtHalfOfTheShareAndIsShown() {
		refuse((event) -> event.tenant() == 7);
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(Application.class, Mailbox.class, Keyed.class)
			.size(1)
			.property("vr.limits.state-size", "4MB")
			.property("management.endpoints.web.exposure.include", "vr")
			.property("management.endpoint.vr.show-values", "always")
			.build()) {
			cluster.start();
			Mailbox mailbox = cluster.replica(0).getBean(Mailbox.class);
			assertThatExceptionOfType(CommandRejectedException.class)
				.isThrownBy(() -> IntStream.range(0, 5000).forEach((number) -> mailbox.post(7, 8, number, number + 1)))
				.withMessageContaining("one of its keys");
			mailbox.post(0, 7, 0, 20);
			awaitReceived(140);
			assertThat(MockMvcTester.from((WebApplicationContext) cluster.replica(0)).get().uri("/actuator/vr/events"))
				.bodyJson()
				.extractingPath("$.listeners[0].largestKey.key")
				.isEqualTo("7");
		}
	}

	@Test
	void eventsOfOneKeyDoNotWaitForTheirAcknowledgements() {
		try (EmbeddedVrCluster cluster = start(Keyed.class, 1)) {
			ChangeFeed log = cluster.replica(0).getBean(ReplicaGroup.class).service().changes();
			long before = log.appliedNumber();
			cluster.replica(0).getBean(Mailbox.class).post(0, 1, 0, 200);
			awaitReceived(200);
			assertThat(log.appliedNumber() - before).isLessThan(100);
		}
	}

	@Test
	void badEventOfAListIsParkedAlone() {
		refuse((event) -> event.number() == 77);
		try (EmbeddedVrCluster cluster = start(Listing.class, 1)) {
			cluster.replica(0).getBean(Mailbox.class).post(0, 1, 0, 300);
			awaitReceived(299);
			assertThat(numbersOf(0)).isSorted();
			assertThat(cluster.replica(0).getBean(VrOperations.class).query(new ListEvents(true, null, true)).items())
				.singleElement()
				.satisfies((parked) -> assertThat(parked.json()).contains("77"));
		}
	}

	@Test
	void oneMethodForASealedTypeKeepsTheOrderOfItsEvents() {
		try (EmbeddedVrCluster cluster = start(Sealed.class, 1)) {
			cluster.replica(0).getBean(Mailbox.class).post(0, 3, 0, 20);
			awaitReceived(60);
			IntStream.range(0, 3).forEach((tenant) -> assertThat(numbersOf(tenant)).isSorted());
		}
	}

	@Test
	void slowFailuresTakeTurnsWithOtherKeysOnOneThread() {
		refuse((event) -> {
			LockSupport.parkNanos((event.tenant() < 30) ? 20_000_000 : 0);
			return event.tenant() < 30;
		});
		try (EmbeddedVrCluster cluster = start(Serial.class, 1)) {
			cluster.replica(0).getBean(Mailbox.class).post(0, 31, 0, 1);
			awaitReceived(1);
			assertThat(FAILURES_BEFORE).as("one retry for each first attempt").hasValueLessThan(66);
		}
	}

	@Test
	void parkedEventLetsItsKeyGoOnAndCanBeRetried() {
		refuse((event) -> event.number() == 0);
		try (EmbeddedVrCluster cluster = start(Parking.class, 1)) {
			VrOperations vr = cluster.replica(0).getBean(VrOperations.class);
			cluster.replica(0).getBean(Mailbox.class).post(0, 1, 0, 3);
			awaitReceived(2);
			assertThat(FAILURES).hasValue(2);
			refuse((_) -> false);
			vr.execute(new RetryEvent(vr.query(new ListEvents(true, null, false)).items().getFirst().key()));
			awaitReceived(3);
			assertThat(numbersOf(0)).containsExactly(1, 2, 0);
		}
	}

	@Test
	void receiverThatIsDownIsNotTriedWithEveryKey() {
		Set<Integer> tried = ConcurrentHashMap.newKeySet();
		refuse((event) -> {
			tried.add(event.tenant());
			return true;
		});
		try (EmbeddedVrCluster cluster = start(Keyed.class, 1)) {
			cluster.replica(0).getBean(Mailbox.class).post(0, 3000, 0, 1);
			Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> FAILURES.get() >= 1500);
			VrOperations vr = cluster.replica(0).getBean(VrOperations.class);
			assertThat(tried.size()).isLessThanOrEqualTo(Lanes.MAX_FAILING + 8);
			refuse((_) -> false);
			awaitReceived(3000);
			Awaitility.await().until(() -> vr.query(new CountEvents()).isEmpty());
		}
	}

	@Test
	void eachGroupDeliversItsEvents() {
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(Application.class, PartitionedMailbox.class, Keyed.class)
			.size(1)
			.groups(2)
			.build()) {
			cluster.start();
			PartitionedMailbox mailbox = cluster.group(0).replica(0).getBean(PartitionedMailbox.class);
			IntStream.range(0, 40).forEach((i) -> mailbox.post(i % 20, i / 20));
			awaitReceived(40);
			IntStream.range(0, 20).forEach((tenant) -> assertThat(numbersOf(tenant)).containsExactly(0, 1));
		}
	}

	@Test
	void workersWithoutAWebServerFormAnEmbeddedCluster() {
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(Application.class, Mailbox.class, Keyed.class)
			.property("spring.main.web-application-type", "none")
			.build()) {
			cluster.start();
			cluster.replica(1).getBean(Mailbox.class).post(0, 2, 0, 1);
			awaitReceived(2);
		}
	}

	@Test
	void keyThatCannotWorkFailsTheStart() {
		Map.of(Misspelled.class, "'tennant'", Unkeyed.class, "'concurrency' is 2", Incomparable.class,
				"does not implement equals")
			.forEach((listener, message) -> assertThatThrownBy(() -> start(listener, 1))
				.hasStackTraceContaining(message));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

	sealed interface Mail {

		int tenant();

	}

	record Posted(int tenant, int number) implements Mail {
	}

	record Signed(byte[] signature) {
	}

	static class Mailbox {

		private final CommandContext context;

		Mailbox(CommandContext context) {
			this.context = context;
		}

		@ReplicatedCommand("post")
		void post(int fromTenant, int toTenant, int fromNumber, int toNumber) {
			for (int number = fromNumber; number < toNumber; number++) {
				for (int tenant = fromTenant; tenant < toTenant; tenant++) {
					this.context.publish(new Posted(tenant, number));
				}
			}
		}

	}

	static class PartitionedMailbox {

		private final PartitionedMap<Integer, Integer> latest;

		private final CommandContext context;

		PartitionedMailbox(ReplicatedState state, CommandContext context) {
			this.latest = state.partitionedMap("latest", Integer.class, Integer.class);
			this.context = context;
		}

		@ReplicatedCommand("post")
		void post(@PartitionKey int tenant, int number) {
			this.latest.put(tenant, number);
			this.context.publish(new Posted(tenant, number));
		}

	}

	static class Keyed {

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "Keyed.on", orderingKey = "tenant",
				concurrency = 4)
		void on(Posted event) {
			receiver.accept(event);
			RECEIVED.add(event);
		}

	}

	static class Serial {

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "Serial.on", orderingKey = "tenant")
		void on(Posted event) {
			receiver.accept(event);
			FAILURES_BEFORE.set(FAILURES.get());
			RECEIVED.add(event);
		}

	}

	static class Parking {

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "Parking.on", orderingKey = "tenant",
				maxAttempts = 2)
		void on(Posted event) {
			receiver.accept(event);
			RECEIVED.add(event);
		}

	}

	static class Listing {

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "Listing.on", maxAttempts = 1)
		void on(List<Posted> events, List<EventContext> contexts) {
			assertThat(contexts).hasSameSizeAs(events).doesNotHaveDuplicates();
			events.forEach(receiver);
			RECEIVED.addAll(events);
		}

	}

	static class Sealed {

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "Sealed.on", orderingKey = "tenant",
				concurrency = 2)
		void on(Mail event) {
			RECEIVED.add((Posted) event);
		}

	}

	static class Misspelled {

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "Misspelled.on", orderingKey = "tennant")
		void on(Posted event) {
		}

	}

	static class Unkeyed {

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "Unkeyed.on", concurrency = 2)
		void on(Posted event) {
		}

	}

	static class Incomparable {

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "Incomparable.on", orderingKey = "signature")
		void on(Signed event) {
		}

	}

}
