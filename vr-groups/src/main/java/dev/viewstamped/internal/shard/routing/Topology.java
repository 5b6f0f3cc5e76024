package dev.viewstamped.internal.shard.routing;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.handler.failure.Failure;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.shard.model.GroupDirectory;
import dev.viewstamped.internal.shard.model.ShardCodec;
import dev.viewstamped.internal.shard.model.ShardDescription;
import dev.viewstamped.internal.shard.model.ShardEntry;
import dev.viewstamped.internal.shard.model.ShardMessage.Describe;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * This process's estimate of which groups exist and which slots they own. It polls every
 * group, and the highest version of a slot wins. Routing is only an optimization: each
 * group checks its own state before it serves a partition. Thread-safe.
 */
public final class Topology {

	/** The interval at which {@link #tick()} should be called. */
	public static final Duration TICK_INTERVAL = Duration.ofSeconds(1);

	private static final Duration TIMEOUT = Duration.ofSeconds(2);

	/** The minimum time between polls, because each misrouted call requests a poll. */
	private static final long MIN_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	/** How long the link to a retired group stays open for calls in flight. */
	private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(30);

	private static final Log logger = NonBlockingLog.of(Topology.class);

	private final ShardLinks links;

	private final LongSupplier nanoTime;

	private final List<Consumer<List<ShardEntry>>> listeners = new CopyOnWriteArrayList<>();

	private final Set<ShardLink> polling = new HashSet<>();

	private final Map<ShardEntry, Long> retiredNanos = new LinkedHashMap<>();

	private final long[] versions = new long[Partition.SLOTS];

	/** The number of the group that owns each slot. The array is copied on write. */
	private volatile byte[] owners = new byte[Partition.SLOTS];

	private volatile @Nullable GroupDirectory directory;

	private volatile @Nullable UUID firstId;

	private long polledNanos;

	public Topology(ShardLinks links, LongSupplier nanoTime) {
		this.links = links;
		this.nanoTime = nanoTime;
		this.polledNanos = nanoTime.getAsLong() - MIN_INTERVAL_NANOS;
	}

	/**
	 * Return the latest directory of groups, or {@code null} if only one group is known.
	 */
	public @Nullable GroupDirectory directory() {
		return this.directory;
	}

	public List<ShardEntry> groups() {
		GroupDirectory current = this.directory;
		return (current != null) ? current.groups() : List.of();
	}

	/**
	 * Return the group that probably owns a slot.
	 */
	public int ownerOf(int slot) {
		return this.owners[slot];
	}

	/**
	 * Return the ID of the group that has last answered as group 0.
	 */
	public @Nullable UUID firstId() {
		return this.firstId;
	}

	/**
	 * Register a listener for the changes of the directory.
	 * @param listener receives the groups, on any thread. It must not block
	 */
	public void addListener(Consumer<List<ShardEntry>> listener) {
		this.listeners.add(listener);
	}

	/**
	 * Ask any replica of a group to describe it.
	 * @param group the group, or {@code null} for the local one
	 * @return the description. It fails if another group answers in its place
	 */
	public CompletableFuture<ShardDescription> describe(@Nullable ShardEntry group) {
		return ((group != null) ? ask(this.links.to(group), group.id()) : ask(this.links.local(), null))
			.thenApply(Topology::descriptionIn);
	}

	static CompletableFuture<Boolean> isOneOfSeveral(VrClient group) {
		return group.query(ShardCodec.UNSIGNED.encode(null, new Describe()), Consistency.LINEARIZABLE, 0, TIMEOUT)
			// A release that does not support partitions fails the query, and is one
			// group
			.thenApply((reply) -> Failure.in(reply.result()) == null && descriptionIn(reply).directory() != null);
	}

	private static CompletableFuture<QueryReply> ask(ShardLink link, @Nullable UUID id) {
		return link.settlements().query(ShardCodec.UNSIGNED.encode(id, new Describe()), Consistency.STALE, 0, TIMEOUT);
	}

	private static ShardDescription descriptionIn(QueryReply reply) {
		return ShardCodec.decodeReply(new Describe(), reply.result());
	}

	/**
	 * Poll the groups, and close the links that are no longer needed.
	 */
	public void tick() {
		synchronized (this) {
			if (this.retiredNanos.values().removeIf((nanos) -> this.nanoTime.getAsLong() - nanos > GRACE_NANOS)) {
				retainLinks();
			}
		}
		refresh();
	}

	/**
	 * Poll the groups for the owners of slots, unless a poll has just started. Never
	 * blocks.
	 */
	public void refresh() {
		synchronized (this) {
			if (this.nanoTime.getAsLong() - this.polledNanos < MIN_INTERVAL_NANOS) {
				return;
			}
			this.polledNanos = this.nanoTime.getAsLong();
		}
		pollAll();
	}

	private void pollAll() {
		poll(this.links.local());
		groups().forEach((group) -> poll(this.links.to(group)));
	}

	private void poll(ShardLink link) {
		synchronized (this) {
			if (!this.polling.add(link)) {
				return;
			}
		}
		ask(link, null).thenApply((reply) -> learn(link, reply.groupId(), descriptionIn(reply)))
			.whenComplete((changed, failure) -> {
				synchronized (this) {
					this.polling.remove(link);
				}
				if (failure != null) {
					logger.debug("A group has not described itself", failure);
				}
				else if (changed) {
					pollAll();
				}
			});
	}

	/**
	 * Update the directory and the owners of slots from a group's answer to a poll.
	 * @return whether the directory has changed
	 */
	private synchronized boolean learn(ShardLink link, UUID id, ShardDescription description) {
		if (description.number() == 0) {
			this.firstId = id;
		}
		GroupDirectory offered = description.directory();
		boolean changed = offered != null && offered.complete() && offered.lists(description.number(), id)
				&& supersedes(offered, link == this.links.local());
		if (changed) {
			adopt(Objects.requireNonNull(offered));
		}
		GroupDirectory current = this.directory;
		if (current != null && current.lists(description.number(), id)) {
			byte[] updated = this.owners.clone();
			for (int slot = 0; slot < Partition.SLOTS; slot++) {
				if (description.slotVersions()[slot] > this.versions[slot]) {
					this.versions[slot] = description.slotVersions()[slot];
					updated[slot] = (byte) description.number();
				}
			}
			this.owners = updated;
		}
		return changed;
	}

	/**
	 * Return whether a directory that a group has reported replaces the current one. If
	 * both have the same ID for group 0, the higher version wins. Otherwise, as after a
	 * restore, versions are not comparable, and only the local group is trusted.
	 */
	private boolean supersedes(GroupDirectory offered, boolean local) {
		GroupDirectory current = this.directory;
		return (current != null && current.firstId().equals(offered.firstId())) ? offered.version() > current.version()
				: local;
	}

	private void adopt(GroupDirectory adopted) {
		GroupDirectory before = this.directory;
		if (before == null || !before.firstId().equals(adopted.firstId())) {
			Arrays.fill(this.versions, 0);
			this.owners = new byte[Partition.SLOTS];
		}
		groups().forEach((group) -> this.retiredNanos.put(group, this.nanoTime.getAsLong()));
		this.retiredNanos.keySet().removeIf((group) -> adopted.entry(group.number()) != null);
		this.directory = adopted;
		retainLinks();
		this.listeners.forEach((listener) -> listener.accept(adopted.groups()));
	}

	private void retainLinks() {
		this.links.retain(Stream.concat(groups().stream(), this.retiredNanos.keySet().stream()).toList());
	}

}
