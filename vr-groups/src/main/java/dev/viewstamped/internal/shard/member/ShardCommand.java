package dev.viewstamped.internal.shard.member;

import dev.viewstamped.internal.handler.execution.Deferral;
import dev.viewstamped.internal.handler.execution.Transactions;
import dev.viewstamped.internal.map.PendingTrees;
import dev.viewstamped.internal.map.UnitOfWork;
import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.internal.shard.model.ShardCodec;
import dev.viewstamped.internal.shard.model.ShardJson;
import dev.viewstamped.internal.shard.model.ShardState;
import org.jspecify.annotations.Nullable;

/**
 * One execution of a {@code ShardMessage} at the primary, which becomes a log entry.
 */
public final class ShardCommand {

	private final Invocation invocation;

	private final ShardState head;

	private final StateQuota quota;

	private final UnitOfWork work;

	private String name;

	public ShardCommand(String name, Invocation invocation, ShardState head, StateQuota quota) {
		this.name = name;
		this.invocation = invocation;
		this.head = head;
		this.quota = quota;
		this.work = new UnitOfWork(head::tree, invocation.timestampNanos(), invocation.versions());
	}

	public Invocation invocation() {
		return this.invocation;
	}

	/**
	 * Return the state as of the latest log entry, committed or not, before this command.
	 */
	public ShardState head() {
		return this.head;
	}

	public StateQuota quota() {
		return this.quota;
	}

	public PendingTrees changes() {
		return this.work.trees();
	}

	public void set(String tree, byte[] key, byte @Nullable [] value) {
		changes().tree(tree).set(key, value);
	}

	/**
	 * Mark the log entry as part of a slot move, so that listeners ignore its changes.
	 */
	public void markAsMove() {
		this.name = Transactions.MOVED_ENTRIES;
	}

	public boolean fitsIntoQuota() {
		return this.quota.check(record(true).growth(this.quota.layout()), false) == null;
	}

	public HandlerResult reply(Object reply) {
		return HandlerResult.of(record(reply).toByteArray());
	}

	/**
	 * Discard the changes, and reply with a deferral.
	 */
	public HandlerResult defer(Deferral deferral) {
		this.work.clear();
		return reply(deferral);
	}

	/**
	 * Reply as {@link #defer} does, and also store why the slot move is stalled, so that
	 * an operator can read the reason from any replica.
	 */
	public HandlerResult stall(Deferral deferral) {
		this.work.clear();
		set(ShardState.STALL, KeyRange.MIN_KEY, ShardJson.write(deferral.reason()));
		return reply(deferral);
	}

	private WriteSetWriter record(Object reply) {
		WriteSetWriter record = new WriteSetWriter(this.name, ShardCodec.encodeReply(reply));
		this.work.addTo(record);
		return record;
	}

}
