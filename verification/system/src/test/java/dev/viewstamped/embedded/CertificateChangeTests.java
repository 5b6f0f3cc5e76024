package dev.viewstamped.embedded;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;

import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.transport.ConnectionReport;
import dev.viewstamped.internal.transport.KeyStores;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("slow")
@Tag("thorough")
class CertificateChangeTests {

	@TempDir
	private Path directory;

	/**
	 * The certificates are self-signed, so a member that still trusts the old one rejects
	 * the new one.
	 */
	@Test
	void memberRejoinsAfterCertificateAndAuthorityWereReplaced() throws Exception {
		Path store = this.directory.resolve("links.p12");
		KeyStores.create("old", store);
		Path next = this.directory.resolve("next.p12");
		KeyStores.create("new", next);
		String bundle = "spring.ssl.bundle.jks.links.";
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(EmbeddedVrClusterTests.CounterApplication.class)
			.properties(Map.of(bundle + "keystore.location", store.toUri(), bundle + "keystore.password",
					KeyStores.PASSWORD, bundle + "truststore.location", store.toUri(), bundle + "truststore.password",
					KeyStores.PASSWORD, bundle + "reload-on-update", true, "spring.ssl.bundle.watch.file.quiet-period",
					"10ms"))
			.property("server.ssl.bundle", "links")
			.property("server.ssl.client-auth", "need")
			.property("vr.transport.ssl-bundle", "links")
			.size(2)
			.build()) {
			cluster.start();
			Files.move(next, store, StandardCopyOption.ATOMIC_MOVE);
			int backup = (cluster.primary() + 1) % cluster.size();
			cluster.kill(backup);
			cluster.restart(backup);
			cluster.awaitReady();
			assertThat(cluster.replica(backup).getBean(VrNode.class).report().connections())
				.allMatch(ConnectionReport::connected);
		}
	}

}
