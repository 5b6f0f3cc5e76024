package dev.viewstamped.internal.node;

import java.util.Objects;

import dev.viewstamped.internal.diagnostics.ConditionText;
import dev.viewstamped.internal.protocol.discovery.StoredReplica;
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
		StoredState stored = this.storage.current().readAhead();
		WholeLog log = (stored != null) ? WholeLog.of(stored).orElse(null) : null;
		if (this.storage.isUsed()) {
			this.discovery.recordUsedDirectory();
		}
		if (stored == null || log == null) {
			this.storage.close();
			this.storage.fenceFile().delete();
			return new NodeState.Discovering(Condition.Discovering.STARTED);
		}
		this.discovery.setStored(StoredReplica.of(this.storage.formerMember(), stored.persistentState(),
				log.lastMembership(), log.lastOpNumber()));
		String reason = this.storage.fenceFile().read();
		return (reason != null) ? fenced(new Condition.Fenced(reason))
				: new NodeState.Resuming(Condition.Discovering.STARTED);
	}

	/** Fence a directory whose replica has not been started. */
	NodeState fence(Condition.Yielded cause) {
		String reason = ConditionText.whyYielded(cause);
		this.storage.fenceFile().write(reason);
		return fenced(new Condition.Fenced(reason));
	}

	private NodeState fenced(Condition.Fenced condition) {
		this.storage.close();
		this.discovery.setStored(Objects.requireNonNull(this.discovery.stored()).fenced());
		return new NodeState.Fenced(condition);
	}

	/**
	 * Fence the directory if its replica has stopped in favor of another replica or
	 * group.
	 */
	void onStopped(@Nullable Condition condition) {
		if (condition instanceof Condition.Yielded it) {
			this.storage.fenceFile().write(ConditionText.whyYielded(it));
		}
		else if (condition instanceof Condition.Succeeded it) {
			this.storage.fenceFile().write(ConditionText.whySucceeded(it));
		}
	}

}
