package dev.viewstamped.internal.feature.kubernetes;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;

import dev.viewstamped.internal.spi.arbiter.Arbiter.Row;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static dev.viewstamped.internal.feature.kubernetes.MockKubernetesApi.NAMESPACE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

@Tag("slow")
@Timeout(120)
class LeaseArbiterTests {

	private static final String PATH = "/apis/coordination.k8s.io/v1/namespaces/ns/leases/vr-arbiter";

	private static final MockKubernetesApi crud = MockKubernetesApi.crud();

	private static final MockKubernetesApi scripted = MockKubernetesApi.scripted();

	private final Resource<Lease> stored = crud.client().leases().inNamespace(NAMESPACE).withName("vr-arbiter");

	private final LeaseArbiter arbiter = arbiter(crud);

	private final LeaseArbiter scriptedArbiter = arbiter(scripted);

	@AfterEach
	void deleteLease() {
		this.arbiter.close();
		this.scriptedArbiter.close();
		this.stored.delete();
	}

	@AfterAll
	static void close() {
		crud.close();
		scripted.close();
	}

	@Test
	void onlyTheFirstReplacementOfAVersionSucceeds() {
		crud.client().resource(lease()).create();
		Row empty = this.arbiter.read();
		assertThat(empty.text()).isEmpty();
		assertThat(this.arbiter.replace(empty, "first\nline")).isTrue();
		assertThat(this.arbiter.replace(empty, "second")).isFalse();
		assertThat(this.arbiter.read().text()).isEqualTo("first\nline");
	}

	@Test
	void keepsWhatOthersHaveWritten() {
		Lease lease = lease();
		lease.getMetadata().setLabels(Map.of("app", "shop"));
		lease.getMetadata().setAnnotations(Map.of("owner", "helm"));
		crud.client().resource(lease).create();
		assertThat(this.arbiter.replace(this.arbiter.read(), "text")).isTrue();
		assertThat(this.stored.get().getMetadata().getLabels()).containsEntry("app", "shop");
		assertThat(this.stored.get().getMetadata().getAnnotations()).containsEntry("owner", "helm");
	}

	@Test
	void deletedLeaseIsNotCreatedAgain() {
		crud.client().resource(lease()).create();
		Row row = this.arbiter.read();
		this.stored.delete();
		assertThat(this.arbiter.replace(row, "text")).isFalse();
		assertThatIllegalStateException().isThrownBy(this.arbiter::read)
			.withMessageStartingWith("There is no Lease 'vr-arbiter' in the namespace 'ns'. Create it");
	}

	/**
	 * The backup may lack a claim that was won after it was taken.
	 */
	@Test
	void restoredLeaseIsEmpty() {
		crud.client().resource(lease()).create();
		assertThat(this.arbiter.replace(this.arbiter.read(), "unclaimed")).isTrue();
		Lease backup = lease();
		backup.getMetadata().setAnnotations(this.stored.get().getMetadata().getAnnotations());
		this.stored.delete();
		crud.client().resource(backup).create();
		assertThat(this.arbiter.read().text()).isEmpty();
	}

	@Test
	void anotherLeaseWithTheSameResourceVersionIsNotReplaced() {
		scripted.server.expect().get().withPath(PATH).andReturn(200, lease("old")).once();
		scripted.server.expect().get().withPath(PATH).andReturn(200, lease("new")).once();
		assertThat(this.scriptedArbiter.replace(this.scriptedArbiter.read(), "text")).isFalse();
	}

	@Test
	void updateIsConditionalOnUidAndResourceVersion() throws InterruptedException {
		assertThat(replaceWithResponse(409)).isFalse();
		assertThat(scripted.server.getLastRequest().getUtf8Body()).contains("\"uid\":\"old\"",
				"\"resourceVersion\":\"7\"");
	}

	@Test
	void serverErrorIsAnUnknownOutcomeAndIsNotRetried() {
		int before = scripted.server.getRequestCount();
		assertThatIllegalStateException().isThrownBy(() -> replaceWithResponse(504))
			.withMessageContainingAll("Lease 'vr-arbiter'", "The reason")
			.withMessageNotContaining("token");
		assertThat(scripted.server.getRequestCount() - before).isEqualTo(3);
	}

	@ParameterizedTest
	@ValueSource(ints = { 401, 403 })
	void missingPermissionNamesTheFix(int code) {
		scripted.server.expect().get().withPath(PATH).andReturn(code, "").once();
		assertThatIllegalStateException().isThrownBy(this.scriptedArbiter::read)
			.withMessageEndingWith("may get and update it");
		assertThatIllegalStateException().isThrownBy(() -> replaceWithResponse(code))
			.withMessageEndingWith("may get and update it");
	}

	@Test
	void silentServerFailsTheCallAndIsNotOfferedHttp2() throws IOException {
		try (ServerSocket silent = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
				LeaseArbiter impatient = arbiter("http://127.0.0.1:" + silent.getLocalPort(), Duration.ofSeconds(1))) {
			assertThatIllegalStateException().isThrownBy(impatient::read).withMessageContaining("Timeout");
			try (Socket abandoned = silent.accept()) {
				assertThat(new String(abandoned.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
					.doesNotContain("h2c");
			}
		}
	}

	@Test
	void timeoutIsReportedInsteadOfTheCloseThatFollowsIt() {
		Throwable timeout = new HttpTimeoutException("request timed out")
			.initCause(new IOException("connection closed locally"));
		assertThat(this.arbiter.explain(new KubernetesClientException("Failed", timeout)))
			.hasMessageContaining("request timed out");
	}

	private boolean replaceWithResponse(int code) {
		scripted.server.expect().get().withPath(PATH).andReturn(200, lease("old")).times(2);
		scripted.server.expect()
			.put()
			.withPath(PATH)
			.andReturn(code, new StatusBuilder().withCode(code).withMessage("The reason").build())
			.once();
		return this.scriptedArbiter.replace(this.scriptedArbiter.read(), "text");
	}

	private static LeaseArbiter arbiter(MockKubernetesApi api) {
		return arbiter(api.client().getMasterUrl().toString(), Duration.ofMinutes(1));
	}

	private static LeaseArbiter arbiter(String url, Duration timeout) {
		return new LeaseArbiter(new ConfigBuilder(Config.empty()).withMasterUrl(url).build(), NAMESPACE, "vr-arbiter",
				timeout);
	}

	private static Lease lease() {
		return new LeaseBuilder().withNewMetadata()
			.withName("vr-arbiter")
			.withNamespace(NAMESPACE)
			.endMetadata()
			.build();
	}

	private static Lease lease(String uid) {
		return lease().edit().editMetadata().withUid(uid).withResourceVersion("7").endMetadata().build();
	}

}
