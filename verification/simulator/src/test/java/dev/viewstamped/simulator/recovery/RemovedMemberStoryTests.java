package dev.viewstamped.simulator.recovery;

import java.util.function.BiConsumer;

import dev.viewstamped.internal.node.Node;
import dev.viewstamped.internal.node.NodeState;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Stories of a configured member that restarts after its group has replaced it. Member 1
 * has missed that change.
 */
@DisabledIfSystemProperty(named = "seed", matches = ".+")
@Tag("thorough")
class RemovedMemberStoryTests {

	@Test
	void recoveryFromBeforeItsRemovalTakesItBack() {
		tell((world, removed) -> {
			world.lose(0, 3);
			world.heal();
			assertThat(world.recover(1, 0, 2)).isInstanceOf(ForcedRecoveryOutcome.Recovered.class);
			world.converge(1, 2);
		});
	}

	@Test
	void faultStopsIt() {
		tell((world, removed) -> {
			removed.stop(new Condition.DiskFailed("full", null));
			removed.proceed();
			assertThat(removed.state()).isInstanceOf(NodeState.Stopped.class);
			assertThat(removed.report().condition()).isInstanceOf(Condition.DiskFailed.class);
		});
	}

	@Test
	void repairDoesNotMakeItAMember() {
		tell((world, removed) -> {
			removed.stop(new Condition.LogMismatch(0, 1));
			removed.proceed();
			removed.repair();
			assertThat(removed.state()).isInstanceOf(NodeState.Running.class);
			world.until("it learns of its removal again", () -> removed.state() instanceof NodeState.Removed);
		});
	}

	private static void tell(BiConsumer<World, Node> story) {
		new World(RecoveryOptions.of(3), false).run((world) -> {
			world.later(1);
			world.isolate(1);
			world.addStandby(0);
			world.reconfigure(0, 0, 1, 3);
			world.later(3);
			world.machine(2).keepRunningWhenRemoved();
			world.wipe(2);
			Node node = world.machine(2).node();
			world.until("it learns of its removal", () -> node.state() instanceof NodeState.Removed);
			assertThat(node.report().condition()).isInstanceOf(Condition.NotAMember.class);
			story.accept(world, node);
		});
	}

}
