package dev.viewstamped.internal.feature.event;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.EventContext;
import dev.viewstamped.EventsMissed;
import dev.viewstamped.FeedEvent;
import dev.viewstamped.MapChange;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.layout.StandardLayout;
import dev.viewstamped.internal.handler.HandlerRegistry;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.handler.execution.ChangeListener.Change;
import dev.viewstamped.internal.handler.execution.EncodedChange;
import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.protocol.state.OldPages;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateMaps;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.thread.GroupThreads;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.scheduling.annotation.Async;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

@Timeout(60)
class EventListenersTests {

	private final DefaultListableBeanFactory beans = new DefaultListableBeanFactory();

	private final ReplicatedMaps maps = new ReplicatedMaps(new PayloadMapper());

	private final ReplicatedMap<String, Integer> stock = this.maps.map("stock", String.class, Integer.class);

	private final PayloadMapper mapper = new PayloadMapper();

	private final ServiceStateMachine service = new ServiceStateMachine(new HandlerRegistry(this.mapper, false),
			this.mapper, this.maps, 0, 1 << 20, new StateMaps(StandardLayout.DEFAULT, OldPages.unbounded()), true,
			Long.MAX_VALUE, System::nanoTime);

	private final RecentChanges recent = new RecentChanges(this.maps, this.service.changes(), 16 << 20,
			System::nanoTime);

	private final VrOperations operations = mock(VrOperations.class);

	private final ReplicatedLocks locks = mock(ReplicatedLocks.class);

	private volatile boolean primary;

	private final EventPublisher publisher = EventPublisher.plugInto(this.service);

	private final GroupThreads threads = new GroupThreads();

	private final OutboxListeners outbox = new OutboxListeners(this.service, this.publisher, 1, this.operations,
			this.locks, () -> this.primary, this.threads);

	private final EventListeners listeners = new EventListeners(this.maps, this.publisher, this.recent, this.outbox,
			this.threads);

	@AfterEach
	void stop() {
		this.listeners.stop(Duration.ofSeconds(5));
	}

	@Test
	void slowListenerDoesNotBlockOthersAndIsNotifiedOfMissedEvents() throws InterruptedException {
		Slow slow = new Slow();
		Quick quick = new Quick();
		start(slow, quick);
		change(1);
		assertThat(slow.received.take()).isEqualTo("1");
		change(2);
		assertThat(quick.received.take()).isEqualTo("1");
		assertThat(quick.received.take()).isEqualTo("2");
		int last = 3 + (1 << 16);
		for (int opNumber = 3; opNumber <= last; opNumber++) {
			change(opNumber);
		}
		slow.latch.countDown();
		assertThat(slow.received.take()).as("the listener has the whole ring buffer's time to rebuild")
			.isEqualTo("missed up to " + last);
		change(last + 1);
		assertThat(slow.received.take()).isEqualTo(String.valueOf(last + 1));
		assertThat(this.listeners.missed()).isGreaterThanOrEqualTo(last - 1);
	}

	@Test
	void restoredStateIsReportedAsMissedEvents() throws InterruptedException {
		Slow bean = new Slow();
		start(bean);
		this.service.restore(7, Snapshot.EMPTY);
		assertThat(bean.received.take()).isEqualTo("missed up to 7");
		change(8);
		assertThat(bean.received.take()).isEqualTo("8");
		bean.latch.countDown();
		assertThat(this.listeners.missed()).isZero();
	}

	@Test
	void listenerIsNotifiedOnceWhenReplicaIsDetached() throws InterruptedException {
		Slow bean = new Slow();
		bean.latch.countDown();
		start(bean);
		change(1);
		this.listeners.replicaDetached(true);
		assertThat(bean.received.take()).isEqualTo("1");
		assertThat(bean.received.take()).isEqualTo("missed up to " + Long.MAX_VALUE);
		this.listeners.replicaDetached(true);
		this.service.restore(7, Snapshot.EMPTY);
		assertThat(bean.received.take()).isEqualTo("missed up to 7");
	}

