package dev.viewstamped.simulator.search;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Replays a schedule on live replicas, each with its actual history, and compares them
 * with the states that the search predicts. This is needed because the search merges
 * states that were reached by different paths.
 */
final class Replay {

	private final LocalStates states;

	private final ReplicaRun[] runs;

	private final LocalState[] members;

	private MessageSet messages;

	private Witness witness;

	/**
	 * Create a replay.
	 * @param states the states that the search has computed
	 * @param first the initial world
	 */
	Replay(LocalStates states, World first) {
		this.states = states;
		this.members = first.members().clone();
		this.runs = Arrays.stream(this.members).map(states::replay).toArray(ReplicaRun[]::new);
		this.messages = first.messages();
		this.witness = first.witness();
	}

	/**
	 * Return the deliveries that change a replica in the current world.
	 */
	List<Step> deliveries() {
		List<Step> steps = new ArrayList<>();
		for (int i = this.messages.next(0); i >= 0; i = this.messages.next(i + 1)) {
			Step step = new Step(Step.Kind.DELIVER, this.states.receiver(i), i);
			LocalState member = this.members[step.memberId()];
			Transition transition = this.states.step(member, step);
			if (!transition.changesNothing(member) && !transition.onlySends(member)) {
				steps.add(step);
			}
		}
		return steps;
	}

	/**
	 * Take a step, and then deliver all messages that only trigger responses.
	 * @throws Violation if a property does not hold afterwards
	 * @throws IllegalStateException if the replica behaves differently than the search
	 * predicts
	 */
	void take(Step step) {
		if (step.kind() == Step.Kind.DELIVER && !this.messages.contains(step.argument())) {
			throw new IllegalStateException("This message was never sent: " + this.states.describe(step));
		}
		play(step);
		boolean more = true;
		while (more) {
			MessageSet before = this.messages;
			for (int i = before.next(0); i >= 0; i = before.next(i + 1)) {
				Step delivery = new Step(Step.Kind.DELIVER, this.states.receiver(i), i);
				LocalState member = this.members[delivery.memberId()];
				Transition transition = this.states.step(member, delivery);
				if (transition.onlySends(member) && !before.includes(MessageSet.EMPTY.with(transition.sent()))) {
					play(delivery);
				}
			}
			more = this.messages != before;
		}
	}

	/**
	 * Take a step that is expected to violate a property.
	 * @return the violation, or an empty string if there is none
	 */
	String violationOf(Step step) {
		try {
			take(step);
			return "";
		}
		catch (Violation ex) {
			return String.valueOf(ex.getMessage());
		}
	}

	private void play(Step step) {
		int id = step.memberId();
		LocalState before = this.members[id];
		Transition predicted = this.states.step(before, step);
		if (step.kind() == Step.Kind.RESTART) {
			this.runs[id] = this.states.started(id, before.incarnation() + 1);
		}
		else {
			this.runs[id].clearOutputs();
			this.states.play(this.runs[id], step);
		}
		Transition real = this.states.transition(this.runs[id], id, predicted.next().incarnation(), before, step);
		if (real.next() != predicted.next() || !Arrays.equals(real.sent(), predicted.sent())
				|| real.replies().size() != predicted.replies().size()) {
			throw new IllegalStateException(
					this.states.describe(step) + " leads to " + real.next() + " and not to " + predicted.next());
		}
		this.members[id] = predicted.next();
		this.messages = this.messages.with(predicted.sent());
		this.witness = this.witness.after((step.kind() == Step.Kind.RESTART) ? predicted.next() : before, real);
		this.witness.checkNothingLost(this.members);
	}

}
