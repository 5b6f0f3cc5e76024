package dev.viewstamped.simulator.autopilot;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.discovery.Action;
import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.message.Pong;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.RecoveryResponse;
import dev.viewstamped.internal.protocol.message.StartEpoch;
import dev.viewstamped.internal.protocol.message.StartView;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.wire.MessageCodec;
import dev.viewstamped.internal.wire.PeerMessageCodec;
import dev.viewstamped.simulator.SimulationFailure;
import dev.viewstamped.simulator.autopilot.fleet.Fleet;
import dev.viewstamped.simulator.autopilot.fleet.FleetOptions;
import dev.viewstamped.simulator.autopilot.fleet.HostedReplica;
import dev.viewstamped.simulator.autopilot.fleet.Instance;
import dev.viewstamped.simulator.network.PacketOptions;
import dev.viewstamped.simulator.network.PacketSimulator.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

import static dev.viewstamped.simulator.autopilot.fleet.FleetOptions.SECOND;
import static dev.viewstamped.simulator.check.InvariantViolation.check;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A schedule for each rule of a group that manages its own members.
 */
@DisabledIfSystemProperty(named = "seed", matches = ".+")
@Tag("thorough")
class AutopilotStoryTests extends FleetStories {

	@Test
	void foundersWithDifferentListsFormNoGroup() {
		this.fleet.run(0, (fleet) -> {
			for (int id = 0; id < 3; id++) {
				List<Member> founders = List.of(new Member(0, fleet.address(0)),
						new Member(1, fleet.address((id == 1) ? 3 : 1)), new Member(2, fleet.address(2)));
				Instance instance = fleet.start();
				instance.prober().pause(4 * SECOND);
				Action form = new Action.Form(new Configuration(0, founders), id);
				instance.process().command((node) -> node.follow(form));
			}
			fleet.later(4);
			expect(fleet.groups().isEmpty(), "no group forms");
			fleet.settle();
		});
	}

	@Test
	void rolloutMovesEachVoteOnce() {
		this.fleet.run(6, (fleet) -> {
			fleet.load(50);
			fleet.later(2);
			for (Instance old : fleet.instances()) {
				fleet.startReady();
				stop(old);
			}
			fleet.settle();
			expectVoters(6, 7, 8);
			expect(membership().epoch() == 3, "there are three reconfigurations");
			fleet.checkSeamless();
		});
	}

	@Test
	void groupShrinksToOneAndGrowsBack() {
		this.fleet.run(8, (fleet) -> {
			fleet.load(50);
			stop(IntStream.range(0, 7).mapToObj(fleet::member).toArray(Instance[]::new));
			expectVoters(7);
			fleet.start();
			fleet.settle();
			expectVoters(7, 8);
			fleet.start();
			fleet.settle();
			expectVoters(7, 8, 9);
			fleet.checkSeamless();
		});
	}

	@Test
	void noneWaitsIfAllStop() {
		this.fleet.run(5, (fleet) -> {
			expect(stop(fleet.instances().toArray(Instance[]::new)) < 0.25, "all exit at once");
			expectVoters(0, 1, 2);
		});
	}

	@Test
	void crashedPrimaryIsReplacedInTime() {
		this.fleet.run(4, (fleet) -> {
			fleet.member(0).kill();
			double seconds = fleet.until("it is replaced", fleet::isSettled);
			expect(seconds > 9.5 && seconds < 11, "that takes vr.discovery.replace-after");
			expectVoters(1, 2, 3);
		});
	}

	@Test
	void crashDoesNotShrinkTheGroup() {
		this.fleet.run(3, (fleet) -> {
			fleet.member(2).kill();
			fleet.later(15);
			expectVoters(0, 1, 2);
			fleet.start();
			fleet.settle();
			expectVoters(0, 1, 3);
		});
	}

	@Test
	void stopBesideACrashLeavesAQuorum() {
		this.fleet.run(3, (fleet) -> {
			fleet.member(2).kill();
			stop(fleet.member(1));
			expectVoters(0);
			fleet.settle();
		});
	}

	@Test
	void processWithoutStateRecoversAsTheMember() {
		this.fleet.run(4, (fleet) -> {
			restart(fleet.member(1));
			fleet.settle();
			expectVoters(0, 1, 2);
			expect(fleet.member(1).replica().inside().incarnation() == 1, "it has recovered");
			restart(fleet.member(3));
			fleet.settle();
			expect(membership().standby(4) != null, "a standby's address gets a new ID");
		});
	}

