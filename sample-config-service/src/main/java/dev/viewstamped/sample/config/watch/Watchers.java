package dev.viewstamped.sample.config.watch;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.GroupMonitor;
import dev.viewstamped.QueryResult;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.sample.config.store.AuditRecord;
import dev.viewstamped.sample.config.store.ChangeLog.ChangePage;
import dev.viewstamped.sample.config.store.ChangeLog.FindChanges;
import dev.viewstamped.sample.config.store.FindSources;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.util.function.ThrowingSupplier;

/**
 * The watchers of this instance. Decides who is admitted and when streams end, and
 * advances all of them through the change log.
 * <p>
 * Each round reads the new changes once for all watchers that are up to date, and one
 * more batch for one of those that are behind. These take turns, and share a batch where
 * they can.
 */
class Watchers {

	private static final Log logger = LogFactory.getLog(Watchers.class);

	/** Longer than a failover, which therefore does not end the streams. */
	static final Duration UNAVAILABILITY_TIMEOUT = Duration.ofSeconds(3);

	/** A revision that no group reaches. Reading after it yields only the position. */
	private static final long UNKNOWN = Long.MAX_VALUE - 1;

	/** A restored group starts at least this far after every revision of the old one. */
	private static final long RESTORE_GAP = 1_000_000_000;

	/** Stands for the unknown ID of the group before a restore. */
	private static final UUID EARLIER_GROUP = new UUID(0, 0);

	private final VrOperations vr;

	private final GroupMonitor group;

	private final WatchProperties properties;

	private final MeterRegistry meters;

	private final LongSupplier nanoTime;

	private final Queue<Watcher> watchers = new ConcurrentLinkedQueue<>();

	private boolean accepting;

	/** The revision up to which the new changes have been read. */
	private long head = UNKNOWN;

	private long servedNanos;

	Watchers(VrOperations vr, GroupMonitor group, WatchProperties properties, MeterRegistry meters,
			LongSupplier nanoTime) {
		this.vr = vr;
		this.group = group;
		this.properties = properties;
		this.meters = meters;
		this.nanoTime = nanoTime;
		this.servedNanos = nanoTime.getAsLong();
		Gauge.builder("config.watch.streams", this.watchers, Queue::size).description("Open streams").register(meters);
		Gauge.builder("config.watch.stalled", this, Watchers::countStalled)
			.description("Streams that wait for their client to read")
			.register(meters);
		Stream.of(ResetReason.values()).forEach(this::resets);
		Stream.of(Refusal.values()).forEach(this::refusals);
	}

	/**
	 * Serve a stream, or end it with a comment if this instance cannot.
	 * @param open opens the stream
	 * @param start yields the position after which the stream starts, given the latest
	 * position of the group
	 */
	void add(ThrowingSupplier<EventStream> open, Selection selection, UnaryOperator<Position> start) {
		Range range = findRange(start);
		EventStream stream = open.get();
		Refusal refusal = (range != null) ? admit(stream, selection, range.start(), range.latest())
				: Refusal.UNAVAILABLE;
		if (refusal != null) {
			refusals(refusal).increment();
			stream.send(Events.refusal(refusal.message));
			stream.end();
		}
	}

	/**
	 * Only a linearizable read can tell a revision that this replica has yet to apply
	 * from one that does not exist.
	 */
	private @Nullable Range findRange(UnaryOperator<Position> start) {
		if (!this.group.status().available()) {
			return null;
		}
		try {
			Position latest = Position
				.of(this.vr.queryForResult(new FindSources(List.of()), ReadOptions.linearizable()));
			Position requested = start.apply(latest);
			return new Range(
					isLostInRestore(requested, latest) ? new Position(EARLIER_GROUP, requested.revision()) : requested,
					latest);
		}
		catch (ReplicaUnavailableException | CommandRejectedException ex) {
			logger.debug("Refusing a watcher because the group did not respond", ex);
			return null;
		}
	}

	/**
	 * Return whether a revision is among those that a restore has skipped. The watcher
	 * may then have seen changes that the backup lacks. A plain revision names no group,
	 * so only the gap in the change log shows this.
	 */
	private boolean isLostInRestore(Position start, Position latest) {
		long revision = start.revision();
		if (revision == 0 || !latest.includes(start) || latest.revision() - revision < RESTORE_GAP) {
			return false;
		}
		List<AuditRecord> following = this.vr.queryForResult(new FindChanges(revision - 1), ReadOptions.linearizable())
			.value()
			.records();
		return following.isEmpty() || following.get(0).revision() - revision >= RESTORE_GAP;
	}

