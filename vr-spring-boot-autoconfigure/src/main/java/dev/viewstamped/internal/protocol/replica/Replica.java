package dev.viewstamped.internal.protocol.replica;

import java.util.random.RandomGenerator;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.internal.protocol.replica.port.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.port.Status;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.state.StateMachine;
import org.jspecify.annotations.Nullable;

/**
 * One replica of the group: the entry point of the protocol. It knows no thread, clock or
 * socket: inputs go in, messages and up-calls come out through ports, and the same inputs
 * give the same outputs. Not thread-safe: the loop that owns it makes one call at a time.
 */
public final class Replica {

	private final ReplicaState state;

	private final Storage storage;

	private final SubProtocols protocols;

	private final ClientMessages clients;

	private final Dispatch dispatch;

	private final EndOfBatch endOfBatch;

	private final Conditions conditions;

	private final ReportBuilder reports;

	/**
	 * Create a replica that has no state yet.
	 * @param options its settings
	 * @param network where its messages go
	 * @param time its clocks
	 * @param random its random source, for identities and jitter
	 * @param stateMachine the service
	 * @param background does what takes long
	 * @param storage where promises are kept
	 */
	public Replica(ReplicaOptions options, Network network, Time time, RandomGenerator random,
			StateMachine stateMachine, BackgroundExecutor background, Storage storage) {
		this.storage = storage;
		this.state = new ReplicaState(options, network, time, random, storage);
		this.protocols = new SubProtocols(this.state, stateMachine, background);
		this.clients = new ClientMessages(this.state, this.protocols);
		this.dispatch = new Dispatch(this.state, this.protocols, this.clients);
		this.endOfBatch = new EndOfBatch(this.state, this.protocols);
		this.conditions = new Conditions(this.state, this.protocols);
		this.reports = new ReportBuilder(this.state, this.protocols);
	}

	/**
	 * Begin: go on from what an earlier process has left in the storage, or else form a
	 * group with the other members, or recover the state from them.
	 */
	public void start() {
		this.state.readClock();
		StoredState stored = this.storage.load();
		if (stored != null) {
			this.protocols.restart.resume(stored);
		}
		else {
			this.protocols.following.start();
		}
		this.protocols.peers.changed();
		tick();
		// Nobody could be heard while the storage was read
		this.protocols.liveness.forget();
	}

	/**
	 * A message from another member, proven to be its sender.
	 * @param message the message
	 */
	public void onMessage(PeerMessage message) {
		if (this.state.status() != Status.STOPPED) {
			this.state.messageCame();
			this.protocols.peers.notice();
			this.dispatch.on(message);
		}
	}

	/**
	 * A message from a client.
	 * @param origin where the answer goes
	 * @param message the message
	 */
	public void onClientMessage(long origin, ClientMessage message) {
		if (this.state.status() != Status.STOPPED) {
			this.state.messageCame();
			this.clients.on(origin, message);
		}
	}

	/**
	 * The link of a client was closed.
	 * @param origin the link
	 */
	public void onClientClosed(long origin) {
		this.clients.forget(origin);
	}

	/**
	 * The link to a member was lost, and no process listens at its address any more. A
	 * hint that saves waiting: if the member is the primary, this replica votes to leave
	 * its view at once, unless the primary is heard again.
	 * @param memberId the member
	 */
	public void onPeerGone(int memberId) {
		if (this.state.status() != Status.STOPPED) {
			this.state.readClock();
			this.protocols.viewChange.onGone(memberId);
		}
	}

	/**
	 * A replica has made a link that is not among those that messages are exchanged with:
	 * if it was replaced, it may not know. If this replica has no state or misses a
	 * quorum, it is the other one that may know of a group, and is dialled to tell.
	 * @param stranger the other one, with an empty address if it has said none
	 */
	public void onStranger(Member stranger) {
		if (this.state.status() != Status.STOPPED) {
			this.state.readClock();
			this.protocols.epochs.onStranger(stranger);
			if (this.state.status() == Status.RECOVERING) {
				this.state.formation().onStranger(stranger.memberId());
			}
		}
	}

