package dev.viewstamped.internal.embedded.demo;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.status.NodeReport;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Lets a user of the web console crash and restart the replicas of this JVM. It refuses a
 * crash that would lose the replicated state or leave no replica to serve the console.
 * All replicas share one instance, which handles one request at a time.
 */
public final class Demo {

	private static final Log logger = NonBlockingLog.of(Demo.class);

	private final LocalReplicas replicas;

	private final Executor executor;

	private final DemoLoad load;

	/**
	 * The crashed members, each with a future that completes when it has gone down. A
	 * member is removed when its restart is requested.
	 */
	private final Map<Integer, CompletableFuture<?>> crashes = new HashMap<>();

	private final Set<Integer> restarting = new HashSet<>();

	public Demo(LocalReplicas replicas, Executor executor, ScheduledExecutorService scheduler, LongSupplier nanoTime) {
		this.replicas = replicas;
		this.executor = executor;
		this.load = new DemoLoad(
				() -> running().keySet().stream().map(replicas::operations).filter(Objects::nonNull).toList(),
				scheduler, nanoTime);
	}

	public DemoLoad load() {
		return this.load;
	}

	/**
	 * Describe the current members.
	 * @return the members, or none if one of them does not run in this JVM
	 */
	public synchronized List<Replica> replicas() {
		List<Integer> members = members();
		return members.stream().allMatch((memberId) -> memberId < this.replicas.size()) ? members.stream()
			.map((memberId) -> new Replica(memberId, state(memberId),
					(state(memberId) == State.RUNNING) ? crashRefusal(memberId) : null))
			.toList() : List.of();
	}

	/**
	 * Crash a member. It counts as crashed from now on.
	 * @param memberId the ID of a current member
	 * @param trigger delays the crash until it completes, so that the member can still
	 * respond to the request
	 * @return why the crash is refused, or {@code null} if it will happen
	 */
	public synchronized @Nullable String crash(int memberId, CompletableFuture<?> trigger) {
		String refusal = (state(memberId) == State.RUNNING) ? crashRefusal(memberId)
				: "Member " + memberId + " is not running.";
		if (refusal == null) {
			logger.info("Crashing member " + memberId + " at the request of the console");
			this.crashes.put(memberId, trigger.thenRunAsync(() -> this.replicas.crash(memberId), this.executor)
				.exceptionally((failure) -> {
					logger.error("Failed to crash member " + memberId, failure);
					return null;
				}));
		}
		return refusal;
	}

	/**
	 * Restart a crashed member in the background. If that fails, it remains crashed.
	 * @param memberId the ID of a current member
	 * @return why the restart is refused, or {@code null} if it has begun
	 */
	public synchronized @Nullable String restart(int memberId) {
		CompletableFuture<?> crash = this.crashes.remove(memberId);
		if (crash == null) {
			return "Member " + memberId + " has not crashed.";
		}
		this.restarting.add(memberId);
		crash.thenRunAsync(() -> this.replicas.restart(memberId), this.executor)
			.whenComplete((_, failure) -> restarted(memberId, crash, failure));
		return null;
	}

	private synchronized void restarted(int memberId, CompletableFuture<?> crash, @Nullable Throwable failure) {
		this.restarting.remove(memberId);
		if (failure != null) {
			logger.error("Failed to restart member " + memberId, failure);
			this.crashes.put(memberId, crash);
		}
	}

	private State state(int memberId) {
		if (this.crashes.containsKey(memberId)) {
			return State.CRASHED;
		}
		return (this.restarting.contains(memberId) || this.replicas.node(memberId) == null) ? State.STARTING
				: State.RUNNING;
	}

	private @Nullable String crashRefusal(int memberId) {
		List<Integer> members = members();
		List<NodeReport> others = running().entrySet()
			.stream()
			.filter((entry) -> entry.getKey() != memberId && members.contains(entry.getKey()))
			.map((entry) -> entry.getValue().report())
			.toList();
		if (others.isEmpty()) {
			return "Member " + memberId + " is the last replica that can serve the console. Restart another one first.";
		}
		// In memory mode, a view-change quorum of the other members must have the state,
		// because the crashed replica recovers from them
		int needed = configuration().map(Configuration::viewChangeQuorum).orElse(members.size());
		long withState = others.stream().filter(Demo::hasState).count();
		if (others.getFirst().storage() == null && withState < needed) {
			return ("The state is kept in memory only, and would be lost: %s of the other members must have it, but only %s can confirm that. "
					+ "Restart the crashed replicas and wait until they have recovered, or set vr.storage.mode=durable.")
				.formatted(needed, withState);
		}
		return null;
	}

	private static boolean hasState(NodeReport report) {
		ReplicaReport replica = report.replica();
		return replica != null && replica.status().hasLog()
				&& (replica.condition() == null || replica.condition().code() != Code.RECOVERING);
	}

	/**
	 * Return the members of the latest configuration that a replica of this JVM knows.
	 */
	private List<Integer> members() {
		return configuration().map((configuration) -> configuration.members().stream().map(Member::memberId).toList())
			.orElseGet(() -> IntStream.range(0, this.replicas.size()).boxed().toList());
	}

	private Optional<Configuration> configuration() {
		return IntStream.range(0, this.replicas.size())
			.mapToObj(this.replicas::node)
			.filter(Objects::nonNull)
			.map((node) -> Objects.requireNonNull(node.report().replica()).configuration())
			.max(Comparator.comparingLong(Configuration::epoch));
	}

	private synchronized Map<Integer, VrNode> running() {
		Map<Integer, VrNode> running = new TreeMap<>();
		for (int memberId = 0; memberId < this.replicas.size(); memberId++) {
			VrNode node = this.replicas.node(memberId);
			if (node != null && state(memberId) == State.RUNNING) {
				running.put(memberId, node);
			}
		}
		return running;
	}

	/**
	 * The state of a member's application.
	 */
	public enum State {

		RUNNING, CRASHED, STARTING

	}

	/**
	 * A member that runs in this JVM.
	 *
	 * @param memberId the member ID
	 * @param state the state of its application
	 * @param crashRefusal why it may not be crashed although it is running, or
	 * {@code null}
	 */
	public record Replica(int memberId, State state, @Nullable String crashRefusal) {
	}

}