	@Test
	void stoppingMemberWaitsUntilTheNewEpochWorks() {
		this.fleet.run(4, (fleet) -> {
			fleet.packets()
				.setFilter((packet) -> (packet.message() instanceof Prepare it && it.header().epoch() > 0)
						|| (packet.message() instanceof PrepareOk ok && ok.header().epoch() > 0)
						|| packet.message() instanceof Commit commit && commit.header().epoch() > 0 ? Verdict.DROP
								: Verdict.PASS);
			Instance stopping = fleet.member(2);
			stopping.stop();
			fleet.until("it has no vote", () -> membership().epoch() == 1);
			fleet.later(0.5);
			expect(stopping.isUp(), "it still runs");
			fleet.packets().setFilter(null);
			fleet.settle();
		});
	}

	@Test
	void stoppedMemberServesThroughLaterEpochs() {
		this.fleet.run(5, (fleet) -> {
			Instance lingering = fleet.member(0);
			lingering.replica().input((replica) -> replica.announce(Lifecycle.STOPPING));
			fleet.until("it has no vote", () -> membership().epoch() == 1);
			stop(fleet.member(1));
			expect(lingering.memberId() == 0 && lingering.isReady(), "it follows the log");
			fleet.settle();
		});
	}

	@Test
	void standbyThatStopsUnheardDoesNotExit() {
		this.fleet.run(4, (fleet) -> {
			Instance standby = fleet.member(3);
			fleet.packets()
				.setFilter((packet) -> (packet.message() instanceof Ping it && it.lifecycle().isStopping())
						? Verdict.DROP : Verdict.PASS);
			standby.stop();
			fleet.later(0.5);
			expect(standby.isUp(), "it waits, because it could still be promoted");
			fleet.packets().setFilter(null);
			fleet.settle();
		});
	}

	@Test
	void standbyThatIsNotStableOrBehindIsNotPromoted() {
		this.fleet.run(3, (fleet) -> {
			fleet.member(2).kill();
			fleet.later(11);
			Instance standby = fleet.start();
			fleet.until("it has caught up", () -> standby.report().available());
			fleet.later(0.5);
			expectVoters(0, 1, 2);
			fleet.packets()
				.setFilter((packet) -> (packet.from() == standby.host() && packet.message() instanceof PrepareOk)
						? Verdict.DROP : Verdict.PASS);
			long acknowledged = standby.report().opNumber();
			fleet.load(400);
			fleet.later(2);
			expectVoters(0, 1, 2);
			fleet.checkSeamless();
			expect(fleet.member(0).report().statistics().firstOpNumber() > acknowledged + 100, "it pins no log");
		});
	}

	@Test
	void standbyThatStillAppliesItsLogIsNotPromoted() {
		new Fleet(new FleetOptions(1, 3, 2 * SECOND, false, false, 10_000), false).run(3, (fleet) -> {
			fleet.load(4000);
			fleet.until("the log is long", () -> fleet.member(0).report().commitNumber() > 2100);
			fleet.load(0);
			fleet.member(2).kill();
			fleet.later(2);
			Instance slow = fleet.start();
			for (int i = 0; i < 50_000 && slow.memberId() < 0; i++) {
				fleet.later(0.00005);
			}
			slow.process().loop().delayBacklog(3 * SECOND);
			fleet.until("it has a vote", () -> fleet.checker().voters().contains(3));
			expect(slow.report().appliedNumber() > 2100, "it has applied its log");
		});
	}

	@Test
	void stopWaitsForNoStandbyUntilItsDrainTimesOut() {
		new Fleet(new FleetOptions(1, 3, 60 * SECOND, false, false, 1000), false).run(5, (fleet) -> {
			Instance slow = fleet.start();
			fleet.packets()
				.setFilter((packet) -> (packet.from() == slow.host() && packet.message() instanceof PrepareOk)
						? Verdict.DROP : Verdict.PASS);
			fleet.load(200);
			fleet.later(1);
			List<Instance> stopping = List.of(fleet.member(1), fleet.member(2));
			stopping.forEach(Instance::stop);
			fleet.until("both have exited", () -> stopping.stream().noneMatch(Instance::isUp));
			expect(fleet.checker().isWithinTolerance(null), "the standbys have their votes");
		});
	}

