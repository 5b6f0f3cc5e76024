package dev.viewstamped.internal.shard.routing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.ReadToken;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.internal.handler.CallEnvelope;
import dev.viewstamped.internal.handler.CallRouting;
import dev.viewstamped.internal.handler.execution.Deferral;
import dev.viewstamped.internal.handler.execution.PartialResult;
import dev.viewstamped.internal.map.Footprint;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.shard.model.GroupDirectory;
import dev.viewstamped.internal.shard.model.ShardEntry;
import dev.viewstamped.internal.template.PartitionRouter;
import org.jspecify.annotations.Nullable;

/**
 * Sends the application's calls to the groups that own their partitions. A request is
 * never redirected to another group, so that one group's client table can deduplicate it.
 * A call sends a new request only after a {@link Deferral}, which guarantees that the
 * previous request had no effect. Thread-safe.
 */
public final class Router implements PartitionRouter {

	private static final long MIN_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

	private static final long MAX_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(64);

	/**
	 * The least time that must remain for a retry, so that it is unlikely to time out.
	 */
	private static final long MIN_REQUEST_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	private final Topology topology;

	private final ShardLinks links;

	private final Scheduler scheduler;

	private final LongSupplier nanoTime;

	private final RandomGenerator random;

	private final Runnable onCall;

	/**
	 * Create a router.
	 * @param random the source of jitter for retries, which must be thread-safe
	 * @param onCall runs before each call, and can start to poll the topology
	 */
	public Router(Topology topology, ShardLinks links, Scheduler scheduler, LongSupplier nanoTime,
			RandomGenerator random, Runnable onCall) {
		this.topology = topology;
		this.links = links;
		this.scheduler = scheduler;
		this.nanoTime = nanoTime;
		this.random = random;
		this.onCall = onCall;
	}

	@Override
	public boolean hasSeveralGroups() {
		return this.topology.directory() != null || this.links.first() != this.links.local();
	}

	@Override
	public CompletableFuture<Boolean> isOneOfSeveral(VrClient group) {
		return Topology.isOneOfSeveral(group);
	}

	@Override
	public CompletableFuture<Reply> submit(Footprint footprint, byte[] payload, Duration timeout, boolean blocking,
			BooleanSupplier awaited) {
		return start(new CommandCall(footprint, payload, timeout, blocking, awaited, false));
	}

	@Override
	public CompletableFuture<QueryReply> query(Footprint footprint, byte[] payload, Consistency consistency,
			@Nullable ReadToken token, Duration timeout, boolean blocking) {
		return start(new QueryCall(footprint, payload, consistency, token, timeout, blocking));
	}

	@Override
	public CompletableFuture<List<byte[]>> queryAll(byte[] payload, Duration timeout) {
		return start(new ScatterCall(payload, timeout));
	}

	@Override
	public CompletableFuture<PartialResult> queryPage(byte[] payload, BitSet unread, Duration timeout) {
		return start(new PageCall(payload, (BitSet) unread.clone(), timeout));
	}

	private <T> CompletableFuture<T> start(Call<T> call) {
		this.onCall.run();
		call.send();
		return call.result;
	}

	/**
	 * Return the group with the given number, or group 0 if that number is unknown.
	 */
	private Target target(int number) {
		GroupDirectory directory = this.topology.directory();
		if (directory == null) {
			return new Target(0, this.links.first(), null);
		}
		ShardEntry group = Objects.requireNonNullElse(directory.entry(number), directory.groups().getFirst());
		return new Target(group.number(), this.links.to(group), group.id());
	}

	/**
	 * A group to which a request goes.
	 *
	 * @param number its number
	 * @param link the link to it
	 * @param id the ID that it must have, or {@code null} if only one group is known
	 */
	private record Target(int number, ShardLink link, @Nullable UUID id) {

		VrClient client(boolean blocking) {
			return blocking ? this.link.calls().waiting() : this.link.calls();
		}

		byte[] route(byte[] payload, CallRouting.@Nullable Retry retry, boolean query) {
			return (this.id == null && retry == null && !query) ? payload
					: CallEnvelope.route(payload, new CallRouting(this.id, retry, query, null, false));
		}

		CompletableFuture<QueryReply> querySlots(byte[] payload, BitSet slots, boolean page, Duration timeout) {
			return client(false).query(CallEnvelope.route(payload, new CallRouting(this.id, null, false, slots, page)),
					Consistency.LINEARIZABLE, 0, timeout);
		}

	}

	/**
	 * A call, from its first request to its outcome. One request or retry is in flight at
	 * a time.
	 */
	private abstract class Call<T> {

		final CompletableFuture<T> result = new CompletableFuture<>();

		final byte[] payload;

		private final long timeoutNanos;

		private final long startedNanos = Router.this.nanoTime.getAsLong();

