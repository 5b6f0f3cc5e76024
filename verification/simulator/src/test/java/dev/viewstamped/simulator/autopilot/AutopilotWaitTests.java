package dev.viewstamped.simulator.autopilot;

import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import dev.viewstamped.SourceTree;
import dev.viewstamped.internal.node.NodeState;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.IncarnationRequest;
import dev.viewstamped.internal.protocol.message.Join;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.message.Pong;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.ProposeSuccessor;
import dev.viewstamped.internal.protocol.message.StartEpoch;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.autopilot.fleet.Fleet;
import dev.viewstamped.simulator.autopilot.fleet.FleetOptions;
import dev.viewstamped.simulator.autopilot.fleet.GroupChecker;
import dev.viewstamped.simulator.autopilot.fleet.Instance;
import dev.viewstamped.simulator.autopilot.fleet.ServiceRule;
import dev.viewstamped.simulator.autopilot.fleet.Template;
import dev.viewstamped.simulator.network.Packet;
import dev.viewstamped.simulator.network.PacketSimulator;
import dev.viewstamped.simulator.network.PacketSimulator.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

import static dev.viewstamped.simulator.autopilot.fleet.FleetOptions.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * For what a group with the default settings waits, and for what it does not.
 */
@DisabledIfSystemProperty(named = "seed", matches = ".+")
@Tag("thorough")
class AutopilotWaitTests extends DefaultSettingsStories {

	@Test
	void guideListsTheExceptionsOfTheCheck() throws IOException {
		assertListed("reference/discovery-rules.md", "When a group waits", ServiceRule.Wait.SILENT_REPLICA,
				ServiceRule.Wait.INCOMPLETE_LOG, ServiceRule.Wait.TWO_GROUPS, ServiceRule.Wait.REPLACED_GROUP,
				ServiceRule.Wait.SETTINGS);
		assertListed("reference/discovery-rules.md", "When an operator is needed", ServiceRule.Wait.MISSING_DIRECTORIES,
				ServiceRule.Wait.COPY, ServiceRule.Wait.TWO_GROUPS, ServiceRule.Wait.SETTINGS);
		assertThat(ServiceRule.Wait.values()).hasSize(7);
	}

	private static void assertListed(String page, String heading, ServiceRule.Wait... exceptions) throws IOException {
		String guide = Files.readString(SourceTree.ROOT.resolve("docs/" + page));
		String section = guide.split("## " + heading)[1].split("\n## ")[0];
		assertThat(Pattern.compile("(?m)^\\| \\*\\*(.+?)\\*\\*").matcher(section).results().map((row) -> row.group(1)))
			.containsExactlyElementsOf(Stream.of(exceptions).map(ServiceRule.Wait::label).toList());
	}

	@Test
	void recoveryDoesNotWaitForAnEvictedInstance() {
		this.fleet.run(3, (fleet) -> {
			fleet.settle();
			stop(fleet.member(2));
			crashAndRestart(fleet.member(0));
			expect(fleet.until("the group continues", this::hasContinued) < 6, "that takes a few seconds");
			fleet.settle();
		});
	}

	@Test
	void drainEndsOnlyOnceTheGroupHasCommittedIt() {
		this.fleet.run(4, (fleet) -> {
			Instance standby = fleet.member(3);
			drop((packet) -> packet.message() instanceof PrepareOk);
			standby.stop();
			fleet.later(0.8);
			expect(standby.isUp(), "it waits, although the primary knows of its stop");
			fleet.packets().setFilter(null);
			expect(fleet.until("it has exited", () -> !standby.isUp()) < 5, "its drain does not time out");
		});
	}

	@Test
	void stoppingVoterIsWaitedForWhileItAcceptsConnections() {
		this.fleet.run(3, (fleet) -> {
			fleet.settle();
			Instance stopping = fleet.member(2);
			announceStop(stopping);
			fleet.later(0.15);
			drop((packet) -> packet.from() == stopping.host() || packet.to() == stopping.host());
			stopping.prober().answerSlowly();
			fleet.dns().hide(stopping);
			crashAndRestart(fleet.member(0));
			fleet.later(60);
			expect(!hasContinued(), "its process still runs");
		});
	}

