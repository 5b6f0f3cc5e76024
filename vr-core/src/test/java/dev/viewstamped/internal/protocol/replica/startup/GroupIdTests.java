package dev.viewstamped.internal.protocol.replica.startup;

import java.time.LocalDate;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupAge;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.Checkpointing;
import dev.viewstamped.internal.protocol.replica.EchoService;
import dev.viewstamped.internal.protocol.replica.Entries;
import dev.viewstamped.internal.protocol.replica.LoneReplica;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.SampleBackups;
import dev.viewstamped.internal.protocol.replica.SettableTime;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.Peers;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.StartOptions;
import dev.viewstamped.internal.protocol.replica.port.BackupSource;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.BackupHeader;
import dev.viewstamped.internal.protocol.state.Snapshot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the ID that a {@link Bootstrap} gives its group.
 */
class GroupIdTests {

	private static final long NOW_MILLIS = 1_700_000_000_000L;

	private static final ReplicaOptions ALONE = Entries.options(0)
		.withStart(new StartOptions(0, new UUID(0, 1), new Configuration(0, List.of(new Member(0, "a"))), true));

	@Test
	void groupWithoutDiscoveryHasItsAgeAndIsNotProvisional() {
		assertThat(groupIds(ALONE)).allMatch((id) -> GroupAge.formedMillis(id) == NOW_MILLIS)
			.noneMatch(GroupAge::isProvisional)
			.doesNotHaveDuplicates();
	}

	@Test
	void restoredGroupHasItsAgeAndIsMarked() {
		assertThat(groupIds(ALONE.withBackup(new Source(SampleBackups.of(Snapshot.EMPTY, 7, 1, Versions.FIRST)))))
			.allMatch((id) -> GroupAge.formedMillis(id) == NOW_MILLIS)
			.allMatch(GroupAge::isRestored);
	}

	@ParameterizedTest
	@CsvSource({ "2023-11-13,false", "2023-11-14,true", "2023-11-15,true", "2023-11-16,false" })
	void groupFormsOnlyWhileItIsTheBootstrapDateSomewhere(LocalDate date, boolean forms) {
		PolicySettings policy = PolicySettings.resolve(Peers.NONE, true, PolicySettings.Bootstrap.ON_DATE, null, null,
				false);
		assertThat(groupIds(ALONE.withPolicy(policy.withBootstrapDate(date))))
			.allMatch((id) -> id.equals(Header.NO_GROUP) != forms);
	}

	private static List<UUID> groupIds(ReplicaOptions options) {
		return IntStream.range(0, 20).mapToObj((seed) -> {
			SettableTime time = new SettableTime();
			time.nanos = NOW_MILLIS * 1_000_000;
			Replica replica = new Replica(options, new LoneReplica(0), time, new Random(seed), new EchoService() {

				@Override
				public void restore(long opNumber, Snapshot snapshot) {
				}

			}, Checkpointing.directExecutor(), Storage.NONE);
			replica.start();
			replica.tick();
			return replica.report().groupId();
		}).toList();
	}

	private record Source(BackupFile read) implements BackupSource {

		@Override
		public BackupHeader readHeader() {
			return this.read.header();
		}

	}

}
