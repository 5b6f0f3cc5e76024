package dev.viewstamped.internal.feature.event;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.event.Outbox.Key;
import dev.viewstamped.internal.feature.event.Outbox.StoredEvent;
import dev.viewstamped.internal.feature.event.OutboxOperations.CountEvents;
import dev.viewstamped.internal.feature.event.OutboxOperations.EventCounts;
import dev.viewstamped.internal.handler.execution.CallContext;
import dev.viewstamped.internal.handler.execution.ChangeFeed;
import dev.viewstamped.internal.handler.execution.ChangeListener;
import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.thread.GroupThreads;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * Registry of a replica's listeners with {@code ONE_INSTANCE} delivery. Has commands
 * store events for them, and runs their {@link OutboxDelivery}.
 */
final class OutboxListeners {

	private static final Log logger = NonBlockingLog.of(EventListeners.class);

	/** How long an interrupted listener keeps its lock. */
	private static final Duration INTERRUPT_TIMEOUT = Duration.ofSeconds(1);

	private final ServiceStateMachine service;

	private final EventPublisher publisher;

	private final Outbox outbox;

	private final Feeds feeds;

	private final VrOperations operations;

	private final ReplicatedLocks locks;

	private final BooleanSupplier primary;

	private final GroupThreads groupThreads;

	private final Map<String, OutboxDelivery> deliveries = new LinkedHashMap<>();

	private final List<Thread> threads = new ArrayList<>();

	private @Nullable Future<?> attemptWatch;

	/**
	 * Create an empty registry.
	 * @param locks prevents two replicas from delivering to the same listener
	 * @param primary whether the local replica is the primary
	 */
	OutboxListeners(ServiceStateMachine service, EventPublisher publisher, int maxParked, VrOperations operations,
			ReplicatedLocks locks, BooleanSupplier primary, GroupThreads threads) {
		this.service = service;
		this.publisher = publisher;
		this.outbox = new Outbox(service.maps(), maxParked);
		this.feeds = new Feeds(service.maps(), this.outbox);
		this.operations = operations;
		this.locks = locks;
		this.primary = primary;
		this.groupThreads = threads;
		service.plugins().addBacklog(this.outbox.events().name());
		service.plugins().addBacklog(this.outbox.parked().name());
	}

	List<Object> handlers() {
		return List.of(this.outbox, this.feeds, new OutboxOperations(this.outbox, this.feeds::interrupt),
				new DeliveryStatus(this.deliveries.values(), this.feeds));
	}

	/** Register the methods, whose maps and event types have been checked. */
	void register(List<ListenerMethod> methods) {
		Map<String, ListenerMethod> announcements = new LinkedHashMap<>();
		for (ListenerMethod method : methods) {
			if (method.takesAnnouncements() && announcements.putIfAbsent(method.id(), method) != null) {
				throw duplicate(method);
			}
		}
		for (ListenerMethod method : methods) {
			if (!method.takesAnnouncements()) {
				ListenerMethod paired = announcements.get(method.id());
				add(method, (paired != null && paired.map().equals(method.map())) ? announcements.remove(method.id())
						: null);
			}
		}
		for (ListenerMethod method : announcements.values()) {
			throw method.invalid(
					"no listener has a feed of the map '%s' with the ID '%s'".formatted(method.map(), method.id()),
					"Give it the 'map' and the 'id' of the method that takes the changes");
		}
		this.service.plugins().setCapture(this.feeds.capture());
		if (!this.deliveries.isEmpty()) {
			this.publisher.observe(this::onPublished);
			watch(this.service.changes());
		}
	}

	private static RuntimeException duplicate(ListenerMethod method) {
		return method.invalid("another listener already has the ID '%s'".formatted(method.id()),
				"Set a unique 'id' in the annotation of one of the listeners");
	}

	private void add(ListenerMethod method, @Nullable ListenerMethod announcements) {
		TypedMap<?, ?> map = this.service.maps().find(method.map());
		if (map != null && (map.isPartitioned() || map.isOfLibrary())) {
			throw map.isOfLibrary()
					? method.invalid("the map '%s' belongs to the library".formatted(map.name()),
							"Name a map of the application")
					: method.invalid(
							("the map '%s' is partitioned. Its keys can move between groups, so a feed could "
									+ "not keep their order")
								.formatted(map.name()),
							"Publish an event in the commands that change it, and listen to that");
		}
		int group = this.service.changes().group();
		OutboxListener listener = new OutboxListener(method, map, announcements, this.publisher, group);
		DeliveryAttempts attempts = new DeliveryAttempts(listener, this.outbox, this.service.propagation(),
				this.operations, System::nanoTime);
		// Only group 0 has the maps that are not partitioned
		FeedDriver feed = (map != null && group == 0) ? new FeedDriver(this.feeds,
				this.feeds.declare(listener, map, attempts.lanes()), this.operations, System::nanoTime) : null;
		if (this.deliveries.putIfAbsent(method.id(), new OutboxDelivery(listener, attempts, feed, this.outbox,
				this.operations, this.locks, this.primary, this.groupThreads, System::nanoTime)) != null) {
			throw duplicate(method);
		}
	}