	@Test
	void stopWaitsForNoCrashedMemberUntilItsDrainTimesOut() {
		new Fleet(new FleetOptions(1, 3, 60 * SECOND, false, false, 1000), false).run(3, (fleet) -> {
			Instance stopping = fleet.member(1);
			fleet.member(2).kill();
			stopping.stop();
			fleet.until("it has exited", () -> !stopping.isUp());
			expect(fleet.checker().voters().equals(List.of(0)), "the last member votes alone");
		});
	}

	@Test
	void releaseWithFewerMembersShrinksTheGroupOnce() {
		new Fleet(FleetOptions.DEFAULTS.withMembers(5), false).run(5, (fleet) -> {
			fleet.template().release++;
			fleet.template().members = 3;
			for (Instance old : fleet.instances()) {
				fleet.startReady();
				fleet.later(3);
				expect(fleet.checker().voters().size() == 5, "five members vote while an instance asks for five");
				old.stop();
				fleet.until("it has exited", () -> !old.isUp());
			}
			fleet.settle();
			expect(fleet.checker().voters().equals(List.of(7, 8, 9)), "the three latest instances vote");
			int decisions = fleet.checker().decisions().size();
			fleet.later(5);
			expect(fleet.checker().decisions().size() == decisions, "the members stay");
		});
	}

	@Test
	void replacedMemberJoinsAgain() {
		this.fleet.run(4, (fleet) -> {
			Instance cutOff = fleet.member(0);
			fleet.isolate(cutOff);
			fleet.until("it is replaced", () -> membership().checkedEpoch() == 1);
			fleet.heal();
			expect(fleet.until("it is a standby", fleet::isSettled) < 3, "it joins promptly");
			expect(cutOff.memberId() == 4, "it has a new ID");
		});
	}

	@Test
	void replicasWhosePeersAreAllGoneJoinAgain() {
		this.fleet.run(5, (fleet) -> {
			fleet.isolate(fleet.member(2));
			fleet.isolate(fleet.member(4));
			fleet.later(40);
			expect(fleet.withId(4) != null, "the standby keeps its state without proof");
			for (int memberId : List.of(0, 1, 3)) {
				fleet.startReady();
				stop(fleet.member(memberId));
			}
			fleet.heal();
			fleet.settle();
		});
	}

	@Test
	void silenceWithoutAQuorumDoesNotCount() {
		this.fleet.run(5, (fleet) -> {
			fleet.instances().forEach(fleet::isolate);
			fleet.later(12);
			fleet.heal();
			fleet.isolate(fleet.member(2), fleet.member(4));
			fleet.later(5);
			expect(membership().epoch() == 0 && membership().standbys().size() == 2, "nobody is removed");
		});
	}

	@Test
	void standbyOfADeposedPrimaryServesNothing() {
		this.fleet.run(4, (fleet) -> {
			fleet.settle();
			fleet.isolate(fleet.member(0), fleet.member(3));
			fleet.until("there is a new primary", () -> fleet.member(1).report().role() == Role.PRIMARY);
			fleet.callers().write(fleet.member(1));
			fleet.later(0.1);
			fleet.callers().read(fleet.member(3), Consistency.LINEARIZABLE);
			fleet.later(0.1);
			fleet.callers().write(fleet.member(3));
			fleet.awaitCalls();
			expect(fleet.callers().failures() == 2, "both calls at the standby fail");
		});
	}

	@Test
	void standbysGetBatchesUnlessTheyWait() {
		this.fleet.run(5, (fleet) -> {
			fleet.settle();
			AtomicInteger prepares = new AtomicInteger();
			fleet.packets().setFilter((packet) -> {
				prepares
					.addAndGet((packet.to() == fleet.member(4).host() && packet.message() instanceof Prepare) ? 1 : 0);
				return Verdict.PASS;
			});
			fleet.packets().setOptions(new PacketOptions(100_000, 0, 0, 0, 0, 0, 0, 200));
			long startNanos = fleet.nowNanos();
			for (int i = 0; i < 100; i++) {
				fleet.callers().write(fleet.member(3));
				while (fleet.callers().history().pending() > 0) {
					fleet.later(0.0005);
				}
			}
			expect(fleet.nowNanos() - startNanos < SECOND / 2, "the caller waits for no batch");
			expect(prepares.get() < 25, "the other standby gets few messages");
		});
	}

