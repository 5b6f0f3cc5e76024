package dev.viewstamped.internal.protocol.replica;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.checkpoint.Checkpoints;
import dev.viewstamped.internal.protocol.replica.checkpoint.FetchingMembers;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.core.ReplyRoutes;
import dev.viewstamped.internal.protocol.replica.core.Transitions;
import dev.viewstamped.internal.protocol.replica.options.CheckpointOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaLimits;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaTiming;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.OldPages;
import dev.viewstamped.internal.protocol.state.PageOverflow;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.internal.protocol.state.StateMachine;
import dev.viewstamped.internal.protocol.state.StateMap;
import dev.viewstamped.internal.protocol.state.StateMaps;

/**
 * The parts of a replica that apply the log and take checkpoints, set up as a backup in
 * view 0. The test runs the background work and plays the other members. Each command is
 * the key of a counter to increment.
 */
public final class CheckpointedReplica implements Network, Time, BackgroundExecutor, StateMachine {

	public static final UUID GROUP = new UUID(7, 7);

	public static final UUID CLIENT = new UUID(0, 1);

	public final List<PeerMessage> sent = new ArrayList<>();

	public final Queue<Runnable> work = new ArrayDeque<>();

	public final ReplicaState state;

	public final LogApplier applier;

	public final Checkpoints checkpoints;

	private final OldPages oldPages = new OldPages(new OldPages.Limits(0, 1, 0, 0), new FailingOverflow(),
			Runnable::run);

	private final StateMaps maps = new StateMaps(StateLayout.UNDIVIDED, this.oldPages);

	private final StateMap counters = this.maps.map("counters");

	public long nanos;

	public boolean broken;

	public boolean temporaryDiskFull;

	public CheckpointedReplica(int memberId, int members, CheckpointOptions checkpointOptions) {
		ReplicaOptions options = new ReplicaOptions(memberId, new UUID(0, memberId),
				new Configuration(0,
						IntStream.range(0, members).mapToObj((id) -> new Member(id, memberId + "sees" + id)).toList()),
				true, new ReplicaTiming(10, 100, false),
				new ReplicaLimits(100, 100, 1 << 16, 100, 10, 1 << 20, 10, 100, 2_000_000_000), checkpointOptions);
		this.state = new ReplicaState(options, this, this, new Random(1), Storage.NONE);
		Consumer<Entry> onApplied = this::applied;
		this.applier = new LogApplier(this.state, this, new ReplyRoutes(this.state), onApplied);
		this.checkpoints = new Checkpoints(this.state, this, this, this.applier, new FetchingMembers(this.state));
		Transitions transitions = new Transitions(this.state, new NormalListener(this.applier::becameNormal));
		transitions.join(GROUP, 0, this.state.crashVector());
		transitions.becomeNormal(0, this.state.durability()::persist);
	}

	/**
	 * Create options that control when a checkpoint is due and how much of the log is
	 * retained.
	 */
	public static CheckpointOptions options(int intervalOps, long intervalNanos, int retainedEntries) {
		return new CheckpointOptions(intervalOps, Long.MAX_VALUE, intervalNanos, retainedEntries, Long.MAX_VALUE,
				Long.MAX_VALUE, 1 << 16, Long.MAX_VALUE, Long.MAX_VALUE);
	}

	/**
	 * Return the entry at an op-number. The first entry registers the client session.
	 */
	static Entry entry(long view, long opNumber) {
		Entry entry = (opNumber == 1) ? Entries.register(1, CLIENT)
				: Entries.command(opNumber, CLIENT, 1, opNumber, opNumber - 2, "k" + opNumber % 7);
		return new Entry(0, view, opNumber, opNumber, entry.operation(), CLIENT, entry.session(), entry.requestNumber(),
				entry.acknowledged(), entry.payload());
	}

	/**
	 * Append entries in view 0 without committing them.
	 */
	public void appendTo(long opNumber) {
		appendTo(opNumber, 0);
	}

	public void appendTo(long opNumber, long view) {
		while (this.state.log().opNumber() < opNumber) {
			this.state.log().append(entry(view, this.state.log().opNumber() + 1));
		}
	}

	public void applyTo(long opNumber) {
		appendTo(opNumber);
		this.state.commit(opNumber);
		this.applier.applyCommitted(Integer.MAX_VALUE);
	}

	/**
	 * Apply entries one at a time and run the resulting background work immediately, at
	 * negligible simulated cost.
	 */
	public void runTo(long opNumber) {
		while (this.applier.appliedNumber() < opNumber) {
			this.nanos += 100;
			this.state.readClock();
			applyTo(this.applier.appliedNumber() + 1);
			work();
		}
	}

	/**
	 * Run the pending background work.
	 */
	public void work() {
		while (!this.work.isEmpty()) {
			this.work.remove().run();
		}
	}

	public Checkpoint latest() {
		return Objects.requireNonNull(this.checkpoints.find(Objects.requireNonNull(this.checkpoints.latestId())));
	}

	/**
	 * Return the value of a counter.
	 */
	public long counter(String key) {
		byte[] count = this.counters.entries().get(Entries.bytes(key));
		return (count != null) ? Long.parseLong(Entries.text(count)) : 0;
	}

	List<PeerMessage> takeSent() {
		List<PeerMessage> taken = List.copyOf(this.sent);
		this.sent.clear();
		return taken;
	}

	private void applied(Entry entry) {
		this.checkpoints.onApplied(entry);
	}

	@Override
	public <T> void run(Supplier<T> work, Consumer<T> done, Consumer<Throwable> failed) {
		this.work.add(() -> {
			T result;
			try {
				result = work.get();
			}
			catch (Throwable ex) {
				failed.accept(ex);
				return;
			}
			done.accept(result);
		});
	}

	@Override
	public void send(int memberId, PeerMessage message) {
		this.sent.add(message);
	}

	@Override
	public void reply(long origin, ClientMessage message) {
		throw new AssertionError("A backup does not reply: " + message);
	}

	@Override
	public long monotonicNanos() {
		return this.nanos;
	}

	@Override
	public long wallClockNanos() {
		return this.nanos;
	}

	@Override
	public byte[] apply(Viewstamp viewstamp, long timestampNanos, byte[] payload) {
		byte[] count = Entries.bytes(Long.toString(counter(Entries.text(payload)) + 1));
		this.counters.put(payload, count);
		return count;
	}

	@Override
	public HandlerResult answer(byte[] query, long sinceOpNumber) {
		return HandlerResult.of(query);
	}

	@Override
	public Snapshot snapshot() {
		this.nanos++;
		if (this.broken) {
			throw new IllegalStateException("broken");
		}
		return this.maps.snapshot();
	}

	@Override
	public void restore(long opNumber, Snapshot snapshot) {
		this.maps.restore(snapshot);
	}

	@Override
	public OldPages oldPages() {
		return this.oldPages;
	}

	private final class FailingOverflow implements PageOverflow {

		@Override
		public List<Supplier<byte[]>> store(List<byte[]> pages, boolean forRead) {
			return List.of();
		}

		@Override
		public boolean isFailing() {
			return CheckpointedReplica.this.temporaryDiskFull;
		}

		@Override
		public void collectGarbage() {
			System.gc();
		}

	}

}
