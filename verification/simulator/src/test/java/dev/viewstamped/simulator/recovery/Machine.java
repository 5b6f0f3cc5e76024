package dev.viewstamped.simulator.recovery;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;

import dev.viewstamped.internal.protocol.client.ClientNetwork;
import dev.viewstamped.internal.protocol.client.ClientOptions;
import dev.viewstamped.internal.protocol.client.ClientSession;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.internal.protocol.replica.port.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.port.Successor;
import dev.viewstamped.internal.protocol.replica.port.UpgradeOptions;
import dev.viewstamped.internal.protocol.state.WriteSet;
import dev.viewstamped.internal.storage.DurableOptions;
import dev.viewstamped.internal.storage.DurableStorage;
import dev.viewstamped.internal.storage.StorageIdentity;
import dev.viewstamped.internal.storage.StorageListener;
import dev.viewstamped.simulator.SimulatedTime;
import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.disk.SimulatedDirectory;
import dev.viewstamped.simulator.disk.SimulatedLanes;
import dev.viewstamped.simulator.disk.SimulatedStorage;
import dev.viewstamped.simulator.disk.StorageOptions;
import dev.viewstamped.simulator.process.SimulatedBackground;
import dev.viewstamped.simulator.process.SimulatedLoop;
import org.jspecify.annotations.Nullable;

/**
 * A member or standby, with its disk. It starts one incarnation after the other, as the
 * runtime does, and each has a client.
 */
final class Machine implements SimulatedLoop.Host {

	private static final DurableOptions DISK = new DurableOptions(1 << 12, 1 << 10, 1 << 11, 1 << 22, 1 << 22);

	private final World world;

	private final int memberId;

	private final SplittableRandom random;

	private final SimulatedTime.Clock clock;

	private final SimulatedLoop loop;

	private final SimulatedStorage disk;

	/**
	 * The replicas whose messages arrive. It is the receiver that opens the connection.
	 */
	private final Set<Integer> peers = new TreeSet<>();

	private int incarnation;

	private boolean mayBootstrap = true;

	private @Nullable UpgradeOptions release;

	private @Nullable Running running;

	private @Nullable OpenDisk open;

	Machine(World world, int memberId, SplittableRandom random, SimulatedTime.Clock clock) {
		this.world = world;
		this.memberId = memberId;
		this.random = random;
		this.clock = clock;
		this.disk = new SimulatedStorage(StorageOptions.reliable(), random.split());
		this.loop = new SimulatedLoop(this, world.events(), world.log(), RecoveryOptions.TIMEOUT_NANOS, random.split(),
				clock, this::afterStep);
	}

	/**
	 * Start a process with the first configuration. Only the very first one may
	 * bootstrap.
	 */
	void start() {
		start(settings(), null);
	}

	void startIn(GroupLocation location, UUID processId) {
		start(settings().inGroup(location, this.memberId, processId), null);
	}

	private ReplicaOptions settings() {
		ReplicaOptions options = this.world.options()
			.replicaOptions(this.memberId, this.world.randomId(), this.mayBootstrap)
			.withAutopilot(this.world.autopilot());
		this.mayBootstrap = false;
		return (this.release != null) ? options.withUpgrades(this.release) : options;
	}

	void letNextProcessBootstrap() {
		this.mayBootstrap = true;
	}

	/**
	 * Let later processes run a release with another application level.
	 */
	void deploy(int level) {
		this.release = new UpgradeOptions(new Build(new Versions(Versions.NEWEST_PROTOCOL, level), ""),
				RecoveryOptions.TIMEOUT_NANOS);
	}

	private void start(ReplicaOptions options, @Nullable Successor successor) {
		int started = ++this.incarnation;
		this.world.log().note(name() + " starts incarnation " + started);
		this.loop.reset();
		this.peers.clear();
		options.configuration().members().forEach((member) -> this.peers.add(member.memberId()));
		Links links = new Links();
		Tokens tokens = new Tokens();
		Replica replica = new Replica(options, links, this.clock, this.random.split(), tokens,
				new SimulatedBackground(this.world.events(), this.random.split(),
						this.world.options().backgroundNanos(), (result) -> onLoop(started, result)),
				storage());
		long timeoutNanos = RecoveryOptions.TIMEOUT_NANOS;
		this.running = new Running(replica, tokens,
				new ClientSession(new ClientOptions(8, 20, 100, timeoutNanos / 4, timeoutNanos, timeoutNanos), links,
						this.clock, this.random.split(), this.random.split()));
		this.loop.run((successor != null) ? () -> replica.start(successor) : replica::start);
	}

	private Storage storage() {
		if (this.open == null && this.world.options().durable()) {
			this.open = new OpenDisk();
		}
		return (this.open != null) ? this.open.storage : Storage.NONE;
	}

	private void onLoop(int ofIncarnation, Runnable task) {
		if (isUp() && this.incarnation == ofIncarnation) {
			this.loop.result(task);
		}
	}

