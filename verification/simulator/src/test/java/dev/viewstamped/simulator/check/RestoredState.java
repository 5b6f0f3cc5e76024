package dev.viewstamped.simulator.check;

import dev.viewstamped.simulator.workload.StateDigest;

/**
 * The state from which a service was restored.
 *
 * @param count the number of times that the service has been restored
 * @param opNumber the op-number of the last command that the state reflects
 * @param history the digest of the commands that produced the state, as in
 * {@link StateDigest}
 * @param contents the digest of the contents, as in {@link StateDigest}
 */
public record RestoredState(int count, long opNumber, long history, long contents) {

	public static final RestoredState NOTHING = new RestoredState(0, 0, new StateDigest().history(), 0);

}
