package dev.viewstamped.simulator.scenario;

import java.util.function.Predicate;

import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.port.Role;
import dev.viewstamped.simulator.Cluster;
import dev.viewstamped.simulator.SimulatedReplica;
import dev.viewstamped.simulator.Story;
import dev.viewstamped.simulator.naive.NaiveRule;
import org.junit.jupiter.api.Test;

/**
 * Tests that a new group starts with the newest versions that all its initial members
 * support.
 */
class BootstrapVersionsTests {

	private static final Versions NEWER = new Versions(Versions.NEWEST_PROTOCOL, 0);

	private static final Versions NEWEST = new Versions(Versions.NEWEST_PROTOCOL, 1);

	@Test
	void firstCommandSeesVersionsOfInitialMembers() {
		bootstrapWith(NEWEST, NEWER, NEWEST).write()
			.succeeds()
			.now("the first command ran with the new versions", hasAgreedOn(NEWER))
			.converges();
	}

	@Test
	void waitingForTheSoakTimeIsCaught() {
		NaiveRule.replace("this.upgrade.enteredView(this.bootstrap.initialVersions());", "")
			.isCaughtBy(getClass(), "firstCommandSeesVersionsOfInitialMembers", "STORY");
	}

	@Test
	void initialMemberOnOldReleaseLimitsGroupVersions() {
		bootstrapWith(NEWEST, NEWEST, Versions.FIRST).writes(3)
			.now("all initial members can read the log", hasAgreedOn(Versions.FIRST))
			.converges();
	}

	@Test
	void nextPrimaryAppendsTheVersionsIfTheFirstOneCrashes() {
		bootstrapWith(NEWER, NEWER, NEWER).drop(0, -1, Prepare.class, NewState.class)
			.eventually("the group is formed", (cluster) -> cluster.count(SimulatedReplica::isNormal) == 3)
			.now("only the coordinator has the entry", (cluster) -> cluster.replica(1).report().opNumber() == 0)
			.crash(0)
			.write()
			.succeeds()
			.now("the first command ran with the new versions", hasAgreedOn(NEWER))
			.restart(0)
			.converges();
	}

	private static Story bootstrapWith(Versions... releases) {
		Story story = Story.start(3).crash(0, 1, 2);
		for (int member = 0; member < releases.length; member++) {
			int id = member;
			story.happens((cluster) -> cluster.releases().set(id, releases[id]));
		}
		return story.restart(0, 1, 2);
	}

	private static Predicate<Cluster> hasAgreedOn(Versions versions) {
		return (cluster) -> cluster.replicas()
			.stream()
			.filter(SimulatedReplica::isNormal)
			.map(SimulatedReplica::report)
			.anyMatch((report) -> report.role() == Role.PRIMARY && report.membership().versions().equals(versions));
	}

}
