package dev.viewstamped.internal.transport;

import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

import dev.viewstamped.internal.protocol.handshake.ConnectionRole;
import dev.viewstamped.internal.protocol.handshake.Identity;
import dev.viewstamped.internal.protocol.handshake.Refusal;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.thread.GroupThreads;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;
import org.springframework.web.socket.CloseStatus;

/**
 * Maintains an outbound connection to one replica on its own thread, reconnecting with
 * exponential backoff. The thread sleeps while the event loop uses the connection.
 */
final class Connector {

	private static final Log logger = NonBlockingLog.of(Connector.class);

	private static final long INITIAL_BACKOFF_NANOS = Duration.ofMillis(100).toNanos();

	private static final long MAX_BACKOFF_NANOS = Duration.ofSeconds(2).toNanos();

	/**
	 * The maximum reconnect delay for a peer. It is short, because a peer that restarts
	 * without state may form a new group unless the existing one connects to it soon.
	 */
	private static final long MAX_PEER_BACKOFF_NANOS = Duration.ofMillis(500).toNanos();

	private static final long MAX_FORMER_BACKOFF_NANOS = Duration.ofSeconds(30).toNanos();

	private final TransportContext context;

	private final ConnectionRole role;

	private final int memberId;

	private final Supplier<@Nullable URI> base;

	private final BiConsumer<OutboundConnection, Identity> onOpen;

	private final Listener listener;

	private final ConnectionProblem problem;

	private final ConnectAttempts attempts;

	private volatile String address;

	private @Nullable OutboundConnection current;

	private @Nullable UUID processId;

	/**
	 * Whether an established connection was lost and the member has not been reported as
	 * gone yet.
	 */
	private boolean lost;

	/** Description of the remote end of the most recently established connection. */
	private String other = "";

	private long upSince;

	private boolean expedite;

	private boolean closed;

	Connector(TransportContext context, ConnectionRole role, int memberId, Supplier<@Nullable URI> base,
			BiConsumer<OutboundConnection, Identity> onOpen, Listener listener) {
		this.context = context;
		this.role = role;
		this.memberId = memberId;
		this.base = base;
		this.onOpen = onOpen;
		this.listener = listener;
		this.problem = new ConnectionProblem(context);
		this.attempts = new ConnectAttempts(context, role);
		this.address = context.addressBook().describeAddress(memberId);
	}

	void start() {
		this.context.thread("connector-" + this.memberId, () -> GroupThreads.runUntilDone(this::run)).start();
	}

	int memberId() {
		return this.memberId;
	}

	String address() {
		return this.address;
	}

	ConnectionReport report(int memberId, boolean connected) {
		OutboundConnection connection;
		synchronized (this) {
			connection = (this.processId != null) ? this.current : null;
		}
		return this.problem.report(memberId, address(), connected, connection, this.attempts.areUnanswered());
	}

	/**
	 * Close the current connection and reconnect immediately. Does not block.
	 */
	void reconnect(String reason) {
		this.attempts.startOver();
		OutboundConnection connection;
		synchronized (this) {
			this.expedite = true;
			connection = this.current;
			notifyAll();
		}
		if (connection != null) {
			connection.cut(CloseStatus.GOING_AWAY, reason);
		}
	}

	/**
	 * Connect immediately unless already connected. An unanswered connect attempt is no
	 * longer waited for, since it may target the member's previous address. Does not
	 * block.
	 */
	void expedite() {
		OutboundConnection connect;
		synchronized (this) {
			if (this.processId != null) {
				return;
			}
			this.expedite = true;
			connect = this.current;
			notifyAll();
		}
		if (connect != null && !connect.isOpen()) {
			connect.fail(ConnectFailedException.timedOut());
		}
	}

	/**
	 * Ensure a connection to the given process: close a connection to any other process,
	 * and connect immediately if there is no connection.
	 */
	void ensureConnectedTo(UUID process) {
		boolean other;
		synchronized (this) {
			other = this.processId != null && !process.equals(this.processId);
		}
		if (other) {
			reconnect("a different process now responds at that address");
		}
		else {
			expedite();
		}
	}

	void close() {
		synchronized (this) {
			this.closed = true;
		}
		reconnect("closed");
		this.context.refusals().outbound(this.memberId, null);
	}

	private void run() {
		long backoff = INITIAL_BACKOFF_NANOS;
		try {
			while (!isClosed()) {
				boolean lasted = connectSafely();
				backoff = lasted ? INITIAL_BACKOFF_NANOS : Math.min(backoff, maxBackoff());
				boolean expedited = pause(backoff / 2 + this.context.random().nextLong(backoff / 2));
				backoff = expedited ? INITIAL_BACKOFF_NANOS : 2 * backoff;
			}
		}
		catch (InterruptedException _) {
			logger.debug("Stopped connecting to member " + this.memberId);
		}
		finally {
			this.attempts.close();
		}
	}

