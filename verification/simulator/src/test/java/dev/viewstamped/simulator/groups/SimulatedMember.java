package dev.viewstamped.simulator.groups;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Consumer;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.storage.DurableOptions;
import dev.viewstamped.internal.storage.StorageIdentity;
import dev.viewstamped.simulator.SimulatedTime;
import dev.viewstamped.simulator.check.CheckedMember;
import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.disk.DiskOptions;
import dev.viewstamped.simulator.disk.SimulatedMachine;
import dev.viewstamped.simulator.network.Packet;
import dev.viewstamped.simulator.network.PacketCounts;
import dev.viewstamped.simulator.process.SimulatedBackground;
import dev.viewstamped.simulator.process.SimulatedLoop;
import org.jspecify.annotations.Nullable;

/**
 * A member of one of the groups: a machine with a clock and perhaps a disk, on which one
 * process after the other runs a replica and the {@link Application}.
 */
final class SimulatedMember implements SimulatedLoop.Host {

	private static final long LOCAL_DELAY_NANOS = 1_000;

	private static final DurableOptions DISK = new DurableOptions(1 << 17, 1 << 14, 1 << 16, 1 << 22, 1 << 24,
			DurableOptions.NO_QUOTA, Long.MAX_VALUE);

	private final Deployment deployment;

	private final SimulatedGroup group;

	private final int memberId;

	private final SplittableRandom random;

	private final SimulatedTime.Clock clock;

	private final SimulatedLoop loop;

	private final SimulatedMachine disk;

	private final CheckedMember checked;

	/** The open connections from clients, by origin. */
	private final Map<Long, Consumer<ClientMessage>> connections = new LinkedHashMap<>();

	private long lastOrigin;

	private int incarnation;

	private @Nullable Running running;

	SimulatedMember(Deployment deployment, SimulatedGroup group, int memberId, long groupSkewNanos) {
		this.deployment = deployment;
		this.group = group;
		this.memberId = memberId;
		this.random = deployment.splitRandom();
		this.clock = deployment.newClock(groupSkewNanos);
		this.checked = new CheckedMember(memberId, group.stateCheckers());
		this.disk = new SimulatedMachine(name(),
				new DiskOptions(deployment.options().diskNanos(), DISK, 0, 0, 0, 0, 0, true), deployment.events(),
				deployment.log(), this.random.split(), this.checked);
		this.loop = new SimulatedLoop(this, deployment.events(), deployment.log(),
				deployment.options().viewChangeTimeoutNanos(), this.random.split(), this.clock, this::afterStep);
	}

	/**
	 * Return the member's number in the network: 21 is member 1 of group 2.
	 */
	int node() {
		return 10 * this.group.number() + this.memberId;
	}

	@Override
	public String name() {
		return "node " + node();
	}

	String address() {
		return "node" + node() + ":8080";
	}

	CheckedMember checked() {
		return this.checked;
	}

	SimulatedGroup group() {
		return this.group;
	}

	void start() {
		this.incarnation++;
		this.deployment.log().note(name() + " starts");
		this.loop.reset();
		SimulatedProcess process = new SimulatedProcess(node(), this.clock, this.deployment.events(),
				this.random.split(), this.loop::later);
		Application application = new Application(this.deployment, process, this);
		ReplicaOptions options = this.group.replicaOptions(this.memberId,
				new UUID(this.random.nextLong(), this.random.nextLong()));
		Replica replica = new Replica(options, new MemberNetwork(process, application), this.clock, this.random.split(),
				new ObservedService(application.service(), this, this.deployment),
				new SimulatedBackground(this.deployment.events(), this.random.split(),
						this.deployment.options().backgroundNanos(), (result) -> onLoop(process, result)),
				this.deployment.options().durable() ? openDisk(process) : Storage.NONE);
		this.running = new Running(process, application, replica);
		this.checked.onOpened(replica, options.limits(), this.deployment.options().durable() ? this.disk : null);
		this.loop.run(replica::start);
		application.start();
	}

	private Storage openDisk(SimulatedProcess process) {
		return this.disk.open(new StorageIdentity("group", this.memberId), false, process::run,
				(sequence) -> process.handOver(() -> onLoop(process, () -> replica().onStored(sequence))),
				(message) -> process.handOver(() -> {
					throw new InvariantViolation("NOT-STOPPED", name() + ": " + message);
				}));
	}

	/**
	 * Run a task on the event loop of a process, unless that has ended.
	 */
	void onLoop(SimulatedProcess process, Runnable task) {
		if (process.isAlive()) {
			this.loop.result(task);
		}
	}