		private long backoffNanos = MIN_BACKOFF_NANOS;

		Footprint footprint;

		Call(Footprint footprint, byte[] payload, Duration timeout) {
			this.footprint = footprint;
			this.payload = payload;
			this.timeoutNanos = TimeUnit.NANOSECONDS.convert(timeout);
		}

		abstract void send();

		final Duration remaining() {
			return Duration.ofNanos(this.timeoutNanos - (Router.this.nanoTime.getAsLong() - this.startedNanos));
		}

		final IntStream owners() {
			return IntStream.concat(this.footprint.global() ? IntStream.of(0) : IntStream.empty(),
					this.footprint.partitions()
						.stream()
						.mapToInt((partition) -> Router.this.topology.ownerOf(partition.slot())));
		}

		final int lowestOwner() {
			return hasSeveralGroups() ? owners().min().orElse(0) : 0;
		}

		/**
		 * Pass a request's reply to an action that must not block, or else fail the call.
		 */
		final <A> void when(CompletableFuture<A> request, Consumer<A> action) {
			request.whenComplete((reply, failure) -> {
				try {
					if (failure == null) {
						action.accept(reply);
					}
					else {
						this.result.completeExceptionally(failure);
					}
				}
				catch (RuntimeException | Error ex) {
					this.result.completeExceptionally(ex);
				}
			});
		}

		/**
		 * Postpone the call if the target is a remote group without a primary. Another
		 * group may own the partition by now, and a request cannot be redirected once it
		 * has been sent.
		 * @return whether the call must not be sent now
		 */
		final boolean postponeIfUnreachable(Target target) {
			ShardLink link = target.link();
			if (link == Router.this.links.local() || link.hasPrimary() || link.isClosed()) {
				return false;
			}
			if (Router.this.topology.directory() == null) {
				Router.this.topology.refresh();
			}
			if (!sendLater()) {
				this.result.completeExceptionally(new ReplicaUnavailableException(
						"The call was not executed, because group %s has no primary that this instance can reach"
							.formatted(target.number())));
			}
			return true;
		}

		final void retry(Deferral deferral) {
			if (deferral.kind() == Deferral.Kind.NEEDS_GROUP_ZERO) {
				// Retry at group 0, which has the global state. A client cannot know this
				// in advance, because it lacks the handler with @UsesGlobalState
				this.footprint = new Footprint(this.footprint.partitions(), true);
			}
			else if (deferral.kind() != Deferral.Kind.BUSY || Router.this.topology.directory() == null) {
				Router.this.topology.refresh();
			}
			boolean replaced = deferral.kind() == Deferral.Kind.REPLACED;
			if (replaced || !sendLater()) {
				this.result.completeExceptionally(new CommandRejectedException("The call was not executed, because %s%s"
					.formatted(deferral.reason(), replaced ? "" : ". Try again later"), !replaced));
			}
		}

		/**
		 * Schedule the next request.
		 * @return {@code false} if there is no time left for it
		 */
		private boolean sendLater() {
			long delayNanos = Router.this.random.nextLong(this.backoffNanos / 2, this.backoffNanos);
			this.backoffNanos = Math.min(2 * this.backoffNanos, MAX_BACKOFF_NANOS);
			if (remaining().toNanos() - delayNanos < Math.min(MIN_REQUEST_NANOS, this.timeoutNanos / 4)) {
				return false;
			}
			Router.this.scheduler.schedule(Duration.ofNanos(delayNanos),
					() -> when(CompletableFuture.completedFuture(this), Call::send));
			return true;
		}

	}

	private final class CommandCall extends Call<Reply> {

		private final boolean blocking;

		private final BooleanSupplier awaited;

		private final boolean query;

		private CallRouting.@Nullable Retry first;

		CommandCall(Footprint footprint, byte[] payload, Duration timeout, boolean blocking, BooleanSupplier awaited,
				boolean query) {
			super(footprint, payload, timeout);
			this.blocking = blocking;
			this.awaited = awaited;
			this.query = query;
		}

		@Override
		void send() {
			Target target = target(lowestOwner());
			if (postponeIfUnreachable(target)) {
				return;
			}
			when(target.client(this.blocking)
				.submit(target.route(this.payload, this.first, this.query), remaining(), this.awaited), (reply) -> {
					Deferral deferral = Deferral.in(reply.result());
					if (deferral == null) {
						this.result.complete(reply);
					}
					else {
						this.first = deferral.retry();
						retry(deferral);
					}
				});
		}

	}

	private final class QueryCall extends Call<QueryReply> {

		private final Consistency consistency;

		private final @Nullable ReadToken token;

		private final boolean blocking;

		QueryCall(Footprint footprint, byte[] payload, Consistency consistency, @Nullable ReadToken token,
				Duration timeout, boolean blocking) {
			super(footprint, payload, timeout);
			this.consistency = consistency;
			this.token = token;
			this.blocking = blocking;
		}

