package dev.viewstamped.internal.protocol.replica;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Forward;
import dev.viewstamped.internal.protocol.message.Join;
import dev.viewstamped.internal.protocol.message.LocateGroup;
import dev.viewstamped.internal.protocol.message.LocatePrimary;
import dev.viewstamped.internal.protocol.message.OperatorRequest;
import dev.viewstamped.internal.protocol.message.PrimaryLocation;
import dev.viewstamped.internal.protocol.message.QueryRequest;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.core.ReplyRoutes;

/**
 * Replica-side dispatcher of client messages: hands each to the sub-protocol that answers
 * it, whether it came directly or was forwarded by another replica.
 */
final class ClientMessages {

	private final ReplicaState state;

	private final SubProtocols protocols;

	ClientMessages(ReplicaState state, SubProtocols protocols) {
		this.state = state;
		this.protocols = protocols;
	}

	void on(long origin, ClientMessage message) {
		if (onFromAnywhere(origin, message)) {
			return;
		}
		if (message instanceof LocateGroup locate) {
			this.protocols.joining.on(origin, locate);
		}
		else if (message instanceof LocatePrimary) {
			// Without a quorum, there may be a later view or no primary at all
			boolean known = this.state.isNormal()
					&& this.protocols.liveness.reachable() >= this.state.quorums().needed();
			int primary = known ? this.state.primary() : -1;
			this.state.network()
				.reply(origin, new PrimaryLocation(this.state.groupId(), message.client(), this.state.epoch(),
						this.state.view(), primary));
		}
	}

	/**
	 * The link of a client was closed.
	 */
	void forget(long origin) {
		this.protocols.routes.forget(origin);
		this.protocols.clientReads.forget(origin);
		this.protocols.operators.forget(origin);
	}

	void on(Forward forward) {
		ClientMessage message = forward.message();
		long origin = ReplyRoutes.ofMember(forward.header().from());
		if (message instanceof Request request) {
			this.protocols.requests.onForwarded(origin, request, forward.answered());
		}
		else if (!onFromAnywhere(origin, message)) {
			this.protocols.routes.deliver(message);
		}
	}

	private boolean onFromAnywhere(long origin, ClientMessage message) {
		if (message instanceof Request request) {
			this.protocols.requests.on(origin, request);
		}
		else if (message instanceof QueryRequest query) {
			this.protocols.clientReads.on(origin, query);
		}
		else if (message instanceof Join join) {
			this.protocols.joining.on(origin, join);
		}
		else if (message instanceof OperatorRequest operatorRequest) {
			this.protocols.operators.on(origin, operatorRequest);
		}
		else {
			return false;
		}
		return true;
	}

}
