package dev.viewstamped.internal.protocol.client;

import java.util.List;
import java.util.UUID;
import java.util.random.RandomGenerator;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Evicted;
import dev.viewstamped.internal.protocol.message.GroupFound;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.Join;
import dev.viewstamped.internal.protocol.message.LocateGroup;
import dev.viewstamped.internal.protocol.message.LocatePrimary;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorReply;
import dev.viewstamped.internal.protocol.message.OperatorRequest;
import dev.viewstamped.internal.protocol.message.PrimaryLocation;
import dev.viewstamped.internal.protocol.message.QueryInProgress;
import dev.viewstamped.internal.protocol.message.QueryRefused;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.QueryRequest;
import dev.viewstamped.internal.protocol.message.Refused;
import dev.viewstamped.internal.protocol.message.Refused.Reason;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.replica.port.Time;
import org.jspecify.annotations.Nullable;

/**
 * The client of a replica group (VR Revisited §4.1 and §4.5). It executes each command at
 * most once, reports whether a failed command may have been executed, and locates the
 * primary. Like the replica, it is a deterministic state machine that consumes messages
 * and ticks and produces messages and completions. It is not thread-safe, but may be
 * called reentrantly from {@link ClientNetwork#send} and from a completion.
 * <p>
 * The first command opens the session. If every transmission of a command is refused as
 * busy, the command is rejected after the third refusal instead of waiting for its
 * deadline, so that an overloaded group applies backpressure quickly. Once any
 * transmission has had neither a reply nor a refusal, refusals of other transmissions no
 * longer fail the command.
 */
public final class ClientSession {

	private static final int MAX_OPERATIONS = 64;

	private final ClientOptions options;

	private final Time time;

	private final Backoff backoff;

	private final Routing routing;

	private final Registration registration;

	private final CommandWindow commands;

	private final QueryTable queries;

	private final PendingTable<PendingOperatorRequest> operations;

	/**
	 * The client ID for operator requests. It outlives client sessions, so that no
	 * response is lost when a session ends.
	 */
	private final UUID operatorClientId;

	private boolean closed;

	/**
	 * Create a client that is not registered with the group yet.
	 * @param network the network for outgoing messages
	 * @param random the source of client IDs, which must be unique across processes
	 * @param jitter the source of jitter for retry delays, used for every command
	 */
	public ClientSession(ClientOptions options, ClientNetwork network, Time time, RandomGenerator random,
			RandomGenerator jitter) {
		this.options = options;
		this.time = time;
		long now = time.monotonicNanos();
		this.backoff = new Backoff(options.retryNanos(), jitter);
		this.routing = new Routing(network, options.locateIntervalNanos(), now);
		this.registration = new Registration(this.routing, this.backoff, random, now);
		this.commands = new CommandWindow(options, this.routing, this.registration, this.backoff, now);
		this.queries = new QueryTable(options.maxQueued(), this.routing, this.backoff);
		this.operations = new PendingTable<>(MAX_OPERATIONS, this.routing, this.backoff);
		this.operatorClientId = new UUID(random.nextLong(), random.nextLong());
	}

	/**
	 * Submit a command. It is queued until a session is open and the window has a free
	 * slot.
	 * @param command the command, which must not be modified afterwards
	 * @param timeoutNanos how long to wait for the outcome
	 * @param completion receives the reply, whose outcome is {@code EXECUTED}, or the
	 * exception. May be called before this method returns
	 */
	public void submit(byte[] command, long timeoutNanos, Completion<Reply> completion) {
		if (this.closed) {
			completion.failed(new ReplicaUnavailableException(
					"The client is closed. The command was not sent and was not applied"));
			return;
		}
		if (command.length > this.options.maxCommandBytes()) {
			completion.failed(new CommandRejectedException(
					"The command has " + command.length + " bytes, which exceeds the limit of "
							+ this.options.maxCommandBytes() + ". It was not sent",
					CommandRejectedException.Reason.TOO_LARGE));
			return;
		}
		long now = this.time.inputNanos();
		this.commands.submit(new PendingRequest(this.registration, command, timeoutNanos, now, completion), now);
		register(now);
	}

	/**
	 * Submit a query.
	 * @param query the query, which must not be modified afterwards
	 * @param consistency the required consistency of the result
	 * @param afterOpNumber the op-number that the replica must have applied, or 0 for
	 * none
	 * @param timeoutNanos how long to wait for the result
	 * @param completion receives the reply or the exception. May be called before this
	 * method returns
	 */
	public void query(byte[] query, Consistency consistency, long afterOpNumber, long timeoutNanos,
			Completion<QueryReply> completion) {
		if (this.closed) {
			completion.failed(new ReplicaUnavailableException("The client is closed. The query was not sent"));
			return;
		}
		if (query.length > this.options.maxCommandBytes()) {
			completion.failed(
					new CommandRejectedException("The query has " + query.length + " bytes, which exceeds the limit of "
							+ this.options.maxCommandBytes(), CommandRejectedException.Reason.TOO_LARGE));
			return;
		}
		long now = this.time.inputNanos();
		this.queries.submit(
				new PendingQuery(this.registration, query, consistency, afterOpNumber, timeoutNanos, now, completion),
				now);
	}

