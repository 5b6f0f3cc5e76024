package dev.viewstamped.internal.shard.transaction;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

import dev.viewstamped.internal.handler.execution.ChangesSize;
import dev.viewstamped.internal.handler.execution.Deferral;
import dev.viewstamped.internal.handler.execution.Transaction;
import dev.viewstamped.internal.handler.execution.Transactions.Claim;
import dev.viewstamped.internal.map.Footprint;
import dev.viewstamped.internal.map.Scope;
import dev.viewstamped.internal.map.UnitOfWork;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.StateGrowth;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.Tree;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.internal.shard.member.ShardContext;
import dev.viewstamped.internal.shard.model.ShardJson;
import dev.viewstamped.internal.shard.model.ShardMessage.Need;
import dev.viewstamped.internal.shard.model.ShardState;
import dev.viewstamped.internal.shard.model.ShardState.Decision;
import org.jspecify.annotations.Nullable;

/**
 * The transaction of one command, which runs under the locks of an {@link Attempt}.
 */
final class CommandTransaction implements Transaction {

	private final ShardContext context;

	private final Attempt attempt;

	private final Claim claim;

	private final long startedNanos;

	/**
	 * The command's partitions in the local group, if that group would be locked last.
	 * They need no lock, because the command runs as soon as they are free.
	 */
	private final List<byte[]> unlocked;

	private final Consumer<CommandTransaction> onAppended;

	private final List<RemotePartitions> remotes = new ArrayList<>();

	private final Map<Partition, RemotePartitions> byPartition = new HashMap<>();

	/** The keys of the decision records in the command's entry. */
	private final List<byte[]> decisions = new ArrayList<>();

	/**
	 * The state quota that the command needs in each group, by group number. Set only if
	 * too little was reserved, so that the retry can request enough.
	 */
	private volatile Map<Integer, Need> unmetNeeds = Map.of();

	/** Set if the handler finished but its changes are discarded; holds the reason. */
	private volatile @Nullable Deferral discarded;

	private boolean followsDecisions;

	private long opNumber;

	/**
	 * Create a turn.
	 * @param onAppended called when the entry of the command is in the log
	 */
	CommandTransaction(ShardContext context, Attempt attempt, Claim claim, List<byte[]> unlocked,
			Consumer<CommandTransaction> onAppended) {
		this.context = context;
		this.attempt = attempt;
		this.claim = claim;
		this.startedNanos = context.nowNanos();
		this.unlocked = unlocked;
		this.onAppended = onAppended;
	}

	Attempt attempt() {
		return this.attempt;
	}

	Claim claim() {
		return this.claim;
	}

	long ageNanos() {
		return this.context.nowNanos() - this.startedNanos;
	}

	/**
	 * Return how long the call has been trying, with all of its requests.
	 */
	long callAgeNanos() {
		return Math.max(0, this.claim.nowNanos() - this.claim.sinceNanos()) + ageNanos();
	}

	List<byte[]> unlocked() {
		return this.unlocked;
	}

	Map<Integer, Need> unmetNeeds() {
		return this.unmetNeeds;
	}

	List<byte[]> decisions() {
		return this.decisions;
	}

	long opNumber() {
		return this.opNumber;
	}

	/**
	 * Called on the loop when the handler is about to run.
	 */
	void admitted(ShardState head) {
		this.followsDecisions = head.tree(ShardState.DECISIONS).size() > 0;
		boolean last = this.attempt.admit(this);
		for (HeldLock held : this.attempt.remoteLocks()) {
			RemotePartitions remote = new RemotePartitions(this.context, held, last);
			this.remotes.add(remote);
			held.step().partitions().forEach((partition) -> this.byPartition.put(partition, remote));
		}
	}

	@Override
	public boolean mayFetch() {
		return this.remotes.stream().anyMatch(RemotePartitions::mayFetch);
	}

	@Override
	public Scope scopeOf(Footprint footprint, UnitOfWork local) {
		return Scope.of(footprint, (partition) -> {
			RemotePartitions remote = this.byPartition.get(partition);
			return (remote != null) ? remote.work(local) : null;
		});
	}

	@Override
	public @Nullable StateQuota quotaOf(Partition partition, StateLayout layout) {
		RemotePartitions remote = this.byPartition.get(partition);
		return (remote != null) ? remote.quota(layout) : null;
	}

	@Override
	public @Nullable Deferral deferral() {
		return this.remotes.stream()
			.map(RemotePartitions::failedFetch)
			.filter(Objects::nonNull)
			.findFirst()
			.orElse(this.discarded);
	}

	@Override
	public void collect(Footprint footprint, UnitOfWork local, WriteSetWriter record) {
		long localBytes = ChangesSize.add(local, record);
		this.remotes.forEach(RemotePartitions::collect);
		if (localBytes + remoteBytes() > ChangesSize.MAX_BYTES) {
			this.remotes.forEach(RemotePartitions::refine);
		}
		if (footprint.maySpanGroups()) {
			ChangesSize.check(localBytes + remoteBytes());
		}
	}

	private long remoteBytes() {
		return this.remotes.stream().mapToLong(RemotePartitions::changedBytes).sum();
	}

	@Override
	public void decide(WriteSetWriter record, StateQuota quota) {
		if (remoteBytes() > ChangesSize.MAX_BYTES) {
			// Only a command with a single partition may have changes this large. It
			// needs no transaction, so let the caller retry at the partition's owner
			this.discarded = Deferral.moved("its partition belongs to another group");
			return;
		}
		Map<Integer, Need> needs = new HashMap<>();
		boolean reserved = true;
		for (RemotePartitions remote : this.remotes) {
			StateGrowth growth = remote.checkedGrowth(quota.layout());
			needs.put(remote.groupNumber(), Need.of(growth));
			reserved &= remote.takeRoom(growth);
		}
		// Retry later if a participant has reserved too little quota, or if the decision
		// records do not fit into the local quota. The latter is checked only while
		// earlier records exist, whose deletion will free space
		if (!reserved || (addDecisions(record) && this.followsDecisions
				&& quota.check(record.growth(quota.layout()), true) != null)) {
			this.unmetNeeds = needs;
			this.discarded = Deferral.NO_ROOM;
		}
	}

	/**
	 * Add a decision record to the log entry for each participant that has changes.
	 * @return whether there are any
	 */
	private boolean addDecisions(WriteSetWriter record) {
		int changesBefore = record.changes();
		for (RemotePartitions remote : this.remotes) {
			Decision decision = remote.decision();
			if (decision != null) {
				record.put(ShardState.DECISIONS, decision.key(), ShardJson.write(decision), null);
			}
		}
		return record.changes() > changesBefore;
	}

	/**
	 * {@inheritDoc} Checks which commit decisions have really reached the log, because
	 * the command may have failed or timed out after {@link #decide} added them.
	 */
	@Override
	public void appended(long entryOpNumber) {
		this.opNumber = entryOpNumber;
		Tree records = this.context.service().headTree(ShardState.DECISIONS);
		boolean shareable = true;
		for (RemotePartitions remote : this.remotes) {
			byte[] key = remote.decisionKey();
			if (records.contains(key)) {
				this.decisions.add(key);
				shareable &= remote.decided();
			}
		}
		this.attempt.appended(shareable);
		this.onAppended.accept(this);
	}

}
