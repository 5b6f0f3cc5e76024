package dev.viewstamped.simulator.check;

import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.CheckpointTaken;
import dev.viewstamped.internal.protocol.message.NewCheckpoint;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.Digest;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * Checks that checkpoints at the same op-number are identical byte for byte, including
 * the state and the client table.
 */
final class CheckpointChecker {

	private final Map<UUID, Map<Viewstamp, Digest>> digests = new HashMap<>();

	/**
	 * Record a message that a replica sent.
	 */
	void sent(PeerMessage message) {
		if (message instanceof CheckpointTaken taken) {
			learn(message, taken.checkpoint());
		}
		else if (message instanceof NewCheckpoint offered) {
			learn(message, offered.checkpoint());
		}
	}

	private void learn(PeerMessage message, CheckpointId checkpoint) {
		Digest known = this.digests.computeIfAbsent(message.header().groupId(), (id) -> new HashMap<>())
			.putIfAbsent(checkpoint.viewstamp(), checkpoint.digest());
		check(known == null || known.equals(checkpoint.digest()), "S9-SAME-CHECKPOINT",
				"member %d has %s at %s, but another member has %s", message.header().from(), checkpoint.digest(),
				checkpoint.viewstamp(), known);
	}

}
