package dev.viewstamped.faults;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

import dev.viewstamped.ChildProcess;
import dev.viewstamped.faults.harness.Browser.Response;
import dev.viewstamped.faults.ValueWriter.Shape;
import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.LocalGroup;
import dev.viewstamped.faults.harness.Program;
import dev.viewstamped.internal.feature.backup.BackupFiles;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs three durable replicas with a small heap, little direct memory, and volumes of
 * exactly the documented size. Needs root, to mount the volumes.
 * <p>
 * The replicas are filled to the quota and rewritten, while one is killed, one is
 * replaced and a backup is taken. The logs are in {@code target/exhaustion}.
 */
class ExhaustionVerification {

	private static final long MEGABYTE = 1 << 20;

	private static final long QUOTA_BYTES = 256 * MEGABYTE * 2 / 5;

	/** The size in {@code quota.md}. */
	private static final long VOLUME_BYTES = 4 * QUOTA_BYTES + 64 * MEGABYTE;

	private static final long BOUND_BYTES = QUOTA_BYTES * 7 / 2 + 64 * MEGABYTE;

	private static final Shape SHAPE = new Shape(1000, 1000, 100, false);

	private static final long COMMAND_BYTES = (long) SHAPE.maxBytes() * SHAPE.entries();

	@TempDir
	private Path folder;

	private final List<Path> mounted = new ArrayList<>();

	private final List<ValueWriter> writers = IntStream.range(0, 16)
		.mapToObj((i) -> new ValueWriter("w" + i, SHAPE, new Random(i)))
		.toList();

	@AfterEach
	void unmount() throws Exception {
		for (Path volume : this.mounted) {
			run("umount", "--lazy", volume.toString());
		}
	}

	@Test
	void groupAtItsQuotaIsRewrittenAtFullSpeed() throws Exception {
		try (LocalGroup group = start(VOLUME_BYTES); GroupDriver driver = new GroupDriver(group)) {
			fill(driver, Long.MAX_VALUE);
			AtomicLong peak = new AtomicLong();
			driver.repeat(Duration.ofMillis(10),
					() -> this.mounted.forEach((volume) -> peak.accumulateAndGet(usedBytes(volume), Math::max)));
			AtomicLong rewritten = rewrite(driver);
			awaitRewrites(driver, rewritten, 2);
			int killed = driver.awaitPrimary();
			group.process(killed).kill();
			group.restart(killed);
			driver.awaitAllNormal();
			awaitRewrites(driver, rewritten, 1);
			int replaced = (killed + 1) % LocalGroup.MEMBERS;
			group.process(replaced).kill();
			FileSystemUtils.deleteRecursively(this.mounted.get(replaced).resolve("data"));
			group.restart(replaced);
			driver.awaitAllNormal();
			awaitRewrites(driver, rewritten, 1);
			takeBackup(killed);
			awaitRewrites(driver, rewritten, 1);
			driver.finishLoad();
			System.out.printf("Rewrote the state %d times. The files took at most %d of %d MB%n",
					rewritten.get() / QUOTA_BYTES, peak.get() / MEGABYTE, BOUND_BYTES / MEGABYTE);
			assertThat(peak.get()).isLessThanOrEqualTo(BOUND_BYTES);
			driver.awaitAllNormal();
			restartAll(group, driver);
			verifyWrites();
		}
	}

	@Test
	void largestCommandSurvivesARestartOfAll() throws Exception {
		try (LocalGroup group = start(VOLUME_BYTES); GroupDriver driver = new GroupDriver(group)) {
			fill(driver, QUOTA_BYTES / 2);
			ValueWriter large = new ValueWriter("large", new Shape(1_000_000, 1_000_000, 15, false), new Random(0));
			assertThat(large.add(driver.awaitPrimary()).status()).isEqualTo(200);
			restartAll(group, driver);
			verifyWrites();
			IntStream.range(0, LocalGroup.MEMBERS).forEach(large::verify);
			takeBackup(0);
		}
	}