	/**
	 * Return the maximum reconnect delay. It is long for a member that has left the
	 * group, since that process is expected to stop. If it keeps running unaware of its
	 * removal, it connects to this replica on its own.
	 */
	private long maxBackoff() {
		if (this.role != ConnectionRole.PEER) {
			return MAX_BACKOFF_NANOS;
		}
		return this.context.addressBook().isFormer(this.memberId) ? MAX_FORMER_BACKOFF_NANOS : MAX_PEER_BACKOFF_NANOS;
	}

	/**
	 * Connect, catching anything that the user's address source throws.
	 */
	private boolean connectSafely() {
		try {
			return connect();
		}
		catch (RuntimeException | Error ex) {
			if (this.problem.set(ConnectFailedException.of("cannot connect: " + ex.getMessage()))) {
				logger.warn("Cannot connect to " + describeOther(expected()), ex);
			}
			return false;
		}
	}

	/**
	 * Make one connect attempt and block until the connection closes.
	 * @return whether the connection stayed up for longer than the maximum backoff
	 */
	private boolean connect() {
		URI base = this.base.get();
		if (base == null) {
			this.problem.set("address not known yet");
			return true;
		}
		this.address = MemberAddresses.hostAndPort(base);
		OutboundConnection connection = new OutboundConnection(this.context, this.role, this.memberId, this.address,
				this::open);
		setCurrent(connection);
		if (isClosed()) {
			return false;
		}
		this.problem.onConnecting();
		try {
			connection.connect(base, this.context.settings().connectTimeout(), this.attempts);
			connection.outcome().join();
			if (!isClosed()) {
				logger.info("Connection to " + this.other + " is down: " + connection.closeReason());
			}
			this.problem.set(connection.closeReason());
			this.lost = true;
			if (connection.wasClosedRemotely()) {
				this.listener.onClosed(this.memberId);
			}
			return this.context.nanoTime() - this.upSince > MAX_BACKOFF_NANOS;
		}
		catch (CompletionException ex) {
			failed((ConnectFailedException) Objects.requireNonNull(ex.getCause()));
			return false;
		}
		finally {
			connection.cut(CloseStatus.GOING_AWAY, "closed");
			setCurrent(null);
		}
	}

	private void open(OutboundConnection connection, Identity other) {
		this.onOpen.accept(connection, other);
		this.upSince = this.context.nanoTime();
		synchronized (this) {
			this.processId = other.processId();
		}
		this.problem.clear();
		this.context.refusals().outbound(this.memberId, null);
		this.other = describeOther(other.memberId());
		logger.info("Connection to " + this.other + " is up");
		this.listener.onConnected(this.memberId, other.processId());
	}

	private void failed(ConnectFailedException failure) {
		Refusal refusal = failure.refusal();
		// Any process may take over the address of a member that has left
		if (this.problem.set(failure) && failure.kind() == ConnectFailedException.Kind.MISCONFIGURED
				&& !this.context.addressBook().isFormer(this.memberId)) {
			logger.warn(StringUtils.capitalize(describeOther(expected())) + ": " + failure.getMessage());
		}
		this.context.refusals().outbound(this.memberId, refusal);
		this.listener.onFailure(this.memberId, refusal);
		if (this.lost && failure.kind() == ConnectFailedException.Kind.CONNECTION_REFUSED) {
			this.lost = false;
			this.listener.onGone(this.memberId);
		}
	}

	private int expected() {
		return this.role.isMember() ? this.memberId : TransportSettings.NO_MEMBER;
	}

	private String describeOther(int otherId) {
		return (otherId != TransportSettings.NO_MEMBER) ? "member " + otherId + " at " + this.address
				: "the process at " + this.address;
	}

	private synchronized void setCurrent(@Nullable OutboundConnection connection) {
		this.current = connection;
		this.processId = null;
		if (connection != null) {
			this.expedite = false;
		}
	}

	private synchronized boolean pause(long nanos) throws InterruptedException {
		long deadline = this.context.nanoTime() + nanos;
		long remainingNanos = nanos;
		while (!this.expedite && !this.closed && remainingNanos > 0) {
			wait(1 + remainingNanos / 1_000_000);
			remainingNanos = deadline - this.context.nanoTime();
		}
		return this.expedite;
	}

	private synchronized boolean isClosed() {
		return this.closed;
	}

	/**
	 * Callback for the outcome of connect attempts.
	 */
	interface Listener {

		Listener NONE = new Listener() {
		};

		default void onConnected(int memberId, UUID processId) {
		}

		/**
		 * Called when a connect attempt fails.
		 * @param refusal the reason why one end refused the other, or {@code null} if
		 * neither did
		 */
		default void onFailure(int memberId, @Nullable Refusal refusal) {
		}

		/**
		 * Called when a connection was lost and no process listens at the member's
		 * address any more.
		 */
		default void onGone(int memberId) {
		}

		/**
		 * Called when the remote end has closed or reset an established connection.
		 */
		default void onClosed(int memberId) {
		}

	}

}
