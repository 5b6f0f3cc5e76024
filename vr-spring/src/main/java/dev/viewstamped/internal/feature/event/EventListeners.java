package dev.viewstamped.internal.feature.event;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

import dev.viewstamped.EventsMissed;
import dev.viewstamped.MapChange;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.event.OutboxOperations.CountEvents;
import dev.viewstamped.internal.feature.event.OutboxOperations.EventCounts;
import dev.viewstamped.internal.handler.BeanMethod;
import dev.viewstamped.internal.handler.execution.ChangeListener;
import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.thread.GroupThreads;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.util.Assert;

/**
 * Registry of {@link ReplicatedEventListener} methods, and the threads that call them.
 * The methods are registered before the replica starts, so that they miss no event.
 * Without listeners there are no threads.
 */
final class EventListeners {

	private static final Log logger = NonBlockingLog.of(EventListeners.class);

	private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

	/** How long an interrupted outbox listener keeps its lock. */
	private static final Duration INTERRUPT_TIMEOUT = Duration.ofSeconds(1);

	private final ReplicatedMaps maps;

	private final ServiceStateMachine service;

	private final EventPublisher publisher;

	private final RecentChanges recent;

	private final @Nullable Outbox outbox;

	private final VrOperations operations;

	private final ReplicatedLocks locks;

	private final BooleanSupplier primary;

	private final GroupThreads groupThreads;

	private final LongAdder missed = new LongAdder();

	private final Map<String, Subscriber> subscribers = new LinkedHashMap<>();

	private final Map<String, OutboxDelivery> deliveries = new LinkedHashMap<>();

	private final List<Thread> threads = new ArrayList<>();

	private @Nullable ListenerThreads listenerThreads;

	private @Nullable Future<?> attemptWatch;

	private boolean detached;

	/**
	 * Create an empty registry.
	 * @param recent buffers the changes for the listeners
	 * @param outbox stores the events that are delivered to one instance, or {@code null}
	 * in client mode
	 * @param locks prevents two replicas from delivering to the same outbox listener
	 * @param primary whether the local replica is the primary
	 */
	EventListeners(ReplicatedMaps maps, ServiceStateMachine service, EventPublisher publisher, RecentChanges recent,
			@Nullable Outbox outbox, VrOperations operations, ReplicatedLocks locks, BooleanSupplier primary,
			GroupThreads threads) {
		this.maps = maps;
		this.service = service;
		this.publisher = publisher;
		this.recent = recent;
		this.outbox = outbox;
		this.operations = operations;
		this.locks = locks;
		this.primary = primary;
		this.groupThreads = threads;
	}

	void register(List<CandidateBean> beans) {
		BeanMethod.find(beans, ReplicatedEventListener.class, "an event listener")
			.stream()
			.map(ListenerMethod::new)
			.filter((method) -> !method.isOfReplacedBean() || method.map().isEmpty()
					|| this.maps.find(method.map()) != null)
			.forEach(this::add);
		if (this.outbox != null && !this.deliveries.isEmpty()) {
			connectOutbox(this.outbox);
		}
	}

	private void add(ListenerMethod method) {
		if (!method.map().isEmpty()) {
			observe(method, method.map(), method.type());
		}
		else if (method.eventClass() != EventsMissed.class) {
			checkEvent(method);
		}
		if (method.isForOneInstance()) {
			addDelivery(method);
			return;
		}
		if (method.map().isEmpty()) {
			observe(method, EventPublisher.MAP, ResolvableType.forClass(MapChange.class));
		}
		this.subscribers
			.computeIfAbsent(method.beanName(),
					(beanName) -> new Subscriber(beanName, this.recent.rings(), this.publisher, this.missed,
							System::nanoTime))
			.add(method);
	}

	private void observe(ListenerMethod method, String map, ResolvableType change) {
		try {
			this.recent.observe(this.maps.resolveForListener(map, change, this.outbox == null));
		}
		catch (StartupException ex) {
			throw new StartupException(
					"Method %s cannot be an event listener: %s".formatted(method, ex.getDescription()), ex.getAction(),
					ex);
		}
	}

	private void checkEvent(ListenerMethod method) {
		try {
			this.publisher.register(method.eventClass());
		}
		catch (IllegalArgumentException ex) {
			throw method.invalid("its event type cannot be deserialized: " + ex.getMessage(),
					"Use a record that a command can publish and that has a unique name");
		}
	}

	private void addDelivery(ListenerMethod method) {
		if (this.outbox == null) {
			throw method.invalid("this application has no replica, and only replicas support ONE_INSTANCE delivery",
					"Move the method to the application that runs the replicas, or remove 'delivery = "
							+ "ONE_INSTANCE'");
		}
		OutboxDelivery delivery = new OutboxDelivery(method,
				new DeliveryAttempts(method, this.service.changes().group(), this.publisher, this.service.propagation(),
						this.operations, System::nanoTime),
				this.outbox, this.operations, this.locks, this.primary, this.groupThreads, System::nanoTime);
		if (this.deliveries.putIfAbsent(method.id(), delivery) != null) {
			throw method.invalid("another listener already has the ID '%s'".formatted(method.id()),
					"Set a unique 'id' in the annotation of one of the listeners");
		}
	}

