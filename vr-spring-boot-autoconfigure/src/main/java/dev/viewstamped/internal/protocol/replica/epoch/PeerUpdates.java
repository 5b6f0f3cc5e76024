package dev.viewstamped.internal.protocol.replica.epoch;

import java.util.List;
import java.util.Set;

import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;

/**
 * Tells the network and the failure detector which replicas to exchange messages with
 * when the membership changes.
 */
public final class PeerUpdates {

	private final ReplicaState state;

	private final FailureDetector liveness;

	private List<Member> exchanged;

	private Set<Integer> former = Set.of();

	private int protocol;

	public PeerUpdates(ReplicaState state, FailureDetector liveness) {
		this.state = state;
		this.liveness = liveness;
		this.exchanged = (state.options().located() != null) ? List.of() : state.participants().others();
	}

	/**
	 * Entries were executed: others may take part than before.
	 */
	public void notice() {
		int agreed = this.state.participants().membership().versions().protocol();
		if (agreed != this.protocol) {
			this.protocol = agreed;
			this.state.network().require(agreed);
		}
		if (this.state.participants().haveOthersChanged()) {
			changed();
		}
	}

	public void changed() {
		List<Member> others = this.state.participants().others();
		this.liveness.listenTo(others);
		Set<Integer> former = this.state.participants().membership().replaced();
		if (!others.equals(this.exchanged) || !former.equals(this.former)) {
			this.exchanged = others;
			this.former = former;
			this.state.network().exchangeWith(others, former);
		}
	}

}
