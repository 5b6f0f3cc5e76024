package dev.viewstamped.simulator.autopilot.fleet;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import dev.viewstamped.internal.protocol.discovery.ProbeResult;
import dev.viewstamped.internal.protocol.discovery.Round;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * Checks the copies of directories that a random run starts with discovery. As
 * {@code discovery-rules.md} says, a copy can take the place of an original that is down
 * or unreachable, and the group may then lose writes. The run ends at that moment,
 * because the other checkers assume one directory for each member. Until then, all checks
 * apply.
 */
public final class CopyChecker {

	private final Fleet fleet;

	/** The original volumes, by their snapshots. */
	private final Map<Volume, Volume> originals = new HashMap<>();

	/** The originals that were down when their copies resumed. */
	private final Set<Volume> displaced = new HashSet<>();

	CopyChecker(Fleet fleet) {
		this.fleet = fleet;
	}

	/** Take a snapshot of an instance's volume, and check whatever runs with it. */
	public Volume copy(Instance original) {
		Volume copy = this.fleet.volumes().copyOf(original);
		this.originals.put(copy, original.volume());
		return copy;
	}

	private boolean isChecked(Instance instance) {
		return instance.runsCopy() && this.originals.containsKey(instance.volume());
	}

	/** Check that a copy does not resume beside another process of its member. */
	void onResumed(Instance instance, Round round) {
		check(!instance.runsCopy() || round.results()
			.values()
			.stream()
			.noneMatch((result) -> result instanceof ProbeResult.InGroup it && !it.address().equals(instance.address())
					&& !it.group().stopped() && it.group().id().equals(instance.groupId())
					&& it.memberId() == instance.memberId()),
				"S38-COPY-FENCED", "%s is a copy, and resumes beside its original", instance);
		if (isChecked(instance)) {
			Volume original = this.originals.get(instance.volume());
			if (this.fleet.instances().stream().noneMatch((it) -> it.volume() == original && it.hasState())) {
				this.displaced.add(original);
			}
		}
	}

	/** Return whether an instance is fenced after its copy has resumed in its absence. */
	boolean isDisplaced(Instance instance) {
		return instance.isFenced() && this.displaced.contains(instance.volume());
	}

	/** Called after each step of a replica. An only voter needs no peer to serve. */
	void observe(Instance instance) {
		if (isChecked(instance) && instance.report().configuration().size() == 1
				&& instance.replica().replica().isMember()) {
			endRun();
		}
	}

	/**
	 * Called before a message is sent on an open connection.
	 * @return whether the run goes on
	 */
	boolean onSend(Instance from, Instance to) {
		if (!isChecked(from) || to.runsCopy()) {
			return true;
		}
		for (Instance original : this.fleet.instances()) {
			check(original.volume() != this.originals.get(from.volume()) || original.memberId() != from.memberId()
					|| !original.isReady() || !from.address().equals(to.transport().addressOf(from.memberId()))
					|| !to.replica().hasJustHeard(original), "S38-COPY-FENCED",
					"%s takes a copy for %s, which it hears", to, original);
		}
		endRun();
		return false;
	}

	/**
	 * End the run in an event of its own, because a replica would catch the exception.
	 */
	void endRun() {
		this.fleet.events().after(0, () -> {
			throw new Takeover();
		});
	}

	/** Ends a run in which a copy has taken the place of its original. */
	static final class Takeover extends RuntimeException {

		private static final long serialVersionUID = 1L;

	}

}
