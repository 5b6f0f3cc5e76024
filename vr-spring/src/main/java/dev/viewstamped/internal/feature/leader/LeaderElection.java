package dev.viewstamped.internal.feature.leader;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import dev.viewstamped.LeaderLifecycle;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.spi.Stage;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.thread.GroupThreads;
import org.apache.commons.logging.Log;

/**
 * Application-level leader election by distributed locks. Runs one candidate for each
 * role of this instance's {@link LeaderLifecycle} beans. On shutdown, the instance gives
 * up its roles before the group stops, so that the beans can still use it as they stop.
 */
public final class LeaderElection implements GroupExtension {

	private static final Log logger = NonBlockingLog.of(LeaderElection.class);

	private final Supplier<ReplicatedLocks> locks;

	private final Supplier<List<LeaderLifecycle>> beans;

	private final Duration lease;

	private final Duration stopTimeout;

	private final ThreadFactory threads;

	private final BooleanSupplier killed;

	private volatile List<Candidate> candidates = List.of();

	/**
	 * Create an election. The suppliers are called when it starts, because their results
	 * depend on the group.
	 * @param locks supplies the locks that grant leadership
	 * @param beans supplies the beans that a leader starts, in start order
	 * @param lease how long the locks of a process last unless it renews them
	 * @param stopTimeout how long to wait for the beans on shutdown
	 * @param threads creates the threads for the candidates and the beans
	 * @param killed whether the group was killed, after which no bean is started or
	 * stopped
	 */
	public LeaderElection(Supplier<ReplicatedLocks> locks, Supplier<List<LeaderLifecycle>> beans, Duration lease,
			Duration stopTimeout, ThreadFactory threads, BooleanSupplier killed) {
		this.locks = locks;
		this.beans = beans;
		this.lease = lease;
		this.stopTimeout = stopTimeout;
		this.threads = threads;
		this.killed = killed;
	}

	@Override
	public Stage stage() {
		return Stage.APPLICATION;
	}

	@Override
	public void start() {
		Map<String, List<LeaderLifecycle>> roles = new LinkedHashMap<>();
		for (LeaderLifecycle bean : this.beans.get()) {
			roles.computeIfAbsent(bean.role(), (_) -> new ArrayList<>()).add(new DetachableLeader(bean, this.killed));
		}
		this.candidates = roles.entrySet()
			.stream()
			.map((role) -> new Candidate(role.getKey(), role.getValue(), this.locks.get(), this.lease, this.threads))
			.toList();
		this.candidates
			.forEach((candidate) -> this.threads.newThread(() -> GroupThreads.runUntilDone(candidate)).start());
	}

	@Override
	public void stop() {
		List<Candidate> stopping = this.candidates;
		try {
			resign().get(this.stopTimeout.toNanos(), TimeUnit.NANOSECONDS);
		}
		catch (TimeoutException | ExecutionException _) {
			logger.warn("The leader beans did not stop within " + this.stopTimeout.toMillis()
					+ " ms. The shutdown continues without them");
			stopping.forEach(Candidate::abandon);
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
		}
	}

	@Override
	public void kill() {
		resign();
	}

	/**
	 * Stop all candidates without waiting for them.
	 * @return a future that completes when all beans have stopped and all roles are free
	 */
	CompletableFuture<Void> resign() {
		CompletableFuture<?>[] terminations = this.candidates.stream()
			.map(Candidate::stop)
			.toArray(CompletableFuture[]::new);
		this.candidates = List.of();
		return CompletableFuture.allOf(terminations);
	}

}
