package dev.viewstamped.simulator.story;

import java.util.Arrays;
import java.util.function.Predicate;

import dev.viewstamped.internal.protocol.message.OperatorReply;
import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.SimulatorOptions;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.SimulatedReplica;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * The {@link Story} steps for reconfiguration.
 *
 * @param <S> the story type
 */
public abstract class ChangeStory<S extends ChangeStory<S>> extends FaultStory<S> {

	private static final long MAX_TIMEOUTS = 40;

	ChangeStory(SimulatorOptions options) {
		super(options);
	}

	/**
	 * Expect a condition to hold within a bounded time.
	 * @param goal a description of the condition
	 * @param condition the condition
	 */
	public S eventually(String goal, Predicate<Cluster> condition) {
		return perform(() -> this.simulator.until(goal, () -> condition.test(this.simulator.cluster()),
				this.simulator.timeouts(MAX_TIMEOUTS)));
	}

	/**
	 * Have new machines join as standbys, one at a time.
	 * @param ids the member IDs that the group assigns to them
	 */
	public S join(int... ids) {
		for (int id : ids) {
			perform(() -> this.simulator.cluster().join(address(id)));
			eventually("a standby gets id " + id, (cluster) -> {
				SimulatedReplica replica = cluster.find(id);
				return replica != null && replica.isUp() && this.simulator.operator().isStandby(replica);
			});
		}
		return self();
	}

	/**
	 * Have an operator request a reconfiguration, retrying until a reply arrives.
	 * @param ids the new members
	 */
	public S reconfigure(int... ids) {
		return perform(() -> this.simulator.operator()
			.requestReconfiguration(Arrays.stream(ids).mapToObj((id) -> replica(id).address()).toList()));
	}

	/**
	 * Have an operator request a reconfiguration through the given member, retrying
	 * through any member until a reply arrives.
	 * @param via the member that receives the first request
	 * @param ids the new members
	 */
	public S reconfigureAt(int via, int... ids) {
		return perform(() -> this.simulator.operator()
			.requestReconfiguration(Arrays.stream(ids).mapToObj((id) -> replica(id).address()).toList(), replica(via)));
	}

	/**
	 * Have an operator request a limit of the replication quorum for the same members,
	 * retrying until a reply arrives.
	 * @param replicationQuorumMax the limit
	 * @param via the member that receives the first request
	 */
	public S limitReplicationQuorum(int replicationQuorumMax, int via) {
		return perform(() -> this.simulator.operator().requestLimit(replicationQuorumMax, replica(via)));
	}

	/**
	 * Send an operator's request for a leadership transfer to a member.
	 */
	public S requestTransfer(int via) {
		return perform(() -> this.simulator.operator().requestTransfer(replica(via)));
	}

	/**
	 * Send an operator's request for a leadership transfer to a chosen member.
	 */
	public S requestTransfer(int via, int successor) {
		return perform(() -> this.simulator.operator().requestTransfer(replica(via), replica(successor)));
	}

	/**
	 * Stop the operator from retrying.
	 */
	public S operatorStopsRetrying() {
		return perform(this.simulator.operator()::stop);
	}

	/**
	 * Expect a reply to the operator's latest request.
	 */
	public S operatorReceives(Outcome outcome) {
		eventually("the operator receives a response", (cluster) -> reply() != null);
		return perform(() -> {
			OperatorReply reply = reply();
			check(reply != null && reply.outcome() == outcome, "STORY", "%s should be %s", reply, outcome);
		});
	}

	/**
	 * Expect the given replicas to become normal members of an epoch.
	 */
	public S eventuallyInEpoch(long epoch, int... ids) {
		return eventually("members " + Arrays.toString(ids) + " are normal in epoch " + epoch,
				(cluster) -> Arrays.stream(ids)
					.allMatch((id) -> cluster.replica(id).isNormal()
							&& cluster.replica(id).report().configuration().epoch() == epoch));
	}

	/**
	 * Expect the epoch change to complete.
	 */
	public S eventuallyChecked(long epoch) {
		return eventually("epoch " + epoch + " is checked", (cluster) -> cluster.epochs().isChecked(epoch));
	}

	/**
	 * Expect the given replaced replicas to retire.
	 */
	public S eventuallyRetired(int... ids) {
		return eventually("members " + Arrays.toString(ids) + " have retired", (cluster) -> Arrays.stream(ids)
			.allMatch((id) -> cluster.replica(id).isUp() && cluster.replica(id).report().status() == Status.RETIRED));
	}

	/**
	 * Shut down the given retired replicas permanently.
	 */
	public S switchOff(int... ids) {
		return perform(() -> Arrays.stream(ids).forEach((id) -> replica(id).decommission()));
	}

	private @Nullable OperatorReply reply() {
		return this.simulator.operator().lastReply();
	}

	static String address(int id) {
		return "machine" + id + ":8080";
	}

}
