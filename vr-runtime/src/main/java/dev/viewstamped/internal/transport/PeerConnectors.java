package dev.viewstamped.internal.transport;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.IntFunction;

import dev.viewstamped.internal.protocol.model.Member;

/**
 * Manages a replica's outbound connections: one to each known peer, and temporary ones to
 * unknown peers, which are replicas outside its configuration. The identity that an
 * unknown peer claims has no effect on membership.
 */
final class PeerConnectors {

	/**
	 * The maximum number of connections to replicas outside the known configuration. A
	 * forced recovery needs one to each replica that has missed its removal.
	 */
	private static final int MAX_UNKNOWN_PEERS = 64;

	private static final long UNKNOWN_PEER_TTL_NANOS = Duration.ofSeconds(12).toNanos();

	private final TransportContext context;

	private final IntFunction<Connector> factory;

	private final Function<Member, Connector> unknownPeerFactory;

	private final Map<Integer, Connector> connectors = new ConcurrentSkipListMap<>();

	private final Map<Member, TemporaryConnector> unknownPeers = new HashMap<>();

	private boolean started;

	private boolean closed;

	PeerConnectors(TransportContext context, IntFunction<Connector> factory,
			Function<Member, Connector> unknownPeerFactory) {
		this.context = context;
		this.factory = factory;
		this.unknownPeerFactory = unknownPeerFactory;
		reconcile();
	}

	synchronized void start() {
		this.started = true;
		this.connectors.values().forEach(Connector::start);
	}

	/**
	 * Connect to exactly the peers that are currently in the address book. Does not
	 * block.
	 */
	synchronized void reconcile() {
		AddressBook addressBook = this.context.addressBook();
		boolean connects = addressBook.memberId() != TransportSettings.NO_MEMBER && !this.closed;
		this.connectors.values()
			.removeIf((connector) -> close(connector, !connects || !addressBook.contains(connector.memberId())));
		this.unknownPeers.values().removeIf((temporary) -> close(temporary.connector(), true));
		for (int memberId : addressBook.others()) {
			if (connects && !this.connectors.containsKey(memberId)) {
				Connector connector = this.factory.apply(memberId);
				this.connectors.put(memberId, connector);
				if (this.started) {
					connector.start();
				}
			}
		}
	}

	private static boolean close(Connector connector, boolean obsolete) {
		if (obsolete) {
			connector.close();
		}
		return obsolete;
	}

	/**
	 * Connect to an unknown peer, or keep its connection open. The connection lasts until
	 * the address book changes or this method has not been called for that peer for
	 * several seconds.
	 */
	synchronized void listenTo(Member unknownPeer) {
		TemporaryConnector known = this.unknownPeers.get(unknownPeer);
		if (known != null) {
			this.unknownPeers.put(unknownPeer, new TemporaryConnector(known.connector(), this.context.nanoTime()));
		}
		else if (!unknownPeer.address().isEmpty() && this.unknownPeers.size() < MAX_UNKNOWN_PEERS && !this.closed) {
			Connector connector = this.unknownPeerFactory.apply(unknownPeer);
			this.unknownPeers.put(unknownPeer, new TemporaryConnector(connector, this.context.nanoTime()));
			connector.start();
		}
	}

	synchronized void expire() {
		long now = this.context.nanoTime();
		this.unknownPeers.values()
			.removeIf(
					(temporary) -> close(temporary.connector(), now - temporary.sinceNanos() > UNKNOWN_PEER_TTL_NANOS));
	}

	List<Connector> all() {
		return List.copyOf(this.connectors.values());
	}

	Optional<Connector> of(int memberId) {
		return Optional.ofNullable(this.connectors.get(memberId));
	}

	synchronized void close() {
		this.closed = true;
		this.connectors.values().forEach(Connector::close);
		this.unknownPeers.values().forEach((temporary) -> temporary.connector().close());
	}

	private record TemporaryConnector(Connector connector, long sinceNanos) {

	}

}
