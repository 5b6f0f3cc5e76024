package dev.viewstamped.simulator.search;

/**
 * A single event in a world.
 *
 * @param kind the kind of event
 * @param memberId the affected replica
 * @param argument the number of the message or command
 */
record Step(Kind kind, int memberId, int argument) {

	enum Kind {

		DELIVER, SUBMIT, HEARTBEAT, TIMEOUT, RESTART

	}

}
