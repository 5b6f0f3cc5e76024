package dev.viewstamped.simulator.recovery;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.viewstamped.internal.node.IncarnationEnd;
import dev.viewstamped.internal.node.Node;
import dev.viewstamped.internal.node.NodeState;
import dev.viewstamped.internal.protocol.client.ClientNetwork;
import dev.viewstamped.internal.protocol.client.ClientOptions;
import dev.viewstamped.internal.protocol.client.ClientSession;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.UpgradeOptions;
import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.report.Ending;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.state.WriteSet;
import dev.viewstamped.internal.storage.DurableOptions;
import dev.viewstamped.internal.storage.FenceFile;
import dev.viewstamped.simulator.SimulatedTime;
import dev.viewstamped.simulator.check.CheckedMember;
import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.disk.DiskOptions;
import dev.viewstamped.simulator.disk.SimulatedMachine;
import dev.viewstamped.simulator.process.SimulatedNode;
import org.jspecify.annotations.Nullable;

/**
 * A member or standby, with its disk and the process that runs on it. Each incarnation
 * has a client.
 */
final class Machine implements SimulatedNode.Environment {

	private static final DiskOptions DISK = new DiskOptions(500_000,
			new DurableOptions(1 << 12, 1 << 10, 1 << 11, 1 << 22, 1 << 22, DurableOptions.NO_QUOTA, Long.MAX_VALUE), 0,
			0, 0, 0, 0, true);

	/** Added to the ID of a machine that joins, to give the origin of its connection. */
	private static final int JOINING_ORIGIN = 100;

	private final World world;

	private final int memberId;

	private final SplittableRandom random;

	private final SimulatedTime.Clock clock;

	private final SimulatedMachine disk;

	private final CheckedMember checked;

	private boolean mayBootstrap = true;

	private boolean stopsWhenRemoved = true;

	private @Nullable UpgradeOptions release;

	private @Nullable SimulatedNode process;

	private @Nullable Running running;

	/**
	 * The member that the process can reach in order to join, which it does only once.
	 */
	private @Nullable Machine sponsor;

	Machine(World world, int memberId, SplittableRandom random, SimulatedTime.Clock clock) {
		this.world = world;
		this.memberId = memberId;
		this.random = random;
		this.clock = clock;
		this.checked = new CheckedMember(memberId, world.stateCheckers());
		this.disk = new SimulatedMachine(name(), DISK, world.events(), world.log(), random.split(), this.checked);
	}

	/**
	 * Start a process with the first configuration. The very first one may always
	 * bootstrap.
	 */
	void start() {
		if (this.disk.files().contains(FenceFile.NAME)) {
			// The start would fail, and tell the operator to move the directory away
			this.disk.loseDisk();
		}
		newProcess().startAsMember(settings());
	}

	/**
	 * Start a process that asks a member for admission.
	 */
	void join(Machine member) {
		this.sponsor = member;
		newProcess().startWithoutId(settings(), null);
	}

	private SimulatedNode newProcess() {
		this.process = new SimulatedNode(this, this.world.events(), this.world.log(), RecoveryOptions.TIMEOUT_NANOS,
				this.clock, this.random.split(), this.random.split());
		return this.process;
	}

	private ReplicaOptions settings() {
		ReplicaOptions options = this.world.options()
			.replicaOptions(this.memberId, this.world.randomId(), this.mayBootstrap)
			.withAutopilot(this.world.autopilot());
		this.mayBootstrap = this.world.options().bootstrap() != PolicySettings.Bootstrap.NEVER;
		return (this.release != null) ? options.withUpgrades(this.release) : options;
	}

	void keepRunningWhenRemoved() {
		this.stopsWhenRemoved = false;
	}