	/**
	 * Send an operator request to the primary. A reconfiguration is retried until a
	 * primary responds, which is safe because the epoch fences it. A leadership transfer
	 * is retried only if it definitely did not happen.
	 * @param command the requested operation
	 * @param expectedEpoch the epoch that a reconfiguration ends; ignored by other
	 * commands
	 * @param members the addresses of the members of the new configuration; empty for
	 * other commands
	 * @param replicationQuorumMax see {@link OperatorRequest#replicationQuorumMax()}
	 * @param timeoutNanos how long to wait for the response
	 * @param completion receives the response, which is never {@code NO_PRIMARY}, or a
	 * {@link ReplicaUnavailableException}. May be called before this method returns
	 */
	public void operate(OperatorCommand command, long expectedEpoch, List<String> members, int replicationQuorumMax,
			long timeoutNanos, Completion<OperatorReply> completion) {
		if (this.closed) {
			completion.failed(new ReplicaUnavailableException("The client is closed. The request was not sent"));
			return;
		}
		long now = this.time.monotonicNanos();
		this.operations.submit(new PendingOperatorRequest(this.operatorClientId, command, expectedEpoch, members,
				replicationQuorumMax, timeoutNanos, now, completion), now);
	}

	/**
	 * Handle a message from a replica. A message addressed to an earlier ID of this
	 * client is dropped, unless it is a refusal.
	 * @param target the target that sent the message
	 */
	public void onMessage(int target, ClientMessage message) {
		if (this.closed) {
			return;
		}
		long now = this.time.inputNanos();
		if (message instanceof OperatorReply reply) {
			onOperatorReply(reply, now);
		}
		else if (message.client().equals(this.registration.client())) {
			onMessage(target, message, now);
		}
		else if (message instanceof Refused refused) {
			this.commands.onEarlierSessionRefused(refused, now);
			register(now);
		}
	}

	private void onMessage(int target, ClientMessage message, long now) {
		if (isNoPrimary(message)) {
			this.routing.onRefusal(target, now);
		}
		switch (message) {
			case Reply reply -> onReply(target, reply, now);
			case QueryReply reply -> onQueryReply(target, reply, now);
			case Refused refused -> onRefused(refused, now);
			case QueryRefused refused -> this.queries.onRefused(refused, now);
			case QueryInProgress inProgress -> this.queries.onInProgress(inProgress, now);
			case PrimaryLocation location -> onPrimaryLocation(target, location, now);
			case GroupFound found -> {
				if (this.routing.onGroup(found.location(), now)) {
					retransmit(now);
				}
			}
			case Evicted evicted -> {
				if (this.registration.isOpen() && evicted.session() == this.registration.session()) {
					this.commands.onEvicted(now);
					renewSession(now);
				}
			}
			case Request _, QueryRequest _, LocatePrimary _, LocateGroup _, Join _, OperatorRequest _,
					OperatorReply _ ->
				{
				}
		}
	}

	private static boolean isNoPrimary(ClientMessage message) {
		return (message instanceof Refused refused && refused.reason() == Reason.NO_PRIMARY)
				|| (message instanceof QueryRefused query && query.reason() == Reason.NO_PRIMARY);
	}

	/**
	 * Fail operations that are past their deadline and retransmit unanswered requests.
	 * Must be called every few milliseconds, unless {@link #idleNanos()} allows a pause.
	 */
	public void tick() {
		if (this.closed) {
			return;
		}
		long now = this.time.monotonicNanos();

		this.commands.tick(now);
		register(now);
		this.queries.tick(now);
		this.operations.tick(now);
		if (!this.closed) {
			this.routing.tick(this.registration.client(), now);
		}
	}

	/**
	 * Return for how long {@link #tick()} need not be called if there is no input. The
	 * caller must limit that time, because the session still asks for the primary now and
	 * then.
	 * @return the time, which is not positive if the session is not idle
	 */
	public long idleNanos() {
		long now = this.time.inputNanos();
		return Math.min(this.commands.nanosUntilDue(now),
				Math.min(this.queries.nanosUntilDue(now), this.operations.nanosUntilDue(now)));
	}

	/**
	 * Return the primary, as far as this client knows. It may be a member that none of
	 * the targets leads to. A client in a replica's own process does not look up the
	 * primary.
	 * @return the member ID of the primary, or -1 if it is unknown or has not been
	 * confirmed recently
	 */
	public int primary() {
		return this.routing.primary(this.time.monotonicNanos());
	}

	/**
	 * Return the ID of the group that this client uses.
	 * @return the group ID, or {@link Header#NO_GROUP} while it is unknown
	 */
	public UUID groupId() {
		return (this.registration.isOpen()) ? this.registration.groupId() : this.routing.groupId();
	}

	public int pending() {
		return this.commands.size() + this.queries.size() + this.operations.size();
	}

	boolean hasCommands() {
		return this.commands.size() > 0;
	}

