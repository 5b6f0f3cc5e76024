package dev.viewstamped.internal.runtime;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

import dev.viewstamped.GroupMonitor;
import dev.viewstamped.internal.protocol.client.ClientOptions;
import dev.viewstamped.internal.protocol.client.ClientSession;
import dev.viewstamped.internal.protocol.client.ClientSessions;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorReply;
import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.model.GroupChange;
import dev.viewstamped.internal.protocol.model.GroupChange.Phase;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.options.PolicyTiming;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.spi.thread.Worker;
import dev.viewstamped.internal.status.NodeReport;
import dev.viewstamped.internal.status.StatusPublisher;
import dev.viewstamped.internal.thread.GroupThreads;
import dev.viewstamped.internal.transport.ClientTransport;
import dev.viewstamped.internal.transport.ConnectionReport;
import dev.viewstamped.internal.transport.MemberAddresses;
import dev.viewstamped.internal.transport.TransportCounters;
import dev.viewstamped.internal.transport.TransportSettings;

/**
 * Runtime of a client, with its connections and event loop. It serves an application
 * without a replica, or connects an application to a further group. Thread-safe.
 */
public final class ClientRuntime implements NodeRuntime {

	private static final OperatorReply REFUSAL = new OperatorReply(new UUID(0, 0), 0, Outcome.INVALID,
			"This application is only a client of the group. Send the request to the endpoint of a member", 0,
			new GroupChange(0, Phase.NONE, List.of(), null));

	private final ClientTransport transport;

	private final Mailbox mailbox;

	private final EventLoop loop;

	private final VrClient client;

	private final VrClient secondClient;

	private final StatusPublisher status;

	private final Worker discovery;

	private boolean started;

	/**
	 * Create a runtime that has not been started.
	 * @param clientOptions the client options
	 * @param transportSettings the connection settings
	 * @param addresses the member addresses
	 * @param allowance bounds the calls of this process
	 * @param commandNames returns the name of an encoded command
	 * @param longPauseNanos how long the loop may pause before the messages that have
	 * arrived meanwhile are outdated
	 * @param time the clocks
	 * @param random the source of IDs and challenges, which must be unpredictable and
	 * thread-safe
	 * @param threads creates the threads
	 */
	public ClientRuntime(ClientOptions clientOptions, TransportSettings transportSettings, MemberAddresses addresses,
			CallAllowance allowance, Function<byte[], String> commandNames, long longPauseNanos, Time time,
			RandomGenerator random, GroupThreads threads) {
		Mailbox mailbox = new Mailbox(transportSettings.maxQueueBytes());
		this.mailbox = mailbox;
		this.discovery = new Worker(threads, "discovery");
		CompletionThreads completions = new CompletionThreads(threads, mailbox::wakeIfNotEmpty, time::monotonicNanos);
		this.transport = new ClientTransport(transportSettings, addresses, mailbox, mailbox.selector(), random,
				time::monotonicNanos, threads);
		EventLoop.CachedTime loopTime = new EventLoop.CachedTime(time);
		ClientSessions sessions = new ClientSessions(() -> new ClientSession(clientOptions, this.transport, loopTime,
				random, new SplittableRandom(random.nextLong())), commandNames);
		this.status = new StatusPublisher(new NodeReport(transportSettings.group(), null, -1, null, List.of(),
				new TransportCounters(0, 0, 0, 0), null), (task) -> threads.newThread("status", task).start());
		Outage outage = new Outage(time::monotonicNanos);
		ClientLoop handler = new ClientLoop(transportSettings.group(), sessions, this.transport, completions,
				time::monotonicNanos, longPauseNanos, outage.andThen(this.status::publish), threads::reportFatalError);
		this.loop = new EventLoop("client-loop", mailbox, handler, loopTime, longPauseNanos, threads);
		LoopClient calls = new LoopClient(this.loop, completions, loopTime, mailbox::onCall, allowance);
		this.client = outage.guard(calls);
		this.secondClient = outage.guard(calls.withSecondSession());
	}

	@Override
	public synchronized void start() {
		if (this.started) {
			throw new IllegalStateException(
					"A stopped client cannot be restarted. Close this application context and start a new one");
		}
		this.started = true;
		this.transport.start();
		this.loop.start();
	}

	@Override
	public synchronized void stop(Duration timeout) {
		this.discovery.stop();
		if (!this.loop.stop(timeout) || !this.started) {
			this.transport.close();
		}
		this.status.stop(timeout);
	}

	@Override
	public void fail(Throwable failure) {
		this.mailbox.put(new LoopEvent.ThreadFailed(failure));
	}

	/**
	 * Fail the pending calls and close the connections, without waiting for either.
	 */
	public void requestStop() {
		this.loop.requestStop();
	}

	/**
	 * Start a background thread that looks up the instances and connects to them whenever
	 * no primary is known. An open connection is kept even if the lookup omits its
	 * address.
	 */
	public void discover(DiscoverySettings settings) {
		AddressLookup lookup = new AddressLookup(settings.lookup());
		this.discovery.startRepeating(() -> {
			List<String> found = hasPrimary() ? List.of() : lookup.addresses();
			if (!found.isEmpty() && !hasPrimary()) {
				connectTo(Stream
					.concat(found.stream(),
							report().connections()
								.stream()
								.filter(ConnectionReport::connected)
								.map(ConnectionReport::address))
					.toList());
			}
			return Duration.ofNanos(PolicyTiming.SEARCH_INTERVAL_NANOS);
		});
	}

	/**
	 * Connect to the given members in addition to the initial addresses. Never blocks.
	 * @param addresses the addresses of all current members, each as host:port
	 */
	public void connectTo(List<String> addresses) {
		this.mailbox.put(new LoopEvent.Members(
				addresses.stream().map((address) -> new Member(TransportSettings.NO_MEMBER, address)).toList()));
	}

	/**
	 * Return whether a primary has been confirmed recently, and a member is connected
	 * that can take calls for it. Never blocks.
	 * @return {@code false} if calls would have to wait for the group
	 */
	public boolean hasPrimary() {
		NodeReport report = report();
		return isRunning() && report.primary() >= 0
				&& report.connections().stream().anyMatch(ConnectionReport::connected);
	}

	public boolean isRunning() {
		return this.loop.isRunning();
	}

	@Override
	public NodeReport report() {
		return this.status.report();
	}

	@Override
	public GroupMonitor monitor() {
		return this.status;
	}

	@Override
	public VrClient client() {
		return this.client;
	}

	@Override
	public VrClient secondClient() {
		return this.secondClient;
	}

	/**
	 * Reject all operator requests, because members do not accept them from a client.
	 */
	@Override
	public CompletableFuture<OperatorReply> operate(OperatorCommand command, long expectedEpoch, List<String> members,
			int replicationQuorumMax, Duration timeout) {
		return CompletableFuture.completedFuture(REFUSAL);
	}

}
