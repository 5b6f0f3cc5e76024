package dev.viewstamped.simulator.process;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.protocol.client.Completion;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.simulator.EventQueue;
import dev.viewstamped.simulator.workload.SimulatedClient;

/**
 * {@link VrClient} through which the components of a process reach the group. It also
 * stands in for their threads.
 */
public final class ProcessClient implements VrClient {

	private static final long TICK_NANOS = 5_000_000;

	private final SimulatedReplica process;

	private final EventQueue events;

	private final int incarnation;

	public ProcessClient(SimulatedReplica process, EventQueue events) {
		this.process = process;
		this.events = events;
		this.incarnation = process.incarnation();
	}

	public boolean isAlive() {
		return this.process.isUp() && this.process.incarnation() == this.incarnation;
	}

	public boolean isPrimary() {
		return this.process.cachedReport().role() == Role.PRIMARY;
	}

	/**
	 * Return the group's time, as this process estimates it.
	 */
	public long wallClockNanos() {
		return this.process.clock().wallClockNanos()
				+ this.process.cachedReport().statistics().clock().correctionNanos();
	}

	/**
	 * Return how many times as fast as the slowest member's clock this process's runs.
	 */
	double clockLead() {
		return this.process.report().statistics().clock().lead();
	}

	/**
	 * Run an action periodically while the process is alive and not paused.
	 */
	public void onEachTick(Runnable action) {
		this.events.after(TICK_NANOS, () -> {
			if (isAlive()) {
				if (!this.process.isPaused()) {
					action.run();
				}
				onEachTick(action);
			}
		});
	}

	@Override
	public CompletableFuture<Reply> submit(byte[] command, Duration timeout) {
		Outcome<Reply> outcome = new Outcome<>();
		SimulatedClient client = this.process.localClient();
		if (client == null) {
			outcome.failed(new ReplicaUnavailableException("The process has just started"));
		}
		else {
			client.session().submit(command, timeout.toNanos(), outcome);
		}
		return outcome;
	}

	@Override
	public CompletableFuture<QueryReply> query(byte[] query, Consistency consistency, long afterOpNumber,
			Duration timeout) {
		Outcome<QueryReply> outcome = new Outcome<>();
		Objects.requireNonNull(this.process.localClient())
			.session()
			.query(query, consistency, afterOpNumber, timeout.toNanos(), outcome);
		return outcome;
	}

	/**
	 * The outcome of a call as a future.
	 */
	public static final class Outcome<T> extends CompletableFuture<T> implements Completion<T> {

		@Override
		public void succeeded(T reply) {
			complete(reply);
		}

		@Override
		public void failed(VrException ex) {
			completeExceptionally(ex);
		}

	}

}
