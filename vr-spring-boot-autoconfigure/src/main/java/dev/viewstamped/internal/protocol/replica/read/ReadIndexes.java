package dev.viewstamped.internal.protocol.replica.read;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

import dev.viewstamped.internal.protocol.message.ConfirmView;
import dev.viewstamped.internal.protocol.message.ConfirmViewOk;
import dev.viewstamped.internal.protocol.message.GetReadIndex;
import dev.viewstamped.internal.protocol.message.ReadIndex;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.normal.CommitAnnouncements;
import dev.viewstamped.internal.protocol.replica.normal.NormalCase;

/**
 * The primary's side of the read-index protocol (§6.3): confirms its view with a quorum,
 * then tells replicas which op-number they must execute before a linearizable read. The
 * primary knows that number if its view still stands, which a quorum has to confirm after
 * the question came. One round of ConfirmView is under way at a time; it is for all who
 * asked before it began, and also asks for a lease (§6.3.1).
 */
final class ReadIndexes {

	private final ReplicaState state;

	private final NormalCase normalCase;

	private final CommitAnnouncements announcements;

	private final ReadLease lease;

	private final Consumer<ReadIndex> toSelf;

	/** By member, the latest question that came after the last round began. */
	private final Map<Integer, GetReadIndex> arrived = new TreeMap<>();

	/** By member, the question that the round under way is for. */
	private final Map<Integer, GetReadIndex> asked = new TreeMap<>();

	private final Set<Integer> confirmedBy = new HashSet<>();

	private long round;

	private boolean isUnderWay;

	/** What was current when the round began. */
	private long readIndex;

	private long startedNanos;

	private long sentNanos;

	/**
	 * @param toSelf takes the answers to this replica's own questions
	 */
	ReadIndexes(ReplicaState state, NormalCase normalCase, ReadLease lease, Consumer<ReadIndex> toSelf) {
		this.state = state;
		this.normalCase = normalCase;
		this.announcements = normalCase.announcements();
		this.lease = lease;
		this.toSelf = toSelf;
	}

	/**
	 * Whether this replica knows, if its view still stands. Not once the log has a
	 * reconfiguration: those who confirm the view cannot tell whether a later epoch has
	 * begun without them.
	 */
	boolean areKnown() {
		return this.state.isPrimary() && !this.state.participants().endsEpoch();
	}

	/**
	 * The read index if no later view has begun.
	 */
	long current() {
		return this.announcements.readIndex();
	}

	/**
	 * Answer a member. A backup was in this view when it asked; so it confirms the view
	 * as well as if it had been asked.
	 */
	void on(GetReadIndex question) {
		int from = question.header().from();
		boolean isQuorum = from != this.state.self() && this.state.quorums().needed() <= 2;
		if (!areKnown() || !this.state.isMember(from)) {
			this.state.network().ignored(question, "this primary's epoch is ending, or the sender has no vote");
		}
		else if (isQuorum || (question.onLease() && this.lease.isHeld())) {
			answer(question, current());
		}
		else if (!question.equals(this.asked.get(from))) {
			this.arrived.put(from, question);
		}
	}

	private void answer(GetReadIndex question, long opNumber) {
		int from = question.header().from();
		if (from == this.state.self()) {
			this.toSelf
				.accept(new ReadIndex(this.state.header(), question.round(), opNumber, this.state.commitNumber()));
		}
		else {
			this.state.send(from, new ReadIndex(this.state.header(), question.round(), opNumber,
					this.announcements.tellOne(opNumber)));
		}
	}

	void on(ConfirmViewOk message) {
		int from = message.header().from();
		if (message.round() != this.round || !this.state.isMember(from)) {
			this.state.network()
				.ignored(message, "it confirms the view for an earlier round, or its sender has no vote");
			return;
		}
		if (message.granted()) {
			this.lease.granted(from);
		}
		if (this.isUnderWay) {
			this.confirmedBy.add(from);
			consider();
		}
	}

	/**
	 * How long the primary has waited for a quorum to confirm its view.
	 */
	long stalledNanos() {
		return this.isUnderWay
				? this.state.nowNanos() - Math.max(this.startedNanos, this.normalCase.lastProgressNanos()) : 0;
	}

	/**
	 * The replica is not normal in its view any more, or ends its epoch.
	 */
	void leftView() {
		this.lease.drop();
		this.isUnderWay = false;
		this.arrived.clear();
		this.asked.clear();
	}

	/**
	 * Repeat a round that was not answered, and ask for a lease in time.
	 */
	void tick() {
		if (!this.state.isPrimary()) {
			return;
		}
		this.lease.tick();
		if (this.isUnderWay) {
			if (this.state.nowNanos() - this.sentNanos >= this.state.timing().heartbeatIntervalNanos()) {
				send();
			}
		}
		else if (this.lease.isRenewalDue() && !this.normalCase.isSilent() && areKnown()) {
			begin();
		}
	}

	void flush() {
		if (!this.arrived.isEmpty() && !this.isUnderWay) {
			begin();
		}
	}

	private void begin() {
		this.round++;
		this.isUnderWay = true;
		this.readIndex = current();
		this.asked.putAll(this.arrived);
		this.arrived.clear();
		this.confirmedBy.clear();
		this.startedNanos = this.state.nowNanos();
		this.lease.ask();
		send();
		consider();
	}

	private void send() {
		this.sentNanos = this.state.nowNanos();
		long leaseNanos = this.normalCase.isSilent() ? 0 : this.state.timing().leaseNanos();
		this.state.participants().broadcast(new ConfirmView(this.state.header(), this.round, leaseNanos));
	}

	private void consider() {
		if (this.confirmedBy.size() + 1 >= this.state.quorums().needed()) {
			this.isUnderWay = false;
			this.asked.values().forEach((question) -> answer(question, this.readIndex));
			this.asked.clear();
		}
	}

}
