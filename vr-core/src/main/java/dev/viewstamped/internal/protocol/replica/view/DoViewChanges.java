package dev.viewstamped.internal.protocol.replica.view;

import java.util.HashMap;
import java.util.Map;

import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import org.jspecify.annotations.Nullable;

/**
 * The DOVIEWCHANGE messages of a view change. Holds this replica's own message, and those
 * that it receives as the new primary, from which it chooses the view's log (§4.2 step
 * 4).
 */
public final class DoViewChanges {

	private final ReplicaState state;

	private final Map<Integer, DoViewChange> byMember = new HashMap<>();

	private @Nullable DoViewChange own;

	DoViewChanges(ReplicaState state) {
		this.state = state;
	}

	/**
	 * Return this replica's own message. It is created once per view, so that all
	 * transmissions for a view are identical.
	 */
	DoViewChange own() {
		DoViewChange message = this.own;
		if (message == null) {
			message = new DoViewChange(this.state.header(), this.state.crashVector(), this.state.lastNormalView(),
					this.state.log().history(), this.state.commitNumber());
			this.own = message;
		}
		return message;
	}

	/**
	 * Record a member's latest message.
	 * @return the member's previous message, if any
	 */
	@Nullable DoViewChange put(int memberId, DoViewChange message) {
		return this.byMember.put(memberId, message);
	}

	void clear() {
		this.byMember.clear();
		this.own = null;
	}

	/**
	 * Return whether a quorum has sent DoViewChange messages. Messages from members that
	 * are known to have restarted since sending them are discarded first.
	 */
	boolean hasLiveQuorum() {
		this.byMember.values()
			.removeIf((
					message) -> message.header().incarnation() < this.state.crashVector().get(message.header().from()));
		return this.byMember.size() >= this.state.quorums().viewChange();
	}

	/**
	 * Choose the longest log among those with the latest normal view.
	 * @return the message that describes that log, or {@code null} if there are no
	 * messages
	 */
	@Nullable DoViewChange best() {
		DoViewChange best = null;
		for (DoViewChange candidate : this.byMember.values()) {
			best = (best == null || isBetter(candidate, best)) ? candidate : best;
		}
		return best;
	}

	/**
	 * Return whether a full member has reported the same log as the given message.
	 */
	boolean hasFullMemberWith(DoViewChange log) {
		return this.byMember.values()
			.stream()
			.anyMatch((message) -> !this.state.witnesses().kindOf(message.header().from()).isWitness()
					&& message.lastNormalView() == log.lastNormalView()
					&& message.history().opNumber() == log.history().opNumber());
	}

	/**
	 * Return the highest commit-number known to any sender or to this replica.
	 */
	long commitNumber() {
		long commitNumber = this.state.commitNumber();
		for (DoViewChange message : this.byMember.values()) {
			commitNumber = Math.max(commitNumber, message.commitNumber());
		}
		return commitNumber;
	}

	private boolean isBetter(DoViewChange candidate, DoViewChange best) {
		if (candidate.lastNormalView() != best.lastNormalView()) {
			return candidate.lastNormalView() > best.lastNormalView();
		}
		if (candidate.history().opNumber() != best.history().opNumber()) {
			return candidate.history().opNumber() > best.history().opNumber();
		}
		return candidate.header().from() == this.state.self();
	}

}
