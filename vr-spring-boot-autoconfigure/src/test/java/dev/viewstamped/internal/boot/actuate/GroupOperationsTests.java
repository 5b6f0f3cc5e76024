package dev.viewstamped.internal.boot.actuate;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.model.GroupChange.Phase;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

import static org.assertj.core.api.Assertions.assertThat;

class GroupOperationsTests {

	private static final List<String> MEMBERS = List.of("localhost:8080", "localhost:8084", "localhost:8083");

	private final OperatedNode node = new OperatedNode();

	private final GroupOperations operations = new GroupOperations(this.node);

	private static void assertMessage(WebEndpointResponse<OperationResponseBody> response, int status, String message) {
		assertThat(response.getStatus()).isEqualTo(status);
		assertThat(property(response, "message")).contains(message);
	}

	private static String property(WebEndpointResponse<OperationResponseBody> response, String name) {
		return (response.getBody() instanceof Map<?, ?> body) ? String.valueOf(body.get(name)) : "";
	}

	@Test
	void acceptedReconfigurationReturnsOpNumberAndMembersById() {
		this.node.reply(Outcome.ACCEPTED, "done", 77);
		WebEndpointResponse<OperationResponseBody> response = this.operations.reconfigure("0", MEMBERS, null);
		assertThat(response.getStatus()).isEqualTo(202);
		assertThat(response.getBody()).isEqualTo(Map.of("opNumber", 77L, "members",
				List.of(Map.of("memberId", 0, "address", "localhost:8080"),
						Map.of("memberId", 3, "address", "localhost:8083"),
						Map.of("memberId", 4, "address", "localhost:8084"))));
		assertThat(this.node.requests())
			.containsExactly("RECONFIGURE 0 [localhost:8080, localhost:8084, localhost:8083] PT1M");
	}

	@ParameterizedTest
	@CsvSource({ "CONFLICT,409", "INVALID,422", "NO_PRIMARY,503" })
	void rejectedReconfigurationReturnsReason(Outcome outcome, int status) {
		this.node.reply(outcome, "the reason", 0);
		assertMessage(this.operations.reconfigure("0", MEMBERS, null), status, "the reason");
	}

	@Test
	void reconfigurationWithoutReplyReportsUnknownOutcome() {
		this.node.reply(CompletableFuture.failedFuture(new ReplicaUnavailableException("No primary in 60 s")));
		assertMessage(this.operations.reconfigure("0", MEMBERS, null), 503,
				"No primary in 60 s. The reconfiguration may still be");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "x", "-1", "1.5", "true", "99999999999999999999" })
	void nonNumericExpectedEpochIsRejectedLocally(String epoch) {
		assertMessage(this.operations.reconfigure(epoch, MEMBERS, null), 422,
				"must be a non-negative number, but was '" + epoch + "'");
		assertThat(this.node.requests()).isEmpty();
	}

	@Test
	void missingFieldsAreRejectedLocally() {
		assertMessage(this.operations.reconfigure(null, MEMBERS, null), 422, "expectedEpoch is missing");
		assertMessage(this.operations.reconfigure("0", null, null), 422, "members is missing");
		assertThat(this.node.requests()).isEmpty();
	}

	@Test
	void invalidAddressesAreRejectedLocally() {
		assertMessage(this.operations.reconfigure("0", List.of("a:1", " "), null), 422, "which is not an address");
		assertMessage(this.operations.reconfigure("0", List.of("a".repeat(300)), null), 422, "which is not an address");
		assertMessage(this.operations.reconfigure("0", Collections.nCopies(32, "a:1"), null), 422,
				"at most 31 members");
		assertThat(this.node.requests()).isEmpty();
	}

	@Test
	void operatorCommandReturnsStatusAndMessage() {
		this.node.reply(Outcome.ACCEPTED, "to member 3", 0);
		assertMessage(this.operations.perform(OperatorCommand.TRANSFER_LEADERSHIP), 202, "to member 3");
		this.node.reply(Outcome.CONFLICT, "a change is in progress", 0);
		assertMessage(this.operations.perform(OperatorCommand.TRANSFER_LEADERSHIP), 409, "a change is in progress");
		this.node.reply(Outcome.INVALID, "nobody is up to date", 0);
		assertMessage(this.operations.perform(OperatorCommand.TRANSFER_LEADERSHIP), 409, "nobody is up to date");
		this.node.reply(Outcome.NO_PRIMARY, "no primary", 0);
		assertMessage(this.operations.perform(OperatorCommand.TRANSFER_LEADERSHIP), 503, "no primary");
		this.node.reply(CompletableFuture.failedFuture(new ReplicaUnavailableException("none answers")));
		assertMessage(this.operations.perform(OperatorCommand.TRANSFER_LEADERSHIP), 503, "none answers");
		assertThat(this.node.requests()).hasSize(5).allMatch("TRANSFER_LEADERSHIP 0 [] PT10S"::equals);
	}

	private String state() {
		return property(this.operations.change(), "state");
	}

	@Test
	void changeOnPrimaryUsesLocalReport() {
		assertThat(state()).isEqualTo("complete");
		assertThat(this.node.requests()).isEmpty();
	}

	@Test
	void changeOnBackupQueriesPrimary() {
		this.node.setReport(Reports.reconfigured(Role.BACKUP, Status.NORMAL, Phase.TRANSITIONING));
		this.node.reply(Outcome.ACCEPTED, "", 0, Phase.COMPLETE);
		assertThat(state()).isEqualTo("complete");
		assertThat(this.node.requests()).containsExactly("REPORT 0 [] PT2S");
	}

	@Test
	void changeFallsBackToLocalReportWithoutPrimary() {
		this.node.setReport(Reports.reconfigured(Role.NONE, Status.TRANSITIONING, Phase.TRANSITIONING));
		this.node.reply(Outcome.NO_PRIMARY, "no primary", 0, Phase.COMPLETE);
		assertThat(state()).isEqualTo("transitioning");
		this.node.reply(CompletableFuture.failedFuture(new ReplicaUnavailableException("none answers")));
		assertThat(state()).isEqualTo("transitioning");
	}

	@Test
	void changeIsUnavailableToAClientWithoutAPrimary() {
		this.node.setReport(Reports.client(-1));
		this.node.reply(CompletableFuture.failedFuture(new ReplicaUnavailableException("none answers")));
		assertMessage(this.operations.change(), 503, "none answers");
	}

}
