package dev.viewstamped.simulator.recovery;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

import dev.viewstamped.internal.protocol.message.EpochStarted;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome.Reason;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.recovery.ForcedRecoveryStoryTests.assertWaits;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Forced recoveries of a group whose instances never return to their addresses.
 */
class InventoryStoryTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	private static final int D = 3;

	private static final int E = 4;

	private static void tell(BiConsumer<World, SimulatedPlatform> story) {
		new World(RecoveryOptions.of(3).continuing(), false).runOnPlatform(story);
	}

	@Test
	void continuesOnceTheOthersAreGoneAndNewPodsConsent() {
		tell((world, platform) -> {
			String token = world.commit(B);
			world.lose(A, C);
			platform.addSilent(A);
			assertWaits(world, B, Reason.SILENT, A);
			platform.delete(A);
			platform.addSilent(D);
			assertWaits(world, B, Reason.UNKNOWN_INSTANCE);
			platform.addWaiting(D);
			world.converge(B);
			assertThat(world.membership(B).ancestry().absent()).as("STORY").isEmpty();
			world.addStandby(B);
			world.addStandby(B);
			assertThat(world.converge(B, D, E)).contains(token);
		});
	}

	/**
	 * All replicas that C knows are gone, but the group lives on in others.
	 */
	@Test
	void survivorThatWasReplacedWithoutKnowingItWaits() {
		tell((world, platform) -> {
			world.isolate(C);
			world.addStandby(A);
			world.until("D votes", () -> world.membership(D).configuration().contains(D));
			world.addStandby(A);
			world.lose(B);
			world.until("E votes", () -> world.membership(E).configuration().contains(E));
			world.lose(A);
			assertWaits(world, C, Reason.UNKNOWN_INSTANCE);
			world.commit(D);
		});
	}

	@Test
	void replacedMemberThatReturnsTooLateConsents() {
		tell((world, platform) -> {
			world.isolate(C);
			world.addStandby(A);
			world.until("D votes", () -> world.membership(D).configuration().contains(D));
			String token = world.commit(D);
			world.lose(A, B);
			assertWaits(world, D, Reason.SILENT, C);
			world.heal();
			assertThat(world.converge(D)).contains(token);
			world.until("C has left to join the successor", () -> !world.machine(C).isUp());
		});
	}

	@Test
	void consentOfAnEarlierProcessDoesNotCount() {
		tell((world, platform) -> {
			platform.afterEachInventory(() -> platform.addWaiting(D));
			world.lose(A, C);
			assertWaits(world, B, Reason.BUSY);
		});
	}

	@Test
	void failedInventoryBlocksAllButAnOperator() {
		tell((world, platform) -> {
			platform.afterEachInventory(() -> {
				throw new IllegalStateException("Forbidden");
			});
			world.lose(A, C);
			assertWaits(world, B, Reason.NO_PROOF);
			world.recover(B, A, C);
			world.converge(B);
		});
	}

	@Test
	void standbyWithTheMostRecentLogIsTheSurvivor() {
		tell((world, platform) -> {
			world.addStandby(A);
			world.isolate(C);
			String token = world.commit(A);
			world.later(1);
			world.lose(A, B);
			world.later(40);
			assertWaits(world, C, Reason.SILENT, D);
			world.heal();
			assertThat(world.converge(D)).contains(token);
			world.until("C has left to join the successor", () -> !world.machine(C).isUp());
		});
	}

	@Test
	void oneOfManyEqualSurvivorsContinuesAndTheOthersFollow() {
		for (long seed = 1; seed <= 10; seed++) {
			RecoveryOptions options = new RecoveryOptions(seed, 3, seed % 3 == 0, true, MemberKind.FULL, 1000,
					RecoveryOptions.TIMEOUT_NANOS / 2);
			new World(options, false).runOnPlatform((world, platform) -> {
				IntStream.range(0, 5).forEach((standby) -> world.addStandby(A));
				String token = world.commit(A);
				world.later(1);
				world.lose(A, B, C);
				world.until("all others have left to join the successor", () -> world.running().size() == 1);
				assertThat(world.converge(world.running().get(0).memberId())).contains(token);
			});
		}
	}

	@Test
	void survivorThatLacksTheStartOfAnEpochNamesTheMembersToConfirm() {
		new World(RecoveryOptions.of(3), false).runOnPlatform((world, platform) -> {
			world.addStandby(A);
			String token = world.commit(C);
			for (int from : List.of(A, B, D)) {
				world.drop(from, C, Prepare.class, NewState.class);
			}
			world.machine(B).input((replica) -> replica.announce(Lifecycle.STOPPING));
			world.until("C is between epochs", () -> world.machine(C).report().status() == Status.TRANSITIONING);
			world.lose(A, B, D);
			world.later(10);
			assertThat(world.machine(C).report().condition()).as("STORY")
				.isEqualTo(new Condition.NoQuorum(1, 3, true, List.of(A, B, D)));
			world.recover(C, A, B, D);
			assertThat(world.converge(C)).contains(token);
		});
	}

	@Test
	void replacedSurvivorNamesTheMembersToConfirm() {
		new World(RecoveryOptions.of(3), false).runOnPlatform((world, platform) -> {
			String token = world.commit(C);
			world.isolate(C);
			world.addStandby(A);
			world.until("D votes", () -> world.membership(D).configuration().contains(D));
			world.heal();
			for (int from : List.of(A, B, D)) {
				world.drop(from, C, EpochStarted.class);
			}
			world.until("C is between epochs", () -> world.machine(C).report().status() == Status.TRANSITIONING);
			world.lose(A, B, D);
			world.later(10);
			assertThat(world.machine(C).report().condition()).as("STORY")
				.isEqualTo(new Condition.NoQuorum(2, 3, true, List.of(A, B, D)));
			world.recover(C, A, B, D);
			assertThat(world.converge(C)).contains(token);
		});
	}

	@Test
	void byDefaultEverySurvivorWaitsAndNamesTheMembersToConfirm() {
		new World(RecoveryOptions.of(3), false).runOnPlatform((world, platform) -> {
			world.addStandby(A);
			world.later(1);
			world.lose(A, C);
			world.later(40);
			assertThat(world.running()).hasSize(2)
				.allSatisfy((survivor) -> assertThat(survivor.report().condition())
					.isEqualTo(new Condition.NoQuorum(1, 3, true, List.of(A, C))));
			world.recover(D, A, C);
			world.converge(D);
		});
	}

}
