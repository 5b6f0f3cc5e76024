package dev.viewstamped.internal.feature.kubernetes;

import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.GroupChange.Phase;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.report.UpgradeReport;
import dev.viewstamped.internal.spi.platform.PodName;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.internal.feature.kubernetes.MembershipReconcilerTests.assertWaits;
import static org.assertj.core.api.Assertions.assertThat;

class RolloutReconcilerTests {

	private final RolloutReconciler reconciler = new RolloutReconciler(Groups.addressing());

	@Test
	void reconcileWhenAllPodsAreCurrentDoesNothing() {
		assertThat(reconcile(Sets.of(3), Groups.of(3))).isEqualTo(ReconcilerAction.NONE);
	}

	@Test
	void reconcileWhileMemberBlocksUpgradeWaits() {
		Groups group = Groups.of(3);
		Versions newest = new Versions(2, 0);
		group.upgrade = new UpgradeReport(new Build(newest, ""), Versions.FIRST, "member 2 runs an older release");
		assertWaits(reconcile(Sets.of(3), group), "upgrade-held-up", "member 2 runs an older release");
		group.upgrade = new UpgradeReport(new Build(newest, ""), newest, "9 min to pass");
		assertThat(reconcile(Sets.of(3), group)).isEqualTo(ReconcilerAction.NONE);
	}

	@Test
	void reconcileWithRollingUpdateStrategyDoesNothing() {
		assertThat(reconcile(Sets.of(3).outdated(0, 1, 2).rollingUpdate(), Groups.of(3)))
			.isEqualTo(ReconcilerAction.NONE);
	}

	@Test
	void reconcileOnBackupDoesNothing() {
		assertThat(reconcile(Sets.of(3).outdated(0, 1, 2), Groups.of(3).backup())).isEqualTo(ReconcilerAction.NONE);
	}

	@Test
	void reconcileEvictsBackupsInReverseOrderAndOwnPodLast() {
		assertEvicts(reconcile(Sets.of(3).outdated(0, 1, 2), Groups.of(3)), 2);
		assertEvicts(reconcile(Sets.of(3).outdated(0, 1), Groups.of(3)), 1);
		assertEvicts(reconcile(Sets.of(3).outdated(0), Groups.of(3)), 0);
		assertEvicts(reconcile(Sets.of(3).outdated(0), Groups.of(3).self(1)), 0);
	}

	@Test
	void reconcileEvictsThePodOfThePrimaryLast() {
		assertEvicts(reconcile(Sets.of(3).outdated(0, 1, 2), Groups.of(3).self(2)), 1);
		assertEvicts(reconcile(Sets.of(3).outdated(2), Groups.of(3).self(2)), 2);
	}

	@Test
	void reconcileWhileAPodIsReplacedWaits() {
		assertWaits(reconcile(Sets.of(3).outdated(0, 1, 2).terminating(2), Groups.of(3)), "pod-restarting", "vr-2");
		assertWaits(reconcile(Sets.of(3).outdated(0, 1).without(2), Groups.of(3).silent(2)), "pod-restarting", "vr-2");
	}

	@Test
	void reconcileWhileAMemberIsNotNormalWaits() {
		assertWaits(reconcile(Sets.of(3).outdated(0, 1), Groups.of(3).silent(2)), "member-not-normal", "[vr-2]");
		assertWaits(reconcile(Sets.of(3).outdated(0, 1), Groups.of(3).lagging(2)), "member-not-normal", "[vr-2]");
		assertWaits(reconcile(Sets.of(3).outdated(0, 1), Groups.of(3).recovering(2)), "member-not-normal", "[vr-2]");
		assertWaits(reconcile(Sets.of(3).outdated(0, 1).unready(2), Groups.of(3)), "member-not-normal", "[vr-2]");
	}

	@Test
	void reconcileWhileTheDiskOfAMemberHangsWaits() {
		Groups group = Groups.of(3);
		group.slowDisks.add(2);
		assertWaits(reconcile(Sets.of(3).outdated(0, 1), group), "member-not-normal", "[vr-2]");
	}

	@Test
	void reconcileWhileAMemberIsAboutToStopWaits() {
		Groups group = Groups.of(3);
		group.stopping.add(2);
		assertWaits(reconcile(Sets.of(3).outdated(0, 1), group), "member-not-normal", "[vr-2]");
	}