	Node node() {
		return process().node();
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

	@Override
	public Replica openReplica(ReplicaOptions options, Storage storage) {
		InvariantViolation.check(options.start().memberId() == this.memberId, "STORY", "%s has got the ID %d", name(),
				options.start().memberId());
		this.world.log().note(name() + " starts an incarnation");
		this.sponsor = null;
		Links links = new Links();
		Tokens tokens = new Tokens(this.checked::onApplied);
		long timeoutNanos = RecoveryOptions.TIMEOUT_NANOS;
		this.running = new Running(links, tokens,
				new ClientSession(new ClientOptions(8, 20, 100, timeoutNanos / 4, timeoutNanos, timeoutNanos), links,
						this.clock, this.random.split(), this.random.split()));
		Replica replica = new Replica(options, links, this.clock, this.random.split(), tokens,
				process().background(this.world.options().backgroundNanos()), storage);
		this.checked.onOpened(replica, options.limits(), machine());
		return replica;
	}

	@Override
	public void observe() {
		this.world.log().step();
		this.world.checker().observe(this);
		this.checked.observe();
		SimulatedNode current = process();
		if (this.stopsWhenRemoved && current.node().state() instanceof NodeState.Removed) {
			// An operator stops it
			this.world.events().after(0, () -> {
				if (current.isUp()) {
					loseState();
				}
			});
		}
	}

	@Override
	public void onLeaving(IncarnationEnd transition) {
		if (replica().ending() instanceof Ending.Recovered recovered) {
			this.world.checker().founds(this, recovered.successor());
			this.checked.onFounding(recovered.successor());
		}
		this.checked.onEnded();
		this.running = null;
	}

	@Override
	public ClientNetwork connect(List<String> discovered) {
		// Only a repair names addresses
		return discovered.isEmpty() ? new Contacts(() -> Stream.ofNullable(this.sponsor).toList())
				: new Contacts(this.world::running);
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

	/**
	 * Return whether the whole journal is in one sector, so that any damage destroys it.
	 */
	boolean hasJournalInOneSector() {
		return this.disk.writtenSectors("journal-") <= 1;
	}

	private void kill() {
		this.world.log().note(name() + " crashes");
		this.running = null;
		this.checked.onEnded();
		process().end();
		this.disk.killProcess();
	}

	void loseState() {
		crash();
		this.disk.loseDisk();
	}

	/**
	 * Ask for a repair, as an operator would.
	 * @return whether the replica was awaiting one
	 */
	boolean repair() {
		boolean awaited = process().node().state() instanceof NodeState.Repairable;
		process().command(Node::repair);
		return awaited;
	}

	SimulatedTime.Clock clock() {
		return this.clock;
	}

	@Override
	public @Nullable SimulatedMachine machine() {
		return this.world.options().durable() ? this.disk : null;
	}

	void hangDisk() {
		this.disk.hang();
	}

	void input(Consumer<Replica> action) {
		process().input(action);
	}

	void receive(PeerMessage message) {
		input((replica) -> this.checked.deliver(message));
	}

	boolean listensTo(int other) {
		return isUp() && process().peer(other) != null;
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
	public String address() {
		return RecoveryOptions.address(this.memberId);
	}

	/**
	 * Return whether a replica runs here.
	 */
	boolean isUp() {
		return this.running != null;
	}

	Replica replica() {
		return process().replica();
	}

	private SimulatedNode process() {
		return Objects.requireNonNull(this.process, "No process has been started");
	}

	private Running running() {
		return Objects.requireNonNull(this.running, "The member is down");
	}

	private record Running(Links links, Tokens tokens, ClientSession client) {
	}

	/**
	 * The connections of one incarnation and of its client.
	 */
	private final class Links implements Network, ClientNetwork {

		@Override
		public void send(int to, PeerMessage message) {
			Machine.this.checked.onSent(message);
			Machine.this.world.send(Machine.this, to, message);
		}

		@Override
		public void exchangeWith(List<Member> others, Set<Integer> former) {
			process().setPeers(others);
		}

		@Override
		public void listenTo(Member peer) {
			process().listenTo(peer);
		}

		@Override
		public void reply(long origin, ClientMessage message) {
			if (origin == LOCAL_ORIGIN) {
				later((replica) -> client().onMessage(0, message));
			}
			else if (origin >= JOINING_ORIGIN) {
				SimulatedNode joining = Machine.this.world.machine((int) origin - JOINING_ORIGIN).process();
				Machine.this.world.events().after(1000, () -> joining.command((node) -> node.onReply(0, message)));
			}
		}

		@Override
		public boolean send(int target, ClientMessage message) {
			later((replica) -> replica.onClientMessage(LOCAL_ORIGIN, message));
			return true;
		}

		private void later(Consumer<Replica> action) {
			Machine.this.world.events().after(1000, () -> {
				if (isUp() && running().links() == this) {
					input(action);
				}
			});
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

	/**
	 * The connections of a process that joins, or looks for a group before a repair.
	 */
	private final class Contacts implements ClientNetwork {

		private final Supplier<List<Machine>> machines;

		Contacts(Supplier<List<Machine>> machines) {
			this.machines = machines;
		}

		@Override
		public int targets() {
			return this.machines.get().size();
		}

		@Override
		public boolean isConnected(int target) {
			return target < targets();
		}

		@Override
		public int memberId(int target) {
			return this.machines.get().get(target).memberId;
		}

		@Override
		public boolean send(int target, ClientMessage message) {
			this.machines.get()
				.get(target)
				.input((replica) -> replica.onClientMessage(JOINING_ORIGIN + Machine.this.memberId, message));
			return true;
		}

	}

}