	@Test
	void stoppingVoterIsWaitedForWhileItIsListed() {
		this.fleet.run(3, (fleet) -> {
			Instance stopping = cutOffStoppingVoter();
			fleet.later(60);
			expect(!hasContinued(), "it may still have the latest state");
			stopping.kill();
			fleet.settle();
		});
	}

	@Test
	void stoppingVoterIsWaitedForDuringItsDrain() {
		this.fleet.run(3, (fleet) -> {
			Instance stopping = cutOffStoppingVoter();
			fleet.dns().hide(stopping);
			fleet.later(25);
			expect(!hasContinued(), "a platform may remove the record before the process");
			stopping.kill();
			fleet.settle();
		});
	}

	private Instance cutOffStoppingVoter() {
		this.fleet.settle();
		Instance stopping = this.fleet.member(2);
		announceStop(stopping);
		this.fleet.later(0.15);
		this.fleet.isolate(stopping);
		crashAndRestart(this.fleet.member(0));
		return stopping;
	}

	@Test
	void memberThatHasRestartedAfterItsStopIsWaitedFor() {
		this.fleet.run(3, (fleet) -> {
			fleet.settle();
			Instance stopping = fleet.member(2);
			announceStop(stopping);
			fleet.later(0.1);
			fleet.member(1).prober().hurry();
			fleet.later(0.1);
			// As after a restart that is too quick for its vote to move
			stopping.replica().input((replica) -> replica.announce(Lifecycle.ELIGIBLE));
			fleet.later(5);
			stopping.kill();
			crashAndRestart(fleet.member(0));
			fleet.later(60);
			expect(!hasContinued(), "its new process has announced no stop");
		});
	}

	@Test
	void voterThatHasConsentedToALeavingStandbyWaitsForIt() {
		this.fleet.run(3, (fleet) -> {
			Instance leaving = release(2);
			Instance voter = fleet.member(1);
			voter.replica().input((replica) -> replica.announce(Lifecycle.STARTING));
			drop((packet) -> packet.from() == voter.host() && packet.message() instanceof ProposeSuccessor
					|| packet.from() == leaving.host() && packet.message() instanceof StartEpoch);
			crashAndRestart(fleet.member(0));
			await(this::hasContinued);
			fleet.isolate(leaving);
			fleet.packets().setFilter(null);
			fleet.later(20);
			expect(fleet.groups().size() == 2, "the group has one successor");
		});
	}

	@Test
	void leavingStandbysWaitForEachOther() {
		this.fleet.run(3, (fleet) -> {
			List<Instance> leaving = List.of(release(0), release(1));
			cut(leaving.get(0), leaving.get(1));
			crashAndRestart(fleet.member(2));
			fleet.later(20);
			expect(!hasContinued(), "neither continues without the other");
		});
	}

	@Test
	void leavingStandbyThatRestartsFromItsDiskJoinsAgain() {
		new Fleet(DURABLE, false).run(4, (fleet) -> {
			fleet.later(2);
			Instance member = fleet.member(2);
			fleet.packets()
				.setFilter((packet) -> (packet.to() == member.host() && !(packet.message() instanceof Pong))
						? Verdict.DROP : Verdict.PASS);
			announceStop(member);
			fleet.later(0.8);
			member.kill();
			fleet.packets().setFilter(null);
			fleet.resumeAt(member.host());
			fleet.settle();
		});
	}

	/**
	 * To the new instances, the old ones look like pods without a process.
	 */
	@Test
	void rolloutToAnotherPortStallsWhileAnOldPodIsLeft() {
		this.fleet.run(0, (fleet) -> {
			List<Integer> old = List.of(fleet.createPod(), fleet.createPod(), fleet.createPod());
			IntStream.range(0, 3).forEach((index) -> fleet.start());
			fleet.later(45);
			old.subList(0, 2).forEach(fleet.dns()::unpin);
			fleet.later(60);
			expect(fleet.groups().isEmpty(), "no second group forms");
		});
	}

	@Test
	void twoInstancesThatCrashSecondsApartFormAnEmptyGroup() {
		this.fleet.template().minInstances = 2;
		this.fleet.run(2, (fleet) -> {
			fleet.settle();
			Instance second = fleet.member(1);
			Instance restarted = crashAndRestart(fleet.member(0));
			fleet.until("it has found the group", () -> restarted.memberId() >= 0);
			crashAndRestart(second);
			fleet.settle();
			expect(fleet.continuity().hasLostState(), "the group is a new one");
		});
	}

