package dev.viewstamped.internal.feature.session;

import java.util.List;
import java.util.Set;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrException;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SessionProblem}.
 */
class SessionProblemTests {

	private static final List<VrException> FAILURES = List.of(new ReplicaUnavailableException(""),
			new CommandOutcomeUnknownException(""), new CommandRejectedException("", Reason.BUSY),
			new CommandRejectedException("", Reason.STATE_FULL), new CommandRejectedException("", Reason.TOO_LARGE),
			new CommandFailedException("timeout", ""));

	@Test
	void statusBeforeTheControllerTellsWhetherToRetry() {
		assertThat(FAILURES).map((failure) -> SessionProblem.of(failure, true, false).status().value())
			.containsExactly(503, 503, 429, 507, 500, 500);
	}

	@Test
	void saveAfterTheControllerNeverInvitesARetry() {
		assertThat(FAILURES).map((failure) -> SessionProblem.of(failure, true, true).toResponse(failure))
			.allMatch((response) -> Set.of(500, 507).contains(response.getStatusCode().value())
					&& response.getHeaders().isEmpty());
	}

}
