package dev.viewstamped.internal.protocol.replica.core;

import java.util.UUID;
import java.util.random.RandomGenerator;

import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.internal.protocol.replica.port.ReplicaLimits;
import dev.viewstamped.internal.protocol.replica.port.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.port.ReplicaTiming;
import dev.viewstamped.internal.protocol.replica.port.Time;

/**
 * The environment of a replica: settings, clocks, random numbers and network.
 */
public abstract class ReplicaContext {

	private final ReplicaOptions options;

	private final Network network;

	private final Time time;

	private final RandomGenerator random;

	private long nowNanos;

	ReplicaContext(ReplicaOptions options, Network network, Time time, RandomGenerator random) {
		this.options = options;
		this.network = network;
		this.time = time;
		this.random = random;
		this.nowNanos = time.monotonicNanos();
	}

	public ReplicaOptions options() {
		return this.options;
	}

	public ReplicaTiming timing() {
		return this.options.timing();
	}

	public ReplicaLimits limits() {
		return this.options.limits();
	}

	public Network network() {
		return this.network;
	}

	public Time time() {
		return this.time;
	}

	public RandomGenerator random() {
		return this.random;
	}

	/**
	 * The monotonic clock when the input came that is being handled.
	 */
	public long nowNanos() {
		return this.nowNanos;
	}

	/**
	 * Read the monotonic clock.
	 */
	public void readClock() {
		this.nowNanos = this.time.monotonicNanos();
	}

	/**
	 * A message has come: take the time at which that was noticed, which costs nothing.
	 */
	public void messageCame() {
		this.nowNanos = Math.max(this.nowNanos, this.time.inputNanos());
	}

	public UUID randomId() {
		return new UUID(this.random.nextLong(), this.random.nextLong());
	}

	/**
	 * A duration lengthened by up to a quarter, so that members do not act in step.
	 */
	public long withJitter(long nanos) {
		return nanos + this.random.nextLong(Math.max(1, nanos / 4));
	}

}