	@Test
	void founderThatHearsFromAReplicaOfTheLostGroupStartsOver() {
		this.fleet.run(3, (fleet) -> {
			fleet.settle();
			Instance founder = fleet.instances().stream().map(this::crashAndRestart).toList().get(0);
			await(() -> founder.memberId() >= 0);
			founder.replica()
				.input((replica) -> replica.onMessage(new IncarnationRequest(
						new Header(Header.NO_GROUP, 1, 0, (founder.memberId() + 1) % 3, 0), new UUID(0, 1))));
			fleet.settle();
		});
	}

	@Test
	void recoveryDoesNotWaitForAnInstanceThatHasLeftWithoutState() {
		this.fleet.run(3, (fleet) -> {
			fleet.settle();
			Instance second = fleet.member(1);
			second.crash();
			Instance restarted = crashAndRestart(fleet.member(0));
			fleet.later(10);
			restarted.kill();
			fleet.startAt(second.host());
			fleet.settle();
		});
	}

	@Test
	void recoveryWaitsForAnInstanceThatHasRegainedItsState() {
		this.fleet.run(3, (fleet) -> {
			fleet.settle();
			fleet.isolate(fleet.member(1));
			Instance restarted = crashAndRestart(fleet.member(0));
			fleet.later(10);
			fleet.heal();
			fleet.settle();
			fleet.later(5);
			restarted.kill();
			crashAndRestart(fleet.member(1));
			fleet.later(60);
			expect(fleet.instances().stream().noneMatch(Instance::isReady), "it may have the latest state");
		});
	}

	@Test
	void replacementContinuesWithTheStateThatItHasJustFetched() {
		this.fleet.template().usesFeatures = true;
		this.fleet.run(3, (fleet) -> {
			GroupChecker first = logIn();
			dropPeriodicPingsTo(3);
			stopAllUntil(Instance::hasState);
			fleet.settle();
			expect(!fleet.continuity().hasLostWrites(), "no write is lost");
			expect(!fleet.continuity().isAnyoneLoggedIn(fleet.any(), first),
					"nothing proves that, so the sessions end");
			expect(Objects.requireNonNull(fleet.any().report().recovered()).succession().outOfContactNanos() < SECOND,
					"it knows that its log is recent");
		});
	}

	@Test
	void replacementThatHasOnlySeenTheStoppingGroupFormsAnEmptyOne() {
		this.fleet.run(3, (fleet) -> {
			fleet.template().minInstances = 1;
			fleet.settle();
			stopAllUntil((replacement) -> replacement.state() instanceof NodeState.Joining);
			fleet.settle();
		});
	}

	@Test
	void replacementWaitsForAListedInstanceThatMayHaveTakenOver() {
		this.fleet.run(3, (fleet) -> {
			stopAllUntil(Instance::hasState);
			fleet.isolate(fleet.start());
			fleet.later(60);
			expect(!hasContinued(), "the silent instance blocks");
			fleet.heal();
			fleet.settle();
		});
	}

	/**
	 * Stop all instances beside a replacement, and end their time at a given moment.
	 */
	private void stopAllUntil(Predicate<Instance> moment) {
		List<Instance> old = this.fleet.instances();
		int host = this.fleet.createPod();
		old.forEach(Instance::stop);
		this.fleet.later(2);
		Instance replacement = this.fleet.startAt(host);
		await(() -> moment.test(replacement));
		old.forEach(Instance::vanish);
	}

	@Test
	void twoReplacementsWithTheSameLogAgreeOnOneSurvivor() {
		for (int millis = 0; millis < 400; millis += 100) {
			Fleet fleet = new Fleet(new FleetOptions(millis, 3, 10 * SECOND, false, false, 10), false);
			fleet.template().useDefaults();
			fleet.template().expendable = true;
			fleet.run(5, (running) -> {
				fleet.later(2);
				fleet.instances().subList(0, 3).forEach(DefaultSettingsStories::announceStop);
				fleet.later(0.15);
				fleet.instances().subList(0, 3).forEach(Instance::vanish);
				expect(fleet.until("they serve", fleet::isSettled) < 55, "that is soon after the drain");
			});
		}
	}

