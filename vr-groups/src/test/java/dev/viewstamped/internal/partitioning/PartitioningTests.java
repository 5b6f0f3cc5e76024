package dev.viewstamped.internal.partitioning;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import dev.viewstamped.Command;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.autoconfigure.VrProperties;
import dev.viewstamped.internal.boot.config.FormationSettings;
import dev.viewstamped.internal.boot.config.GroupSettingsFactory;
import dev.viewstamped.internal.boot.config.Launch;
import dev.viewstamped.internal.boot.config.PropertiesVrConnectionDetails;
import dev.viewstamped.internal.feature.lock.LockExtension;
import dev.viewstamped.internal.feature.lock.LockSettings;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.group.ReplicaGroupBuilder;
import dev.viewstamped.internal.runtime.HeapBudget;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.spi.StartupException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link Partitioning} in a {@link ReplicaGroup}.
 */
@Timeout(120)
class PartitioningTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private final MockEnvironment environment = new MockEnvironment().withProperty("vr.address", "localhost:8080")
		.withProperty("vr.timing.request-timeout", "60s");

	@Test
	void onlyAnApplicationWithPartitionedMapsFollowsTheGroups() {
		try (ReplicaGroup plain = builder().build(); ReplicaGroup partitioned = builder().build()) {
			partitioned.maps().partitionedMap("accounts", String.class, Long.class);
			plain.register(List.of());
			partitioned.register(List.of());
			assertThat(plain.groups().isActive()).isFalse();
			assertThat(partitioned.groups().isActive()).isTrue();
		}
	}

	@Test
	void furtherGroupNeedsAPartitionedMap() {
		try (ReplicaGroup group = furtherGroup().build()) {
			assertThatExceptionOfType(StartupException.class).isThrownBy(() -> group.register(List.of()))
				.withMessageContaining(
						"'vr.groups.number' has the value '1': the application declares no partitioned map");
		}
	}

	@Test
	void furtherGroupIsAvailableAndHasLocksOfItsOwnWithoutGroupZero() throws InterruptedException {
		try (ReplicaGroup group = furtherGroup().extension(PartitioningTests::locks).build()) {
			group.maps().partitionedMap("accounts", String.class, Long.class);
			group.register(List.of(CandidateBean.of("shop", new Shop())));
			group.start();
			Awaitility.await().atMost(TIMEOUT).until(() -> group.monitor().status().isPrimary());
			assertThat(group.monitor().status().available()).isTrue();
			assertThat(Partitioning.of(group).links().first().hasPrimary()).isFalse();
			group.extension(LockExtension.class).orElseThrow().groupLocks().lock("outbox").close();
			CompletableFuture<?> global = group.operations().submit(new Reserve("book"));
			group.kill();
			assertThat(global).failsWithin(TIMEOUT)
				.withThrowableThat()
				.withCauseInstanceOf(ReplicaUnavailableException.class);
		}
	}

	private ReplicaGroupBuilder furtherGroup() {
		this.environment.withProperty("vr.groups.number", "1")
			.withProperty("vr.groups.first", "localhost:1")
			.withProperty("vr.transport.trusted-network", "true");
		return builder();
	}

	private ReplicaGroupBuilder builder() {
		VrProperties properties = Binder.get(this.environment).bindOrCreate("vr", VrProperties.class);
		GroupSettingsFactory settings = new GroupSettingsFactory(
				new FormationSettings(properties, Launch.DEVELOPMENT, List.of(), Clock.systemUTC()),
				new PropertiesVrConnectionDetails(properties, this.environment, "localhost"), this.environment, null,
				null, HeapBudget.sharedBy(1));
		return ReplicaGroup.builder(settings.create()).severalGroups(Partitioning::new);
	}

	private static LockExtension locks(ReplicaGroup group) {
		return new LockExtension(new LockSettings(TIMEOUT, () -> "test", TIMEOUT), group.service(), group.replica(),
				group.calls(), group.time(), group.timeShift(), group.threads());
	}

	record Reserve(String item) implements Command<Void> {
	}

	static class Shop {

		@ReplicatedCommand("shop.reserve")
		void reserve(Reserve command) {
		}

	}

}
