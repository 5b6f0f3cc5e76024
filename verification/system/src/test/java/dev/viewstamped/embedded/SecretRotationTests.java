package dev.viewstamped.embedded;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.viewstamped.GroupCondition;
import dev.viewstamped.GroupMonitor;
import dev.viewstamped.VrOperations;
import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import dev.viewstamped.autoconfigure.VrConnectionDetails;
import dev.viewstamped.embedded.LedgerApplication.FindBalance;
import dev.viewstamped.embedded.LedgerApplication.Transfer;
import dev.viewstamped.groups.autoconfigure.VrGroupsAutoConfiguration;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Follows the guide to the rotation of both secrets, while a client transfers money
 * between accounts.
 */
@Tag("slow")
@Tag("thorough")
class SecretRotationTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	private static final String OLD_MEMBERS = "old-secret-of-the-members";

	private static final String NEW_MEMBERS = "new-secret-of-the-members";

	private static final String OLD_CLIENTS = "old-secret-of-the-clients";

	private static final String NEW_CLIENTS = "new-secret-of-the-clients";

	/** The values that a replica reads when it starts. */
	private final Map<String, StringBuffer> settings = Stream
		.of("vr.transport.secret", "vr.transport.accepted-secret", "vr.client.secret", "vr.client.accepted-secret")
		.collect(Collectors.toMap(Function.identity(), (name) -> new StringBuffer()));

	private final AtomicLong transfers = new AtomicLong();

	@Test
	void oneGroupRotatesWithoutAFailedCall() {
		rotate(1, 3);
	}

	/**
	 * Transfers wait while a group of one restarts, but need the signed messages between
	 * groups at every step.
	 */
	@Test
	void groupsAcceptEachOtherAtEveryStep(@TempDir Path directory) {
		rotate(2, 1, "vr.storage.mode", "durable", "vr.storage.directory", directory.toString());
	}

	@Test
	void twoGroupsRotateWithoutAFailedCall() {
		rotate(2, 3);
	}

	private void rotate(int groups, int size, String... properties) {
		configure(OLD_MEMBERS, "", OLD_CLIENTS, "");
		EmbeddedVrCluster.Builder builder = EmbeddedVrCluster.of(LedgerApplication.class)
			.groups(groups)
			.size(size)
			.properties(this.settings)
			.property("vr.group", "ledger")
			.property("vr.timing.request-timeout", TIMEOUT)
			.timeout(TIMEOUT);
		for (int i = 0; i < properties.length; i += 2) {
			builder.property(properties[i], properties[i + 1]);
		}
		try (EmbeddedVrCluster cluster = builder.build()) {
			cluster.start();
			VrOperations first = cluster.replica(0).getBean(VrOperations.class);
			Transfer transfer = new Transfer(LedgerApplication.accountIn(0, "from", first),
					LedgerApplication.accountIn(groups - 1, "to", first), 1);
			underLoad(cluster, OLD_CLIENTS, transfer, () -> {
				configure(OLD_MEMBERS, NEW_MEMBERS, OLD_CLIENTS, NEW_CLIENTS);
				restartEach(cluster);
				configure(NEW_MEMBERS, OLD_MEMBERS, NEW_CLIENTS, OLD_CLIENTS);
				restartEach(cluster);
			});
			underLoad(cluster, NEW_CLIENTS, transfer, () -> {
				configure(NEW_MEMBERS, "", NEW_CLIENTS, "");
				restartEach(cluster);
			});
			assertThat(cluster.replica(0).getBean(VrOperations.class).query(new FindBalance(transfer.to())))
				.isEqualTo(this.transfers.get());
			client(cluster, OLD_CLIENTS).run((client) -> Awaitility.await()
				.atMost(TIMEOUT)
				.until(() -> client.getBean(GroupMonitor.class).status().condition(),
						(condition) -> condition != null && condition.code() == GroupCondition.Code.UNAUTHORIZED));
		}
	}

	private void configure(String members, String acceptedFromMembers, String clients, String acceptedFromClients) {
		Map.of("vr.transport.secret", members, "vr.transport.accepted-secret", acceptedFromMembers, "vr.client.secret",
				clients, "vr.client.accepted-secret", acceptedFromClients)
			.forEach((name, value) -> Objects.requireNonNull(this.settings.get(name))
				.replace(0, Integer.MAX_VALUE, value));
	}

	private void restartEach(EmbeddedVrCluster cluster) {
		for (int number = 0; number < cluster.groups(); number++) {
			for (int memberId = 0; memberId < cluster.size(); memberId++) {
				cluster.group(number).stop(memberId);
				cluster.group(number).restart(memberId);
				cluster.awaitReady();
				long before = this.transfers.get();
				Awaitility.await().atMost(TIMEOUT).until(() -> this.transfers.get() > before + 1);
			}
		}
	}

	private void underLoad(EmbeddedVrCluster cluster, String secret, Transfer transfer, Runnable steps) {
		client(cluster, secret).run((client) -> {
			AtomicBoolean running = new AtomicBoolean(true);
			CompletableFuture<Void> load = CompletableFuture.runAsync(() -> {
				while (running.get()) {
					client.getBean(VrOperations.class).execute(transfer);
					this.transfers.incrementAndGet();
					LockSupport.parkNanos(5_000_000);
				}
			});
			try {
				steps.run();
			}
			finally {
				running.set(false);
				load.join();
			}
		});
	}

	private static ApplicationContextRunner client(EmbeddedVrCluster cluster, String secret) {
		VrConnectionDetails members = cluster.replica(0).getBean(VrConnectionDetails.class);
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class, VrGroupsAutoConfiguration.class))
			.withPropertyValues("vr.mode=client", "vr.group=ledger", "vr.client.secret=" + secret,
					"vr.timing.request-timeout=30s")
			// A restarted member has another port
			.withBean(VrConnectionDetails.class, () -> members::getMembers);
	}

}
