package dev.viewstamped.internal.feature.event;

import java.time.Instant;
import java.util.Arrays;
import java.util.Objects;
import java.util.UUID;

import dev.viewstamped.FeedEvent;
import dev.viewstamped.FeedEvent.Kind;
import dev.viewstamped.MapChange.Cause;
import dev.viewstamped.internal.feature.event.Feeds.Feed;
import dev.viewstamped.internal.feature.event.Feeds.Phase;
import dev.viewstamped.internal.feature.event.Feeds.Progress;
import dev.viewstamped.internal.feature.event.Outbox.Key;
import dev.viewstamped.internal.feature.event.Outbox.StoredEvent;
import dev.viewstamped.internal.handler.CallEnvelope;
import dev.viewstamped.internal.handler.execution.CallContext;
import dev.viewstamped.internal.handler.execution.CallIds;
import dev.viewstamped.internal.handler.execution.ChangeOrigin;
import dev.viewstamped.internal.handler.execution.EncodedChange;
import dev.viewstamped.internal.handler.execution.OutboxShare;
import dev.viewstamped.internal.map.EntryObserver;
import dev.viewstamped.internal.map.ExpiryTimes;
import dev.viewstamped.internal.map.UnitOfWork;
import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.StateArea;
import dev.viewstamped.internal.protocol.state.StateQuota;
import org.jspecify.annotations.Nullable;

/**
 * Adds the events of one command for the {@link Feeds} to the outbox. Existing entries
 * are read by a command too, so the order of the log keeps them behind the older changes
 * of their keys, and ahead of the newer ones.
 */
final class FeedWriter implements EntryObserver {

	private static final int MAX_EXISTING_BYTES = 256 << 10;

	/** Existing entries leave the rest of the outbox's share to commands. */
	private static final int SHARE_PER_EXISTING = 8;

	private final Feeds feeds;

	private final Outbox outbox;

	private final CallContext command;

	private final UnitOfWork work;

	/** The map of the latest change. The changes of a map arrive together. */
	private @Nullable String currentMap;

	private int index;

	FeedWriter(Feeds feeds, Outbox outbox, CallContext command) {
		this.feeds = feeds;
		this.outbox = outbox;
		this.command = command;
		this.work = command.work();
	}

	@Override
	public void onChange(String map, byte[] key, byte @Nullable [] before, byte @Nullable [] after, boolean expiry) {
		boolean first = !map.equals(this.currentMap);
		this.currentMap = map;
		if (first) {
			interruptOthers(map);
		}
		for (Feed feed : this.feeds.declared()) {
			if (feed.map().name().equals(map)) {
				if (first && !this.work.tree(Feeds.INTACT).contains(feed.key())) {
					start(feed, false);
				}
				this.outbox.beforeStoring(feed.listener(), this.command,
						() -> feed.lanes().bytesOf(FeedFormat.encodeKey(key)));
				add(feed, key, before, after, ChangeOrigin.causeOf(this.command.commandName(), expiry));
			}
		}
	}

	/** Leave a trace for the feeds of a map that this release does not have. */
	private void interruptOthers(String map) {
		for (Cursor cursor = KeyRange.ALL.cursor(this.work.tree(Feeds.INTACT)); cursor.next();) {
			byte[] key = cursor.key();
			if (this.feeds.declared().stream().noneMatch((feed) -> Arrays.equals(feed.key(), key))
					&& this.feeds.intact().keyCodec().decode(key).map().equals(map)) {
				this.work.trees().tree(Feeds.INTACT).set(key, null);
			}
		}
	}

	/**
	 * Start a feed, and announce any gap.
	 * @param requested whether an operator asks for the existing entries
	 */
	void start(Feed feed, boolean requested) {
		Progress earlier = this.feeds.progressOf(feed, this.work);
		Instant now = this.command.time();
		if (earlier != null && !this.work.tree(Feeds.INTACT).contains(feed.key())) {
			announce(feed, Kind.GAP, now);
		}
		boolean scans = requested || feed.includesExisting() || (earlier != null && earlier.isScanning());
		if (scans) {
			announce(feed, Kind.EXISTING_STARTED, now);
		}
		this.work.trees().tree(Feeds.INTACT).set(feed.key(), this.feeds.intact().valueCodec().encode(true));
		save(feed, new Progress(scans ? now : null, null, 0, null));
	}

