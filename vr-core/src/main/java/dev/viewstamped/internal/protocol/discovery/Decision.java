package dev.viewstamped.internal.protocol.discovery;

import dev.viewstamped.internal.protocol.replica.report.Condition;

/**
 * The result of a {@link Round} of discovery: the rule that applies, and what it demands.
 */
public record Decision(Rule rule, Action action) {

	static Decision carryOn(Rule rule) {
		return new Decision(rule, new Action.CarryOn());
	}

	static Decision waiting(Rule rule, Condition.Discovering condition) {
		return new Decision(rule, new Action.Wait(condition));
	}

	/**
	 * The rules of discovery. The class of each section gives their order.
	 */
	public enum Rule {

		// While the application is stopping, in Discoverer
		AWAIT_REPLACEMENT, STOP_LAST,

		// With a directory, in Resumption and Copies
		AWAIT_LOOKUP, FENCE_DUPLICATE, FENCE_OUTDATED_COPY, AWAIT_DUPLICATE, AWAIT_OTHER_GROUP, RESUME_DIRECTORY,

		// With state, in RulesWithState
		JOIN_SUCCESSOR, STAY_STOPPED, YIELD_FOR_GOOD, STAY_SUSPENDED, RESUME, YIELD, AWAIT_YOUNGER_GROUP, REJOIN,
		STAY_IN_GROUP,

		// Without state, in RulesWithoutState
		KEEP_FOUNDING, ABANDON_FOUNDING, KEEP_CONTINUING, KEEP_JOINING, JOIN, KEEP_DIRECTORY, AWAIT_VOLUME,

		// Without state and without a group to join, in FirstGroup
		AWAIT_ANSWERS, REFUSE_TO_FORM, AWAIT_MIN_INSTANCES, AWAIT_SILENT_REPLICAS, AWAIT_OPERATOR, AWAIT_AGREEMENT,
		AWAIT_FOUNDERS, CONTINUE_FROM_COPY, FORM

	}

}
