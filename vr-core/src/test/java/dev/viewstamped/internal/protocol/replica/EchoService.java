package dev.viewstamped.internal.protocol.replica;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateMachine;

/**
 * A stateless service that echoes its input.
 */
public interface EchoService extends StateMachine {

	@Override
	default byte[] apply(Viewstamp viewstamp, long timestampNanos, byte[] payload) {
		return payload;
	}

	@Override
	default HandlerResult answer(byte[] query, long sinceOpNumber) {
		return HandlerResult.of(query);
	}

	@Override
	default Snapshot snapshot() {
		return Snapshot.EMPTY;
	}

	@Override
	default void restore(long opNumber, Snapshot snapshot) {
		throw new UnsupportedOperationException();
	}

}
