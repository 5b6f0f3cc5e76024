package dev.viewstamped.simulator.check;

import dev.viewstamped.internal.protocol.message.Consent;
import dev.viewstamped.internal.protocol.message.HelloResponse;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Pong;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.model.Entry;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * Checks that no timestamp follows a large step of the clocks that lasts only briefly.
 * The check ends if a replica that knows no earlier time reports a stepped clock, because
 * a group that starts has to believe its clocks.
 */
public final class ClockStepChecker {

	private long limitNanos = Long.MAX_VALUE;

	/**
	 * Expect that clocks show a time beyond the given one only briefly.
	 */
	public void limitTo(long wallClockNanos) {
		this.limitNanos = wallClockNanos;
	}

	public void sent(PeerMessage message) {
		if (message instanceof Prepare prepare) {
			for (Entry entry : prepare.entries()) {
				check(entry.timestampNanos() <= this.limitNanos, "S8-CLOCK-STEP",
						"member %d has followed a brief step of the clocks with op %d", message.header().from(),
						entry.opNumber());
			}
		}
		else if (clockAtStart(message) > this.limitNanos) {
			this.limitNanos = Long.MAX_VALUE;
		}
	}

	private static long clockAtStart(PeerMessage message) {
		if (message instanceof Pong pong && pong.followedNanos() == 0) {
			return pong.wallClockNanos();
		}
		if (message instanceof HelloResponse response && response.restore() != null) {
			return response.restore().wallClockNanos();
		}
		return (message instanceof Consent consent) ? consent.wallClockNanos() : 0;
	}

}