	/** All instances have the same listeners, except during a deployment. */
	private void onPublished(CallContext command, Publication publication, int index) {
		Class<?> type = this.publisher.classOf(publication.events().get(index));
		this.deliveries.forEach((id, delivery) -> {
			OutboxListener listener = delivery.listener();
			if (listener.method().map().isEmpty() && listener.method().accepts(type)) {
				this.outbox.store(id, command, publication, index,
						(key, event) -> listener.hasKeys() ? delivery.lanes().bytesOf(listener.laneOf(key, event)) : 0);
			}
		});
	}

	private void watch(ChangeFeed changes) {
		changes.watch(this.outbox.events().name(), (key) -> onStored(changes.command(), key));
		changes.watch(Feeds.INTACT, (_) -> onStatusChanged());
		changes.onReplaced(this::onStatusChanged);
		changes.listen(this.feeds.progress(), new ChangeListener<>() {

			@Override
			public void onChange(Change<Feeds.FeedId, Feeds.Progress> change) {
				onStatusChanged();
			}

			@Override
			public void onRestore() {
				OutboxListeners.this.deliveries.values().forEach(OutboxDelivery::onReplaced);
			}

		});
	}

	/** A relay already knows what its own commands do, and a new primary reads all. */
	private void onStored(String command, byte[] storedKey) {
		if (command.equals(Outbox.ACKNOWLEDGE) || command.equals(Outbox.FAILED) || !this.primary.getAsBoolean()) {
			return;
		}
		if (command.startsWith(this.outbox.events().name())) {
			Key key = this.outbox.events().keyCodec().decode(storedKey);
			OutboxDelivery delivery = this.deliveries.get(key.listener());
			if (delivery != null) {
				delivery.lanes().onChanged(key);
			}
		}
		this.deliveries.values().forEach(OutboxDelivery::onAdded);
	}

	/** Signal that the role of the replica may have changed. */
	void onStatusChanged() {
		this.deliveries.values().forEach(OutboxDelivery::onStatusChanged);
	}

	void checkReadable(Key key, StoredEvent stored) {
		OutboxDelivery delivery = this.deliveries.get(key.listener());
		Assert.notNull(delivery, () -> "No @ReplicatedEventListener method with ONE_INSTANCE delivery has the ID '%s'"
			.formatted(key.listener()));
		delivery.listener().decode(key, stored);
	}

	void retryNow() {
		this.deliveries.values().forEach(OutboxDelivery::retryNow);
	}

	/** Return the IDs of the listeners that still have work, other than a retry. */
	List<String> busy() {
		return this.deliveries.values()
			.stream()
			.filter((delivery) -> !delivery.isSettled())
			.map((delivery) -> delivery.listener().id())
			.toList();
	}

	/**
	 * Log a warning if the outbox holds events for a listener from an earlier release.
	 */
	void checkOutbox() {
		try {
			List<String> unknown = this.operations.query(new CountEvents(), ReadOptions.stale())
				.stream()
				.map(EventCounts::listener)
				.filter((listener) -> !this.deliveries.containsKey(listener))
				.toList();
			if (!unknown.isEmpty()) {
				logger.warn(("The replicated state holds events for @ReplicatedEventListener methods that do not "
						+ "exist in this release: %s. To deliver the events, set these names as the 'id' of the "
						+ "methods that should handle them. To discard them, send DELETE /actuator/vr/events/{name}")
					.formatted(unknown));
			}
		}
		catch (VrException ex) {
			logger.debug("Failed to check for stored events that have no listener", ex);
		}
	}

	void forEach(BiConsumer<String, Number> consumer) {
		this.deliveries.forEach((id, delivery) -> consumer.accept(id, delivery.attempts().failures()));
	}

	/**
	 * Return whether a listener is declared, or an event is stored for one.
	 */
	boolean isUsed() {
		return !this.deliveries.isEmpty() || this.outbox.events().size() + this.outbox.parked().size() > 0;
	}

	void start() {
		this.deliveries.forEach((id, delivery) -> this.threads
			.add(this.groupThreads.newThread("outbox-" + id, () -> GroupThreads.runUntilDone(delivery))));
		this.threads.forEach(Thread::start);
		if (!this.deliveries.isEmpty()) {
			this.attemptWatch = this.groupThreads.repeat(DeliveryAttempts.LONG_ATTEMPT.dividedBy(2),
					() -> this.deliveries.values().forEach((delivery) -> delivery.attempts().reportLongAttempts()));
		}
	}

	/** Start no further attempt. Does not wait. */
	void stop() {
		this.deliveries.values().forEach(OutboxDelivery::stop);
		if (this.attemptWatch != null) {
			this.attemptWatch.cancel(false);
		}
	}

	/** Wait for the running attempts after {@link #stop()}, and then interrupt them. */
	void interruptAfter(Duration timeout) {
		long startNanos = System.nanoTime();
		for (Thread thread : this.threads) {
			try {
				thread.join(Math.max(1, timeout.minusNanos(System.nanoTime() - startNanos).toMillis()));
			}
			catch (InterruptedException _) {
				Thread.currentThread().interrupt();
			}
			thread.interrupt();
		}
	}

	/** Give up the attempts that do not end on an interrupt. */
	void abandon() {
		interruptAfter(INTERRUPT_TIMEOUT);
		this.deliveries.values().forEach(OutboxDelivery::abandon);
	}

}
