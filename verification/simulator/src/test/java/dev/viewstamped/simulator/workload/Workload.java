package dev.viewstamped.simulator.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.simulator.history.Invocation;
import dev.viewstamped.simulator.SimulatedTime;
import dev.viewstamped.simulator.SimulatorOptions;
import dev.viewstamped.simulator.history.HistoryChecker;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.ProcessListener;
import dev.viewstamped.simulator.process.SimulatedReplica;

/**
 * The simulated clients, which issue commands and queries until their process dies.
 */
public final class Workload implements ProcessListener {

	private static final long TICK_NANOS = 5_000_000;

	private static final int FIRST_NODE = 100;

	private static final int MAX_PENDING = 40;

	private static final int KEYS = 5;

	private static final long MAX_CLOSE_NANOS = 300_000_000;

	private static final int MAX_VALUE_BYTES = 150;

	private static final double BUSY_PROBABILITY = 0.5;

	private static final double RECONNECT_PROBABILITY = 0.2;

	private final Cluster cluster;

	private final HistoryChecker history;

	private final SimulatedTime time;

	private final SplittableRandom random;

	private final List<SimulatedClient> clients = new ArrayList<>();

	private double requestProbability;

	private long pausedUntilNanos;

	private int lastNode = FIRST_NODE;

	private long lastCommand;

	private long evictions;

	private long repeatedRequests;

	public Workload(Cluster cluster, HistoryChecker history, SimulatedTime time, SplittableRandom random) {
		this.cluster = cluster;
		this.history = history;
		this.time = time;
		this.random = random;
		cluster.setProcessListener(this);
	}

	/**
	 * Start the clients.
	 */
	public void start() {
		this.requestProbability = this.cluster.options().requestProbability();
		for (int i = 0; i < this.cluster.options().clients(); i++) {
			this.clients.add(newExternal());
		}
		tick();
	}

	/**
	 * Kill the process of the first client and start a new one.
	 */
	public void restartExternal() {
		SimulatedClient client = external();
		client.die();
		this.clients.set(this.clients.indexOf(client), newExternal());
	}

	/**
	 * Start additional clients in their own processes, each of which submits one command.
	 * @param count the number of clients
	 */
	public void crowd(int count) {
		for (int i = 0; i < count; i++) {
			SimulatedClient client = newExternal();
			this.clients.add(client);
			client.submit(nextPut());
		}
	}

	/**
	 * Submit a command whose handler takes time.
	 */
	public Invocation submitSlow(SimulatedClient client, long millis, String kind) {
		return client.submit("put k" + this.random.nextInt(KEYS) + " " + millis + RecordingStateMachine.SLOW + kind
				+ "-c" + ++this.lastCommand);
	}

	/**
	 * Resume issuing calls.
	 */
	public void resume() {
		this.requestProbability = BUSY_PROBABILITY;
	}

	/** Issue no calls for a while. */
	public void pauseFor(long nanos) {
		this.pausedUntilNanos = this.time.nowNanos() + nanos;
	}

	/**
	 * Issue about one call per client in the given time.
	 */
	public void callEvery(long nanos) {
		this.requestProbability = (double) TICK_NANOS / nanos;
	}

	/**
	 * Stop issuing calls.
	 */
	public void stop() {
		this.requestProbability = 0;
	}

	/**
	 * Create the local client for a replica process that has started.
	 */
	@Override
	public void started(SimulatedReplica replica) {
		if (this.cluster.options().localClients() && !replica.isWitness()) {
			SimulatedClient client = new SimulatedClient(this.lastNode++, replica, this.cluster, this.history,
					replica.clock());
			replica.setLocalClient(client);
			this.clients.add(client);
		}
	}

	/**
	 * Remove the local client of a replica process that has died.
	 */
	@Override
	public void crashed(SimulatedReplica replica) {
		SimulatedClient client = replica.localClient();
		if (client != null) {
			remove(client);
			replica.setLocalClient(null);
		}
	}

