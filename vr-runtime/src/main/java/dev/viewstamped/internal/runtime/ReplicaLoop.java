package dev.viewstamped.internal.runtime;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.viewstamped.internal.node.IncarnationEnd;
import dev.viewstamped.internal.node.Node;
import dev.viewstamped.internal.node.NodeHost;
import dev.viewstamped.internal.node.NodeState;
import dev.viewstamped.internal.node.ReplicaReports;
import dev.viewstamped.internal.protocol.client.ClientNetwork;
import dev.viewstamped.internal.protocol.client.ClientOptions;
import dev.viewstamped.internal.protocol.handshake.Identity;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Condition.Recovering.Phase;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateMachine;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.status.Diagnosis;
import dev.viewstamped.internal.transport.ClientTransport;
import dev.viewstamped.internal.transport.TransportSettings;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Connects a {@link Node}, the logic that manages a replica's lifecycle, to the real
 * event loop, connections and threads. Passes the loop's events to the node and its
 * replica, carries out the node's decisions, and publishes status reports.
 */
final class ReplicaLoop implements EventLoop.Handler, NodeHost {

	private static final Log logger = NonBlockingLog.of(ReplicaRuntime.class);

	private final LoopContext context;

	private final NodePublisher publisher;

	private final ClientOptions clientOptions;

	private final StateMachine stateMachine;

	private final CompletionThreads completions;

	private final Supplier<String> address;

	private final Function<List<String>, ClientTransport> joinTransport;

	private final @Nullable Discovery discovery;

	private final Node node;

	/** The most recently opened replica, which may already be closed. */
	private @Nullable RunningReplica running;

	private @Nullable ClientTransport joining;

	/**
	 * Whether the task set with {@link ReplicaRuntime#onTick} has asked to run again
	 * soon, so that the event loop must not go idle.
	 */
	private boolean needsTicks;

	/**
	 * Create the handler of a replica's event loop.
	 * @param node creates the node, given this object as its host
	 * @param clientOptions the options of the client in the same process
	 * @param completions the threads that complete the futures of the application's calls
	 * @param address supplies the address at which peers connect to this process
	 * @param joinTransport creates the transport for joining a group, given the
	 * discovered addresses
	 * @param discovery finds the group, or {@code null} if its addresses are configured
	 */
	ReplicaLoop(LoopContext context, Function<NodeHost, Node> node, ClientOptions clientOptions,
			StateMachine stateMachine, CompletionThreads completions, Supplier<String> address,
			Function<List<String>, ClientTransport> joinTransport, @Nullable Discovery discovery) {
		this.context = context;
		this.publisher = context.publisher();
		this.clientOptions = clientOptions;
		this.stateMachine = stateMachine;
		this.completions = completions;
		this.address = address;
		this.joinTransport = joinTransport;
		this.discovery = discovery;
		this.node = node.apply(this);
	}

	@Override
	public void start() {
		if (!this.context.awaitsReadiness().getAsBoolean()) {
			this.node.onReady();
		}
		this.node.start();
		proceed();
		if (this.discovery != null) {
			this.discovery.start();
		}
	}

	@Override
	public void handle(LoopEvent event) {
		Replica replica = this.node.replica();
		switch (event) {
			case LoopEvent.ForReplica forReplica when replica != null -> forReplica.handle(replica);
			case LoopEvent.Call call when isRunning() -> call.dispatch(running().sessions());
			case LoopEvent.Task(var task) when isRunning() -> task.run();
			case LoopEvent.ForNode forNode -> forNode.handle(this.node);
			case LoopEvent.FromMember(var target, var message) -> this.node.onReply(target, message);
			case LoopEvent.ForReplica _, LoopEvent.Call _, LoopEvent.Task _, LoopEvent.Members _ ->
				event.reject(whyUnavailable());
		}
		proceed();
	}

	private String whyUnavailable() {
		if (this.node.state() instanceof NodeState.Joining it) {
			return "This replica has not joined group '" + this.publisher.group() + "' yet. "
					+ new Diagnosis(it.condition()).describe(false).message();
		}
		return isDiscovering() ? "This instance has not found group '" + this.publisher.group()
				+ "' yet (during startup, send commands from a GroupInitializer)" : "This instance has stopped";
	}

	private void proceed() {
		if (this.node.replica() != null) {
			running().deliver();
		}
		this.node.proceed();
	}

	@Override
	public void tick() {
		this.node.tick();
		if (isRunning()) {
			running().sessions().tick();
			BooleanSupplier listener = this.context.tickListener().get();
			this.needsTicks = listener != null && listener.getAsBoolean();
		}
		else if (this.node.state() instanceof NodeState.Repairable) {
			// Keep ticking the client sessions, so that pending calls time out
			running().sessions().tick();
		}
		proceed();
		Replica replica = this.node.replica();
		boolean steady = replica != null && replica.isGroupSteady();
		if (this.publisher.isDue(steady) || (replica != null && replica.differsFrom(this.publisher.last()))) {
			publish();
		}
		this.completions.tick();
	}

	@Override
	public long idleNanos(boolean ticked) {
		if (!this.completions.isIdle() || this.joining != null) {
			return 0;
		}
		if (isDiscovering() || this.node.state() instanceof NodeState.Fenced) {
			return ticked ? Long.MAX_VALUE : 0;
		}
		// The listener learns only in a tick whether an event has given it work
		boolean listenerWaits = this.needsTicks || (!ticked && this.context.tickListener().get() != null);
		return (isRunning() && !listenerWaits && this.publisher.isHealthy()) ? running().idleNanos(ticked) : 0;
	}

