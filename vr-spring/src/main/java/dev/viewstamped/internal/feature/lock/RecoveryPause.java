package dev.viewstamped.internal.feature.lock;

import java.time.Duration;
import java.util.UUID;
import java.util.stream.Stream;

import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;
import dev.viewstamped.internal.feature.lock.LockCommands.ListedLease;
import dev.viewstamped.internal.protocol.state.StateLayout;

/**
 * Keeps a group from granting locks for one lease after a forced recovery. The lost part
 * of the log may have granted any lock, and its holder relies on it until its lease ends.
 * <p>
 * The pause is listed as a lease, so that the {@link LeaseWatch} ends it by the monotonic
 * clock.
 */
final class RecoveryPause {

	/** The lease ID that represents the pause. It sorts before all session IDs. */
	static final LockRequestId ID = LockRequestId.ofSession(new UUID(0, 0));

	private final ReplicatedValue<Long> recovered;

	/** The op-number of the latest recovery whose pause has ended. */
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
