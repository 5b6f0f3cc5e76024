package dev.viewstamped.internal.protocol.replica;

import java.util.List;

import dev.viewstamped.GroupCondition;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.log.LogBase;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests that a replica stops when one of its invariants is violated.
 */
class InvariantTests {

	private final DirectGroup group = new DirectGroup();

	private final Replica primary = this.group.start(0);

	private final Replica backup = this.group.start(1);

	private final ReplicaState state = ReplicaInternals.OfReplica.read(this.backup, "state", ReplicaState.class);

	private final SubProtocols protocols = ReplicaInternals.OfReplica.read(this.backup, "protocols",
			SubProtocols.class);

	@BeforeEach
	void formGroup() {
		this.group.start(2);
		this.group.run(10 * DirectGroup.TIMEOUT_NANOS);
		assertThat(this.backup.report().role()).isEqualTo(Role.BACKUP);
	}

	@Test
	void violationAtTheEndOfABatchStopsOnlyThatReplica() {
		Viewstamp lost = new Viewstamp(0, 0, 5);
		this.state.log().reset(new LogBase(lost, 1, new History(lost, List.of())));
		assertStopsFor(this.backup::flush, "only applied entries are truncated");
		this.group.run(10 * DirectGroup.TIMEOUT_NANOS);
		assertThat(this.backup.report().status()).isEqualTo(Status.STOPPED);
		assertThat(this.primary.report().role()).isEqualTo(Role.PRIMARY);
		assertThat(this.primary.report().quorum().reachable()).isEqualTo(2);
	}

	@Test
	void violatedPreconditionOfAHandlerStopsTheReplica() {
		PrepareOk misrouted = new PrepareOk(new Header(this.state.groupId(), 0, 0, 2, 0), 0);
		this.backup.onMessage(misrouted);
		assertThat(this.backup.report().status()).as("the routing table drops it").isEqualTo(Status.NORMAL);
		assertStopsFor(() -> this.protocols.normalCase.on(misrouted),
				"only the primary of its view counts a PREPAREOK");
	}

	@Test
	void illegalTransitionStopsTheReplicaForGood() {
		assertStopsFor(() -> this.protocols.transitions.enterView(0), "a view change leads to a later view");
		this.protocols.transitions.enterView(1);
		assertThat(this.backup.report().status()).isEqualTo(Status.STOPPED);
	}

	private void assertStopsFor(Runnable violation, String invariant) {
		assertThatIllegalStateException().isThrownBy(violation::run).withMessageContaining(invariant);
		assertThat(this.backup.report().status()).isEqualTo(Status.STOPPED);
		assertThat(this.backup.report().condition()).satisfies((condition) -> {
			assertThat(condition.code()).isEqualTo(GroupCondition.Code.HANDLER_ERROR);
			assertThat(condition.cause()).hasMessageContaining(invariant);
		});
	}

}
