package dev.viewstamped.internal.protocol.replica.read;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

import dev.viewstamped.internal.protocol.message.Refused.Reason;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.state.ChangeSignal;

/**
 * Long-polling queries that a replica has parked until the data that they wait for
 * changes. A query is answered when the service signals a change or when its wait times
 * out.
 */
final class ParkedQueries {

	private final ReplicaState state;

	private final Set<Parked> parked = new LinkedHashSet<>();

	private final Set<Parked> due = new LinkedHashSet<>();

	private long lastKeepAliveNanos;

	ParkedQueries(ReplicaState state) {
		this.state = state;
		this.lastKeepAliveNanos = state.nowNanos();
	}

	void add(PendingRead read, ChangeSignal signal, long untilNanos) {
		if (this.parked.size() >= this.state.limits().maxRequestsInFlight()) {
			read.refuse(Reason.BUSY);
			return;
		}
		Parked added = new Parked(read, signal, untilNanos);
		this.parked.add(added);
		signal.subscribe(added);
	}

	/**
	 * Remove and return the matching reads.
	 */
	List<PendingRead> take(Predicate<PendingRead> filter) {
		return unpark(this.parked.stream().filter((each) -> filter.test(each.read)).toList());
	}

	private List<PendingRead> unpark(List<Parked> selected) {
		List<PendingRead> unparked = new ArrayList<>(selected.size());
		for (Parked each : selected) {
			if (this.parked.remove(each)) {
				each.signal.unsubscribe(each);
				unparked.add(each.read);
			}
		}
		return unparked;
	}

	/**
	 * Mark timed-out queries as due, and periodically notify the clients of the others
	 * that they need not retry.
	 */
	void tick() {
		long now = this.state.nowNanos();
		boolean keepAliveDue = now - this.lastKeepAliveNanos >= this.state.timing().heartbeatIntervalNanos();
		this.lastKeepAliveNanos = keepAliveDue ? now : this.lastKeepAliveNanos;
		for (Parked each : this.parked) {
			if (each.untilNanos - now <= 0) {
				this.due.add(each);
			}
			else if (keepAliveDue) {
				each.read.sendKeepAlive();
			}
		}
	}

	/**
	 * Run the queries that are due. A query may be parked again.
	 */
	void flush() {
		if (!this.due.isEmpty()) {
			List<Parked> selected = List.copyOf(this.due);
			this.due.clear();
			unpark(selected).forEach(PendingRead::answer);
		}
	}

	/**
	 * A parked read, which listens to its change signal.
	 */
	private final class Parked implements Runnable {

		private final PendingRead read;

		private final ChangeSignal signal;

		private final long untilNanos;

		Parked(PendingRead read, ChangeSignal signal, long untilNanos) {
			this.read = read;
			this.signal = signal;
			this.untilNanos = untilNanos;
		}

		@Override
		public void run() {
			ParkedQueries.this.due.add(this);
		}

	}

}
