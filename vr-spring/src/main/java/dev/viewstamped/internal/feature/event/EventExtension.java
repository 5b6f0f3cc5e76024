package dev.viewstamped.internal.feature.event;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.GroupEvent;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.internal.group.FeatureLayout.Maps;
import dev.viewstamped.internal.group.GroupCalls;
import dev.viewstamped.internal.group.GroupSettings;
import dev.viewstamped.internal.handler.execution.ChangeFeed;
import dev.viewstamped.internal.handler.execution.OutboxShare;
import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.state.StateArea;
import dev.viewstamped.internal.protocol.state.StateArea.Reserve;
import dev.viewstamped.internal.runtime.NodeRuntime;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.thread.GroupThreads;
import org.jspecify.annotations.Nullable;

/**
 * Adds {@link ReplicatedEventListener} methods to a group. Listeners may use locks, so
 * add this extension after the one that provides them.
 */
public final class EventExtension implements GroupExtension {

	private final NodeRuntime node;

	private final BooleanSupplier serving;

	private final List<Object> handlers = new ArrayList<>();

	private final EventListeners listeners;

	private final @Nullable OutboxListeners outbox;

	private final ChangePollers pollers;

	private final Duration stopTimeout;

	/**
	 * The consumers passed to {@link #forEachOutboxListener} before the listeners were
	 * registered, or {@code null} once they are registered.
	 */
	private @Nullable List<BiConsumer<String, Number>> listenerConsumers = new ArrayList<>();

	private boolean outboxChecked;

	private boolean killed;

	private volatile boolean paused;

	/**
	 * Create the extension.
	 * @param serving tells whether the group has been started, and neither stopped nor
	 * killed
	 * @param locks prevents two replicas from delivering to the same outbox listener
	 * @param stopTimeout how long to wait for running outbox listeners on shutdown
	 */
	public EventExtension(ServiceStateMachine service, GroupSettings settings, NodeRuntime node, GroupCalls calls,
			GroupThreads threads, BooleanSupplier serving, ReplicatedLocks locks, Duration stopTimeout) {
		ReplicatedMaps maps = service.maps();
		ChangeFeed changes = service.changes();
		RecentChanges recent = new RecentChanges(maps, changes, settings.heap().changeBufferBytes(), System::nanoTime);
		this.handlers.add(recent);
		this.handlers.add(new RemoteSubscriptions(maps, changes, recent));
		EventPublisher publisher = EventPublisher.plugInto(service);
		this.outbox = (settings.replica() != null) ? new OutboxListeners(service, publisher, settings.maxParked(),
				calls.routed(), locks, () -> !this.paused && node.monitor().status().isPrimary(), threads) : null;
		this.listeners = new EventListeners(maps, publisher, recent, this.outbox, threads);
		this.pollers = new ChangePollers(calls, maps, recent, threads, settings.replica() == null);
		this.node = node;
		this.serving = serving;
		this.stopTimeout = stopTimeout;
		if (this.outbox != null) {
			this.handlers.addAll(this.outbox.handlers());
			node.monitor().addListener(this::statusChanged);
		}
	}

	/**
	 * Declare the internal maps of events, and the outbox's share of the state quota. The
	 * map of published events needs no share, because it holds only one command's events.
	 */
	public static List<Maps> maps(int outboxPercent) {
		StateArea outbox = new StateArea(2, "outbox", outboxPercent, Reserve.ON_REMOVAL, false, StateArea.REJECTED,
				"Fix the listener that is failing or falling behind, retry or discard parked events");
		// The latest published event may be that of a new session, with its ID
		Maps published = new Maps(EventPublisher.MAP, null, true, true);
		// Like a login, the claim to be intact must not survive a return to an earlier
		// state
		Maps intactFeeds = new Maps(Feeds.INTACT, null, false, true);
		return List.of(new Maps(OutboxShare.MAP, outbox, true), published, intactFeeds,
				new Maps(Feeds.PROGRESS, null, true));
	}

	private void statusChanged(GroupEvent event) {
		if (this.outbox == null || !this.serving.getAsBoolean()) {
			return;
		}
		this.listeners.replicaDetached(isDetached(this.node.report().replica()));
		if (event instanceof GroupEvent.RoleChanged) {
			this.outbox.onStatusChanged();
		}
		if (event instanceof GroupEvent.AvailabilityChanged && event.current().available() && !this.outboxChecked) {
			this.outboxChecked = true;
			this.outbox.checkOutbox();
		}
	}

	/**
	 * Return whether the replica has stopped applying the group's log. A replica that was
	 * removed from the group counts as soon as it knows that, because no status event
	 * follows when it finally retires.
	 */
	private static boolean isDetached(@Nullable ReplicaReport replica) {
		if (replica == null) {
			return false;
		}
		Condition condition = replica.condition();
		return replica.status() == Status.RETIRED || replica.status() == Status.STOPPED
				|| condition instanceof Condition.Retired || (condition != null && condition.code() == Code.SUPERSEDED);
	}

	/**
	 * Return how many changes listeners missed because they were too slow.
	 * @return the number of changes, counted once for each bean
	 */
	public long missed() {
		return this.listeners.missed();
	}

	/**
	 * Pass the outbox listeners to a consumer, as soon as they are registered.
	 * @param consumer receives the ID of each listener, and the counter of its failed
	 * attempts on this instance
	 */
	public synchronized void forEachOutboxListener(BiConsumer<String, Number> consumer) {
		if (this.listenerConsumers != null) {
			this.listenerConsumers.add(consumer);
		}
		else if (this.outbox != null) {
			this.outbox.forEach(consumer);
		}
	}

	/**
	 * Check that this release can deliver a stored event.
	 * @param key the key of an entry of any map; only outbox keys are checked
	 * @param value the value of the entry
	 * @throws IllegalArgumentException if it cannot
	 */
	public void checkReadable(Object key, Object value) {
		if (this.outbox != null && key instanceof Outbox.Key position && value instanceof Outbox.StoredEvent stored) {
			this.outbox.checkReadable(position, stored);
		}
	}

	/**
	 * Retry the deliveries that have failed now, instead of after their back-off.
	 */
	public void retryDeliveries() {
		if (this.outbox != null) {
			this.outbox.retryNow();
		}
	}

	/**
	 * Pass the applied changes to the listeners without delay. Does not wait for them.
	 * @return the names of the listeners that still have work, other than a retry
	 */
	public List<String> flush() {
		return this.listeners.flush();
	}

	@Override
	public List<Object> handlers() {
		return this.handlers;
	}

	@Override
	public void register(List<CandidateBean> beans) {
		this.listeners.register(beans);
		synchronized (this) {
			List<BiConsumer<String, Number>> waiting = Objects.requireNonNull(this.listenerConsumers);
			this.listenerConsumers = null;
			waiting.forEach(this::forEachOutboxListener);
		}
	}

	@Override
	public boolean isExpendable() {
		return this.outbox == null || !this.outbox.isUsed();
	}

	@Override
	public void start() {
		this.listeners.start();
		if (this.listeners.hasSubscribers()) {
			this.pollers.start();
		}
	}

	@Override
	public void setPaused(boolean paused) {
		this.paused = paused;
		this.listeners.setPaused(paused);
		if (this.outbox != null) {
			this.outbox.onStatusChanged();
		}
	}

	@Override
	public void stop() {
		this.pollers.stop();
		if (!this.killed) {
			this.listeners.stop(this.stopTimeout);
		}
	}

	@Override
	public void kill() {
		this.killed = true;
		this.pollers.stop();
		this.listeners.kill();
	}

}
