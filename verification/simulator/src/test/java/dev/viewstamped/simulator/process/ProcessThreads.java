package dev.viewstamped.simulator.process;

import java.util.function.Consumer;
import java.util.random.RandomGenerator;

import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.simulator.disk.SimulatedMachine;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the background threads of a process. Their results are posted to the event
 * loop, or discarded if the process has died.
 */
final class ProcessThreads {

	private static final long MAX_POST_NANOS = 100_000;

	private final Cluster cluster;

	private final RandomGenerator random;

	private final SimulatedReplica process;

	private final int incarnation;

	/**
	 * Create the threads for the current process of a member.
	 * @param process the member
	 * @param cluster the cluster
	 * @param random determines how long tasks take
	 */
	ProcessThreads(SimulatedReplica process, Cluster cluster, RandomGenerator random) {
		this.process = process;
		this.cluster = cluster;
		this.random = random;
		this.incarnation = process.incarnation();
	}

	BackgroundExecutor background() {
		return new SimulatedBackground(this.cluster.events(), this.random, this.cluster.options().backgroundNanos(),
				(result) -> ifAlive(() -> this.process.loop().result(result)));
	}

	/**
	 * Open the storage of the process.
	 * @param machine the machine that runs the process, or {@code null} in memory mode
	 * @param stored called on the event loop when a flush is durable
	 * @param failed called on the event loop when the disk fails
	 */
	Storage storage(@Nullable SimulatedMachine machine, Consumer<Long> stored, Consumer<String> failed) {
		if (machine == null) {
			return Storage.NONE;
		}
		return machine.open((task) -> ifAlive(() -> this.process.loop().later(task)),
				(sequence) -> post(() -> stored.accept(sequence)), (message) -> post(() -> failed.accept(message)));
	}

	private void post(Runnable action) {
		this.cluster.events()
			.after(this.random.nextLong(MAX_POST_NANOS), () -> ifAlive(() -> this.process.loop().result(action)));
	}

	private void ifAlive(Runnable action) {
		if (this.process.incarnation() == this.incarnation) {
			action.run();
		}
	}

}
