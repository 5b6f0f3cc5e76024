package dev.viewstamped.internal.protocol.replica.startup;

import java.util.UUID;

import dev.viewstamped.ConditionMessages;
import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.Hello;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Holdings;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.model.Obstacle;
import dev.viewstamped.internal.protocol.model.QuotaSource;
import dev.viewstamped.internal.protocol.model.StateCheck;
import dev.viewstamped.internal.protocol.replica.DirectGroup;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.naive.NaiveRule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.internal.protocol.replica.DirectGroup.TIMEOUT_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link GroupFence} with two groups that have the same members and share a
 * network. Each member address routes to one process at a time.
 */
class GroupFenceTests {

	private static final int OLD_PROCESS = 3;

	private final DirectGroup group = new DirectGroup();

	@Test
	void processOfEarlierGroupStopsWhenItResumes() {
		Replica old = bootstrapTwoGroups();
		UUID first = old.report().groupId();
		Replica replacement = this.group.at(2);
		UUID second = replacement.report().groupId();
		assertThat(second).isNotEqualTo(first);

		this.group.resume(old);
		this.group.run(5 * TIMEOUT_NANOS);

		assertThat(old.report().status()).isEqualTo(Status.STOPPED);
		assertThat(old.report().condition()).satisfies((condition) -> {
			assertThat(condition.code()).isEqualTo(Code.GROUP_MISMATCH);
			assertThat(ConditionMessages.of(condition)).contains(Header.format(first), Header.format(second),
					"Restart this replica");
		});
		for (int id = 0; id < 3; id++) {
			Replica replica = this.group.at(id);
			assertThat(replica.report().available()).isTrue();
			assertThat(replica.report().groupId()).isEqualTo(second);
		}
	}

	@Test
	void groupStaysAvailableWhenAddressRoutesToEarlierGroup() {
		Replica old = bootstrapTwoGroups();
		UUID second = this.group.at(0).report().groupId();

		this.group.pause(this.group.at(2));
		this.group.routeTo(2, OLD_PROCESS);
		this.group.resume(old);
		this.group.run(5 * TIMEOUT_NANOS);

		assertThat(old.report().status()).isEqualTo(Status.STOPPED);
		assertThat(this.group.at(0).report().available()).isTrue();
		assertThat(this.group.at(1).report().available()).isTrue();
		assertThat(this.group.at(0).report().groupId()).isEqualTo(second);
	}

	@Test
	void memberWithQuorumIgnoresForeignGroup() {
		Replica replica = bootstrapGroup();
		this.group.pause(this.group.at(2));

		receiveForeignPings(replica, 5 * TIMEOUT_NANOS);

		assertThat(replica.report().available()).isTrue();
	}

	@Test
	void memberWithoutQuorumToleratesForeignGroupUntilTimeout() {
		Replica replica = bootstrapGroup();
		this.group.pause(this.group.at(1));
		this.group.pause(this.group.at(2));
		this.group.run(2 * TIMEOUT_NANOS);

		receiveForeignPings(replica, TIMEOUT_NANOS / 2);
		assertThat(replica.report().condition())
			.satisfies((condition) -> assertThat(condition.code()).isEqualTo(Code.NO_QUORUM));

		receiveForeignPings(replica, TIMEOUT_NANOS);
		assertThat(replica.report().condition())
			.satisfies((condition) -> assertThat(condition.code()).isEqualTo(Code.GROUP_MISMATCH));
	}

	@Test
	void regainingQuorumResetsForeignGroupTimer() {
		Replica replica = bootstrapGroup();
		Replica one = this.group.at(1);
		this.group.pause(one);
		this.group.pause(this.group.at(2));
		this.group.run(2 * TIMEOUT_NANOS);
		receiveForeignPings(replica, TIMEOUT_NANOS / 2);
		this.group.resume(one);
		this.group.run(TIMEOUT_NANOS);
		this.group.pause(one);
		this.group.run(2 * TIMEOUT_NANOS);

		receiveForeignPings(replica, TIMEOUT_NANOS / 2);

		assertThat(replica.report().condition())
			.satisfies((condition) -> assertThat(condition.code()).isEqualTo(Code.NO_QUORUM));
	}