	private void afterStep() {
		this.world.log().step();
		Replica replica = replica();
		this.world.checker().observe(this);
		if (replica.successor() != null || replica.readmission() != null || replica.relocation() != null) {
			this.world.events().after(0, () -> {
				if (isUp() && replica() == replica) {
					switchIncarnation(replica);
				}
			});
		}
	}

	private void switchIncarnation(Replica replica) {
		Successor successor = replica.successor();
		GroupLocation location = (replica.readmission() != null) ? replica.readmission() : replica.relocation();
		if (successor != null) {
			this.world.checker().founds(this, successor);
			start(settings().inGroup(successor.location(), this.memberId, this.world.randomId()), successor);
		}
		else if (location != null
				&& (replica.readmission() != null || location.membership().configuration().contains(this.memberId))) {
			loseState();
			startIn(location, this.world.randomId());
		}
		else if (location != null) {
			loseState();
		}
	}

	/**
	 * Crash the machine, which loses what its disk has not synced.
	 */
	void crash() {
		kill();
		this.disk.crash();
	}

	/**
	 * Kill the process, and damage the last write to its journal.
	 */
	void damageJournal() {
		kill();
		this.disk.corruptEnd("journal-");
	}

	private void kill() {
		this.world.log().note(name() + " crashes");
		OpenDisk before = this.open;
		this.running = null;
		this.open = null;
		this.loop.stop();
		if (before != null) {
			before.lanes.die(before.directory);
		}
	}

	void loseState() {
		crash();
		this.disk.replace();
	}

	SimulatedTime.Clock clock() {
		return this.clock;
	}

	SimulatedLanes lanes() {
		return Objects.requireNonNull(this.open).lanes;
	}

	void input(Consumer<Replica> action) {
		this.loop.input(() -> action.accept(replica()));
	}

	boolean listensTo(int other) {
		return this.peers.contains(other);
	}

	ClientSession client() {
		return running().client();
	}

	Set<String> applied() {
		return running().tokens().applied();
	}

	/**
	 * Return the tokens in the state and in the rest of the log.
	 */
	Set<String> logged() {
		Set<String> tokens = applied();
		ReplicaInternals.of(replica())
			.unappliedCommands()
			.forEach((entry) -> tokens.add(WriteSet.decode(entry.payload()).command()));
		return tokens;
	}

	ReplicaReport report() {
		return replica().report();
	}

	int memberId() {
		return this.memberId;
	}

	@Override
	public String name() {
		return "member " + this.memberId;
	}

	@Override
	public boolean isUp() {
		return this.running != null;
	}

	@Override
	public int incarnation() {
		return this.incarnation;
	}

	@Override
	public Replica replica() {
		return running().replica();
	}

	@Override
	public void closeConnections() {
		// The only client is in the process
	}

	private Running running() {
		return Objects.requireNonNull(this.running, "The member is down");
	}

	private record Running(Replica replica, Tokens tokens, ClientSession client) {
	}

	/**
	 * The storage of a process, which a founder takes over from its previous incarnation.
	 */
	private final class OpenDisk implements StorageListener {

		private final SimulatedDirectory directory = new SimulatedDirectory(Machine.this.disk, "disk" + memberId());

		private final SimulatedLanes lanes = new SimulatedLanes(Machine.this.world.events(),
				Machine.this.random.split(), 500_000, this::ifOpen);

		private final Storage storage = DurableStorage.open(this.directory, new StorageIdentity("group", memberId()),
				DISK, this.lanes, this);

		private void ifOpen(Runnable task) {
			if (Machine.this.open == this) {
				task.run();
			}
		}

		@Override
		public void stored(long sequence) {
			Machine.this.world.events().after(0, () -> ifOpen(() -> input((replica) -> replica.onStored(sequence))));
		}

		@Override
		public void onFailure(String message) {
			ifOpen(() -> {
				throw new InvariantViolation("NOT-STOPPED", name() + ": " + message);
			});
		}

		@Override
		public void onNotice(String message) {
			Machine.this.world.log().note(name() + ": " + message);
		}

	}

	private final class Links implements Network, ClientNetwork {

		private final int owner = incarnation();

		@Override
		public void send(int to, PeerMessage message) {
			Machine.this.world.send(Machine.this, to, message);
		}

		@Override
		public void exchangeWith(List<Member> others, Set<Integer> former) {
			Machine.this.peers.clear();
			others.forEach(this::listenTo);
		}

		@Override
		public void listenTo(Member peer) {
			Machine.this.peers.add(peer.memberId());
		}

		@Override
		public void reply(long origin, ClientMessage message) {
			if (origin == LOCAL_ORIGIN) {
				later(() -> client().onMessage(0, message));
			}
		}

		@Override
		public boolean send(int target, ClientMessage message) {
			later(() -> replica().onClientMessage(LOCAL_ORIGIN, message));
			return true;
		}

		private void later(Runnable task) {
			Machine.this.world.events().after(1000, () -> onLoop(this.owner, task));
		}

		@Override
		public int targets() {
			return 1;
		}

		@Override
		public boolean isConnected(int target) {
			return true;
		}

		@Override
		public int memberId(int target) {
			return -1;
		}

	}

}
