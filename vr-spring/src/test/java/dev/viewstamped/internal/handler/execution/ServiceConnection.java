package dev.viewstamped.internal.handler.execution;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.timer.Timers;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.thread.GroupThreads;

/**
 * Delivers the calls of a template to a {@link ServiceReplica}, which runs them on one
 * thread of its own.
 */
public final class ServiceConnection implements VrClient, AutoCloseable {

	private static final UUID GROUP = new UUID(1, 2);

	/** The payloads of all calls so far. */
	public final List<byte[]> sent = new CopyOnWriteArrayList<>();

	private final GroupThreads threads = new GroupThreads();

	private final ExecutorService loop = this.threads.singleThread("loop", Thread.NORM_PRIORITY);

	private final ServiceReplica replica;

	private long opNumber;

	public ServiceConnection(ServiceReplica replica) {
		this.replica = replica;
	}

	/**
	 * Create the template of a process that has just started.
	 */
	public VrOperations newCaller() {
		return this.replica.template(this, Duration.ofSeconds(30));
	}

	/**
	 * Run the first timer that is due.
	 */
	public void runTimer() {
		submit(Timers.runCommand(), Duration.ZERO).join();
	}

	public <T> T onReplicaThread(Supplier<T> task) {
		return CompletableFuture.supplyAsync(task, this.loop).join();
	}

	@Override
	public CompletableFuture<Reply> submit(byte[] command, Duration timeout) {
		this.sent.add(command);
		return CompletableFuture.supplyAsync(() -> {
			long op = ++this.opNumber;
			byte[] result = this.replica.apply(op, this.replica.execute(op, command));
			return new Reply(GROUP, GROUP, 0, 0, op, new Viewstamp(0, 0, op), Reply.Outcome.EXECUTED, result);
		}, this.loop);
	}

	@Override
	public CompletableFuture<QueryReply> query(byte[] query, Consistency consistency, long afterOpNumber,
			Duration timeout) {
		this.sent.add(query);
		return CompletableFuture.supplyAsync(() -> {
			this.replica.reach(this.opNumber);
			byte[] result = ServiceReplica.result(this.replica.service().answer(query, Long.MAX_VALUE));
			return new QueryReply(GROUP, GROUP, 1, 0, 0, this.opNumber, result);
		}, this.loop);
	}

	@Override
	public void close() {
		this.loop.shutdownNow();
		this.threads.close();
	}

}
