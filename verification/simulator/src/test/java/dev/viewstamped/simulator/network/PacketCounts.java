package dev.viewstamped.simulator.network;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Forward;
import dev.viewstamped.internal.protocol.message.Message;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.ProposeSuccessor;
import dev.viewstamped.internal.protocol.message.Rejoin;
import dev.viewstamped.internal.protocol.message.SuccessorVote;

/**
 * Collects network statistics by message type.
 */
public final class PacketCounts {

	/** The counts by message type, indexed by the ordinal of the {@link Fate}. */
	private final Map<Class<?>, long[]> counts = new HashMap<>();

	/**
	 * Count a packet.
	 * @param fate what happened to the packet
	 * @param packet the packet
	 */
	void count(Fate fate, Packet packet) {
		this.counts.computeIfAbsent(packet.message().getClass(), (type) -> new long[Fate.values().length])[fate
			.ordinal()]++;
	}

	/**
	 * Return the counts by message type name.
	 * @return a copy of the counts
	 */
	public SortedMap<String, PacketCount> byType() {
		SortedMap<String, PacketCount> result = new TreeMap<>();
		this.counts.forEach((type, fates) -> result.put(type.getSimpleName(), toCount(fates)));
		return result;
	}

	PacketCount total() {
		return this.counts.values().stream().map(PacketCounts::toCount).reduce(PacketCount.NONE, PacketCount::plus);
	}

	/**
	 * Return the message types of a group that stays within its limits, which are all but
	 * those of a forced recovery.
	 * @return their simple names, peer messages first
	 */
	public static List<String> types() {
		return Stream.of(PeerMessage.class, ClientMessage.class)
			.flatMap((type) -> Stream.of(type.getPermittedSubclasses()))
			.filter((type) -> !List.of(ProposeSuccessor.class, SuccessorVote.class, Rejoin.class).contains(type))
			.map(Class::getSimpleName)
			.toList();
	}

	/**
	 * Return whether the network may deliver a message twice. Clients, and replicas that
	 * forward client requests, use connections with at-most-once delivery.
	 * @param type the simple name of the message type
	 */
	public static boolean isRepeatable(String type) {
		return !type.equals(Forward.class.getSimpleName()) && Stream.of(ClientMessage.class.getPermittedSubclasses())
			.noneMatch((other) -> other.getSimpleName().equals(type));
	}

	/**
	 * Return whether the network may deliver a message twice.
	 */
	public static boolean isRepeatable(Message message) {
		// Like a client's own request, a forwarded request is sent once on a connection
		return message instanceof PeerMessage && !(message instanceof Forward);
	}

	private static PacketCount toCount(long[] fates) {
		return new PacketCount(get(fates, Fate.SENT), get(fates, Fate.LOST), get(fates, Fate.CUT),
				get(fates, Fate.OVERFLOWED), get(fates, Fate.DELAYED), get(fates, Fate.DUPLICATED),
				get(fates, Fate.CLOGGED), get(fates, Fate.REORDERED));
	}

	private static long get(long[] fates, Fate fate) {
		return fates[fate.ordinal()];
	}

	/**
	 * The possible outcomes for a packet.
	 */
	enum Fate {

		SENT, LOST, CUT, OVERFLOWED, DELAYED, DUPLICATED, CLOGGED, REORDERED

	}

}
