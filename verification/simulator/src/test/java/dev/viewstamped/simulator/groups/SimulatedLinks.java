package dev.viewstamped.simulator.groups;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;

import dev.viewstamped.internal.shard.model.ShardEntry;
import dev.viewstamped.internal.shard.routing.ShardLinks;
import org.jspecify.annotations.Nullable;

/**
 * The links of one process to all groups.
 */
final class SimulatedLinks implements ShardLinks {

	private final Deployment deployment;

	private final SimulatedProcess process;

	private final int ownNumber;

	private final SimulatedLink local;

	private final SimulatedLink first;

	private final Map<Target, SimulatedLink> others = new LinkedHashMap<>();

	/**
	 * Create the links.
	 * @param member the member that runs the process, or {@code null} for a client
	 */
	SimulatedLinks(Deployment deployment, SimulatedProcess process, @Nullable SimulatedMember member) {
		this.deployment = deployment;
		this.process = process;
		this.ownNumber = (member != null) ? member.group().number() : 0;
		this.local = (member != null) ? SimulatedLink.local(deployment, process, member) : open(0, null);
		this.first = (this.ownNumber == 0) ? this.local : open(0, null);

		process.onEnd(() -> forEach(SimulatedLink::disconnect));
	}

	private SimulatedLink open(int number, @Nullable UUID id) {
		return SimulatedLink.remote(this.deployment, this.process, this.deployment.group(number), id);
	}

	@Override
	public SimulatedLink local() {
		return this.local;
	}

	@Override
	public SimulatedLink first() {
		return this.first;
	}

	@Override
	public SimulatedLink to(ShardEntry group) {
		if (group.number() == 0 || group.number() == this.ownNumber) {
			return (group.number() == 0) ? this.first : this.local;
		}
		return this.others.computeIfAbsent(new Target(group), (target) -> open(target.number(), target.id()));
	}

	@Override
	public void retain(List<ShardEntry> groups) {
		List<Target> listed = groups.stream().map(Target::new).toList();
		for (Target target : List.copyOf(this.others.keySet())) {
			if (!listed.contains(target)) {
				Objects.requireNonNull(this.others.remove(target)).close();
			}
		}
	}

	void tick() {
		forEach(SimulatedLink::tick);
	}

	private void forEach(Consumer<SimulatedLink> action) {
		action.accept(this.local);
		if (this.first != this.local) {
			action.accept(this.first);
		}
		this.others.values().forEach(action);
	}

	private record Target(int number, @Nullable UUID id) {

		Target(ShardEntry group) {
			this(group.number(), group.id());
		}

	}

}
