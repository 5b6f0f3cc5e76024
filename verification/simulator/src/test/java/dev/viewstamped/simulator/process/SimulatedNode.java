package dev.viewstamped.simulator.process;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

import dev.viewstamped.internal.node.IdentitySource;
import dev.viewstamped.internal.node.IncarnationEnd;
import dev.viewstamped.internal.node.Node;
import dev.viewstamped.internal.node.NodeDiscovery;
import dev.viewstamped.internal.node.NodeDisk;
import dev.viewstamped.internal.node.NodeHost;
import dev.viewstamped.internal.node.NodeState;
import dev.viewstamped.internal.node.NodeStorage;
import dev.viewstamped.internal.protocol.client.ClientNetwork;
import dev.viewstamped.internal.protocol.handshake.Identity;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.storage.StorageDirectory;
import dev.viewstamped.internal.storage.StorageIdentity;
import dev.viewstamped.simulator.EventLog;
import dev.viewstamped.simulator.EventQueue;
import dev.viewstamped.simulator.PolicyCoverage;
import dev.viewstamped.simulator.SimulatedTime;
import dev.viewstamped.simulator.disk.SimulatedMachine;
import org.jspecify.annotations.Nullable;

/**
 * One simulated process, and the host of its production {@link Node}. It supplies the
 * event loop, the threads, the disk and the list of peers, and decides nothing. Each kind
 * of run adds its network, its service and its checkers as an {@link Environment}.
 */
public final class SimulatedNode implements NodeHost, NodeDisk, SimulatedLoop.Host {

	private static final long MAX_POST_NANOS = 100_000;

	private final Environment environment;

	private final EventQueue events;

	private final EventLog log;

	private final SimulatedTime.Clock clock;

	private final RandomGenerator random;

	private final RandomGenerator threadRandom;

	private final SimulatedLoop loop;

	/**
	 * The addresses of the replicas whose messages arrive, by ID. It is the receiver that
	 * opens the connection.
	 */
	private final SortedMap<Integer, String> peers = new TreeMap<>();

	private @Nullable Node node;

	private @Nullable Storage storage;

	private int replicas;

	private boolean up = true;

	/**
	 * Create a process that has not been started.
	 * @param random determines the timing of the loop, and the process IDs
	 * @param threadRandom determines the timing of other threads
	 */
	public SimulatedNode(Environment environment, EventQueue events, EventLog log, long viewChangeTimeoutNanos,
			SimulatedTime.Clock clock, RandomGenerator random, RandomGenerator threadRandom) {
		this.environment = environment;
		this.events = events;
		this.log = log;
		this.clock = clock;
		this.random = random;
		this.threadRandom = threadRandom;
		this.loop = new SimulatedLoop(this, events, log, viewChangeTimeoutNanos, random, clock, this::afterStep);
	}

	/**
	 * Start a process that is configured as the member of its options.
	 */
	public void startAsMember(ReplicaOptions options) {
		setPeers(options.start()
			.configuration()
			.members()
			.stream()
			.filter((it) -> it.memberId() != options.start().memberId())
			.toList());
		start(options, options.start().memberId(), null);
	}

	/**
	 * Start a process that finds its ID on its disk or in its group. With discovery, the
	 * caller says when its application is ready.
	 * @param discovery finds the group, or {@code null} if its addresses are configured
	 */
	public void startWithoutId(ReplicaOptions options, @Nullable NodeDiscovery discovery) {
		start(options, Node.NO_MEMBER, discovery);
	}

	private void start(ReplicaOptions options, int memberId, @Nullable NodeDiscovery discovery) {
		IdentitySource source = IdentitySource.of(options, memberId, memberId == Node.NO_MEMBER, discovery,
				new NodeStorage("group", this));
		source.checkStoredState();
		this.node = new Node(options, source, this, this.clock, this.random);
		if (discovery == null) {
			this.node.onReady();
		}
		this.loop.run(this.node::start);
	}

	private void afterStep() {
		if (this.up) {
			if (hasReplica()) {
				this.environment.observe();
			}
			node().proceed();
		}
	}

	/**
	 * End the process. Its machine and its disk are left as they are.
	 */
	public void end() {
		this.up = false;
		this.loop.stop();
	}

	public Node node() {
		return Objects.requireNonNull(this.node, "The process has not been started");
	}

	public boolean hasReplica() {
		return this.up && this.node != null && this.node.replica() != null;
	}

	public Replica replica() {
		return Objects.requireNonNull(this.up ? node().replica() : null, () -> name() + " runs no replica");
	}

	public SimulatedLoop loop() {
		return this.loop;
	}

	public SimulatedTime.Clock clock() {
		return this.clock;
	}

	/**
	 * Pass an input from outside the process to its replica, if it has one.
	 */
	public void input(Consumer<Replica> action) {
		this.loop.input(() -> {
			if (hasReplica()) {
				action.accept(replica());
			}
		});
	}

	/**
	 * Pass an input to the node.
	 */
	public void command(Consumer<Node> action) {
		this.loop.input(() -> action.accept(node()));
	}