	/**
	 * Return the slow command that blocks the window of in-flight commands, or
	 * {@code null} unless the window is filling up.
	 */
	byte @Nullable [] crowdingCommand() {
		return this.commands.crowding(this.time.inputNanos());
	}

	/**
	 * Fail all pending operations and reject new ones. A command that may have been
	 * executed fails with an unknown outcome.
	 */
	public void close() {
		if (this.closed) {
			return;
		}
		this.closed = true;
		long now = this.time.monotonicNanos();
		String reason = "This instance has stopped, or its replica is joining a group again";
		this.commands.failAll(reason, now);
		this.queries.failAll(reason, now);
		this.operations.failAll(reason, now);
	}

	private void register(long now) {
		if (this.commands.hasQueued() && !this.closed) {
			this.registration.register(now);
		}
	}

	private void onReply(int target, Reply reply, long now) {
		if (reply.groupId().equals(Header.NO_GROUP)) {
			return;
		}
		if (!this.registration.isOpen()) {
			if (reply.requestNumber() == 0) {
				onRegistered(target, reply, now);
			}
		}
		else if (reply.groupId().equals(this.registration.groupId())) {
			this.routing.onReply(target, reply.epoch(), reply.view(), now);
			this.commands.onReply(reply, now);
		}
		else if (reply.requestNumber() != 0) {
			// The reply is from another group, which has replaced this session's group. A
			// reply to REGISTER (request 0) is no proof of that, as it may be a late
			// duplicate
			moveTo(reply.groupId(), now);
		}
	}

	private void onRegistered(int target, Reply reply, long now) {
		this.routing.bind(reply.groupId());
		this.routing.onReply(target, reply.epoch(), reply.view(), now);
		if (this.registration.onReply(reply, now)) {
			this.commands.dispatch(now);
		}
		else {
			this.queries.forEach((query) -> query.resetTransmissions(now));
		}
	}

	private void onRefused(Refused refused, long now) {
		if (this.registration.isOpen()) {
			this.commands.onRefused(refused, now);
		}
		else if (refused.requestNumber() == 0) {
			this.registration.onRefused(refused, now);
		}
	}

	private void onQueryReply(int target, QueryReply reply, long now) {
		PendingQuery query = this.queries.get(reply.queryNumber());
		if (query == null || reply.groupId().equals(Header.NO_GROUP)) {
			return;
		}
		UUID groupId = groupId();
		if (groupId.equals(reply.groupId()) || groupId.equals(Header.NO_GROUP)) {
			if (query.isForPrimary()) {
				this.routing.bind(reply.groupId());
				this.routing.onReply(target, reply.epoch(), reply.view(), now);
			}
			this.queries.remove(query);
			query.completion().succeeded(reply);
		}
		else if (query.isForPrimary()) {
			moveTo(reply.groupId(), now);
		}
		else {
			// Another group has answered a query that any replica may serve. That may be
			// a leftover replica of an earlier group, so retry instead of switching
			// groups
			this.queries.scheduleRetry(query, Reason.NO_PRIMARY, now);
		}
	}

	private void onOperatorReply(OperatorReply reply, long now) {
		PendingOperatorRequest operation = this.operations.get(reply.number());
		if (operation == null || !reply.client().equals(this.operatorClientId)) {
			return;
		}
		if (reply.outcome() == OperatorReply.Outcome.NO_PRIMARY) {
			operation.refused(reply.message(), now + this.backoff.afterRefusal(0));
		}
		else {
			this.operations.remove(operation);
			operation.completion().succeeded(reply);
		}
	}

	private void onPrimaryLocation(int target, PrimaryLocation location, long now) {
		if (location.epoch() > 0 && this.routing.groupId().equals(Header.NO_GROUP)) {
			// Bind to the group even if the reply names no primary. If all configured
			// members have been replaced, they know no primary but can still report the
			// new members
			this.routing.bind(location.groupId());
		}
		if (location.groupId().equals(this.routing.groupId())) {
			this.routing.onEpoch(target, location.epoch(), now);
		}
		if (location.groupId().equals(Header.NO_GROUP) || location.primary() < 0) {
			return;
		}
		if (this.registration.isOpen() && !location.groupId().equals(this.registration.groupId())) {
			moveTo(location.groupId(), now);
		}
		this.routing.bind(location.groupId());
		this.routing.onEpoch(target, location.epoch(), now);
		if (this.routing.onLocation(target, location, now)) {
			retransmit(now);
		}
	}

	private void retransmit(long now) {
		this.registration.retransmit(now);
		this.commands.retransmit(now);
		this.queries.retransmit(now);
		this.operations.retransmit(now);
	}

	private void moveTo(UUID groupId, long now) {
		this.routing.bind(groupId);
		List<PendingRequest> unknown = this.commands.leaveSession(now);
		renewSession(now);
		for (PendingRequest request : unknown) {
			request.completion().failed(request.toException("The group was replaced by a new one", now));
		}
	}

	private void renewSession(long now) {
		this.registration.renew(now);
		this.queries.forEach((query) -> query.resetTransmissions(now));
		register(now);
	}

}
