package dev.viewstamped.internal.feature.kubernetes;

import java.util.List;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.feature.kubernetes.Marker.State;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.GroupAncestry;
import dev.viewstamped.internal.protocol.model.Succession;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryReport;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.internal.feature.kubernetes.MembershipReconcilerTests.assertWaits;
import static org.assertj.core.api.Assertions.assertThat;

class BootstrapMarkerTests {

	private static final String GROUP = "00112233445566778899aabbccddeeff";

	@Test
	void bootstrapIsAllowedUnlessMarkerRecordsAGroup() {
		assertThat(marker(FakeCluster.with(new Marker(State.NEW, "", "1"))).mayBootstrap()).isTrue();
		assertThat(marker(FakeCluster.with(new Marker(State.FORMED, GROUP, "1"))).mayBootstrap()).isFalse();
		assertThat(marker(FakeCluster.with(null)).mayBootstrap()).isTrue();
	}

	@Test
	void onlyAMarkerThatExistsAndRecordsNoGroupPermits() {
		assertThat(marker(FakeCluster.with(new Marker(State.NEW, "", "1"))).permitsBootstrap(false)).isTrue();
		assertThat(marker(FakeCluster.with(new Marker(State.FORMED, GROUP, "1"))).permitsBootstrap(true)).isFalse();
		assertThat(marker(FakeCluster.with(null)).permitsBootstrap(true)).isFalse();
	}

	@Test
	void bootstrapIsNotAllowedWhenApiFails() {
		FakeCluster store = FakeCluster.with(null);
		store.onRead = () -> {
			throw new IllegalStateException("no answer");
		};
		assertThat(marker(store).mayBootstrap()).isFalse();
	}

	@Test
	void advanceAfterApiFailureAtStartupReportsRemedy() {
		FakeCluster store = FakeCluster.with(null);
		store.onRead = () -> {
			throw new IllegalStateException("no answer");
		};
		BootstrapMarker marker = marker(store);
		marker.mayBootstrap();
		Groups lost = Groups.of(3);
		lost.groupId = Header.NO_GROUP;
		lost.condition = new Condition.BootstrapRefused(List.of(0), 3, null);
		assertWaits(marker.advance(lost.view()), "marker-refuses", "restart the pod (no answer)");
	}

	@Test
	void advanceOnPrimaryRecordsNewGroup() {
		FakeCluster store = FakeCluster.with(new Marker(State.NEW, "", "1"));
		BootstrapMarker marker = marker(store);
		assertThat(marker.admitsTraffic(Groups.of(3).view())).isFalse();
		assertThat(marker.advance(Groups.of(3).view())).isEqualTo(ReconcilerAction.NONE);
		assertThat(store.marker).isEqualTo(new Marker(State.FORMED, GROUP, "2"));
		assertThat(marker.admitsTraffic(Groups.of(3).view())).isTrue();
	}

	@Test
	void advanceOnBackupWaitsForPrimaryToRecordGroup() {
		FakeCluster store = FakeCluster.with(new Marker(State.NEW, "", "1"));
		BootstrapMarker marker = marker(store);
		marker.advance(Groups.of(3).backup().view());
		assertThat(marker.admitsTraffic(Groups.of(3).backup().view())).isFalse();
		store.marker = new Marker(State.FORMED, GROUP, "2");
		marker.advance(Groups.of(3).backup().view());
		assertThat(marker.admitsTraffic(Groups.of(3).backup().view())).isTrue();
	}

	@Test
	void advanceWithoutQuorumDoesNotRecordGroup() {
		FakeCluster store = FakeCluster.with(new Marker(State.NEW, "", "1"));
		marker(store).advance(Groups.of(3).silent(1).silent(2).view());
		assertThat(store.marker).isEqualTo(new Marker(State.NEW, "", "1"));
	}

	@Test
	void advanceRetriesAfterWriteConflict() {
		FakeCluster store = FakeCluster.with(new Marker(State.NEW, "", "1"));
		store.conflicts = 1;
		BootstrapMarker marker = marker(store);
		assertWaits(marker.advance(Groups.of(3).view()), "marker-conflict", "retrying");
		assertThat(marker.advance(Groups.of(3).view())).isEqualTo(ReconcilerAction.NONE);
		assertThat(store.marker).isEqualTo(new Marker(State.FORMED, GROUP, "2"));
	}

	@Test
	void advanceWhenMarkerNamesAnotherGroupWaitsForTheOperator() {
		FakeCluster store = FakeCluster.with(new Marker(State.FORMED, "another", "1"));
		assertWaits(marker(store).advance(Groups.of(3).view()), "marker-mismatch", "group another");
		assertThat(store.marker).isEqualTo(new Marker(State.FORMED, "another", "1"));
	}

	@Test
	void advanceAfterForcedRecoveryReplacesRecordOfPredecessor() {
		FakeCluster store = FakeCluster.with(new Marker(State.FORMED, GROUP, "1"));
		BootstrapMarker marker = marker(store);
		Groups group = Groups.of(3);
		marker.advance(group.view());
		UUID successor = new UUID(0, 7);
		group.recovery = new ForcedRecoveryReport(GroupAncestry.NONE.succeededBy(successor, group.groupId, List.of(),
				new Succession(Viewstamp.ZERO, false, 0, false)), null);
		group.groupId = successor;
		assertThat(marker.advance(group.view())).isEqualTo(ReconcilerAction.NONE);
		assertThat(store.marker).isEqualTo(new Marker(State.FORMED, Header.format(successor), "2"));
	}

	@Test
	void advanceRecordsGroupThatPredatesMarker() {
		FakeCluster store = FakeCluster.with(new Marker(State.NEW, "", "1"));
		Groups group = Groups.of(3);
		group.formed = false;
		BootstrapMarker marker = marker(store);
		assertThat(marker.admitsTraffic(group.view())).isTrue();
		marker.advance(group.view());
		assertThat(store.marker).isEqualTo(new Marker(State.FORMED, GROUP, "2"));
	}

	@Test
	void advanceWhenStateIsLostReportsRemedy() {
		BootstrapMarker marker = marker(FakeCluster.with(new Marker(State.FORMED, GROUP, "1")));
		marker.mayBootstrap();
		Groups lost = Groups.of(3);
		lost.groupId = Header.NO_GROUP;
		assertThat(marker.advance(lost.view())).isEqualTo(ReconcilerAction.NONE);
		lost.condition = new Condition.BootstrapRefused(List.of(0), 3, null);
		assertWaits(marker.advance(lost.view()), "marker-refuses", "set the marker's state to NEW");
	}

	@Test
	void onlyOneNewGroupReplacesTheRecordOfALostOne() {
		FakeCluster store = FakeCluster.with(new Marker(State.FORMED, "lost", "1"));
		BootstrapMarker first = marker(store);
		BootstrapMarker second = marker(store);
		first.allowReplacement();
		second.allowReplacement();
		first.advance(Groups.of(3).view());
		Groups other = Groups.of(3);
		other.groupId = new UUID(0, 7);
		assertWaits(second.advance(other.view()), "marker-mismatch", GROUP);
		assertThat(store.marker).isEqualTo(new Marker(State.FORMED, GROUP, "2"));
	}

	private static BootstrapMarker marker(FakeCluster store) {
		return new BootstrapMarker(store, "ConfigMap 'vr-cluster'");
	}

}
