package dev.viewstamped.internal.runtime;

import java.util.List;
import java.util.Objects;
import java.util.UUID;

import dev.viewstamped.ConditionMessages;
import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.Lineage;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.port.Status;
import dev.viewstamped.internal.status.DiagnosisTests;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class MembershipWatchTests {

	private static final Membership MEMBERSHIP = new Membership(
			new Configuration(2, List.of(new Member(2, "c:1"), new Member(3, "d:1"), new Member(4, "e:1"))),
			List.of(0L, 0L, 0L), null, Viewstamp.ZERO, List.of(new Standby(5, "f:1", new UUID(1, 1), 0)), 6, 2,
			Versions.FIRST, Lineage.NONE);

	private static final GroupLocation LOCATION = new GroupLocation(new UUID(3, 3), MEMBERSHIP, 0);

	@Test
	void memberIsFoundByIdThenByAddress() {
		assertThat(MemberLookup.member(MEMBERSHIP, 2, "moved:1")).isEqualTo(2);
		assertThat(MemberLookup.member(MEMBERSHIP, 0, "e:1")).isEqualTo(4);
		assertThat(MemberLookup.member(MEMBERSHIP, 0, "a:1")).isEqualTo(MemberLookup.NONE);
		assertThat(MemberLookup.member(MEMBERSHIP, 5, "f:1")).isEqualTo(MemberLookup.NONE);
	}

	@Test
	void othersAreMembersAndStandbysExceptSelf() {
		assertThat(MemberLookup.others(MEMBERSHIP, 3)).containsExactly(new Member(2, "c:1"), new Member(4, "e:1"),
				new Member(5, "f:1"));
	}

	@Test
	void removedReplicaIsRetiredAndReportsGroupLocation() {
		MembershipWatch watch = new MembershipWatch(0, "a:1", false);
		ReplicaReport waiting = DiagnosisTests.replica(Status.RECOVERING, 1, null);
		assertThat(watch.report(waiting)).isSameAs(waiting);
		assertThat(watch.onRelocation(LOCATION)).isEqualTo(MemberLookup.NONE);
		ReplicaReport report = watch.report(waiting);
		assertThat(report.status()).isEqualTo(Status.RETIRED);
		Condition condition = Objects.requireNonNull(report.condition());
		assertThat(condition.code()).isEqualTo(Code.RETIRED);
		assertThat(ConditionMessages.of(condition))
			.isEqualTo("a:1 is no longer a member of the group. The members in epoch 2 are "
					+ "c:1, d:1, e:1. Stop this process. To rejoin, start it with vr.join=c:1,d:1,e:1 instead of vr.members");
		assertThat(watch.shouldRejoin(report)).isFalse();
	}

	@Test
	void retiredJoiningReplicaIsLostUnlessItWasMemberSinceStartup() {
		MembershipWatch watch = new MembershipWatch(0, "a:1", true);
		assertThat(watch.shouldRejoin(DiagnosisTests.replica(Status.VIEW_CHANGE, 1, null))).isFalse();
		assertThat(watch.shouldRejoin(DiagnosisTests.replica(Status.RETIRED, 1, null))).isTrue();
		assertThat(watch.shouldRejoin(DiagnosisTests.replica(Status.NORMAL, 3, null))).isFalse();
		assertThat(watch.shouldRejoin(DiagnosisTests.replica(Status.RETIRED, 1, null))).isFalse();
	}

}
