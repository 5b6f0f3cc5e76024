package dev.viewstamped.internal.feature.kubernetes;

import java.util.List;
import java.util.Objects;
import java.util.UUID;

import dev.viewstamped.internal.protocol.model.GroupChange.Phase;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.spi.platform.PodAddresses;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class MembershipReconcilerTests {

	private final MembershipReconciler reconciler = new MembershipReconciler(Groups.addressing(),
			Groups.GRACE_PERIOD_NANOS);

	@Test
	void reconcileWhenSizesAreEqualDoesNothing() {
		assertThat(reconcile(Sets.of(3), Groups.of(3), 0)).isEqualTo(ReconcilerAction.NONE);
	}

	@Test
	void reconcileWhenNotActivePrimaryDoesNothing() {
		assertThat(reconcile(Sets.of(5), Groups.of(3).standby(3, 4).backup(), 0)).isEqualTo(ReconcilerAction.NONE);
		assertThat(reconcile(Sets.of(5), Groups.of(3).standby(3, 4).silent(1).silent(2), 0))
			.isEqualTo(ReconcilerAction.NONE);
		assertThat(this.reconciler.reconcile(Sets.of(5).set(), null, 0)).isEqualTo(ReconcilerAction.NONE);
	}

	@Test
	void reconcileWhenSetHasGrownAddsItsPodsOnceAllHaveJoined() {
		assertWaits(reconcile(Sets.of(5).without(4), Groups.of(3).standby(3), 0), "waiting-for-pods",
				"missing: [vr-4.vr-peers:8080 (no such pod)]");
		assertWaits(reconcile(Sets.of(5), Groups.of(3).standby(3), 0), "waiting-for-pods", "(pod has not joined)");
		assertThat(reconcile(Sets.of(5), Groups.of(3).standby(3, 4), 0))
			.isEqualTo(new ReconcilerAction.Reconfigure(0, Groups.addresses(5)));
	}

	@Test
	void reconcileUsesDesiredSizeInsteadOfPodCount() {
		assertThat(reconcile(Sets.of(3).without(2), Groups.of(3).silent(2), 0)).isEqualTo(ReconcilerAction.NONE);
		assertThat(reconcile(Sets.of(5).scaledTo(3), Groups.of(3).standby(3, 4), 0)).isEqualTo(ReconcilerAction.NONE);
	}

	@Test
	void reconcileWhenSetHasShrunkRemovesHighestOrdinals() {
		assertThat(reconcile(Sets.of(5).scaledTo(3).terminating(3, 4), Groups.of(5).self(4), 0))
			.isEqualTo(new ReconcilerAction.Reconfigure(0, Groups.addresses(3)));
		assertThat(reconcile(Sets.of(3), Groups.of(5).silent(3).silent(4), 0))
			.isEqualTo(new ReconcilerAction.Reconfigure(0, Groups.addresses(3)));
	}

	@Test
	void reconcileWhenPodsAreTerminatingDoesNotWaitForRemainingMember() {
		assertThat(reconcile(Sets.of(5).scaledTo(3).terminating(3, 4), Groups.of(5).silent(1), 0))
			.isEqualTo(new ReconcilerAction.Reconfigure(0, Groups.addresses(3)));
		assertWaits(reconcile(Sets.of(5).scaledTo(3).terminating(3, 4), Groups.of(5).silent(1).silent(2), 0),
				"no-quorum-after", "vr-1.vr-peers:8080, vr-2.vr-peers:8080");
	}

	@Test
	void resizedGroupNeedsTheViewChangeQuorumThatItInherits() {
		Groups group = Groups.of(7).silent(1).silent(2);
		assertThat(reconcile(Sets.of(7).scaledTo(5).terminating(5, 6), group, 0))
			.isEqualTo(new ReconcilerAction.Reconfigure(0, Groups.addresses(5)));
		group.replicationQuorumMax = 2;
		assertWaits(reconcile(Sets.of(7).scaledTo(5).terminating(5, 6), group, 0), "no-quorum-after", "Restore them");
	}

	@Test
	void reconcileWithEvenSizeWaits() {
		assertWaits(reconcile(Sets.of(4), Groups.of(3).standby(3), 0), "size-even", "Use 3 or 5");
	}

	@Test
	void reconcileWithImpossibleSizeWaits() {
		assertWaits(reconcile(Sets.of(3).scaledTo(1), Groups.of(3), 0), "size-invalid", "must have 3 to 31 members");
		assertWaits(reconcile(Sets.of(3).scaledTo(0), Groups.of(3), 0), "size-invalid", "has 0 replicas");
		assertWaits(reconcile(Sets.of(33), Groups.of(3), 0), "size-invalid", "has 33 replicas");
	}

	@Test
	void reconcileWhenTooManyMembersWouldLeaveWaits() {
		assertWaits(reconcile(Sets.of(7).scaledTo(3), Groups.of(7), 0), "step-too-large", "Scale to 5");
		assertWaits(reconcile(Sets.of(8).scaledTo(5), Groups.of(8), 0), "step-too-large", "Scale to 7");
		assertThat(reconcile(Sets.of(7).scaledTo(5), Groups.of(7), 0))
			.isEqualTo(new ReconcilerAction.Reconfigure(0, Groups.addresses(5)));
	}

	@Test
	void reconcileDuringReconfigurationWaitsRegardlessOfSize() {
		for (Phase phase : List.of(Phase.WARMING, Phase.COMMITTING, Phase.TRANSITIONING)) {
			assertWaits(reconcile(Sets.of(5), Groups.of(3).standby(3, 4).phase(phase), 0), "change-under-way", "epoch");
			assertWaits(reconcile(Sets.of(3), Groups.of(3).phase(phase), 0), "change-under-way", "epoch");
		}
		assertThat(reconcile(Sets.of(3), Groups.of(3).phase(Phase.COMPLETE), 0)).isEqualTo(ReconcilerAction.NONE);
	}

	@Test
	void reconcileWaitsForAMemberThatRestartsButNotForever() {
		Groups group = Groups.of(3).standby(3, 4).silent(1);
		assertWaits(reconcile(Sets.of(5), group, 1000), "member-not-normal", "vr-1.vr-peers:8080");
		assertWaits(reconcile(Sets.of(5), group, 60_000), "member-not-normal", "vr-1.vr-peers:8080");
		assertThat(reconcile(Sets.of(5), group, 61_000))
			.isEqualTo(new ReconcilerAction.Reconfigure(0, Groups.addresses(5)));
	}

	@Test
	void reconcileWaitsForAMemberThatRecoversOrLags() {
		assertWaits(reconcile(Sets.of(5), Groups.of(3).standby(3, 4).recovering(1), 0), "member-not-normal",
				"1 members");
		assertWaits(reconcile(Sets.of(5), Groups.of(3).standby(3, 4).lagging(2), 0), "member-not-normal", "vr-2");
	}

	@Test
	void reconcileNeverRemovesMembersThatAreNotPods() {
		Groups group = Groups.of(3);
		group.members.add(new Member(7, "elsewhere:8080"));
		assertWaits(reconcile(Sets.of(3), group, 0), "foreign-members", "[elsewhere:8080]");
	}

	@Test
	void reconcileWithWitnessRestsWithoutBeingBlocked() {
		ReconcilerStatus status = new ReconcilerStatus("membership");
		status.recordDecision(reconcile(Sets.of(3), Groups.withWitness(2), 0));
		status.recordDecision(reconcile(Sets.of(2), Groups.withWitness(2), 0));
		assertThat(status.report().lastAction()).contains("rests", Groups.WITNESS);
		assertThat(status.report().blocked()).isNull();
		assertThat(reconcile(Sets.of(4), Groups.withWitness(4), 0)).isInstanceOf(ReconcilerAction.Rest.class);
	}

	@Test
	void reconcileWithWitnessThatWasNeverHeardRests() {
		Groups group = Groups.withWitness(2).silent(2);
		group.witnesses.clear();
		PodAddresses addresses = PodAddresses.of(List.of(Groups.address(0), Groups.address(1), Groups.WITNESS));
		MembershipReconciler reconciler = new MembershipReconciler(Objects.requireNonNull(addresses),
				Groups.GRACE_PERIOD_NANOS);
		assertThat(reconciler.reconcile(Sets.of(2).set(), group.view(), 0)).isInstanceOf(ReconcilerAction.Rest.class);
	}

	@Test
	void reconcileWithWitnessRefusesAnotherSize() {
		assertWaits(reconcile(Sets.of(3), Groups.withWitness(2).standby(2), 0), "size-fixed", "Scale it to 2");
		assertWaits(reconcile(Sets.of(2).target("5"), Groups.withWitness(2), 0), "size-fixed", "annotation");
	}

	@Test
	void reconcileAddsBackMemberMissingFromOrdinalRange() {
		Groups group = Groups.of(3);
		group.members.remove(1);
		group.members.add(new Member(3, Groups.address(3)));
		group.members.add(new Member(4, Groups.address(4)));
		group.standbys.add(new Standby(9, Groups.address(1), new UUID(1, 9), 0));
		assertThat(reconcile(Sets.of(5), group, 0)).isEqualTo(new ReconcilerAction.Reconfigure(0, Groups.addresses(5)));
	}

	@Test
	void reconcileWithAnnotationShrinksTheGroupFirstAndTheSetAfterwards() {
		Sets set = Sets.of(5).target("3");
		Groups group = Groups.of(5);
		assertThat(reconcile(set, group, 0)).isEqualTo(new ReconcilerAction.Reconfigure(0, Groups.addresses(3)));
		group.reconfigureTo(Groups.addresses(3));
		assertWaits(reconcile(set, group.phase(Phase.TRANSITIONING), 0), "change-under-way", "epoch 1");
		assertThat(reconcile(set, group.phase(Phase.COMPLETE), 0)).isEqualTo(new ReconcilerAction.Scale(3));
		assertThat(reconcile(set.scaledTo(3), group, 0)).isEqualTo(ReconcilerAction.NONE);
	}

	@Test
	void reconcileWithAnnotationGrowsTheSetFirst() {
		assertThat(reconcile(Sets.of(3).target("7"), Groups.of(3), 0)).isEqualTo(new ReconcilerAction.Scale(5));
		assertThat(reconcile(Sets.of(4).target("7"), Groups.of(3), 0)).isEqualTo(new ReconcilerAction.Scale(5));
		assertWaits(reconcile(Sets.of(7).target("7"), Groups.of(3), 0), "waiting-for-pods", "vr-6");
	}

	@Test
	void reconcileWithBadAnnotationWaits() {
		assertWaits(reconcile(Sets.of(3).target("three"), Groups.of(3), 0), "size-invalid", "'three'");
		assertWaits(reconcile(Sets.of(5).target("4"), Groups.of(5), 0), "size-even", "annotation");
		assertWaits(reconcile(Sets.of(7).target("3"), Groups.of(7), 0), "step-too-large", "5");
	}

	@Test
	void reconcileWithMisspelledAnnotationWaits() {
		ObservedStatefulSet misnamed = new ObservedStatefulSet("1", 5, null, "target-replicas", 0, true, true, Sets.NEW,
				5, List.of());
		assertWaits(this.reconciler.reconcile(misnamed, Groups.of(5).view(), 0), "annotation-unknown",
				"Rename it to viewstamped.dev/target-replicas, or remove it");
	}

	@Test
	void reconcileWithoutSetOrWithOtherOrdinalsWaits() {
		assertWaits(this.reconciler.reconcile(null, Groups.of(3).view(), 0), "set-missing", "'vr'");
		ObservedStatefulSet shifted = new ObservedStatefulSet("1", 3, null, null, 1, true, true, Sets.NEW, 3,
				List.of());
		assertWaits(this.reconciler.reconcile(shifted, Groups.of(3).view(), 0), "ordinals", "start at 1");
	}

	private ReconcilerAction reconcile(Sets set, Groups group, long nowNanos) {
		return this.reconciler.reconcile(set.set(), ClusterReconciliation.ifPrimary(group.view()), nowNanos);
	}

	static void assertWaits(ReconcilerAction action, String code, String message) {
		assertThat(action).isInstanceOfSatisfying(ReconcilerAction.Wait.class, (wait) -> {
			assertThat(wait.code()).isEqualTo(code);
			assertThat(wait.message()).contains(message);
		});
	}

}
