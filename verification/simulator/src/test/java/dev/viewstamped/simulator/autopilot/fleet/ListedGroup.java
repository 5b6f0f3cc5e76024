package dev.viewstamped.simulator.autopilot.fleet;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorRequest;
import dev.viewstamped.internal.protocol.replica.port.Network;

/**
 * A group with {@code vr.members}, and the steps that {@code members.md} gives its
 * operator.
 */
public final class ListedGroup {

	private final Fleet fleet;

	/** The value of {@code vr.members} for the instances that start from now on. */
	private final List<String> members = new ArrayList<>();

	/** Start the members, and wait until they serve. */
	public ListedGroup(Fleet fleet, int size) {
		this.fleet = fleet;
		List<Integer> hosts = IntStream.range(0, size).mapToObj((index) -> fleet.nextHost()).toList();
		hosts.forEach((host) -> this.members.add(fleet.address(host)));
		hosts.forEach(this::start);
		fleet.settle();
	}

	/** Return the list, which the caller may reorder. */
	public List<String> members() {
		return this.members;
	}

	public Instance start(int host) {
		return this.fleet.resumeWith(host, ListedSettings.member(this.members, this.fleet.address(host)));
	}

	public Instance restart(Instance instance) {
		instance.crash();
		return start(instance.host());
	}

	/** Restart the members one at a time with the present list. */
	public void rollOut() {
		this.fleet.instances().forEach((it) -> this.fleet.until("it is back", restart(it)::isReady));
	}

	/** Start a standby with {@code vr.join}. */
	public Instance join() {
		int host = this.fleet.nextHost();
		this.fleet.volumes().detach(host);
		Instance standby = this.fleet.resumeWith(host, ListedSettings.joining(this.members));
		this.fleet.until("it is a standby", () -> standby.memberId() >= 0);
		return standby;
	}

	/** Replace a member with a new one, which takes its position in the list. */
	public Instance replace(Instance old) {
		Instance standby = join();
		this.members.set(this.members.indexOf(old.address()), standby.address());
		reconfigure();
		if (old.isUp()) {
			old.crash();
		}
		return standby;
	}

	/** Ask for the listed members until the change is complete. */
	public void reconfigure() {
		long epoch = Objects.requireNonNull(this.fleet.checker().membership()).epoch();
		OperatorRequest request = new OperatorRequest(this.fleet.randomId(), 1, OperatorCommand.RECONFIGURE, epoch,
				List.copyOf(this.members), OperatorRequest.INHERIT);
		this.fleet.until("the change is complete", () -> {
			this.fleet.any().process().input((replica) -> replica.onClientMessage(Network.LOCAL_ORIGIN, request));
			return Objects.requireNonNull(this.fleet.checker().membership()).checkedEpoch() > epoch;
		});
	}

	/** Start a second process with the settings of a member, and a copy of its disk. */
	public Instance startDuplicateOf(Instance original) {
		return this.fleet.startStray(this.fleet.options().durable() ? this.fleet.volumes().copyOf(original) : null,
				(address) -> ListedSettings.member(this.members, original.address()));
	}

}
