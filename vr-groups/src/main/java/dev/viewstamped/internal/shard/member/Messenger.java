package dev.viewstamped.internal.shard.member;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.handler.execution.Deferral;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.shard.model.DeferredException;
import dev.viewstamped.internal.shard.model.ShardCodec;
import dev.viewstamped.internal.shard.model.ShardEntry;
import dev.viewstamped.internal.shard.model.ShardMessage;
import dev.viewstamped.internal.shard.model.ShardMessage.Chunk;
import dev.viewstamped.internal.shard.model.ShardMessage.Fetch;
import dev.viewstamped.internal.shard.model.ShardMessage.Grant;
import dev.viewstamped.internal.shard.model.ShardMessage.Lock;
import dev.viewstamped.internal.shard.model.ShardMessage.Release;
import dev.viewstamped.internal.shard.model.ShardMessage.Resolve;
import dev.viewstamped.internal.shard.routing.ShardLink;
import dev.viewstamped.internal.shard.routing.ShardLinks;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.core.log.LogMessage;

/**
 * Sends {@link ShardMessage messages} for a replica, and delivers their outcomes on its
 * loop. An outcome is dropped if a view has started in the meantime.
 */
public final class Messenger {

	/** How long a message that never waits for a lock may take, including a failover. */
	private static final Duration TIMEOUT = Duration.ofSeconds(3);

	private static final Log logger = NonBlockingLog.of(Messenger.class);

	private final LocalShard local;

	private final ShardLinks links;

	private final ShardCodec codec;

	private long generation;

	public Messenger(LocalShard local, ShardLinks links, ShardCodec codec) {
		this.local = local;
		this.links = links;
		this.codec = codec;
	}

	public void reset() {
		this.generation++;
	}

	public void lock(ShardEntry group, Lock lock, Duration timeout, Consumer<Grant> onReply,
			Consumer<Deferral> onFailure) {
		deliver(this.links.to(group).calls().waiting().submit(this.codec.encode(group.id(), lock), timeout),
				Reply::result, lock, onReply, onFailure);
	}

	/**
	 * Send {@link Release} once. If it is lost, the participant sends {@link Resolve}.
	 */
	public void release(ShardEntry group, Release release) {
		send(group, release, (_) -> {
		}, (_) -> {
		});
	}

	public <R> void send(ShardEntry group, ShardMessage<R> command, Consumer<R> onReply, Consumer<Deferral> onFailure) {
		send(this.links.to(group), group.id(), command, onReply, onFailure);
	}

	public <R> void sendToOwnGroup(ShardMessage<R> command, Consumer<R> onReply, Consumer<Deferral> onFailure) {
		send(this.links.local(), null, command, onReply, onFailure);
	}

	public <R> void send(ShardLink link, @Nullable UUID to, ShardMessage<R> command, Consumer<R> onReply,
			Consumer<Deferral> onFailure) {
		deliver(link.settlements().waiting().submit(this.codec.encode(to, command), TIMEOUT), Reply::result, command,
				onReply, onFailure);
	}

	public <R> void query(ShardEntry group, ShardMessage<R> query, long afterOpNumber, Consumer<R> onReply,
			Consumer<Deferral> onFailure) {
		deliver(this.links.to(group)
			.settlements()
			.waiting()
			.query(this.codec.encode(group.id(), query), Consistency.CAUSAL, afterOpNumber, TIMEOUT),
				QueryReply::result, query, onReply, onFailure);
	}

	/**
	 * Fetch locked entries from another group, blocking the handler's thread.
	 * @throws VrException if that fails
	 */
	public Chunk fetch(ShardEntry group, Fetch fetch, Duration timeout) {
		return ShardCodec.decodeReply(fetch,
				this.links.to(group).fetch(this.codec.encode(group.id(), fetch), fetch.opNumber(), timeout).result());
	}

	private <A, R> void deliver(CompletableFuture<A> call, Function<A, byte[]> result, ShardMessage<R> message,
			Consumer<R> onReply, Consumer<Deferral> onFailure) {
		long sentIn = this.generation;
		call.whenComplete((reply, failure) -> this.local.execute(() -> {
			if (sentIn != this.generation) {
				return;
			}
			R decoded;
			try {
				if (failure != null) {
					throw new DeferredException(Deferral.busy("a group has not answered: " + failure.getMessage()));
				}
				decoded = ShardCodec.decodeReply(message, result.apply(reply));
			}
			catch (DeferredException ex) {
				logger.debug(LogMessage.format("%s was not served: %s", ShardCodec.nameOf(message.getClass()),
						ex.getMessage()));
				onFailure.accept(ex.deferral());
				return;
			}
			onReply.accept(decoded);
		}));
	}

}
