package dev.viewstamped.autoconfigure;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.Stream;

import dev.viewstamped.internal.boot.actuate.OperatedNode;
import dev.viewstamped.internal.boot.actuate.Reports;
import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.Banner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("slow")
class VrReconfigurationEndpointTests {

	private static final String VALID = """
			{"expectedEpoch":0,"members":["localhost:8080","localhost:8083","localhost:8084"]}""";

	private ConfigurableApplicationContext context = start("unrestricted");

	private final OperatedNode node = this.context.getBean(OperatedNode.class);

	@AfterEach
	void close() {
		this.context.close();
	}

	private static ConfigurableApplicationContext start(String access, String... args) {
		return new SpringApplicationBuilder(OperatedApplication.class)
			.properties("server.port=0", "management.endpoints.web.exposure.include=vr",
					"management.endpoint.vr.access=" + access)
			.bannerMode(Banner.Mode.OFF)
			.run(args);
	}

	private HttpResponse<String> get(String path) throws IOException, InterruptedException {
		return send(request(path, "local.server.port").GET());
	}

	private HttpResponse<String> post(String path, String body) throws IOException, InterruptedException {
		return post(path, body, "local.server.port");
	}

	private HttpResponse<String> post(String path, String body, String port) throws IOException, InterruptedException {
		return send(request(path, port).header("Content-Type", "application/json").POST(BodyPublishers.ofString(body)));
	}

	private HttpRequest.Builder request(String path, String port) {
		return HttpRequest.newBuilder(URI
			.create("http://localhost:" + this.context.getEnvironment().getProperty(port) + "/actuator/vr" + path));
	}

