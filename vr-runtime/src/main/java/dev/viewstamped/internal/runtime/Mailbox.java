package dev.viewstamped.internal.runtime;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.transport.Backlog;
import dev.viewstamped.internal.transport.ClientTransportListener;
import dev.viewstamped.internal.transport.SocketSelector;
import dev.viewstamped.internal.transport.TransportListener;
import org.jspecify.annotations.Nullable;

/**
 * The queue in front of an event loop, which receives messages from the transport, calls
 * from the application and the results of background work. It is bounded in events and in
 * bytes. Requests get less capacity than messages from members, so that new requests
 * cannot prevent the group from committing earlier ones.
 * <p>
 * The loop itself adds most messages, when it reads its sockets in {@link #await}.
 */
final class Mailbox implements TransportListener, ClientTransportListener, Backlog {

	private static final int MAX_EVENTS = 1 << 16;

	/** The mailbox's byte limit, as a multiple of a connection's send queue size. */
	private static final long SEND_QUEUES = 4;

	/** Enough polls to empty a socket's buffers, unless its peer is still sending. */
	private static final int MAX_DRAINING_POLLS = 64;

	private final Queue<LoopEvent> events = new ConcurrentLinkedQueue<>();

	private final AtomicInteger size = new AtomicInteger();

	private final AtomicLong bytes = new AtomicLong();

	private final long maxBytes;

	private final SocketSelector selector = new SocketSelector(this);

	@SuppressWarnings("UnnecessaryLambda") // Allocated once, for the event loop
	private final BooleanSupplier hasEvents = () -> !isEmpty();

	/** The number of events that the loop has taken or dropped. */
	private long removed;

	Mailbox(int sendQueueBytes) {
		this.maxBytes = SEND_QUEUES * sendQueueBytes;
	}

	/**
	 * Queue an event that must not be lost, regardless of the bounds, and wake the loop.
	 */
	void put(LoopEvent event) {
		add(event, Integer.MAX_VALUE, Long.MAX_VALUE);
		wake();
	}

	/**
	 * Queue a call from this application, whose bytes the {@link CallAllowance} counts.
	 * The caller must then {@link #wake() wake} the loop.
	 * @return {@code false} if the mailbox is full
	 */
	boolean onCall(LoopEvent.Call call) {
		return add(call, MAX_EVENTS / 2, Long.MAX_VALUE);
	}

	@Override
	public boolean onPeerMessage(PeerMessage message) {
		return add(new LoopEvent.FromPeer(message), MAX_EVENTS, this.maxBytes);
	}

	@Override
	public boolean onClientMessage(long connection, ClientMessage message) {
		return add(new LoopEvent.FromClient(connection, message), MAX_EVENTS / 2, this.maxBytes / 2);
	}

	@Override
	public void onClientClosed(long connection) {
		put((LoopEvent.ForReplica) (replica) -> replica.onClientClosed(connection));
	}

	@Override
	public void onPeerGone(int memberId) {
		put(new LoopEvent.AboutPeer((replica) -> replica.onPeerGone(memberId)));
	}

	@Override
	public void onPeerClosed(int memberId) {
		put(new LoopEvent.AboutPeer((replica) -> replica.onPeerClosed(memberId)));
	}

	@Override
	public void onUnknownPeer(Member unknownPeer) {
		put(new LoopEvent.AboutPeer((replica) -> replica.onUnknownPeer(unknownPeer)));
	}

	@Override
	public void onPeerAddress(Member peer) {
		put(new LoopEvent.AboutPeer((replica) -> replica.onAddress(peer)));
	}

	@Override
	public void onRenumbered(String peerAddress) {
		put((LoopEvent.ForNode) (node) -> node.onRenumbered(peerAddress));
	}

	@Override
	public void onSuperseded(String why) {
		put((LoopEvent.ForNode) (node) -> node.stop(new Condition.ConnectionRefused(Code.SUPERSEDED, why)));
	}

	@Override
	public boolean onMessage(int target, ClientMessage message) {
		return add(new LoopEvent.FromMember(target, message), MAX_EVENTS, this.maxBytes);
	}

	SocketSelector selector() {
		return this.selector;
	}

	void wakeIfNotEmpty() {
		// Skip the wake-up if the loop has already taken all events
		if (!isEmpty()) {
			wake();
		}
	}

	private boolean add(LoopEvent event, int limit, long byteLimit) {
		if (this.size.incrementAndGet() > limit) {
			this.size.decrementAndGet();
			return false;
		}
		long weight = event.bytes();
		if (weight > 0 && this.bytes.addAndGet(weight) > byteLimit) {
			this.bytes.addAndGet(-weight);
			this.size.decrementAndGet();
			return false;
		}
		this.events.add(event);
		return true;
	}

	void wake() {
		this.selector.wake();
	}

	/**
	 * Add the messages that have arrived at the sockets. If there is no event, first
	 * sleep until one arrives, the loop is woken, or the timeout elapses.
	 */
	void await(long nanos) {
		this.selector.select(nanos, this.hasEvents);
	}

	/**
	 * Remove and return the next event.
	 * @return the event, or {@code null} if the mailbox is empty
	 */
	@Nullable LoopEvent poll() {
		LoopEvent event = this.events.poll();
		if (event != null) {
			onRemoved(event);
		}
		return event;
	}

	private void onRemoved(LoopEvent event) {
		this.removed++;
		this.size.decrementAndGet();
		long weight = event.bytes();
		if (weight > 0) {
			this.bytes.addAndGet(-weight);
		}
	}

	/**
	 * Drop the events that are outdated after a long pause of the loop or in a new
	 * incarnation, such as received messages. The other events keep their order.
	 */
	void dropOutdated() {
		removeIf((event) -> !event.survivesLongPause());
	}

	/**
	 * Drop the {@linkplain #dropOutdated() outdated events}, and also the unread messages
	 * in the sockets. Called after a long pause of the loop, when those messages no
	 * longer prove that their senders are alive.
	 */
	void dropArrived() {
		int polls = 0;
		do {
			dropOutdated();
		}
		while (this.selector.poll() && ++polls < MAX_DRAINING_POLLS);
		dropOutdated();
	}

	/**
	 * Drop the events that match a filter. The others keep their order.
	 */
	void removeIf(Predicate<LoopEvent> filter) {
		this.events.removeIf((event) -> {
			boolean dropped = filter.test(event);
			if (dropped) {
				onRemoved(event);
			}
			return dropped;
		});
	}

	/**
	 * Remove all events that are currently queued.
	 */
	void drain(Consumer<LoopEvent> consumer) {
		for (int left = this.size.get(); left > 0; left--) {
			LoopEvent event = poll();
			if (event == null) {
				return;
			}
			consumer.accept(event);
		}
	}

	@Override
	public long latestPosition() {
		return this.removed + size();
	}

	@Override
	public boolean isFarBehind(long position) {
		return position - this.removed > EventLoop.MAX_BATCH_SIZE;
	}

	boolean isEmpty() {
		return this.events.isEmpty();
	}

	int size() {
		return this.size.get();
	}

}
