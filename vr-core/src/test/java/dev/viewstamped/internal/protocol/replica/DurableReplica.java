package dev.viewstamped.internal.protocol.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.message.Pong;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.message.StartViewChange;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.options.CheckpointOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaLimits;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaTiming;
import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.session.SessionLimits;

/**
 * A replica backed by a {@link ScriptedStorage}. The test plays the rest of the group.
 */
public final class DurableReplica implements Network, Time, EchoService {

	public static final UUID GROUP = new UUID(7, 7);

	public static final long TIMEOUT_NANOS = 1000;

	private static final long ORIGIN = 5;

	/** The sent messages that the test has not consumed yet, excluding pings. */
	public final List<PeerMessage> sent = new ArrayList<>();

	public final List<ClientMessage> replies = new ArrayList<>();

	public final ScriptedStorage storage;

	public final Replica replica;

	private final int size;

	private long nowNanos = 1;

	public DurableReplica(int memberId, int size, ScriptedStorage storage) {
		this(memberId, size, storage, 0);
	}

	public DurableReplica(int memberId, int size, ScriptedStorage storage, long bootstrapDelayNanos) {
		this(withDelay(options(memberId, size, Checkpointing.never()), bootstrapDelayNanos), storage);
	}

	private DurableReplica(ReplicaOptions options, ScriptedStorage storage) {
		this.size = options.start().configuration().size();
		this.storage = storage;
		this.replica = new Replica(options, this, this, new Random(1), this, Checkpointing.directExecutor(), storage);
		this.replica.start();
	}

	private static ReplicaOptions withDelay(ReplicaOptions options, long delayNanos) {
		return options.withStart(options.start().withBootstrapDelay(delayNanos));
	}

	private static ReplicaOptions options(int memberId, int size, CheckpointOptions checkpoints) {
		return new ReplicaOptions(memberId, new UUID(0, 1), configuration(size), true,
				new ReplicaTiming(TIMEOUT_NANOS / 10, TIMEOUT_NANOS, false),
				new ReplicaLimits(100, 100, 1 << 16, 10, 10, 1 << 16, 0, 1 << 16, 2_000_000_000), checkpoints);
	}

	/**
	 * Restart the last of three members as a witness that keeps only the log.
	 */
	public static DurableReplica restartedWitness(long maxLogBytes) {
		CheckpointOptions checkpoints = new CheckpointOptions(1000, maxLogBytes, 0, 0, 0, maxLogBytes, 1 << 16,
				Long.MAX_VALUE, Long.MAX_VALUE);
		return new DurableReplica(options(2, 3, checkpoints).withKind(MemberKind.LOG_WITNESS),
				new ScriptedStorage(new StoredState(persistentState(3, 0, 0, 0), null, List.of())));
	}

	/**
	 * Create a member that restarted with the given disk contents.
	 */
	public static DurableReplica restarted(int memberId, int size, long view, long lastNormalView, long commitNumber,
			Entry... entries) {
		return new DurableReplica(memberId, size, new ScriptedStorage(
				new StoredState(persistentState(size, view, lastNormalView, commitNumber), null, List.of(entries))));
	}

	public static PersistentState persistentState(int size, long view, long lastNormalView, long commitNumber) {
		return new PersistentState(GROUP, configuration(size), view, lastNormalView, 0, CrashVector.of(new long[size]),
				commitNumber, Versions.OLDEST_PROTOCOL);
	}

	public static Configuration configuration(int size) {
		List<Member> members = new ArrayList<>();
		for (int id = 0; id < size; id++) {
			members.add(new Member(id, "member" + id));
		}
		return new Configuration(0, members);
	}

	public static Header header(long view, int from) {
		return new Header(GROUP, 0, view, from, 0);
	}

	public static Entry entry(long view, long opNumber) {
		return new Entry(0, view, opNumber, opNumber, Operation.REGISTER, new UUID(1, opNumber), 0, 0, 0,
				new SessionLimits(100, 1 << 20, 1 << 20, 0).encode());
	}

	/**
	 * Simulate a crash and return the member's next process, started from the state on
	 * disk.
	 */
	public DurableReplica crash() {
		return new DurableReplica(this.replica.report().memberId(), this.size, this.storage.crash());
	}

	/** Deliver a message and finish the event loop iteration. */
	public void receive(PeerMessage message) {
		this.replica.onMessage(message);
		this.replica.flush();
	}

	public void pong(long view, int from) {
		receive(new Pong(header(view, from), monotonicNanos(), wallClockNanos(), monotonicNanos(), 0));
	}

	public void prepare(long view, Viewstamp parent, Entry... entries) {
		int primary = configuration(this.size).primary(view);
		long viewStart = (parent.view() < view) ? parent.opNumber() : 0;
		receive(new Prepare(header(view, primary), viewStart, false, CrashVector.of(), parent, parent.opNumber(),
				List.of(entries)));
	}

	public void prepareOk(long view, int from, long opNumber) {
		receive(new PrepareOk(header(view, from), opNumber));
	}

	public void startViewChange(long view, int from) {
		receive(new StartViewChange(header(view, from), true));
	}

	public void doViewChange(long view, int from, long lastNormalView, History history) {
		receive(new DoViewChange(header(view, from), CrashVector.of(new long[this.size]), lastNormalView, history, 0));
	}

	public void register(UUID client) {
		registerWithoutFlush(client);
		this.replica.flush();
	}

	/** Submit a registration without finishing the event loop iteration. */
	public void registerWithoutFlush(UUID client) {
		this.replica.onClientMessage(ORIGIN, new Request(GROUP, client, 0, 0, 0, 1, Operation.REGISTER, new byte[0]));
	}

	/** Advance the clock without running the event loop. */
	public void sleep(long durationNanos) {
		this.nowNanos += durationNanos;
	}

	public void advance(long durationNanos) {
		this.nowNanos += durationNanos;
		this.replica.tick();
		this.replica.flush();
	}

	/** Complete the oldest pending flush. */
	public void stored() {
		stored(this.storage.complete());
	}

	void stored(long sequence) {
		this.replica.onStored(sequence);
		this.replica.flush();
	}

	/** Complete all submitted writes, including those that no flush covers yet. */
	public void storedAhead() {
		stored(this.storage.completeAhead());
	}

	public void storedAll() {
		while (!this.storage.isComplete()) {
			stored();
		}
	}

	/** Remove and return the sent messages of the given type. */
	public <T extends PeerMessage> List<T> sent(Class<T> type) {
		List<T> found = this.sent.stream().filter(type::isInstance).map(type::cast).toList();
		this.sent.removeIf(type::isInstance);
		return found;
	}

	public ReplicaReport report() {
		return this.replica.report();
	}

	@Override
	public void send(int memberId, PeerMessage message) {
		if (!(message instanceof Ping)) {
			this.sent.add(message);
		}
	}

	@Override
	public void reply(long origin, ClientMessage message) {
		this.replies.add(message);
	}

	@Override
	public long monotonicNanos() {
		return this.nowNanos;
	}

	@Override
	public long wallClockNanos() {
		return this.nowNanos;
	}

}
