package dev.viewstamped.internal.protocol.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.checkpoint.Checkpoints;
import dev.viewstamped.internal.protocol.replica.checkpoint.FetchingMembers;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.Releases;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.core.ReplyRoutes;
import dev.viewstamped.internal.protocol.replica.core.Transitions;
import dev.viewstamped.internal.protocol.replica.normal.Backpressure;
import dev.viewstamped.internal.protocol.replica.normal.ClientRequests;
import dev.viewstamped.internal.protocol.replica.normal.CommandSequencer;
import dev.viewstamped.internal.protocol.replica.normal.NormalCase;
import dev.viewstamped.internal.protocol.replica.normal.WriteGate;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.replica.read.LeaseGrant;
import dev.viewstamped.internal.protocol.replica.read.ReadLease;
import dev.viewstamped.internal.protocol.replica.read.Reads;
import dev.viewstamped.internal.protocol.replica.transfer.StateTransfer;
import dev.viewstamped.internal.protocol.replica.transfer.TransferSources;
import dev.viewstamped.internal.protocol.replica.view.LeadershipTransfer;
import dev.viewstamped.internal.protocol.replica.view.ViewChange;
import dev.viewstamped.internal.protocol.state.CallClassifier;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateMachine;

/**
 * The components that a replica needs to accept requests and apply its log, in normal
 * status in view 0, where member 0 is the primary. The test plays the rest of the group.
 */
public final class LoneReplica implements Network, Time, StateMachine {

	public static final UUID GROUP = new UUID(7, 7);

	public static final long ORIGIN = 5;

	public final List<ClientMessage> replies = new ArrayList<>();

	public final List<PeerMessage> sent = new ArrayList<>();

	/** The recipient of the last message. */
	public int lastReceiver = -1;

	/** The number of commands that had been applied at each network flush. */
	public final List<Integer> appliedAtFlush = new ArrayList<>();

	public final List<String> applied = new ArrayList<>();

	final List<Entry> appliedEntries = new ArrayList<>();

	public final ReplicaState state;

	public final Transitions transitions;

	public final ReplyRoutes routes;

	public final LogApplier applier;

	final Checkpoints checkpoints;

	public final StateTransfer stateTransfer;

	public final NormalCase normalCase;

	public final ClientRequests requests;

	public long wallClockNanos;

	/** The simulated duration of each command. */
	public long nanosPerCommand;

	private long monotonicNanos;

	public LoneReplica(int memberId) {
		this(Entries.options(memberId));
	}

	public LoneReplica(ReplicaOptions options) {
		this.state = new ReplicaState(options, this, this, new Random(1), Storage.NONE);
		this.transitions = new Transitions(this.state, new NormalListener(this::becameNormal));
		this.routes = new ReplyRoutes(this.state);
		this.applier = new LogApplier(this.state, this, this.routes, this.appliedEntries::add);
		BackgroundExecutor background = Checkpointing.directExecutor();
		this.checkpoints = new Checkpoints(this.state, this, background, this.applier, new FetchingMembers(this.state));
		FailureDetector failureDetector = new FailureDetector(this.state);
		this.stateTransfer = new StateTransfer(this.state, this.checkpoints,
				new TransferSources(this.state, failureDetector), background, this.transitions);
		this.normalCase = new NormalCase(this.state, this.stateTransfer, this.applier, this.checkpoints);
		LeaseGrant grant = new LeaseGrant(this.state);
		Reads reads = new Reads(this.state, this.applier, this.normalCase, new ReadLease(this.state), grant);
		ViewChange viewChange = new ViewChange(this.state, this.transitions, failureDetector, this.normalCase,
				this.stateTransfer, reads, grant);
		Releases releases = new Releases(this.state, failureDetector);
		Backpressure backpressure = new Backpressure(this.state, this.applier,
				new WriteGate(this.state, this.applier, this.normalCase, this.checkpoints, failureDetector),
				() -> false);
		CommandSequencer sequencer = new CommandSequencer(this.state, this, this.applier, this.normalCase, releases,
				failureDetector, backpressure, background);
		this.requests = new ClientRequests(
				this.state, this.routes, this.applier, this.normalCase, sequencer, new LeadershipTransfer(this.state,
						failureDetector, releases, this.normalCase, sequencer, viewChange)::isInProgress,
				backpressure, releases);
		this.transitions.join(GROUP, 0, this.state.crashVector());
		this.transitions.becomeNormal(0, this.state.durability()::persist);
	}

	public void becameNormal() {
		this.applier.becameNormal();
		this.normalCase.enteredView();
	}

	/**
	 * Append entries to the log and register reply routes for their clients.
	 */
	public void append(Entry... entries) {
		for (Entry entry : entries) {
			this.routes.learn(entry.client(), ORIGIN);
			this.state.log().append(entry);
		}
	}

	/**
	 * Commit and apply all entries in the log.
	 */
	public void applyAll() {
		this.state.commit(this.state.log().opNumber());
		this.applier.applyCommitted(Integer.MAX_VALUE);
	}

	public void applyAll(Entry... entries) {
		append(entries);
		applyAll();
	}

	public void request(UUID client, long session, long requestNumber, long acknowledged, String payload) {
		request(new Request(GROUP, client, session, requestNumber, acknowledged, 3, Operation.COMMAND,
				Entries.bytes(payload)));
	}

	public void request(Request request) {
		this.requests.on(ORIGIN, request);
	}

	public <T extends ClientMessage> T onlyReply(Class<T> type) {
		if (this.replies.size() != 1) {
			throw new AssertionError("Expected exactly one reply: " + this.replies);
		}
		return type.cast(this.replies.get(0));
	}

	@Override
	public Snapshot snapshot() {
		throw new UnsupportedOperationException();
	}

	@Override
	public void restore(long opNumber, Snapshot snapshot) {
		throw new UnsupportedOperationException();
	}

	@Override
	public void send(int memberId, PeerMessage message) {
		this.sent.add(message);
		this.lastReceiver = memberId;
	}

	@Override
	public void flush() {
		this.appliedAtFlush.add(this.applied.size());
	}

	@Override
	public void reply(long origin, ClientMessage message) {
		this.replies.add(message);
	}

	@Override
	public long monotonicNanos() {
		return this.monotonicNanos;
	}

	@Override
	public long wallClockNanos() {
		return this.wallClockNanos;
	}

	@Override
	public CallClassifier calls() {
		return (command) -> !Entries.text(command).equals("nonsense");
	}

	@Override
	public byte[] apply(Viewstamp viewstamp, long timestampNanos, byte[] command) {
		this.applied.add(Entries.text(command));
		this.monotonicNanos += this.nanosPerCommand;
		return Entries.bytes(this.applied.size() + Entries.text(command));
	}

	@Override
	public HandlerResult answer(byte[] query, long sinceOpNumber) {
		return HandlerResult.of(query);
	}

}
