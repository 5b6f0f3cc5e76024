package dev.viewstamped.internal.node;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.LongStream;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.GroupAncestry;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for what a former standby finds on disk when it restarts and asks the group for
 * its member ID.
 */
@Timeout(60)
class NodeStorageTests {

	private static final UUID GROUP = new UUID(1, 2);

	private static final Configuration FIRST = configuration(0, 0);

	@TempDir
	private Path path;

	@Test
	void stateOfIncarnationThatBecameMemberIsRetained() {
		writeStandbyState();
		TestDisk.use(this.path, (storage, disk) -> {
			storage.openIn(location(GROUP, 0), 1);
			assertThat(Objects.requireNonNull(storage.current().readAhead()).persistentState().configuration())
				.isEqualTo(FIRST);
		});
	}

	@Test
	void stateOfEarlierIncarnationIsDiscarded() {
		writeStandbyState();
		TestDisk.use(this.path, (storage, disk) -> {
			storage.openIn(location(GROUP, 1), 1);
			assertThat(storage.current().readAhead()).isNull();
		});
	}

	@Test
	void stateOfAnotherGroupIsDiscarded() {
		writeStandbyState();
		TestDisk.use(this.path, (storage, disk) -> {
			storage.openIn(location(new UUID(3, 4), 0), 1);
			assertThat(storage.current().readAhead()).isNull();
		});
	}

	@Test
	void stateIsSetAsideWhenTheProcessLeavesForAGroupThatLacksIt() {
		writeStandbyState();
		TestDisk.use(this.path, (storage, disk) -> {
			storage.openFirst(1);
			storage.readFirst();
			storage.leaveFor(location(new UUID(3, 4), 0), Instant.EPOCH);
			assertThat(storage.storedMember()).isEqualTo(Node.NO_MEMBER);
		});
		assertThat(this.path).isDirectoryContaining(Files::isDirectory);
	}

	@Test
	void stateOfAnotherMemberIsDiscarded() {
		writeStandbyState();
		TestDisk.use(this.path, (storage, disk) -> {
			storage.openIn(location(GROUP, 0), 2);
			assertThat(storage.current().readAhead()).isNull();
		});
		TestDisk.use(this.path, (storage, disk) -> {
			assertThat(storage.storedMember()).isEqualTo(Node.NO_MEMBER);
		});
	}

	@Test
	void stateAndOwnerRemainUntilTheReplacementIsStored() {
		writeStandbyState();
		TestDisk.use(this.path, (storage, disk) -> {
			storage.openReplacing(2);
			assertThat(storage.current().load()).isNull();
		});
		TestDisk.use(this.path, (storage, disk) -> {
			assertThat(storage.storedMember()).isEqualTo(1);
			PersistentState old = Objects.requireNonNull(storage.current().load()).persistentState();
			storage.openReplacing(2);
			storage.current().load();
			storage.current().persist(old);
			storage.current().flush();
			disk.awaitStored();
			assertThat(storage.storedMember()).isEqualTo(2);
		});
	}

	@Test
	void fencedDirectoryIsRefusedWithoutDiscovery() {
		writeStandbyState();
		TestDisk.use(this.path, (storage, disk) -> storage.fenceFile().write("It is a copy"));
		assertThatThrownBy(() -> TestDisk.use(this.path, (storage, disk) -> storage.close()))
			.hasMessageEndingWith("is fenced. It is a copy");
	}

	@Test
	void discardedStateIsReportedAsLost() {
		writeStandbyState();
		TestDisk.use(this.path, (storage, disk) -> {
			storage.open(1);
			storage.discard();
			assertThat(storage.storedMember()).isEqualTo(Node.NO_MEMBER);
			storage.openIn(location(GROUP, 0), 1);
			assertThat(storage.current().load()).isNull();
			assertThat(storage.current().whyStateLost()).isNotNull();
		});
	}

	@Test
	void stateIsSetAsideBeforeAnUnrelatedGroupReplacesIt() {
		writeStandbyState();
		assertThat(setAsideFor(location(GROUP, 0))).isEmpty();
		assertThat(setAsideFor(location(new UUID(3, 4), 0))).hasSize(1);
	}

	@Test
	void stateIsSetAsideIfItsGroupHasEndedItsEpochBeforeACommittedEntry() {
		TestDisk.use(this.path, (storage, disk) -> {
			storage.open(1);
			storage.current().load();
			storage.current()
				.replace(0,
						LongStream.rangeClosed(1, 5)
							.mapToObj((op) -> new Entry(0, 0, op, op, Operation.COMMAND, GROUP, 1, op, 0, new byte[0]))
							.toList(),
						new PersistentState(GROUP, FIRST, 0, 0, 0, CrashVector.of(0, 0), 5, Versions.OLDEST_PROTOCOL));
			storage.current().flush();
			disk.awaitStored();
		});
		assertThat(setAsideFor(location(GROUP, 0))).hasSize(1);
	}

	private List<String> setAsideFor(GroupLocation location) {
		List<String> paths = new ArrayList<>();
		TestDisk.use(this.path, (storage, disk) -> {
			storage.readFirst();
			storage.releaseTo(location, Instant.EPOCH);
			paths.addAll(storage.setAside().paths());
		});
		return paths;
	}

	private void writeStandbyState() {
		TestDisk.use(this.path, (storage, disk) -> {
			storage.open(1);
			assertThat(storage.current().readAhead()).isNull();
			storage.current().load();
			storage.current()
				.persist(new PersistentState(GROUP, FIRST, 0, 0, 0, CrashVector.of(0, 0), 0, Versions.OLDEST_PROTOCOL));
			storage.current().flush();
			disk.awaitStored();
		});
	}

	/**
	 * Return a location with members 0, 1 and 2, in which member 1 started the epoch with
	 * the given incarnation.
	 */
	private static GroupLocation location(UUID group, long incarnation) {
		return new GroupLocation(group, new Membership(configuration(1, 0, 1, 2), List.of(0L, incarnation, 0L), FIRST,
				new Viewstamp(0, 0, 4), List.of(), 3, 0, Versions.FIRST, GroupAncestry.NONE), 0);
	}

	private static Configuration configuration(long epoch, int... ids) {
		return new Configuration(epoch,
				Arrays.stream(ids).mapToObj((id) -> new Member(id, "localhost:808" + id)).toList());
	}

}
