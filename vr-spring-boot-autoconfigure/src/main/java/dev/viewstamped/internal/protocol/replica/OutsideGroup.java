package dev.viewstamped.internal.protocol.replica;

import dev.viewstamped.internal.protocol.message.BootstrapStatus;
import dev.viewstamped.internal.protocol.message.Consent;
import dev.viewstamped.internal.protocol.message.GetEpoch;
import dev.viewstamped.internal.protocol.message.Hello;
import dev.viewstamped.internal.protocol.message.HelloResponse;
import dev.viewstamped.internal.protocol.message.IncarnationRequest;
import dev.viewstamped.internal.protocol.message.IncarnationResponse;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Propose;
import dev.viewstamped.internal.protocol.message.Withdraw;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.port.Status;

/**
 * Dispatcher of the messages that a replica exchanges before it knows its group: those of
 * bootstrap, and the first request of crash recovery.
 */
final class OutsideGroup {

	private final ReplicaState state;

	private final SubProtocols protocols;

	OutsideGroup(ReplicaState state, SubProtocols protocols) {
		this.state = state;
		this.protocols = protocols;
	}

	void on(PeerMessage message) {
		if (message instanceof Hello hello) {
			this.protocols.liveness.heardBlank(hello.header().from());
			this.protocols.genesis.on(hello);
		}
		else if (message instanceof HelloResponse response) {
			heardWhileRecovering(response.header().from(), response.standing() != BootstrapStatus.FORMED);
			this.protocols.genesis.on(response);
			forgetOtherGroup();
		}
		else if (message instanceof Propose propose) {
			this.protocols.genesis.on(propose);
			forgetOtherGroup();
		}
		else if (message instanceof Consent consent) {
			this.protocols.genesis.on(consent);
		}
		else if (message instanceof Withdraw withdraw) {
			this.protocols.genesis.on(withdraw);
		}
		else if (message instanceof IncarnationRequest request) {
			on(request);
		}
		else if (message instanceof GetEpoch) {
			this.state.network().ignored(message, "its sender is already in this epoch");
		}
		else {
			throw Dispatch.unknown(message);
		}
	}

	private void on(IncarnationRequest request) {
		this.protocols.liveness.heardBlank(request.header().from());
		if (this.state.status().hasLog()) {
			this.state.send(request.header().from(),
					new IncarnationResponse(this.state.header(), request.nonce(), this.state.crashVector()));
		}
		else {
			this.state.network().ignored(request, "this replica has no state either");
		}
	}

	private void forgetOtherGroup() {
		if (this.protocols.genesis.isBound()) {
			this.protocols.recovery.reset();
		}
	}

	private void heardWhileRecovering(int memberId, boolean blank) {
		if (this.state.status() == Status.RECOVERING && blank) {
			this.protocols.liveness.heardBlank(memberId);
		}
		else if (this.state.status() == Status.RECOVERING) {
			this.protocols.liveness.heard(memberId);
		}
	}

}