	@Test
	void smallVolumesLowerTheQuota() throws Exception {
		long volumeBytes = (64 + 35) * MEGABYTE;
		try (LocalGroup group = start(volumeBytes); GroupDriver driver = new GroupDriver(group)) {
			fill(driver, Long.MAX_VALUE);
			assertThat(GroupDriver.describe(0, "").at("/state/quotaBytes").asLong()).isEqualTo(10 * MEGABYTE);
			assertThat(group.folder().resolve("process-0.log")).content()
				.contains("has 99 MB, but a quota of 102 MB needs up to 423 MB");
			for (int i = 0; i < 100; i++) {
				this.writers.forEach((writer) -> QuotaVerification.retry(() -> writer.overwrite(anyReplica())));
			}
			driver.awaitAllNormal();
			verifyWrites();
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void newReplicaWithTooSmallAHeapRefusesTheState(boolean durable) throws Exception {
		try (LocalGroup group = start(VOLUME_BYTES,
				durable ? new String[0] : new String[] { "--vr.storage.mode=memory" });
				GroupDriver driver = new GroupDriver(group)) {
			fill(driver, QUOTA_BYTES * 4 / 5);
			int primary = driver.awaitPrimary();
			int small = (primary + 1) % LocalGroup.MEMBERS;
			group.process(small).kill();
			FileSystemUtils.deleteRecursively(this.mounted.get(small).resolve("data"));
			group.restart(small, program(128));
			driver.await("the replica refuses",
					() -> group.process(small)
						.readLog()
						.contains("The state of the group does not fit into the heap of 128 MB"));
			assertThat(GroupDriver.conditionCode(small)).isEqualTo("member-mismatch");
			assertThat(GroupDriver.describe(primary, "").at("/state/quotaBytes").asLong()).isEqualTo(QUOTA_BYTES);
			assertThat(QuotaVerification.retry(() -> this.writers.get(0).add(primary)).status()).isEqualTo(200);
		}
	}

	@Test
	void groupSurvivesThreeFullTemporaryDirectories() throws Exception {
		Path temporary = mountFullDisk();
		try (LocalGroup group = start(VOLUME_BYTES, "--java.io.tmpdir=" + temporary);
				GroupDriver driver = new GroupDriver(group)) {
			fill(driver, Long.MAX_VALUE);
			assertThat(GroupDriver.describe(0, "").at("/state/quotaBytes").asLong()).isEqualTo(QUOTA_BYTES);
			AtomicLong rewritten = rewrite(driver);
			List<Socket> downloads = new ArrayList<>();
			for (int id = 0; id < LocalGroup.MEMBERS; id++) {
				downloads.add(startUnreadBackup(id));
			}
			driver.await("writes wait",
					() -> IntStream.range(0, LocalGroup.MEMBERS)
						.filter((id) -> group.process(id).readLog().contains("cannot be written to a temporary file")
								&& GroupDriver.conditionCode(id).equals("backpressure"))
						.count() >= 2);
			for (Socket download : downloads) {
				download.close();
			}
			awaitRewrites(driver, rewritten, 1);
			Files.delete(temporary.resolve("filler"));
			awaitRewrites(driver, rewritten, 1);
			driver.finishLoad();
			driver.awaitAllNormal();
			verifyWrites();
		}
	}

	/** Mount a full disk. A replica would not use a {@code tmpfs} for old pages. */
	private Path mountFullDisk() throws Exception {
		String image = this.folder.resolve("temporary.img").toString();
		Path directory = Files.createDirectory(this.folder.resolve("temporary"));
		run("truncate", "--size=1G", image);
		run("mkfs.ext4", "-q", "-m", "0", image);
		run("mount", "-o", "loop", image, directory.toString());
		this.mounted.add(directory);
		run("fallocate", "--length", Long.toString(directory.toFile().getUsableSpace() - MEGABYTE),
				directory.resolve("filler").toString());
		return directory;
	}

	/** Start a backup that holds its snapshot until the socket is closed. */
	private static Socket startUnreadBackup(int replica) throws IOException {
		Socket socket = new Socket(InetAddress.getLoopbackAddress(), LocalGroup.uri(replica, "").getPort());
		socket.getOutputStream()
			.write("POST /actuator/vr/backup HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\n\r\n"
				.getBytes(StandardCharsets.US_ASCII));
		return socket;
	}

	/** Overwrite the state at full speed, and count the bytes. */
	private AtomicLong rewrite(GroupDriver driver) {
		AtomicLong rewritten = new AtomicLong();
		for (ValueWriter writer : this.writers) {
			driver.repeat(Duration.ZERO, () -> {
				if (writer.overwrite(anyReplica()).status() == 200) {
					rewritten.addAndGet(COMMAND_BYTES);
				}
				else {
					LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
				}
			});
		}
		return rewritten;
	}

	private static Program program(int heapMegabytes) {
		return new Program(FloodedApplication.class, List.of("-Xmx" + heapMegabytes + "m", "-XX:+UseG1GC",
				"-XX:MaxDirectMemorySize=10M", "-XX:+ExitOnOutOfMemoryError"));
	}

	private LocalGroup start(long volumeBytes, String... settings) throws Exception {
		for (int id = 0; id < LocalGroup.MEMBERS; id++) {
			Path volume = Files.createDirectory(this.folder.resolve("volume-" + id));
			run("mount", "-t", "tmpfs", "-o", "size=" + volumeBytes, "tmpfs", volume.toString());
			this.mounted.add(volume);
		}
		List<String> arguments = new ArrayList<>(List.of(settings));
		Collections.addAll(arguments, "--vr.storage.directory=" + this.folder + "/volume-${name}/data",
				"--management.endpoints.web.exposure.include=vr", "--management.endpoint.vr.access=unrestricted");
		return new LocalGroup(program(256), "exhaustion", LocalGroup.MEMBERS, arguments.toArray(String[]::new));
	}

	/** Write until the state has the given size, or has reached its quota. */
	private void fill(GroupDriver driver, long bytes) throws Exception {
		driver.awaitAllNormal();
		int primary = driver.awaitPrimary();
		for (int i = 0; i < bytes / COMMAND_BYTES; i++) {
			ValueWriter writer = this.writers.get(i % this.writers.size());
			Response response = QuotaVerification.retry(() -> writer.add(primary));
			if (response.status() == ValueWriter.STATE_FULL) {
				return;
			}
			assertThat(response.status()).isEqualTo(200);
		}
	}

	private static void awaitRewrites(GroupDriver driver, AtomicLong rewritten, int times) throws Exception {
		long target = rewritten.get() + times * QUOTA_BYTES;
		driver.await("the state has been rewritten", () -> rewritten.get() >= target);
	}

	private void takeBackup(int replica) throws Exception {
		Path file = this.folder.resolve("state.vrbackup");
		run("curl", "--silent", "--show-error", "--fail", "--retry", "5", "-X", "POST", "-o", file.toString(),
				LocalGroup.uri(replica, "/actuator/vr/backup").toString());
		assertThat(BackupFiles.verify(file).checkpointBytes()).isGreaterThan(QUOTA_BYTES / 2);
	}

	private static void restartAll(LocalGroup group, GroupDriver driver) throws Exception {
		group.processes().forEach(ChildProcess::kill);
		for (int id = 0; id < LocalGroup.MEMBERS; id++) {
			group.restart(id);
		}
		driver.awaitAllNormal();
	}

	private void verifyWrites() {
		for (ValueWriter writer : this.writers) {
			IntStream.range(0, LocalGroup.MEMBERS).forEach(writer::verify);
		}
	}

	/** Return the usage of a volume, which unlike a sum of files is of one moment. */
	private static long usedBytes(Path volume) {
		File file = volume.toFile();
		return file.getTotalSpace() - file.getFreeSpace();
	}

	private static int anyReplica() {
		return ThreadLocalRandom.current().nextInt(LocalGroup.MEMBERS);
	}

	private static void run(String... command) throws IOException, InterruptedException {
		Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(process.waitFor()).as("%s: %s", List.of(command), output).isZero();
	}

}
