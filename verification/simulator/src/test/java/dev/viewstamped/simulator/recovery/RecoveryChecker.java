package dev.viewstamped.simulator.recovery;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome.Recovered;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.report.Successor;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * Checks what a forced recovery promises. It knows every acknowledged command, and sees
 * each replica after each step.
 * <p>
 * A successor has every acknowledged command in its survivor's log and every one that a
 * running member has applied, and reuses no op-number. An answer that nothing is lost is
 * true. A group has one successor and commits nothing after it, unless an operator has
 * confirmed the loss of a running member. No replica stops for a successor that a crash
 * can undo, and only an operator continues from a damaged disk.
 */
final class RecoveryChecker {

	private final World world;

	/** The group that acknowledged each token. */
	private final Map<String, UUID> acknowledged = new TreeMap<>();

	/** The highest op-number that each group has used. */
	private final Map<UUID, Long> opNumbers = new HashMap<>();

	/** The successors that have been built, by their IDs. */
	private final Map<UUID, Successor> built = new HashMap<>();

	/** The recoveries whose successors have committed an entry, by predecessor. */
	private final Map<UUID, Recovered> confirmed = new LinkedHashMap<>();

	/** Whether an operator has confirmed the loss of a member that is still running. */
	private boolean misinformed;

	RecoveryChecker(World world) {
		this.world = world;
	}

	void operatorIsMisinformed() {
		this.misinformed = true;
	}

	void acknowledged(String token, UUID groupId) {
		this.acknowledged.put(token, groupId);
	}

	Set<String> acknowledgedBy(UUID groupId) {
		return this.acknowledged.keySet()
			.stream()
			.filter((token) -> groupId.equals(this.acknowledged.get(token)))
			.collect(Collectors.toCollection(TreeSet::new));
	}

	List<Recovered> recoveries() {
		return List.copyOf(this.confirmed.values());
	}

	/**
	 * Check a successor at the moment when its survivor switches to it.
	 */
	void founds(Machine survivor, Successor successor) {
		Recovered outcome = successor.outcome();
		this.world.log().note(survivor.name() + " founds " + outcome);
		this.built.put(outcome.groupId(), successor);
		Set<String> lost = acknowledgedBy(outcome.predecessor());
		lost.removeAll(Tokens.in(successor.checkpoint().snapshot()));
		check(Collections.disjoint(lost, survivor.logged()), "S30-WHOLE-LOG", "%s had some of %s in its log",
				survivor.name(), lost);
		check(outcome.foundingOpNumber() > this.opNumbers.getOrDefault(outcome.predecessor(), 0L),
				"S30-OP-NUMBERS-RISE", "%s reuses op-numbers", outcome);
		check(!outcome.automatic() || ReplicaInternals.of(survivor.replica()).status() != Status.RECOVERING,
				"S30-DAMAGE-IS-EXPLICIT", "%s continues from a damaged disk", survivor.name());
		if (this.misinformed) {
			return;
		}
		check(!outcome.complete() || lost.isEmpty(), "S30-HONEST-ANSWER", "%s claims to be complete, but lacks %s",
				outcome, lost);
		for (Machine other : this.world.running()) {
			check(!other.report().groupId().equals(outcome.predecessor())
					|| Collections.disjoint(lost, other.applied()), "S30-MOST-RECENT", "%s has applied some of %s",
					other.name(), lost);
		}
	}

	void observe(Machine machine) {
		ReplicaInternals.OfReplica inside = ReplicaInternals.of(machine.replica());
		UUID groupId = inside.groupId();
		this.opNumbers.merge(groupId, inside.opNumber(), Math::max);
		Successor own = this.built.get(groupId);
		if (own != null && inside.commitNumber() > own.outcome().foundingOpNumber()) {
			Recovered before = this.confirmed.putIfAbsent(own.outcome().predecessor(), own.outcome());
			check(before == null || before.equals(own.outcome()), "S30-ONE-SUCCESSOR", "%s and %s both serve", before,
					own.outcome());
		}
		Recovered replaced = this.confirmed.get(groupId);
		check(replaced == null || this.misinformed || inside.commitNumber() <= replaced.lastOpNumber(),
				"S30-PREDECESSOR-ENDS", "%s commits op %d after %s", machine.name(), inside.commitNumber(), replaced);
		if (inside.status() == Status.STOPPED) {
			Condition condition = machine.report().condition();
			// If every STARTEPOCH is lost, another message of the successor fences it off
			boolean fenced = condition instanceof Condition.OtherGroup other
					&& this.built.containsKey(other.otherGroupId());
			check(fenced || condition instanceof Condition.Succeeded, "NOT-STOPPED", "%s stopped: %s", machine.name(),
					condition);
			check(replaced != null, "S30-DURABLE-SUCCESSOR", "%s stopped for a successor that a crash can undo",
					machine.name());
		}
	}

	/**
	 * Check that a state has what the latest successor started with, and all that it has
	 * acknowledged.
	 */
	void checkFinal(UUID groupId, Set<String> state) {
		Set<String> missing = acknowledgedBy(groupId);
		Successor successor = this.built.get(groupId);
		if (successor != null) {
			missing.addAll(Tokens.in(successor.checkpoint().snapshot()));
		}
		missing.removeAll(state);
		check(missing.isEmpty(), "S2-ACKNOWLEDGED", "the group has lost %s", missing);
	}

}