	/**
	 * Time has passed. To be called every few milliseconds.
	 */
	public void tick() {
		if (this.state.status() == Status.STOPPED) {
			return;
		}
		this.state.readClock();
		if (this.state.status() == Status.RECOVERING) {
			if (this.state.options().located() == null) {
				this.protocols.genesis.tick();
			}
			if (this.state.status() == Status.RECOVERING && !this.protocols.genesis.isBound()) {
				this.protocols.recovery.tick();
			}
		}
		this.protocols.stateTransfer.tick();
		this.protocols.stateServer.tick();
		this.protocols.viewChange.tick();
		this.protocols.liveness.tick();
		this.protocols.normalCase.tick();
		this.protocols.admission.tick();
		this.protocols.reads.tick();
		this.protocols.clientReads.tick();
		this.protocols.epochs.tick();
		this.protocols.upgrade.tick();
		this.protocols.operators.proceed();
		this.protocols.succession.tick(this.protocols.reconfiguration.warmUp() == null);
		this.protocols.following.tick();
		this.protocols.fence.tick();
		this.state.durability().tick();
	}

	/**
	 * The inputs at hand have been handed over: send what was held back to make batches,
	 * and execute what is committed.
	 * @return whether there is more work to do without further input, by another call
	 */
	public boolean flush() {
		return this.endOfBatch.complete();
	}

	/**
	 * The storage has made durable what was handed over until a flush. Never called from
	 * within a call to the storage.
	 * @param sequence the number that the flush returned
	 */
	public void onStored(long sequence) {
		if (this.state.status() != Status.STOPPED) {
			this.state.readClock();
			this.state.durability().stored(sequence);
			this.protocols.normalCase.advanceCommit();
		}
	}

	/**
	 * The loop did not run for longer than the view-change timeout: what the replica
	 * believes of the others may be long outdated.
	 */
	public void onGap() {
		this.state.readClock();
		this.protocols.liveness.forget();
		this.protocols.viewChange.restartSilence();
		this.protocols.reads.dropLease();
		this.protocols.following.onGap();
		this.state.durability().onGap();
	}

	/**
	 * Whether this life cannot go on and another one could: the group has gone to a later
	 * epoch in which this life has no place, since it is not the one with which the epoch
	 * began, or has no state. The owner of this replica ends this life and begins one
	 * with {@link ReplicaOptions#inGroup}, if its address is among the members there.
	 * Asked after each input.
	 * @return where the group is now; {@code null} while this life goes on
	 */
	public @Nullable GroupLocation relocation() {
		GroupLocation location = this.protocols.epochs.relocation();
		return (location != null) ? location : this.protocols.following.relocation();
	}

	/**
	 * Give the role of the primary to a backup that is up to date, if this replica has
	 * it: it begins the view change itself, so that nobody waits for a time-out. Nothing
	 * happens if it is not the primary or no backup is in contact.
	 */
	public void handOver() {
		if (this.state.status() != Status.STOPPED) {
			this.state.readClock();
			this.protocols.operators.handOver();
		}
	}

	/**
	 * The application is about to stop, as soon as the others can do without this
	 * replica. They are told, so that members that stop together do not wait for each
	 * other; nothing else changes.
	 */
	public void stopping() {
		this.protocols.liveness.stopping();
	}

	/**
	 * Stop for good. The replica ignores all further input.
	 * @param condition why
	 */
	public void stop(Condition condition) {
		this.state.stop(condition);
	}

	/**
	 * The replica at this moment.
	 * @return the report
	 */
	public ReplicaReport report() {
		this.state.readClock();
		return this.reports.report(this.conditions.current());
	}

	/**
	 * Return whether the status, view or epoch has changed since a report was made.
	 * @param report an earlier report
	 * @return whether the report is out of date
	 */
	public boolean differsFrom(ReplicaReport report) {
		return this.state.status() != report.status() || this.state.view() != report.view()
				|| this.state.epoch() != report.configuration().epoch();
	}

}