	@Test
	void survivorBetweenTwoEpochsContinues() {
		this.fleet.run(4, (fleet) -> {
			fleet.settle();
			Instance replaced = fleet.member(2);
			drop((packet) -> packet.from() == replaced.host() || (packet.message() instanceof PeerMessage it
					&& it.header().epoch() > 0 && !(it instanceof StartEpoch || it instanceof Ping)));
			fleet.until("it has left its epoch", () -> replaced.report().status() == Status.TRANSITIONING);
			fleet.instances().stream().filter((it) -> it != replaced).forEach(this::crashAndRestart);
			fleet.packets().setFilter(null);
			fleet.settle();
			expect(!fleet.continuity().hasLostWrites(), "no write is lost");
		});
	}

	/**
	 * The survivor asks the dismissed standby for its consent, although the epoch that
	 * discovery reports on does not list that standby.
	 */
	@Test
	void survivorBetweenTwoEpochsContinuesAfterMissingADismissal() {
		this.fleet.run(5, (fleet) -> {
			fleet.settle();
			Instance replaced = fleet.member(2);
			Instance dismissed = fleet.member(4);
			drop((packet) -> packet.from() == replaced.host()
					|| (packet.to() == replaced.host() && !(packet.message() instanceof StartEpoch)));
			stop(dismissed);
			fleet.until("it has left its epoch", () -> replaced.report().status() == Status.TRANSITIONING);
			fleet.instances().stream().filter((it) -> it != replaced).forEach(this::crashAndRestart);
			fleet.startAt(dismissed.host());
			fleet.packets().setFilter(null);
			fleet.settle();
			expect(hasContinued(), "the survivor has continued the group");
		});
	}

	@Test
	void outdatedSurvivorLeavesTheRecoveryToOneThatItDoesNotKnow() {
		this.fleet.run(4, (fleet) -> {
			Instance outdated = fleet.member(3);
			List<Instance> members = fleet.instances().subList(0, 3);
			fleet.isolate(outdated);
			fleet.until("it is dismissed", () -> membership().standbys().isEmpty());
			Instance latest = fleet.startReady();
			fleet.callers().write(latest);
			fleet.later(1);
			drop((packet) -> packet.message() instanceof ProposeSuccessor
					&& (packet.from() == latest.host() || packet.from() == outdated.host()));
			members.forEach(this::crashAndRestart);
			fleet.heal();
			fleet.later(20);
			fleet.packets().setFilter((packet) -> (packet.from() == outdated.host()) ? Verdict.DROP : Verdict.PASS);
			fleet.until("the group continues", this::hasContinued);
			fleet.later(3);
			fleet.packets().setFilter(null);
			fleet.settle();
			expect(!fleet.continuity().hasLostWrites(), "no write is lost");
		});
	}

	@Test
	void operatorIsSentToASurvivorThatTheOutdatedOneDoesNotKnow() {
		this.fleet.run(4, (fleet) -> {
			Instance outdated = fleet.member(3);
			List<Instance> members = fleet.instances().subList(0, 3);
			fleet.isolate(outdated);
			fleet.until("it is dismissed", () -> membership().standbys().isEmpty());
			Instance latest = fleet.startReady();
			members.forEach(Instance::kill);
			fleet.heal();
			fleet.later(10);
			outdated.recover(Set.of(0, 1, 2));
			fleet.later(5);
			expect(!outdated.isReady(), "the outdated instance refuses");
			latest.recover(Set.of(0, 1, 2));
			fleet.until("the other one serves", latest::isReady);
		});
	}

	@Test
	void operatorMustConfirmTheLossOfAStandbyThatMayHaveBeenPromoted() {
		this.fleet.run(4, (fleet) -> {
			Instance outdated = fleet.member(2);
			Instance promoted = fleet.member(3);
			fleet.load(5);
			fleet.isolate(outdated);
			fleet.until("it is replaced", () -> membership().configuration().contains(3));
			List.of(fleet.member(0), fleet.member(1)).forEach(Instance::kill);
			outdated.recover(Set.of(0, 1));
			fleet.later(5);
			expect(!outdated.isReady(), "the outdated instance refuses");
			expect(outdated.condition() instanceof Condition.NoQuorum it && it.gone().equals(List.of(0, 1, 3)),
					"the command in its condition names the standby");
			promoted.kill();
			outdated.recover(Set.of(0, 1, 3));
			fleet.until("it serves", outdated::isReady);
		});
	}