		@Override
		void send() {
			int owner = lowestOwner();
			if (hasSeveralGroups() && owners().anyMatch((other) -> other != owner)) {
				sendAsCommand();
				return;
			}
			Target target = target(owner);
			UUID id = (target.id() != null) ? target.id() : Router.this.topology.firstId();
			boolean foreign = this.token != null && !this.token.groupId().equals(id)
					&& !this.token.equals(ReadToken.NOTHING_SEEN);
			boolean anyReplica = this.consistency == Consistency.STALE
					|| (this.consistency == Consistency.CAUSAL && !foreign);
			if ((!anyReplica || target.id() == null) && postponeIfUnreachable(target)) {
				return;
			}
			when(target.client(this.blocking)
				.query(target.route(this.payload, null, false), foreign ? Consistency.LINEARIZABLE : this.consistency,
						(this.token != null && !foreign) ? this.token.opNumber() : 0, remaining()),
					(reply) -> {
						Deferral deferral = Deferral.in(reply.result());
						if (deferral == null) {
							this.result.complete(reply);
						}
						else if (deferral.kind() == Deferral.Kind.NEEDS_LOCKS) {
							sendAsCommand();
						}
						else {
							retry(deferral);
						}
					});
		}

		private void sendAsCommand() {
			CommandCall command = new CommandCall(this.footprint, this.payload, remaining(), this.blocking, () -> false,
					true);
			command.send();
			when(command.result.exceptionallyCompose(
					(failure) -> CompletableFuture.failedFuture((failure instanceof CommandOutcomeUnknownException)
							? new ReplicaUnavailableException("The query could not lock its partitions in time")
							: failure)),
					(reply) -> this.result.complete(new QueryReply(reply.groupId(), reply.client(),
							reply.requestNumber(), reply.viewstamp().epoch(), reply.view(),
							reply.viewstamp().opNumber(), reply.result())));
		}

	}

	/**
	 * Runs one page of {@code queryAllInPages} at the owner of the first unread slot.
	 */
	private final class PageCall extends Call<PartialResult> {

		private final BitSet unread;

		PageCall(byte[] payload, BitSet unread, Duration timeout) {
			super(Footprint.NONE, payload, timeout);
			this.unread = unread;
		}

		@Override
		void send() {
			Target target = target(Router.this.topology.ownerOf(this.unread.nextSetBit(0)));
			if (postponeIfUnreachable(target)) {
				return;
			}
			when(target.querySlots(this.payload, this.unread, true, remaining()), (reply) -> {
				Deferral deferral = Deferral.in(reply.result());
				if (deferral != null) {
					retry(deferral);
				}
				else {
					// Any other reply is an encoded failure. Pass it on with no slots
					this.result.complete(Objects.requireNonNullElseGet(PartialResult.in(reply.result()),
							() -> new PartialResult(new BitSet(), reply.result())));
				}
			});
		}

	}

	private final class ScatterCall extends Call<List<byte[]>> {

		private final BitSet unread = new BitSet();

		private final List<byte[]> results = new ArrayList<>();

		ScatterCall(byte[] payload, Duration timeout) {
			super(Footprint.NONE, payload, timeout);
			this.unread.set(0, Partition.SLOTS);
		}

		@Override
		void send() {
			Map<Integer, BitSet> byOwner = new TreeMap<>();
			this.unread.stream()
				.forEach((slot) -> byOwner.computeIfAbsent(Router.this.topology.ownerOf(slot), (_) -> new BitSet())
					.set(slot));
			for (int owner : byOwner.keySet()) {
				if (postponeIfUnreachable(target(owner))) {
					return;
				}
			}
			List<CompletableFuture<QueryReply>> parts = new ArrayList<>();
			byOwner.forEach(
					(owner, slots) -> parts.add(target(owner).querySlots(this.payload, slots, false, remaining())));
			when(CompletableFuture.allOf(parts.toArray(CompletableFuture<?>[]::new)),
					(_) -> gather(parts.stream().map((part) -> part.join().result()).toList()));
		}

		private void gather(List<byte[]> replies) {
			Deferral reason = Deferral.moved("its slots kept moving");
			for (byte[] reply : replies) {
				PartialResult partial = PartialResult.in(reply);
				Deferral deferral = Deferral.in(reply);
				if (partial != null) {
					this.unread.andNot(partial.slots());
					this.results.add(partial.result());
				}
				else if (deferral != null) {
					reason = deferral;
				}
				else {
					// Any other reply is an encoded failure, which the caller decodes
					this.result.complete(List.of(reply));
					return;
				}
			}
			if (this.unread.isEmpty()) {
				this.result.complete(this.results);
			}
			else {
				Router.this.topology.refresh();
				retry(reason);
			}
		}

	}

}
