package dev.viewstamped.internal.runtime;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.thread.GroupThreads;
import dev.viewstamped.internal.transport.ReplicaTransport;
import org.jspecify.annotations.Nullable;

/**
 * The resources that successive incarnations of a replica share.
 *
 * @param transport the replica's connections
 * @param mailbox the loop's queue
 * @param disk the replica's directory
 * @param publisher publishes the replica's status
 * @param time the clocks
 * @param random the source of identities
 * @param stopRequest stops the loop
 * @param tickListener called at each tick of a running replica, and returns whether it
 * needs the next tick soon
 * @param awaitsReadiness whether to wait for the application to report readiness
 * @param threads creates the threads
 */
record LoopContext(ReplicaTransport transport, Mailbox mailbox, ReplicaDisk disk, NodePublisher publisher, Time time,
		RandomGenerator random, Runnable stopRequest, Supplier<@Nullable BooleanSupplier> tickListener,
		BooleanSupplier awaitsReadiness, GroupThreads threads) {
}
