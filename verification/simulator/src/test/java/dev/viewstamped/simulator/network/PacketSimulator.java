package dev.viewstamped.simulator.network;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

import dev.viewstamped.simulator.EventLog;
import dev.viewstamped.simulator.EventQueue;
import dev.viewstamped.simulator.network.PacketCounts.Fate;
import org.jspecify.annotations.Nullable;

/**
 * A simulated network of numbered nodes and directed links. A link has a bounded capacity
 * and can lose, delay, duplicate and reorder packets. It can also be clogged, or cut in
 * one or both directions.
 */
public final class PacketSimulator {

	private static final long PARKED_NANOS = 500_000_000L;

	private static final long CLOG_CHECK_NANOS = 10_000_000L;

	private final EventQueue events;

	private final RandomGenerator random;

	private final EventLog log;

	private final Map<Long, Link> links = new HashMap<>();

	private final PacketCounts counts = new PacketCounts();

	private final List<Packet> held = new ArrayList<>();

	private PacketOptions options;

	private @Nullable Filter filter;

	public PacketSimulator(PacketOptions options, EventQueue events, RandomGenerator random, EventLog log) {
		this.options = options;
		this.events = events;
		this.random = random;
		this.log = log;
	}

	public void setOptions(PacketOptions options) {
		this.options = options;
	}

	/**
	 * Send a packet on its link.
	 */
	public void send(Packet packet) {
		this.counts.count(Fate.SENT, packet);
		Verdict verdict = (this.filter != null) ? this.filter.judge(packet) : Verdict.PASS;
		if (verdict == Verdict.HOLD) {
			this.log.packet("hold", packet);
			this.held.add(packet);
			return;
		}
		if (verdict == Verdict.COPY) {
			this.held.add(packet);
		}
		if (verdict == Verdict.DROP || this.random.nextDouble() < this.options.lossProbability()) {
			this.counts.count(Fate.LOST, packet);
			this.log.packet("lose", packet);
			return;
		}
		Link link = link(packet);
		long position = ++link.lastSent;
		enqueue(packet, link, position);
		if (packet.repeatable() && this.random.nextDouble() < this.options.duplicateProbability()) {
			this.counts.count(Fate.DUPLICATED, packet);
			enqueue(packet, link, position);
		}
	}

	/**
	 * Cut a directed link. Packets in flight on it are lost or arrive much later.
	 * @param from the source node
	 * @param to the destination node
	 */
	public void block(int from, int to) {
		link(from, to).blocked = true;
	}

	public boolean isBlocked(int from, int to) {
		return link(from, to).blocked;
	}

	/**
	 * Clog a directed link, so that it delivers nothing for a while and then delivers its
	 * backlog in a burst.
	 * @param from the source node
	 * @param to the destination node
	 * @param nanos the duration
	 */
	public void clog(int from, int to, long nanos) {
		Link link = link(from, to);
		link.cloggedUntilNanos = Math.max(link.cloggedUntilNanos, this.events.nowNanos() + nanos);
	}

	/**
	 * Partition two sets of nodes from each other.
	 * @param some the first set
	 * @param others the second set
	 * @param direction the direction to cut
	 */
	public void partition(Collection<Integer> some, Collection<Integer> others, Direction direction) {
		for (int one : some) {
			for (int other : others) {
				if (direction != Direction.TO_SOME) {
					block(one, other);
				}
				if (direction != Direction.FROM_SOME) {
					block(other, one);
				}
			}
		}
	}

	/**
	 * Cut the links of a partition.
	 */
	public void cut(Partition partition, List<Integer> members) {
		for (int from = 0; from < members.size(); from++) {
			for (int to = 0; to < members.size(); to++) {
				if (partition.cuts(from, to)) {
					block(members.get(from), members.get(to));
				}
			}
		}
	}

	/**
	 * Restore all cut links. Packets that the filter holds stay held.
	 */
	public void heal() {
		this.links.values().forEach((link) -> link.blocked = false);
	}

	/**
	 * Unclog all links, so that they deliver their backlog.
	 */
	public void unclog() {
		this.links.values().forEach((link) -> link.cloggedUntilNanos = 0);
	}