	@Test
	void urgentCommandDoesNotWaitForTheBatchOfAStandby() {
		this.fleet.run(5, (fleet) -> {
			fleet.settle();
			fleet.packets().setOptions(new PacketOptions(100_000, 0, 0, 0, 0, 0, 0, 200));
			for (int i = 0; i < 10; i++) {
				fleet.callers().write(fleet.member(1), "0ms-urgent-");
				while (fleet.callers().history().pending() > 0) {
					fleet.later(0.0001);
				}
				long replied = fleet.member(1).report().commitNumber();
				fleet.later(0.001);
				expect(fleet.member(4).report().commitNumber() >= replied,
						"the standby has op " + replied + ": " + fleet.member(4).report());
			}
		});
	}

	@Test
	void newerReleaseGetsAVoteAndTheLevelWaitsForStandbys() {
		this.fleet.run(3, (fleet) -> {
			fleet.template().release++;
			Instance newer = fleet.startReady();
			expect(fleet.until("it is the primary", () -> newer.report().role() == Role.PRIMARY) < 1.6,
					"its commands wait briefly");
			for (int memberId : List.of(0, 1)) {
				fleet.startReady();
				stop(fleet.member(memberId));
			}
			fleet.later(8);
			expect(membership().versions().level() == 1, "the old standby holds the level back");
			stop(fleet.member(2));
			fleet.until("the level is raised", () -> membership().versions().level() == 2);
		});
	}

	@Test
	void formerMemberThatMissesItsDismissalJoinsAgain() {
		this.fleet.run(3, (fleet) -> {
			fleet.template().release++;
			fleet.start();
			fleet.until("member 2 is a standby", () -> membership().standby(2) != null && fleet.isSettled());
			fleet.isolate(fleet.member(2));
			fleet.until("it is dismissed", () -> membership().standbys().isEmpty());
			fleet.heal();
			fleet.settle();
		});
	}

	@Test
	void stoppingMemberThatIsCutOffWaits() {
		this.fleet.run(3, (fleet) -> {
			Instance cutOff = fleet.member(2);
			fleet.isolate(cutOff);
			cutOff.stop();
			fleet.later(15);
			expect(cutOff.isUp(), "it still runs");
			fleet.heal();
			fleet.settle();
			expectVoters(0, 1);
		});
	}

	@Test
	void delayedPingDoesNotPromoteAStoppedMember() {
		this.fleet.run(3, (fleet) -> {
			fleet.later(2);
			fleet.packets().setFilter((packet) -> (packet.message() instanceof Ping) ? Verdict.COPY : Verdict.PASS);
			fleet.later(0.2);
			fleet.packets().setFilter(null);
			stop(fleet.member(2));
			fleet.packets().release((packet) -> true);
			fleet.later(2);
			expectVoters(0, 1);
		});
	}

	@Test
	void standbyWhoseHeapIsTooSmallStops() {
		assertThatExceptionOfType(SimulationFailure.class).isThrownBy(() -> this.fleet.run(3, (fleet) -> {
			fleet.load(50);
			fleet.later(2);
			fleet.template().heapBytes = 1;
			fleet.startReady();
		})).withMessageContaining("member 3 at host 3 stopped: HeapTooSmall");
	}

	@Test
	void quotaOfAStandbyCounts() {
		this.fleet.run(3, (fleet) -> {
			fleet.template().quotaBytes = 1 << 20;
			Instance small = fleet.startReady();
			fleet.later(0.5);
			expect(fleet.member(0).report().statistics().quota().quotaBytes() == 1 << 20, "its quota applies");
			stop(small);
			fleet.settle();
			expect(fleet.member(0).report().statistics().quota().quotaBytes() > 1 << 20, "its quota has left");
		});
	}

	/**
	 * The lagging member misses the standby's admission, and must still connect to it.
	 */
	@Test
	void memberThatLearnsOfAStandbyFromACheckpointAnswersIt() {
		this.fleet.run(4, (fleet) -> {
			fleet.load(50);
			fleet.later(2);
			int lagging = fleet.member(1).host();
			fleet.packets()
				.setFilter((packet) -> (packet.to() == lagging && !(packet.message() instanceof Ping
						|| packet.message() instanceof Pong || packet.message() instanceof Commit)) ? Verdict.DROP
								: Verdict.PASS);
			Instance standby = fleet.startReady();
			fleet.later(3);
			fleet.packets().setFilter(null);
			fleet.later(2);
			expect(fleet.member(1).replica().peers().contains(standby.memberId()), "it connects to the standby");
			fleet.member(0).kill();
			fleet.settle();
		});
	}

