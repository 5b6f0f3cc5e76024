package dev.viewstamped.internal.status;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import dev.viewstamped.GroupCondition;
import dev.viewstamped.GroupEvent;
import dev.viewstamped.GroupMonitor;
import dev.viewstamped.GroupStatus;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the reports of the event loop to other threads, and derives the
 * {@link GroupEvent events} from consecutive reports. Listeners never run on the loop.
 */
public final class StatusPublisher implements GroupMonitor {

	private static final Log logger = NonBlockingLog.of(StatusPublisher.class);

	static final int MAX_PENDING_CHANGES = 256;

	private final Executor executor;

	private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();

	private volatile NodeReport report;

	private volatile GroupStatus status;

	private boolean stopped;

	/**
	 * Create a publisher.
	 * @param first the initial report
	 * @param executor runs the listeners, with at most one task per listener at a time
	 */
	public StatusPublisher(NodeReport first, Executor executor) {
		this.executor = executor;
		this.report = first;
		this.status = first.status();
	}

	public NodeReport report() {
		return this.report;
	}

	@Override
	public GroupStatus status() {
		return this.status;
	}

	public synchronized void publish(NodeReport next) {
		ForcedRecoveryOutcome.Recovered before = recovered(this.report);
		ForcedRecoveryOutcome.Recovered now = recovered(next);
		this.report = next;
		if (!this.stopped) {
			change(next.status(), (before == null) ? now : null);
		}
	}

	private static ForcedRecoveryOutcome.@Nullable Recovered recovered(NodeReport report) {
		return (report.replica() != null) ? report.replica().recovered() : null;
	}

	/**
	 * Publish the final status, and give the listeners time to receive their pending
	 * events.
	 */
	public synchronized void stop(Duration timeout) {
		if (this.stopped) {
			return;
		}
		this.stopped = true;
		GroupStatus.Replica last = this.status.replica();
		change(new GroupStatus(this.status.group(), false, this.status.condition(),
				(last == null) ? null : new GroupStatus.Replica(last.groupId(), last.memberId(), GroupStatus.Role.NONE,
						last.view(), null, last.epoch(), last.members(), false)),
				null);
		long deadlineNanos = System.nanoTime() + timeout.toNanos();
		try {
			while (this.subscriptions.stream().anyMatch((subscription) -> subscription.running)
					&& deadlineNanos - System.nanoTime() > 0) {
				TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
			}
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
		}
	}

	private void change(GroupStatus current, ForcedRecoveryOutcome.@Nullable Recovered recovered) {
		Change change = new Change(this.status, current, recovered);
		this.status = current;
		if (!events(change).isEmpty()) {
			this.subscriptions.forEach((subscription) -> subscription.add(change));
		}
	}

	@Override
	public synchronized void addListener(Consumer<GroupEvent> listener) {
		this.subscriptions.add(new Subscription(Objects.requireNonNull(listener, "'listener' must not be null")));
	}

	@Override
	public synchronized void removeListener(Consumer<GroupEvent> listener) {
		this.subscriptions.removeIf((subscription) -> subscription.listener == listener);
	}

	private static List<GroupEvent> events(Change change) {
		GroupStatus previous = change.previous();
		GroupStatus current = change.current();
		List<GroupEvent> events = new ArrayList<>();
		GroupStatus.Replica before = previous.replica();
		GroupStatus.Replica now = current.replica();
		if (before != null && now != null) {
			if (before.epoch() != now.epoch() || !Objects.equals(before.groupId(), now.groupId())) {
				events.add(new GroupEvent.MembershipChanged(previous, current));
			}
			if (before.view() != now.view() || !Objects.equals(before.primary(), now.primary())) {
				events.add(new GroupEvent.ViewChanged(previous, current));
			}
		}
		if (previous.role() != current.role() || previous.isPrimary() != current.isPrimary()) {
			events.add(new GroupEvent.RoleChanged(previous, current));
		}
		if (!identity(previous.condition()).equals(identity(current.condition()))) {
			events.add(new GroupEvent.ConditionChanged(previous, current));
		}
		if (previous.available() != current.available()) {
			events.add(new GroupEvent.AvailabilityChanged(previous, current));
		}
		ForcedRecoveryOutcome.Recovered recovered = change.recovered();
		if (recovered != null) {
			events.add(new GroupEvent.Recovered(previous, current, recovered.predecessor(), recovered.lastOpNumber(),
					!recovered.complete(), Duration.ofNanos(recovered.succession().outOfContactNanos()),
					recovered.succession().sessionsEnded(), recovered.automatic()));
		}
		return events;
	}

	private static List<?> identity(@Nullable GroupCondition condition) {
		return (condition != null) ? List.of(condition.code(), condition.unreachable()) : List.of();
	}

	private record Change(GroupStatus previous, GroupStatus current,
			ForcedRecoveryOutcome.@Nullable Recovered recovered) {

		Change then(Change next) {
			return new Change(this.previous, next.current, (next.recovered != null) ? next.recovered : this.recovered);
		}

	}

	/**
	 * One listener with its pending changes, guarded by the lock of the publisher.
	 */
	private final class Subscription implements Runnable {

		private final Consumer<GroupEvent> listener;

		private final Deque<Change> pending = new ArrayDeque<>();

		private boolean running;

		Subscription(Consumer<GroupEvent> listener) {
			this.listener = listener;
		}

		void add(Change change) {
			boolean full = this.pending.size() == MAX_PENDING_CHANGES;
			this.pending.add(full ? this.pending.removeLast().then(change) : change);
			if (!this.running) {
				this.running = true;
				StatusPublisher.this.executor.execute(this);
			}
		}

		@Override
		public void run() {
			for (Change change = next(); change != null; change = next()) {
				events(change).forEach(this::deliver);
			}
		}

		private @Nullable Change next() {
			synchronized (StatusPublisher.this) {
				this.running = !this.pending.isEmpty() && StatusPublisher.this.subscriptions.contains(this);
				StatusPublisher.this.notifyAll();
				return this.running ? this.pending.remove() : null;
			}
		}

		private void deliver(GroupEvent event) {
			try {
				this.listener.accept(event);
			}
			catch (RuntimeException | Error ex) {
				logger.error("A listener failed to handle " + event.getClass().getSimpleName() + " of group '"
						+ event.current().group() + "'. The event is not delivered again", ex);
			}
		}

	}

}
