package dev.viewstamped.internal.feature.event;

import java.time.Instant;
import java.util.Collection;
import java.util.List;

import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedName;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.internal.feature.event.Feeds.Feed;
import dev.viewstamped.internal.feature.event.Feeds.Phase;
import dev.viewstamped.internal.feature.event.Feeds.Progress;
import dev.viewstamped.internal.map.StateView;
import dev.viewstamped.internal.support.FailedAttempt;
import org.jspecify.annotations.Nullable;

/**
 * Tells operators what only the primary knows of its outbox listeners.
 */
public final class DeliveryStatus {

	private final transient Collection<OutboxDelivery> deliveries;

	private final Feeds feeds;

	DeliveryStatus(Collection<OutboxDelivery> deliveries, Feeds feeds) {
		this.deliveries = deliveries;
		this.feeds = feeds;
	}

	@ReplicatedQuery
	Report describe(DescribeDeliveries query) {
		return new Report(this.feeds.declared().stream().map(this::describe).toList(), this.deliveries.stream()
			.filter((delivery) -> delivery.listener().hasKeys())
			.flatMap((
					delivery) -> delivery.lanes().largest().map((lane) -> describe(delivery.listener(), lane)).stream())
			.toList());
	}

	private FeedStatus describe(Feed feed) {
		StateView state = this.feeds.view();
		Progress progress = this.feeds.progressOf(feed, state);
		return new FeedStatus(feed.listener(), feed.map().name(), this.feeds.phaseOf(feed, state),
				(progress != null && progress.started() != null) ? new Existing(progress.since(), progress.ended(),
						progress.entries(), state.tree(feed.map().name()).size()) : null);
	}

	private static LargestKey describe(OutboxListener listener, Lanes.Summary lane) {
		return new LargestKey(listener.id(), FailedAttempt.abbreviate(listener.describe(lane.laneKey())),
				lane.first().toText(), lane.events(), lane.bytes());
	}

	/** Query that must be linearizable, so that the primary answers it. */
	@ReplicatedName("vr.outbox.describe")
	public record DescribeDeliveries() implements Query<Report> {
	}

	public record Report(List<FeedStatus> feeds, List<LargestKey> largestKeys) {
	}

	public record FeedStatus(String listener, String map, Phase phase, @Nullable Existing existing) {
	}

	/**
	 * The latest delivery of a feed's existing entries.
	 *
	 * @param ended when the last one has entered the outbox, if it has
	 * @param entries how many have
	 * @param mapSize the number of entries that the map has now
	 */
	public record Existing(Instant started, @Nullable Instant ended, long entries, long mapSize) {
	}

	/**
	 * The ordering key whose events take the most space among those of a listener.
	 *
	 * @param firstEvent the key with which to retry or discard its first event
	 */
	public record LargestKey(String listener, String key, String firstEvent, long events, long bytes) {
	}

}
