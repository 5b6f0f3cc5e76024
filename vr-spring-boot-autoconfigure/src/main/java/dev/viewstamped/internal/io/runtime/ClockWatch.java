package dev.viewstamped.internal.io.runtime;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

import dev.viewstamped.internal.protocol.replica.port.PeerReport;
import org.apache.commons.logging.Log;

/**
 * Logs a warning when a member's wall clock deviates from those of a quorum.
 */
final class ClockWatch {

	private final Log log;

	private final Set<Integer> skewed = new HashSet<>();

	ClockWatch(Log log) {
		this.log = log;
	}

	void accept(String node, PeerReport peer) {
		long aheadNanos = peer.clockAheadNanos();
		if (aheadNanos == 0) {
			if (this.skewed.remove(peer.memberId())) {
				this.log.info(node + ": The clock of member " + peer.memberId() + " is back in sync");
			}
		}
		else if (this.skewed.add(peer.memberId())) {
			this.log.warn(node + ": The clock of member " + peer.memberId() + " is "
					+ Duration.ofNanos(Math.abs(aheadNanos)).toSeconds() + " s "
					+ ((aheadNanos > 0) ? "ahead of" : "behind") + " the quorum's time, which commands use. "
					+ "Correct the clock and check the time synchronization service on that machine");
		}
	}

}
