package dev.viewstamped.simulator.search;

import java.util.UUID;

import dev.viewstamped.internal.protocol.message.BootstrapStatus;
import dev.viewstamped.internal.protocol.message.GetState;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.Hello;
import dev.viewstamped.internal.protocol.message.HelloResponse;
import dev.viewstamped.internal.protocol.message.IncarnationRequest;
import dev.viewstamped.internal.protocol.message.IncarnationResponse;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Propose;
import dev.viewstamped.internal.protocol.message.Recovery;
import dev.viewstamped.internal.protocol.message.RecoveryResponse;

/**
 * Clears the message fields that no receiver reads, so that equivalent messages become
 * equal.
 */
final class MessageNormalizer {

	private static final int COORDINATOR = 0;

	private MessageNormalizer() {
	}

	/**
	 * Clear the fields of a message that its receiver does not read.
	 * @return a message that is equal for all messages that the receiver cannot
	 * distinguish
	 */
	static PeerMessage normalize(int to, PeerMessage message) {
		Header header = message.header();
		if (message instanceof Hello hello) {
			return new Hello(outsideGroup(header), Header.NO_GROUP, hello.nonce());
		}
		if (message instanceof HelloResponse response) {
			return normalize(to, response);
		}
		if (message instanceof IncarnationResponse response) {
			return new IncarnationResponse(withoutView(header), response.nonce(), response.crashVector());
		}
		if (message instanceof GetState getState) {
			return new GetState(withoutView(header), getState.fromOpNumber());
		}
		if (message instanceof RecoveryResponse response && response.history() == null) {
			return new RecoveryResponse(header, response.nonce(), response.crashVector(), null, 0,
					response.senderKind());
		}
		return message;
	}

	/**
	 * Only the coordinator reads the process ID and the token, and only from members
	 * without state. No receiver distinguishes a blank member from one that has
	 * consented.
	 */
	private static HelloResponse normalize(int to, HelloResponse response) {
		boolean bootstrapped = response.status() == BootstrapStatus.FORMED;
		boolean read = to == COORDINATOR && !bootstrapped;
		return new HelloResponse(outsideGroup(response.header()), response.nonce(),
				read ? response.processId() : Header.NO_GROUP, read ? response.token() : Header.NO_GROUP,
				bootstrapped ? BootstrapStatus.FORMED : BootstrapStatus.BLANK, response.mayBootstrap(),
				response.newest(), response.restore());
	}

	/**
	 * Return the random ID that the sender generated for this message, if any.
	 */
	static UUID identity(PeerMessage message) {
		if (message instanceof Hello hello) {
			return hello.nonce();
		}
		if (message instanceof HelloResponse response) {
			return response.token();
		}
		if (message instanceof IncarnationRequest request) {
			return request.nonce();
		}
		if (message instanceof Recovery recovery) {
			return recovery.nonce();
		}
		return (message instanceof Propose propose) ? propose.header().groupId() : Header.NO_GROUP;
	}

	private static Header outsideGroup(Header header) {
		return new Header(Header.NO_GROUP, 0, 0, header.from(), 0);
	}

	private static Header withoutView(Header header) {
		return new Header(header.groupId(), header.epoch(), 0, header.from(), header.incarnation());
	}

}
