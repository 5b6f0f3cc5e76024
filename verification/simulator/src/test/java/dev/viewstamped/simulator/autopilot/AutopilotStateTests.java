package dev.viewstamped.simulator.autopilot;

import java.util.List;
import java.util.Set;

import dev.viewstamped.internal.node.Node;
import dev.viewstamped.internal.node.NodeState;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.simulator.autopilot.fleet.Instance;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

import static dev.viewstamped.simulator.autopilot.fleet.FleetOptions.SECOND;

/**
 * Stories for the transitions and rules that random runs rarely reach.
 */
@DisabledIfSystemProperty(named = "seed", matches = ".+")
@Tag("thorough")
class AutopilotStateTests extends DefaultSettingsStories {

	@Test
	void suspendedReplicasJoinTheOtherGroupWhenTheyAreRepaired() {
		this.fleet.run(1, (fleet) -> {
			suspendSecondGroup().forEach((it) -> it.process().command(Node::repair));
			fleet.settle();
		});
	}

	@Test
	void replicaThatHasFailedCannotBeRepaired() {
		this.fleet.run(1, (fleet) -> {
			Instance running = fleet.member(0);
			List<Instance> suspended = suspendSecondGroup();
			Instance stopped = suspended.get(1);
			stopped.process().command(Node::onStopping);
			fleet.until("its replica has stopped", () -> stopped.state() instanceof NodeState.AwaitingRepair);
			for (Instance instance : List.of(running, suspended.get(0), stopped)) {
				Node node = instance.process().node();
				node.stop(new Condition.Superseded(instance.memberId()));
				node.proceed();
				node.repair();
				expect(instance.state() instanceof NodeState.Stopped
						&& instance.condition() instanceof Condition.Superseded, "it reports the fault");
				instance.kill();
			}
		});
	}

	@Test
	void suspendedReplicaJoinsASuccessorThatHasItsLog() {
		this.fleet.run(1, (fleet) -> {
			Instance suspended = replaceGroupOfSuspendedReplica(false);
			fleet.until("it serves", suspended::isReady);
		});
	}

	@Test
	void suspendedReplicaNeverResumesOnceItHasSeenASuccessor() {
		this.fleet.run(1, (fleet) -> {
			Instance suspended = replaceGroupOfSuspendedReplica(true);
			fleet.later(15);
			fleet.isolate(suspended);
			fleet.later(90);
			expect(suspended.state() instanceof NodeState.Suspended, "it keeps its state for the operator");
		});
	}

	@Test
	void stoppedReplicaJoinsASuccessorThatHasItsLog() {
		this.fleet.run(3, (fleet) -> {
			fleet.settle();
			fleet.later(15);
			Instance survivor = fleet.member(0);
			Instance other = fleet.member(1);
			fleet.member(2).kill();
			fleet.isolate(other);
			fleet.later(3);
			survivor.recover(Set.of(1, 2));
			other.prober().pause(15 * SECOND);
			fleet.later(5);
			other.prober().pause(15 * SECOND);
			fleet.heal();
			fleet.until("the successor has stopped it", () -> other.state() instanceof NodeState.AwaitingRepair);
			fleet.settle();
		});
	}

	@Test
	void joiningInstanceFollowsAGroupWhoseReplicasHaveAllChanged() {
		this.fleet.run(1, (fleet) -> {
			Instance first = fleet.member(0);
			Instance late = fleet.start();
			drop((packet) -> packet.from() == late.host());
			fleet.until("it asks for admission", () -> late.state() instanceof NodeState.Joining);
			fleet.startReady();
			stop(first);
			fleet.packets().setFilter(null);
			fleet.settle();
		});
	}

	@Test
	void heirRetriesUntilItHasBuiltItsGroup() {
		this.fleet.template().useDefaults();
		this.fleet.template().usesFeatures = true;
		this.fleet.run(5, (fleet) -> {
			crashAndRestart(continueAndDiscard());
			fleet.failToBuild(true);
			fleet.packets().setFilter(null);
			fleet.later(40);
			expect(fleet.instances().stream().noneMatch(Instance::isReady), "no empty group forms");
			fleet.failToBuild(false);
			fleet.settle();
			expect(!fleet.continuity().hasLostWrites(), "no write is lost");
		});
	}

	private List<Instance> suspendSecondGroup() {
		List<Instance> younger = formSecondGroup(this.fleet.member(0));
		this.fleet.heal();
		this.fleet.until("they yield",
				() -> younger.stream().allMatch((it) -> it.state() instanceof NodeState.Suspended));
		this.fleet.later(5);
		this.fleet.dns().repair();
		return younger;
	}

	/**
	 * Let two members of a second group yield, and an operator continue the third.
	 * @param lacksEntry whether the third has missed an entry
	 * @return one of the two
	 */
	private Instance replaceGroupOfSuspendedReplica(boolean lacksEntry) {
		Instance older = this.fleet.member(0);
		List<Instance> younger = formSecondGroup(older);
		Instance suspended = younger.get(0);
		Instance survivor = younger.get(2);
		this.fleet.later(15);
		this.fleet.isolate(survivor);
		if (lacksEntry) {
			// The admission of a standby is an entry that no client has written
			this.fleet.startReady();
		}
		this.fleet.heal();
		this.fleet.isolate(survivor);
		this.fleet.later(15);
		expect(suspended.state() instanceof NodeState.Suspended, "it has yielded");
		older.kill();
		survivor.recover(Set.of(0, 1));
		this.fleet.later(5);
		this.fleet.heal();
		return suspended;
	}

}
