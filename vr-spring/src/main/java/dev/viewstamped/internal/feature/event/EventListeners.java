package dev.viewstamped.internal.feature.event;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

import dev.viewstamped.EventsMissed;
import dev.viewstamped.MapChange;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.internal.handler.BeanMethod;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.thread.GroupThreads;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;

/**
 * Registry of {@link ReplicatedEventListener} methods, and the threads that call them.
 * The methods are registered before the replica starts, so that they miss no event.
 * Without listeners there are no threads.
 */
final class EventListeners {

	private static final Log logger = NonBlockingLog.of(EventListeners.class);

	private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

	private static final ResolvableType ANY_CHANGE = ResolvableType.forClass(MapChange.class);

	private final ReplicatedMaps maps;

	private final EventPublisher publisher;

	private final RecentChanges recent;

	private final @Nullable OutboxListeners outbox;

	private final GroupThreads groupThreads;

	private final LongAdder missed = new LongAdder();

	private final Map<String, Subscriber> subscribers = new LinkedHashMap<>();

	private @Nullable ListenerThreads listenerThreads;

	private boolean detached;

	/**
	 * Create an empty registry.
	 * @param recent buffers the changes for the listeners
	 * @param outbox takes the listeners that run on one instance, or {@code null} in
	 * client mode
	 */
	EventListeners(ReplicatedMaps maps, EventPublisher publisher, RecentChanges recent,
			@Nullable OutboxListeners outbox, GroupThreads threads) {
		this.maps = maps;
		this.publisher = publisher;
		this.recent = recent;
		this.outbox = outbox;
		this.groupThreads = threads;
	}

	void register(List<CandidateBean> beans) {
		List<ListenerMethod> methods = BeanMethod.find(beans, ReplicatedEventListener.class, "an event listener")
			.stream()
			.map(ListenerMethod::new)
			.filter((method) -> !method.isOfReplacedBean() || method.map().isEmpty()
					|| this.maps.find(method.map()) != null)
			.toList();
		methods.forEach(this::add);
		if (this.outbox != null) {
			this.outbox.register(methods.stream().filter(ListenerMethod::isForOneInstance).toList());
		}
	}

	private void add(ListenerMethod method) {
		if (method.isForOneInstance() && this.outbox == null) {
			throw method.invalid("this application has no replica, and only replicas support ONE_INSTANCE delivery",
					"Move the method to the application that runs the replicas, or remove 'delivery = "
							+ "ONE_INSTANCE'");
		}
		if (method.map().isEmpty() && method.eventClass() != EventsMissed.class) {
			checkEvent(method);
		}
		ReplicatedMap<?, ?> map = method.map().isEmpty() ? resolve(method, EventPublisher.MAP, ANY_CHANGE)
				: resolve(method, method.map(), method.takesAnnouncements() ? ANY_CHANGE : method.type());
		if (!method.isForOneInstance()) {
			this.recent.observe(map);
			this.subscribers
				.computeIfAbsent(method.beanName(),
						(beanName) -> new Subscriber(beanName, this.recent.rings(), this.publisher, this.missed,
								System::nanoTime))
				.add(method);
		}
	}

	private ReplicatedMap<?, ?> resolve(ListenerMethod method, String map, ResolvableType change) {
		try {
			return this.maps.resolveForListener(map, change, this.outbox == null);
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

	void setPaused(boolean paused) {
		if (this.listenerThreads != null) {
			this.listenerThreads.setPaused(paused);
		}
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
		if (this.outbox != null) {
			busy.addAll(this.outbox.busy());
		}
		return busy;
	}

	long missed() {
		return this.missed.sum();
	}

	/**
	 * Return whether any listener runs on every instance.
	 */
	boolean hasSubscribers() {
		return !this.subscribers.isEmpty();
	}

	void start() {
		if (!this.subscribers.isEmpty()) {
			this.listenerThreads = new ListenerThreads(List.copyOf(this.subscribers.values()), this.recent.rings(),
					this.groupThreads);
			this.listenerThreads.start();
		}
		if (this.outbox != null) {
			this.outbox.start();
		}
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
		if (this.outbox != null) {
			this.outbox.abandon();
		}
	}

	void kill() {
		stop(Duration.ZERO, Duration.ZERO);
	}

	private void stop(Duration timeout, Duration outboxTimeout) {
		if (this.outbox != null) {
			this.outbox.stop();
		}
		if (this.listenerThreads != null) {
			this.listenerThreads.stop(timeout);
		}
		if (this.outbox != null) {
			this.outbox.interruptAfter(outboxTimeout);
		}
	}

}