	private synchronized @Nullable Refusal admit(EventStream stream, Selection selection, Position start,
			Position latest) {
		if (!this.accepting) {
			return Refusal.UNAVAILABLE;
		}
		if (this.watchers.size() >= this.properties.maxStreams()) {
			return Refusal.FULL;
		}
		this.watchers.add(new Watcher(stream, selection, start, latest, this.nanoTime.getAsLong(),
				(reason) -> resets(reason).increment()));
		return null;
	}

	/**
	 * Run one round. Only one thread at a time may call this method.
	 * @return whether there is more to do immediately
	 */
	@SuppressWarnings("ShortCircuitBoolean") // Both steps must run
	boolean advance() {
		long nowNanos = this.nanoTime.getAsLong();
		this.watchers.forEach((watcher) -> watcher.tick(nowNanos, this.properties));
		this.watchers.removeIf((watcher) -> watcher.stream().isClosed());
		if (this.watchers.isEmpty()) {
			this.head = UNKNOWN;
			this.servedNanos = nowNanos;
			return false;
		}
		if (this.group.status().available()) {
			try {
				boolean more = readNewChanges() | catchUp();
				this.servedNanos = this.nanoTime.getAsLong();
				return more;
			}
			catch (ReplicaUnavailableException | CommandRejectedException ex) {
				logger.debug("The changes could not be read", ex);
			}
		}
		if (this.nanoTime.getAsLong() - this.servedNanos >= UNAVAILABILITY_TIMEOUT.toNanos()) {
			endAll();
		}
		return false;
	}

	private boolean readNewChanges() {
		Batch batch = distribute(this.head);
		this.head = batch.end().revision();
		return this.head < batch.latest().revision();
	}

	private boolean catchUp() {
		Optional<Watcher> next = nextBehind();
		next.ifPresent((watcher) -> {
			moveToEnd(watcher);
			distribute(watcher.revision());
		});
		return next.isPresent() && nextBehind().isPresent();
	}

	private Optional<Watcher> nextBehind() {
		return this.watchers.stream()
			.filter((watcher) -> watcher.revision() < this.head && watcher.stream().isIdle())
			.findFirst();
	}

	private synchronized void moveToEnd(Watcher watcher) {
		if (this.watchers.remove(watcher)) {
			this.watchers.add(watcher);
		}
	}

	private Batch distribute(long after) {
		// Without a local replica, a stale read might not see the change that woke us
		ReadOptions options = (this.group.status().replica() != null) ? ReadOptions.stale()
				: ReadOptions.linearizable();
		QueryResult<ChangePage> result = this.vr.queryForResult(new FindChanges(after), options);
		Batch batch = new Batch(after, result.value(), Position.of(result));
		this.watchers.forEach((watcher) -> watcher.offer(batch));
		return batch;
	}

	synchronized void open() {
		this.accepting = true;
	}

	/**
	 * End all streams, and refuse new ones.
	 */
	synchronized void close() {
		this.accepting = false;
		endAll();
	}

	synchronized void endAll() {
		this.watchers.forEach((watcher) -> watcher.stream().end());
		this.watchers.clear();
	}

	private long countStalled() {
		return this.watchers.stream()
			.map(Watcher::stream)
			.filter((stream) -> !stream.isIdle() && !stream.isClosed())
			.count();
	}

	private Counter resets(ResetReason reason) {
		return this.meters.counter("config.watch.resets", "reason", reason.code());
	}

	private Counter refusals(Refusal refusal) {
		return this.meters.counter("config.watch.refusals", "reason", refusal.name().toLowerCase(Locale.ROOT));
	}

	private record Range(Position start, Position latest) {

	}

	private enum Refusal {

		UNAVAILABLE("This instance is starting, stopping or without a quorum. Try again, or use another instance"),

		FULL("This instance has reached config.watch.max-streams. Raise that limit, or use another instance");

		private final String message;

		Refusal(String message) {
			this.message = message;
		}

	}

}
