package dev.viewstamped.simulator.autopilot.fleet;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import static dev.viewstamped.simulator.autopilot.fleet.FleetOptions.SECOND;

/**
 * The platform that runs a {@link Fleet} as a Kubernetes Deployment would. A pod is in
 * DNS before its process starts, a process restarts in its pod, and the address vanishes
 * with the pod. In durable mode, the replacement of an evicted or stopped pod gets its
 * volume, at a new address. All other new pods get empty ones.
 */
public final class Deployment {

	private static final double BOOT_SECONDS = 2;

	/** Longer than a drain, and than the silence after which a member is replaced. */
	private static final double FAULT_SECONDS = 22;

	/** How long the address of a deleted pod still refuses connections. */
	private static final double TEARDOWN_SECONDS = 0.3;

	private static final double STEP_SECONDS = 0.05;

	private final Fleet fleet;

	/** The hosts of the pods that are meant to run, oldest first. */
	private final List<Integer> pods = new ArrayList<>();

	private int partitions;

	private int staleAnswers;

	/** The number of actions that will happen whatever the instances do. */
	private int pending;

	private int rollouts;

	private long lastActionNanos;

	public Deployment(Fleet fleet) {
		this.fleet = fleet;
		fleet.instances().forEach((instance) -> {
			this.pods.add(instance.host());
			fleet.dns().pin(instance.host());
		});
	}

	public void evict(Instance instance) {
		if (delete(instance.host())) {
			replace(List.of(instance.host()));
		}
	}

	public void crash(Instance instance) {
		instance.crash();
		boot(instance.host());
	}

	/**
	 * Power off a node. The platform takes a while to notice.
	 */
	public void loseNode(Instance instance) {
		boolean wanted = this.pods.remove(Integer.valueOf(instance.host()));
		this.fleet.dns().pin(instance.host());
		instance.kill();
		if (this.fleet.options().durable()) {
			instance.volume().machine().loseDisk();
		}
		after(FAULT_SECONDS, () -> {
			this.fleet.dns().unpin(instance.host());
			if (wanted) {
				create();
			}
		});
	}

	public void partition(Instance instance) {
		this.partitions++;
		this.fleet.isolate(instance);
		after(FAULT_SECONDS, () -> {
			if (--this.partitions == 0) {
				this.fleet.heal();
			}
		});
	}

	public void freezeDns() {
		this.staleAnswers++;
		this.fleet.dns().setFrozen(true);
		after(FAULT_SECONDS, () -> this.fleet.dns().setFrozen(--this.staleAnswers > 0));
	}

	/**
	 * Replace the pods one by one, each once its replacement is ready.
	 */
	public void rollOut() {
		this.fleet.template().release++;
		this.rollouts++;
		replaceNext(new ArrayDeque<>(this.pods));
	}

	private void replaceNext(Deque<Integer> old) {
		old.retainAll(this.pods);
		if (old.isEmpty()) {
			this.rollouts--;
			return;
		}
		int surge = create();
		when(() -> !this.pods.contains(surge) || at(surge).filter(Instance::isReady).isPresent(), () -> {
			old.retainAll(this.pods);
			if (this.pods.contains(surge) && !old.isEmpty()) {
				delete(old.remove());
			}
			replaceNext(old);
		});
	}

	/**
	 * Delete all pods, and create as many.
	 * @param cutShort whether the time of the old ones ends just as a replacement has
	 * fetched the state. In durable mode, they lose power at once
	 */
	public void replaceAll(boolean cutShort) {
		List<Instance> old = this.fleet.instances();
		List<Integer> hosts = List.copyOf(this.pods);
		hosts.forEach(this::delete);
		replace(hosts);
		if (cutShort && this.fleet.options().durable()) {
			old.forEach(Instance::kill);
		}
		else if (cutShort) {
			poll(0.001,
					() -> old.stream().noneMatch(Instance::isUp)
							|| this.fleet.instances().stream().anyMatch((it) -> it.hasState() && !old.contains(it)),
					() -> old.stream().filter(Instance::isUp).forEach(Instance::crash));
		}
	}

	/**
	 * Add pods, or delete the oldest ones but one.
	 */
	public void scale(int change) {
		IntStream.range(0, change).forEach((index) -> create());
		for (int i = change; i < 0 && this.pods.size() > 1; i++) {
			delete(this.pods.get(0));
		}
	}

	private void replace(List<Integer> deleted) {
		if (!this.fleet.options().durable()) {
			deleted.forEach((host) -> create());
			return;
		}
		this.pending++;
		when(() -> deleted.stream().allMatch(this.fleet::isFree), () -> {
			this.pending--;
			deleted.stream()
				.map(this.fleet.volumes()::detach)
				.toList()
				.forEach((volume) -> this.fleet.volumes().attach(volume, create()));
		});
	}

	private int create() {
		int host = this.fleet.createPod();
		if (this.fleet.options().durable()) {
			this.fleet.volumes().detach(host);
		}
		this.pods.add(host);
		boot(host);
		return host;
	}

	private void boot(int host) {
		after(BOOT_SECONDS, () -> {
			if (this.pods.contains(host) && this.fleet.isFree(host)) {
				this.fleet.resumeAt(host);
			}
		});
	}

	private boolean delete(int host) {
		if (!this.pods.remove(Integer.valueOf(host))) {
			return false;
		}
		at(host).ifPresent(Instance::stop);
		this.pending++;
		when(() -> this.fleet.isFree(host), () -> {
			this.pending--;
			after(TEARDOWN_SECONDS, () -> {
				this.fleet.endpoints().silence(host);
				this.fleet.dns().unpin(host);
			});
		});
		return true;
	}

	private Optional<Instance> at(int host) {
		return this.fleet.instances().stream().filter((it) -> it.host() == host).findFirst();
	}

	private void after(double seconds, Runnable action) {
		this.pending++;
		this.fleet.events().after((long) (seconds * SECOND), () -> {
			this.pending--;
			act(action);
		});
	}

	private void when(BooleanSupplier condition, Runnable action) {
		poll(STEP_SECONDS, condition, action);
	}

	private void poll(double seconds, BooleanSupplier condition, Runnable action) {
		this.fleet.events().after((long) (seconds * SECOND), () -> {
			if (condition.getAsBoolean()) {
				act(action);
			}
			else {
				poll(seconds, condition, action);
			}
		});
	}

	public void act(Runnable action) {
		this.lastActionNanos = this.fleet.nowNanos();
		action.run();
	}

	/**
	 * Return whether the platform has nothing left to do, and the group has settled.
	 */
	public boolean isDone() {
		return this.pending == 0 && this.rollouts == 0 && this.fleet.isSettled();
	}

	/**
	 * Return for how long neither a fault has been active nor the platform has acted.
	 */
	public long quietNanos() {
		return (this.pending > 0) ? 0 : this.fleet.nowNanos() - this.lastActionNanos;
	}

}
