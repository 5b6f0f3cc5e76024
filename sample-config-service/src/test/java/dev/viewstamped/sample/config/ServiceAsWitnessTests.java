package dev.viewstamped.sample.config;

import java.net.http.HttpResponse;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.annotation.DirtiesContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the service as a witness, with the defaults that it has as a full member.
 */
@Tag("slow")
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "vr.mode=witness", "vr.witness.keep=log", "vr.member-id=2", "vr.backup.directory=target/unused",
				"vr.members=localhost:1,localhost:2,localhost:3", "vr.storage.mode=memory",
				"vr.transport.trusted-network=true", "spring.main.lazy-initialization=true" })
@DirtiesContext
@Tag("thorough")
class ServiceAsWitnessTests {

	@Test
	void servesTheActuatorAndTheConsoleButNoConfiguration(@LocalServerPort int port) {
		Http http = new Http("http://localhost:" + port);
		assertThat(Http.json(http.get("/actuator/vr")).at("/witness/keep").asString()).isEqualTo("log");
		assertThat(http.get("/vr-console/").statusCode()).isEqualTo(200);
		for (String path : List.of("/", "/ui/app.js", "/api/v1/configs/a/p", "/config-server/a/p")) {
			HttpResponse<String> response = http.get(path);
			assertThat(response.statusCode()).as(path).isEqualTo(503);
			assertThat(Http.json(response).path("detail").asString()).as(path).contains("is a witness");
		}
	}

}
