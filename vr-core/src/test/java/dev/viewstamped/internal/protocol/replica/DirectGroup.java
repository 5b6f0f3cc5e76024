package dev.viewstamped.internal.protocol.replica;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.UUID;
import java.util.function.UnaryOperator;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.options.ReplicaLimits;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaTiming;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.port.Time;

/**
 * A test group of three that runs without the simulator. Messages arrive immediately and
 * in order. A member's address resolves to one process at a time, even if several
 * processes of that member are running.
 */
public final class DirectGroup {

	public static final long TIMEOUT_NANOS = 100_000_000;

	public static final int CLIENT_WINDOW = 200;

	private static final long TICK_NANOS = 5_000_000;

	private final Replica[] addresses = new Replica[3];

	/** The number of the process to which each member's address resolves. */
	private final int[] processAt = new int[3];

	private final Queue<Runnable> deliveries = new ArrayDeque<>();

	private final List<Replica> running = new ArrayList<>();

	private final List<ClientMessage> replies = new ArrayList<>();

	private final Map<Replica, ScriptedStorage> disks = new HashMap<>();

	private long nowNanos;

	private int processCount;

	private final UnaryOperator<ReplicaOptions> settings;

	private final BackgroundExecutor background;

	public DirectGroup() {
		this(UnaryOperator.identity(), Checkpointing.directExecutor());
	}

	public DirectGroup(UnaryOperator<ReplicaOptions> settings, BackgroundExecutor background) {
		this.settings = settings;
		this.background = background;
	}

	/**
	 * Start a process and route the member's address to it.
	 */
	public Replica start(int memberId) {
		return start(memberId, Storage.NONE);
	}

	/**
	 * Start a process with a disk that completes all pending writes at the end of each
	 * tick.
	 */
	Replica start(int memberId, ScriptedStorage storage) {
		Replica replica = start(memberId, (Storage) storage);
		this.disks.put(replica, storage);
		return replica;
	}

	private Replica start(int memberId, Storage storage) {
		List<Member> members = List.of(new Member(0, "a"), new Member(1, "b"), new Member(2, "c"));
		ReplicaOptions options = new ReplicaOptions(memberId, new UUID(0, ++this.processCount),
				new Configuration(0, members), true, new ReplicaTiming(TIMEOUT_NANOS / 10, TIMEOUT_NANOS, false),
				new ReplicaLimits(CLIENT_WINDOW, 10, 1 << 16, CLIENT_WINDOW, 8, 1 << 16, 0, 1 << 16, 2_000_000_000),
				Checkpointing.never());
		Replica replica = new Replica(this.settings.apply(options), new DirectNetwork(memberId, this.processCount),
				new VirtualTime(), new Random(this.processCount), new EchoService() {
				}, this.background, storage);
		this.addresses[memberId] = replica;
		this.processAt[memberId] = this.processCount;
		this.running.add(replica);
		replica.start();
		return replica;
	}

	/**
	 * Route a member's address to an earlier process.
	 * @param memberId the member ID
	 * @param processNumber the number of the process, counting from 1 in start order
	 */
	public void routeTo(int memberId, int processNumber) {
		this.processAt[memberId] = processNumber;
	}

	public void resume(Replica replica) {
		this.running.add(replica);
	}

	public void pause(Replica replica) {
		this.running.remove(replica);
	}

	public void pauseAll() {
		this.running.clear();
	}

	boolean isRunning(Replica replica) {
		return this.running.contains(replica);
	}

	public Replica at(int memberId) {
		return this.addresses[memberId];
	}

	List<ClientMessage> replies() {
		return this.replies;
	}

	public void run(long durationNanos) {
		long end = this.nowNanos + durationNanos;
		while (this.nowNanos < end) {
			runTick();
		}
	}

	/**
	 * Advance the time by one tick. Work that a replica defers is done in the next tick.
	 */
	void runTick() {
		this.nowNanos += TICK_NANOS;
		for (Replica replica : List.copyOf(this.running)) {
			replica.tick();
			replica.flush();
		}
		while (!this.deliveries.isEmpty()) {
			this.deliveries.remove().run();
		}
		for (Replica replica : this.running) {
			ScriptedStorage disk = this.disks.get(replica);
			while (disk != null && !disk.isComplete()) {
				replica.onStored(disk.complete());
			}
		}
	}

	/**
	 * Delivers messages to every running process of the target member. Messages from a
	 * process that does not own its member's address are dropped.
	 */
	private final class DirectNetwork implements Network {

		private final int from;

		private final int processNumber;

		private DirectNetwork(int from, int processNumber) {
			this.from = from;
			this.processNumber = processNumber;
		}

		@Override
		public void send(int memberId, PeerMessage message) {
			DirectGroup.this.deliveries.add(() -> {
				if (DirectGroup.this.processAt[this.from] == this.processNumber) {
					for (Replica replica : DirectGroup.this.running) {
						if (replica.report().memberId() == memberId) {
							replica.onMessage(message);
						}
					}
				}
			});
		}

		@Override
		public void reply(long origin, ClientMessage message) {
			DirectGroup.this.replies.add(message);
		}

	}

	private final class VirtualTime implements Time {

		@Override
		public long monotonicNanos() {
			return DirectGroup.this.nowNanos;
		}

		@Override
		public long wallClockNanos() {
			return DirectGroup.this.nowNanos;
		}

	}

}