	@Test
	void twentiethInstanceWaitsForAPlace() {
		this.fleet.run(19, (fleet) -> {
			Instance surplus = fleet.start();
			AtomicInteger pings = new AtomicInteger();
			fleet.packets().setFilter((packet) -> {
				pings.addAndGet((packet.message() instanceof Ping) ? 1 : 0);
				return Verdict.PASS;
			});
			fleet.later(1);
			expect(pings.get() < 1600, "standbys ping each other rarely");
			expectCondition(surplus, "vr.mode=client");
			stop(fleet.member(0));
			fleet.settle();
		});
	}

	@Test
	void durableGroupResumesAfterAPowerLossAtAnyMomentOfAChange() {
		for (int millis = 0; millis < 16; millis += 2) {
			double seconds = millis / 1000.0;
			new Fleet(new FleetOptions(millis, 3, 10 * SECOND, true, false, 10), false).run(3 + millis / 2 % 2,
					(fleet) -> {
						ReplicaInternals primary = fleet.member(0).replica().inside();
						long opNumber = primary.opNumber();
						fleet.member(0).stop();
						for (int i = 0; i < 5000 && primary.opNumber() == opNumber; i++) {
							fleet.later(0.001);
						}
						fleet.later(seconds);
						List<Instance> all = fleet.instances();
						all.forEach(Instance::kill);
						all.forEach((earlier) -> fleet.resumeAt(earlier.host()));
						fleet.settle();
					});
		}
	}

	@Test
	void replacementsLeaveNothingBehind() {
		churn(50);
	}

	@Test
	void aThousandReplacementsLeaveNothingBehind() {
		churn(1000);
	}

	private void churn(int replacements) {
		this.fleet.run(3, (fleet) -> {
			fleet.load(5);
			replace(10);
			Footprint early = replace(10);
			replace(replacements - 30);
			Footprint late = replace(10);
			fleet.settle();
			System.out.printf("After 10 replacements: %s. After %d: %s%n", early, replacements, late);
			expect(membership().epoch() == replacements, "each replacement is one epoch");
			// Larger numbers take more bytes
			check(late.messageBytes() <= early.messageBytes() * 5 / 4 && late.remembered() <= early.remembered()
					&& late.connections() <= early.connections(), "S31-CHURN", "%s has grown to %s", early, late);
		});
	}

	/**
	 * Replace the oldest member repeatedly, each after a restart that puts it into the
	 * crash vectors.
	 */
	private Footprint replace(int times) {
		MessageCodec<PeerMessage> codec = new MessageCodec<>(PeerMessageCodec.types());
		AtomicInteger largest = new AtomicInteger();
		this.fleet.packets().setFilter((packet) -> {
			if ((packet.message() instanceof StartEpoch start && !listsLastReplaced(start))
					|| packet.message() instanceof StartView || packet.message() instanceof RecoveryResponse) {
				ByteWriter out = codec.writer(1 << 20);
				codec.write(out, (PeerMessage) packet.message());
				largest.accumulateAndGet(out.toByteArray().length, Math::max);
			}
			return Verdict.PASS;
		});
		for (int i = 0; i < times; i++) {
			Instance oldest = restart(this.fleet.member(this.fleet.checker().voters().get(0)));
			this.fleet.until("it has recovered", oldest::isReady);
			this.fleet.startReady();
			stop(oldest);
		}
		this.fleet.until("the group has settled", this.fleet::isSettled);
		HostedReplica replica = this.fleet.instances().get(0).replica();
		return new Footprint(largest.get(), replica.inside().rememberedReplicas(), replica.peers().size());
	}

	/**
	 * Return whether the member that the previous epoch replaced is still leaving, beside
	 * the one that this epoch replaces. That depends on timing, and not on the group's
	 * age.
	 */
	private static boolean listsLastReplaced(StartEpoch start) {
		List<Standby> standbys = start.membership().standbys();
		return standbys.size() == 2 && standbys.get(0).leaving()
				&& standbys.get(0).memberId() + 1 == standbys.get(1).memberId();
	}

	/**
	 * The largest message about the membership, and the replicas that a member remembers
	 * and connects to.
	 */
	private record Footprint(int messageBytes, int remembered, int connections) {
	}

}