	@Test
	void operatorMustConfirmAStandbyWhoseAdmissionIsOnlyLogged() {
		this.fleet.run(3, (fleet) -> {
			fleet.settle();
			Instance primary = fleet.member(0);
			long before = primary.report().opNumber();
			drop((packet) -> packet.message() instanceof PrepareOk);
			fleet.start();
			await(() -> LongStream.rangeClosed(before + 1, primary.replica().inside().opNumber())
				.anyMatch((op) -> primary.replica().inside().entry(op).operation() == Operation.ADMIT));
			List.of(fleet.member(1), fleet.member(2)).forEach(Instance::kill);
			fleet.packets().setFilter(null);
			fleet.later(3);
			primary.recover(Set.of(1, 2));
			fleet.later(10);
			expect(!primary.isReady(), "the recovery is refused");
			primary.recover(Set.of(1, 2, 3));
			fleet.until("it serves", primary::isReady);
		});
	}

	@Test
	void dismissedStandbyJoinsTheSuccessorByItself() {
		this.fleet.run(4, (fleet) -> {
			fleet.isolate(fleet.member(3));
			fleet.until("it is dismissed", () -> membership().standbys().isEmpty());
			List.of(fleet.member(0), fleet.member(1)).forEach(this::crashAndRestart);
			fleet.until("the group continues", this::hasContinued);
			fleet.later(5);
			fleet.heal();
			fleet.settle();
		});
	}

	@Test
	void groupResumesOnceTheOlderOneIsSilentAndYieldsAgainOnContact() {
		this.fleet.run(1, (fleet) -> {
			Instance older = fleet.member(0);
			List<Instance> younger = formSecondGroup(older);
			GroupChecker group = younger.get(0).group();
			fleet.heal();
			fleet.until("they yield", () -> younger.stream().noneMatch(Instance::isReady));
			fleet.later(70);
			expect(younger.stream().noneMatch(Instance::isReady), "they wait while it answers");
			fleet.isolate(older);
			double seconds = fleet.until("they resume", () -> younger.stream().allMatch(Instance::isReady));
			expect(seconds > 60 && seconds < 72, "that takes a minute");
			expect(younger.get(0).group() == group, "the group is the same");
			fleet.callers().write(younger.get(0));
			fleet.awaitCalls();
			expect(fleet.callers().failures() == 0, "it serves");
			older.prober().pause(100 * SECOND);
			fleet.later(5);
			older.prober().pause(100 * SECOND);
			fleet.heal();
			expect(fleet.until("they yield again", () -> younger.stream().noneMatch(Instance::isReady)) < 15,
					"they have kept probing it");
		});
	}

	@Test
	void groupResumesWithoutInstancesThatHaveStoppedMeanwhile() {
		this.fleet.run(1, (fleet) -> {
			Instance older = fleet.member(0);
			List<Instance> younger = formSecondGroup(older);
			fleet.later(3);
			fleet.heal();
			fleet.until("they yield", () -> younger.stream().noneMatch(Instance::isReady));
			older.kill();
			for (Instance replaced : younger.subList(0, 2)) {
				expect(stop(replaced) < 15, "its drain does not time out");
				fleet.start();
			}
			fleet.later(60);
			fleet.settle();
		});
	}

	@Test
	void groupThatARecoveryHasReplacedNeverResumes() {
		this.fleet.run(4, (fleet) -> {
			Instance survivor = fleet.member(3);
			List<Instance> others = fleet.instances().subList(0, 3);
			fleet.settle();
			fleet.isolate(survivor);
			fleet.until("it is dismissed", () -> membership().standbys().isEmpty());
			survivor.recover(Set.of(0, 1, 2));
			fleet.later(5);
			drop((packet) -> packet.from() == survivor.host());
			fleet.heal();
			fleet.until("they have stopped", () -> others.stream().noneMatch(Instance::isReady));
			survivor.kill();
			fleet.later(90);
			expect(others.stream().allMatch((it) -> it.state() instanceof NodeState.Repairable), "they stay stopped");
			new ServiceRule(fleet).awaitService();
			expect(fleet.seen().contains("REPLACED_GROUP"), "that is a listed exception");
		});
	}

