package dev.viewstamped.internal.feature.event;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedName;
import dev.viewstamped.internal.handler.execution.CallContext;
import dev.viewstamped.internal.handler.execution.ChangeCapture;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.map.StateView;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.support.OperatorOutcome;
import org.jspecify.annotations.Nullable;

/**
 * The feeds of this release, and the replicated state of all feeds. A feed is
 * <em>intact</em> as long as each change of its map has entered the outbox. Whatever
 * breaks that removes its entry from {@link #INTACT}: a primary without the feed, an
 * operator, a restore or a forced recovery. The next {@link FeedWriter} announces the
 * gap.
 */
public final class Feeds {

	/** The name of the map with the progress of each feed that has ever started. */
	static final String PROGRESS = "vr.feeds";

	/** The name of the map that lists the intact feeds. */
	static final String INTACT = "vr.feeds.intact";

	/** A release with an older protocol would change a map and leave no trace. */
	private static final int FIRST_PROTOCOL = 2;

	private final ReplicatedMaps maps;

	private final Outbox outbox;

	private final TypedMap<FeedId, Progress> progress;

	private final TypedMap<FeedId, Boolean> intact;

	private final transient List<Feed> declared = new ArrayList<>();

	Feeds(ReplicatedMaps maps, Outbox outbox) {
		this.maps = maps;
		this.outbox = outbox;
		this.progress = maps.createMap(PROGRESS, FeedId.class, Progress.class);
		this.intact = maps.createMap(INTACT, FeedId.class, Boolean.class);
	}

	/** Add a feed, before the replica starts. */
	Feed declare(OutboxListener listener, TypedMap<?, ?> map, Lanes lanes) {
		Feed feed = new Feed(listener.id(), map, this.progress.keyCodec().encode(new FeedId(listener.id(), map.name())),
				listener.method().includesExisting(), lanes);
		this.declared.add(feed);
		return feed;
	}

	/** Return the plug-in for the feeds that have been declared. */
	ChangeCapture capture() {
		return new ChangeCapture(!this.declared.isEmpty(), INTACT,
				(command) -> mayRun(command.work()) ? new FeedWriter(this, this.outbox, command) : null);
	}

	List<Feed> declared() {
		return this.declared;
	}

	TypedMap<FeedId, Progress> progress() {
		return this.progress;
	}

	TypedMap<FeedId, Boolean> intact() {
		return this.intact;
	}

	/** Return the state that the handler or read on this thread sees. */
	StateView view() {
		return this.maps.handlers().forReading(PROGRESS);
	}

	private static boolean mayRun(StateView state) {
		return state.versions().protocol() >= FIRST_PROTOCOL;
	}

	@Nullable Progress progressOf(Feed feed, StateView state) {
		byte[] stored = state.tree(PROGRESS).get(feed.key());
		return (stored != null) ? this.progress.valueCodec().decode(stored) : null;
	}

	Phase phaseOf(Feed feed, StateView state) {
		if (!mayRun(state)) {
			return Phase.WAITING;
		}
		Progress current = progressOf(feed, state);
		if (current == null || !state.tree(INTACT).contains(feed.key())
				|| (feed.includesExisting() && current.started() == null)) {
			return Phase.STARTING;
		}
		return current.isScanning() ? Phase.EXISTING : Phase.FOLLOWING;
	}

	/**
	 * Start a feed, or add its next batch of existing entries to the outbox.
	 * @return whether there was room for that
	 */
	@ReplicatedCommand
	boolean advance(AdvanceFeed command, CommandContext context) {
		Feed feed = find(command.listener());
		return feed != null && mayRun(view()) && writerFor(context).advance(feed);
	}

	@ReplicatedCommand
	OperatorOutcome restart(RestartFeed command, CommandContext context) {
		Feed feed = find(command.listener());
		if (feed == null || !mayRun(view())) {
			return (feed == null) ? OperatorOutcome.NOT_FOUND : OperatorOutcome.NOT_ALLOWED;
		}
		writerFor(context).start(feed, true);
		return OperatorOutcome.DONE;
	}

	private FeedWriter writerFor(CommandContext context) {
		return new FeedWriter(this, this.outbox, (CallContext) context);
	}

	@Nullable Feed find(String listener) {
		return this.declared.stream().filter((feed) -> feed.listener().equals(listener)).findFirst().orElse(null);
	}

	/**
	 * Record in the current command that a listener has lost changes, if it has a feed.
	 */
	void interrupt(String listener) {
		this.intact.startingWith(listener).keys().toList().forEach(this.intact::remove);
	}

	/**
	 * A feed of this release.
	 *
	 * @param key its stored {@link FeedId}
	 */
	record Feed(String listener, TypedMap<?, ?> map, byte[] key, boolean includesExisting, Lanes lanes) {
	}

	record FeedId(String listener, String map) {
	}

	/**
	 * How far the existing entries have entered the outbox.
	 *
	 * @param started when they began to, or {@code null} if they have not since the feed
	 * has last started
	 * @param position the last key so far, if there is one
	 * @param entries their number so far
	 * @param ended when the last one has, or {@code null}
	 */
	record Progress(@Nullable Instant started, @Nullable String position, long entries, @Nullable Instant ended) {

		boolean isScanning() {
			return this.started != null && this.ended == null;
		}

		Instant since() {
			return Objects.requireNonNull(this.started);
		}

	}

	/**
	 * What a feed is doing.
	 */
	public enum Phase {

		/** It waits for the group's switch to protocol 2, and records nothing. */
		WAITING,

		/** The next command starts it, for the first time or after a gap. */
		STARTING,

		/** It delivers changes, and the entries that the map already had. */
		EXISTING,

		/** It delivers changes. */
		FOLLOWING

	}

	@ReplicatedName("vr.feeds.advance")
	record AdvanceFeed(String listener) implements Command<Boolean> {
	}

	/** Command with which an operator has the existing entries delivered again. */
	@ReplicatedName("vr.feeds.restart")
	public record RestartFeed(String listener) implements Command<OperatorOutcome> {
	}

}
