package dev.viewstamped.internal.protocol.replica;

import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.port.Status;

/**
 * The step that a replica's event loop runs after each batch of inputs: sends batched
 * messages (§6.2), flushes the log, executes committed entries and answers reads.
 */
final class EndOfBatch {

	private static final int EXECUTION_BUDGET = 2000;

	private final ReplicaState state;

	private final SubProtocols protocols;

	EndOfBatch(ReplicaState state, SubProtocols protocols) {
		this.state = state;
		this.protocols = protocols;
	}

	/**
	 * Do all that there is to do.
	 * @return whether there is more, for another call
	 */
	boolean complete() {
		if (this.state.status() == Status.STOPPED) {
			this.protocols.admission.giveUp();
			this.protocols.reads.leftView();
			return false;
		}
		if (this.protocols.admission.mustWait()) {
			// What operators ask for comes first, or it might never have its turn
			this.protocols.operators.proceed();
			this.protocols.admission.resume();
		}
		sendEntries();
		this.protocols.normalCase.announceCommit();
		this.protocols.operators.proceed();
		long epoch = this.state.epoch();
		boolean more = this.protocols.execution.execute(EXECUTION_BUDGET);
		this.protocols.normalCase.announceCommit();
		this.protocols.peers.notice();
		this.protocols.reads.flush();

		// A new epoch has begun with things to say
		return more || this.protocols.admission.canResume() || epoch != this.state.epoch();
	}

	private void sendEntries() {
		this.protocols.normalCase.flush();
		if (this.state.durability().flush() || this.state.quorums().size() == 1) {
			this.protocols.normalCase.advanceCommit();
		}
	}

}
