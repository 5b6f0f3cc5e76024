package dev.viewstamped.simulator.scenario.startup;

import java.util.Collections;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.SimulatedReplica;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that a new group starts with the newest versions that all its initial members
 * support.
 */
class BootstrapVersionsTests {

	private static final Versions NEWER = new Versions(Versions.NEWEST_PROTOCOL, 1);

	private static final Versions NEWEST = new Versions(Versions.NEWEST_PROTOCOL, 2);

	@Test
	void firstCommandSeesVersionsOfInitialMembers() {
		bootstrapWith(NEWEST, NEWER, NEWEST).write()
			.succeeds()
			.now("the first command ran with the new versions", hasAgreedOn(NEWER))
			.converges();
	}

	@Test
	@Tag("mutation")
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
		formWithoutCommitting(3)
			.now("only the coordinator has the entry", (cluster) -> cluster.replica(1).report().opNumber() == 0)
			.crash(0)
			.write()
			.succeeds()
			.now("the first command ran with the new versions", hasAgreedOn(NEWER))
			.restart(0)
			.converges();
	}

	@Test
	void groupOfOneStartsWithItsOwnVersions() {
		bootstrapWith(NEWEST).write()
			.succeeds()
			.now("the first command ran with the new versions", hasAgreedOn(NEWEST))
			.converges();
	}

	@Test
	@Tag("mutation")
	void startingAloneWithTheOldestVersionsIsCaught() {
		NaiveRule.replace("this.proposed = supported();", "")
			.isCaughtBy(getClass(), "groupOfOneStartsWithItsOwnVersions", "STORY");
	}

	@Test
	void readsWaitForTheVersions() {
		for (Consistency consistency : Consistency.values()) {
			for (int member = 0; member < 2; member++) {
				formWithoutCommitting(3).readAt(member, consistency).later(0.1).pending().pass().succeeds().converges();
			}
		}
	}

	@Test
	@Tag("mutation")
	void readingBeforeTheFirstEntryIsCaught() {
		NaiveRule.replace("Math.max(readIndex, this.indexes.minimum())", "readIndex")
			.isCaughtBy(getClass(), "readsWaitForTheVersions", "should be pending");
	}

	@Test
	void backupOfLaterViewLearnsFromItsPrimaryToWait() {
		formWithoutCommitting(5).drop(1, -1, Prepare.class, NewState.class)
			.crash(0)
			.eventuallyNormalIn(1, 1, 2)
			.readAt(2, Consistency.LINEARIZABLE)
			.later(0.1)
			.pending()
			.pass()
			.succeeds();
	}

	@Test
	@Tag("mutation")
	void readIndexBeforeTheFirstEntryIsCaught() {
		NaiveRule.replace("Math.max(this.announcements.readIndex(), this.minimum)", "this.announcements.readIndex()")
			.isCaughtBy(getClass(), "backupOfLaterViewLearnsFromItsPrimaryToWait", "should be pending");
	}

	private static Story formWithoutCommitting(int size) {
		return bootstrapWith(Collections.nCopies(size, NEWER).toArray(Versions[]::new))
			.drop(0, -1, Prepare.class, NewState.class)
			.eventually("the group is formed", (cluster) -> cluster.count(SimulatedReplica::isNormal) == size);
	}

	private static Story bootstrapWith(Versions... releases) {
		int[] members = IntStream.range(0, releases.length).toArray();
		Story story = Story.start(releases.length).crash(members);
		for (int member = 0; member < releases.length; member++) {
			int id = member;
			story.happens((cluster) -> cluster.releases().set(id, releases[id]));
		}
		return story.restart(members);
	}

	private static Predicate<Cluster> hasAgreedOn(Versions versions) {
		return (cluster) -> cluster.replicas()
			.stream()
			.filter(SimulatedReplica::isNormal)
			.map(SimulatedReplica::report)
			.anyMatch((report) -> report.role() == Role.PRIMARY && report.membership().versions().equals(versions));
	}

}
