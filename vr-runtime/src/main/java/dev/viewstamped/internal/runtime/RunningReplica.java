package dev.viewstamped.internal.runtime;

import java.util.SplittableRandom;

import dev.viewstamped.internal.protocol.client.ClientOptions;
import dev.viewstamped.internal.protocol.client.ClientSession;
import dev.viewstamped.internal.protocol.client.ClientSessions;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.state.StateMachine;

/**
 * One incarnation of a member or standby, with its threads and the local client.
 */
final class RunningReplica {

	private final ReplicaNetwork network;

	private final BackgroundThreads background;

	private final Replica replica;

	private final ClientSessions sessions;

	private final StateMachine stateMachine;

	RunningReplica(LoopContext context, ReplicaOptions options, ClientOptions clientOptions, StateMachine stateMachine,
			Storage storage) {
		this.stateMachine = stateMachine;
		stateMachine.started(options.start().memberId());
		this.network = new ReplicaNetwork(context.transport());
		this.background = new BackgroundThreads(context.mailbox(), context.threads());
		this.replica = new Replica(options, this.network, context.time(), context.random(), stateMachine,
				this.background, storage);
		this.sessions = new ClientSessions(() -> new ClientSession(clientOptions, this.network, context.time(),
				context.random(), new SplittableRandom(context.random().nextLong())), stateMachine.calls()::nameOf);
	}

	Replica replica() {
		return this.replica;
	}

	ClientSessions sessions() {
		return this.sessions;
	}

	void deliver() {
		this.network.deliver(this.replica, this.sessions);
	}

	boolean hasUndelivered() {
		return !this.network.isEmpty();
	}

	long idleNanos(boolean ticked) {
		return Math.min(this.sessions.idleNanos(), this.replica.idleNanos(ticked));
	}

	/**
	 * Abort all work in progress. This application's pending calls fail, and background
	 * tasks deliver no further results.
	 */
	void close() {
		this.stateMachine.stopped();
		this.background.close();
		this.sessions.close();
	}

}
