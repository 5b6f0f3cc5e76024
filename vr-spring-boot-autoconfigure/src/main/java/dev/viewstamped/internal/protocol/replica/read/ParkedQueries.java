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

	private final Set<Held> held = new LinkedHashSet<>();

	private final Set<Held> due = new LinkedHashSet<>();

	private long lastSignNanos;

	ParkedQueries(ReplicaState state) {
		this.state = state;
		this.lastSignNanos = state.nowNanos();
	}

	void add(PendingRead read, ChangeSignal news, long untilNanos) {
		if (this.held.size() >= this.state.limits().maxRequestsInFlight()) {
			read.refuse(Reason.BUSY);
			return;
		}
		Held added = new Held(read, news, untilNanos);
		this.held.add(added);
		news.listen(added);
	}

	/**
	 * Remove and return the matching reads.
	 */
	List<PendingRead> take(Predicate<PendingRead> which) {
		return end(this.held.stream().filter((each) -> which.test(each.read)).toList());
	}

	private List<PendingRead> end(List<Held> some) {
		List<PendingRead> ended = new ArrayList<>(some.size());
		for (Held each : some) {
			if (this.held.remove(each)) {
				each.news.leave(each);
				ended.add(each.read);
			}
		}
		return ended;
	}

	/**
	 * Mark timed-out queries as due, and periodically notify the clients of the others
	 * that they need not retry.
	 */
	void tick() {
		long now = this.state.nowNanos();
		boolean sign = now - this.lastSignNanos >= this.state.timing().heartbeatIntervalNanos();
		this.lastSignNanos = sign ? now : this.lastSignNanos;
		for (Held each : this.held) {
			if (each.untilNanos - now <= 0) {
				this.due.add(each);
			}
			else if (sign) {
				each.read.giveSign();
			}
		}
	}

	/**
	 * Run the queries that are due. A query may be parked again.
	 */
	void flush() {
		if (!this.due.isEmpty()) {
			List<Held> some = List.copyOf(this.due);
			this.due.clear();
			end(some).forEach(PendingRead::answer);
		}
	}

	/**
	 * A parked read, which listens to its change signal.
	 */
	private final class Held implements Runnable {

		private final PendingRead read;

		private final ChangeSignal news;

		private final long untilNanos;

		Held(PendingRead read, ChangeSignal news, long untilNanos) {
			this.read = read;
			this.news = news;
			this.untilNanos = untilNanos;
		}

		@Override
		public void run() {
			ParkedQueries.this.due.add(this);
		}

	}

}
