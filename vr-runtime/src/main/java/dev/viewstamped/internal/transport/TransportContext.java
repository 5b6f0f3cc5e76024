package dev.viewstamped.internal.transport;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

import dev.viewstamped.internal.protocol.handshake.ConnectionRole;
import dev.viewstamped.internal.thread.GroupThreads;

import org.springframework.web.socket.CloseStatus;

/**
 * Resources shared by all connections of a transport (settings, secrets, timer and
 * counters), and the registry through which they are flushed, timed out and closed.
 */
final class TransportContext {

	/**
	 * The limit on all open sockets. It exceeds the sum of the separate limits for peers,
	 * clients and unauthenticated connections.
	 */
	private static final int MAX_CONNECTIONS = 640;

	private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

	private final TransportSettings settings;

	private final ProtocolRange protocols;

	private final AddressBook addressBook;

	private final RandomGenerator random;

	private final LongSupplier nanoTime;

	private final SocketSelector selector;

	private final TransportMeter meter = new TransportMeter();

	private final Refusals refusals = new Refusals(this);

	/** The connections whose sockets are still open. */
	private final Set<Connection> connections = ConcurrentHashMap.newKeySet();

	/** The senders with messages to flush at the end of the event loop's batch. */
	private final List<ConnectionSender<?>> unflushed = new ArrayList<>();

	private final Semaphore frameBudget;

	private final GroupThreads threads;

	private final ThreadPoolExecutor writers;

	private final List<Future<?>> periodicTasks = new CopyOnWriteArrayList<>();

	/** The protocol version that the group has agreed on. */
	private volatile int groupProtocol;

	private volatile boolean closed;

	TransportContext(TransportSettings settings, MemberAddresses addresses, RandomGenerator random,
			LongSupplier nanoTime, SocketSelector selector, GroupThreads threads) {
		this(settings, ProtocolRange.SUPPORTED, addresses, random, nanoTime, selector, threads);
	}

	TransportContext(TransportSettings settings, ProtocolRange protocols, MemberAddresses addresses,
			RandomGenerator random, LongSupplier nanoTime, SocketSelector selector, GroupThreads threads) {
		this.settings = settings;
		this.protocols = protocols;
		this.addressBook = new AddressBook(settings, addresses);
		this.random = random;
		this.nanoTime = nanoTime;
		this.selector = selector;
		this.frameBudget = new Semaphore(settings.maxUnfinishedBytes());
		this.threads = threads;
		this.writers = threads.cachedPool("writer");
		this.writers.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
		every(Collections.min(List.of(settings.ioTimeout().dividedBy(2), OutboundConnection.KEEP_ALIVE_INTERVAL)),
				() -> this.connections.forEach(Connection::closeIfStuck));
	}

	TransportSettings settings() {
		return this.settings;
	}

	/**
	 * Return the protocol versions allowed for connections of the given role. Clients are
	 * not bound by the version that the group has agreed on.
	 */
	ProtocolRange protocols(ConnectionRole role) {
		return (role == ConnectionRole.CLIENT) ? this.protocols : this.protocols.from(this.groupProtocol);
	}

	/**
	 * Require members to use at least the given protocol version, and close connections
	 * that use an older one.
	 */
	void requireProtocol(int protocol) {
		this.groupProtocol = protocol;
		this.connections.forEach(Connection::cutIfOutdated);
	}

	SharedSecret secret(ConnectionRole role) {
		return (role == ConnectionRole.CLIENT) ? this.settings.clientSecret() : this.settings.secret();
	}

	TransportMeter meter() {
		return this.meter;
	}

	Refusals refusals() {
		return this.refusals;
	}

	Semaphore frameBudget() {
		return this.frameBudget;
	}

	AddressBook addressBook() {
		return this.addressBook;
	}

	RandomGenerator random() {
		return this.random;
	}

	long nanoTime() {
		return this.nanoTime.getAsLong();
	}

	SocketSelector selector() {
		return this.selector;
	}

	/**
	 * Return the executor for blocking sends through the web server's WebSocket API.
	 */
	Executor writers() {
		return this.writers;
	}

	byte[] nonce() {
		byte[] nonce = new byte[HandshakeFrames.NONCE_BYTES];
		this.random.nextBytes(nonce);
		return nonce;
	}

	void after(Duration delay, Runnable task) {
		this.threads.scheduler().schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
	}

	/**
	 * Repeat a short task until the transport is closed.
	 * @param period the time from the end of one run to the start of the next
	 */
	void every(Duration period, Runnable task) {
		Future<?> periodicTask = this.threads.repeat(period, task);
		this.periodicTasks.add(periodicTask);
		if (this.closed) {
			periodicTask.cancel(false);
		}
	}

	/**
	 * Create a thread that may block on a connection.
	 */
	Thread thread(String name, Runnable task) {
		return this.threads.newThread(name, task);
	}

	void add(Connection connection) {
		this.connections.add(connection);
		if (this.closed) {
			connection.cut(CloseStatus.GOING_AWAY, "closed");
		}
	}

	void remove(Connection connection) {
		this.connections.remove(connection);
	}

	void flushLater(ConnectionSender<?> sender) {
		this.unflushed.add(sender);
	}

	void flush() {
		this.unflushed.forEach(ConnectionSender::flush);
		this.unflushed.clear();
	}

	boolean isFull() {
		return this.connections.size() >= MAX_CONNECTIONS;
	}

	void disconnectAll(String reason) {
		this.connections.forEach((connection) -> connection.cut(CloseStatus.GOING_AWAY, reason));
	}

	boolean isClosed() {
		return this.closed;
	}

	/**
	 * Close all connections, and abort those that are still open after a timeout.
	 */
	void close() {
		this.closed = true;
		this.periodicTasks.forEach((task) -> task.cancel(false));
		disconnectAll("closed");
		try {
			// Use the system clock, because the injected clock may be paused
			long deadlineNanos = System.nanoTime() + Connection.CLOSE_TIMEOUT.toNanos();
			while (!this.connections.isEmpty() && System.nanoTime() - deadlineNanos < 0) {
				this.selector.pause(POLL_INTERVAL);
			}
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
		}
		finally {
			this.connections.forEach((connection) -> connection.abandon("closed"));
			this.writers.shutdown();
		}
	}

}