	@Test
	void reconcileEvictsUnhealthyOutdatedPodFirst() {
		assertEvicts(reconcile(Sets.of(3).outdated(0, 1, 2).unready(1), Groups.of(3).recovering(1)), 1);
		assertEvicts(reconcile(Sets.of(3).outdated(0, 1, 2).unready(1), Groups.of(3).silent(1)), 1);
	}

	@Test
	void reconcileWhenTwoMembersAreUnhealthyEvictsNone() {
		assertWaits(reconcile(Sets.of(5).outdated(0, 1, 2, 3, 4).unready(1, 2), Groups.of(5).silent(1).silent(2)),
				"member-not-normal", "[vr-1, vr-2]");
		assertWaits(reconcile(Sets.of(5).outdated(1).unready(1), Groups.of(5).silent(1).recovering(2)),
				"member-not-normal", "[vr-1, vr-2]");
	}

	@Test
	void reconcileWaitsUntilPodsHaveBeenReadyForLongEnough() {
		assertWaits(reconcile(Sets.of(3).outdated(0, 1).available(2), Groups.of(3)), "pod-not-available", "2 of 3");
	}

	@Test
	void reconcileWhileTheSizeChangesWaits() {
		assertWaits(reconcile(Sets.of(5).outdated(0, 1), Groups.of(3).standby(3, 4)), "scale-pending", "5 pods");
		assertWaits(reconcile(Sets.of(3).outdated(0, 1), Groups.of(5)), "scale-pending", "3 pods");
		assertWaits(reconcile(Sets.of(3).outdated(0, 1), Groups.of(3).phase(Phase.TRANSITIONING)), "change-under-way",
				"epoch");
	}

	@Test
	void reconcileWhileStatefulSetControllerLagsWaits() {
		assertWaits(reconcile(Sets.of(3).outdated(0).unsettled(), Groups.of(3)), "set-changing", "latest change");
	}

	@Test
	void reconcileDoesNotBreakQuorumOfSmallGroup() {
		assertWaits(reconcile(Sets.of(1).outdated(0), Groups.of(1)), "group-too-small", "manually");
	}

	@Test
	void reconcileCountsWitnessForTheQuorum() {
		assertEvicts(reconcile(Sets.of(2).outdated(0, 1), Groups.withWitness(2)), 1);
		assertEvicts(reconcile(Sets.of(2).outdated(0), Groups.withWitness(2)), 0);
		assertEvicts(reconcile(Sets.of(2).outdated(1).unready(1), Groups.withWitness(2).silent(1)), 1);
		assertWaits(reconcile(Sets.of(3).outdated(0, 1), Groups.withWitness(2)), "scale-pending", "3 pods");
	}

	@Test
	void reconcileWhileWitnessIsNotNormalWaits() {
		Sets set = Sets.of(2).outdated(0, 1);
		assertWaits(reconcile(set, Groups.withWitness(2).silent(2)), "member-not-normal", Groups.WITNESS);
		assertWaits(reconcile(set, Groups.withWitness(2).lagging(2)), "member-not-normal", Groups.WITNESS);
		assertWaits(reconcile(set, Groups.withWitness(2).recovering(2)), "member-not-normal", Groups.WITNESS);
		assertWaits(reconcile(set.unready(1), Groups.withWitness(2).silent(2)), "member-not-normal", Groups.WITNESS);
	}

	@Test
	void reconcileDoesNotEvictUnreadyPodThatCompletesTheQuorum() {
		assertWaits(reconcile(Sets.of(2).outdated(0, 1).unready(1), Groups.withWitness(2).recovering(2)),
				"member-not-normal", Groups.WITNESS);
	}

	@Test
	void reconcileWhileUnderReplicatedWaits() {
		Groups group = Groups.withWitness(2);
		group.underReplicated = true;
		assertWaits(reconcile(Sets.of(2).outdated(0, 1), group), "under-replicated", "witness has dropped");
	}

	private ReconcilerAction reconcile(Sets set, Groups group) {
		return this.reconciler.reconcile(set.set(), ClusterReconciliation.ifPrimary(group.view()));
	}

	private static void assertEvicts(ReconcilerAction action, int ordinal) {
		assertThat(action).isInstanceOfSatisfying(ReconcilerAction.Evict.class,
				(evict) -> assertThat(evict.pod().name()).isEqualTo(new PodName("vr", ordinal)));
	}

}