	/** Do the next step of a feed, and return whether there was one, and room for it. */
	boolean advance(Feed feed) {
		Phase phase = this.feeds.phaseOf(feed, this.work);
		// A step is small, and a feed must start and end also in a full state
		this.command.exemptFromQuota();
		if (phase == Phase.STARTING) {
			start(feed, false);
			return true;
		}
		long roomBytes = roomBytes();
		if (phase != Phase.EXISTING || (roomBytes <= 0 && this.outbox.hasEvents(feed.listener(), this.work))) {
			return false;
		}
		addExisting(feed, Objects.requireNonNull(this.feeds.progressOf(feed, this.work)), roomBytes);
		return true;
	}

	private long roomBytes() {
		StateQuota quota = this.command.quota();
		StateArea share = OutboxShare.area(quota);
		long inShare = quota.limitBytes(share) / SHARE_PER_EXISTING - quota.used().bytes(share);
		long inState = (quota.quotaBytes() - quota.used().totalBytes()) / SHARE_PER_EXISTING;
		return Math.min(MAX_EXISTING_BYTES, Math.min(inShare, inState));
	}

	/** Add entries until they have taken the room, and at least one. */
	private void addExisting(Feed feed, Progress progress, long roomBytes) {
		feed.map().checkStoredForm(this.work);
		ExpiryTimes expiry = this.work.expiry(feed.map());
		Cursor cursor = KeyRange.ALL.afterPosition(progress.position()).cursor(this.work.tree(feed.map().name()));
		long entries = progress.entries();
		long bytes = 0;
		while (cursor.next()) {
			byte[] key = cursor.key();
			if (expiry.isExpired(key)) {
				bytes += key.length + Outbox.STORED_EVENT_BYTES;
			}
			else {
				bytes += add(feed, key, null, cursor.value(), Cause.EXISTING);
				entries++;
			}
			if (bytes >= roomBytes) {
				save(feed, new Progress(progress.started(), KeyRange.position(key), entries, null));
				return;
			}
		}
		announce(feed, Kind.EXISTING_ENDED, progress.since());
		save(feed, new Progress(progress.started(), null, entries, this.command.time()));
	}

	private void save(Feed feed, Progress progress) {
		this.work.trees().tree(Feeds.PROGRESS).set(feed.key(), this.feeds.progress().valueCodec().encode(progress));
	}

	private void announce(Feed feed, Kind kind, Instant since) {
		store(feed, CallIds.derive(this.command.uniqueId(), -1 - this.index),
				FeedFormat.encode(new FeedEvent(kind, feed.map().name(), since)));
	}

	private long add(Feed feed, byte[] key, byte @Nullable [] before, byte @Nullable [] after, Cause cause) {
		boolean requested = cause == Cause.COMMAND || cause == Cause.OPERATOR;
		ChangeOrigin origin = new ChangeOrigin(cause, this.command.time(),
				requested ? this.command.commandName() : null, requested ? user() : null);
		EncodedChange change = new EncodedChange(feed.map().name(), this.command.localOpNumber(), key, before, after);
		return store(feed, origin.idOf(0, change), FeedFormat.encode(change, origin));
	}

	private @Nullable String user() {
		CallEnvelope envelope = this.command.envelope();
		return (envelope.hasPrincipal() && envelope.principal().isAuthenticated()) ? envelope.principal().name() : null;
	}

	private long store(Feed feed, UUID id, Publication.Event event) {
		return this.outbox.append(this.work, new Key(feed.listener(), this.command.localOpNumber(), this.index++),
				new StoredEvent(id, event, this.command.time().toEpochMilli(), this.command.cause(), null));
	}

}
