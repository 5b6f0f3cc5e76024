package dev.viewstamped.internal.feature.lock;

import java.time.Duration;
import java.util.UUID;
import java.util.stream.Stream;

import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;
import dev.viewstamped.internal.feature.lock.LockCommands.ListedLease;
import dev.viewstamped.internal.protocol.state.StateLayout;

/**
 * Keeps a group from granting locks for one lease period after a forced recovery. The
 * lost log entries may have granted any lock, and such a holder keeps using the lock
 * until its lease ends.
 * <p>
 * The pause appears in the list of leases, so that {@link LeaseWatch} times it and ends
 * it like any other lease.
 */
final class RecoveryPause {

	/** The lease ID that represents the pause. It sorts before all session IDs. */
	static final LockRequestId ID = LockRequestId.ofSession(new UUID(0, 0));

	private final ReplicatedValue<Long> recovered;

	/** The op-number of the latest forced recovery after which grants have resumed. */
	private final ReplicatedValue<Long> resumed;

	private final Duration lease;

	RecoveryPause(ReplicatedState state, Duration lease) {
		this.recovered = state.value(StateLayout.RECOVERY, Long.class, 0L);
		this.resumed = state.value("vr.lock.resumed", Long.class, 0L);
		this.lease = lease;
	}

	boolean isActive() {
		return this.recovered.get() > this.resumed.get();
	}

	/**
	 * Return whether the latest forced recovery came after the given op-number.
	 */
	boolean follows(long opNumber) {
		return opNumber < this.recovered.get();
	}

	Stream<ListedLease> list() {
		return isActive()
				? Stream
					.of(new ListedLease(ID, new LockLease("", this.lease.toMillis(), this.recovered.get(), 0, false)))
				: Stream.empty();
	}

	void end(long recoveryOpNumber) {
		this.resumed.set(Math.max(this.resumed.get(), recoveryOpNumber));
	}

}
