package dev.viewstamped.internal.boot.actuate;

import java.time.Duration;
import java.util.List;

import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Condition.Discovering;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.junit.jupiter.api.Test;

import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;

class CatchUpReadinessTests {

	private final ApplicationAvailability availability = mock();

	private final ReplicaGroup group = mock(RETURNS_DEEP_STUBS);

	private final CatchUpReadiness readiness = new CatchUpReadiness(this.availability, this.group, () -> false);

	@Test
	void instanceThatWasReadyBeforeTheGroupFormedIsNotReadyIfThatIsFull() {
		given(this.availability.getReadinessState()).willReturn(ReadinessState.ACCEPTING_TRAFFIC);
		given(this.group.settings().viewChangeTimeout()).willReturn(Duration.ofSeconds(1));
		given(this.group.replica().outage().duration()).willReturn(Duration.ZERO);
		assertThat(isReady(new Discovering(true, Discovering.Reason.OTHERS_FORM, List.of("a")))).isTrue();
		assertThat(isReady(new Condition.GroupFull(3, 16))).isFalse();
		assertThat(isReady(new Condition.Recovering(Condition.Recovering.Phase.LOCATING, 1, 3))).isFalse();
	}

	private boolean isReady(Condition condition) {
		given(this.group.node().report()).willReturn(Reports.replica(Role.NONE, Status.RECOVERING, 0, condition));
		return this.readiness.getState(this.availability) == ReadinessState.ACCEPTING_TRAFFIC;
	}

}
