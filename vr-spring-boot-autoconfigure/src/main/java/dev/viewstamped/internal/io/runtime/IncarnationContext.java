package dev.viewstamped.internal.io.runtime;

import java.util.random.RandomGenerator;

import dev.viewstamped.internal.io.transport.ReplicaTransport;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.thread.GroupThreads;

/**
 * The resources that successive incarnations of a replica in one process share, such as
 * the transport, event queue and storage.
 *
 * @param transport links of the replica
 * @param mailbox events for the loop
 * @param storage what the replica keeps on disk
 * @param publisher shows what the process is
 * @param time the clocks
 * @param random random source for identities
 * @param stopRequest ends the loop
 * @param threads creates the threads
 */
record IncarnationContext(ReplicaTransport transport, Mailbox<LoopEvent> mailbox, NodeStorage storage,
		NodePublisher publisher, Time time, RandomGenerator random, Runnable stopRequest, GroupThreads threads) {

	/**
	 * Give up what the last incarnation had: its state on disk, and what others have sent
	 * to it. Blocks until that is durable.
	 */
	void giveUp() {
		this.storage.giveUp();
		this.transport.reset();
		LoopEvent.dropOutdated(this.mailbox);
	}

}
