package dev.viewstamped.simulator.autopilot;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import dev.viewstamped.internal.diagnostics.ForcedRecoveryText;
import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.Join;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.message.Pong;
import dev.viewstamped.internal.protocol.message.ProposeSuccessor;
import dev.viewstamped.internal.protocol.message.RecoveryResponse;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.simulator.autopilot.fleet.GroupChecker;
import dev.viewstamped.simulator.autopilot.fleet.Instance;
import dev.viewstamped.simulator.autopilot.fleet.Template;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/**
 * What becomes of sessions, locks and fencing tokens when a group continues by itself.
 */
@DisabledIfSystemProperty(named = "seed", matches = ".+")
@Tag("thorough")
class AutopilotContinuityTests extends DefaultSettingsStories {

	@Test
	void survivorWithAMapWaitsForTheOperator() {
		this.fleet.template().expendable = false;
		this.fleet.run(3, (fleet) -> {
			fleet.load(5);
			Instance survivor = fleet.member(2);
			fleet.isolate(survivor);
			fleet.later(3);
			List.of(fleet.member(0), fleet.member(1)).forEach(this::crashAndRestart);
			fleet.heal();
			fleet.later(60);
			expectCondition(survivor, "waits for you", "VR_ONSTATELOSS=continue", "/actuator/vr/recovery");
			survivor.recover(Set.of());
			fleet.settle();
		});
	}

	@Test
	void copyOfAMapWaitsForTheOperator() {
		this.fleet.template().expendable = false;
		this.fleet.run(4, (fleet) -> {
			fleet.settle();
			Instance removed = fleet.member(3);
			fleet.isolate(removed);
			fleet.until("it is dismissed", () -> membership().standbys().isEmpty());
			drop((packet) -> packet.message() instanceof Join);
			fleet.heal();
			fleet.until("it has given up its replica", () -> !removed.hasState());
			fleet.instances().stream().filter((it) -> it != removed).forEach(this::crashAndRestart);
			fleet.packets().setFilter(null);
			fleet.later(60);
			expectCondition(removed, "has kept a copy", "/actuator/vr/recovery");
			expectCondition(fleet.instances().getLast(), removed.address() + " has kept a copy");
			removed.recover(Set.of());
			fleet.settle();
		});
	}

	@Test
	void groupWithAMapDoesNotResumeOnceItHasYielded() {
		this.fleet.template().expendable = false;
		this.fleet.run(1, (fleet) -> {
			Instance older = fleet.member(0);
			List<Instance> younger = formSecondGroup(older);
			fleet.heal();
			fleet.until("they yield", () -> younger.stream().noneMatch(Instance::isReady));
			older.kill();
			fleet.later(90);
			expect(younger.stream().noneMatch(Instance::isReady), "they lack the writes of the older group");
		});
	}

	@Test
	void memberThatHasYieldedAloneJoinsItsGroupAgain() {
		this.fleet.template().expendable = false;
		this.fleet.run(1, (fleet) -> {
			Instance older = fleet.member(0);
			List<Instance> younger = formSecondGroup(older);
			fleet.later(3);
			fleet.heal();
			cut(older, younger.get(0));
			cut(older, younger.get(1));
			fleet.until("it yields", () -> !younger.get(2).isReady());
			older.kill();
			fleet.later(60);
			fleet.settle();
		});
	}

	@Test
	void survivorThatWasCutOffEndsAllSessions() {
		continueAfterPartition((members) -> {
		});
	}

	@Test
	void operatorsRecoveryFromAnIncompleteLogEndsAllSessions() {
		this.fleet.template().expendable = false;
		this.fleet.template().usesFeatures = true;
		this.fleet.run(3, (fleet) -> {
			GroupChecker first = logIn();
			Instance survivor = fleet.member(2);
			fleet.isolate(survivor);
			fleet.later(20);
			List.of(fleet.member(0), fleet.member(1)).forEach(this::crashAndRestart);
			fleet.heal();
			fleet.later(20);
			survivor.recover(Set.of());
			fleet.settle();
			expect(!Objects.requireNonNull(survivor.report().recovered()).automatic(), "the operator has forced it");
			expect(!fleet.continuity().isAnyoneLoggedIn(survivor, first), "nobody is logged in");
		});
	}

