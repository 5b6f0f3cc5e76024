package dev.viewstamped.internal.feature.event;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.event.Feeds.AdvanceFeed;
import dev.viewstamped.internal.feature.event.Feeds.Feed;
import dev.viewstamped.internal.feature.event.Feeds.Phase;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.log.ThrottledLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Sends the commands that start a feed and add its existing entries, from the thread of
 * its {@link OutboxDelivery}.
 */
final class FeedDriver {

	private static final Log logger = NonBlockingLog.of(OutboxDelivery.class);

	/** No existing entries are added while the listener has this many events. */
	private static final int MAX_BACKLOG = 4 * Lanes.MAX_BATCH_EVENTS;

	private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final Feeds feeds;

	private final Feed feed;

	private final VrOperations operations;

	private final LongSupplier nanoTime;

	private final ThrottledLog throttled;

	private final AtomicBoolean outdated = new AtomicBoolean(true);

	private @Nullable Phase phase;

	/** The backlog at which the latest step had no effect. */
	private int stalledBacklog = Integer.MAX_VALUE;

	private long stalledNanos;

	FeedDriver(Feeds feeds, Feed feed, VrOperations operations, LongSupplier nanoTime) {
		this.feeds = feeds;
		this.feed = feed;
		this.operations = operations;
		this.nanoTime = nanoTime;
		this.throttled = new ThrottledLog(logger, nanoTime);
	}

	/** Signal that the phase may have changed. Can be called from any thread. */
	void checkAgain() {
		this.outdated.set(true);
	}

	boolean isUnfinished() {
		return this.phase == Phase.STARTING || this.phase == Phase.EXISTING;
	}

	/**
	 * Send the feed's next command, if one is due.
	 * @param backlog the number of the listener's pending events
	 * @return whether it has had an effect
	 */
	boolean advance(int backlog) {
		readPhase();
		boolean stalled = backlog >= this.stalledBacklog && this.nanoTime.getAsLong() - this.stalledNanos < PAUSE_NANOS;
		if (!isUnfinished() || stalled || (this.phase == Phase.EXISTING && backlog >= MAX_BACKLOG)) {
			return false;
		}
		boolean advanced = step();
		// Try again once half of the backlog has made room
		this.stalledBacklog = advanced ? Integer.MAX_VALUE : Math.ceilDiv(backlog, 2);
		this.stalledNanos = this.nanoTime.getAsLong();
		return advanced;
	}

	private boolean step() {
		try {
			return this.operations.execute(new AdvanceFeed(this.feed.listener()));
		}
		catch (CommandFailedException | CommandRejectedException ex) {
			this.throttled.warn(ex.getClass(), "The existing entries of '%s' for the feed '%s' are delayed. %s"
				.formatted(this.feed.map().name(), this.feed.listener(), ex.getMessage()), null);
			return false;
		}
	}

	private void readPhase() {
		if (!this.outdated.getAndSet(false) && this.phase != null) {
			return;
		}
		Phase earlier = this.phase;
		// If the read fails, the next call repeats it
		this.phase = null;
		this.phase = this.operations.read(ReadOptions.stale(), () -> this.feeds.phaseOf(this.feed, this.feeds.view()));
		if (this.phase == Phase.WAITING && earlier != Phase.WAITING) {
			logger.info(("The feed '%s' starts once the group has switched to protocol 2. It will not have the changes "
					+ "until then. See /actuator/vr/upgrade")
				.formatted(this.feed.listener()));
		}
	}

}