	/**
	 * Make commands store their events in the outbox for this instance's outbox
	 * listeners. All instances have the same listeners, except during a deployment.
	 */
	private void connectOutbox(Outbox eventOutbox) {
		this.publisher.observe((command, publication, index) -> {
			Class<?> type = this.publisher.classOf(publication.events().get(index));
			this.deliveries.forEach((id, delivery) -> {
				if (delivery.accepts(type)) {
					eventOutbox.store(id, command, publication, index);
				}
			});
		});
		this.service.changes().listen(eventOutbox.events(), new ChangeListener<>() {

			@Override
			public void onChange(Change<Outbox.Key, Outbox.StoredEvent> change) {
				if (!change.isRemoval() && change.before() == null) {
					wakeDeliveries();
					return;
				}
				OutboxDelivery delivery = EventListeners.this.deliveries.get(change.key().listener());
				if (delivery != null) {
					delivery.changed(change.key());
				}
			}

			@Override
			public void onRestore() {
				wakeDeliveries();
			}

		});
	}

	void setPaused(boolean paused) {
		if (this.listenerThreads != null) {
			this.listenerThreads.setPaused(paused);
		}
		wakeDeliveries();
	}

	void wakeDeliveries() {
		this.deliveries.values().forEach(OutboxDelivery::wake);
	}

	void checkReadable(Outbox.Key key, Outbox.StoredEvent stored) {
		OutboxDelivery delivery = this.deliveries.get(key.listener());
		Assert.notNull(delivery, () -> "No @ReplicatedEventListener method with ONE_INSTANCE delivery has the ID '%s'"
			.formatted(key.listener()));
		delivery.attempts().decode(stored);
	}

	void retryDeliveries() {
		this.deliveries.values().forEach(OutboxDelivery::retryNow);
	}

	/**
	 * Dispatch pending changes now, and return the listeners that still have work.
	 */
	List<String> flush() {
		List<String> busy = new ArrayList<>();
		if (this.listenerThreads != null) {
			this.listenerThreads.flush();
		}
		this.subscribers.forEach((beanName, subscriber) -> {
			if (!subscriber.isSettled()) {
				busy.add(beanName);
			}
		});
		this.deliveries.forEach((id, delivery) -> {
			if (!delivery.isSettled()) {
				busy.add(id);
			}
		});
		return busy;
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

	long missed() {
		return this.missed.sum();
	}

	void forEachOutboxListener(BiConsumer<String, Number> consumer) {
		this.deliveries.forEach((id, delivery) -> consumer.accept(id, delivery.attempts().failures()));
	}

	/**
	 * Return whether any listener runs on every instance.
	 */
	boolean hasSubscribers() {
		return !this.subscribers.isEmpty();
	}

	/**
	 * Return whether an outbox listener is declared, or an event is stored for one.
	 */
	boolean usesOutbox() {
		return !this.deliveries.isEmpty()
				|| (this.outbox != null && this.outbox.events().size() + this.outbox.parked().size() > 0);
	}

	void start() {
		if (!this.subscribers.isEmpty()) {
			this.listenerThreads = new ListenerThreads(List.copyOf(this.subscribers.values()), this.recent.rings(),
					this.groupThreads);
			this.listenerThreads.start();

		}
		this.deliveries.forEach((id, delivery) -> start(delivery, "outbox-" + id));
		if (!this.deliveries.isEmpty()) {
			this.attemptWatch = this.groupThreads.repeat(DeliveryAttempts.LONG_ATTEMPT.dividedBy(2),
					() -> this.deliveries.values().forEach((delivery) -> delivery.attempts().reportLongAttempts()));
		}
	}

	private void start(Runnable task, String name) {
		Thread thread = this.groupThreads.newThread(name, () -> GroupThreads.runUntilDone(task));
		this.threads.add(thread);
		thread.start();

	}

	/**
	 * Report whether the local replica has stopped following the group, because it was
	 * removed or has failed. Listeners then receive {@link EventsMissed}. Calls must not
	 * overlap.
	 * @param detachedNow whether the replica no longer applies the group's commands
	 */
	void replicaDetached(boolean detachedNow) {
		if (detachedNow && !this.detached && !this.subscribers.isEmpty()) {
			logger.warn("The local replica no longer follows its group, so the @ReplicatedEventListener methods of "
					+ this.subscribers.keySet() + " receive no events until it does again");
			this.subscribers.values().forEach(Subscriber::detach);
		}
		this.detached = detachedNow;

	}

	/**
	 * Let listeners finish their current events, and then stop invoking them. Listeners
	 * that run on every instance are interrupted after a few seconds.
	 * @param outboxTimeout how long to wait before interrupting outbox listeners
	 */
	void stop(Duration outboxTimeout) {
		stop(STOP_TIMEOUT, outboxTimeout);
		long startNanos = System.nanoTime();
		this.threads.forEach((thread) -> join(thread, INTERRUPT_TIMEOUT.minusNanos(System.nanoTime() - startNanos)));
		this.deliveries.values().forEach(OutboxDelivery::abandon);
	}

	void kill() {
		stop(Duration.ZERO, Duration.ZERO);
	}

	private void stop(Duration timeout, Duration outboxTimeout) {
		this.deliveries.values().forEach(OutboxDelivery::stop);
		if (this.attemptWatch != null) {
			this.attemptWatch.cancel(false);
		}
		if (this.listenerThreads != null) {
			this.listenerThreads.stop(timeout);
		}
		long startNanos = System.nanoTime();
		for (Thread thread : this.threads) {
			join(thread, outboxTimeout.minusNanos(System.nanoTime() - startNanos));
		}

	}

	private static void join(Thread thread, Duration timeout) {
		try {
			thread.join(Math.max(1, timeout.toMillis()));
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
		}
		thread.interrupt();
	}

}