	@Test
	void youngerOfTwoGroupsKeepsItsStateForTheOperator() {
		this.fleet.run(1, (fleet) -> {
			formSecondGroup(fleet.member(0));
			fleet.heal();
			fleet.later(10);
			new ServiceRule(fleet).awaitService();
			expect(fleet.seen().contains("TWO_GROUPS"), "that is a listed exception");
		});
	}

	@Test
	void groupReturnsFromTheCopyOfAStandbyIfTheSurvivorCrashes() {
		this.fleet.run(5, (fleet) -> {
			Instance survivor = continueAndDiscard();
			crashAndRestart(survivor);
			fleet.packets().setFilter(null);
			fleet.settle();
			expect(!fleet.continuity().hasLostWrites(), "no write is lost");
		});
	}

	@Test
	void copyWaitsForASilentSurvivorUntilAnOperatorContinuesIt() {
		this.fleet.run(5, (fleet) -> {
			// Of two equal copies, the one at the lower address continues
			Instance standby = fleet.instances().get(3);
			continueAndDiscard().kill();
			fleet.packets().setFilter(null);
			fleet.later(60);
			expect(fleet.instances().stream().noneMatch(Instance::isReady), "the survivor may still serve");
			expectCondition(standby, "has kept a copy", "/actuator/vr/recovery");
			standby.recover(Set.of());
			fleet.later(1);
			expect(!standby.isReady(), "the operator must confirm the loss");
			new ServiceRule(fleet).awaitService();
			fleet.settle();
			expect(!fleet.continuity().hasLostWrites(), "no write is lost");
		});
	}

	@Test
	void applicationThatIsNeverReadyGetsThreeVoters() {
		this.fleet.template().minInstances = 1;
		this.fleet.template().readyAfterNanos = Template.NEVER;
		this.fleet.run(0, (fleet) -> {
			Instance first = fleet.start();
			fleet.until("it serves", () -> first.report().available());
			fleet.start();
			fleet.start();
			fleet.later(5);
			expectVoters(0, 1, 2);
			fleet.start();
			fleet.later(3);
			first.crash();
			fleet.later(5);
			expectVoters(1, 2, 3);
		});
	}

	@Test
	void instanceIsReadyOnlyOnceItVotes() {
		this.fleet.run(1, (fleet) -> {
			for (int count = 2; count <= 3; count++) {
				expect(fleet.startReady().replica().replica().isMember(), "it has a vote");
			}
			Instance fourth = fleet.start();
			expect(fleet.until("it is ready", fourth::isReady) < 1.5, "a standby that gets none does not wait");
		});
	}

	@Test
	void readinessWaitsForAVoteForAtMostTenSeconds() {
		this.fleet.template().members = 1;
		this.fleet.run(1, (fleet) -> {
			fleet.template().members = 3;
			double seconds = fleet.until("it is ready", fleet.start()::isReady);
			expect(seconds > 10 && seconds < 12, "it gives up on a primary that wants no further voter");
		});
	}

	@Test
	void primaryWithTheLargerSettingStillAddsVoters() {
		this.fleet.run(1, (fleet) -> {
			fleet.template().members = 1;
			fleet.start();
			fleet.until("the new instance votes", () -> fleet.checker().voters().size() == 2);
		});
	}

	@Test
	void voterWhoseAddressVanishesWithItIsReplacedSoon() {
		this.fleet.run(4, (fleet) -> {
			fleet.later(2);
			fleet.member(0).vanish();
			fleet.later(7);
			fleet.member(1).vanish();
			fleet.settle();
			expect(!hasContinued(), "the group has kept its majority");
		});
	}

	@Test
	void outdatedReportDoesNotUndoAnAnnouncedStop() {
		this.fleet.run(4, (fleet) -> {
			fleet.settle();
			Instance heir = fleet.member(3);
			Instance cutOff = fleet.member(2);
			Instance[] others = { fleet.member(0), fleet.member(1) };
			fleet.isolate(heir);
			fleet.until("it is dismissed", () -> membership().standbys().isEmpty());
			drop((packet) -> packet.message() instanceof Join);
			fleet.heal();
			fleet.until("it has only a copy", () -> !heir.hasState());
			// The heir only watches, and the third member hears no announcement
			drop((packet) -> packet.to() == cutOff.host() || packet.message() instanceof Join);
			Stream.of(others).forEach(DefaultSettingsStories::announceStop);
			announceStop(cutOff);
			fleet.later(4);
			Stream.of(others).forEach(Instance::kill);
			fleet.later(4);
			cutOff.kill();
			fleet.packets().setFilter(null);
			fleet.settle();
		});
	}

