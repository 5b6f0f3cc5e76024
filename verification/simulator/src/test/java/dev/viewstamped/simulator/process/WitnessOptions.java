package dev.viewstamped.simulator.process;

import java.util.Map;
import java.util.SplittableRandom;

import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.simulator.SimulatorOptions;

/**
 * The witnesses of a run.
 *
 * @param founders the kinds of the initial members that are witnesses, by member ID
 * @param usualKind the kind of most witnesses that join later, or {@link MemberKind#FULL}
 * in a run without witnesses
 * @param maxLogBytes the bound of a witness that keeps only the log
 */
public record WitnessOptions(Map<Integer, MemberKind> founders, MemberKind usualKind, long maxLogBytes) {

	public static final WitnessOptions NONE = new WitnessOptions(Map.of(), MemberKind.FULL, Long.MAX_VALUE);

	/**
	 * Derive the options from a seed. A group of fewer than three gets a witness only by
	 * growing.
	 * @param seed the seed
	 * @param replicas the initial size of the group
	 */
	public static WitnessOptions fromSeed(long seed, int replicas) {
		SplittableRandom random = new SplittableRandom(seed * 159);
		boolean changing = SimulatorOptions.isChanging(seed);
		if (random.nextInt(10) >= 3 || (replicas < 3 && !changing)) {
			return NONE;
		}
		MemberKind kind = (random.nextInt(3) == 0) ? MemberKind.STATE_WITNESS : MemberKind.LOG_WITNESS;
		// From a few entries, through a short outage, to a whole run
		long maxLogBytes = random.nextLong(1000, 2000) << random.nextInt(1, 12);
		boolean founds = replicas >= 3 && (!changing || random.nextInt(8) != 0);
		return new WitnessOptions(founds ? Map.of(random.nextInt(1, replicas), kind) : Map.of(), kind, maxLogBytes);
	}

	public boolean hasWitnesses() {
		return this.usualKind.isWitness();
	}

}