	/**
	 * A proxy or a firewall closes the connections at the start of the partition.
	 */
	@Test
	void closedConnectionsProveNoExit() {
		continueAfterPartition(
				(members) -> members.forEach((it) -> this.fleet.endpoints().closeAt(it.host(), it.memberId())));
	}

	private void continueAfterPartition(Consumer<List<Instance>> beforePartition) {
		this.fleet.template().usesFeatures = true;
		this.fleet.run(3, (fleet) -> {
			GroupChecker first = logIn();
			Instance survivor = fleet.member(2);
			List<Instance> others = List.of(fleet.member(0), fleet.member(1));
			beforePartition.accept(others);
			fleet.isolate(survivor);
			fleet.later(20);
			fleet.heal();
			others.forEach(this::crashAndRestart);
			fleet.settle();
			String text = ForcedRecoveryText.of(Objects.requireNonNull(survivor.report().recovered()));
			expect(text.contains("out of contact for 20.") && text.contains("sessions"), "it says so: " + text);
			expect(!fleet.continuity().isAnyoneLoggedIn(survivor, first), "nobody is logged in");
		});
	}

	@Test
	void survivorThatSeemsCaughtUpEndsAllSessions() {
		this.fleet.template().usesFeatures = true;
		this.fleet.run(3, (fleet) -> {
			GroupChecker first = logIn();
			List<Instance> others = List.of(fleet.member(0), fleet.member(1));
			others.forEach(Instance::crash);
			fleet.later(15);
			others.forEach((it) -> fleet.startAt(it.host()));
			fleet.settle();
			expect(!fleet.continuity().isAnyoneLoggedIn(fleet.any(), first), "nothing proves its log complete");
			expect(outOfContactSeconds(fleet.member(2)) < 1, "the time after the exits does not count");
			fleet.later(10);
		});
	}

	@Test
	void exitIsNoProofOnceTheSurvivorHasHelpedThatMemberToRecover() {
		this.fleet.template().usesFeatures = true;
		this.fleet.run(3, (fleet) -> {
			logIn();
			Instance survivor = fleet.member(2);
			Instance crashed = fleet.member(1);
			crashed.crash();
			fleet.later(0.2);
			cut(survivor, fleet.member(0));
			fleet.later(0.3);
			AtomicBoolean responded = new AtomicBoolean();
			drop((packet) -> {
				responded.compareAndSet(false,
						packet.from() == survivor.host() && packet.message() instanceof RecoveryResponse);
				return responded.get() && packet.to() == survivor.host();
			});
			fleet.startAt(crashed.host());
			await(responded::get);
			fleet.later(0.02);
			restartOthersAfterPartition(survivor);
		});
	}

	@Test
	void exitIsNoProofOnceThatMemberMayHaveRecoveredOutOfReach() {
		this.fleet.template().members = 5;
		this.fleet.template().usesFeatures = true;
		this.fleet.run(5, (fleet) -> {
			logIn();
			Instance survivor = fleet.member(4);
			for (Instance crashed : List.of(fleet.member(1), fleet.member(2))) {
				crashed.crash();
				fleet.later(0.2);
				cut(survivor, crashed);
				fleet.until("it has recovered", fleet.startAt(crashed.host())::isReady);
				fleet.later(2);
			}
			restartOthersAfterPartition(survivor);
		});
	}

	@Test
	void leavingStandbyExpectsASuccessorThatHasNotAskedIt() {
		this.fleet.template().usesFeatures = true;
		this.fleet.run(4, (fleet) -> {
			logIn();
			Instance leaving = release(3);
			List<Instance> crashed = List.of(fleet.member(0), fleet.member(1));
			crashed.forEach(Instance::crash);
			fleet.later(0.2);
			fleet.isolate(leaving);
			crashed.forEach((it) -> fleet.startAt(it.host()));
			restartOthersAfterPartition(leaving);
		});
	}

