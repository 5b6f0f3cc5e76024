package dev.viewstamped.internal.protocol.replica;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.state.CallClassifier;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateMachine;

/**
 * The empty state machine of a witness that keeps only the log. It knows no commands, and
 * has no state to take a snapshot of.
 */
final class NoState implements StateMachine {

	@Override
	public CallClassifier calls() {
		return (_) -> false;
	}

	@Override
	public byte[] apply(Viewstamp viewstamp, long timestampNanos, byte[] payload) {
		throw noState();
	}

	@Override
	public HandlerResult answer(byte[] query, long sinceOpNumber) {
		throw noState();
	}

	@Override
	public Snapshot snapshot() {
		throw noState();
	}

	@Override
	public void restore(long opNumber, Snapshot snapshot) {
		if (!snapshot.mapNames().isEmpty()) {
			throw noState();
		}
	}

	private static IllegalStateException noState() {
		return new IllegalStateException("This witness keeps only the log, and has no state");
	}

}