	private void afterStep() {
		Running current = running();
		ReplicaReport before = current.report;
		this.deployment.log().step();
		this.checked.observe();
		if (before == null || current.replica.differsFrom(before)) {
			ReplicaReport now = current.replica.report();
			current.report = now;
			current.hasState |= now.status() == Status.NORMAL;
			this.deployment.log()
				.note("%s is %s, %s, view %d, op %d".formatted(name(), now.status(), now.role(), now.view(),
						now.opNumber()));
			this.group.changed(this, now);
		}
	}

	/**
	 * Crash the machine, which loses what its disk has not synced.
	 */
	void crash() {
		this.deployment.log().note(name() + " crashes");
		SimulatedProcess process = running().process;
		this.running = null;
		this.checked.onEnded();
		this.loop.stop();
		this.connections.clear();
		process.end();
		this.disk.crash();
	}

	void replaceDisk() {
		this.disk.loseDisk();
	}

	void pause() {
		this.loop.pause();
	}

	void resume() {
		this.loop.resume();
	}

	void transferLeadership() {
		this.deployment.log().note(name() + " transfers its leadership");
		this.loop.input(() -> replica().transferLeadership());
	}

	/**
	 * Accept a connection from a client.
	 * @param client sends a reply to the client
	 * @return the origin that identifies the connection
	 */
	long connect(Consumer<ClientMessage> client) {
		this.connections.put(++this.lastOrigin, client);
		return this.lastOrigin;
	}

	boolean isConnected(long origin) {
		return this.connections.containsKey(origin);
	}

	void disconnect(long origin) {
		if (this.connections.remove(origin) != null) {
			this.loop.input(() -> replica().onClientClosed(origin));
		}
	}

	@Override
	public void closeConnections() {
		List.copyOf(this.connections.keySet()).forEach(this::disconnect);
	}

	void onClientMessage(long origin, ClientMessage message) {
		if (origin == Network.LOCAL_ORIGIN || isConnected(origin)) {
			this.loop.input(() -> replica().onClientMessage(origin, message));
		}
	}

	private void onMessage(PeerMessage message) {
		this.loop.input(() -> this.checked.deliver(message));
	}

	@Override
	public boolean isUp() {
		return this.running != null;
	}

	boolean isPaused() {
		return this.loop.isPaused();
	}

	boolean isRunning() {
		return isUp() && !isPaused();
	}

	/**
	 * Return whether the current process has obtained the group's state.
	 */
	boolean hasState() {
		return this.running != null && this.running.hasState;
	}

	/**
	 * Return the ID of the group, as of the latest change of status or view.
	 */
	@Nullable UUID groupId() {
		ReplicaReport report = (this.running != null) ? this.running.report : null;
		return (report != null && !report.groupId().equals(Header.NO_GROUP)) ? report.groupId() : null;
	}

	boolean isPrimary() {
		return isUp() && report().role() == Role.PRIMARY;
	}

	@Override
	public int incarnation() {
		return this.incarnation;
	}

	Replica replica() {
		return running().replica;
	}

	@Override
	public void tick() {
		replica().tick();
	}

	@Override
	public long idleNanos(boolean ticked) {
		return replica().idleNanos(ticked);
	}

	@Override
	public boolean flush() {
		return replica().flush();
	}

	@Override
	public void onStall(long nanos) {
		replica().onStall(nanos);
	}

	@Override
	public void onLongPause() {
		replica().onLongPause();
	}

	Application application() {
		return running().application;
	}

	SimulatedTime.Clock clock() {
		return this.clock;
	}

	/**
	 * Return the report of the latest change of status or view.
	 */
	ReplicaReport report() {
		return Objects.requireNonNull(running().report);
	}

	private Running running() {
		return Objects.requireNonNull(this.running, "The member is down");
	}

	/**
	 * The current process.
	 */
	private static final class Running {

		private final SimulatedProcess process;

		private final Application application;

		private final Replica replica;

		private @Nullable ReplicaReport report;

		private boolean hasState;

		Running(SimulatedProcess process, Application application, Replica replica) {
			this.process = process;
			this.application = application;
			this.replica = replica;
		}

	}

	private final class MemberNetwork implements Network {

		private final SimulatedProcess process;

		private final Application application;

		MemberNetwork(SimulatedProcess process, Application application) {
			this.process = process;
			this.application = application;
		}

		@Override
		public void send(int memberId, PeerMessage message) {
			checked().onSent(message);
			SimulatedMember peer = group().members().get(memberId);
			SimulatedMember.this.deployment.send(new Packet(node(), peer.node(), message,
					PacketCounts.isRepeatable(message), (arrived) -> peer.onMessage(message)));
		}

		@Override
		public void reply(long origin, ClientMessage message) {
			if (origin == LOCAL_ORIGIN) {
				this.process.after(LOCAL_DELAY_NANOS, () -> this.application.onLocalReply(message));
			}
			else if (isConnected(origin)) {
				Objects.requireNonNull(SimulatedMember.this.connections.get(origin)).accept(message);
			}
		}

	}

}
