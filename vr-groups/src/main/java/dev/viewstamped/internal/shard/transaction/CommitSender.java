package dev.viewstamped.internal.shard.transaction;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.shard.member.ShardCommand;
import dev.viewstamped.internal.shard.member.ShardContext;
import dev.viewstamped.internal.shard.model.GroupDirectory;
import dev.viewstamped.internal.shard.model.ShardJson;
import dev.viewstamped.internal.shard.model.ShardMessage.Forget;
import dev.viewstamped.internal.shard.model.ShardState;
import dev.viewstamped.internal.shard.model.ShardState.Decision;

/**
 * The second phase of the commit. Sends each decision of the applied state to its
 * participant until it is acknowledged, and then deletes the record. A new primary
 * continues from the records that it finds.
 */
public final class CommitSender {

	private static final int MAX_DELETE_BATCH = 1000;

	/** How long acknowledged decisions accumulate before one log entry deletes them. */
	private static final long FORGET_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

	private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

	private final ShardContext context;

	/** The keys of the commit decisions that are in flight or acknowledged. */
	private final Set<ByteBuffer> sent = new HashSet<>();

	private final Deque<byte[]> acknowledged = new ArrayDeque<>();

	private boolean forgetting;

	private long failedNanos;

	private long forgotNanos;

	public CommitSender(ShardContext context) {
		this.context = context;
		this.failedNanos = context.nowNanos() - RETRY_NANOS;
		this.forgotNanos = context.nowNanos() - FORGET_INTERVAL_NANOS;
	}

	/**
	 * Send a committed decision to its participant, unless it has already been sent.
	 */
	void send(byte[] key, ShardState applied) {
		if (!this.sent.add(ByteBuffer.wrap(key))) {
			return;
		}
		byte[] stored = Objects.requireNonNull(applied.tree(ShardState.DECISIONS).get(key));
		Decision decision = ShardJson.read(stored, Decision.class);
		GroupDirectory directory = applied.listing();
		if (directory.lists(decision.participant(), decision.participantId())) {
			this.context.messenger()
				.send(Objects.requireNonNull(directory.entry(decision.participant())), decision.commit(),
						(_) -> this.acknowledged.add(key), (_) -> retry(key));
		}
		else {
			// Count the decision as acknowledged, because a group is removed from the
			// directory only after it has applied all decisions sent to it
			this.acknowledged.add(key);
		}
	}

	private void retry(byte[] key) {
		this.sent.remove(ByteBuffer.wrap(key));
		this.failedNanos = this.context.nowNanos();
	}

	public void tick(ShardState applied) {
		if (this.context.nowNanos() - this.failedNanos >= RETRY_NANOS) {
			for (Cursor cursor = applied.tree(ShardState.DECISIONS).cursor(null, null); cursor.next();) {
				send(cursor.key(), applied);
			}
		}
		if (!this.forgetting && !this.acknowledged.isEmpty() && (this.acknowledged.size() >= MAX_DELETE_BATCH
				|| this.context.nowNanos() - this.forgotNanos >= FORGET_INTERVAL_NANOS)) {
			this.forgotNanos = this.context.nowNanos();
			List<byte[]> keys = Stream.generate(this.acknowledged::remove)
				.limit(Math.min(MAX_DELETE_BATCH, this.acknowledged.size()))
				.toList();
			this.forgetting = true;
			this.context.messenger().sendToOwnGroup(new Forget(keys), (_) -> forgotten(keys), (_) -> forgotten(keys));
		}
	}

	/**
	 * Stop tracking decisions after the request to delete them has ended. If it failed,
	 * they are sent again, and their participants ignore the duplicates.
	 */
	private void forgotten(List<byte[]> keys) {
		this.forgetting = false;
		keys.forEach((key) -> this.sent.remove(ByteBuffer.wrap(key)));
	}

	public static HandlerResult forget(Forget forget, ShardCommand command) {
		forget.decisions().forEach((key) -> command.set(ShardState.DECISIONS, key, null));
		return command.reply(true);
	}

	public void reset() {
		this.sent.clear();
		this.acknowledged.clear();
		this.forgetting = false;
	}

}
