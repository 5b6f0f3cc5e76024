package dev.viewstamped.internal.embedded.demo;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;

import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.report.QuorumReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaStatistics;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.status.NodeReport;
import dev.viewstamped.internal.transport.TransportCounters;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the decisions of the {@link Demo}, with five replicas in memory mode.
 */
class DemoTests implements LocalReplicas {

	private static final CompletableFuture<?> NOW = CompletableFuture.completedFuture(true);

	private final Demo demo = new Demo(this, Runnable::run, new ScheduledThreadPoolExecutor(0), () -> 0);

	private final Map<Integer, Status> statuses = new HashMap<>(
			Map.of(0, Status.NORMAL, 1, Status.NORMAL, 2, Status.NORMAL, 3, Status.NORMAL, 4, Status.NORMAL));

	private List<Integer> members = List.of(0, 1, 2, 3, 4);

	private int replicationQuorumMax = Configuration.MAJORITIES;

	private boolean portInUse;

	@Test
	void crashCountsFromItsAcceptanceButWaitsForTheResponse() {
		CompletableFuture<Boolean> responded = new CompletableFuture<>();
		assertThat(this.demo.crash(0, responded)).isNull();
		assertThat(this.demo.crash(1, responded)).isNull();
		assertThat(this.demo.crash(1, responded)).contains("not running");
		assertThat(this.demo.crash(2, responded)).contains("would be lost");
		assertThat(this.statuses).hasSize(5);
		responded.complete(true);
		assertThat(this.statuses).containsOnlyKeys(2, 3, 4);
	}

	@Test
	void crashMustLeaveAViewChangeQuorum() {
		this.replicationQuorumMax = 2;
		assertThat(this.demo.crash(0, NOW)).isNull();
		assertThat(this.demo.crash(1, NOW)).contains("4 of the other members must have it");
	}

	@Test
	void recoveringReplicaCountsAsDown() {
		this.demo.crash(0, NOW);
		this.demo.crash(1, NOW);
		assertThat(this.demo.restart(1)).isNull();
		assertThat(this.demo.crash(2, NOW)).contains("would be lost");
		assertThat(this.demo.replicas().get(1)).isEqualTo(new Demo.Replica(1, Demo.State.RUNNING, null));
		this.statuses.put(1, Status.NORMAL);
		assertThat(this.demo.crash(2, NOW)).isNull();
	}

	@Test
	void failedRestartCanBeRepeated() {
		this.demo.crash(0, NOW);
		this.portInUse = true;
		this.demo.restart(0);
		assertThat(this.demo.replicas().get(0).state()).isEqualTo(Demo.State.CRASHED);
		this.portInUse = false;
		this.demo.restart(0);
		assertThat(this.demo.replicas().get(0).state()).isEqualTo(Demo.State.RUNNING);
	}

	@Test
	void removedMembersDoNotHoldTheState() {
		this.members = List.of(0, 1, 2);
		assertThat(this.demo.replicas()).hasSize(3);
		assertThat(this.demo.crash(0, NOW)).isNull();
		assertThat(this.demo.crash(1, NOW)).contains("would be lost");
	}

	@Test
	void thereIsNoDemoOnceAMemberRunsElsewhere() {
		this.members = List.of(0, 1, 2, 3, 5);
		assertThat(this.demo.replicas()).isEmpty();
	}

	@Override
	public int size() {
		return 5;
	}

	@Override
	public @Nullable VrNode node(int memberId) {
		Status status = this.statuses.get(memberId);
		Configuration configuration = new Configuration(0,
				this.members.stream().map((id) -> new Member(id, "localhost:808" + id)).toList(),
				this.replicationQuorumMax);
		return (status == null) ? null
				: () -> new NodeReport("test",
						new ReplicaReport(new UUID(1, 1), memberId, Role.BACKUP, status, 0, 0, 0, 0, 0, configuration,
								new QuorumReport(3, 5), null, List.of(), ReplicaStatistics.NONE, true),
						0, null, List.of(), new TransportCounters(0, 0, 0, 0), null);
	}

	@Override
	public @Nullable VrOperations operations(int memberId) {
		return null;
	}

	@Override
	public void crash(int memberId) {
		this.statuses.remove(memberId);
	}

	@Override
	public void restart(int memberId) {
		if (this.portInUse) {
			throw new IllegalStateException("The port is in use");
		}
		this.statuses.put(memberId, Status.RECOVERING);
	}

}