	@Test
	void removedMemberRemembersAStopThatOnlyItsReplicaHasHeardOf() {
		this.fleet.run(3, (fleet) -> {
			fleet.settle();
			Instance stopping = fleet.member(0);
			Instance removed = fleet.member(1);
			Instance survivor = fleet.member(2);
			fleet.later(3);
			fleet.isolate(PacketSimulator.Direction.FROM_SOME, removed);
			fleet.later(12.3);
			removed.prober().pause(5 * SECOND);
			stopping.stop();
			fleet.until("the stopping member has exited", () -> !stopping.isUp());
			expect(!removed.hasState(), "the silent member has been removed");
			crashAndRestart(survivor);
			fleet.heal();
			fleet.settle();
		});
	}

	@Test
	void memberDoesNotContinueWithoutAStandbyThatItOnlyHears() {
		continueBesideAnUnknownStandby((standby) -> {
			this.fleet.dns().hide(standby);
			standby.prober().answerSlowly();
		});
	}

	@Test
	void memberDoesNotContinueWithoutAStandbyThatItOnlyDiscovers() {
		continueBesideAnUnknownStandby((standby) -> drop((packet) -> packet.from() == standby.host() && packet.to() == 0
				&& packet.message() instanceof PeerMessage));
	}

	/** Let only those pings reach a host that answer its own first one. */
	private void dropPeriodicPingsTo(int host) {
		Map<Integer, Long> firstNanos = new HashMap<>();
		drop((packet) -> {
			if (packet.message() instanceof Ping && packet.from() == host) {
				firstNanos.putIfAbsent(packet.to(), this.fleet.nowNanos());
			}
			return packet.message() instanceof Ping && packet.to() == host
					&& this.fleet.nowNanos() - firstNanos.getOrDefault(packet.from(), 0L) > SECOND / 200;
		});
	}

	private void continueBesideAnUnknownStandby(Consumer<Instance> conceal) {
		this.fleet.run(3, (fleet) -> {
			fleet.settle();
			drop((packet) -> packet.to() == 0 && packet.message() instanceof PeerMessage);
			fleet.later(3);
			Instance standby = fleet.startReady();
			fleet.awaitCalls();
			List.of(fleet.member(1), fleet.member(2)).forEach(this::crashAndRestart);
			drop((packet) -> packet.from() == standby.host() && packet.message() instanceof ProposeSuccessor);
			conceal.accept(standby);
			fleet.later(20);
			expect(!hasContinued(), "the member waits for the standby, whose log is more recent");
		});
	}

	@Test
	void stoppingInstanceThatCannotRecoverExits() {
		this.fleet.run(3, (fleet) -> {
			fleet.settle();
			Instance restarted = crashAndRestart(fleet.member(0));
			await(() -> restarted.memberId() >= 0);
			fleet.isolate(restarted);
			expect(stop(restarted) < 5, "its drain does not time out");
		});
	}

	@Test
	void standbyThatHasMissedItsTermAsAMemberKeepsItsStateUntilTheEpochWorks() {
		this.fleet.run(4, (fleet) -> {
			fleet.settle();
			Instance standby = fleet.member(3);
			Predicate<Packet> secondEpoch = (packet) -> packet.message() instanceof PeerMessage it
					&& it.header().epoch() == 2 && (it instanceof Prepare || it instanceof NewState);
			drop(secondEpoch.or((packet) -> packet.to() == standby.host()
					|| (packet.from() == standby.host() && fleet.checker().voters().contains(3))));
			fleet.member(2).stop();
			await(() -> fleet.checker().voters().contains(3));
			fleet.dns().hide(standby);
			fleet.startReady();
			await(() -> !fleet.checker().voters().contains(3));
			drop(secondEpoch);
			fleet.later(0.5);
			expect(standby.memberId() == 3, "it keeps its state");
			fleet.packets().setFilter(null);
			fleet.settle();
		});
	}

}
