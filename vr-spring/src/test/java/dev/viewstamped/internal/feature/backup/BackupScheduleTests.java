package dev.viewstamped.internal.feature.backup;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

import dev.viewstamped.GroupStatus;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.BackupHeader;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.protocol.state.Snapshot;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link BackupSchedule} with a {@link BackupDirectory}.
 */
class BackupScheduleTests {

	private static final Duration INTERVAL = Duration.ofHours(1);

	@TempDir
	private Path directory;

	private Instant now = Instant.ofEpochSecond(Instant.now().getEpochSecond());

	private UUID groupId = new UUID(1L << 32, 1);

	private long opNumber = 1;

	private boolean available = true;

	private Runnable whileWriting = () -> {
	};

	private Runnable onProgress = () -> {
	};

	private int damagedByte = -1;

	@Test
	void keepsTheNewestBackupsOfEachInterval() throws IOException {
		BackupSchedule schedule = schedule(0);
		for (int i = 0; i < 8; i++) {
			schedule.runIfDue();
			advance(INTERVAL.dividedBy(2));
		}
		assertThat(schedule.files()).map(BackupHeader::opNumber).containsExactly(7L, 5L);
		assertThat(names()).hasSize(2)
			.allMatch((name) -> name.matches("shop-\\d{8}T[\\d.]{10}Z-00000001-op\\d.vrbackup"));
	}

	@Test
	void unusableDirectoryIsReportedAndRetried() throws IOException {
		Path obstacle = Files.createFile(this.directory.resolve("obstacle"));
		this.directory = obstacle.resolve("backups");
		BackupSchedule schedule = schedule(0);
		schedule.runIfDue();
		assertThat(schedule.lastFailure()).isNotNull();
		Files.delete(obstacle);
		schedule.runIfDue();
		assertThat(schedule.lastFailure()).isNull();
		assertThat(names()).hasSize(1);
	}

