package dev.viewstamped.internal.feature.kubernetes;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorReply;
import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.message.OperatorRequest;
import dev.viewstamped.internal.protocol.model.GroupChange;
import dev.viewstamped.internal.protocol.model.GroupChange.Phase;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.spi.ManagedReplica;
import dev.viewstamped.internal.spi.platform.ControllerReport;
import dev.viewstamped.internal.status.NodeReport;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ClusterReconciliationTests {

	private final FakeCluster kubernetes = new FakeCluster();

	private final Node node = new Node();

	private long nowNanos;

	private ClusterReconciliation reconciliation = create();

	private ClusterReconciliation create() {
		return new ClusterReconciliation(new ManagedReplica(this.node), this.kubernetes,
				new BootstrapMarker(new FakeCluster(), "marker"), Groups.addressing(), Groups.GRACE_PERIOD_NANOS,
				() -> this.nowNanos);
	}

	@Test
	void roundRequestsReconfigurationOnceAndReportsOutcome() {
		grow();
		this.reconciliation.reconcile();
		this.reconciliation.reconcile();
		assertThat(this.node.requests).containsExactly("RECONFIGURE 0 " + Groups.addresses(5));
		assertBlocked("membership", "under-way");
		this.node.reply(Outcome.ACCEPTED, "");
		this.node.group.reconfigureTo(Groups.addresses(5));
		this.node.group.phase(Phase.COMPLETE);
		this.reconciliation.reconcile();
		assertThat(report("membership").blocked()).isNull();
		assertThat(report("membership").lastAction()).contains("epoch 1");
		this.reconciliation.reconcile();
		assertThat(this.node.requests).hasSize(1);
	}

	@Test
	void roundReadsTheSetOnceAndOnlyAtThePrimary() {
		this.reconciliation.reconcile();
		assertThat(this.kubernetes.reads).isOne();
		this.node.group.backup();
		this.reconciliation.reconcile();
		assertThat(this.kubernetes.reads).isOne();
	}

	@Test
	void roundWhenReplicaIsNoLongerPrimaryTakesNoAction() {
		grow();
		this.kubernetes.onRead = () -> this.node.group.backup();
		this.reconciliation.reconcile();
		assertThat(this.node.requests).isEmpty();
		assertThat(report("membership").blocked()).isNull();
	}

	@Test
	void roundAfterFailoverResumesFromObservedState() {
		grow();
		this.reconciliation.reconcile();
		this.reconciliation = create();
		this.node.group.phase(Phase.COMMITTING);
		this.reconciliation.reconcile();
		assertBlocked("membership", "change-under-way");
		this.node.group.reconfigureTo(Groups.addresses(5));
		this.node.group.phase(Phase.COMPLETE);
		this.reconciliation.reconcile();
		assertThat(this.node.requests).hasSize(1);
		assertThat(report("membership").blocked()).isNull();
	}

	@Test
	void roundWhenSetIsScaledBackDuringReconfigurationWaitsForCompletion() {
		grow();
		this.reconciliation.reconcile();
		this.kubernetes.set = Sets.of(5).scaledTo(3).terminating(3, 4);
		this.node.reply(Outcome.ACCEPTED, "");
		this.node.group.reconfigureTo(Groups.addresses(5));
		this.node.group.phase(Phase.TRANSITIONING);
		this.reconciliation.reconcile();
		assertBlocked("membership", "change-under-way");
		this.node.group.phase(Phase.COMPLETE);
		this.reconciliation.reconcile();
		assertThat(this.node.requests).containsExactly("RECONFIGURE 0 " + Groups.addresses(5),
				"RECONFIGURE 1 " + Groups.addresses(3));
	}

	@Test
	void roundWhenGroupRejectsRequestReportsReasonAndRetries() {
		grow();
		this.reconciliation.reconcile();
		this.node.reply(Outcome.INVALID, "standby 14 is not in contact");
		this.reconciliation.reconcile();
		assertBlocked("membership", "refused");
		assertThat(report("membership").blocked()).isNotNull()
			.satisfies((blocked) -> assertThat(blocked.message()).contains("standby 14 is not in contact"));
		assertThat(this.node.requests).hasSize(1);
		this.nowNanos += ClusterReconciliation.RETRY_DELAY.toNanos();
		this.reconciliation.reconcile();
		assertThat(this.node.requests).hasSize(2);
	}

	@Test
	void roundWhenGroupDoesNotRespondReportsItAndRetries() {
		grow();
		this.reconciliation.reconcile();
		this.node.responses.get(0).completeExceptionally(new ReplicaUnavailableException("no primary"));
		this.reconciliation.reconcile();
		assertBlocked("membership", "no-answer");
		this.nowNanos += ClusterReconciliation.RETRY_DELAY.toNanos();
		this.reconciliation.reconcile();
		assertThat(this.node.requests).hasSize(2);
	}

	@Test
	void roundsRollAllPodsOneAtATimeAndThePrimaryLast() {
		this.kubernetes.set = Sets.of(3).outdated(0, 1, 2);
		this.reconciliation.reconcile();
		this.kubernetes.set = Sets.of(3).outdated(0, 1, 2).terminating(2);
		this.reconciliation.reconcile();
		assertBlocked("rollout", "pod-restarting");
		this.kubernetes.set = Sets.of(3).outdated(0, 1).unready(2);
		this.node.group.recovering(2);
		this.reconciliation.reconcile();
		assertBlocked("rollout", "member-not-normal");
		this.kubernetes.set = Sets.of(3).outdated(0, 1);
		this.node.group.recovering.clear();
		this.reconciliation.reconcile();
		this.kubernetes.set = Sets.of(3).outdated(0);
		this.reconciliation.reconcile();
		assertThat(this.kubernetes.actions).containsExactly("evict vr-2 uid-2", "evict vr-1 uid-1", "evict vr-0 uid-0");
	}

	@Test
	void roundWhenTheDisruptionBudgetRefusesTriesAgainLater() {
		this.kubernetes.set = Sets.of(3).outdated(0, 1, 2);
		this.kubernetes.refusesEvictions = true;
		this.reconciliation.reconcile();
		this.reconciliation.reconcile();
		assertBlocked("rollout", "disruption-budget");
		assertThat(this.kubernetes.actions).hasSize(1);
		this.nowNanos += ClusterReconciliation.RETRY_DELAY.toNanos();
		this.reconciliation.reconcile();
		assertThat(this.kubernetes.actions).hasSize(2);
	}

	@Test
	void roundWithAnnotationShrinksGroupBeforeScalingDownSet() {
		this.kubernetes.set = Sets.of(5).target("3");
		this.node.group = Groups.of(5);
		this.reconciliation.reconcile();
		this.node.reply(Outcome.ACCEPTED, "");
		this.node.group.reconfigureTo(Groups.addresses(3));
		this.node.group.phase(Phase.TRANSITIONING);
		this.reconciliation.reconcile();
		assertThat(this.kubernetes.actions).isEmpty();
		this.node.group.phase(Phase.COMPLETE);
		this.reconciliation.reconcile();
		assertThat(this.kubernetes.actions).containsExactly("scale 5 to 3");
	}

	@Test
	void roundWhenApiFailsReportsItAndRetries() {
		grow();
		this.kubernetes.onRead = () -> {
			throw new IllegalStateException("forbidden");
		};
		this.reconciliation.reconcile();
		assertBlocked("membership", "api-error");
		this.kubernetes.onRead = () -> {
		};
		this.nowNanos += ClusterReconciliation.RETRY_DELAY.toNanos();
		this.reconciliation.reconcile();
		assertThat(this.node.requests).hasSize(1);
	}

	private void grow() {
		this.kubernetes.set = Sets.of(5);
		this.node.group = Groups.of(3).standby(3, 4);
	}

	private void assertBlocked(String controller, String code) {
		assertThat(report(controller).blocked()).as(controller)
			.isNotNull()
			.satisfies((blocked) -> assertThat(blocked.code()).isEqualTo(code));
	}

	private ControllerReport report(String controller) {
		return this.reconciliation.reports()
			.stream()
			.filter((report) -> report.name().equals(controller))
			.findFirst()
			.orElseThrow();
	}

	private static final class Node implements VrNode {

		private Groups group = Groups.of(3);

		private final List<String> requests = new ArrayList<>();

		private final List<CompletableFuture<OperatorReply>> responses = new ArrayList<>();

		@Override
		public NodeReport report() {
			return this.group.node();
		}

		@Override
		public CompletableFuture<OperatorReply> operate(OperatorCommand command, long expectedEpoch,
				List<String> members, int replicationQuorumMax, Duration timeout) {
			assertThat(replicationQuorumMax).isEqualTo(OperatorRequest.INHERIT);
			this.requests.add(command + " " + expectedEpoch + " " + members);
			CompletableFuture<OperatorReply> reply = new CompletableFuture<>();
			this.responses.add(reply);
			return reply;
		}

		void reply(Outcome outcome, String message) {
			GroupChange change = new GroupChange(0, Phase.NONE, List.of(), null);
			this.responses.get(this.responses.size() - 1)
				.complete(new OperatorReply(Header.NO_GROUP, 1, outcome, message, 0, change));
		}

	}

}
