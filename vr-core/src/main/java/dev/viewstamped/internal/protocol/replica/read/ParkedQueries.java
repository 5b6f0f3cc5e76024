package dev.viewstamped.internal.protocol.replica.read;

import java.util.List;
import java.util.function.Predicate;

import dev.viewstamped.internal.protocol.message.Refused.Reason;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.core.WaitingRoom;
import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.internal.protocol.state.ChangeSignal;
import org.jspecify.annotations.Nullable;

/**
 * Long-polling queries that a replica has parked until the data that they wait for
 * changes. A query is answered when the service signals a change or when its wait times
 * out.
 * <p>
 * Periodic keep-alives let a remote client detect that this replica has failed. The
 * client in the replica's own process gets one for the whole wait, so that the loop can
 * sleep.
 */
final class ParkedQueries {

	private final ReplicaState state;

	/** The parked reads, each with the time at which its wait ends. */
	private final WaitingRoom<PendingRead, Long> parked = new WaitingRoom<>();

	private long lastKeepAliveNanos;

	/** When a parked query next needs a tick, or {@code null} if none does. */
	private @Nullable Long dueNanos;

	ParkedQueries(ReplicaState state) {
		this.state = state;
		this.lastKeepAliveNanos = state.nowNanos();
	}

	void add(PendingRead read, ChangeSignal signal, long untilNanos) {
		if (this.parked.all().size() >= this.state.limits().maxRequestsInFlight()) {
			read.refuse(Reason.BUSY);
			return;
		}
		this.parked.add(read, untilNanos, signal);
		schedule(read, untilNanos);
		if (read.isFrom(Network.LOCAL_ORIGIN)) {
			read.sendKeepAlive(untilNanos - this.state.nowNanos());
		}
	}

	List<PendingRead> take(Predicate<PendingRead> filter) {
		return unpark(this.parked.all().stream().filter(filter).toList());
	}

	private List<PendingRead> unpark(List<PendingRead> reads) {
		reads.forEach(this.parked::remove);
		return reads;
	}

	/**
	 * Mark timed-out queries as due, and periodically tell the remote clients of the
	 * remaining queries that they need not retry.
	 */
	void tick() {
		long now = this.state.nowNanos();
		boolean keepAliveDue = now - this.lastKeepAliveNanos >= this.state.timing().heartbeatIntervalNanos();
		this.lastKeepAliveNanos = keepAliveDue ? now : this.lastKeepAliveNanos;
		this.dueNanos = null;
		for (PendingRead read : this.parked.all()) {
			schedule(read, this.parked.get(read));
			if (this.parked.get(read) - now <= 0) {
				this.parked.markDue(read);
			}
			else if (keepAliveDue && !read.isFrom(Network.LOCAL_ORIGIN)) {
				read.sendKeepAlive(0);
			}
		}
	}

	/**
	 * Return the time until the next query times out, or remote clients must be notified.
	 */
	long idleNanos() {
		return (this.dueNanos != null) ? this.dueNanos - this.state.nowNanos() : Long.MAX_VALUE;
	}

	private void schedule(PendingRead read, long untilNanos) {
		long keepAliveNanos = this.lastKeepAliveNanos + this.state.timing().heartbeatIntervalNanos();
		long nanos = (read.isFrom(Network.LOCAL_ORIGIN) || untilNanos - keepAliveNanos < 0) ? untilNanos
				: keepAliveNanos;
		if (this.dueNanos == null || nanos - this.dueNanos < 0) {
			this.dueNanos = nanos;
		}
	}

	/**
	 * Run the queries that are due. A query may be parked again.
	 */
	void flush() {
		if (!this.parked.due().isEmpty()) {
			unpark(List.copyOf(this.parked.due())).forEach(PendingRead::answer);
		}
	}

}