	/**
	 * Crash the process of a random client and start a new one. Messages that the old
	 * client sent may still arrive, and its session remains.
	 * @return {@code false} if no client runs in its own process
	 */
	public boolean crashClient() {
		List<SimulatedClient> some = this.clients.stream().filter(SimulatedClient::isExternal).toList();
		if (some.isEmpty()) {
			return false;
		}
		SimulatedClient client = some.get(this.random.nextInt(some.size()));
		this.cluster.log().note("client " + client.node() + " crashes with " + client.pending() + " calls pending");
		remove(client);
		this.cluster.events().after(this.random.nextLong(MAX_CLOSE_NANOS), client::disconnect);
		this.clients.add(newExternal());
		return true;
	}

	/**
	 * Return how many eviction notices the clients received.
	 */
	public long evictions() {
		return this.evictions + this.clients.stream().mapToLong(SimulatedClient::evictions).sum();
	}

	/**
	 * Return the number of retransmitted requests.
	 */
	public long repeatedRequests() {
		return this.repeatedRequests + this.clients.stream().mapToLong(SimulatedClient::repeatedRequests).sum();
	}

	/**
	 * Pick a random client.
	 * @param random the source of randomness
	 */
	public SimulatedClient pick(RandomGenerator random) {
		return this.clients.get(random.nextInt(this.clients.size()));
	}

	public List<SimulatedClient> clients() {
		return this.clients;
	}

	/**
	 * Return a new, unique command.
	 */
	String nextCommand() {
		String key = "k" + this.random.nextInt(KEYS);
		String value = "c" + ++this.lastCommand;
		if (this.random.nextInt(16) == 0) {
			value += "x".repeat(this.random.nextInt(MAX_VALUE_BYTES));
		}
		int kind = this.random.nextInt(100);
		if (kind < 50) {
			return "put " + key + " " + value;
		}
		if (kind < 75) {
			return "append " + key + " " + value;
		}
		if (kind < 96) {
			return "change " + key + " " + this.random.nextInt(20) + " " + value;
		}
		return (kind < 98) ? "nonsense " + key + " " + value
				: "put " + key + " " + value + "x".repeat(SimulatorOptions.MAX_COMMAND_BYTES);
	}

	/**
	 * Return a new command that writes key {@code k0}.
	 */
	public String nextPut() {
		return "put k0 c" + ++this.lastCommand;
	}

	/**
	 * Return the first client that runs in its own process.
	 */
	public SimulatedClient external() {
		return this.clients.stream().filter(SimulatedClient::isExternal).findFirst().orElseThrow();
	}

	/**
	 * Return whether every client in its own process has had a new command succeed since
	 * the first call of this method. Clients whose command failed submit another one.
	 */
	public boolean allAreServed() {
		boolean all = true;
		for (SimulatedClient client : this.clients) {
			all &= !client.isExternal() || client.isServed(this::nextPut);
		}
		return all;
	}

	private SimulatedClient newExternal() {
		long drift = this.cluster.options().maxDriftPartsPerMillion();
		return new SimulatedClient(this.lastNode++, null, this.cluster, this.history,
				this.time.clock(this.random.nextLong(1L << 40), 0, this.random.nextLong(-drift, drift + 1)));
	}

	private void remove(SimulatedClient client) {
		client.die();
		this.clients.remove(client);
		this.evictions += client.evictions();
		this.repeatedRequests += client.repeatedRequests();
	}

	private void tick() {
		for (SimulatedClient client : List.copyOf(this.clients)) {
			if (client.isRunning()) {
				if (this.random.nextDouble() < RECONNECT_PROBABILITY) {
					client.connect();
				}
				client.tick();
				if (client.pending() < MAX_PENDING && this.random.nextDouble() < this.requestProbability
						&& this.time.nowNanos() >= this.pausedUntilNanos) {
					call(client);
				}
			}
		}
		this.cluster.events().after(TICK_NANOS, this::tick);
	}

	private void call(SimulatedClient client) {
		int kind = this.random.nextInt(100);
		if (kind < 70) {
			client.submit(nextCommand());
			return;
		}
		boolean leases = this.cluster.options().leases();
		Consistency consistency = (kind < 85) ? ((leases && kind < 80) ? Consistency.LEASE : Consistency.LINEARIZABLE)
				: (kind < 90) ? Consistency.STALE : Consistency.CAUSAL;
		if (consistency == Consistency.CAUSAL && this.random.nextBoolean()) {
			client.learnFrom(pick(this.random));
		}
		client.query("get k" + this.random.nextInt(KEYS), consistency);
	}

}
