package dev.viewstamped.internal.handler.execution;

import java.lang.ScopedValue.CallableOp;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.viewstamped.ReadToken;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.map.CurrentHandler;
import dev.viewstamped.internal.map.StateView;
import dev.viewstamped.internal.protocol.message.QueryReply;
import org.jspecify.annotations.Nullable;

/**
 * Hands snapshots of the applied state from the event loop to other threads of the same
 * process. A thread asks for a snapshot with an ordinary query, so the protocol decides
 * when the state is fresh enough. Answering that query captures the state. A replica to
 * which the query was forwarded answers it as an unknown query.
 * <p>
 * The latest snapshot stays available until the next entry is applied. No snapshot is
 * taken unless a thread asks for one, because the state is copy-on-write, so a snapshot
 * makes later writes more expensive.
 */
public final class LocalSnapshots {

	/** The name of the query that asks for a snapshot. */
	public static final String QUERY = "vr.snapshot";

	private static final byte[] HEADER = PayloadMapper.header(QUERY);

	private final Supplier<StateView> applied;

	private final CurrentHandler handlers;

	/**
	 * The pending snapshot requests, keyed by the identity of the query's byte array. A
	 * query from another process is a different array, and so is never found here.
	 */
	@SuppressWarnings("ArrayAsKeyOfSetOrMap")
	private final Map<byte[], Request> requests = new ConcurrentHashMap<>();

	/** The applied state, or {@code null} if nobody has asked for it since it changed. */
	private volatile @Nullable Captured latest;

	LocalSnapshots(Supplier<StateView> applied, CurrentHandler handlers) {
		this.applied = applied;
		this.handlers = handlers;
	}

	public @Nullable LocalSnapshot latest() {
		Captured captured = this.latest;
		return (captured != null) ? captured.snapshot : null;
	}

	/**
	 * Request a snapshot.
	 * @param send sends the given query, without copying it, and waits for the reply
	 * @return the reply, with the snapshot if the local replica served the query
	 */
	public Answer request(Function<byte[], QueryReply> send) {
		byte[] query = HEADER.clone();
		Request request = new Request();
		this.requests.put(query, request);
		try {
			QueryReply reply = send.apply(query);
			ReadToken token = new ReadToken(reply.groupId(), reply.epoch(), reply.opNumber());
			Captured captured = (reply.result() == request.result) ? request.captured : null;
			return new Answer(token, (captured != null) ? captured.at(token) : null);
		}
		finally {
			this.requests.remove(query);
		}
	}

	/**
	 * Let the calling thread read a snapshot through the replicated maps.
	 */
	public <T extends @Nullable Object, E extends Throwable> T read(LocalSnapshot snapshot, CallableOp<T, E> read)
			throws E {
		Runnable close = snapshot.view().open();
		try {
			return this.handlers.read(snapshot.view().forAnotherRead(), read);
		}
		finally {
			close.run();
		}
	}

	/**
	 * Capture the applied state for a snapshot query of this process. Called on the loop.
	 * A retransmitted query captures nothing, because its reply may report a later log
	 * position than that of the snapshot.
	 * @return the result, or {@code null} if the query is not a pending snapshot request
	 */
	byte @Nullable [] answer(byte[] query) {
		Request request = this.requests.remove(query);
		if (request == null) {
			return null;
		}
		Captured captured = this.latest;
		if (captured == null) {
			captured = new Captured(this.applied.get());
			this.latest = captured;
		}
		request.captured = captured;
		return request.result;
	}

	/**
	 * Drop the cached snapshot. Must be called on the loop, before a change to the state
	 * becomes visible to any other thread.
	 */
	void invalidate() {
		if (this.latest != null) {
			this.latest = null;
		}
	}

	/**
	 * The answer to a request for a snapshot.
	 *
	 * @param token the position of the state at the replica that answered
	 * @param snapshot that state, or {@code null} if the reply did not capture it
	 */
	public record Answer(ReadToken token, @Nullable LocalSnapshot snapshot) {

	}

	private static final class Request {

		/**
		 * The result that the local replica returns for this request. If the reply holds
		 * this very array, it belongs to the execution that captured the snapshot.
		 */
		private final byte[] result = new byte[0];

		private volatile @Nullable Captured captured;

	}

	/**
	 * A captured view of the state. Its log position is set when the query reply arrives.
	 */
	private static final class Captured {

		private final StateView view;

		private volatile @Nullable LocalSnapshot snapshot;

		Captured(StateView view) {
			this.view = view;
		}

		LocalSnapshot at(ReadToken token) {
			LocalSnapshot located = new LocalSnapshot(this.view, token);
			this.snapshot = located;
			return located;
		}

	}

}
