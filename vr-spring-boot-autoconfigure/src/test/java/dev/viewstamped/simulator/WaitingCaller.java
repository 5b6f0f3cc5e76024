package dev.viewstamped.simulator;

import java.util.function.Consumer;

import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.replica.port.ReadableState;
import dev.viewstamped.internal.protocol.replica.port.StateRead;

import org.jspecify.annotations.Nullable;

/**
 * A thread in the process of a replica that waits for a state, and looks at it a little
 * later, when the replica may have gone on.
 *
 * @param process the replica
 * @param life the process that the thread is in
 * @param cluster the replicas
 * @param isOnLease whether the state may be found on a lease
 * @param query what to look for
 * @param answered takes what it finds
 * @param ask has the client ask the replica instead
 */
record WaitingCaller(SimulatedReplica process, int life, Cluster cluster, boolean isOnLease, byte[] query,
		Consumer<@Nullable QueryReply> answered, Runnable ask) implements StateRead {

	private static final long LOOK_NANOS = 50_000;

	@Override
	public void look(ReadableState open) {
		later(() -> this.answered.accept(open.answer(this.query)));
	}

	@Override
	public void turnedAway() {
		later(this.ask);
	}

	private void later(Runnable action) {
		this.cluster.events().after(LOOK_NANOS, () -> {
			if (this.process.isUp() && this.process.life() == this.life) {
				this.process.loop().later(action);
			}
		});
	}

}