	/**
	 * Set the filter that applies to all packets sent from now on.
	 * @param filter the filter, or {@code null} for none
	 */
	public void setFilter(@Nullable Filter filter) {
		this.filter = filter;
	}

	/**
	 * Return the packets that the filter holds, oldest first.
	 * @return a copy of the list
	 */
	public List<Packet> held() {
		return List.copyOf(this.held);
	}

	/**
	 * Release held packets.
	 * @param which selects the packets to release
	 */
	public void release(Predicate<Packet> which) {
		List<Packet> packets = this.held.stream().filter(which).toList();
		this.held.removeAll(packets);
		packets.forEach((packet) -> {
			Link link = link(packet);
			enqueue(packet, link, ++link.lastSent);
		});
	}

	private void enqueue(Packet packet, Link link, long position) {
		if (link.packets >= this.options.linkCapacity()) {
			this.counts.count(Fate.OVERFLOWED, packet);
			this.log.packet("overflow", packet);
			return;
		}
		link.packets++;
		this.events.after(delayNanos(packet), () -> arrive(packet, link, position));
	}

	private void arrive(Packet packet, Link link, long position) {
		if (link.cloggedUntilNanos > this.events.nowNanos()) {
			this.counts.count(Fate.CLOGGED, packet);
			link.clogged.add(() -> arrive(packet, link, position));
			if (link.clogged.size() == 1) {
				awaitUnclogging(link);
			}
			return;
		}
		if (link.blocked) {
			if (this.random.nextDouble() < this.options.parkProbability()) {
				this.counts.count(Fate.DELAYED, packet);
				this.events.after(this.random.nextLong(PARKED_NANOS), () -> arrive(packet, link, position));
				return;
			}
			link.packets--;
			this.counts.count(Fate.CUT, packet);
			this.log.packet("cut", packet);
			return;
		}
		link.packets--;
		if (position < link.lastArrived) {
			this.counts.count(Fate.REORDERED, packet);
		}
		link.lastArrived = Math.max(link.lastArrived, position);
		this.log.packet("deliver", packet);
		packet.receiver().accept(packet.message());
	}

	private void awaitUnclogging(Link link) {
		long nanos = Math.min(CLOG_CHECK_NANOS, link.cloggedUntilNanos - this.events.nowNanos());
		this.events.after(nanos, () -> {
			if (link.cloggedUntilNanos > this.events.nowNanos()) {
				awaitUnclogging(link);
				return;
			}
			List<Runnable> arrivals = List.copyOf(link.clogged);
			link.clogged.clear();
			arrivals.forEach(Runnable::run);
		});
	}

	private long delayNanos(Packet packet) {
		// StrictMath gives the same result on every JDK and processor
		double exponential = -StrictMath.log(1 - this.random.nextDouble()) * this.options.meanDelayNanos();
		long delay = this.options.minDelayNanos() + (long) exponential;
		if (this.random.nextDouble() < this.options.spikeProbability()) {
			this.counts.count(Fate.DELAYED, packet);
			delay += this.random.nextLong(this.options.maxSpikeNanos());
		}
		return delay;
	}

	private Link link(Packet packet) {
		return link(packet.from(), packet.to());
	}

	private Link link(int from, int to) {
		Long key = ((long) from << 32) | to;
		Link link = this.links.get(key);
		if (link == null) {
			link = new Link();
			this.links.put(key, link);
		}
		return link;
	}

	public PacketCounts counts() {
		return this.counts;
	}

	private static final class Link {

		private int packets;

		private long lastSent;

		private long lastArrived;

		private boolean blocked;

		private long cloggedUntilNanos;

		private final List<Runnable> clogged = new ArrayList<>();

	}

	/**
	 * The action that a filter takes on a packet. {@code COPY} delivers the packet now
	 * and again when it is released.
	 */
	public enum Verdict {

		PASS, DROP, HOLD, COPY

	}

	/**
	 * The direction in which a partition is cut, relative to the first set of nodes.
	 */
	public enum Direction {

		BOTH, FROM_SOME, TO_SOME

	}

	/**
	 * Decides what happens to each packet.
	 */
	public interface Filter {

		Verdict judge(Packet packet);

	}

}
