package dev.viewstamped.simulator.network;

/**
 * The latency and fault settings of the simulated network.
 *
 * @param minDelayNanos the minimum delay of a packet
 * @param meanDelayNanos the mean of the exponential part of the delay, which is drawn per
 * packet and so reorders packets
 * @param spikeProbability the probability that a packet is delayed much longer
 * @param maxSpikeNanos the maximum of that extra delay
 * @param lossProbability the probability that a packet is lost
 * @param duplicateProbability the probability that a packet arrives twice
 * @param parkProbability the probability that a packet on a cut link arrives much later
 * instead of being lost
 * @param linkCapacity the maximum number of packets in flight on a directed link, beyond
 * which packets are dropped
 */
public record PacketOptions(long minDelayNanos, long meanDelayNanos, double spikeProbability, long maxSpikeNanos,
		double lossProbability, double duplicateProbability, double parkProbability, int linkCapacity) {

	/**
	 * Return options for a network without faults.
	 */
	public static PacketOptions reliable() {
		return new PacketOptions(100_000, 200_000, 0, 0, 0, 0, 0, 10_000);
	}

}
