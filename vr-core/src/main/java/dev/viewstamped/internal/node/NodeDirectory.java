package dev.viewstamped.internal.node;

import dev.viewstamped.internal.diagnostics.ConflictText;
import dev.viewstamped.internal.protocol.discovery.StoredReplica;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.replica.WholeLog;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.StoredState;
import org.jspecify.annotations.Nullable;

/**
 * The storage directory of a {@link Node} with discovery in durable mode, which alone
 * confers a member ID. It determines the node's first state, and records a fence.
 */
record NodeDirectory(NodeStorage storage, NodeDiscovery discovery) {

	NodeState firstState() {
		StoredState stored = this.storage.readFirst();
		WholeLog log = (stored != null) ? WholeLog.of(stored).orElse(null) : null;
		if (this.storage.isUsed()) {
			this.discovery.recordUsedDirectory(
					(stored != null) ? stored.persistentState().groupId() : this.storage.damagedGroup());
		}
		if (stored != null && log != null) {
			this.discovery.setStored(StoredReplica.of(this.storage.formerMember(), stored, log.lastMembership()));
		}
		String reason = this.storage.fenceFile().read();
		if (reason != null) {
			return fenced(new Condition.Fenced(reason));
		}
		if (log != null) {
			return new NodeState.Resuming(Condition.Discovering.STARTED);
		}
		this.storage.close();
		return new NodeState.Discovering(Condition.Discovering.STARTED);
	}

	/**
	 * Return whether the group that has admitted the node may replace the directory's
	 * state.
	 */
	boolean accepts(GroupLocation location) {
		return this.discovery.memory().history().mayJoin(location.groupId(), location.membership().ancestry());
	}

	void onRepaired() {
		this.discovery.recordUsedDirectory(null);
	}

	/** Fence a directory whose replica has not been started. */
	NodeState fence(Condition.Yielded cause) {
		String reason = ConflictText.whyYielded(cause);
		this.storage.fenceFile().write(reason);
		return fenced(new Condition.Fenced(reason));
	}

	private NodeState fenced(Condition.Fenced condition) {
		this.storage.close();
		StoredReplica stored = this.discovery.stored();
		this.discovery.setStored((stored != null) ? stored.fenced() : null);
		return new NodeState.Fenced(condition);
	}

	/**
	 * Fence the directory if its replica has stopped in favor of another replica or
	 * group.
	 */
	void onStopped(@Nullable Condition condition) {
		if (condition instanceof Condition.Yielded it) {
			this.storage.fenceFile().write(ConflictText.whyYielded(it));
		}
		else if (condition instanceof Condition.Succeeded it) {
			this.storage.fenceFile().write(ConflictText.whySucceeded(it));
		}
	}

}