	@Test
	void memberWithoutStateIsNotCountedAsReachable() {
		Replica replica = bootstrapGroup();
		assertThat(replica.report().quorum().reachable()).isEqualTo(3);

		this.group.pause(this.group.at(2));
		replica.onMessage(new Hello(new Header(Header.NO_GROUP, 0, 0, 2, 0), new UUID(0, 99), new UUID(0, 100)));

		assertThat(replica.report().quorum().reachable()).isEqualTo(2);
	}

	@Test
	@Tag("mutation")
	void stoppingImmediatelyIsCaught() {
		NaiveRule
			.replace("this.state.nowNanos() - this.foreignSinceNanos >= this.state.timing().viewChangeTimeoutNanos()",
					"true")
			.isCaughtBy(getClass(), "memberWithoutQuorumToleratesForeignGroupUntilTimeout", "GROUP_MISMATCH");
	}

	@Test
	@Tag("mutation")
	void stoppingWhileAQuorumIsReachedIsCaught() {
		NaiveRule.replace(
				"if (this.failureDetector.reachable() >= this.state.quorums().majority()) { this.foreignSinceNanos = NEVER; } "
						+ "else if (this.foreignSinceNanos == NEVER)",
				"if (this.foreignSinceNanos == NEVER)")
			.and("if (this.foreignSinceNanos != NEVER && this.failureDetector", "if (false && this.failureDetector")
			.isCaughtBy(getClass(), "memberWithQuorumIgnoresForeignGroup", "true");
	}

	@Test
	@Tag("mutation")
	void countingTheTimeBeforeAQuorumWasReachedIsCaught() {
		NaiveRule
			.replace("if (this.foreignSinceNanos != NEVER && this.failureDetector", "if (false && this.failureDetector")
			.isCaughtBy(getClass(), "regainingQuorumResetsForeignGroupTimer", "GROUP_MISMATCH");
	}

	@Test
	@Tag("mutation")
	void countingMembersWithoutStateAsReachableIsCaught() {
		NaiveRule
			.replace("peer.noStateNanos = this.state.nowNanos(); peer.lastContactNanos = NEVER;",
					"peer.noStateNanos = this.state.nowNanos();")
			.isCaughtBy(getClass(), "memberWithoutStateIsNotCountedAsReachable", "3");
	}

	private Replica bootstrapGroup() {
		Replica replica = this.group.start(0);
		this.group.start(1);
		this.group.start(2);
		this.group.run(5 * TIMEOUT_NANOS);
		assertThat(replica.report().available()).isTrue();
		return replica;
	}

	/**
	 * Simulate a process of another group at the address of member 2.
	 */
	private void receiveForeignPings(Replica replica, long durationNanos) {
		for (long passed = 0; passed < durationNanos; passed += TIMEOUT_NANOS / 10) {
			replica.onMessage(new Ping(new Header(new UUID(7, 7), 0, 0, 2, 0), true, Lifecycle.ELIGIBLE,
					StateCheck.PASSED, "", 0, Obstacle.NONE, false, Build.OLDEST, Long.MAX_VALUE,
					QuotaSource.Reason.HEAP, 0, Holdings.UNKNOWN, null));
			this.group.run(TIMEOUT_NANOS / 10);
		}
	}

	/**
	 * Bootstrap a group, pause it, and bootstrap a second group at the same addresses.
	 * @return member 2 of the first group, which is still paused
	 */
	private Replica bootstrapTwoGroups() {
		this.group.start(0);
		this.group.start(1);
		Replica old = this.group.start(2);
		this.group.run(5 * TIMEOUT_NANOS);
		assertThat(old.report().status()).isEqualTo(Status.NORMAL);
		this.group.pauseAll();
		this.group.start(0);
		this.group.start(1);
		this.group.start(2);
		this.group.run(5 * TIMEOUT_NANOS);
		assertThat(this.group.at(2).report().status()).isEqualTo(Status.NORMAL);
		return old;
	}

}
