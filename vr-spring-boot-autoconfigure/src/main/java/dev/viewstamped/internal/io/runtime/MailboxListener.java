package dev.viewstamped.internal.io.runtime;

import dev.viewstamped.internal.io.transport.ClientTransportListener;
import dev.viewstamped.internal.io.transport.TransportListener;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.model.Member;

/**
 * Puts received messages and the calls of this application into the mailbox of an event
 * loop. The loop is told once for all that a link's thread has read: any sooner, the two
 * would run at the expense of each other. Requests get less room than messages of
 * members, so that they cannot keep the group from agreeing on those it already has.
 */
final class MailboxListener implements TransportListener, ClientTransportListener {

	private static final int MAX_EVENTS = 1 << 16;

	private static final long MAX_LINKS = 4;

	private static final int SMALL_CALL_BYTES = 64 * 1024;

	private final Mailbox<LoopEvent> mailbox;

	private final long maxBytes;

	/**
	 * Create a listener.
	 * @param mailbox the mailbox
	 * @param maxLinkBytes the capacity of one connection's send queue; the mailbox holds
	 * a small multiple of it
	 */
	MailboxListener(Mailbox<LoopEvent> mailbox, int maxLinkBytes) {
		this.mailbox = mailbox;
		this.maxBytes = MAX_LINKS * maxLinkBytes;

	}

	/**
	 * Take a call of this application, and leave it to the caller to wake the loop.
	 * @param call the call
	 * @return {@code false} if there was no room for it
	 */
	boolean onCall(LoopEvent.Call call) {
		// Large commands must not crowd out the reads and logins of this application
		boolean small = call.bytes() < SMALL_CALL_BYTES;
		return this.mailbox.add(call, MAX_EVENTS / 2, small ? this.maxBytes + this.maxBytes / 4 : this.maxBytes / 2);
	}

	@Override
	public boolean onPeerMessage(PeerMessage message) {
		return add(new LoopEvent.FromPeer(message));
	}

	@Override
	public boolean onClientMessage(long link, ClientMessage message) {
		return this.mailbox.add(new LoopEvent.FromClient(link, message), MAX_EVENTS / 2, this.maxBytes / 2);
	}

	@Override
	public void onClientClosed(long link) {
		this.mailbox.put((LoopEvent.ForReplica) (replica) -> replica.onClientClosed(link));
	}

	@Override
	public void onPeerGone(int memberId) {
		this.mailbox.put(new LoopEvent.AboutPeer((replica) -> replica.onPeerGone(memberId)));
	}

	@Override
	public void onStranger(Member stranger) {
		this.mailbox.put(new LoopEvent.AboutPeer((replica) -> replica.onStranger(stranger)));
	}

	@Override
	public void onSuperseded(String why) {
		this.mailbox.put(new LoopEvent.Superseded(why));
	}

	@Override
	public boolean onMessage(int target, ClientMessage message) {
		return add(new LoopEvent.FromMember(target, message));
	}

	@Override
	public void onReadIdle() {
		// The loop may already have taken all events and gone back to sleep
		if (!this.mailbox.isEmpty()) {
			this.mailbox.wake();
		}
	}

	private boolean add(LoopEvent event) {
		return this.mailbox.add(event, MAX_EVENTS, this.maxBytes);
	}

}