	@Test
	void failedRebuildIsRetriedBeforeNextChange() throws InterruptedException {
		Rebuilding bean = new Rebuilding();
		start(bean);
		this.service.restore(7, Snapshot.EMPTY);
		change(8);
		assertThat(bean.received.take()).isEqualTo("rebuilt");
		assertThat(bean.received.take()).isEqualTo("8");
	}

	@Test
	void listenerFailureDoesNotBlockNextEvent() throws InterruptedException {
		Quick quick = new Quick();
		start(quick);
		change(13);
		change(14);
		assertThat(quick.received.take()).isEqualTo("14");
	}

	@Test
	void emptyOutboxSleepsUntilItIsWoken() throws InterruptedException {
		BlockingQueue<Thread> readers = new LinkedBlockingQueue<>();
		given(this.operations.read(any(), any())).willAnswer((call) -> {
			readers.add(Thread.currentThread());
			return List.of();
		});
		this.primary = true;
		start(new Mailer());
		Thread relay = readers.take();
		Awaitility.await().until(() -> relay.getState() == Thread.State.WAITING);
		readers.clear();
		this.outbox.onStatusChanged();
		assertThat(readers.take()).isSameAs(relay);
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void outboxWarnsOnceWhenTheQuotaRefusesItsLock(CapturedOutput output) throws InterruptedException {
		given(this.operations.read(any(), any())).willReturn(
				List.of(new Outbox.Pending(new Outbox.Key("Mailer.on", 1, 0), new Outbox.StoredEvent(new UUID(0, 0),
						new Publication.Event("Ordered", "{}", "Ordered"), 0, null, null), 1)));
		Semaphore attempts = new Semaphore(0);
		given(this.locks.tryLock(any(), any())).willAnswer((call) -> {
			attempts.release();
			throw new CommandRejectedException("The state is full", Reason.STATE_FULL);
		});
		this.primary = true;
		start(new Mailer());
		attempts.acquire(3);
		assertThat(output.getAll().lines().filter((line) -> line.contains("The state is full"))).singleElement()
			.asString()
			.contains("WARN", "Mailer.on");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					WithoutMap     | does not specify a map. Name the map
					WrongMap       | There is no replicated map named 'stok'. Use one of the maps that beans have declared: [carts, stock].
					WrongTypes     | The changes of 'stock' are not assignable to dev.viewstamped.MapChange<java.lang.String, java.lang.String>
					PartitionFeed  | the map 'carts' is partitioned. Its keys can move between groups
					KeyedFeed      | the changes of a map are ordered by the map's key
					ExistingEvents | it has 'includeExisting', which is only for a map's changes
					ListEverywhere | it takes a List or a FeedEvent, which only ONE_INSTANCE delivery has
					ListAndContext | A List of events goes with a List<EventContext>
					LoneFeedEvent  | no listener has a feed of the map 'stock' with the ID 'stock.copy'
					WithoutId      | Add id = "WithoutId.on" to the annotation, and keep it
					NoAttempts     | its 'maxAttempts' is 0
					NoRetries      | only ONE_INSTANCE delivery is retried
					AsyncMethod    | it is annotated with @Async, so the call would return before the work is done
					AsyncClass     | it is annotated with @Async
					AsyncInherited | it is annotated with @Async
					Deferring      | it is a suspending function or returns a future or publisher
					Returning      | it returns a value, which would be ignored. Change its return type to void
					""")
	void invalidListenerIsExplained(String type, String message) throws ReflectiveOperationException {
		Class<?> beanType = Class.forName(getClass().getName() + "$" + type);
		this.maps.partitionedMap("carts", String.class, Integer.class);
		Object bean = beanType.getDeclaredConstructor().newInstance();
		assertThatExceptionOfType(StartupException.class).isThrownBy(() -> start(bean))
			.withMessageStartingWith("Method " + beanType.getName() + ".on(")
			.withMessageContaining("of bean 'bean0' cannot be an event listener: ")
			.withMessageContaining(message);
	}

	private void start(Object... listening) {
		for (int i = 0; i < listening.length; i++) {
			this.beans.registerSingleton("bean" + i, listening[i]);
		}
		this.listeners.register(CandidateBean.allIn(this.beans));
		this.listeners.start();
	}

	private void change(long opNumber) {
		this.recent.rings()
			.own()
			.add(Change.of(this.stock, 0, new EncodedChange("stock", opNumber, "key".getBytes(StandardCharsets.UTF_8),
					null, Long.toString(opNumber).getBytes(StandardCharsets.UTF_8)), null));
	}

	static class Slow {

		final BlockingQueue<String> received = new LinkedBlockingQueue<>();

		final CountDownLatch latch = new CountDownLatch(1);

		@ReplicatedEventListener(map = "stock", delivery = Delivery.EVERY_INSTANCE)
		void on(MapChange<String, Integer> change) throws InterruptedException {
			this.received.add(String.valueOf(change.after()));
			this.latch.await(30, TimeUnit.SECONDS);
		}

		@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
		void on(EventsMissed missed) {
			this.received.add("missed up to " + missed.opNumber());
		}

	}

	static class Quick {

		final BlockingQueue<String> received = new LinkedBlockingQueue<>();

		@ReplicatedEventListener(map = "stock", delivery = Delivery.EVERY_INSTANCE)
		void on(MapChange<?, ?> change) {
			if (change.opNumber() == 13) {
				Thread.currentThread().interrupt();
				throw new IllegalStateException("thirteen");
			}
			this.received.add(change.after() + (Thread.currentThread().isInterrupted() ? " interrupted" : ""));
		}

	}

	static class Rebuilding extends Quick {

		private boolean failed;

		@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
		void on(EventsMissed missed) {
			if (!this.failed) {
				this.failed = true;
				throw new IllegalStateException("No quorum");
			}
			this.received.add("rebuilt");
		}

	}

	record Ordered(String id) {

	}

	static class Mailer {

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "Mailer.on")
		void on(Ordered event) {
		}

	}

	static class WithoutId {

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE)
		void on(Ordered event) {
		}

	}

	static class NoAttempts {

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "NoAttempts.on", maxAttempts = 0)
		void on(Ordered event) {
		}

	}

	static class NoRetries {

		@ReplicatedEventListener(maxAttempts = 3, delivery = Delivery.EVERY_INSTANCE)
		void on(Ordered event) {
		}

	}

	static class WithoutMap {

		@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
		void on(MapChange<String, Integer> change) {
		}

	}

	static class WrongMap {

		@ReplicatedEventListener(map = "stok", delivery = Delivery.EVERY_INSTANCE)
		void on(MapChange<String, Integer> change) {
		}

	}

	static class WrongTypes {

		@ReplicatedEventListener(map = "stock", delivery = Delivery.EVERY_INSTANCE)
		void on(MapChange<String, String> change) {
		}

	}

	static class PartitionFeed {

		@ReplicatedEventListener(map = "carts", delivery = Delivery.ONE_INSTANCE, id = "carts.copy")
		void on(MapChange<String, Integer> change) {
		}

	}

	static class KeyedFeed {

		@ReplicatedEventListener(map = "stock", delivery = Delivery.ONE_INSTANCE, id = "stock.copy",
				orderingKey = "key")
		void on(MapChange<String, Integer> change) {
		}

	}

	static class ExistingEvents {

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "orders", includeExisting = true)
		void on(Ordered event) {
		}

	}

	static class ListEverywhere {

		@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
		void on(List<Ordered> events) {
		}

	}

	static class ListAndContext {

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "orders")
		void on(List<Ordered> events, EventContext context) {
		}

	}

	static class LoneFeedEvent {

		@ReplicatedEventListener(map = "stock", delivery = Delivery.ONE_INSTANCE, id = "stock.copy")
		void on(FeedEvent event) {
		}

	}

	static class AsyncMethod {

		@Async
		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "AsyncMethod.on")
		void on(String event) {
		}

	}

	@Async
	static class AsyncClass {

		@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
		void on(EventsMissed event) {
		}

	}

	@Async
	@Retention(RetentionPolicy.RUNTIME)
	@interface InBackground {

	}

	interface Background {

		@InBackground
		void on(String event);

	}

	static class AsyncInherited implements Background {

		@Override
		@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
		public void on(String event) {
		}

	}

	static class Deferring {

		@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
		CompletableFuture<Void> on(String event) {
			return new CompletableFuture<>();
		}

	}

	static class Returning {

		@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
		String on(String event) {
			return event;
		}

	}

}