	@Override
	public boolean flush() {
		Replica replica = this.node.replica();
		boolean more = replica != null && replica.flush();
		proceed();
		this.context.transport().flush();
		if (this.joining != null) {
			this.joining.flush();
		}
		this.completions.flush();
		return more || replica != this.node.replica() || (replica != null && running().hasUndelivered());
	}

	@Override
	public void onStall(long nanos) {
		Replica replica = this.node.replica();
		if (replica != null) {
			replica.onStall(nanos);
		}
	}

	@Override
	public void onLongPause(Mailbox mailbox, long nanos) {
		boolean reconnects = nanos > TransportSettings.LONGEST_PAUSE.toNanos();
		if (!isDiscovering()) {
			logger.warn(this.publisher.name() + " was paused for at least " + TimeUnit.NANOSECONDS.toMillis(nanos)
					+ " ms" + (reconnects ? " and is reopening its connections" : "")
					+ ". If this happens repeatedly, check for a blocking handler, long garbage collections, a CPU limit or a stalling machine");
		}
		if (reconnects) {
			if (this.joining != null) {
				this.joining.reset();
			}
			this.context.transport().reset();
		}
		mailbox.dropArrived();
		Replica replica = this.node.replica();
		if (replica != null) {
			replica.onLongPause();
		}
		proceed();
		publish();
	}

	@Override
	public void onStop(Mailbox mailbox, @Nullable Throwable failure) {
		try {
			if (failure != null) {
				this.publisher.publishStopped(ReplicaReports.failure(failure));
			}
		}
		finally {
			// Close in a finally block, because publishing the failure above runs the
			// fatal-error callback, which may throw
			close(mailbox, failure);
		}
	}

	private void close(Mailbox mailbox, @Nullable Throwable failure) {
		try {
			Replica replica = this.node.replica();
			if (replica != null) {
				if (failure != null) {
					replica.stop(ReplicaReports.failure(failure));
				}
				this.context.disk().onLoopStopped(() -> replica.captureState(0));
				closeReplica();
			}
			disconnect();
		}
		finally {
			mailbox.drain((event) -> event.reject("This instance has stopped"));
			if (this.discovery != null) {
				this.discovery.close();
			}
			this.completions.close();
			this.context.transport().close();
		}
	}

	/**
	 * Return the replica. Another thread may use it only once the loop has stopped.
	 */
	@Nullable Replica replica() {
		return this.node.replica();
	}

	private boolean isRunning() {
		return this.node.state() instanceof NodeState.Active;
	}

	private boolean isDiscovering() {
		return this.node.state() instanceof NodeState.Discovering || this.node.state() instanceof NodeState.Resuming;
	}

	private RunningReplica running() {
		return Objects.requireNonNull(this.running);
	}

	void publish() {
		ReplicaReport report = this.node.report();
		if (this.joining != null && this.node.state() instanceof NodeState.Joining) {
			this.publisher.publish(report, this.joining);
		}
		else {
			this.publisher.publish(report, address());
		}
	}

	@Override
	public String address() {
		return this.address.get();
	}

	@Override
	public void assumeIdentity(int memberId, UUID processId) {
		this.context.transport().assumeIdentity(memberId, address(), processId);
	}

	@Override
	public void setGroup(Identity.Group group) {
		this.context.transport().setGroup(group);
	}

	@Override
	public void setPeers(List<Member> peers) {
		this.context.transport().setPeers(peers);
	}

	@Override
	public void resetConnections() {
		this.context.transport().reset();
		this.context.mailbox().dropOutdated();
	}

	@Override
	public ClientNetwork connect(List<String> discovered) {
		ClientTransport transport = this.joinTransport.apply(discovered);
		this.joining = transport;
		if (this.discovery != null) {
			transport.setInstallation(this.discovery.state().installation());
		}
		transport.start();
		return transport;
	}

	@Override
	public void disconnect() {
		if (this.joining != null) {
			// Close on another thread, because closing may wait for the peers
			this.context.threads().newThread("join-closer", this.joining::close).start();
			this.joining = null;
		}
	}

	@Override
	public Replica openReplica(ReplicaOptions options, Storage storage) {
		if (this.running != null) {
			this.stateMachine.restore(0, Snapshot.EMPTY);
		}
		this.publisher.newIncarnation();
		this.running = new RunningReplica(this.context, options, this.clientOptions, this.stateMachine, storage);
		return this.running.replica();
	}

	@Override
	public void closeReplica() {
		running().close();
	}

	@Override
	public void onLeaving(IncarnationEnd transition) {
		ReplicaReport last = this.publisher.last();
		if (transition == IncarnationEnd.REPAIRED) {
			logger.warn(this.publisher.name() + " is being repaired: it gives up its state up to op "
					+ last.appliedNumber() + " and recovers from the other members");
			return;
		}
		logger.info(this.publisher.name() + " is starting a new incarnation because " + transition.reason());
		this.publisher.publish(last.outOfGroup(Status.RECOVERING, last.quorum().reachable(),
				new Condition.Recovering(Phase.NEW_INCARNATION)));
	}

	@Override
	public void onEntered(NodeState.Edge edge) {
		NodeState state = this.node.state();
		publish();
		switch (state) {
			case NodeState.Stopped _ -> this.context.stopRequest().run();
			case NodeState.Repairable _ -> this.stateMachine.stopped();
			case NodeState.Discovering _ when this.discovery != null -> this.discovery.startRoundSoon();
			case NodeState.Outside _, NodeState.Active _ -> {
			}
		}
	}

}
