package dev.viewstamped.internal.feature.leader;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;

import dev.viewstamped.LeaderLifecycle;
import dev.viewstamped.ReplicatedLocks;
import org.springframework.context.SmartLifecycle;

/**
 * Application-level leader election by distributed locks: runs a candidate for each role
 * of this instance's {@link LeaderLifecycle} beans. An instance that stops gives its
 * roles away first, while all that its beans use still works.
 */
public final class LeaderElection implements SmartLifecycle {

	private final ReplicatedLocks locks;

	private final Duration lease;

	private final Map<String, List<LeaderLifecycle>> roles = new LinkedHashMap<>();

	private final ThreadFactory threads;

	private volatile boolean detached;

	private volatile List<Candidate> candidates = List.of();

	/**
	 * Create an election.
	 * @param locks grants leadership
	 * @param lease how long the locks of a process last unless it renews them
	 * @param beans what a leader starts, in this order
	 * @param threads creates the threads for roles and for calls of beans
	 */
	public LeaderElection(ReplicatedLocks locks, Duration lease, List<LeaderLifecycle> beans, ThreadFactory threads) {
		this.locks = locks;
		this.lease = lease;
		this.threads = threads;
		beans.forEach((bean) -> this.roles.computeIfAbsent(bean.role(), (role) -> new ArrayList<>())
			.add(new DetachableLeader(bean, () -> this.detached)));
	}

	/**
	 * Never start or stop a bean again, in order to simulate a crash.
	 */
	public void detachBeans() {
		this.detached = true;
	}

	@Override
	public void start() {
		List<Candidate> candidates = new ArrayList<>();
		this.roles
			.forEach((role, beans) -> candidates.add(new Candidate(role, beans, this.locks, this.lease, this.threads)));
		this.candidates = candidates;
		candidates.forEach((candidate) -> this.threads.newThread(candidate).start());
	}

	@Override
	public void stop(Runnable callback) {
		CompletableFuture<?>[] ends = this.candidates.stream().map(Candidate::stop).toArray(CompletableFuture[]::new);
		this.candidates = List.of();
		CompletableFuture.allOf(ends).thenRun(callback);
	}

	@Override
	public void stop() {
		stop(() -> {
		});
	}

	@Override
	public boolean isRunning() {
		return !this.candidates.isEmpty();
	}

}