	private static HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
		return HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
	}

	@Test
	void reconfigurationAcceptsAddressListAndReturnsMembers() throws Exception {
		this.node.reply(Outcome.ACCEPTED, "", 77);
		HttpResponse<String> response = post("/reconfiguration", VALID);
		assertThat(response.statusCode()).isEqualTo(202);
		assertThat(response.body())
			.isEqualTo("{\"opNumber\":77,\"members\":[{\"memberId\":0,\"address\":\"localhost:8080\"},"
					+ "{\"memberId\":3,\"address\":\"localhost:8083\"},"
					+ "{\"memberId\":4,\"address\":\"localhost:8084\"}]}");
		assertThat(this.node.requests())
			.containsExactly("RECONFIGURE 0 [localhost:8080, localhost:8083, localhost:8084] PT1M");
	}

	@Test
	void replicationQuorumMaxIsSetRemovedOrRefused() throws Exception {
		this.node.reply(Outcome.ACCEPTED, "", 77);
		String request = "{\"expectedEpoch\":1,\"replicationQuorumMax\":%s}";
		for (String value : List.of("1", "0", "-2", "2.5", "\"two\"", "\"\"", "true", "{}", "[2]", "99999999999")) {
			HttpResponse<String> response = post("/reconfiguration", request.formatted(value));
			assertThat(response.statusCode()).as(value).isEqualTo(422);
			assertThat(response.body()).contains("must be a whole number of at least 2", "set it to null");
		}
		assertThat(post("/reconfiguration", request.formatted("2,\"members\":[]")).body()).contains("members is empty");
		assertThat(post("/reconfiguration", request.formatted("2")).body())
			.isEqualTo(post("/reconfiguration", VALID).body());
		post("/reconfiguration", request.formatted("null,\"members\":[\"a:1\"]"));
		assertThat(this.node.requests()).containsExactly("RECONFIGURE 1 [] limit 2 PT1M",
				"RECONFIGURE 0 [localhost:8080, localhost:8083, localhost:8084] PT1M",
				"RECONFIGURE 1 [a:1] limit 0 PT1M");
	}

	@Test
	void rejectionsHaveStatusAndMessage() throws Exception {
		this.node.reply(Outcome.CONFLICT, "epoch is 1", 0);
		HttpResponse<String> conflict = post("/reconfiguration", VALID);
		assertThat(conflict.statusCode()).isEqualTo(409);
		assertThat(conflict.body()).isEqualTo("{\"message\":\"epoch is 1\"}");
		this.node.reply(Outcome.INVALID, "too few", 0);
		assertThat(post("/reconfiguration", VALID).statusCode()).isEqualTo(422);
		this.node.reply(Outcome.NO_PRIMARY, "no primary", 0);
		assertThat(post("/reconfiguration", VALID).statusCode()).isEqualTo(503);
	}

	@Test
	void incompleteRequestsAreRejectedWithMessage() throws Exception {
		for (String body : List.of("{}", "{\"members\":[\"a:1\"]}", "{\"expectedEpoch\":0}",
				"{\"expectedEpoch\":null,\"members\":[]}", "{\"expectedEpoch\":\"x\",\"members\":[\"a:1\"]}",
				"{\"expectedEpoch\":true,\"members\":[\"a:1\"]}", "{\"expectedEpoch\":0,\"members\":[\"\",\"\"]}")) {
			HttpResponse<String> response = post("/reconfiguration", body);
			assertThat(response.statusCode()).as(body).isEqualTo(422);
			assertThat(response.body()).as(body).startsWith("{\"message\":\"");
		}
		assertThat(post("/reconfiguration", "").statusCode()).isEqualTo(422);
		assertThat(send(request("/reconfiguration", "local.server.port").POST(BodyPublishers.noBody())).statusCode())
			.isEqualTo(422);
		assertThat(this.node.requests()).isEmpty();
	}

	@Test
	void unknownFieldIsRejectedInsteadOfIgnored() throws Exception {
		HttpResponse<String> response = post("/reconfiguration", VALID.replace("}", ",\"replicationQuorum\":2}"));
		assertThat(response.statusCode()).isEqualTo(422);
		assertThat(response.body()).isEqualTo("{\"message\":\"The request has the unknown field 'replicationQuorum'. "
				+ "The fields are expectedEpoch, members, replicationQuorumMax\"}");
		assertThat(this.node.requests()).isEmpty();
	}

	@Test
	void requestsWithWrongJsonTypesAreBadRequests() throws Exception {
		for (String body : List.of("{", "[]", "7", "\"text\"", "{\"expectedEpoch\":{},\"members\":[\"a:1\"]}",
				"{\"expectedEpoch\":0,\"members\":{}}", "{\"expectedEpoch\":0,\"members\":[1,2,3]}",
				"{\"expectedEpoch\":0,\"members\":[null]}", "{\"expectedEpoch\":0,\"members\":[[\"a:1\"]]}",
				"{\"expectedEpoch\":[0,1],\"members\":[\"a:1\"]}", "x".repeat(100_000))) {
			assertThat(post("/reconfiguration", body).statusCode()).as(body).isEqualTo(400);
		}
		assertThat(post("/recovery", "%7B%22gone").body()).contains("not valid JSON", "Content-Type: application/json");
		assertThat(this.node.requests()).isEmpty();
	}

	@Test
	void emptyMemberListIsValidatedByTheGroup() throws Exception {
		this.node.reply(Outcome.INVALID, "too few", 0);
		assertThat(post("/reconfiguration", "{\"expectedEpoch\":0,\"members\":[]}").statusCode()).isEqualTo(422);
		assertThat(this.node.requests()).containsExactly("RECONFIGURE 0 [] PT1M");
	}

	@Test
	void reconfigurationAndEpochAreReported() throws Exception {
		assertThat(get("/reconfiguration").body()).isEqualTo("{\"epoch\":1,\"state\":\"complete\",\"members\":["
				+ "{\"memberId\":0,\"address\":\"localhost:8080\",\"state\":\"member\",\"lag\":0},"
				+ "{\"memberId\":1,\"address\":\"localhost:8084\",\"state\":\"replaced\"},"
				+ "{\"memberId\":3,\"address\":\"localhost:8083\",\"state\":\"member\",\"lag\":3},"
				+ "{\"memberId\":4,\"address\":\"localhost:8084\",\"state\":\"unreachable\"}]}");
		assertThat(get("/epoch").body()).isEqualTo("{\"epoch\":1,\"configuration\":["
				+ "{\"memberId\":0,\"address\":\"localhost:8080\"},{\"memberId\":3,\"address\":\"localhost:8083\"},"
				+ "{\"memberId\":4,\"address\":\"localhost:8084\"}],\"oldConfiguration\":["
				+ "{\"memberId\":0,\"address\":\"localhost:8080\"},{\"memberId\":1,\"address\":\"localhost:8081\"},"
				+ "{\"memberId\":2,\"address\":\"localhost:9002\"}]}");
		assertThat(get("").body()).contains("\"standbys\":[{\"memberId\":5,\"address\":\"localhost:8085\"}]");
	}

	@Test
	void joiningReplicaReportsNoMemberId() throws Exception {
		this.node.setReport(Reports.joining());
		assertThat(get("").body())
			.isEqualTo("{\"group\":\"config\",\"role\":\"none\",\"status\":\"recovering\",\"storage\":\"memory\","
					+ "\"condition\":{\"code\":\"recovering\",\"message\":\"Connecting to the group at one of 1 addresses. This instance does not protect the data yet. See docs/reference/troubleshooting.md\"},"
					+ "\"peers\":[{\"address\":\"localhost:8080\",\"connected\":true}]}");
		assertThat(get("/epoch").body()).isEqualTo("{}");
	}

	@Test
	void leadershipTransferNeedsNoBody() throws Exception {
		this.node.reply(Outcome.ACCEPTED, "to member 3", 0);
		HttpResponse<String> response = send(
				request("/leadership-transfer", "local.server.port").POST(BodyPublishers.noBody()));
		assertThat(response.statusCode()).isEqualTo(202);
		assertThat(response.body()).isEqualTo("{\"message\":\"to member 3\"}");
		this.node.reply(Outcome.CONFLICT, "not now", 0);
		assertThat(post("/leadership-transfer", "{}").statusCode()).isEqualTo(409);
		assertThat(post("/leadership-transfer/2", "{}").statusCode()).isEqualTo(409);
		assertThat(post("/leadership-transfer/two", "{}").statusCode()).isEqualTo(400);
		assertThat(this.node.requests()).last().asString().startsWith("TRANSFER_LEADERSHIP 0 [2]");
	}

	@Test
	@Tag("thorough")
	void operationsRequireWriteAccess() throws Exception {
		for (String access : List.of("read-only", "")) {
			this.context.close();
			this.context = start(access);
			assertThat(Stream.of(post("/reconfiguration", VALID), post("/leadership-transfer", "{}"),
					post("/reconfiguration", "{")))
				.extracting(HttpResponse::statusCode)
				.containsOnly(405);
			assertThat(get("/reconfiguration").statusCode()).isEqualTo(200);
			assertThat(this.context.getBean(OperatedNode.class).requests()).isEmpty();
		}
	}

	@Test
	@Tag("thorough")
	void reconfigurationAcceptsAddressListOnManagementPort() throws Exception {
		this.context.close();
		this.context = start("unrestricted", "--management.server.port=0");
		this.context.getBean(OperatedNode.class).reply(Outcome.ACCEPTED, "", 77);
		assertThat(post("/reconfiguration", VALID, "local.management.port").statusCode()).isEqualTo(202);
		assertThat(post("/reconfiguration", "{", "local.management.port").statusCode()).isEqualTo(400);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration(exclude = VrAutoConfiguration.class)
	static class OperatedApplication {

		@Bean
		OperatedNode operatedNode() {
			return new OperatedNode();
		}

		@Bean
		VrConnectionDetails connectionDetails() {
			return () -> List.of("localhost:9000", "localhost:9001", "localhost:9002");
		}

	}

}
