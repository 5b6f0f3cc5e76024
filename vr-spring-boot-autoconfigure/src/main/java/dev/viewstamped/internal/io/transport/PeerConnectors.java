package dev.viewstamped.internal.io.transport;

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

	/** A few suffice, since any of them can report the group's location. */
	private static final int MAX_STRANGERS = 8;

	private static final long MAX_STRANGER_NANOS = Duration.ofSeconds(12).toNanos();

	private final TransportContext context;

	private final IntFunction<Connector> factory;

	private final Function<Member, Connector> strangerFactory;

	private final Map<Integer, Connector> dialers = new ConcurrentSkipListMap<>();

	private final Map<Member, Heard> strangers = new HashMap<>();

	private boolean started;

	private boolean closed;

	PeerConnectors(TransportContext context, IntFunction<Connector> factory,
			Function<Member, Connector> strangerFactory) {
		this.context = context;
		this.factory = factory;
		this.strangerFactory = strangerFactory;
		follow();
	}

	synchronized void start() {
		this.started = true;
		this.dialers.values().forEach(Connector::start);
	}

	/**
	 * Connect to exactly the peers that are currently in the address book. Does not
	 * block.
	 */
	synchronized void follow() {
		AddressBook roster = this.context.roster();
		boolean dials = roster.memberId() != TransportSettings.NO_MEMBER && !this.closed;
		this.dialers.values().removeIf((dialer) -> close(dialer, !dials || !roster.contains(dialer.memberId())));
		this.strangers.values().removeIf((heard) -> close(heard.dialer(), true));
		for (int memberId : roster.others()) {
			if (dials && !this.dialers.containsKey(memberId)) {
				Connector dialer = this.factory.apply(memberId);
				this.dialers.put(memberId, dialer);
				if (this.started) {
					dialer.start();
				}
			}
		}
	}

	private static boolean close(Connector dialer, boolean gone) {
		if (gone) {
			dialer.close();
		}
		return gone;
	}

	/**
	 * Connect to an unknown peer, or extend its connection. The connection lasts until
	 * the address book changes or this method has not been called for that peer for
	 * several seconds.
	 */
	synchronized void listenTo(Member stranger) {
		Heard known = this.strangers.get(stranger);
		if (known != null) {
			this.strangers.put(stranger, new Heard(known.dialer(), this.context.nanoTime()));
		}
		else if (!stranger.address().isEmpty() && this.strangers.size() < MAX_STRANGERS && !this.closed) {
			Connector dialer = this.strangerFactory.apply(stranger);
			this.strangers.put(stranger, new Heard(dialer, this.context.nanoTime()));
			dialer.start();
		}
	}

	synchronized void expire() {
		long now = this.context.nanoTime();
		this.strangers.values()
			.removeIf((heard) -> close(heard.dialer(), now - heard.sinceNanos() > MAX_STRANGER_NANOS));
	}

	List<Connector> all() {
		return List.copyOf(this.dialers.values());
	}

	Optional<Connector> of(int memberId) {
		return Optional.ofNullable(this.dialers.get(memberId));
	}

	synchronized void close() {
		this.closed = true;
		this.dialers.values().forEach(Connector::close);
		this.strangers.values().forEach((heard) -> heard.dialer().close());
	}

	private record Heard(Connector dialer, long sinceNanos) {

	}

}