	/**
	 * Create the background threads of the incarnation that is being opened.
	 */
	public SimulatedBackground background(long meanNanos) {
		int owner = this.replicas;
		return new SimulatedBackground(this.events, this.threadRandom, meanNanos,
				(result) -> deliver(() -> this.replicas == owner, result));
	}

	private void deliver(BooleanSupplier current, Runnable result) {
		if (current.getAsBoolean()) {
			this.loop.result(() -> {
				if (current.getAsBoolean() && hasReplica()) {
					result.run();
				}
			});
		}
	}

	/**
	 * Return the address from which this process receives a replica's messages, if any.
	 */
	public @Nullable String peer(int memberId) {
		return this.peers.get(memberId);
	}

	public Set<Integer> peers() {
		return this.peers.keySet();
	}

	public void listenTo(Member peer) {
		this.peers.putIfAbsent(peer.memberId(), peer.address());
	}

	@Override
	public void setGroup(Identity.Group group) {
		this.environment.onGroup(group);
	}

	@Override
	public void setPeers(List<Member> others) {
		this.peers.clear();
		others.forEach(this::listenTo);
		this.environment.onPeers(others);
	}

	@Override
	public String address() {
		return this.environment.advertisedAddress();
	}

	@Override
	public void assumeIdentity(int memberId, UUID processId) {
		this.environment.onIdentity(memberId, processId);
	}

	@Override
	public void resetConnections() {
		this.loop.dropMessages();
		this.environment.resetConnections();
		closeConnections();
	}

	@Override
	public ClientNetwork connect(List<String> discovered) {
		this.log.note(name() + " starts to join");
		return this.environment.connect(discovered);
	}

	@Override
	public void disconnect() {
		this.environment.disconnect();
	}

	@Override
	public Replica openReplica(ReplicaOptions options, Storage opened) {
		this.replicas++;
		return this.environment.openReplica(options, opened);
	}

	@Override
	public void closeReplica() {
		this.replicas++;
		this.environment.closeReplica();
	}

	@Override
	public void onLeaving(IncarnationEnd transition) {
		PolicyCoverage.reach(transition);
		this.log.note(name() + " ends its incarnation because " + transition.reason());
		this.environment.onLeaving(transition);
	}

	@Override
	public void onEntered(NodeState.Edge edge) {
		PolicyCoverage.reach(edge);
		NodeState state = node().state();
		if (state instanceof NodeState.Running) {
			this.environment.observe();
		}
		this.environment.onEntered(state);
	}

	@Override
	public @Nullable StorageDirectory directory() {
		SimulatedMachine machine = this.environment.machine();
		return (machine != null) ? machine.directory() : null;
	}

	@Override
	public Storage open(StorageIdentity identity, boolean replacing) {
		this.storage = machine().open(identity, replacing, this.loop::later,
				(sequence) -> post(() -> replica().onStored(sequence)),
				(message) -> post(() -> node().stop(new Condition.DiskFailed(message, null))));
		return this.storage;
	}

	private void post(Runnable notification) {
		Storage sender = this.storage;
		this.events.after(this.threadRandom.nextLong(MAX_POST_NANOS),
				() -> deliver(() -> this.storage == sender, notification));
	}

	@Override
	public void close() {
		this.storage = null;
		machine().closeStorage();
	}

	@Override
	public void onDiscarded() {
		machine().onDiscarded();
	}

	private SimulatedMachine machine() {
		return Objects.requireNonNull(this.environment.machine());
	}

	@Override
	public String name() {
		return this.environment.name();
	}

	@Override
	public boolean isUp() {
		return this.up;
	}

	@Override
	public int incarnation() {
		return 0;
	}

	@Override
	public void tick() {
		node().tick();
	}

	@Override
	public long idleNanos(boolean ticked) {
		return hasReplica() ? replica().idleNanos(ticked) : 0;
	}

	@Override
	public boolean flush() {
		return hasReplica() && replica().flush();
	}

	@Override
	public void onStall(long nanos) {
		if (hasReplica()) {
			replica().onStall(nanos);
		}
	}

	@Override
	public void onLongPause() {
		if (hasReplica()) {
			replica().onLongPause();
		}
	}

	@Override
	public void closeConnections() {
		this.environment.closeConnections();
	}

	/**
	 * What surrounds the process in one kind of run. Most methods are those of
	 * {@link NodeHost}.
	 */
	public interface Environment {

		String name();

		String address();

		/**
		 * Return the machine with the disk, or {@code null} in memory mode.
		 */
		@Nullable SimulatedMachine machine();

		ClientNetwork connect(List<String> discovered);

		Replica openReplica(ReplicaOptions options, Storage storage);

		/**
		 * Check the replica after a step.
		 */
		void observe();

		void onLeaving(IncarnationEnd transition);

		/** Return the address that the process's settings give it. */
		default String advertisedAddress() {
			return address();
		}

		default void onIdentity(int memberId, UUID processId) {
		}

		default void onGroup(Identity.Group group) {
		}

		default void onPeers(List<Member> peers) {
		}

		default void resetConnections() {
		}

		default void onEntered(NodeState state) {
		}

		default void disconnect() {
		}

		default void closeReplica() {
		}

		/**
		 * Close the connections from clients in other processes.
		 */
		default void closeConnections() {
		}

	}

}