	/**
	 * Let the others serve without an instance, and then lose their state.
	 */
	private void restartOthersAfterPartition(Instance survivor) {
		this.fleet.isolate(survivor);
		this.fleet.later(18);
		List<Instance> others = this.fleet.instances().stream().filter((it) -> it != survivor).toList();
		others.forEach(Instance::crash);
		this.fleet.packets().setFilter(null);
		this.fleet.heal();
		others.forEach((it) -> this.fleet.startAt(it.host()));
		this.fleet.later(20);
		expect(outOfContactSeconds(survivor) > 15, "it reports how long it was cut off");
	}

	private static double outOfContactSeconds(Instance survivor) {
		return Objects.requireNonNull(survivor.report().recovered()).succession().outOfContactNanos() / 1e9;
	}

	@Test
	void survivorThatHeardThePrimaryButLackedEntriesWasOutOfContact() {
		this.fleet.template().usesFeatures = true;
		this.fleet.run(3, (fleet) -> {
			logIn();
			int lagging = fleet.member(2).host();
			drop((packet) -> packet.to() == lagging && !(packet.message() instanceof Ping
					|| packet.message() instanceof Pong || packet.message() instanceof Commit));
			fleet.later(20);
			List.of(fleet.member(0), fleet.member(1)).forEach(this::crashAndRestart);
			fleet.packets().setFilter(null);
			fleet.settle();
			expect(outOfContactSeconds(fleet.member(2)) > 15, "it reports how long it has lagged");
		});
	}

	/**
	 * The voter's log was complete until the standby's group served.
	 */
	@Test
	void survivorThatHasConsentedToALostSuccessorReportsALoss() {
		this.fleet.template().usesFeatures = true;
		this.fleet.run(2, (fleet) -> {
			Instance voter = fleet.member(1);
			fleet.template().readyAfterNanos = Template.NEVER;
			Instance standby = fleet.start();
			fleet.template().readyAfterNanos = 0;
			logIn();
			drop((packet) -> packet.from() == voter.host() && packet.message() instanceof ProposeSuccessor);
			voter.replica().input((replica) -> replica.announce(Lifecycle.STARTING));
			await(() -> standby.replica().position().equals(voter.replica().position())
					&& standby.replica().position().equals(fleet.member(0).replica().position()));
			crashAndRestart(fleet.member(0));
			await(this::hasContinued);
			fleet.isolate(standby);
			fleet.later(1);
			fleet.callers().write(standby);
			fleet.later(1);
			fleet.heal();
			crashAndRestart(standby);
			fleet.packets().setFilter(null);
			fleet.settle();
		});
	}

	/**
	 * The voter's log is less recent than the standby's, and the standby would let the
	 * voter go first if it were the primary.
	 */
	@Test
	void standbyContinuesAGroupOfTwoWhoseBackupLags() {
		this.fleet.run(2, (fleet) -> {
			fleet.template().readyAfterNanos = Template.NEVER;
			fleet.start();
			fleet.template().readyAfterNanos = 0;
			fleet.later(3);
			drop((packet) -> packet.to() == fleet.member(1).host());
			fleet.callers().write(fleet.member(0));
			fleet.later(0.2);
			Instance primary = fleet.member(0);
			primary.crash();
			fleet.packets().setFilter(null);
			fleet.startAt(primary.host());
			fleet.until("the group continues", this::hasContinued);
		});
	}

	@Test
	void completeLogNeedsNoPauseAndNoJump() {
		this.fleet.template().usesFeatures = true;
		this.fleet.template().expendable = false;
		this.fleet.template().minInstances = 2;
		this.fleet.run(2, (fleet) -> {
			GroupChecker first = logIn();
			Instance survivor = fleet.member(1);
			crashAndRestart(fleet.member(0));
			fleet.settle();
			expect(hasContinued(), "there has been a recovery");
			expect(fleet.continuity().isAnyoneLoggedIn(survivor, first), "the sessions go on");
			Snapshot state = Objects.requireNonNull(survivor.features()).service().snapshot();
			expect(!state.mapNames().contains(StateLayout.RECOVERY), "locks are granted at once");
			fleet.later(10);
			fleet.instances().forEach(this::crashAndRestart);
			fleet.settle();
			fleet.later(10);
		});
	}

}
