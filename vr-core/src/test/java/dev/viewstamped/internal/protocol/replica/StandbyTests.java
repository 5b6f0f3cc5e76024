package dev.viewstamped.internal.protocol.replica;

import java.util.List;
import java.util.Objects;
import java.util.UUID;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.GroupFound;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.Join;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.StartEpoch;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupAncestry;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.replica.options.CheckpointOptions;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Ending;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class StandbyTests {

	private final ChangingGroup group = ChangingGroup.ofThree();

	@Test
	void standbyFetchesStateAndStaysUpToDate() {
		this.group.write(20);
		assertThat(this.group.join(3, 0)).isEqualTo(3);
		this.group.runUntil(() -> this.group.hasCaughtUp(3));
		this.group.write(5);
		this.group.runUntil(() -> this.group.hasCaughtUp(3));
		assertThat(this.group.contents(3)).isEqualTo(this.group.contents(0)).isNotEmpty();
		ReplicaReport report = this.group.report(3);
		assertThat(report.role()).isEqualTo(Role.NONE);
		assertThat(report.status()).isEqualTo(Status.RECOVERING);
		assertThat(report.available()).isFalse();
		Condition condition = Objects.requireNonNull(report.condition());
		assertThat(condition.code()).isEqualTo(Code.STATE_TRANSFER);
		assertThat(condition).isEqualTo(new Condition.Standby(3, 0, 0, null));
	}

	@Test
	void standbyFetchesCheckpointWhenLogIsTruncated() {
		ChangingGroup checkpointed = new ChangingGroup(3, new CheckpointOptions(20, Long.MAX_VALUE, 0, 0, 0,
				Long.MAX_VALUE, 1 << 16, Long.MAX_VALUE, Long.MAX_VALUE))
			.bootstrapped();
		checkpointed.write(100);
		checkpointed.join(3, 1);
		checkpointed.runUntil(() -> checkpointed.hasCaughtUp(3));
		assertThat(checkpointed.report(3).statistics().firstOpNumber()).isGreaterThan(1);
		assertThat(checkpointed.contents(3)).isEqualTo(checkpointed.contents(0));
		assertThat(checkpointed.report(3).membership().standbys()).hasSize(1);
	}

	@Test
	void repeatedJoinIsIdempotent() {
		UUID processId = new UUID(3, 3);
		for (int i = 0; i < 20; i++) {
			this.group.send(i % 3, new Join(processId, "h3:1", processId, Join.NO_PROCESS, false));
			this.group.runTick();
		}
		this.group.runUntil(() -> this.group.latest(GroupFound.class) != null);
		this.group.run(ChangingGroup.TIMEOUT_NANOS);
		for (int id = 0; id < 3; id++) {
			Membership membership = this.group.locate(id).location().membership();
			assertThat(membership.standbys()).containsExactly(new Standby(3, "h3:1", processId, 0));
			assertThat(membership.nextMemberId()).isEqualTo(4);
		}
	}

	@Test
	void joinFromMemberAddressReturnsGroupWithoutAddingStandby() {
		this.group.send(1, new Join(new UUID(3, 3), "h2:1", new UUID(3, 3), Join.NO_PROCESS, false));
		GroupFound found = Objects.requireNonNull(this.group.latest(GroupFound.class));
		assertThat(found.location().membership().standbys()).isEmpty();
	}

	@Test
	void joinWithInvalidAddressIsRejected() {
		for (String address : List.of("", "nothing", "a b:1", "h:99999999", "x".repeat(400) + ":1")) {
			this.group.send(0, new Join(new UUID(3, 3), address, new UUID(3, 3), Join.NO_PROCESS, false));
		}
		this.group.run(ChangingGroup.TIMEOUT_NANOS);
		assertThat(this.group.report(0).membership().standbys()).isEmpty();
	}

	@Test
	void restartedStandbyGetsNextIncarnation() {
		assertThat(this.group.join(3, 0)).isEqualTo(3);
		this.group.runUntil(() -> this.group.hasCaughtUp(3));
		this.group.crash(3);
		assertThat(this.group.join(3, 2)).isEqualTo(3);
		this.group.write(3);
		this.group.runUntil(() -> this.group.hasCaughtUp(3));
		assertThat(this.group.report(0).membership().standbys()).extracting(Standby::incarnation).containsExactly(1L);
		assertThat(this.group.join(4, 1)).isEqualTo(4);
	}

	@Test
	void reachableStandbyIsNotReplacedByAnotherProcess() {
		this.group.join(3, 0);
		this.group.runUntil(() -> this.group.hasCaughtUp(3));
		UUID stale = new UUID(9, 9);
		this.group.send(0, new Join(stale, "h3:1", stale, standby(), false));
		this.group.run(ChangingGroup.TIMEOUT_NANOS);
		assertThat(this.group.report(0).membership().standbys()).extracting(Standby::processId).doesNotContain(stale);
		assertThat(this.group.replica(3).ending()).isNull();
	}

	@Test
	void standbyRelocatesWhenLaterEpochOmitsIt() {
		startEpochWith(List.of());
		assertThat(this.group.replica(3).ending()).isNotNull();
	}

	/**
	 * A join request from an earlier process at the same address can reach the primary
	 * after the later process was admitted.
	 */
	@Test
	void standbyRelocatesWhenLaterEpochListsAnotherIncarnation() {
		startEpochWith(List.of(new Standby(3, "h3:1", new UUID(9, 9), 1)));
		assertThat(this.group.report(3).status()).isNotEqualTo(Status.STOPPED);
		assertThat(this.group.replica(3).ending()).isNotNull();
	}

	private void startEpochWith(List<Standby> standbys) {
		this.group.join(3, 0);
		this.group.runUntil(() -> this.group.hasCaughtUp(3));
		Membership known = this.group.locate(0).location().membership();
		Viewstamp end = new Viewstamp(0, 0, 50);
		Membership later = new Membership(new Configuration(1, known.configuration().members()), known.incarnations(),
				known.configuration(), end, standbys, known.nextMemberId(), 0, known.versions(), GroupAncestry.NONE);
		this.group.replica(3)
			.onMessage(new StartEpoch(new Header(this.group.report(0).groupId(), 1, 0, 0, 0), later,
					new History(end, List.of())));
	}

	@Test
	void standbyRelocatesWhenAnotherProcessReplacesIt() {
		this.group.join(3, 0);
		this.group.runUntil(() -> this.group.hasCaughtUp(3));
		// The standby receives messages, but its own messages are lost
		this.group.deliverOnly((from, to, message) -> from != 3);
		this.group.run(3 * ChangingGroup.TIMEOUT_NANOS);
		UUID later = new UUID(9, 9);
		this.group.send(0, new Join(later, "h3:1", later, standby(), false));
		this.group.runUntil(() -> this.group.replica(3).ending() != null);
		assertThat(((Ending.Relocated) Objects.requireNonNull(this.group.replica(3).ending())).location()
			.membership()
			.standbys()).extracting(Standby::processId).containsExactly(later);
	}

	/**
	 * An earlier process at the same address sent a join request and then died.
	 */
	@Test
	void delayedJoinDoesNotReplaceLaterProcess() {
		UUID dead = new UUID(9, 9);
		this.group.join(3, 0);
		this.group.crash(3);
		this.group.run(3 * ChangingGroup.TIMEOUT_NANOS);
		UUID current = standby();
		for (UUID replaced : List.of(Join.NO_PROCESS, new UUID(8, 8))) {
			this.group.send(0, new Join(dead, "h3:1", dead, replaced, false));
		}
		this.group.run(ChangingGroup.TIMEOUT_NANOS);
		assertThat(standby()).isEqualTo(current);
		this.group.send(0, new Join(dead, "h3:1", dead, current, false));
		this.group.run(ChangingGroup.TIMEOUT_NANOS);
		assertThat(standby()).isEqualTo(dead);
	}

	private UUID standby() {
		return standbyAt(3);
	}

	/**
	 * Return the process ID of the standby at the address with the given number.
	 */
	private UUID standbyAt(int id) {
		return Objects.requireNonNull(this.group.locate(0).location().membership().standbyAt("h" + id + ":1"))
			.processId();
	}

	@Test
	void standbyRelocatesAfterLongIsolation() {
		this.group.warmStandbys(3);
		this.group.isolate(3);
		this.group.run(20 * ChangingGroup.TIMEOUT_NANOS);
		assertThat(this.group.replica(3).ending()).isNull();
		this.group.run(20 * ChangingGroup.TIMEOUT_NANOS);
		assertThat(this.group.replica(3).ending()).isNotNull();
	}

	@Test
	void unreachableStandbyIsEvictedForNewStandby() {
		this.group.join(3, 0);
		this.group.runUntil(() -> this.group.hasCaughtUp(3));
		for (int id = 4; id < 19; id++) {
			this.group.join(id, 0);
		}
		this.group.crash(7);
		this.group.run(2 * ChangingGroup.TIMEOUT_NANOS);
		assertThat(this.group.join(19, 0)).isEqualTo(19);
		assertThat(this.group.report(0).membership().standbys()).hasSize(16)
			.extracting(Standby::memberId)
			.contains(3, 19)
			.doesNotContain(7);
	}

	/**
	 * Send a single join request for a process that never starts.
	 */
	private void requestJoin(int id) {
		UUID processId = new UUID(9, id);
		this.group.send(0, new Join(processId, "h" + id + ":1", processId, Join.NO_PROCESS, false));
	}

	@Test
	void concurrentJoinsDoNotEvictStandbys() {
		for (int id = 3; id < 18; id++) {
			this.group.join(id, 0);
		}
		for (int id = 18; id < 20; id++) {
			requestJoin(id);
		}
		this.group.run(ChangingGroup.TIMEOUT_NANOS);
		assertThat(this.group.report(0).membership().standbys()).hasSize(16)
			.extracting(Standby::memberId)
			.contains(3, 18);
	}

	@Test
	void recentlyJoinedStandbyIsNotEvicted() {
		for (int id = 3; id < 18; id++) {
			this.group.join(id, 0);
		}
		for (int id = 18; id < 20; id++) {
			requestJoin(id);
			this.group.run(ChangingGroup.TIMEOUT_NANOS / 2);
		}
		assertThat(this.group.report(0).membership().standbys()).hasSize(16)
			.extracting(Standby::memberId)
			.contains(3, 18);
	}

	@Test
	void restartedStandbyIsNotEvicted() {
		for (int id = 3; id < 19; id++) {
			this.group.join(id, 0);
		}
		this.group.crash(3);
		this.group.run(3 * ChangingGroup.TIMEOUT_NANOS);
		UUID restarted = new UUID(9, 3);
		this.group.send(0, new Join(restarted, "h3:1", restarted, standby(), false));
		this.group.run(ChangingGroup.TIMEOUT_NANOS / 2);
		requestJoin(19);
		this.group.run(ChangingGroup.TIMEOUT_NANOS / 2);
		assertThat(this.group.report(0).membership().standbys()).hasSize(16)
			.extracting(Standby::processId)
			.contains(restarted);
	}

	@Test
	void standbyInEarlierEpochIsNotReplaced() {
		this.group.warmStandbys(3, 4);
		this.group.deliverOnly((from, to, message) -> to != 4);
		this.group.complete(0, ChangingGroup.addresses(0, 1, 2, 3));
		this.group.run(4 * ChangingGroup.TIMEOUT_NANOS);
		UUID before = standbyAt(4);
		UUID later = new UUID(9, 9);
		this.group.send(0, new Join(later, "h4:1", later, before, false));
		this.group.run(ChangingGroup.TIMEOUT_NANOS);
		assertThat(standbyAt(4)).isEqualTo(before);
	}

	@Test
	void standbysAreNotEvictedAfterPrimaryPause() {
		for (int id = 3; id < 19; id++) {
			this.group.join(id, 0);
		}
		List<Standby> before = this.group.report(0).membership().standbys();
		this.group.replica(0).onLongPause();
		requestJoin(19);
		UUID restarted = new UUID(9, 3);
		this.group.send(0, new Join(restarted, "h3:1", restarted, standby(), false));
		this.group.run(ChangingGroup.TIMEOUT_NANOS);
		assertThat(this.group.report(0).membership().standbys()).hasSize(16).isEqualTo(before);
	}

	@Test
	void standbysDoNotCountTowardsCommitQuorum() {
		this.group.warmStandbys(3, 4);
		this.group.crash(1);
		this.group.crash(2);
		long number = this.group.begin(0);
		this.group.run(3 * ChangingGroup.TIMEOUT_NANOS);
		assertThat(this.group.replied(number)).isFalse();
		assertThat(this.group.report(0).commitNumber()).isLessThan(this.group.report(0).opNumber());
		assertThat(this.group.report(0).quorum().reachable()).isEqualTo(1);
		assertThat(this.group.report(3).quorum().reachable()).isEqualTo(1);
	}

	@Test
	void standbysTakeNoPartInAViewChange() {
		this.group.warmStandbys(3, 4);
		List<String> sentTypes = new java.util.ArrayList<>();
		this.group.deliverOnly((from, to, message) -> {
			if (from > 2) {
				sentTypes.add(nameOf(message));
			}
			return true;
		});
		this.group.crash(0);
		this.group.crash(1);
		this.group.run(10 * ChangingGroup.TIMEOUT_NANOS);
		assertThat(this.group.report(2).view()).isZero();
		assertThat(this.group.report(3).view()).isZero();
		assertThat(sentTypes).isNotEmpty()
			.doesNotContain("StartViewChange", "DoViewChange", "StartView", "ConfirmViewOk", "RecoveryResponse");
	}

	@Test
	void standbyFollowsToALaterView() {
		this.group.warmStandbys(3);
		this.group.crash(0);
		this.group.runUntil(() -> this.group.report(1).role() == Role.PRIMARY);
		this.group.write(3);
		this.group.runUntil(() -> this.group.hasCaughtUp(3));
		assertThat(this.group.report(3).view()).isEqualTo(1);
		assertThat(this.group.contents(3)).isEqualTo(this.group.contents(1));
	}

	@Test
	void standbyCatchesUpDespiteViewChange() {
		this.group.write(30);
		this.group.deliverOnly((from, to, message) -> to != 3);
		this.group.join(3, 1);
		this.group.run(ChangingGroup.TIMEOUT_NANOS);
		this.group.crash(0);
		this.group.heal();
		this.group.runUntil(() -> this.group.report(1).role() == Role.PRIMARY && this.group.hasCaughtUp(3));
		assertThat(this.group.contents(3)).isEqualTo(this.group.contents(1));
	}

	@Test
	void standbyForwardsClientRequests() {
		this.group.warmStandbys(3);
		long number = this.group.begin(3);
		this.group.runUntil(() -> this.group.replied(number));
		this.group.query(3);
		this.group
			.runUntil(() -> this.group.latest(dev.viewstamped.internal.protocol.message.QueryReply.class) != null);
	}

	private static String nameOf(PeerMessage message) {
		return message.getClass().getSimpleName();
	}

}
