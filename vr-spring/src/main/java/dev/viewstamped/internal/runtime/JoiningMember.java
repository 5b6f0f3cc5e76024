package dev.viewstamped.internal.runtime;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import dev.viewstamped.internal.protocol.client.Joiner;
import dev.viewstamped.internal.protocol.client.Joiner.Joined;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.ReplicaOptions;
import dev.viewstamped.internal.status.Diagnosis;
import dev.viewstamped.internal.status.ReplicaReports;
import dev.viewstamped.internal.thread.GroupThreads;
import dev.viewstamped.internal.thread.NonBlockingLog;
import dev.viewstamped.internal.transport.ClientTransport;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Event loop handler for a replica that is not yet in the group. It connects to the
 * members as a client and requests to join. Runs on the first start, or after the replica
 * was removed.
 */
final class JoiningMember implements EventLoop.Handler {

	private static final Log logger = NonBlockingLog.of(ReplicaRuntime.class);

	private final NodePublisher publisher;

	private final ClientTransport transport;

	private final Joiner joiner;

	private final String address;

	private final ReplicaOptions options;

	private final Consumer<Joined> onJoined;

	private final GroupThreads threads;

	/**
	 * Create a joining member that has not contacted the group yet.
	 * @param publisher publishes the status of the join
	 * @param transport the connections to the members, not started yet
	 * @param joiner locates the group and requests a member ID
	 * @param address the address at which peers connect to this process
	 * @param options the replica options
	 * @param onJoined starts the next incarnation once this process has joined
	 * @param threads creates the thread that closes the connections
	 */
	JoiningMember(NodePublisher publisher, ClientTransport transport, Joiner joiner, String address,
			ReplicaOptions options, Consumer<Joined> onJoined, GroupThreads threads) {
		this.publisher = publisher;
		this.transport = transport;
		this.joiner = joiner;
		this.address = address;
		this.options = options;
		this.onJoined = onJoined;
		this.threads = threads;
	}

	@Override
	public void start() {
		this.transport.start();
		publish();
	}

	@Override
	public void handle(LoopEvent event) {
		if (event instanceof LoopEvent.FromMember member) {
			this.joiner.onMessage(member.target(), member.message());
			checkJoined();
		}
		else {
			event.reject("This replica has not joined group '" + this.publisher.group() + "' yet. "
					+ new Diagnosis(this.joiner.waitingFor()).describe(false).message());
		}
	}

	@Override
	public void tick() {
		this.joiner.tick();
		checkJoined();
		if (this.publisher.isDue()) {
			publish();
		}
	}

	@Override
	public boolean flush() {
		this.transport.flush();
		return false;
	}

	@Override
	public void onGap(Mailbox mailbox, long nanos) {
		logger.warn("The new replica at " + this.address + " was paused for about "
				+ TimeUnit.NANOSECONDS.toMillis(nanos) + " ms and is reopening its connections");
		this.transport.reset();
		mailbox.dropOutdated();
	}

	private void checkJoined() {
		Joined joined = this.joiner.joined();
		if (joined != null) {
			closeConnections();
			this.onJoined.accept(joined);
		}
	}

	@Override
	public void onStop(Mailbox mailbox, @Nullable Throwable failure) {
		closeConnections();
	}

	/**
	 * Close the connections on another thread, because closing may wait for the peers.
	 */
	private void closeConnections() {
		this.threads.newThread("join-closer", this.transport::close).start();
	}

	private void publish() {
		Condition condition = this.joiner.waitingFor();
		this.publisher.publish(ReplicaReports.notJoined(this.address, condition, this.options), this.transport);
	}

}
