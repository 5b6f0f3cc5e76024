package dev.viewstamped.internal.protocol.replica.startup;

import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;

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
import dev.viewstamped.internal.protocol.replica.options.AutopilotOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.StartOptions;
import dev.viewstamped.internal.protocol.replica.port.BackupSource;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.BackupHeader;
import dev.viewstamped.internal.protocol.state.Snapshot;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the ID that a {@link Bootstrap} gives its group.
 */
class GroupIdTests {

	private static final long NOW_MILLIS = 1_700_000_000_000L;

	private static final ReplicaOptions ALONE = Entries.options(0)
		.withStart(new StartOptions(0, new UUID(0, 1), new Configuration(0, List.of(new Member(0, "a"))), true));

	private static final ReplicaOptions TOO_FEW = ALONE.withAutopilot(new AutopilotOptions(3, 1, 1, "", true, null));

	@Test
	void groupWithoutDiscoveryHasItsAgeAndIsNotProvisional() {
		assertThat(groupIds(ALONE)).allMatch((id) -> GroupAge.formedMillis(id) == NOW_MILLIS)
			.noneMatch(GroupAge::isProvisional)
			.doesNotHaveDuplicates();
	}

	@Test
	void smallGroupIsProvisionalUnlessItIsRestored() {
		assertThat(groupIds(TOO_FEW)).allMatch(GroupAge::isProvisional);
		assertThat(groupIds(TOO_FEW.withBackup(new Source(SampleBackups.of(Snapshot.EMPTY, 7, 1, Versions.FIRST)))))
			.allMatch((id) -> GroupAge.formedMillis(id) == NOW_MILLIS)
			.noneMatch(GroupAge::isProvisional);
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
