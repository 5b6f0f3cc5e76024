package dev.viewstamped.simulator.autopilot.fleet;

import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

import dev.viewstamped.internal.protocol.replica.Replica;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.autopilot.fleet.FleetOptions.SECOND;

/**
 * How each address of a fleet responds to a connection. It reaches an instance or a
 * release without the library, or it refuses, or it is silent.
 */
public final class Endpoints {

	/** The longest time until a peer notices that an address refuses connections. */
	private static final long NOTICE_NANOS = SECOND / 10;

	private final Fleet fleet;

	/** The hosts that refuse connections, instead of being silent. */
	private final Set<Integer> refusing = new HashSet<>();

	/** The hosts that run the application's release from before it had the library. */
	private final Set<Integer> withoutLibrary = new TreeSet<>();

	Endpoints(Fleet fleet) {
		this.fleet = fleet;
	}

	/** Return the instance at an address, if packets pass in both directions. */
	@Nullable Instance reach(Instance from, String address) {
		for (Instance other : this.fleet.everyone()) {
			if (other.address().equals(address) && !this.fleet.packets().isBlocked(from.host(), other.host())
					&& !this.fleet.packets().isBlocked(other.host(), from.host())) {
				return other;
			}
		}
		return null;
	}

	/** Let a host refuse connections until a process starts there. */
	void refuseAt(int host) {
		this.refusing.add(host);
	}

	/**
	 * Let a host whose process has ended refuse connections, which its peers notice.
	 */
	void refuseAt(int host, int memberId) {
		refuseAt(host);
		closeAt(host, memberId);
		tellPeers(host, memberId, NOTICE_NANOS, (replica) -> replica.onPeerGone(memberId));
	}

	/**
	 * Close the connections of a process that has ended.
	 */
	public void closeAt(int host, int memberId) {
		tellPeers(host, memberId, NOTICE_NANOS / 10, (replica) -> replica.onPeerClosed(memberId));
	}

	private void tellPeers(int host, int memberId, long nanos, Consumer<Replica> hint) {
		for (Instance other : this.fleet.everyone()) {
			if (this.fleet.address(host).equals(other.transport().addressOf(memberId))
					&& !this.fleet.packets().isBlocked(host, other.host())) {
				this.fleet.events()
					.after(nanos / 2 + this.fleet.random().nextLong(nanos / 2), () -> other.process().input(hint));
			}
		}
	}

	/**
	 * Stop refusing connections. Without a process, the address is then silent.
	 */
	public void silence(int host) {
		this.refusing.remove(host);
	}

	boolean refuses(Instance from, String address) {
		int host = this.fleet.hostOf(address);
		return this.refusing.contains(host) && !this.fleet.packets().isBlocked(from.host(), host)
				&& !this.fleet.packets().isBlocked(host, from.host());
	}

	public void startWithoutLibrary() {
		this.withoutLibrary.add(this.fleet.createPod());
	}

	public void stopThoseWithoutLibrary() {
		this.withoutLibrary.forEach(this.fleet.dns()::unpin);
		this.withoutLibrary.clear();
	}

	boolean runsWithoutLibrary(String address) {
		return this.withoutLibrary.contains(this.fleet.hostOf(address));
	}

}