	@Test
	@DisabledOnOs(OS.WINDOWS)
	void onlyTheOwnerCanReadABackup() throws IOException {
		this.directory = this.directory.resolve("new");
		schedule(0).runIfDue();
		assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(this.directory))).isEqualTo("rwx------");
		assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(this.directory.resolve(names().get(0)))))
			.isEqualTo("rw-------");
	}

	@Test
	void restartsNeitherPostponeNorRepeatABackup() throws IOException {
		for (int i = 0; i < 4; i++) {
			schedule(0).runIfDue();
			advance(Duration.ofMinutes(20));
		}
		BackupSchedule restarted = schedule(0);
		restarted.runIfDue();
		assertThat(restarted.files()).map(BackupHeader::opNumber).containsExactly(4L, 1L);
		assertThat(restarted.age()).hasMinutes(20);
	}

	@Test
	void replicasThatShareADirectoryWriteOneBackup() throws IOException {
		BackupSchedule other = schedule(1);
		this.whileWriting = () -> {
			this.whileWriting = () -> {
				throw new AssertionError("A second backup has started");
			};
			other.runIfDue();
		};
		schedule(0).runIfDue();
		advance(Duration.ofMinutes(5));
		other.runIfDue();
		assertThat(names()).hasSize(1);
		assertThat(other.age()).hasMinutes(5);
	}

	@Test
	void draftOfACrashedReplicaIsIgnoredAndDeleted() throws IOException {
		Path draft = Files.createFile(this.directory.resolve(".shop-member2.partial"));
		Files.setLastModifiedTime(draft, FileTime.from(this.now.minus(INTERVAL)));
		schedule(0).runIfDue();
		assertThat(names()).singleElement().asString().endsWith(".vrbackup");
	}

	@Test
	void newGroupIsBackedUpAtOnceAndKeepsTheBackupsOfTheOldOne() throws IOException {
		BackupSchedule schedule = schedule(0);
		schedule.runIfDue();
		advance(Duration.ofSeconds(1));
		UUID old = this.groupId;
		this.groupId = new UUID(2L << 32, 2);
		schedule.runIfDue();
		assertThat(names()).hasSize(2);
		runIntervals(schedule, 3);
		assertThat(schedule.files()).map(BackupHeader::groupId).containsExactly(this.groupId, this.groupId, old);
	}

	@Test
	void deletesNoFileButItsOwnCompleteBackups() throws IOException {
		BackupSchedule schedule = schedule(0);
		schedule.runIfDue();
		Path first = this.directory.resolve(names().get(0));
		Path copy = Files.copy(first, this.directory.resolve("shop-before-upgrade.vrbackup"));
		Path cut = Files.write(first, Arrays.copyOf(Files.readAllBytes(first), (int) Files.size(first) - 1));
		Path foreign = Files.writeString(this.directory.resolve("shop-notes.vrbackup"), "notes");
		runIntervals(schedule, 4);
		assertThat(List.of(copy, cut, foreign)).allMatch(Files::exists);
		assertThat(schedule.files()).hasSize(2);
	}

	@Test
	void backupThatFailsItsVerificationIsReportedAndReplacesNothing() throws IOException {
		BackupSchedule schedule = schedule(0);
		runIntervals(schedule, 2);
		List<String> before = names();
		this.damagedByte = 150;
		advance(INTERVAL);
		assertThat(schedule.runIfDue()).hasSeconds(30);
		assertThat(names()).isEqualTo(before);
		assertThat(schedule.failures()).isOne();
		assertThat(Objects.requireNonNull(schedule.lastFailure()).message()).contains("is damaged");
		assertThat(schedule.age()).isEqualTo(INTERVAL);
		this.damagedByte = -1;
		schedule.runIfDue();
		assertThat(schedule.lastFailure()).isNull();
		assertThat(schedule.age()).isZero();
	}

	@Test
	void failureEndsWhenAnotherReplicaHasTakenTheBackup() throws IOException {
		BackupSchedule schedule = schedule(0);
		runIntervals(schedule, 2);
		this.damagedByte = 150;
		advance(INTERVAL);
		schedule.runIfDue();
		this.damagedByte = -1;
		advance(Duration.ofSeconds(1));
		schedule(1).runIfDue();
		assertThat(schedule.lastFailure()).isNotNull();
		schedule.runIfDue();
		assertThat(schedule.lastFailure()).isNull();
	}

	@Test
	void ageCountsFromTheStartWhileTheGroupHasNeverServed() throws IOException {
		this.available = false;
		BackupSchedule schedule = schedule(0);
		runIntervals(schedule, 3);
		assertThat(schedule.age()).hasHours(3);
		assertThat(schedule.failures()).isZero();
	}

	@Test
	void backupFromTheFutureDoesNotSuspendTheSchedule() throws IOException {
		BackupSchedule schedule = schedule(0);
		schedule.runIfDue();
		advance(Duration.ofDays(-365));
		runIntervals(schedule, 2);
		assertThat(schedule.files()).map(BackupHeader::opNumber).containsExactly(4L, 3L);
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void hangingBackupIsReportedAndLoggedOnce(CapturedOutput output) {
		BackupSchedule schedule = schedule(0);
		List<BackupSchedule.@Nullable Failure> reported = new ArrayList<>();
		this.whileWriting = () -> {
			for (int i = 0; i < 3; i++) {
				advance(Duration.ofSeconds(40));
				schedule.logIfHanging();
				reported.add(schedule.lastFailure());
			}
		};
		schedule.runIfDue();
		assertThat(reported).map(Objects::nonNull).containsExactly(false, true, true);
		assertThat(output).containsOnlyOnce("has made no progress");
		assertThat(schedule.lastFailure()).isNull();
	}

	@Test
	void slowEncodingOfALargeStateIsNoHang() {
		BackupSchedule schedule = schedule(0);
		this.whileWriting = () -> {
			for (int i = 0; i < 3; i++) {
				this.onProgress.run();
				advance(Duration.ofSeconds(40));
				assertThat(schedule.lastFailure()).isNull();
			}
		};
		schedule.runIfDue();
		assertThat(schedule.files()).hasSize(1);
	}

	private void runIntervals(BackupSchedule schedule, int count) {
		for (int i = 0; i < count; i++) {
			advance(INTERVAL);
			schedule.runIfDue();
		}
	}

	private void advance(Duration duration) {
		this.now = this.now.plus(duration);
		this.opNumber++;
	}

	private List<String> names() throws IOException {
		try (Stream<Path> files = Files.list(this.directory)) {
			return files.map((file) -> String.valueOf(file.getFileName())).sorted().toList();
		}
	}

	private BackupSchedule schedule(int memberId) {
		return new BackupSchedule(new BackupDirectory(this.directory, "shop"), INTERVAL, 2,
				new BackupSchedule.Source() {

					@Override
					public GroupStatus status() {
						return statusOf(memberId);
					}

					@Override
					public BackupHeader take(Runnable onProgress, Backups.Target target) throws IOException {
						BackupScheduleTests.this.onProgress = onProgress;
						return write(target);
					}

				}, () -> this.now);
	}

	private GroupStatus statusOf(int memberId) {
		return new GroupStatus("shop", this.available, null,
				new GroupStatus.Replica(this.groupId, memberId, GroupStatus.Role.BACKUP, 0, null, 0, List.of(), true));
	}

	private BackupHeader write(Backups.Target target) throws IOException {
		this.whileWriting.run();
		BackupFile backup = BackupFile.of("shop", this.groupId, 1, Versions.FIRST, this.now,
				Checkpoint.take(new Viewstamp(0, 0, this.opNumber), Snapshot.EMPTY));
		ByteArrayOutputStream file = new ByteArrayOutputStream();
		backup.write(file);
		byte[] bytes = file.toByteArray();
		if (this.damagedByte >= 0) {
			bytes[this.damagedByte]++;
		}
		target.accept(backup.header(), (out) -> out.write(bytes));
		return backup.header();
	}

}
